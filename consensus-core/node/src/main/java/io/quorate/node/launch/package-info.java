/** Opens a member's storage and transport, and runs its duty cycle on a thread. */
@Internal
package io.quorate.node.launch;

import io.quorate.Internal;

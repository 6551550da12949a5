/** The parts of the duty cycle, wired together: requests, applying, counters and idling. */
@Internal
package io.quorate.node.cycle;

import io.quorate.Internal;

/** Finds waits that cannot end, because the waiting thread is the one that would answer. */
@Internal
package io.quorate.internal.waits;

import io.quorate.Internal;

/**
 * Internal: what a member tells about itself: its counters and their file, its explanation, and
 * its log lines. For those, the node's thread only compares a few numbers; another one writes to
 * the {@link System.Logger} named {@code io.quorate.node}.
 */
@Internal
package io.quorate.node.status;

import io.quorate.Internal;

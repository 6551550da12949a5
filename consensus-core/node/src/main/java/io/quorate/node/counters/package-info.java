/**
 * Internal: the values behind {@link io.quorate.node.NodeCounters}, and the file that other
 * processes read them from.
 *
 * <p>Not for users; any release may change it.
 */
@Internal
package io.quorate.node.counters;

import io.quorate.Internal;

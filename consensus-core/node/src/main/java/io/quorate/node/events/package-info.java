/**
 * Internal: writes a node's rare events to the application's {@link System.Logger}, as
 * {@code io.quorate.node}. The node's thread only compares a few numbers; another one writes.
 */
@Internal
package io.quorate.node.events;

import io.quorate.Internal;

/**
 * Internal: the rings between a node's thread and the {@link io.quorate.node.Submitter}s of its
 * process.
 *
 * <p>Not for users; any release may change it.
 */
@Internal
package io.quorate.node.local;

import io.quorate.Internal;

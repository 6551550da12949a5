/**
 * Internal: whether this member is fit to lead, and why a cluster makes no progress.
 *
 * <p>Not for users; any release may change it.
 */
@Internal
package io.quorate.node.health;

import io.quorate.Internal;

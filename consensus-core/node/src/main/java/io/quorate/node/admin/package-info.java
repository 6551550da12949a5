/**
 * Internal: administration. {@link io.quorate.node.admin.AdminRequestHandler} takes what clients
 * and other threads ask for. What takes more than one duty cycle is an
 * {@link io.quorate.node.admin.AdminTask} in the node's {@link io.quorate.node.admin.AdminMailbox}.
 *
 * <p>Not for users; any release may change it.
 */
@Internal
package io.quorate.node.admin;

import io.quorate.Internal;

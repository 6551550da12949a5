/**
 * The replicated state behind {@code Coordinator}: sessions, locks, keys with a lifetime, and the
 * changes that watchers may still ask for. The node's thread owns all of it, but for
 * {@code SessionOwnerMonitor}.
 */
package io.quorate.internal.locks.state;

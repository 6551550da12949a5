/**
 * Internal: the checkers of Raft's rules and of the replies to clients. They only observe.
 */
@Internal
package io.quorate.internal.sim.checks;

import io.quorate.Internal;

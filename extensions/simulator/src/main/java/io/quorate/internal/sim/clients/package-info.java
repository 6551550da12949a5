/**
 * Internal: the clients of a simulated cluster: commands, reads and sessions, and what they check.
 */
@Internal
package io.quorate.internal.sim.clients;

import io.quorate.Internal;

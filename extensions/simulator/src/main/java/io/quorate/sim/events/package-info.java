/**
 * Internal: the events of a run in virtual time, their trace, and the error that ends a run.
 */
@Internal
package io.quorate.sim.events;

import io.quorate.Internal;

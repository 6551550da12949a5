/**
 * Internal: the events of a run in virtual time, their trace, and the error that ends a run.
 */
@Internal
package io.quorate.internal.sim.events;

import io.quorate.Internal;

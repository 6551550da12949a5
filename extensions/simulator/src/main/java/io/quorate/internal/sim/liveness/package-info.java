/**
 * Internal: the end of a run, which heals the cluster and checks that it makes progress. These
 * checkers inject faults and submit commands themselves.
 */
@Internal
package io.quorate.internal.sim.liveness;

import io.quorate.Internal;

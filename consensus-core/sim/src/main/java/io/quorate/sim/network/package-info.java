/**
 * Internal: the network between the members, and how processes learn that another one has ended.
 */
@Internal
package io.quorate.sim.network;

import io.quorate.Internal;

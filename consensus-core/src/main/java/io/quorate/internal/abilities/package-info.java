/** Optional interfaces of a state machine that only Quorate's own services implement. */
package io.quorate.internal.abilities;

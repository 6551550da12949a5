/** What the simulator must know of typed calls. */
package io.quorate.internal.typed;

/** Sees an operator's requests through, for the command line and the suite. */
package io.quorate.internal.operator;

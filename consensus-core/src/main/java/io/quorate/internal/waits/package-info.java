/** Finds waits that cannot end, because the waiting thread is the one that would answer. */
package io.quorate.internal.waits;

/** Internal: summarizes a run, compares two, and checks that the printed intervals are right. */
package io.quorate.results.compare;

/** Counts what a commit costs, and compares the counts with a baseline. */
package io.quorate.tools.gate;

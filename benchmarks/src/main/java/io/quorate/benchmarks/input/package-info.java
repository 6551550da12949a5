/** Internal: reads the parameters and files that a user gives, and suggests fixes for typos. */
package io.quorate.benchmarks.input;

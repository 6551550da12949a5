/** The writers that {@code .ci/golden} runs with a release, and the tests that open their data. */
package io.quorate.golden;

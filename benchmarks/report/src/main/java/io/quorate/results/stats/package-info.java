/** Internal: estimates quantiles and confidence intervals from observations, and formats them. */
package io.quorate.results.stats;

/** Internal: presents runs and sweeps as a page of HTML with charts, or as SVG figures. */
package io.quorate.results.page;

/** Internal: writes the folder of a run, and reads a finished one as series of observations. */
package io.quorate.results.run;

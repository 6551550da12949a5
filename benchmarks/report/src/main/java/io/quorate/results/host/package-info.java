/** Internal: describes the machine and the JVM, and measures what disturbs them during a run. */
package io.quorate.results.host;

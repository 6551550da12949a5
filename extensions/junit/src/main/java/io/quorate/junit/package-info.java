/** A JUnit extension that runs a cluster in the JVM of a test. */
package io.quorate.junit;

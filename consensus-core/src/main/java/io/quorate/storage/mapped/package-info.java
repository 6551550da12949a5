/** Storage in plain mapped files, {@code storage = mapped}. It needs only the JDK and Agrona. */
package io.quorate.storage.mapped;

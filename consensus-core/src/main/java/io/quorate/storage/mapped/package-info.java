/**
 * Storage in plain mapped files, {@code storage = mapped}. It needs nothing but the JDK and Agrona.
 * Internal, but for {@link io.quorate.storage.mapped.MappedStorageFactory}.
 */
package io.quorate.storage.mapped;

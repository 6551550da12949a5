/**
 * Storage in memory, {@code storage = memory}, for tests, simulations and members that may forget
 * everything. Internal, but for {@link io.quorate.storage.memory.MemoryStorageFactory}.
 */
package io.quorate.storage.memory;

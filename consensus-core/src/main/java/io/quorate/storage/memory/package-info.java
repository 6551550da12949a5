/** Storage in memory, {@code storage = memory}, for members that may forget everything. */
package io.quorate.storage.memory;

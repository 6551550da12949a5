/** The bytes that the clients of {@code io.quorate.locks} and its state machine exchange. */
package io.quorate.internal.locks.protocol;

/** The bytes that the clients of {@code io.quorate.locks} and its state machine exchange. */
@Internal
package io.quorate.internal.locks.protocol;

import io.quorate.Internal;

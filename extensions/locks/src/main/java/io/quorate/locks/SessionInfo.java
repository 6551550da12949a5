package io.quorate.locks;

import java.time.Duration;

/**
 * A session as an operator sees it.
 *
 * @param key      the name of the key that opened it; empty without keys
 * @param address  where members watch its process; empty if they do not
 * @param isEnding whether an operator has ended it, and it still holds a lock
 */
public record SessionInfo(long id, String owner, String key, String address, Duration timeout,
        boolean isEnding) {
}

/** A file system for tests that forgets what was not synced; see {@code ForgetfulVolume}. */
package io.quorate.storage.volume;

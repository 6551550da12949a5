/**
 * Classes that all kinds of storage share. Internal: for the storages of this project, not for
 * programs that use it.
 */
@Internal
package io.quorate.internal.disk;

import io.quorate.Internal;

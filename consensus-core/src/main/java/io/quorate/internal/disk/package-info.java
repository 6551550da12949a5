/** What the storages on disk share. */
package io.quorate.internal.disk;

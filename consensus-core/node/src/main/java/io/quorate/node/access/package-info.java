/**
 * A member's side of security: which request needs which right, who has it, and whether a new list
 * of keys is safe. The transport authenticates, and tells the key behind each connection. A member
 * with {@code security = off} creates none of these objects.
 */
@Internal
package io.quorate.node.access;

import io.quorate.Internal;

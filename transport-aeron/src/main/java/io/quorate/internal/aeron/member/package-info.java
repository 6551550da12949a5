/**
 * Internal: a member's connections to its peers and to its clients.
 */
@Internal
package io.quorate.internal.aeron.member;

import io.quorate.Internal;

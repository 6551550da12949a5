/**
 * A member's connections to its peers and to its clients.
 */
package io.quorate.internal.aeron.member;

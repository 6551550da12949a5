/** The tokens by which a handshake vouches for a TCP link. */
package io.quorate.internal.links;

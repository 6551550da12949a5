/**
 * Internal: how an embedded media driver sends, receives and waits for datagrams. Every class that
 * extends Aeron's driver is here, so check this package first when you upgrade Aeron.
 */
@Internal
package io.quorate.internal.aeron.sockets;

import io.quorate.Internal;

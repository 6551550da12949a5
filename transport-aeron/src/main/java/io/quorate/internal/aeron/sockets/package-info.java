/**
 * How an embedded media driver sends, receives and waits for datagrams. Every class that
 * extends Aeron's driver is here, so check this package first when you upgrade Aeron.
 */
package io.quorate.internal.aeron.sockets;

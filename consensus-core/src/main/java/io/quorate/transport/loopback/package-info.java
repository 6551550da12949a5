/** The transport {@code loopback}, for members and clients within one JVM. */
package io.quorate.transport.loopback;

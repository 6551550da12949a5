/** What the member and the adapters share about the ports. */
package io.quorate.internal.ports;

/**
 * A client's connections to the members.
 */
package io.quorate.internal.aeron.client;

/** The messages between members. {@code io.quorate.wire} has their common header. */
package io.quorate.internal.messages;

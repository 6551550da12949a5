/** Helpers for messages to people. */
package io.quorate.internal.text;

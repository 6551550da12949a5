/** Idling, joining, and work that no interrupt may reach. */
package io.quorate.internal.threads;

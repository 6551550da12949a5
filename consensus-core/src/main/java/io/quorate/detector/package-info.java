/**
 * How a follower comes to suspect its leader, and how long it then waits before it starts an
 * election. Safety never depends on these settings.
 */
package io.quorate.detector;

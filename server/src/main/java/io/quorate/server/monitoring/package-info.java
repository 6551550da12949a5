/**
 * Answers {@code /metrics}, {@code /live} and {@code /ready} for {@code quorate node}. It reads
 * what the member publishes anyway and never waits for the member's thread, so it answers while
 * that one hangs. Nothing here is loaded unless {@code metrics.address} is set.
 */
package io.quorate.server.monitoring;

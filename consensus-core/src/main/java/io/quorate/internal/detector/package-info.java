/**
 * Failure detectors: they decide when a follower suspects its leader, and how long it then waits
 * before it starts an election. All implement {@code FailureDetector}. Safety
 * never depends on them, and time is passed in as a number.
 */
package io.quorate.internal.detector;

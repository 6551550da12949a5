/**
 * The duty cycle and all that it calls. Begin with
 * {@code DutyCycle}, which runs these parts in order.
 * <pre>
 *   Ingress               takes requests and messages, and appends commands
 *   RequestPipeline       holds the requests that wait, and routes their replies
 *   ApplyPipeline         applies entries, and takes and restores snapshots
 *   AdminRequestHandler   does what operators ask for
 *   HealthyLeaderPolicy   keeps leadership with healthy members
 *   NodeAgent             builds the parts, stops and closes them
 *   NodeLauncher          opens storage and transport; NodeRunner gives the cycle a thread
 * </pre>
 * All of it but the submitters' side belongs to the one thread that runs the cycle.
 */
package io.quorate.internal.node.member;

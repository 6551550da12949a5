/**
 * TCP connections by which a process notices at once that another one has ended: {@code
 * detector.link = tcp}.
 */
package io.quorate.liveness;

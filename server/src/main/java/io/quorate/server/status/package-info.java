/** The actions that show the state of a cluster: status, explain, counters and report. */
package io.quorate.server.status;

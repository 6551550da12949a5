/** Internal: predicts and summarizes the elections that a heartbeat and a timeout lead to. */
package io.quorate.results.election;

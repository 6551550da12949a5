/**
 * Apache Ratis, over gRPC.
 *
 * <p><b>Why it is slow on few cores.</b> A leader takes one request of a client at a time: it hands
 * the request to another thread and waits for that ({@code executeSubmitClientRequestAsync}). Each
 * request also wakes the appenders, which on busy cores send it before the next one is taken. So
 * one client gets no batches, whatever its window. On two cores, with all nodes in one JVM and 64
 * commands outstanding, a command cost 2.0 AppendEntries, 45 context switches and 1.7 ms of
 * processor time. With 64 clients and 4 ms between two AppendEntries, it cost 0.1, 10 and 0.36 ms.
 * The times leave out the JIT compilers, which need more than a minute to finish with so much code.
 * A command costs several times as much until then, so a short run shows only a few hundred a
 * second.
 *
 * <p>To repeat this, run {@code quorate peers --only ratis --windows 64 --failovers 0}, and compare
 * the column {@code CPU s/M} of the two layouts. {@code perf stat -e context-switches -p PID}
 * counts a fork's switches. We counted the AppendEntries with Ratis's hook for tests, {@code
 * GRPC_SEND_SERVER_REQUEST}.
 *
 * <p><b>Layouts.</b> {@code 1-client} sets {@code appender.wait-time.min} to 0, because the default
 * of 1 ms would delay a single command. {@code 64-clients} sets it to 4 ms, and spreads the
 * commands over several clients as Ratis's own {@code LoadGen} does. Each command is one call and
 * one entry of the log. Ratis's API has no unordered writes, and no call for a batch of entries.
 *
 * <p><b>Tuning.</b> The limits on pending writes and the client's timeout of 50 s are those of its
 * FileStore example, and the log's queue is as long. Metadata entries are off, because they would
 * add an entry for each commit. Segments of 64 MiB are allocated at once, {@code force.sync.num}
 * is 4,096 and gRPC's window is 16 MiB, so that none of them cuts a batch short. Page-cache is
 * {@code unsafe-flush}: Ratis still syncs in the background, but an answer waits for that only when
 * a segment is closed. The client sends no dummy request, because a new client would wait 10 s for
 * a silent server's answer.
 *
 * <p><b>Timeouts.</b> Ratis draws its timeout between the common one and twice that. Its heartbeat
 * cannot be set, and is half of the shortest timeout. A follower checks for silence only after it
 * has slept for the timeout that it has drawn, so it may notice after almost four common timeouts.
 * The first election after a start comes after 500 to 1,000 ms. A leader that has lost its majority
 * holds back from elections for four timeouts instead of 10 s, so that a trial does not depend on
 * the one before. The lowest timeout is 100 ms, or 50 ms in one JVM.
 *
 * <p>Failovers use one client, with the default of 100 outstanding calls. If no answer comes for
 * one timeout, we replace it as soon as another server leads. The suite tells the new client which
 * one that is, which favours Ratis: an application would have to ask. A short timeout for each call
 * would not do, because Ratis's client then leaves a leader that is merely busy, and waits 3 s to
 * close its connection to a silent one.
 */
package io.quorate.peers.ratis;

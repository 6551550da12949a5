/**
 * Runs a whole cluster in virtual time, decided by one seed, and checks Raft's rules after every
 * event. For users: {@link io.quorate.sim.Simulation} puts their own state machine through it, and
 * {@link io.quorate.sim.Rehearsal} runs a script. Each package in {@code io.quorate.internal.sim}
 * uses only those listed after it:
 *
 * <pre>
 *   recovery  a second cluster, which loses acknowledged writes
 *   liveness  heals the cluster at the end, and checks that it makes progress
 *   clients   who submits commands and reads, at random or by a script
 *   faults    what makes trouble
 *   checks    the rules that are checked after each event
 *   cluster   the members, their processes and clocks, and the network
 *   disk      log, vote file and snapshots, and what a crash leaves of them
 *   settings  what a run is made of, drawn from its seed
 *   events    virtual time and the trace
 * </pre>
 *
 * <p>Which rule is checked by what:
 *
 * <pre>
 *   I1 election safety         ElectionSafetyChecker, HardStateChecker
 *   I2 leader append-only      ElectionSafetyChecker
 *   I3 log matching            LogMatchingChecker
 *   I4 leader completeness     CommittedLogChecker
 *   I5 state machine safety    StateMachineSafetyChecker
 *   I6 committed on a quorum   CommittedLogChecker
 *   I7 committed is immutable  CommittedLogChecker
 *   I8, I9 indexes             MonotonicityChecker
 *   I10 durable before sent    HardStateChecker
 *   I11 replies to clients     ReplyChecker, ReadChecker
 *   I12 exactly once           ReplyChecker, SimulatedClient
 *   I13 liveness               LivenessChecker
 *   pre-vote, check-quorum     PreVoteChecker, CheckQuorumChecker
 * </pre>
 */
package io.quorate.sim;

/**
 * Runs a whole cluster in virtual time, decided by one seed, and checks Raft's rules after every
 * event. For users: {@link io.quorate.sim.Simulation} puts their own state machine through it, and
 * {@link io.quorate.sim.Rehearsal} runs a script. The packages below this one are internal:
 *
 * <pre>
 *   cluster   the members, their processes and clocks, and virtual time
 *   settings  what a run is made of, drawn from its seed
 *   network   delays, losses and partitions between members
 *   disk      log, vote file and snapshots, and what a crash leaves of them
 *   faults    what makes trouble
 *   clients   who submits commands and reads
 *   checks    which rule is checked by what:
 *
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

/**
 * Tests the state machine of a service under faults. Start with {@link io.balsa.testkit.Simulated}.
 *
 * <p>Three real nodes run in simulated time, on simulated disks and networks. Nodes crash, pause and restart, disks get full, the network is
 * cut, and clients come and go. The nodes can also be upgraded from a previous build of the state machine. Each run is determined by its seed,
 * so every failure can be repeated.
 *
 * <pre>
 *   Simulated        what to run, and the report about a failure
 *   UnderFaults      for JUnit: makes each run a test of its own, with the extension SeedExtension
 *   Service          a service and its requests, and its previous build if there is one
 *   ServiceMachine   the state machine of one node: passes on each call, and reports the results
 *   SentEvents       the events that it sends to clients
 *   ChangedTimers    the timers that it starts and stops
 *   Replicas         compares the results of all nodes
 *   ThrownCommands   checks that a command which throws leaves no change
 * </pre>
 *
 * <p>Some nodes reuse and overwrite the memory that they lend to the state machine, and the others never do. So a kept buffer makes them differ.
 *
 * <pre>
 *   Misuse           the mistakes with borrowed memory
 *   LendingCalls     makes the calls, with memory from LentBytes and LentResponses
 *   Loan             fails the run if a borrowed object is used after its call
 *   QueryCheck       asks one replica in both ways
 *   Contrast         tells a steady difference from chance
 *   MisuseSearch     repeats a failed run, to name the mistake
 * </pre>
 *
 * <p>For a service with several groups, four hosts run the same checks for each group, while groups split and move.
 *
 * <pre>
 *   Sharding         the user's description of keys, commands and splits
 *   GroupTrial       one run: what each host shares, and the client
 *   KeyGroup         the keys and timers that a group must have
 *   KeyWatch         reads all keys of one replica, before each command and after a split
 *   SplitCheck       compares these answers
 * </pre>
 *
 * <p>{@link io.balsa.testkit.StorageContract} tests the storage of a {@code RawNode}. It needs only {@code balsa-consensus} and JUnit.
 *
 * <pre>
 *   StorageContract  the cases, with values from StorageSamples
 *   StorageTrial     writes and restarts
 *   StorageModel     what the storage must contain
 *   StorageCheck     compares the storage with the model
 * </pre>
 */
@NullMarked
package io.balsa.testkit;

import org.jspecify.annotations.NullMarked;

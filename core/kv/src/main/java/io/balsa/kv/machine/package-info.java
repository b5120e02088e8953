/**
 * The parts of {@link io.balsa.kv.KvStateMachine}.
 *
 * <pre>
 *   KvOperations   finds the method for each operation
 *   KvKeys         puts, appends, deletes and reads one key
 *   KvRevisions    reads revisions and changes, and sets the limits of the history
 *   KvTransactions conditions and operations
 *   KvLeases       leases and their timers
 *   KvReads        reads of ranges, also at earlier revisions; a long read is deferred, and continues in slices
 *   KvChangeFeed   changes since a revision
 *   KvAccess       users, their tokens, and what their roles permit (KvRights)
 *     KvPermits    the rights that each operation needs; KvTokens, KvCallers and KvDenials tell known clients from unknown ones
 *     KvGuard      keeps secrets out of the log; GatewayKeys and GatewayTokens identify gateways; KvLoginKeys replaces logged keys
 *   KvAlarms       alarms that clients have raised
 * </pre>
 */
@NullMarked
package io.balsa.kv.machine;

import org.jspecify.annotations.NullMarked;

/**
 * A replicated key-value store built on the library: its state machine and its client. Its command line is in {@code io.balsa.kv.tools}.
 *
 * <pre>
 *   KvStateMachine   applies commands and answers queries, and limits the memory
 *     machine/       executes each operation, and checks the rights
 *     store/         the off-heap trees and the history; history/ has the limits that clients set
 *   KvClient         typed calls over BalsaClient
 *     KvTxn          a transaction, of KvCompare, KvPut, KvDelete and KvRead
 *     KvTxnResult    its results: KvRecords of KvRecord
 *     KvPagedRead    a read that needs several responses; KvSlices has its position if it is deferred
 *     KvPagedTxn     the records of a transaction that did not fit into its response
 *     KvWatchHub     passes changes to many KvWatcher instances; KvWatchFeed reads them, and KvCatchUp serves those that are behind
 *     KvUsers        changes users and roles; KvLogin proves who a client is
 *     KvLock         locks and elections, with a lease that KvRenewal renews; KvLockKeys describes their keys
 *   protocol/        requests and responses as bytes
 *   KvServer, ClusterCommand, LogCommand, BackupCommand   main classes, which start the programs in tools/
 *   tools/           scripts/cluster, scripts/log and scripts/backup, and the main class of a node
 * </pre>
 *
 * <p>A write is acknowledged after a majority has stored it and the leader has applied it. The sync policy decides when a write counts as
 * stored. By default, a read is linearizable. A scan is read in pages, so a later page may show writes that an earlier page does not show.
 * The version of a key identifies its last change, and never repeats. A client can make any read-modify-write safe by comparing the version.
 *
 * <p>Each transaction that changes something also has a revision: 2 for the first one, 3 for the second, and so on. The store can keep
 * earlier revisions, which clients can read. A <em>record</em> is a key with its value, its revisions and its lease. The <em>history</em>
 * is the list of changes that the store still keeps. Revisions need command version 2. Until all members of a cluster support that version,
 * the store behaves as in earlier releases.
 */
@NullMarked
package io.balsa.kv;

import org.jspecify.annotations.NullMarked;

/**
 * A replicated key-value store with revisions, transactions, leases, watches and users.
 *
 * <p>{@link io.balsa.kv.KvClient} is its client. {@link io.balsa.kv.KvServer} runs a node as a process. To run a node inside an application,
 * start a {@link io.balsa.node.RaftNode} with a {@link io.balsa.kv.KvStateMachine}.
 *
 * <p>A write is acknowledged after a majority has stored it and the leader has applied it. By default, a read is linearizable. A scan is read
 * in pages, so a later page may show writes that an earlier page does not show.
 *
 * <p>The <em>version</em> of a key is the log index of its last change. Each transaction that changes something also has a
 * <em>revision</em>: 2 for the first one, 3 for the second, and so on. A <em>record</em> is a key with its value, its revisions and its lease.
 * The <em>history</em> is the list of changes that the store still keeps.
 */
package io.balsa.kv;

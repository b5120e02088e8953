/**
 * The range store: a transactional, sorted key-value store that grows with its hosts. Start with {@link io.balsa.ranges.RangeStore} for a
 * client, and {@link io.balsa.ranges.RangeServer} for a host. The subpackages are internal.
 *
 * <p>Each <em>range</em> of keys is a Raft group in the host's RocksDB. One more group, the <em>register</em>, decides every commit.
 *
 * <ol>
 *   <li><b>Begin.</b> The client gets the register's version.
 *   <li><b>Read</b> at that version. The client keeps the writes. A transaction that only reads ends here.
 *   <li><b>Prepare</b>, in all its ranges at once. Each checks that nothing read has changed, and locks what was read and written.
 *       Transactions that are ready together share this step and the next two.
 *   <li><b>Commit.</b> The register gives the transaction the next version. The caller gets its answer now.
 *   <li><b>Finish.</b> The ranges turn the locks into versions. If the client fails to ask for that, a keeper does.
 * </ol>
 *
 * <p>The locks hold from the check until after the commit. So each transaction has read the state just before its own version, and the
 * versions are the serial order.
 */
@NullMarked
package io.balsa.ranges;

import org.jspecify.annotations.NullMarked;

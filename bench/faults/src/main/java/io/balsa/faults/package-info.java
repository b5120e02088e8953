/**
 * The program of {@code scripts/faults}: real processes serve clients under faults, and a checker judges what the clients have seen. This
 * finds what simulated time cannot: races between threads, and wrong beliefs about kernels, file systems and RocksDB.
 *
 * <pre>
 *   run         the same for all systems: the machines, the schedule of faults, and the verdict
 *   hard        limits, greedy clients, and the judge of what fails without a fault
 *   registers   a node, and hosts with groups: linearizable registers
 *   etcd        etcd's API: transactions, watches, leases and locks
 *   ranges      the range store: strictly serializable transactions
 * </pre>
 */
@NullMarked
package io.balsa.faults;

import org.jspecify.annotations.NullMarked;

/**
 * The client, which runs the protocol of a transaction. Apart from the blocking fronts, it is a chain of futures without a thread of its own.
 *
 * <pre>
 *   StoreClient      the entry
 *   Call             runs a function until it commits; KeyQueues limits how many calls run, and Admission their bytes
 *   Attempt          one run: reads at a version with the VersionReader, collects changes, and waits for its OpenWork
 *   Convoys          joins the attempts that are ready
 *   Committer        prepare, commit, finish
 *   Router           finds the range of a key
 *   RegisterClient   shares queries for the version, collects releases, and keeps to one store
 *   Groups           the cluster and the clock
 * </pre>
 */
@NullMarked
package io.balsa.ranges.client;

import org.jspecify.annotations.NullMarked;

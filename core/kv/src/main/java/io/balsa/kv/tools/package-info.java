/**
 * The command line of the key-value store. It builds on {@code io.balsa.tools}. This package has what the programs of the
 * store share: profiles, users and errors.
 *
 * <pre>
 *   server/    runs a node
 *   cluster/   scripts/cluster
 *   keys/      its subcommands that send requests to the store
 *   data/      the part of the store in scripts/log and scripts/backup
 *   nodes/     the processes in a folder, and the members of a running cluster
 * </pre>
 */
@NullMarked
package io.balsa.kv.tools;

import org.jspecify.annotations.NullMarked;

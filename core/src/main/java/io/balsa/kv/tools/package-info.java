/**
 * The command line of the key-value store. This package has what all programs share: options, errors and exit codes
 * ({@code CommandLines}), files with settings, and certificates.
 *
 * <pre>
 *   server/    runs a node
 *   cluster/   scripts/cluster
 *   keys/      its subcommands that send requests to the store
 *   data/      scripts/log and scripts/backup
 *   nodes/     the processes in a folder, and the members of a running cluster
 * </pre>
 */
@NullMarked
package io.balsa.kv.tools;

import org.jspecify.annotations.NullMarked;

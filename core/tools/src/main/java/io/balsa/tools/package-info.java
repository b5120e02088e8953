/**
 * The commands that serve every state machine. This package has what all programs share: options, errors and exit codes
 * ({@code CommandLines}), files with settings, certificates, and the processes of servers.
 *
 * <pre>
 *   data/      scripts/log and scripts/backup
 *   hosts/     scripts/cluster hosts
 *   setup/     balsa setup
 * </pre>
 *
 * <p>These packages do not depend on the key-value store. {@code io.balsa.kv.tools} assembles the programs that the scripts run.
 */
@NullMarked
package io.balsa.tools;

import org.jspecify.annotations.NullMarked;

/**
 * The program of {@code scripts/cluster}, with its subcommands that start, change and show a cluster. Start at {@code
 * ClusterProgram}.
 */
@NullMarked
package io.balsa.kv.tools.cluster;

import org.jspecify.annotations.NullMarked;

/**
 * The adapter for Aeron Cluster. Media driver, archive, consensus module and service run in one process per node. The adapter uses the
 * settings that gave the best results on two cores.
 */
@NullMarked
package io.balsa.peers.aeron;

import org.jspecify.annotations.NullMarked;

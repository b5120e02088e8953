package io.balsa.bench.measure;

import io.balsa.bench.cluster.ClusterUsage;
import io.balsa.rig.machine.ProcessUse;

/**
 * What nodes and clients have used so far. The difference between two readings is the cost of a load.
 *
 * @param nodes the use of the nodes; other systems than Balsa report only their processor time
 * @param processes processor time of nodes and clients as the operating system counts it, with that of their JIT compilers
 * @param clientsNs processor time of the clients; 0 if it is not read
 */
public record Usage(ClusterUsage nodes, ProcessUse processes, long clientsNs) {
    Usage since(final Usage earlier) {
        return new Usage(nodes.since(earlier.nodes), processes.since(earlier.processes), clientsNs - earlier.clientsNs);
    }
}

package io.balsa.faults.registers;

import io.balsa.client.BalsaClient;
import io.balsa.faults.run.Site;
import java.util.Map;

/** One group of {@code RaftNode}s. */
public final class NodeSubject extends RegisterSubject {
    public NodeSubject(final Site site) {
        super(site, RegisterServer.NODE);
    }

    @Override
    public void begin() {
        work.add(new NodeClient(BalsaClient.open(clientConfig)));
        work.add(new NodeClient(BalsaClient.open(clientConfig)));
    }

    @Override
    public int leaderId() {
        return site.leaderOfNodes();
    }

    @Override
    public Map<String, Long> counts() {
        return Map.of("calls", work.answered());
    }
}

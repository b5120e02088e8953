package io.balsa.faults.registers;

import io.balsa.client.BalsaClient;
import io.balsa.client.ReadMode;
import io.balsa.faults.hard.GreedyClient;
import io.balsa.faults.hard.Term;
import io.balsa.faults.run.Fault;
import io.balsa.faults.run.Site;
import java.io.IOException;
import java.util.Map;

/** One group of {@code RaftNode}s. */
public final class NodeSubject extends RegisterSubject {
    private volatile ReadMode readMode = ReadMode.LINEARIZABLE;

    public NodeSubject(final Site site) {
        super(site, RegisterServer.NODE);
    }

    @Override
    public void begin() {
        work.add(new NodeClient(BalsaClient.open(clientConfig), () -> readMode));
        work.add(new NodeClient(BalsaClient.open(clientConfig), () -> readMode));
    }

    /** A leader that has used a lease is replaced only after a timeout. So most faults meet none. */
    @Override
    public void beforeFault(final Fault fault, final double share) throws IOException {
        readMode = random.happens(0.25) ? ReadMode.LEASE : ReadMode.LINEARIZABLE;
        super.beforeFault(fault, share);
    }

    @Override
    public int leaderId() {
        return site.leaderOfNodes();
    }

    @Override
    public Map<Integer, Term> terms() {
        return site.termOfNodes();
    }

    @Override
    public GreedyClient greedyClient(final int number) {
        final BalsaClient client = BalsaClient.open(clientConfig);
        return new GreedyCaller(client, client::close);
    }

    @Override
    public Map<String, Long> counts() {
        return Map.of("calls", work.answered());
    }
}

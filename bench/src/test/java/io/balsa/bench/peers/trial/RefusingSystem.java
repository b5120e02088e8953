package io.balsa.bench.peers.trial;

import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;

/** Balsa's nodes, whose clients report a failure while they have many commands outstanding. */
public final class RefusingSystem extends BalsaSystem {
    static final String NAME = "refusing";
    static final int MOST_OUTSTANDING = 100;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final int commandBytes) {
        final PeerClient client = super.connect(setup, commandBytes);
        return new PeerClient() {
            private int outstanding;

            @Override
            public boolean offer(final long tag) {
                final boolean isSent = client.offer(tag);
                outstanding += isSent ? 1 : 0;
                return isSent;
            }

            @Override
            public void poll(final AnswerHandler handler, final long maxWaitNs) {
                client.poll(
                        (tag, failure) -> handler.onAnswer(tag, outstanding-- > MOST_OUTSTANDING ? "busy" : failure),
                        maxWaitNs);
            }

            @Override
            public int leader() {
                return client.leader();
            }

            @Override
            public void wakeup() {
                client.wakeup();
            }

            @Override
            public void close() {
                client.close();
            }
        };
    }
}

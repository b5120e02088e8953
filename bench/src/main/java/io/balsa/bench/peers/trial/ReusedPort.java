package io.balsa.bench.peers.trial;

import io.balsa.bench.load.CommandPort;
import io.balsa.bench.load.ForwardingPort;
import org.jspecify.annotations.Nullable;

/** Lets several loads use one client. The tags of each load start at 0, but those of a client must keep rising. */
final class ReusedPort extends ForwardingPort {
    private long firstTag;
    private long nextTag;

    ReusedPort(final CommandPort port) {
        super(port);
    }

    @Override
    public void begin() {
        firstTag = nextTag;
    }

    @Override
    public boolean offer(final long tag) {
        final boolean isSent = port.offer(nextTag);
        nextTag += isSent ? 1 : 0;
        return isSent;
    }

    @Override
    public void onAnswer(final long tag, final @Nullable String failure) {
        if (tag >= firstTag) {
            handler.onAnswer(tag - firstTag, failure);
        }
    }
}

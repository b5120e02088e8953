package io.balsa.bench.peers.trial;

import io.balsa.bench.load.CommandPort;
import org.jspecify.annotations.Nullable;

/** Lets several loads use one client. The tags of each load start at 0, but those of a client must keep rising. */
final class ReusedPort implements CommandPort, CommandPort.AnswerHandler {
    private final CommandPort port;
    private AnswerHandler handler = (tag, failure) -> {};
    private long firstTag;
    private long nextTag;

    ReusedPort(final CommandPort port) {
        this.port = port;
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
    public void poll(final AnswerHandler answers, final long maxWaitNs) {
        handler = answers;
        port.poll(this, maxWaitNs);
    }

    @Override
    public void onAnswer(final long tag, final @Nullable String failure) {
        if (tag >= firstTag) {
            handler.onAnswer(tag - firstTag, failure);
        }
    }

    @Override
    public void wakeup() {
        port.wakeup();
    }
}

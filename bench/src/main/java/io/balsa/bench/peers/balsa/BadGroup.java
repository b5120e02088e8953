package io.balsa.bench.peers.balsa;

import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.client.BalsaClient;
import io.balsa.client.GroupClient;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Overloads an extra group through its own client, until it is closed. The ids of the extra groups follow those of the measured ones. */
public final class BadGroup implements AutoCloseable {
    static final int COUNT = 2;

    private static final long SLOW_CALL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int SLOW_OUTSTANDING = 16;
    private static final int FLOOD_OUTSTANDING = 1_024;

    private final GroupClient client;
    private final BalsaClient group;
    private final byte[] command;
    private volatile boolean isClosed;
    private volatile @Nullable Throwable failure;

    /** Starts the load. */
    public BadGroup(final PeerSetup setup, final int commandBytes, final boolean isSlow) {
        client = GroupsPort.open(setup);
        group = client.group(setup.groups() + (isSlow ? 1 : 0));
        command = new byte[commandBytes];
        group.command(command);
        for (int i = 0; i < (isSlow ? SLOW_OUTSTANDING : FLOOD_OUTSTANDING); i++) {
            send();
        }
    }

    /** Returns for how long each command blocks the state machine of a group. */
    static long callNs(final PeerSetup setup, final int groupId) {
        return groupId > setup.groups() ? SLOW_CALL_NS : 0;
    }

    private void send() {
        final CompletableFuture<byte[]> unused = group.commandAsync(command).whenComplete((answer, error) -> {
            if (error != null) {
                failure = error;
            } else if (!isClosed) {
                send();
            }
        });
    }

    /** Fails if the load has not lasted. */
    public void check() {
        if (failure != null) {
            throw new IllegalStateException("the load on the bad group failed: cause=" + failure, failure);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        client.close();
    }
}

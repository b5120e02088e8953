package io.balsa.client;

import io.balsa.codec.ClientFrame;
import io.balsa.link.MemberAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The connections of a {@link GroupClient}, one for each host that it uses. Also collects the hosts that these hosts know.
 *
 * <p>Threading: the thread of the client.
 */
final class HostConnections {
    private final ClientConfig config;
    private final ClientWiring wiring;
    private final Map<MemberAddress, HostConnection> byAddress = new HashMap<>();
    private final List<HostConnection> all = new ArrayList<>();
    private List<MemberAddress> known = List.of();
    private int listenerCount;
    private long nowNs;

    HostConnections(final ClientConfig config, final ClientWiring wiring) {
        this.config = new ClientConfig(config, ClientFrame.HOST, null);
        this.wiring = wiring;
    }

    HostConnection to(final MemberAddress address) {
        HostConnection host = byAddress.get(address);
        if (host == null) {
            host = new HostConnection(config, address, wiring, this::onChanged, nowNs);
            byAddress.put(address, host);
            all.add(host);
        }
        return host;
    }

    /** Returns the hosts that other hosts have reported. */
    List<MemberAddress> known() {
        return known;
    }

    boolean isDown(final MemberAddress address) {
        final HostConnection host = byAddress.get(address);
        return host != null && host.isDown();
    }

    /** Changes the number of channels that wait for an election, and returns it. */
    int countListeners(final int change) {
        listenerCount += change;
        return listenerCount;
    }

    private void onChanged(final HostConnection changed) {
        if (listenerCount > 0) {
            all.forEach(host -> host.onHostUp(changed.node()));
        }
        known = all.stream()
                .flatMap(host -> host.otherHosts().stream())
                .distinct()
                .toList();
    }

    void poll(final long currentNs) {
        nowNs = currentNs;
        for (int i = all.size() - 1; i >= 0; i--) {
            final HostConnection host = all.get(i);
            host.poll(nowNs);
            // The last connection stays, because it reports the hosts that join.
            if (host.isUnused() && all.size() > 1) {
                host.close();
                byAddress.values().remove(all.remove(i));
            }
        }
    }

    void flush() {
        for (int i = 0; i < all.size(); i++) {
            all.get(i).flushChannels();
        }
    }

    /** Prepares the selector for a wait. Returns how long the wait may be, at most {@code mostNs}. */
    long prepareWait(final long mostNs) {
        long waitNs = mostNs;
        for (int i = 0; i < all.size(); i++) {
            waitNs = Math.min(waitNs, all.get(i).prepareWait() - nowNs);
        }
        return waitNs;
    }

    void close() {
        all.forEach(HostConnection::close);
    }
}

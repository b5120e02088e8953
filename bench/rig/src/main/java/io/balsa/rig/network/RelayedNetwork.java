package io.balsa.rig.network;

import io.balsa.rig.Ports;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A network on loopback, with a {@link Relay} on each link. It disturbs only the connections that use {@link #portBetween}. */
public final class RelayedNetwork implements Network {
    private static final String LOOPBACK = "127.0.0.1";

    private final Map<Link, Integer> ports = new HashMap<>();
    private final Map<Link, Relay> relays = new HashMap<>();

    private record Link(int from, int to, int port) {}

    @Override
    public String address(final int machine) {
        return LOOPBACK;
    }

    @Override
    public List<String> on(final int machine, final List<String> command) {
        return command;
    }

    @Override
    public int portBetween(final int from, final int to, final int port) throws IOException {
        final Link link = new Link(from, to, port);
        if (from != to && !ports.containsKey(link)) {
            final int relayPort = Ports.free();
            relays.put(link, Relay.start(LOOPBACK, relayPort, port, 0));
            ports.put(link, relayPort);
        }
        return ports.getOrDefault(link, port);
    }

    @Override
    public void cut(final List<Integer> senders, final List<Integer> receivers) {
        ways(senders, receivers).forEach(way -> way.set(0, true));
    }

    @Override
    public void delay(final List<Integer> senders, final List<Integer> receivers, final long ms) {
        ways(senders, receivers).forEach(way -> way.set(TimeUnit.MILLISECONDS.toNanos(ms), false));
    }

    private List<Relay.Way> ways(final List<Integer> senders, final List<Integer> receivers) {
        final List<Relay.Way> ways = new ArrayList<>();
        relays.forEach((link, relay) -> {
            if (senders.contains(link.from) && receivers.contains(link.to)) {
                ways.add(relay.toTarget());
            }
            if (senders.contains(link.to) && receivers.contains(link.from)) {
                ways.add(relay.fromTarget());
            }
        });
        return ways;
    }

    @Override
    public boolean heal() {
        boolean hasDisturbed = false;
        for (final Relay relay : relays.values()) {
            hasDisturbed |=
                    relay.toTarget().hasDisturbed() || relay.fromTarget().hasDisturbed();
            relay.delayNs(0);
        }
        return hasDisturbed;
    }

    @Override
    public void close() {
        relays.values().forEach(Relay::close);
    }
}

package io.balsa.simulation.tcp;

import io.balsa.simulation.SimRandom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ProtocolFamily;
import java.nio.channels.Channel;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * The sockets of one process. Its code gets them in the same way as the sockets of the JDK.
 *
 * <p>Threading: one thread.
 */
public final class SimSockets extends SelectorProvider implements Executor {
    private final SimTcp tcp;
    private final String host;
    private final SimSelector.Owner owner;
    private final Set<Channel> open = new LinkedHashSet<>();
    private boolean lacksDescriptors;
    private int refusals;

    SimSockets(final SimTcp tcp, final String host, final SimSelector.Owner owner) {
        this.tcp = tcp;
        this.host = host;
        this.owner = owner;
    }

    /** Runs a slow step of a TLS handshake at once, instead of on the TLS thread. */
    @Override
    public void execute(final Runnable step) {
        step.run();
    }

    SimTcp tcp() {
        return tcp;
    }

    String host() {
        return host;
    }

    /**
     * The process has ended. Its operating system notifies the other ends at once. If the whole machine is down, the other ends only notice
     * it when they send data after it is up again.
     */
    void die(final SimRandom random) {
        final boolean isMachineDown = random.happens(0.5);
        try {
            for (final Channel channel : List.copyOf(open)) {
                if (isMachineDown && channel instanceof SimSocket socket) {
                    socket.die();
                } else {
                    channel.close();
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Delays all further output on the open connections until a time. New connections are not affected. */
    public void delayOutput(final long untilNs) {
        for (final Channel channel : open) {
            if (channel instanceof SimSocket socket && socket.isConnected()) {
                socket.delayOutput(untilNs);
            }
        }
    }

    /** Sets whether the process can open more files and sockets. */
    public void lackDescriptors(final boolean lacks) {
        lacksDescriptors = lacks;
    }

    /** Returns how often the process failed to open one. */
    public int refusals() {
        return refusals;
    }

    /** Called before a connection is accepted. */
    void takeDescriptor() throws IOException {
        if (lacksDescriptors) {
            refusals++;
            throw new IOException("Too many open files");
        }
    }

    void onClosed(final Channel channel) {
        open.remove(channel);
    }

    private <T extends Channel> T opened(final T channel) {
        open.add(channel);
        return channel;
    }

    @Override
    public AbstractSelector openSelector() {
        return new SimSelector(this, owner);
    }

    @Override
    public SimListener openServerSocketChannel() {
        return opened(new SimListener(this));
    }

    @Override
    public SimSocket openSocketChannel() {
        return opened(new SimSocket(this));
    }

    @Override
    public DatagramChannel openDatagramChannel() {
        throw new UnsupportedOperationException();
    }

    @Override
    public DatagramChannel openDatagramChannel(final ProtocolFamily family) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Pipe openPipe() {
        throw new UnsupportedOperationException();
    }
}

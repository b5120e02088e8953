package io.balsa.bench.peers.system;

import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The variant of a system in which each command also sends one event to a second client, as an order sends a trade to a feed. A command
 * counts as answered when both its answer and its event have arrived.
 *
 * @param nodes starts the nodes, and connects the client that sends the commands
 * @param subscribers connects a client that reports each event as an answer, with the first 8 bytes of the event as its tag
 */
public record Feed(PeerSystem nodes, BiFunction<PeerSetup, Integer, PeerClient> subscribers) implements PeerSystem {
    /** The name of this variant. */
    public static final String VARIANT = "feed";
    /** The tag of the command that makes its client the only subscriber. */
    public static final long SUBSCRIBE = Long.MIN_VALUE;
    /** Length of an event. It starts with the first 8 bytes of its command. */
    public static final int EVENT_BYTES = 40;

    @Override
    public String name() {
        return nodes.name();
    }

    @Override
    public String title() {
        return nodes.title() + " with a feed";
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        return nodes.nodeCommand(setup, node);
    }

    @Override
    public PeerClient connect(final PeerSetup setup, final int commandBytes) {
        return new Clients(nodes.connect(setup, commandBytes), subscribers.apply(setup, commandBytes));
    }

    /** Counts the answers or the events, which must come in the order of their tags. */
    private static final class Counter implements PeerClient.AnswerHandler {
        private long count;
        private boolean isSubscribed;
        private @Nullable String failure;

        @Override
        public void onAnswer(final long tag, final @Nullable String problem) {
            if (problem != null || (tag != count && tag != SUBSCRIBE)) {
                failure = problem != null ? problem : "out of order: tag=" + tag + ", expected=" + count;
            } else if (tag == SUBSCRIBE) {
                isSubscribed = true;
            } else {
                count++;
            }
        }

        long checkedCount() {
            if (failure != null) {
                throw new IllegalStateException("the feed has failed: " + failure);
            }
            return count;
        }
    }

    private static final class Clients implements PeerClient {
        private static final long POLL_NS = 10_000_000;

        private final PeerClient sender;
        private final PeerClient subscriber;
        private final Counter answers = new Counter();
        private final Counter events = new Counter();
        private long nextTag;

        Clients(final PeerClient sender, final PeerClient subscriber) {
            this.sender = sender;
            this.subscriber = subscriber;
            final long deadlineNs = System.nanoTime() + PeerSetup.CONNECT_TIMEOUT.toNanos();
            for (boolean isSent = false; !events.isSubscribed; ) {
                if (events.failure != null || System.nanoTime() - deadlineNs > 0) {
                    close();
                    throw new IllegalStateException("the client could not subscribe: failure=" + events.failure);
                }
                isSent = isSent || subscriber.offer(SUBSCRIBE);
                subscriber.poll(events, POLL_NS);
            }
        }

        @Override
        public boolean offer(final long tag) {
            return sender.offer(tag);
        }

        /** Waits for the client that is behind, because the next command cannot end without it. */
        @Override
        public void poll(final AnswerHandler handler, final long maxWaitNs) {
            sender.poll(answers, 0);
            subscriber.poll(events, 0);
            if (maxWaitNs > 0 && Math.min(answers.count, events.count) == nextTag) {
                if (events.count < answers.count) {
                    subscriber.poll(events, maxWaitNs);
                } else {
                    sender.poll(answers, maxWaitNs);
                }
            }
            while (nextTag < Math.min(answers.checkedCount(), events.checkedCount())) {
                handler.onAnswer(nextTag++, null);
            }
        }

        @Override
        public void wakeup() {
            sender.wakeup();
            subscriber.wakeup();
        }

        @Override
        public int leader() {
            return sender.leader();
        }

        @Override
        public void close() {
            subscriber.close();
            sender.close();
        }
    }
}

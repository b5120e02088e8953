package io.balsa.bench.peers.balsa;

import io.balsa.bench.peers.system.Feed;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** The state machine of a {@link Feed}, and the main class of its nodes. */
final class FeedMachine extends CountingMachine implements SessionStateMachine {
    private final UnsafeBuffer event = new UnsafeBuffer(new byte[Feed.EVENT_BYTES]);
    private @Nullable Events events;

    private FeedMachine() {
        super(0);
    }

    public static void main(final String[] arguments) throws InterruptedException {
        BalsaNode.run(arguments, new FeedMachine());
    }

    @Override
    public void useEvents(final Events newEvents) {
        events = newEvents;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        super.apply(command, response);
        final long tag = command.buffer().getLong(command.offset());
        if (tag == Feed.SUBSCRIBE) {
            subscriberId = command.sessionId();
        } else if (events != null) {
            event.putLong(0, tag);
            events.send(subscriberId, event, 0, Feed.EVENT_BYTES);
        }
    }

    @Override
    public void onSessionOpened(final long sessionId) {}

    @Override
    public void onSessionClosed(final long sessionId, final SessionEnd reason) {}
}

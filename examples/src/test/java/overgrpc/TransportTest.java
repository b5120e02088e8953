package overgrpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.balsa.consensus.raw.Message;
import io.balsa.consensus.raw.MessageType;
import io.balsa.testing.Thorough;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@Thorough
class TransportTest implements Transport.Listener {
    private final BlockingQueue<Message> inbox = new ArrayBlockingQueue<>(1);
    private final BlockingQueue<Boolean> outcomes = new ArrayBlockingQueue<>(1);
    private final List<Integer> ports = ThreeProcesses.freePorts();

    @Test
    void shouldReportWhetherEachMessageHasArrived() throws Exception {
        try (Transport first = new Transport(1, ports, this);
                Transport second = new Transport(2, ports, this)) {
            first.trySend(heartbeat(1, 2));
            assertTrue(outcomes.take());
            second.trySend(heartbeat(2, 1));
            assertFalse(outcomes.take(), "the inbox is full");
            assertEquals(heartbeat(1, 2), inbox.remove());
            first.trySend(heartbeat(1, 3));
            assertFalse(outcomes.take(), "node 3 is down");
        }
    }

    @Test
    void shouldRefuseMessagesWhenTheQueueIsFull() throws Exception {
        try (Transport transport = new Transport(1, ports, this)) {
            // The sender takes at most two messages, and then waits for room for an outcome.
            assertFalse(IntStream.range(0, Transport.MAX_QUEUED_MESSAGES + 3)
                    .allMatch(i -> transport.trySend(heartbeat(1, 3))));
            assertTrue(transport.trySend(heartbeat(1, 2)));
        }
    }

    @Override
    public boolean offer(final Message message) {
        return inbox.offer(message);
    }

    @Override
    public void onSent(final Message message, final boolean hasArrived) throws InterruptedException {
        outcomes.put(hasArrived);
    }

    private static Message heartbeat(final int from, final int to) {
        return Message.builder(MessageType.HEARTBEAT).from(from).to(to).term(1).build();
    }
}

package io.balsa.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import org.junit.jupiter.api.Test;

/** Tests when one side of a connection in memory wakes the other. */
class LocalLinkTest {
    private int wakeups;

    /** A client writes in parts if its send buffer is in the heap. The first part may fill the pipe exactly. */
    @Test
    void shouldWakeAWriterThatWaitsForRoomWhenItsLastPartFittedExactly() {
        final LocalLink client = LocalLink.create(0, 0, () -> wakeups++, () -> {});
        final LocalLink node = client.otherSide();
        client.interest(SelectionKey.OP_WRITE);
        while (client.readyOperations() != 0) {
            assertThat(client.write(ByteBuffer.allocate(1024))).isEqualTo(1024);
        }
        client.await();
        wakeups = 0;

        node.read(ByteBuffer.allocate(1024));

        assertThat(wakeups).isEqualTo(1);
    }

    @Test
    void shouldAcceptAllBytesThatTheClientWantsToWriteAtOnce() {
        final LocalLink client = LocalLink.create(200_000, 0, () -> {}, () -> {});

        assertThat(client.write(ByteBuffer.allocate(300_000))).isEqualTo(200_000);
    }
}

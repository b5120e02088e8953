package io.balsa.client.connection;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import org.junit.jupiter.api.Test;

class NodeConnectionTest {
    /** A caller queues a request and wakes the client's thread, which is just closing a broken connection. */
    @Test
    void shouldNotLoseAWakeupWhenItIsClosed() throws IOException {
        try (Selector selector = Selector.open();
                ServerSocketChannel listener = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0))) {
            final NodeConnection connection = new NodeConnection(selector, 4096);
            connection.open((InetSocketAddress) listener.getLocalAddress());
            selector.wakeup();

            connection.close();

            // Waits forever if the wakeup is lost.
            selector.select();
        }
    }
}

package io.balsa.rig.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.rig.Ports;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class DatagramRelayTest {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    @Test
    void shouldReturnEachReplyToItsCallerInOrder() throws IOException {
        final int port = Ports.free();
        try (DatagramSocket echo = new DatagramSocket(0, HOST);
                DatagramSocket first = new DatagramSocket(0, HOST);
                DatagramSocket second = new DatagramSocket(0, HOST);
                DatagramRelay relay = new DatagramRelay(HOST.getHostAddress(), port, echo.getLocalPort())) {
            relay.delayNs(1_000_000);
            final List<DatagramSocket> callers = List.of(first, second, second, first);
            for (int i = 0; i < callers.size(); i++) {
                callers.get(i).send(new DatagramPacket(new byte[1_000 * i], 1_000 * i, HOST, port));
                echo.send(receive(echo));
            }
            for (int i = 0; i < callers.size(); i++) {
                assertThat(receive(callers.get(i)))
                        .extracting(DatagramPacket::getLength, DatagramPacket::getPort)
                        .containsExactly(1_000 * i, port);
            }
        }
    }

    private static DatagramPacket receive(final DatagramSocket socket) throws IOException {
        final DatagramPacket packet = new DatagramPacket(new byte[4_096], 4_096);
        socket.setSoTimeout(30_000);
        socket.receive(packet);
        return packet;
    }
}

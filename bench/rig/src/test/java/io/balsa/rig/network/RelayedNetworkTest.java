package io.balsa.rig.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RelayedNetworkTest {
    @Test
    void shouldHoldOneDirectionUntilTheCutHeals() throws IOException {
        try (Network network = new RelayedNetwork();
                ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName(network.address(2)));
                Socket first = new Socket(network.address(2), network.portBetween(1, 2, server.getLocalPort()));
                Socket second = server.accept()) {
            network.cut(List.of(2), List.of(1));
            assertThat(network.heal()).as("no traffic was affected").isFalse();
            network.cut(List.of(2), List.of(1));

            first.getOutputStream().write(1);
            second.getOutputStream().write(2);

            assertThat(second.getInputStream().read()).isEqualTo(1);
            first.setSoTimeout(200);
            assertThatThrownBy(first.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
            network.heal();
            first.setSoTimeout(0);
            assertThat(first.getInputStream().read()).isEqualTo(2);
        }
    }
}

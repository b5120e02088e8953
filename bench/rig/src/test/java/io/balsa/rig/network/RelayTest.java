package io.balsa.rig.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.rig.machine.LocalMachine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RelayTest {
    @Test
    void shouldCarryAllBytesAndTheEndOfEachDirection(@TempDir final Path place) throws Exception {
        final byte[] sent = new byte[1 << 20];
        new Random(1).nextBytes(sent);
        try (LocalMachine machine = new LocalMachine(place);
                ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName(machine.address()));
                Socket caller = new Socket(machine.address(), machine.relay(server.getLocalPort(), 5_000_000));
                Socket callee = server.accept()) {
            caller.getOutputStream().write(sent);
            caller.shutdownOutput();
            callee.getOutputStream().write(callee.getInputStream().readAllBytes());
            callee.shutdownOutput();

            assertThat(caller.getInputStream().readAllBytes()).isEqualTo(sent);
        }
    }

    @Test
    void shouldEndTheConnectionWhenTheTargetIsDown(@TempDir final Path place) throws IOException {
        try (LocalMachine machine = new LocalMachine(place);
                Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(machine.address(), 0));
            try (Socket caller = new Socket(machine.address(), machine.relay(notListening.getLocalPort(), 1))) {
                assertThat(caller.getInputStream().read()).isEqualTo(-1);
            }
        }
    }
}

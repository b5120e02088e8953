package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.KvStateMachine;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clients in JVMs with missing or unusual options. */
@Slow
class ClientJvmTest {
    @ParameterizedTest
    @ValueSource(classes = {ClientJvmTest.class, NewStore.class})
    void shouldNameTheFlagWhenTheJvmRunsWithoutIt(final Class<?> program) throws Exception {
        final List<String> command = ChildJvm.command(List.of(), program, "127.0.0.1:1");
        command.removeIf(argument -> argument.startsWith("--add-opens"));
        command.removeIf(argument -> argument.startsWith("java.base/"));

        assertThat(outputOf(command))
                .contains("IllegalStateException")
                .contains("add to the command: --add-opens java.base/jdk.internal.misc=ALL-UNNAMED");
    }

    @Test
    void shouldTryTheNextMemberWhenTheMachineDoesNotSupportAnAddress() throws Exception {
        final List<String> command =
                ChildJvm.command(List.of("-Djava.net.preferIPv4Stack=true"), Seeker.class, "[::1]:1,127.0.0.1:1");

        assertThat(outputOf(command))
                .contains("NoLeaderException")
                .contains("[::1]:1 this machine does not support addresses of this kind")
                .contains("127.0.0.1:1 Connection refused");
    }

    private static String outputOf(final List<String> command) throws IOException {
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static ClientConfig impatient(final String members) {
        return ClientConfig.builder()
                .members(members)
                .requestTimeout(Duration.ofMillis(300))
                .build();
    }

    /** Looks for a leader and prints the result. */
    public static void main(final String[] arguments) {
        try (BalsaClient client = BalsaClient.connect(impatient(arguments[0]))) {
            System.out.println("connected: " + client);
        } catch (final RuntimeException e) {
            System.out.println(e);
        }
    }

    /** Starts to wait for a leader only when the last member was tried, which may take longer than the timeout. */
    static final class Seeker {
        private Seeker() {}

        public static void main(final String[] arguments) {
            try (PipelinedClient client = new PipelinedClient(impatient(arguments[0]), new Replies())) {
                Spin.stepUntil(
                        client::whyNotSent,
                        () -> client.poll(1_000_000),
                        () -> client.whyNotSent().contains("127.0.0.1:1 "));
                client.awaitConnected();
            }
        }
    }

    /** Creates a store, as an application does before it starts its node. */
    static final class NewStore {
        private NewStore() {}

        public static void main(final String[] arguments) {
            new KvStateMachine().close();
        }
    }
}

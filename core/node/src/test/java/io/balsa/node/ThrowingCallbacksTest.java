package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.typed.Codec;
import io.balsa.typed.TypedClient;
import io.balsa.typed.TypedEventHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.LangUtil;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever a callback throws is reported, and affects nothing else. */
class ThrowingCallbacksTest {
    @RegisterExtension
    final CapturedLog log = new CapturedLog("io.balsa");

    @TempDir
    Path directory;

    static Stream<Throwable> throwables() {
        return Stream.of(
                new IllegalStateException("planted"), new IOException("planted"), new AssertionError("planted"));
    }

    @ParameterizedTest
    @MethodSource("throwables")
    void shouldDeliverTheNextEventInTheSameSession(final Throwable thrown) {
        final List<String> calls = new CopyOnWriteArrayList<>();
        final TypedEventHandler<String> handler = new TypedEventHandler<>() {
            @Override
            public Codec<String> eventCodec() {
                return Codec.STRING;
            }

            @Override
            public void onEvent(final long number, final String event) {
                calls.add(number + " " + event);
                if (event.equals("bad")) {
                    LangUtil.rethrowUnchecked(thrown);
                }
            }

            @Override
            public void onEventsMissed(final long firstNumber, final long lastNumber) {
                calls.add("missed " + firstNumber + " to " + lastNumber);
                LangUtil.rethrowUnchecked(thrown);
            }

            @Override
            public void onSessionLost() {
                calls.add("lost");
            }
        };
        try (TestHosts hosts = start((hostId, groupId) -> new SessionEcho());
                GroupClient groups = GroupClient.open(ClientConfig.of(hosts.clientAddresses()), id -> handler)) {
            hosts.create(IntStream.of(1), 1);

            List.of("bad", "good").forEach(new TypedClient<>(groups.group(1), SessionEcho.CODECS)::command);

            Spin.until(() -> calls.size() == 3);
            assertThat(calls).containsExactly("1 bad", "missed 1 to 1", "2 good");
            assertThat(log.linesWith("an event handler threw an exception: groupId=1"))
                    .hasSize(2);
        }
    }

    @Slow
    @ParameterizedTest
    @MethodSource("throwables")
    void shouldStartTheOtherGroupsWhenTheFactoryThrows(final Throwable thrown) {
        final AtomicBoolean isBroken = new AtomicBoolean();
        try (TestHosts hosts = start((hostId, groupId) -> {
            if (isBroken.get() && groupId != 2) {
                LangUtil.rethrowUnchecked(thrown);
            }
            return new SessionEcho();
        })) {
            hosts.create(IntStream.of(1, 2), 1);
            hosts.stop(1);
            isBroken.set(true);

            final RaftHost host = hosts.start(1);

            assertThat(host.group(1).failure()).isSameAs(thrown);
            assertThatThrownBy(() -> Spin.join(host.create(3, 1))).hasCause(thrown);
            assertThat(log.linesWith("threw an exception: nodeId=1, groupId=3")).hasSize(1);
            Spin.join(host.group(2).submit(SessionEcho.COMMAND));
        }
    }

    @ParameterizedTest
    @MethodSource("throwables")
    void shouldLogBothErrorsWhenTheFatalErrorPolicyThrows(final Throwable thrown) throws InterruptedException {
        try (TestHosts hosts = start((hostId, groupId) -> new SessionEcho())) {
            hosts.stop(1);
            try (RaftHost host = RaftHost.launch(
                    hosts.config(1).build(),
                    id -> new SessionEcho(),
                    (id, reason) -> LangUtil.rethrowUnchecked(thrown))) {
                host.host().dutyCycle().stop(new IllegalStateException("the first error"));
                host.awaitStop();
            }
        }

        assertThat(log.linesWith("stopped: the first error")).hasSize(1);
        assertThat(log.linesWith("the fatal error policy threw")).hasSize(1);
    }

    private TestHosts start(final TestHosts.Machines machines) {
        return new TestHosts(directory, 1, machines, settings -> settings);
    }
}

package io.balsa.ranges.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientException;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.client.ResponseLostException;
import io.balsa.ranges.Snapshot;
import io.balsa.ranges.protocol.Out;
import io.balsa.testing.Spin;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PinnedSnapshotTest {
    private static final long VERSION = 7;

    static Stream<ClientException> lostAnswers() {
        return Stream.of(
                new IndeterminateOutcomeException("no answer"),
                new ResponseLostException("evicted"),
                new Hindrance(Hindrance.Kind.OVERLOADED, "overloaded"));
    }

    @ParameterizedTest
    @MethodSource("lostAnswers")
    void shouldAskAgainWhenTheRegisterDoesNotAnswer(final ClientException error) {
        assertThat(open(error, 2).version()).isEqualTo(VERSION);
    }

    @ParameterizedTest
    @MethodSource("lostAnswers")
    void shouldReportNoUnknownOutcomeWhenItGivesUp(final ClientException error) {
        assertThatThrownBy(() -> open(error, 3))
                .hasCauseExactlyInstanceOf(ClientException.class)
                .hasMessageContaining("has not opened a snapshot");
    }

    private Snapshot open(final ClientException error, final int failures) {
        final AtomicInteger commands = new AtomicInteger();
        final Groups groups = (Groups) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Groups.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "command" ->
                        commands.incrementAndGet() <= failures
                                ? CompletableFuture.failedFuture(error)
                                : CompletableFuture.completedFuture(
                                        new Out().flag(true).number(VERSION).toBytes());
                    case "pause" -> new CompletableFuture<Void>();
                    case "processName" -> ClientName.OF_PROCESS;
                    default -> 1L;
                });
        return Spin.join(PinnedSnapshot.open(new StoreClient(groups, () -> true)));
    }
}

package io.balsa.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ReadMode;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.LangUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The end of one watch leaves the others running. */
class KvWatchEndTest {
    @RegisterExtension
    final CapturedLog log = new CapturedLog("io.balsa.kv");

    private final KvHarness kv = new KvHarness();
    private final KvClient client = KvHistoryTest.clientOf(kv);
    private final Watcher healthy = new Watcher("none", new AssertionError());

    @BeforeEach
    void keepHistory() {
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        client.limitHistory(HistoryLimits.EVERYTHING);
    }

    @AfterEach
    void close() {
        client.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"onChanges", "isReady", "onCompacted"})
    void shouldReportAWatcherThatThrows(final String method) {
        put();
        put();
        client.compact(client.state().revision());
        client.watch(KvRange.all(), healthy);
        for (final Throwable thrown :
                List.of(new IllegalStateException(), new IOException(), new AssertionError(), new OutOfMemoryError())) {
            final Watcher broken = new Watcher(method, thrown);
            final long first = method.equals("onCompacted") ? 1 : client.state().revision() + 1;
            final KvWatch watch = client.watch(KvRange.all(), first, broken);

            put();

            Spin.until(() -> broken.failures.contains(thrown));
            assertThat(watch.revision()).isEqualTo(first - 1);
        }
        Spin.until(() -> healthy.changeCount.get() == 4);
        assertThat(log.linesWith("its watch has ended")).hasSize(4);
    }

    @Test
    void shouldEndOnlyTheWatchesOfADerivedClient() {
        client.watch(KvRange.all(), healthy);
        final KvClient derived = client.reading(ReadMode.LOCAL);
        final KvWatch own = derived.watch(KvRange.all(), healthy);

        derived.close();
        put();

        assertThat(own.isClosed()).isTrue();
        assertThatThrownBy(derived::state).hasMessageContaining("closed");
        Spin.until(() -> healthy.changeCount.get() == 1);
    }

    @Test
    void shouldReportAWatcherThatLacksMemoryForOldChanges() {
        put();
        final Watcher broken = new Watcher("onChanges", new OutOfMemoryError());

        client.watch(KvRange.all(), client.state().revision(), broken);

        Spin.until(() -> !broken.failures.isEmpty() || broken.changeCount.get() > 2);
        assertThat(broken.failures).hasSize(1);
    }

    @Test
    void shouldEndTheWatchesThatWereStartedThroughAClosedClient() {
        final KvClient derived = client.reading(ReadMode.LEASE);
        final KvWatch watch = derived.reading(ReadMode.LOCAL).watch(KvRange.all(), healthy);

        derived.close();

        assertThat(watch.isClosed()).isTrue();
    }

    private void put() {
        client.put(new byte[1], new byte[1]);
    }

    private static final class Watcher implements KvWatcher {
        final AtomicInteger changeCount = new AtomicInteger();
        final List<Throwable> failures = new CopyOnWriteArrayList<>();
        private final String brokenMethod;
        private final Throwable thrown;

        Watcher(final String brokenMethod, final Throwable thrown) {
            this.brokenMethod = brokenMethod;
            this.thrown = thrown;
        }

        @Override
        public boolean onChanges(final List<KvChange> changes, final long revision) {
            changeCount.addAndGet(changes.size());
            return run("onChanges");
        }

        @Override
        public boolean isReady() {
            return run("isReady");
        }

        @Override
        public void onCompacted(final long oldestRevision) {
            run("onCompacted");
        }

        @Override
        public void onFailed(final Throwable failure) {
            failures.add(failure);
            LangUtil.rethrowUnchecked(failure);
        }

        private boolean run(final String method) {
            if (method.equals(brokenMethod)) {
                LangUtil.rethrowUnchecked(thrown);
            }
            return true;
        }
    }
}

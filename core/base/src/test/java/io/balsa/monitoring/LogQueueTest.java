package io.balsa.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Spin;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LogQueueTest {
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(800);
    private static final String REPORT =
            "dropped log lines, because the output was blocked, too slow or failing: count=";

    private final System.Logger logger = System.getLogger("test");
    private final AtomicLong nowNs = new AtomicLong();
    private final Semaphore permits = new Semaphore(0);
    private final List<String> written = new CopyOnWriteArrayList<>();
    private volatile Consumer<LogLine> onWrite = line -> {};
    private final LogQueue queue = new LogQueue(nowNs::get, line -> {
        permits.acquireUninterruptibly();
        onWrite.accept(line);
        written.add(line.text());
    });

    @AfterEach
    void unblock() {
        permits.release(1 << 20);
        queue.flush(Long.MAX_VALUE / 2);
    }

    @Test
    void shouldDropTheOldestLinesAndSayHowMany() {
        block();
        for (int i = 0; i < LogQueue.MOST_LINES + 3; i++) {
            add(Level.INFO, "line " + i);
        }
        assertThat(queue.droppedCount()).isEqualTo(3);

        unblock();

        assertThat(written)
                .hasSize(LogQueue.MOST_LINES + 2)
                .startsWith("first", "line 3", "line 4")
                .endsWith("line " + (LogQueue.MOST_LINES + 2), REPORT + 3);
    }

    @Test
    void shouldKeepAnErrorAndBoundTheMemoryOfLongLines() {
        block();
        add(Level.ERROR, "fatal");
        final String eighth = "x".repeat((int) LogQueue.MOST_CHARS / 8);
        for (int i = 0; i < 100; i++) {
            add(Level.INFO, eighth);
        }

        unblock();

        assertThat(written).hasSize(10).startsWith("first", "fatal").endsWith(REPORT + 93);
    }

    @Test
    void shouldBoundErrorsToo() {
        block();
        for (int i = 0; i < LogQueue.MOST_LINES + 3; i++) {
            add(Level.ERROR, "error");
        }

        assertThat(queue.droppedCount()).isEqualTo(3);
    }

    @Test
    void shouldEndAFlushButKeepAllLinesWhileTheOutputIsBlocked() {
        block();
        for (int i = 0; i < 100; i++) {
            add(Level.INFO, "line");
        }
        nowNs.addAndGet(TimeUnit.SECONDS.toNanos(2));

        queue.flush(PATIENCE_NS);

        assertThat(written).isEmpty();
        unblock();
        assertThat(written).hasSize(101).endsWith("line (written 2000 ms late)");
    }

    @Test
    void shouldGiveASlowOutputTheLastLinesInAFlush() throws InterruptedException {
        block();
        for (int i = 0; i < 100; i++) {
            add(Level.INFO, "line " + i);
        }
        final Thread closer = new Thread(() -> queue.flush(PATIENCE_NS));
        closer.start();
        Spin.until(() -> closer.getState() == Thread.State.TIMED_WAITING);

        onWrite = line -> nowNs.addAndGet(PATIENCE_NS / 4);
        permits.release(4);
        Spin.until(() -> written.size() == 4 && queue.droppedCount() > 0);
        onWrite = line -> {};
        permits.release(1000);
        closer.join();

        assertThat(written).hasSizeLessThan(8 + LogQueue.LAST_LINES).contains("line 99");
        assertThat(written.get(written.size() - 1)).isEqualTo(REPORT + (102 - written.size()));
    }

    @Test
    void shouldSurviveAnOutputThatThrows() {
        onWrite = line -> {
            if (line.thrown() != null || line.text().equals("lost")) {
                throw new StackOverflowError();
            }
        };
        add(Level.INFO, "lost");
        queue.add(LogLine.of(logger, Level.ERROR, "failed", null, new IllegalStateException()));

        unblock();

        assertThat(written).containsExactly("failed, cause=java.lang.IllegalStateException", REPORT + 1);
    }

    @Test
    void shouldCopyValuesThatTheCallerMayChange() {
        final StringBuilder value = new StringBuilder("before");
        final LogLine line = LogLine.of(logger, Level.INFO, "{0} {1}", new Object[] {value, null}, null);

        value.append(" and after");

        assertThat(line.values()).containsExactly("before", "null");
    }

    private void block() {
        add(Level.INFO, "first");
        Spin.until(permits::hasQueuedThreads);
    }

    private void add(final Level level, final String text) {
        queue.add(LogLine.of(logger, level, text, null, null));
    }
}

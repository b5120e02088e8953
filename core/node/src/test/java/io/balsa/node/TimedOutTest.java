package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/** Lets JUnit end a test at its timeout, and checks what the next test would find. */
@ExtendWith(TimedOutTest.ExpectedTimeout.class)
@Slow
class TimedOutTest {
    private final Thread junit = Thread.currentThread();
    private TestHosts hosts;
    private List<Thread> threadsOfHosts;
    private volatile boolean hasBegun;
    private volatile boolean isChecked;

    @BeforeEach
    void startCluster(@TempDir final Path root) {
        final var before = Thread.getAllStackTraces().keySet();
        hosts = new TestHosts(root, 3, (hostId, groupId) -> new CountingMachine(), config -> config);
        threadsOfHosts = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread) && thread.getName().startsWith("balsa"))
                .toList();
    }

    @Test
    @Timeout(value = 300, unit = TimeUnit.MILLISECONDS)
    void shouldCloseItsClusterBeforeTheNextTest() {
        hasBegun = true;
        try (TestHosts cluster = hosts) {
            try {
                Spin.until(() -> cluster.host(1).groups().length > 0);
            } finally {
                // The cluster closes as late as possible: when JUnit waits for that, or has gone on.
                Spin.poll(() ->
                        isChecked || Arrays.toString(junit.getStackTrace()).contains("FailedTests"));
            }
        }
    }

    @AfterEach
    void checkThatTheClusterIsClosed() {
        final List<Thread> running =
                threadsOfHosts.stream().filter(Thread::isAlive).toList();
        isChecked = true;
        hosts.close();

        assumeTrue(hasBegun, "the machine has not started the test before its timeout");
        assertThat(threadsOfHosts).isNotEmpty();
        assertThat(running).isEmpty();
    }

    static final class ExpectedTimeout implements TestExecutionExceptionHandler {
        @Override
        public void handleTestExecutionException(final ExtensionContext test, final Throwable failure) {
            assertThat(failure).isInstanceOf(TimeoutException.class);
        }
    }
}

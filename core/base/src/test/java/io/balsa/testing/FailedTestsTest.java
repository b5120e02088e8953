package io.balsa.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;

/** The methods that close the resources of a test have a timeout, too. {@code TimedOutTest} covers the test itself. */
@ExtendWith(FailedTestsTest.ExpectedTimeout.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FailedTestsTest {
    private final Thread junit = Thread.currentThread();
    private volatile boolean isClosing;
    private volatile boolean isChecked;

    @Test
    void shouldWaitForACleanUpThatHasTimedOut() {
        assertThat(isClosing).isFalse();
    }

    /** Ends as late as possible: when JUnit waits for that, or has gone on. */
    @AfterEach
    @Timeout(value = 300, unit = TimeUnit.MILLISECONDS)
    void closeSlowly() {
        isClosing = true;
        try {
            Spin.poll(() -> false);
        } finally {
            Spin.poll(() -> isChecked || Arrays.toString(junit.getStackTrace()).contains("FailedTests.awaitEnd"));
            isClosing = false;
        }
    }

    @AfterAll
    void checkThatTheCleanUpHasEnded() {
        final boolean wasClosing = isClosing;
        isChecked = true;

        assertThat(wasClosing).isFalse();
    }

    static final class ExpectedTimeout implements LifecycleMethodExecutionExceptionHandler {
        @Override
        public void handleAfterEachMethodExecutionException(final ExtensionContext test, final Throwable failure) {
            assertThat(failure).isInstanceOf(TimeoutException.class);
        }
    }
}

package io.balsa.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class HostThreadsTest {
    /** Java closes a file that an interrupted thread uses, so the last sync of a closing node would fail. */
    @Test
    void shouldHideTheInterruptOfTheCallerFromTheWork() {
        final AtomicBoolean sawInterrupt = new AtomicBoolean(true);
        final Thread caller = Thread.currentThread();
        caller.interrupt();

        HostThreads.runUninterrupted(() -> sawInterrupt.set(caller.isInterrupted()));

        assertThat(Thread.interrupted()).as("the flag is restored").isTrue();
        assertThat(sawInterrupt).isFalse();
    }
}

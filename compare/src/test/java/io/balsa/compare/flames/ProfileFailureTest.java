package io.balsa.compare.flames;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The reason of a failure is found in a long output. */
class ProfileFailureTest {
    @Test
    void shouldNameTheExceptionWhenOneWasPrinted() {
        final String log = """
            # Warmup Iteration   1: <failure>

            java.lang.IllegalStateException: no disk
                at io.balsa.bench.jmh.Some.run(Some.java:7)
            Caused by: java.io.IOException: full
            """;

        assertThat(ProfileFailure.explain("what: name=x", ProfileEvent.CPU, "the fork ended with 1", log))
                .isEqualTo("what: name=x, event=cpu, cause=java.lang.IllegalStateException: no disk");
    }

    @Test
    void shouldReportTheFailureInOneLineWhenNoExceptionWasPrinted() {
        assertThat(ProfileFailure.explain("what: name=x", ProfileEvent.LOCK, "it did not end\n  at all", ""))
                .isEqualTo("what: name=x, event=lock, cause=it did not end | at all");
    }

    @Test
    void shouldSayWhichSettingOfTheKernelWhenItAllowsNoSampling() {
        final String failure = "java.io.IOException: Perf events unavailable. Try --fdtransfer";

        assertThat(ProfileFailure.explain("what: name=x", ProfileEvent.CPU, failure, ""))
                .startsWith("what: name=x, event=cpu, cause=the kernel forbids profiling for this user;")
                .contains("; kernel.perf_event_paranoid is ", "; set it to 1 or less")
                .endsWith("use --event wall");
    }
}

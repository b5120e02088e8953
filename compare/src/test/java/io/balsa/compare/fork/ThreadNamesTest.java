package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadNamesTest {
    @ParameterizedTest
    @CsvSource({
        "C2 CompilerThre, true, false",
        "C2 Comp..hread0, true, false",
        "C1 Comp..read12, true, false",
        "JVMCI-n..hread0, true, false",
        "demo.Bench.call, false, true",
        "demo.Be..rker-1, false, true",
        "demo.Be..ker-12, false, true",
        "demo.Be..iter-1, false, false",
        "ForkJoi..rker-1, false, false",
        "GC Thread#0, false, false"
    })
    void shouldRecogniseAThreadHoweverItsJdkShortensTheName(
            final String name, final boolean isCompiler, final boolean isWorker) {
        assertThat(ThreadNames.isCompiler(name)).isEqualTo(isCompiler);
        assertThat(ThreadNames.isWorker(name, "demo.Bench.call")).isEqualTo(isWorker);
    }
}

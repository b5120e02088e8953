package io.balsa.ranges;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Thorough;
import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TransactionBenchmarkTest {
    @Test
    @Thorough
    void shouldCommitEachTransfer() throws IOException {
        final TransactionBenchmark benchmark = new TransactionBenchmark();
        benchmark.hosts = 1;
        benchmark.start();
        try {
            assertThat(LongStream.generate(benchmark::transfer).limit(3)).containsExactly(0L, 1L, 1L);
        } finally {
            benchmark.close();
        }
    }
}

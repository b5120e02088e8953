package io.balsa.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FileNumberTest {
    @Test
    void shouldSortNamesInTheOrderOfNumbers() {
        assertThat(LongStream.of(0, 9, 10, 99, 1_000_000_000L, 9_999_999_999L)
                        .mapToObj(number -> FileNumber.of(number, 10)))
                .isSorted()
                .allMatch(name -> name.length() == 10)
                .startsWith("0000000000", "0000000009");
    }
}

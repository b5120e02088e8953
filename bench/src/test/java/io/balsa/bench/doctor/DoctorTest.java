package io.balsa.bench.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the findings about the kernel's restrictions for profilers. */
class DoctorTest {
    @Test
    void shouldSeeThatKernelFramesAreMissingWhenAddressesAreHidden(@TempDir final Path folder) throws IOException {
        final Path hidden = Files.writeString(folder.resolve("hidden"), "0000000000000000 T start\n".repeat(3));
        final Path told =
                Files.writeString(folder.resolve("told"), "0000000000000000 A base\nffffffff81000000 T start\n");

        assertThat(Doctor.hidesKernelSymbols(hidden)).isTrue();
        assertThat(Doctor.hidesKernelSymbols(folder.resolve("none"))).isTrue();
        assertThat(Doctor.hidesKernelSymbols(told)).isFalse();
    }
}

package io.balsa.faults.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerLogTest {
    @TempDir
    private Path folder;

    @Test
    void shouldFailWhenAServerLacksMemory() throws IOException {
        final ServerLog log = logOf("java.lang.OutOfMemoryError: Cannot reserve 8 bytes of direct buffer memory\n");

        assertThatThrownBy(() -> log.check(true)).hasMessageContaining("memory does not hold");
    }

    @Test
    void shouldCountEachHandOverOfAHostOnce() throws IOException {
        final ServerLog log = logOf("""
                INFO: node 1 starts an election at the request of its leader: term=2
                INFO: group 5: node 1 is CANDIDATE: term=2, leaderId=0
                INFO: group 7: node 1 starts an election at the request of its leader: term=2
                INFO: group 8: node 1 starts an election at the request of its leader: te""");

        log.check(false);
        assertThat(log.takeHandOvers()).containsExactly(7);
        Files.writeString(log.file(), "rm=2\n", StandardOpenOption.APPEND);
        log.check(false);
        assertThat(log.takeHandOvers()).containsExactly(8);
    }

    private ServerLog logOf(final String text) throws IOException {
        return new ServerLog(Files.writeString(folder.resolve("log.txt"), text));
    }
}

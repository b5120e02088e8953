package io.balsa.faults.run;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.faults.registers.NodeSubject;
import io.balsa.simulation.SimViolation;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class ServerTest {
    /** A server can learn of a loss after the clients have made progress. After the last fault, only the stop can notice that. */
    @Test
    void shouldReportLostEntriesWhenItStops(@TempDir final Path folder) throws IOException {
        try (Site site = new Site(folder, 1, 1, false);
                Subject subject = new NodeSubject(site)) {
            final Server server = site.servers().get(0);
            server.start(subject);
            server.awaitStart();

            Files.writeString(
                    folder.resolve("server-1/log.txt"),
                    "node 1 lacks entries that it once acknowledged\n",
                    StandardOpenOption.APPEND);

            assertThatThrownBy(server::stop).isInstanceOf(SimViolation.class).hasMessageContaining("lacks entries");
        }
    }
}

package overgrpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.balsa.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Thorough
class ThreeProcessesTest {
    @Test
    void shouldAgreeAfterTheLeaderIsKilledAndRestarted(@TempDir final Path root) throws Exception {
        final ByteArrayOutputStream output = new ByteArrayOutputStream();
        final List<ProcessHandle> earlier = ProcessHandle.current().children().toList();

        new ThreeProcesses(root, new PrintStream(output, true, UTF_8)).run();

        final String text = output.toString(UTF_8);
        final Pattern story = Pattern.compile("(?s)killed node (\\d)"
                + ".*node \\1: loaded a snapshot from its file"
                + ".*node \\1: loaded a snapshot from the leader"
                + ".*nodes \\[1, 2, 3] agree: leader=\\d keys=300 ");
        assertTrue(story.matcher(text).find(), text);
        assertTrue(ProcessHandle.current().children().allMatch(earlier::contains), "a node is still running");
    }
}

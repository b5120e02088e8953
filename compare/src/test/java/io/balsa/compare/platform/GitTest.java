package io.balsa.compare.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how git commands run. */
class GitTest {
    @TempDir
    Path folder;

    private Git git;

    @BeforeEach
    void prepare() throws Exception {
        git = SampleRepository.in(folder).git();
    }

    @Test
    void shouldReturnTheOutputOfGit() {
        assertThat(git.ask("log", "-1", "--format=%s")).contains("first\n");
        assertThat(git.ask("rev-parse", "--verify", "--quiet", "nowhere^{commit}"))
                .isEmpty();
    }

    @Test
    void shouldReadARepositoryOfAnotherUser() throws IOException {
        assumeThatCode(() -> Files.setAttribute(folder, "unix:uid", 65_534))
                .as("only root can give files away")
                .doesNotThrowAnyException();
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.toList()) {
                Files.setAttribute(file, "unix:uid", 65_534);
            }
        }

        assertThat(git.ask("log", "-1", "--format=%s")).contains("first\n");
    }

    @Test
    void shouldIgnoreTheUsersSettingForSignatures() throws Exception {
        git.carryOut("not set", "config", "log.showSignature", "true");

        assertThat(git.ask("config", "log.showSignature")).contains("false\n");
    }

    @Test
    void shouldIncludeTheOutputOfGitWhenACommandFails() {
        assertThatThrownBy(() -> git.carryOut("no tree", "worktree", "add", "tree", "nowhere"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no tree, git output=")
                .hasMessageContaining("nowhere");
    }
}

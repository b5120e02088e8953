package io.balsa.compare.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.compare.platform.Git;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which commits a search visits. */
class CommitsTest {
    @Test
    void shouldListOnlyCommitsThatContainTheGoodOne(@TempDir final Path home) throws Exception {
        final Git git = new Git(home);
        git.carryOut("no repository", "init", "--quiet");
        git.carryOut("no name", "config", "user.name", "Test");
        git.carryOut("no address", "config", "user.email", "test@example.org");
        final String root = commit(git, "root");
        final String good = commit(git, "good", "-p", root);
        final String branch = commit(git, "branch", "-p", root);
        final String merge = commit(git, "merge", "-p", branch, "-p", good);
        final String bad = commit(git, "bad", "-p", merge);
        final Commits commits = new Commits(home);

        assertThat(commits.between(root, bad)).containsExactly(branch, merge, bad);
        assertThat(commits.between(good, bad)).containsExactly(merge, bad);
        assertThatThrownBy(() -> commits.between(good, branch)).hasMessageContaining("no commits");
        assertThat(commits.start(good, branch)).isEqualTo(root);
        assertThat(commits.start(good, bad)).isEqualTo(good);
    }

    private static String commit(final Git git, final String subject, final String... parents) {
        final String tree = git.ask("write-tree").orElseThrow().strip();
        final Stream<String> command = Stream.of("commit-tree", tree, "-m", subject);
        return git.ask(Stream.concat(command, Stream.of(parents)).toArray(String[]::new))
                .orElseThrow()
                .strip();
    }
}

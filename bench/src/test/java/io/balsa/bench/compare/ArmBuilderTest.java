package io.balsa.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.bench.environment.SampleEnvironment;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.platform.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which commits are built, and with which Maven command. */
class ArmBuilderTest {
    @Test
    void shouldFindMavenWhenOnlyItsHomeIsKnown(@TempDir final Path home) throws IOException {
        final Path maven = Files.createDirectories(home.resolve("bin")).resolve("mvn");
        Files.createFile(maven);
        assertThat(maven.toFile().setExecutable(true)).isTrue();

        assertThat(ArmBuilder.maven(Map.of("MAVEN_HOME", home.toString()))).isEqualTo(maven.toString());
        assertThat(ArmBuilder.maven(Map.of("MAVEN_HOME", home.resolve("gone").toString())))
                .isEqualTo("mvn");
        assertThat(ArmBuilder.maven(Map.of())).isEqualTo("mvn");
    }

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
        final ArmBuilder builder =
                new ArmBuilder(new Suite(home, home, SampleEnvironment.of("AMD EPYC", "17")), line -> {});

        assertThat(builder.between(root, bad)).containsExactly(branch, merge, bad);
        assertThat(builder.between(good, bad)).containsExactly(merge, bad);
        assertThatThrownBy(() -> builder.between(good, branch)).hasMessageContaining("no commits");
        assertThat(builder.start(good, branch)).isEqualTo(root);
        assertThat(builder.start(good, bad)).isEqualTo(good);
    }

    private static String commit(final Git git, final String subject, final String... parents) {
        final String tree = git.ask("write-tree").orElseThrow().strip();
        final Stream<String> command = Stream.of("commit-tree", tree, "-m", subject);
        return git.ask(Stream.concat(command, Stream.of(parents)).toArray(String[]::new))
                .orElseThrow()
                .strip();
    }
}

package io.balsa.compare.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.platform.Git;
import io.balsa.compare.platform.SampleRepository;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A checkout for a build changes nothing else in the repository, and needs no manual cleaning. */
class CommitTreeTest {
    @TempDir
    Path folder;

    private SampleRepository repository;
    private Path place;
    private String commit;

    @BeforeEach
    void prepare() throws Exception {
        repository = SampleRepository.in(Files.createDirectory(folder.resolve("main")));
        commit = repository.commit("second");
        place = Files.createDirectory(folder.resolve("arms")).resolve(commit);
    }

    private void checkOut() throws IOException, InterruptedException {
        try (CommitTree tree = CommitTree.checkOut(repository.git(), commit, place)) {
            assertThat(tree.path().resolve("second")).hasContent("second");
        }
        assertThat(place).doesNotExist();
        assertThat(repository.git().ask("worktree", "list", "--porcelain").orElseThrow())
                .doesNotContain(place.toString());
    }

    @Test
    void shouldKeepAnotherWorkTreeWhenItsFolderIsTemporarilyMissing() throws Exception {
        final Path other = folder.resolve("other");
        repository.git().carryOut("no tree", "worktree", "add", "--quiet", other.toString());
        Files.writeString(other.resolve("staged"), "staged");
        new Git(other).carryOut("not staged", "add", "staged");
        final Path away = Files.move(other, folder.resolve("away"));

        checkOut();

        Files.move(away, other);
        assertThat(new Git(other).ask("status", "--porcelain")).contains("A  staged\n");
    }

    @Test
    void shouldCheckOutWhenAKilledBuildLeftFilesBehind() throws Exception {
        Files.createDirectories(place.resolve("core"));

        checkOut();
    }

    @Slow
    @Test
    void shouldNotChangeTheNewCommitWhenAHookRunsThis() throws Exception {
        final Path index = Files.writeString(folder.resolve("index"), "the index of the commit being made");
        final ProcessBuilder hook = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        Hook.class.getName(),
                        repository.path().toString(),
                        commit,
                        place.toString())
                .redirectErrorStream(true);
        hook.environment().put("GIT_INDEX_FILE", index.toString());
        hook.environment().put("GIT_DIR", folder.resolve("nowhere").toString());

        final Process process = hook.start();

        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(index).hasContent("the index of the commit being made");
    }

    @Test
    void shouldGiveAWholeRepositoryWithTheSubmodulesOfThatCommit() throws Exception {
        final SampleRepository inner =
                SampleRepository.in(Files.createDirectory(repository.path().resolve("a lib")));
        repository.git().carryOut("not added", "add", "a lib");
        final String third = repository.commit("third");
        repository.git().carryOut("no tag", "tag", "v1");
        inner.commit("later");

        try (CommitTree tree = CommitTree.checkOut(repository.git(), third, place)) {
            assertThat(tree.path().resolve(".git")).isDirectory();
            assertThat(new Git(place).ask("describe", "--tags")).contains("v1\n");
            assertThat(place.resolve("a lib/first")).exists();
            assertThat(place.resolve("a lib/later")).doesNotExist();
        }
    }

    /** The remote is a local folder, which only a setting of the user's checkout leads to. */
    @Test
    void shouldDownloadWithTheSettingsOfAPartialCloneButNotStoreThem() throws Exception {
        final String origin = repository.path().toUri().toString();
        final String absent = folder.resolve("absent").toUri().toString();
        repository.git().carryOut("no filter", "config", "uploadpack.allowFilter", "true");
        new Git(folder).carryOut("no clone", "clone", "--filter=blob:none", "--no-checkout", origin, "partial");
        final Git partial = new Git(folder.resolve("partial"));
        partial.carryOut("not set", "remote", "set-url", "origin", absent);
        partial.carryOut("not set", "config", "url." + origin + ".insteadOf", absent);

        try (CommitTree tree = CommitTree.checkOut(partial, commit, place)) {
            assertThat(tree.path().resolve("second")).hasContent("second");
            assertThat(tree.path().resolve(".git/config")).content().doesNotContain(origin);
        }
    }

    /** Checks out a commit, in a process that simulates a git hook. */
    static final class Hook {
        private Hook() {}

        public static void main(final String[] arguments) throws IOException, InterruptedException {
            CommitTree.checkOut(new Git(Path.of(arguments[0])), arguments[1], Path.of(arguments[2]))
                    .close();
        }
    }
}

package io.balsa.compare;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.compare.build.Commits;
import io.balsa.compare.build.ProjectBuilder;
import io.balsa.compare.build.Recipe;
import io.balsa.compare.build.Workplace;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Judgement;
import io.balsa.compare.comparison.SampleForks;
import io.balsa.compare.platform.SampleRepository;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Question;
import io.balsa.testing.Slow;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches a real repository, whose build copies the Java files. The forks are invented: from the commit "slow" on, they take 44% longer. */
@Slow
class SlowdownSearchTest {
    private static final String BUILD =
            "[ ! -e Typo.java ] && rm -rf out && mkdir out && cp *.java out && for word; do :; done && echo $PWD/out >${word#*=}";

    private final Map<String, String> names = new HashMap<>();
    private final List<String> measured = new ArrayList<>();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private SampleRepository repository;
    private String good;

    @BeforeEach
    void prepare(@TempDir final Path folder) throws Exception {
        repository = SampleRepository.in(folder);
        good = repository.commit("Good.java");
    }

    @Test
    void shouldStepAroundCommitsThatDoNotBuildOrRun() throws Exception {
        commit("Fails.java", "Renamed.java", "Typo.java", "Repair.java", "Slow.java");

        assertThat(search()).isEqualTo(Standing.REGRESSED);
        assertThat(printed.toString(UTF_8))
                .contains("it does not build or run")
                .containsPattern("made it slower: \\w+ Slow");
        assertThat(measured).startsWith("Slow.java 5").endsWith("Repair.java 20");
    }

    @Test
    void shouldNameTheCommitsThatAreLeft() throws Exception {
        commit("Fine.java", "Fails.java", "Typo.java", "Slow.java", "Later.java");

        assertThat(search()).isEqualTo(Standing.CANNOT_TELL);
        assertThat(printed.toString(UTF_8).split("one of these 3 commits made it slower:", -1)[1])
                .containsSubsequence("Fails.java (skipped", "Typo.java (skipped", "Slow.java (it has the slowdown)")
                .doesNotContain("Fine", "Later");
    }

    @Test
    void shouldMeasureNoCommitWithTheBytesOfAKnownOne() throws Exception {
        commit("one.md", "two.md", "Slow.java", "three.md", "four.md");

        assertThat(search()).isEqualTo(Standing.REGRESSED);
        assertThat(printed.toString(UTF_8)).containsPattern("made it slower: \\w+ Slow");
        assertThat(measured).containsExactly("four.md 5");
    }

    @Test
    void shouldMeasureACommitThatOnlyChangesData() throws Exception {
        commit("Slow.csv", "Later.java");

        assertThat(search()).isEqualTo(Standing.REGRESSED);
        assertThat(printed.toString(UTF_8)).containsPattern("made it slower: \\w+ Slow");
    }

    @Test
    void shouldMeasureWhenBothEndsHaveTheSameBytes() throws Exception {
        commit("one.md", "Slow.md", "two.md");

        assertThat(search()).isEqualTo(Standing.REGRESSED);
        assertThat(printed.toString(UTF_8)).containsPattern("made it slower: \\w+ Slow");
    }

    @Test
    void shouldRefuseAnEndThatDoesNotBuild() throws Exception {
        commit("Slow.java", "Typo.java");

        assertThatThrownBy(this::search).hasMessageContainingAll("two commits that build and run", "the build failed");
    }

    /** Each commit also repairs the typo. */
    private void commit(final String... files) throws Exception {
        for (final String file : files) {
            repository.git().carryOut("not removed", "rm", "-q", "--ignore-unmatch", "Typo.java");
            names.put(repository.commit(file), file);
        }
    }

    private Standing search() throws Exception {
        final ProjectBuilder builder = Workplace.at(repository.path().resolve(Workplace.NAME))
                .builder(repository.path(), Recipe.ofMaven(List.of("sh", "-c", BUILD), "1"), line -> {});
        final SlowdownSearch.Step step = (start, commit, marginPercent) -> {
            builder.commit(commit);
            return compare(commit, marginPercent);
        };
        final PrintStream usual = System.out;
        System.setOut(new PrintStream(printed, true, UTF_8));
        try {
            return new SlowdownSearch(
                            new Commits(repository.path()),
                            commit -> builder.commit(commit).arm("", List.of()),
                            step)
                    .run(good, "HEAD", 5);
        } finally {
            System.setOut(usual);
        }
    }

    private ComparisonRecord compare(final String commit, final double marginPercent) {
        final String name = names.get(commit);
        measured.add(name + " " + Math.round(marginPercent));
        if (name.equals("Renamed.java")) {
            throw new IllegalArgumentException("no such benchmark");
        }
        final boolean isSlow =
                repository.git().ask("ls-tree", commit).orElseThrow().contains("Slow");
        return Judgement.of(
                SampleForks.begun(ComparisonRecord.Kind.BRANCHES, 6).asking(Question.ofPercent(marginPercent)),
                name.equals("Fails.java")
                        ? List.of(SampleForks.fork(0, "A", 100, null), SampleForks.fork(0, "B", 0, "exit=1"))
                        : SampleForks.pairs(6, isSlow ? 1.44 : 1),
                NoiseHistory.NONE);
    }
}

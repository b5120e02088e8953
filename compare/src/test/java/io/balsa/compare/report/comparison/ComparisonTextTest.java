package io.balsa.compare.report.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.SampleForks;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.result.Json;
import io.balsa.compare.verdict.Gate;
import io.balsa.compare.verdict.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Tests the reports as Markdown, JUnit XML and text. */
class ComparisonTextTest {
    @TempDir
    static Path directory;

    private static String markdown;
    private static Element suite;

    @BeforeAll
    static void render() throws IOException, ParserConfigurationException, SAXException {
        SampleComparison.write(directory);
        markdown = Files.readString(ComparisonMarkdown.write(SavedComparison.read(directory)));
        suite = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(ComparisonJUnit.write(SavedComparison.read(directory)).toFile())
                .getDocumentElement();
    }

    @Test
    void shouldStartWithTheResultInMarkdown() {
        assertThat(markdown.lines().findFirst()).contains("### Benchmarks: REGRESSED");
        assertThat(markdown)
                .contains("**Slower**: 1 regressed, 1 improved, ")
                .contains("Old: main (119d588); new: shorter &lt;path> (0b51e55)")
                .contains("- Allocation REGRESSED: `" + SampleComparison.ALLOCATES + "`, 0.000 B/op to 24.00 B/op")
                .contains("> **Remark:** the &lt;benchmark> differs too\n")
                .contains("**Next**");
    }

    @Test
    void shouldShowChangesAndNotesAndCountTheOthersInMarkdown() {
        final String visible = markdown.replaceAll("(?s)</summary>.*?</details>", "");

        assertThat(visible)
                .containsSubsequence(
                        "**Problem:**",
                        "**Remark:**",
                        "| old: main | new: shorter &lt;path> |",
                        SampleComparison.REGRESSED,
                        SampleComparison.IMPROVED,
                        "Allocation REGRESSED")
                .containsPattern("<details><summary>\\d undecided\\s+<details><summary>\\d not slower")
                .doesNotContain("EQUIVALENT", "INCONCLUSIVE");
    }

    @Test
    void shouldShowBothTimesAndFactorsInEveryForm(@TempDir final Path few, @TempDir final Path enough)
            throws IOException {
        assertThat(ComparisonConsole.render(slower(few, 2))).containsPattern("100.0 ns/op +2,800 ns/op +too few pairs");

        final SavedComparison comparison = slower(enough, 8);
        final String page = Files.readString(ComparisonPage.write(comparison));
        assertThat(List.of(
                        ComparisonConsole.render(comparison),
                        Files.readString(ComparisonMarkdown.write(comparison)),
                        page))
                .allSatisfy(
                        text -> assertThat(text).contains("28× slower").doesNotContainPattern("[ >][+-][\\d,.]{4,}0%"));
        assertThat(page).contains(">×10<", ">÷10<").doesNotContainPattern(">-\\d{3,}%<");
    }

    private static SavedComparison slower(final Path folder, final int pairs) throws IOException {
        final List<ForkRecord> forks = SampleForks.pairs(pairs, 28);
        for (final ForkRecord fork : forks) {
            ForkFile.append(folder.resolve(ForkFile.NAME), fork);
        }
        final ComparisonRecord begun = SampleForks.begun(ComparisonRecord.Kind.BRANCHES, pairs);
        Json.write(
                folder.resolve("comparison.json"),
                new ComparisonRecord(
                        ComparisonRecord.SCHEMA_VERSION,
                        "id",
                        begun.kind(),
                        begun.startedAt(),
                        Question.DEFAULT,
                        1,
                        pairs,
                        Map.of(),
                        begun.armA(),
                        begun.armB(),
                        Gate.paired(forks, "A", "B", Question.DEFAULT),
                        List.of(),
                        List.of(),
                        List.of(),
                        false));
        return SavedComparison.read(folder);
    }

    @Test
    void shouldHaveOneRowPerVerdictInMarkdown() {
        final List<String> rows =
                markdown.lines().filter(line -> line.startsWith("| `")).toList();

        assertThat(rows)
                .hasSize(9)
                .allSatisfy(row -> assertThat(row.split("\\|")).hasSize(9));
        assertThat(rows)
                .anySatisfy(row -> assertThat(row)
                        .matches("\\| `\\Q" + SampleComparison.REGRESSED
                                + "\\E` \\| [\\d.]+ ns/op \\| [\\d.]+ ns/op \\| \\+\\d+\\.\\d% "
                                + "\\| \\+\\d+\\.\\d% to \\+\\d+\\.\\d% \\| 5% \\| ▲ REGRESSED \\| processor time \\|"))
                .anySatisfy(row -> assertThat(row)
                        .startsWith("| `" + SampleComparison.SAMPLED + " p99` | ")
                        .contains("120,059 ns/op | 120,740 ns/op | +0.6%"));
    }

    @Test
    void shouldContainFailuresAndSkippedTestsInXml() {
        assertThat(suite.getTagName()).isEqualTo("testsuite");
        assertThat(suite.getAttribute("tests")).isEqualTo("10");
        assertThat(suite.getAttribute("failures")).isEqualTo("2");
        assertThat(suite.getAttribute("errors")).isEqualTo("1");
        assertThat(elements("testcase")).hasSize(10);
        assertThat(elements("failure"))
                .extracting(failure -> ((Element) failure.getParentNode()).getAttribute("name"))
                .containsExactlyInAnyOrder("append{payloadLength=256}", "put{snapshot=<none> & \"all\"}");
        assertThat(elements("failure"))
                .extracting(failure -> failure.getAttribute("message"))
                .anyMatch(message ->
                        message.matches("old [\\d.]+ ns/op, new [\\d.]+ ns/op: \\+.*; judged by processor time"))
                .anyMatch(message -> message.equals("allocation REGRESSED: 0.000 B/op to 24.00 B/op"));
        assertThat(elements("skipped"))
                .hasSize(Integer.parseInt(suite.getAttribute("skipped")))
                .extracting(skipped -> skipped.getAttribute("message"))
                .anyMatch(message -> message.matches("UNSTABLE: the difference between .* changed by .*"
                        + " during the measurement; warm up longer"))
                .anyMatch(message -> message.startsWith("INCONCLUSIVE: "));
        assertThat(elements("error"))
                .singleElement()
                .extracting(error -> error.getAttribute("message"))
                .isEqualTo(SampleComparison.PROBLEM);
    }

    @Test
    void shouldReplaceCharactersThatXmlDoesNotAllow(@TempDir final Path other)
            throws IOException, ParserConfigurationException, SAXException {
        Files.copy(directory.resolve("forks.ndjson"), other.resolve("forks.ndjson"));
        Files.writeString(
                other.resolve("comparison.json"),
                Files.readString(directory.resolve("comparison.json")).replace("wanted=24", "wanted=\\u0007"));

        final Element root = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(ComparisonJUnit.write(SavedComparison.read(other)).toFile())
                .getDocumentElement();

        assertThat(((Element) root.getElementsByTagName("error").item(0)).getAttribute("message"))
                .contains("wanted=?");
    }

    @Test
    void shouldEndWithTheResultInTheTerminal() throws IOException {
        final String text = ComparisonConsole.render(SavedComparison.read(directory));

        assertThat(text)
                .contains("Verdicts: new against old\n")
                .contains("PROBLEM: " + SampleComparison.PROBLEM)
                .contains("REMARK: " + SampleComparison.REMARK)
                .contains("UNSTABLE: " + SampleComparison.UNSTABLE);
        assertThat(text.substring(text.lastIndexOf("\n\n") + 2))
                .startsWith("REGRESSED: slower; 1 regressed, 1 improved, ");
    }

    @Test
    void shouldNameTheHigherConfidenceWhenAComparisonWasContinued(@TempDir final Path other) throws IOException {
        Files.copy(directory.resolve("forks.ndjson"), other.resolve("forks.ndjson"));
        Files.writeString(
                other.resolve("comparison.json"),
                Files.readString(directory.resolve("comparison.json"))
                        .replaceFirst("\"look\"\\s*:\\s*1", "\"look\": 2"));

        assertThat(ComparisonConsole.render(SavedComparison.read(other)))
                .containsPattern("effect +97.5% interval +margin");
    }

    private static List<Element> elements(final String name) {
        final NodeList found = suite.getElementsByTagName(name);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> (Element) found.item(i))
                .toList();
    }
}

package io.balsa.consensus.datadriven;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.balsa.consensus.datadriven.DatadrivenCase.Argument;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatadrivenFileTest {
    @TempDir
    Path folder;

    @Test
    void shouldReadDirectiveInputAndAnswer() {
        final DatadrivenCase directive = only("# a remark\n\npropose 1 data\nfirst\nsecond\n----\nok\n  more\n\n");

        assertThat(directive.position()).isEqualTo("file:3");
        assertThat(directive.command()).isEqualTo("propose");
        assertThat(directive.arguments())
                .containsExactly(new Argument("1", List.of()), new Argument("data", List.of()));
        assertThat(directive.input()).isEqualTo("first\nsecond");
        assertThat(directive.expected()).isEqualTo("ok\n  more");
    }

    @Test
    void shouldSplitAListAtCommasAndSpaces() {
        final DatadrivenCase directive = only("add cfg=(1, 2,3) names=(a b) one=x none=()\n----\n");

        assertThat(directive.values("cfg")).containsExactly("1", "2", "3");
        assertThat(directive.values("names")).containsExactly("a", "b");
        assertThat(directive.values("one")).containsExactly("x");
        assertThat(directive.values("none")).isEmpty();
        assertThat(directive.has("none")).isTrue();
        assertThat(directive.has("absent")).isFalse();
    }

    @Test
    void shouldJoinLinesThatEndWithABackslash() {
        final DatadrivenCase directive = only("add-nodes 3 \\\n  voters=(1,2)\n----\nok\n");

        assertThat(directive.values("voters")).containsExactly("1", "2");
    }

    @Test
    void shouldKeepBlankLinesInAnAnswerBetweenDoubleRules() {
        final DatadrivenCase directive = only("show\n----\n----\na\n\nb\n----\n----\n");

        assertThat(directive.expected()).isEqualTo("a\n\nb");
    }

    @Test
    void shouldReadSeveralCases() {
        final DatadrivenFile file = DatadrivenFile.parse("file", "a\n----\n1\n\nb\n----\n2");

        assertThat(file.cases()).extracting(DatadrivenCase::command).containsExactly("a", "b");
        assertThat(file.cases()).extracting(DatadrivenCase::expected).containsExactly("1", "2");
    }

    @Test
    void shouldRejectACaseWithoutARule() {
        assertThatThrownBy(() -> DatadrivenFile.parse("file", "a\n1\n")).hasMessageContaining("position=file:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# a remark\n\n"})
    void shouldRejectAFileWithoutCases(final String text) {
        assertThatThrownBy(() -> DatadrivenFile.parse("file", text))
                .hasMessageContaining("no case in the file: file=file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a \\", "a\n----\n----\n1\n----\n"})
    void shouldRejectATruncatedFile(final String text) {
        assertThatThrownBy(() -> DatadrivenFile.parse("file", text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("does not end: position=file:1");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, \\n", "UTF-8, \\r\\n", "UTF-8, \\r", "UTF-16, \\r\\n", "ISO-8859-1, \\n"})
    void shouldIgnoreDifferencesBetweenEditors(final String encoding, final String lineEnd) throws IOException {
        final String text =
                "\uFEFF# größer\na\nin\n---- \n1\n2\n\nb\n----\t\n3".replace("\n", lineEnd.translateEscapes());
        final String saved = encoding.equals("UTF-8") ? text : text.substring(1);
        final Path file = Files.write(folder.resolve("file"), saved.getBytes(Charset.forName(encoding)));

        assertThat(DatadrivenFile.read(file).cases())
                .extracting(DatadrivenCase::command, DatadrivenCase::input, DatadrivenCase::expected)
                .containsExactly(tuple("a", "in", "1\n2"), tuple("b", "", "3"));
    }

    @Test
    void shouldRejectAFileThatIsNotUtf8() throws IOException {
        final Path file = Files.write(folder.resolve("file"), "a größer\n----\nok\n".getBytes(ISO_8859_1));

        assertThatThrownBy(() -> DatadrivenFile.read(file)).hasMessageContaining("not saved as UTF-8: position=file:1");
    }

    @Test
    void shouldRejectATruncatedArgument() {
        assertThatThrownBy(() -> DatadrivenFile.parse("file", "a cfg=(1\n----\n"))
                .hasMessageContaining("bad arguments");
    }

    private static DatadrivenCase only(final String text) {
        final DatadrivenFile file = DatadrivenFile.parse("file", text);
        assertThat(file.cases()).hasSize(1);
        return file.cases().get(0);
    }
}

package io.balsa.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.Platform;
import io.balsa.testing.CapturedLog;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests files as editors and shells of different systems save them. */
class SettingsFileTest {
    private static final String TEXT = "# Größe\ntick.ms = 20\ndata.dir=/srv/balsa\n";
    private static final Map<String, String> SETTINGS = Map.of("tick.ms", "20", "data.dir", "/srv/balsa");

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.kv");

    @TempDir
    private Path folder;

    private Path file(final String text, final Charset charset) throws IOException {
        return Files.write(folder.resolve("node.properties"), text.getBytes(charset));
    }

    @Test
    void shouldAskForTheFileIfItGetsAFolder() {
        assertThatThrownBy(() -> SettingsFile.read(folder))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("found a folder: path=" + folder);
    }

    @Test
    void shouldPutItsOwnFolderAtTheStartOfAValue() throws IOException {
        assertThat(SettingsFile.read(file("a=${config.dir}/node.pem\nb=node.pem\nc=/${config.dir}", UTF_8)))
                .isEqualTo(Map.of("a", folder + "/node.pem", "b", "node.pem", "c", "/${config.dir}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r", " \t\n"})
    void shouldReadUtf8WithOrWithoutAByteOrderMark(final String lineEnd) throws IOException {
        final String text = TEXT.replace("\n", lineEnd);

        assertThat(SettingsFile.read(file(text, UTF_8))).isEqualTo(SETTINGS);
        assertThat(SettingsFile.read(file("\uFEFF" + text, UTF_8))).isEqualTo(SETTINGS);
        assertThat(SettingsFile.read(file("\uFEFFa=1", UTF_8))).isEqualTo(Map.of("a", "1"));
    }

    @ParameterizedTest
    @CsvSource({"UTF-16, 1", "UTF-16LE, 1", "UTF-16BE, 1", "x-UTF-16LE-BOM, 1", "ISO-8859-1, 2"})
    void shouldAskForUtf8WhenTheEncodingDiffers(final Charset charset, final int line) throws IOException {
        final Path file = file("tick.ms=20\ndata.dir=/srv/müller\n", charset);

        assertThatThrownBy(() -> SettingsFile.read(file))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("not saved as UTF-8: file=" + file + ", line=" + line, "UTF-16");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u00A0a=1", "a\u00A0=1", "a=\u00A01", "data.dir=/srv\u00A0 ", "a=1\n\u00A0\n"})
    void shouldNameAnInvisibleCharacterBesideAKeyOrValue(final String text) throws IOException {
        for (final String character : List.of("00A0", "200B")) {
            final Path file = file(text.replace('\u00A0', (char) Integer.parseInt(character, 16)), UTF_8);

            assertThatThrownBy(() -> SettingsFile.read(file)).hasMessageContainingAll("file=" + file, "U+" + character);
        }
    }

    @Test
    void shouldLogTheUsedValueWhenAKeyOccursTwice() throws IOException {
        assertThat(SettingsFile.read(file("tick.ms=20\ntick.ms=30\ntick.ms=30\n", UTF_8)))
                .isEqualTo(Map.of("tick.ms", "30"));

        assertThat(log.linesWith("a key occurs twice"))
                .singleElement()
                .asString()
                .contains("tick.ms=30, before=20", "node.properties");
    }

    @ParameterizedTest
    @ValueSource(strings = {"C:\\data", "data\\store", ".\\data", "\\\\server\\share", "/srv\\users", "a\\\\\\b"})
    void shouldRefuseABackslashThatWouldBeLost(final String path) throws IOException {
        final Path file = file("node.id=1\ndata.dir=" + path + "\n", UTF_8);

        assertThatThrownBy(() -> SettingsFile.read(file))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("file=" + file, "backslash");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "C:\\data",
                "c:\\users\\new\\temp\\",
                "D:\\My Data\\u0041",
                "\\\\server\\share",
                "#a=b!\tc\u00A0d"
            })
    void shouldReadWhatPropertiesHasStored(final String path) throws IOException {
        final Properties meant = new Properties();
        meant.putAll(Map.of("data.dir", path, "node.id", "1"));
        final StringWriter escaped = new StringWriter();
        meant.store(escaped, null);

        assertThat(SettingsFile.read(file(escaped.toString(), UTF_8))).isEqualTo(meant);
    }

    @Test
    void shouldKeepEscapesAndContinuedLines() throws IOException {
        assertThat(SettingsFile.read(file(" # not C:\\data\na=f\\u00FCr\nb=1,\\\r\n  2\nc=x\\ y", UTF_8)))
                .isEqualTo(Map.of("a", "für", "b", "1,2", "c", "x y"));
    }

    @ParameterizedTest
    @CsvSource({
        "C:\\data, false",
        "c:/data, false",
        "C:\\.//~x, false",
        "C:data, true",
        "C:\\a #b, true",
        "C:\\./a #b, false"
    })
    void shouldAcceptADriveLetterOnlyOnWindows(final String path, final boolean isRefusedOnWindows) {
        assertThat(SettingText.isForAShell(path, Platform.WINDOWS)).isEqualTo(isRefusedOnWindows);
        assertThat(SettingText.isForAShell(path, Platform.POSIX)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# a comment\r\n", "#\r\n", "\r\n"})
    void shouldNameAByteOrderMarkThatPropertiesHasLoaded(final String firstLine) throws IOException {
        final String text = "\uFEFF" + firstLine + "cluster.id=7\r\nnode.id=1\r\ndata.dir=d\r\nmembers=1=a:1:2\r\n";
        final Properties fromReader = new Properties();
        fromReader.load(new StringReader(text));
        final Properties fromStream = new Properties();
        fromStream.load(new ByteArrayInputStream(text.getBytes(UTF_8)));

        assertThatThrownBy(() -> NodeConfig.fromProperties(fromReader)).hasMessageContaining("byte order mark");
        assertThatThrownBy(() -> NodeConfig.fromProperties(fromStream)).hasMessageContaining("byte order mark");
    }

    @Test
    void shouldOmitCommentsWhenLinesAreRead() throws IOException {
        assertThat(SettingsFile.lines(file("\uFEFF# für alle\r\n-Xmx1g\r\n\r\n  -Xms1g \r\n", UTF_8)))
                .containsExactly("-Xmx1g", "-Xms1g");
    }
}

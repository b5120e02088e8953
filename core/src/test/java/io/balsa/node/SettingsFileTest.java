package io.balsa.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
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
import org.junit.jupiter.params.provider.EnumSource;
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
    void shouldReadTheSameSettingsWhenTheEncodingDiffers() throws IOException {
        assertThat(SettingsFile.read(file(TEXT, UTF_8))).isEqualTo(SETTINGS);
        assertThat(SettingsFile.read(file("\uFEFF" + TEXT, UTF_8))).isEqualTo(SETTINGS);
        assertThat(SettingsFile.read(file(TEXT, UTF_16))).isEqualTo(SETTINGS);
        assertThat(SettingsFile.read(file("\uFEFF" + TEXT, UTF_16LE))).isEqualTo(SETTINGS);
        assertThat(SettingsFile.read(file(TEXT, ISO_8859_1))).isEqualTo(SETTINGS);
        assertThat(SettingsFile.read(file(TEXT.replace("\n", "\r\n"), UTF_8))).isEqualTo(SETTINGS);
        assertThat(SettingsFile.read(file(TEXT.replace("\n", "\r"), UTF_8))).isEqualTo(SETTINGS);
        assertThat(SettingsFile.read(file(TEXT.replace(" = ", "\u00A0=\u00A0"), UTF_8)))
                .isEqualTo(SETTINGS);
    }

    @Test
    void shouldIgnoreTheInvisibleCharactersOfAWebPage() throws IOException {
        assertThat(SettingsFile.read(file(TEXT.replace("\n", "\u200B\n\u00A0\n\u00A0# note\n\u00A0"), UTF_8)))
                .isEqualTo(SETTINGS);
    }

    @Test
    void shouldAskForUtf8WhenAValueIsInAnotherEncoding() throws IOException {
        final Path umlaut = file("data.dir=/srv/müller\n", ISO_8859_1);
        assertThatThrownBy(() -> SettingsFile.read(umlaut))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("not saved as UTF-8: file=" + umlaut);

        final Path wide = file(TEXT, UTF_16LE);
        assertThatThrownBy(() -> SettingsFile.read(wide)).hasMessageContaining("not saved as UTF-8: file=" + wide);
        final Path withComments = file("# one\n# two\n# three\n" + TEXT, UTF_16LE);
        assertThatThrownBy(() -> SettingsFile.read(withComments)).hasMessageContaining("not saved as UTF-8");
        assertThat(log.linesWith("occurs twice")).isEmpty();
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

    @Test
    void shouldNameTheFileWhenABackslashMakesItInvalid() throws IOException {
        final Path windows = file("data.dir=/srv\\users\\balsa\n", UTF_8);

        assertThatThrownBy(() -> SettingsFile.read(windows, Platform.POSIX))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("file=" + windows)
                .hasMessageContaining("backslash");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "C:\\data",
                "c:\\users\\new\\temp\\",
                "D:\\My Data\\u0041",
                "data\\node1",
                "data\\",
                "data\\-1",
                "\\\\?\\C:\\data",
                ".\\data",
                "\\\\server\\share\\a"
            })
    void shouldReadAPathOfWindowsWithSingleOrEscapedBackslashes(final String path) throws IOException {
        final Properties meant = new Properties();
        meant.putAll(Map.of("data.dir", path, "node.id", "1"));
        final StringWriter escaped = new StringWriter();
        meant.store(escaped, null);

        for (final String text : List.of(
                "\uFEFFdata.dir = " + path + "\r\nnode.id=1\r\n",
                "data.dir " + path + "\nnode.id 1",
                "data.dir=" + path.replace("\\", "\\\\") + "\nnode.id=1",
                escaped.toString())) {
            assertThat(SettingsFile.read(file(text, UTF_8), Platform.WINDOWS))
                    .as(text)
                    .isEqualTo(meant);
        }
    }

    @ParameterizedTest
    @EnumSource(Platform.class)
    void shouldKeepEscapesAndContinuedLines(final Platform platform) throws IOException {
        assertThat(SettingsFile.read(file("a=f\\u00FCr\nb=1,\\\n  2\nc=x\\ y\nd=C:\\data", UTF_8), platform))
                .isEqualTo(Map.of("a", "für", "b", "1,2", "c", "x y", "d", "C:\\data"));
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
    void shouldIgnoreAByteOrderMarkThatPropertiesHasLoaded(final String firstLine) throws IOException {
        final String text = "\uFEFF" + firstLine + "cluster.id=7\r\nnode.id=1\r\ndata.dir=d\r\nmembers=1=a:1:2\r\n";
        final Properties fromReader = new Properties();
        fromReader.load(new StringReader(text));
        final Properties fromStream = new Properties();
        fromStream.load(new ByteArrayInputStream(text.getBytes(UTF_8)));

        assertThat(NodeConfig.fromProperties(fromReader).clusterId()).isEqualTo(7);
        assertThat(NodeConfig.fromProperties(fromStream).clusterId()).isEqualTo(7);
    }

    @Test
    void shouldOmitCommentsWhenLinesAreRead() throws IOException {
        assertThat(SettingsFile.lines(file("# für alle\r\n-Xmx1g\r\n\r\n  -Xms1g\r\n", ISO_8859_1)))
                .containsExactly("-Xmx1g", "-Xms1g");
        assertThat(SettingsFile.lines(file("\uFEFF# für alle\n-Xmx1g\n\n  -Xms1g\u00A0\n", UTF_8)))
                .containsExactly("-Xmx1g", "-Xms1g");
    }
}

package io.balsa.tools;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.CapturedLog;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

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
        final Path windows = file("data.dir=C:\\users\\balsa\n", UTF_8);

        assertThatThrownBy(() -> SettingsFile.read(windows))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("file=" + windows)
                .hasMessageContaining("backslash");
    }

    @Test
    void shouldOmitCommentsWhenLinesAreRead() throws IOException {
        assertThat(SettingsFile.lines(file("# für alle\r\n-Xmx1g\r\n\r\n  -Xms1g\r\n", ISO_8859_1)))
                .containsExactly("-Xmx1g", "-Xms1g");
        assertThat(SettingsFile.lines(file("\uFEFF# für alle\n-Xmx1g\n\n  -Xms1g\u00A0\n", UTF_8)))
                .containsExactly("-Xmx1g", "-Xms1g");
    }
}

package io.balsa.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opens pages in a browser, as a reader would. Checks that {@link PageCheck} finds the problems of a page. */
@Slow
class BrowserTest {
    private static final String HEAD = """
        <!DOCTYPE html><meta name="color-scheme" content="light dark">
        <style>body { background: #fff; color: #000; } @media (prefers-color-scheme: dark) { body { background: #111; color: #eee; } }</style>
        <body>
        """;

    @TempDir
    private Path scratch;

    private Browser open(final String body) throws IOException {
        final Path page = scratch.resolve("page.html");
        Files.writeString(page, HEAD + body);
        return Browser.open(page, scratch);
    }

    @Test
    void shouldReportTheErrorsOfScripts() throws IOException {
        try (Browser browser = open("<p id=a></p><script>a.title = 'ran'; none.of();</script>")) {
            assertThat(browser.complaints()).singleElement().asString().contains("none is not defined");
            assertThat(browser.dom()).contains("title=\"ran\"");
        }
    }

    @Test
    void shouldNameAMissingPage() throws IOException {
        // Skips the test if there is no browser. Inside the assertion, that would count as the expected exception.
        open("").close();
        final Path none = scratch.resolve("none.html");

        assertThatThrownBy(() -> Browser.open(none, scratch))
                .hasMessageContaining("page=" + none)
                .hasRootCauseMessage("no page to open: error=\"net::ERR_FILE_NOT_FOUND\"");
    }

    @Test
    void shouldFailWhenTheBrowserIsMissing() {
        assertThatThrownBy(() -> Browser.open(BrowserProcess.start("no-such-browser"), scratch.resolve("page.html")))
                .hasMessageContainingAll("browser=no-such-browser", "not found");
    }

    @Test
    void shouldAcceptAReadablePage() throws IOException {
        try (Browser browser = open("<p>Text</p><figure>One</figure><figure>Two</figure>")) {
            assertThatCode(() -> PageCheck.check(browser)).doesNotThrowAnyException();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        overlap        | <p>one</p><p style="margin-top: -2em">other</p>
        overlap        | <div style="display: flex"><div>447/s</div><div>420/s</div></div>
        overlap        | <canvas id=c></canvas><script>for (x of [9, 15]) c.getContext("2d").fillText("at " + x, x, 20)</script>
        same label     | <canvas id=c></canvas><script>for (y of [20, 50]) c.getContext("2d").fillText("1.2M", 9, y)</script>
        cut off        | <canvas id=c></canvas><script>c.getContext("2d").fillText("at the edge", 290, 20)</script>
        cut off        | <div style="overflow: hidden; width: 30px">unbreakable</div>
        cut off        | <style>p::before { content: "unbreakable" }</style><p style="overflow: auto; width: 30px">
        cut off        | <p style="margin-left: 1250px">unbreakable</p>
        broken word    | <p style="width: 30px; overflow-wrap: anywhere">within</p>
        broken word    | <p style="width: 30px">wit<wbr>hin</p>
        hidden cell    | <table><tr><td style="display: none">interval</table>
        dead link      | <a href="../history.html">history</a>
        dead link      | <a href="#none">chart</a>
        wrong width    | <div style="width: 1300px; height: 1px"></div>
        """)
    void shouldFindTheFaultsOfALayout(final String fault, final String body) throws IOException {
        try (Browser browser = open(body)) {
            assertThat(LayoutCheck.faults(browser, Browser.DESKTOP)).anyMatch(found -> found.startsWith(fault));
        }
    }

    @Test
    void shouldAcceptANameThatWrapsBetweenItsWords() throws IOException {
        try (Browser browser =
                open("<p id=a style='width: 60px'>Log<wbr>Append.<wbr>one <a href=page.html#a>two</a>")) {
            assertThat(LayoutCheck.faults(browser, Browser.DESKTOP)).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        complaints                    | <script>none.of();</script>
        too wide, light               | <div style="width: 1300px">wide</div>
        too wide, light               | <div style="overflow: auto"><div style="width: 1300px">wide</div></div>
        not to be read, light         | <p style="color: #ccc">pale</p>
        not to be read, dark          | <p style="color: #222">black on black</p>
        not to be read, light         | <figure><canvas></canvas></figure>
        an inch on paper              | <div style="width: 1200px">wider than paper</div>
        figures and headings on paper | <div style="height: 800px"></div><figure style="height: 400px">cut</figure>
        figures and headings on paper | <div style="height: 800px"></div><h2 style="height: 400px">cut</h2>
        """)
    void shouldFindTheProblemsOfAPage(final String wrong, final String body) throws IOException {
        try (Browser browser = open(body)) {
            assertThatThrownBy(() -> PageCheck.check(browser))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining(wrong);
        }
    }
}

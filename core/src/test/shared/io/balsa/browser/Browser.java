package io.balsa.browser;

import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A page in a real browser, 1280 pixels wide. The tests of a JVM share one browser, because its start takes longer than most tests. Each
 * page has its own storage and cache.
 *
 * <p>{@code -Dbalsa.browser=NAME} selects the browser, which must exist. Without this property, the first browser on the path that opens a
 * page is used. If there is none, the test is skipped.
 *
 * <p>Threading: one thread.
 */
public final class Browser implements AutoCloseable {
    /** The same names as in {@code .ci/programs.sh}. */
    private static final List<String> NAMES =
            List.of("chromium", "chromium-browser", "google-chrome", "google-chrome-stable");

    /** The browser of this JVM, null before the first search. */
    private static @Nullable Optional<BrowserProcess> shared;

    private final BrowserProcess process;
    private final String context;
    private final String session;

    private Browser(final BrowserProcess process) throws IOException {
        this.process = process;
        context = process.call("", "Target.createBrowserContext", Map.of())
                .get("browserContextId")
                .asText();
        final JsonNode target =
                process.call("", "Target.createTarget", Map.of("url", "about:blank", "browserContextId", context));
        session = process.call(
                        "",
                        "Target.attachToTarget",
                        Map.of("targetId", target.get("targetId").asText(), "flatten", true))
                .get("sessionId")
                .asText();
    }

    /**
     * Opens a page, and returns when its scripts have finished drawing.
     *
     * @param scratch a folder for temporary files
     */
    public static Browser open(final Path page, final Path scratch) throws IOException {
        return open(shared(scratch), page);
    }

    static Browser open(final BrowserProcess process, final Path page) throws IOException {
        try {
            final Browser browser = new Browser(process);
            try {
                browser.load(page);
                return browser;
            } catch (final IOException e) {
                browser.close();
                throw e;
            }
        } catch (final IOException e) {
            throw new IOException(
                    "a browser does not open a page: browser=" + process.name() + ", page=" + page + ", log="
                            + process.log(),
                    e);
        }
    }

    private static synchronized BrowserProcess shared(final Path scratch) throws IOException {
        Optional<BrowserProcess> found = shared;
        if (found == null || (found.isPresent() && !found.get().isAlive())) {
            final String wanted = System.getProperty("balsa.browser");
            found = wanted == null ? onPath(scratch) : Optional.of(BrowserProcess.start(wanted));
            shared = found;
        }
        assumeThat(found)
                .as("a browser on the path, one of %s; without it, the scripts of a page are not tested", NAMES)
                .isPresent();
        return found.orElseThrow();
    }

    /** Some of these commands only say how to install a browser, or start one that cannot read temporary files. */
    private static Optional<BrowserProcess> onPath(final Path scratch) throws IOException {
        final Path page = Files.writeString(scratch.resolve("trial.html"), "<p>");
        final List<Path> files = Stream.of(
                        System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .flatMap(directory -> NAMES.stream().map(name -> Path.of(directory, name)))
                .filter(Files::isExecutable)
                .toList();
        for (final Path file : files) {
            final BrowserProcess process = BrowserProcess.start(file.toString());
            try {
                open(process, page).close();
                return Optional.of(process);
            } catch (final IOException e) {
                process.end();
            }
        }
        return Optional.empty();
    }

    private void load(final Path page) throws IOException {
        for (final String domain : List.of("Page", "Runtime", "Log")) {
            call(domain + ".enable", Map.of());
        }
        call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", 1280, "height", 900, "deviceScaleFactor", 1, "mobile", false));
        final JsonNode begun = call("Page.navigate", Map.of("url", page.toUri().toString()));
        if (begun.has("errorText")) {
            throw new IOException("no page to open: error=" + begun.get("errorText"));
        }
        evaluate("new Promise(loaded => document.readyState === 'complete' ? loaded() : addEventListener('load',"
                + " loaded)).then(() => true)");
        waitUntilDrawn();
    }

    /** Returns the errors that scripts and browser reported. */
    public List<String> complaints() {
        return List.copyOf(process.complaints(session));
    }

    /** Returns the document as it is now. */
    public String dom() throws IOException {
        return evaluate("document.documentElement.outerHTML").asText();
    }

    /** Returns the value of an expression; for a promise, its result. */
    public JsonNode evaluate(final String expression) throws IOException {
        final JsonNode answer =
                call("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
        if (answer.has("exceptionDetails")) {
            throw new IOException("an expression fails in the page: " + answer.get("exceptionDetails"));
        }
        return answer.get("result").path("value");
    }

    /** Shows the page with the preferred colour scheme {@code light} or {@code dark}. */
    public void prefer(final String scheme) throws IOException {
        call(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
        waitUntilDrawn();
    }

    /** Prints the page on paper of the size that it requests. Returns the PDF, one character per byte. */
    public String print() throws IOException {
        final JsonNode answer = call("Page.printToPDF", Map.of("preferCSSPageSize", true));
        return new String(Base64.getDecoder().decode(answer.get("data").asText()), StandardCharsets.ISO_8859_1);
    }

    /** A page draws in the next frame, and may then request another. */
    private void waitUntilDrawn() throws IOException {
        evaluate("new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(drawn))))");
    }

    private JsonNode call(final String method, final Map<String, Object> parameters) throws IOException {
        return process.call(session, method, parameters);
    }

    /** Closes the page. The browser stays open for the next one. */
    @Override
    public void close() throws IOException {
        process.call("", "Target.disposeBrowserContext", Map.of("browserContextId", context));
    }
}

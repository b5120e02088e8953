package io.balsa.browser;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A browser without a window. It is controlled through its standard streams, which the shell passes on as the two pipes of the Chrome
 * DevTools Protocol. Each message is JSON and ends with a zero byte.
 *
 * <p>Threading: one thread.
 */
final class BrowserProcess {
    private static final String PIPED = "exec \"$@\" 3<&0 4>&1 </dev/null >/dev/null";
    /** Chromium would load these parts of its own user interface for each page. They take more time than most pages. */
    private static final String UNUSED_FEATURES = "WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,"
            + "InitialWebUI,PreloadTopChromeWebUI,SpareRendererForSitePerProcess";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final String name;
    private final Path folder;
    private final Process process;
    private final OutputStream commands;
    private final InputStream answers;
    /** Errors that scripts and browser reported, by session. */
    private final Map<String, List<String>> complaints = new HashMap<>();

    private int sent;

    private BrowserProcess(final String name, final Path folder) throws IOException {
        this.name = name;
        this.folder = folder;
        process = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        PIPED,
                        "browser",
                        name,
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-features=" + UNUSED_FEATURES,
                        "--disable-background-networking",
                        "--no-startup-window",
                        "--hide-scrollbars",
                        "--remote-debugging-pipe",
                        "--user-data-dir=" + folder.resolve("profile"))
                .redirectError(folder.resolve("browser.log").toFile())
                .start();
        commands = process.getOutputStream();
        answers = process.getInputStream();
    }

    /** Starts a browser that ends with this JVM at the latest. */
    static BrowserProcess start(final String name) throws IOException {
        final BrowserProcess browser = new BrowserProcess(name, Files.createTempDirectory("browser-"));
        Runtime.getRuntime().addShutdownHook(new Thread(browser::end, "end-browser"));
        return browser;
    }

    String name() {
        return name;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Returns what the browser wrote to its standard error stream. */
    String log() throws IOException {
        return Files.readString(folder.resolve("browser.log"));
    }

    /** Returns the errors of a session so far. */
    List<String> complaints(final String session) {
        return complaints.computeIfAbsent(session, ignored -> new ArrayList<>());
    }

    /**
     * Sends a command and waits for its answer.
     *
     * @param session of a page, empty for the browser itself
     */
    JsonNode call(final String session, final String method, final Map<String, Object> parameters) throws IOException {
        final int id = ++sent;
        final Map<String, Object> message = new HashMap<>(Map.of("id", id, "method", method, "params", parameters));
        if (!session.isEmpty()) {
            message.put("sessionId", session);
        }
        commands.write(JSON.writeValueAsBytes(message));
        commands.write(0);
        commands.flush();
        JsonNode answer = read();
        while (answer.path("id").asInt() != id) {
            answer = read();
        }
        if (answer.has("error")) {
            throw new IOException("the browser rejects a command: method=" + method + ", error=" + answer.get("error"));
        }
        return answer.get("result");
    }

    private JsonNode read() throws IOException {
        final ByteArrayOutputStream message = new ByteArrayOutputStream();
        for (int next = answers.read(); next != 0; next = answers.read()) {
            if (next < 0) {
                throw new EOFException("the browser has ended");
            }
            message.write(next);
        }
        final JsonNode read = JSON.readTree(message.toByteArray());
        switch (read.path("method").asText()) {
            case "Runtime.exceptionThrown", "Runtime.consoleAPICalled", "Log.entryAdded" ->
                complaints(read.path("sessionId").asText())
                        .add(read.get("params").toString());
            default -> {
                // An answer, or an event that reports no error.
            }
        }
        return read;
    }

    /** Ends the browser and deletes its files. */
    void end() {
        final List<ProcessHandle> children = process.descendants().toList();
        process.destroy();
        process.onExit().join();
        // The children write to the folder until they end.
        children.forEach(child -> child.onExit().join());
        try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("the files of a browser cannot be deleted: folder=" + folder, e);
        }
    }
}

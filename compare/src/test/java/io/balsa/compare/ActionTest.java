package io.balsa.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script of the GitHub Action against a mock of GitHub. */
@EnabledIfSystemProperty(named = "balsa.thorough", matches = "true")
class ActionTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<String> comments = new CopyOnWriteArrayList<>();
    private volatile boolean mayWrite = true;
    private String event = "pull_request";

    @TempDir
    private Path folder;

    @Test
    void shouldKeepOneCommentUpToDate() throws Exception {
        assumeTrue(new ProcessBuilder("sh", "-c", "command -v jq && command -v curl")
                        .start()
                        .waitFor()
                == 0);

        assertThat(run(0, "PASS", "fail")).isZero();
        assertThat(comments)
                .singleElement()
                .asString()
                .contains("✅ PASS", "compare --margin=2 --base=main", "=$(a) \"b\"");
        assertThat(run(2, "CANNOT TELL", "fail")).isEqualTo(2);
        assertThat(run(2, "CANNOT TELL", "warn")).isZero();
        assertThat(comments).singleElement().asString().contains("CANNOT TELL").doesNotContain("✅");
        assertThat(run(1, "", "warn")).as("a crash without a report").isEqualTo(3);
        assertThat(comments).singleElement().asString().contains("INVALID");
        mayWrite = false;
        assertThat(run(1, "REGRESSED", "warn")).isEqualTo(1);
        assertThat(Files.readString(folder.resolve("summary"))).contains("REGRESSED");
        assertThat(Files.readString(folder.resolve("log"))).contains("the comment was not written");
    }

    @Test
    void shouldRefuseTheEventThatChecksOutTheBase() throws Exception {
        event = "pull_request_target";

        assertThat(run(0, "PASS", "fail")).isEqualTo(64);
        assertThat(comments).isEmpty();
    }

    private int run(final int code, final String result, final String cannotTell) throws Exception {
        final HttpServer github = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        github.createContext("/repos/a/b/issues/", this::answer);
        github.start();
        final String versus = (result.isEmpty() ? "" : "echo \"### $0 $*\" >report; echo for a pull request: report; ")
                + "exit " + code;
        try {
            return new ProcessBuilder(
                            "env",
                            "no_proxy=*",
                            "GITHUB_EVENT_NAME=" + event,
                            "GITHUB_API_URL=http://127.0.0.1:"
                                    + github.getAddress().getPort(),
                            "sh",
                            "-c",
                            """
      GITHUB_REPOSITORY=a/b GITHUB_OUTPUT=output GITHUB_STEP_SUMMARY=summary VERSUS_BASE=main VERSUS_BENCHMARKS='$(a) "b"' VERSUS_MINUTES=1 \
      VERSUS_ARGUMENTS=--margin=2 VERSUS_CANNOT_TELL=$0 VERSUS_NAME=job VERSUS_TOKEN=t VERSUS_PULL=7 bash "$1" sh -c "$2" "$3" >log 2>&1
      """,
                            cannotTell,
                            Path.of("action/compare.sh").toAbsolutePath().toString(),
                            versus,
                            result)
                    .directory(folder.toFile())
                    .start()
                    .waitFor();
        } finally {
            github.stop(0);
        }
    }

    /** The first page is full of comments in which a person imitates the action. */
    private void answer(final HttpExchange exchange) throws IOException {
        final String request = exchange.getRequestMethod() + exchange.getRequestURI();
        final boolean isFirst = request.endsWith("&page=1");
        final String body =
                JSON.readTree(exchange.getRequestBody()).path("body").asText();
        final boolean isAllowed =
                mayWrite && "Bearer t".equals(exchange.getRequestHeaders().getFirst("Authorization"));
        if (isAllowed && request.matches("POST.*/7/comments")) {
            comments.add(body);
        } else if (isAllowed && request.matches("PATCH.*/issues/comments/2")) {
            comments.set(0, body);
        }
        exchange.sendResponseHeaders(isAllowed ? 200 : 403, 0);
        JSON.writeValue(
                exchange.getResponseBody(),
                (isFirst ? Collections.nCopies(100, "<!-- versus job -->") : comments)
                        .stream()
                                .map(text -> Map.of(
                                        "id",
                                        isFirst ? 1 : 2,
                                        "body",
                                        text,
                                        "user",
                                        Map.of("type", isFirst ? "User" : "Bot")))
                                .toList());
    }
}

package io.balsa.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the shell steps of the GitHub Action, as action.yml declares them, against a mock of GitHub. A script plays Versus. */
@Thorough
class ActionTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path ACTION = Path.of("action").toAbsolutePath();

    /** The checkout is the shallow merge commit of a pull request. Afterwards, main has moved on. */
    private static final String SETUP = """
            mkdir bin && echo 'exit 0' >bin/sleep && echo 'echo no compiler; exit 1' >bin/mvn && chmod +x bin/*
            git init -q -b main origin && cd origin && git config user.name a && git config user.email a@example.org
            commit() { git commit -q --allow-empty -m $1; }
            commit first && git tag v1 && git checkout -qb change && commit change && git checkout -q main && commit second
            git checkout -qb merged && git merge -q --no-ff -m merge change && git checkout -q main && commit later
            git clone -q --depth 1 -b merged "file://$PWD" ../checkout
            """;

    private static final String VERSUS = """
            [ "$CODE" != kill ] || { kill -9 $(cat ../pid); exit; }
            for word; do case $word in --base=*) base=${word#*=} ;; esac; done
            printf '### Benchmarks\\n\\n%s\\nmerge base: %s\\n' "$*" "$(git log -1 --format=%s $(git merge-base $base HEAD))" >report.md
            echo "{\\"problems\\": [$PROBLEMS]}" >comparison.json
            [ "$CODE" != crash ] || exit 1
            echo "for a pull request: $PWD/report.md"
            exit $CODE
            """;

    private final List<String> comments = new CopyOnWriteArrayList<>();
    private final List<Map<String, Object>> events = new CopyOnWriteArrayList<>();

    /** Statuses for the next writes. A write takes effect despite a 502. */
    private final List<Integer> errors = new CopyOnWriteArrayList<>();

    private final Map<String, String> context = new HashMap<>(Map.of(
            "github.job", "job",
            "github.token", "t",
            "github.event_name", "pull_request",
            "github.base_ref", "main",
            "github.event.repository.default_branch", "main",
            "github.event.pull_request.number", "7",
            "github.event.pull_request.head.sha", "abc",
            "toJSON(matrix)", "null",
            "inputs.command", "sh ../versus"));
    private final Map<String, String> variables = new HashMap<>();
    private String problems = "";
    private HttpServer github;

    @TempDir
    private Path folder;

    @BeforeEach
    void start() throws Exception {
        github = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        github.createContext("/repos/a/b/", this::answer);
        github.start();
        assumeTrue(shell("command -v jq && command -v curl") == 0);
        assertThat(shell(SETUP)).isZero();
        Files.writeString(folder.resolve("versus"), VERSUS);
    }

    @AfterEach
    void stop() {
        github.stop(0);
    }

    @Test
    void shouldKeepOneCommentUpToDate() throws Exception {
        context.putAll(Map.of("inputs.arguments", "--margin=2", "inputs.benchmarks", "$(a) \"b\""));

        assertThat(run("0")).isZero();
        assertThat(comment())
                .contains("✅ Benchmarks: PASS", "compare --margin=2 --base=origin/main --benchmarks=$(a) \"b\"\n")
                .contains("merge base: second");
        context.put("steps.upload.outputs.artifact-url", "https://example.org/page");
        assertThat(step(3, "")).isZero();
        assertThat(comment()).contains("PASS\n\n[Download the report](https://example.org/page)", "merge base");
        assertThat(run("2")).isEqualTo(2);
        context.put("inputs.cannot-tell", "warn");
        assertThat(run("2")).isZero();
        assertThat(comment()).contains("CANNOT TELL").doesNotContain("✅");
        assertThat(context).containsEntry("steps.compare.outputs.result", "CANNOT TELL");
    }

    @Test
    void shouldGiveEachLegOfAMatrixItsOwnComment() throws Exception {
        context.put("toJSON(matrix)", "{\"jdk\": 17, \"os\": \"`@a`\"}");
        run("1");
        final String artifact = context.get("steps.compare.outputs.artifact");
        context.put("toJSON(matrix)", "{\"jdk\": 25}");
        run("0");

        assertThat(comments).hasSize(2);
        assertThat(comments.get(0)).contains("REGRESSED", "`job, 17,  @a `");
        assertThat(comments.get(1)).contains("PASS", "`job, 25`");
        assertThat(context.get("steps.compare.outputs.artifact")).isNotEqualTo(artifact);
    }

    @Test
    void shouldRemoveAnEarlierPassAfterAnyFailure() throws Exception {
        run("0");
        assertThat(run("crash")).isEqualTo(3);
        assertThat(comment()).contains("INVALID");
        run("0");
        assertThat(run("kill")).isNotZero();
        assertThat(comment()).contains("no result").doesNotContain("PASS");
        context.put("inputs.command", "");
        assertThat(run("0")).isEqualTo(3);
        assertThat(comment()).contains("INVALID", "no compiler", "the build of Versus failed");
        context.put("inputs.directory", "absent");
        assertThat(run("0")).isEqualTo(64);
        assertThat(comment()).contains("INVALID", "directory: found=absent");
    }

    @Test
    void shouldRetryErrorsOfGitHubAndNameThem() throws Exception {
        errors.add(502);
        run("0");
        assertThat(comment()).contains("PASS");
        errors.addAll(List.of(503, 429));
        run("1");
        assertThat(comment()).contains("REGRESSED");
        assertThat(read("log")).doesNotContain("not written");

        errors.addAll(Collections.nCopies(8, 503));
        assertThat(run("0")).isZero();
        assertThat(read("log")).contains("not written", "status=503").doesNotContain("token");
        errors.addAll(List.of(403, 403));
        assertThat(run("2")).isEqualTo(2);
        assertThat(read("log")).contains("status=403", "pull-requests: write");
        assertThat(read("summary")).contains("CANNOT TELL");
    }

    @Test
    void shouldLeaveTheCommentOfANewerCommit() throws Exception {
        run("1");
        context.put("github.event.pull_request.head.sha", "older");

        assertThat(run("0")).isZero();
        assertThat(comment()).contains("REGRESSED");
    }

    @Test
    void shouldAcceptASlowdownWhenAWriterHasSetTheLabel() throws Exception {
        assertThat(run("1")).isOne();
        assertThat(comment()).contains("set the label `accept-slowdown`");
        label("labeled", "accept-slowdown", "triager");
        assertThat(run("1")).isOne();
        assertThat(comment()).contains("user=triager, permission=read");

        label("labeled", "Accept-Slowdown", "writer");
        label("labeled", "other", "triager");
        assertThat(run("1")).isZero();
        assertThat(comment()).contains("REGRESSED, accepted", "`writer` has accepted");
        assertThat(run("3")).isEqualTo(3);
        problems = "1";
        assertThat(run("1")).as("a slowdown beside failed forks").isOne();
        problems = "";
        label("unlabeled", "accept-slowdown", "writer");
        assertThat(run("1")).isOne();
    }

    @Test
    void shouldCompareWithTheCommitBeforeInAMergeQueue() throws Exception {
        context.keySet().removeIf(name -> name.matches(".*(pull_request|base_ref).*"));
        context.put("github.event_name", "merge_group");
        context.put("github.event.merge_group.base_sha", commit("main~1"));
        context.put("github.event.merge_group.head_ref", "refs/heads/gh-readonly-queue/main/pr-7-0abc");

        assertThat(run("1")).isOne();
        assertThat(comment()).contains("in the merge queue", "merge base: second");
        label("labeled", "accept-slowdown", "writer");
        assertThat(run("1")).isZero();
    }

    @Test
    void shouldFindTheBaseOfAPushAndOfAnInput() throws Exception {
        context.keySet().removeIf(name -> name.matches(".*(pull_request|base_ref).*"));
        context.putAll(Map.of("github.event_name", "push", "github.event.before", commit("change")));
        run("0");
        assertThat(read("summary")).contains("merge base: change");
        context.put("github.event.before", "0".repeat(40));
        run("0");
        assertThat(read("summary")).contains("--base=origin/main");

        context.put("github.event_name", "schedule");
        assertThat(run("0")).isEqualTo(64);
        assertThat(read("log")).contains("set the input base");
        context.put("inputs.base", "v1");
        run("0");
        assertThat(read("summary")).contains("merge base: first");
        context.put("inputs.base", "absent");
        assertThat(run("0")).isEqualTo(64);
        assertThat(read("log")).contains("base=absent", "fetch-depth: 0");
        assertThat(comments).isEmpty();
    }

    @Test
    void shouldFetchTheBaseWhenAnotherUserOwnsTheCheckout() throws Exception {
        final String foreign = "GIT_TEST_ASSUME_DIFFERENT_OWNER";
        shell("git -C checkout config remote.origin.uploadpack 'env -u " + foreign + " git upload-pack'");
        variables.putAll(Map.of(foreign, "1", "GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1"));
        context.put("inputs.command", "env -u " + foreign + " sh ../versus");

        assertThat(run("0")).isZero();
        assertThat(comment()).contains("merge base: second");
    }

    @Test
    void shouldSayWhyGitCannotReadTheCheckout() throws Exception {
        shell("rm -rf checkout/.git");

        assertThat(run("0")).isEqualTo(64);
        assertThat(comment()).contains("INVALID", "not a git repository", "actions/checkout");
    }

    @Test
    void shouldNameAProgramThatTheContainerLacks() throws Exception {
        shell("for name in bash dirname mktemp git curl; do ln -s $(command -v $name) bin; done");
        variables.put("PATH", folder.resolve("bin").toString());

        assertThat(run("0")).isEqualTo(64);
        assertThat(read("log")).contains("a program is missing: name=jq");
    }

    @Test
    void shouldRefuseTheEventThatChecksOutTheBase() throws Exception {
        context.put("github.event_name", "pull_request_target");

        assertThat(run("0")).isEqualTo(64);
        assertThat(comments).isEmpty();
    }

    private String comment() {
        assertThat(comments).hasSize(1);
        return comments.get(0);
    }

    private void label(final String event, final String name, final String user) {
        events.add(Map.of("event", event, "label", Map.of("name", name), "actor", Map.of("login", user)));
    }

    private String commit(final String revision) throws Exception {
        shell("git -C origin rev-parse " + revision + " >commit");
        return read("commit").strip();
    }

    private String read(final String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    private int shell(final String script) throws Exception {
        return new ProcessBuilder("sh", "-ec", script)
                .directory(folder.toFile())
                .start()
                .waitFor();
    }

    private int run(final String code) throws Exception {
        final int status = step(1, code);
        read("output")
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(pair -> context.put("steps.compare.outputs." + pair[0], pair[1]));
        return status;
    }

    /** Runs a step, counted from 1. Versus ends with the code. */
    private int step(final int number, final String code) throws Exception {
        final String action = Files.readString(ACTION.resolve("action.yml"));
        Pattern.compile("(?m)^  ([\\w-]+):\n.*\n    default: '?(.*?)'?$")
                .matcher(action)
                .results()
                .forEach(input -> context.putIfAbsent("inputs." + input.group(1), evaluate(input.group(2))));
        final String step = action.split("\n    - ", -1)[number];
        final String script = step.replaceFirst("(?s).*run: ([^\n]*).*", "$1");
        final ProcessBuilder builder =
                new ProcessBuilder("bash", "-eo", "pipefail", "-c", "echo $$ >../pid; " + script);
        final Map<String, String> environment = builder.environment();
        Pattern.compile("(VERSUS_\\w+): (.*)")
                .matcher(step)
                .results()
                .forEach(one -> environment.put(one.group(1), evaluate(one.group(2))));
        environment.putAll(Map.of(
                "PATH",
                folder.resolve("bin") + ":" + System.getenv("PATH"),
                "no_proxy",
                "*",
                "GITHUB_ACTION_PATH",
                ACTION.toString(),
                "GITHUB_API_URL",
                "http://127.0.0.1:" + github.getAddress().getPort(),
                "GITHUB_EVENT_NAME",
                evaluate("${{ github.event_name }}"),
                "GITHUB_REPOSITORY",
                "a/b",
                "GITHUB_OUTPUT",
                Files.writeString(folder.resolve("output"), "").toString(),
                "GITHUB_STEP_SUMMARY",
                Files.writeString(folder.resolve("summary"), "").toString()));
        environment.putAll(Map.of("RUNNER_TEMP", folder.toString(), "CODE", code, "PROBLEMS", problems));
        environment.putAll(variables);
        return builder.directory(folder.resolve("checkout").toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start()
                .waitFor();
    }

    /** Knows the expressions {@code NAME} and {@code A || B}. An unknown name is empty, as on GitHub. */
    private String evaluate(final String text) {
        return Pattern.compile("\\$\\{\\{ (.*?) }}")
                .matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(Stream.of(found.group(1).split(" \\|\\| ", -1))
                                .map(name -> context.getOrDefault(name, ""))
                                .filter(value -> !value.isEmpty())
                                .findFirst()
                                .orElse("")));
    }

    private void answer(final HttpExchange exchange) throws IOException {
        final String path = exchange.getRequestURI().getPath().replace("/repos/a/b/", "");
        final String body =
                JSON.readTree(exchange.getRequestBody()).path("body").asText();
        int status = "Bearer t".equals(exchange.getRequestHeaders().getFirst("Authorization")) ? 200 : 401;
        if (!body.isEmpty() && !errors.isEmpty()) {
            status = errors.remove(0);
        }
        if (!body.isEmpty() && (status == 200 || status == 502)) {
            if (path.equals("issues/7/comments")) {
                comments.add(body);
            } else {
                comments.set(Integer.parseInt(path.replace("issues/comments/", "")), body);
            }
        }
        exchange.sendResponseHeaders(status, 0);
        JSON.writeValue(
                exchange.getResponseBody(),
                switch (path) {
                    case "pulls/7" -> Map.of("head", Map.of("sha", "abc"));
                    case "issues/7/events" -> events;
                    case "issues/7/comments" ->
                        page(String.valueOf(exchange.getRequestURI().getQuery()).endsWith("&page=1"));
                    default -> Map.of("permission", path.equals("collaborators/writer/permission") ? "write" : "read");
                });
    }

    /** The first page is full of comments in which a person imitates the action. */
    private List<?> page(final boolean isFirst) {
        final List<String> texts = isFirst
                ? Collections.nCopies(100, comments.isEmpty() ? "" : comments.get(0))
                : new ArrayList<>(comments);
        return IntStream.range(0, texts.size())
                .mapToObj(id -> Map.of(
                        "id",
                        isFirst ? -1 : id,
                        "body",
                        texts.get(id),
                        "user",
                        Map.of("type", isFirst ? "User" : "Bot")))
                .toList();
    }
}

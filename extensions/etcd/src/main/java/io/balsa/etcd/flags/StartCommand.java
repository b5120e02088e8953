package io.balsa.etcd.flags;

import io.balsa.disk.PathText;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds etcd's arguments in the command of a unit or container. Follows {@code sh -c}, {@code docker run} and prefixes such as {@code nice}. */
final class StartCommand {
    private static final String ASSIGNMENT = "(?s)\\w+=.*";
    private static final String ETCD = "etcd[-v\\d.]*(\\.exe)?";
    private static final String REDIRECTION = "\\d?[<>]++&?";
    private static final String SHELL = "(ba|da|a)?sh";
    /** Programs and keywords that run the rest of their arguments. */
    private static final String PREFIX =
            "exec|env|nice|ionice|taskset|chrt|numactl|nohup|sudo|gosu|tini|dumb-init|then|else|do";
    /** The options of {@code docker run} that take no value. */
    private static final String SWITCH =
            "-[ditP]+|--(rm|detach|interactive|tty|init|privileged|read-only|replace|no-healthcheck)";

    private static final int MOST_DEPTH = 8;

    private final EtcdLaunch launch;
    private int depth;

    StartCommand(final EtcdLaunch launch) {
        this.launch = launch;
    }

    /** Reads the command of a container, after its variables. Returns whether the container is a member of etcd. */
    boolean readContainer(final String name, final String image, final List<String> words) {
        if (image.matches(".*bitnami\\w*/etcd.*")) {
            launch.defaults.put("data-dir", "/bitnami/etcd/data");
            launch.defaults.put("listen-client-urls", "http://0.0.0.0:2379");
        }
        final boolean isEtcdImage = name.equals("etcd") || image.matches("(.*[/-])?etcd(-a\\w+64)?([:@].*)?");
        if (words.isEmpty() || words.get(0).startsWith("-")) {
            launch.arguments.addAll(words);
            return isEtcdImage
                    || hasTypicalVariables()
                    || words.stream().anyMatch(word -> word.contains("-client-urls"));
        }
        return read(words) || (isEtcdImage && readUnknown(words));
    }

    /** Returns whether a command starts a member of etcd. */
    boolean read(final List<String> words) {
        boolean hasPrefix = false;
        for (int i = 0; i < words.size(); i++) {
            final String word = words.get(i);
            final String program = word.substring(word.lastIndexOf('/') + 1);
            final List<String> rest = words.subList(i + 1, words.size());
            if (word.matches(ASSIGNMENT)) {
                assign(word);
            } else if (program.matches(ETCD)) {
                return readEtcd(rest);
            } else if (program.matches(SHELL + "|docker|podman|nerdctl") && ++depth < MOST_DEPTH) {
                return program.matches(SHELL) ? readShell(rest) : readDocker(new ArrayDeque<>(rest));
            } else if (program.matches(PREFIX)) {
                hasPrefix = true;
            } else if (!hasPrefix) {
                break;
            }
        }
        return false;
    }

    /** Assumes that an unknown program starts etcd, if it gets etcd's settings. A drop-in may name no program. */
    boolean readUnknown(final List<String> words) {
        final List<String> flags =
                words.stream().dropWhile(word -> !word.startsWith("--")).toList();
        if (words.stream().anyMatch(word -> word.matches("(?s)gateway|grpc-proxy|.*etcd[cu]tl.*"))
                || !(words.isEmpty()
                        || hasTypicalVariables()
                        || flags.stream().anyMatch(word -> word.startsWith("--listen-client-urls")))) {
            return false;
        }
        launch.useArgumentVariables();
        launch.arguments.addAll(flags);
        launch.warnings.add(
                "another program or file starts etcd, and may add settings; compare with the running process");
        return true;
    }

    private boolean hasTypicalVariables() {
        return EtcdFlags.hasTypical(EtcdFlags.ofVariables(launch.variables));
    }

    private boolean readEtcd(final List<String> arguments) {
        if (!arguments.isEmpty() && arguments.get(0).matches("gateway|grpc-proxy|--version")) {
            return false;
        }
        launch.arguments.addAll(arguments);
        return true;
    }

    private boolean readShell(final List<String> arguments) {
        final List<List<String>> commands = ShellText.commands(arguments.stream()
                .dropWhile(word -> !word.matches("-[a-z]*c[a-z]*"))
                .filter(word -> !word.startsWith("-"))
                .findFirst()
                .orElse(""));
        int starts = 0;
        for (final List<String> command : commands) {
            final List<String> words = expand(command);
            switch (command.get(0)) {
                case "export" ->
                    words.stream().filter(word -> word.matches(ASSIGNMENT)).forEach(this::assign);
                case ".", "source" ->
                    words.stream().skip(1).limit(1).forEach(file -> launch.include(launch.paths.onHost(file), true));
                case "cd" -> launch.paths.workIn(words.get(words.size() - 1));
                case "if", "case", "for", "while" ->
                    launch.warnings.add(
                            "the conditions and loops in etcd's start script were ignored; compare with the running process");
                default -> starts += read(words) ? 1 : 0;
            }
            if (starts > 1 || (starts == 1 && command.get(0).startsWith("--"))) {
                throw new IllegalArgumentException(
                        "the script starts etcd in several ways, or lacks a backslash between two lines"
                                + "; omit the file, and write the flags of the running process after --");
            }
        }
        return starts == 1;
    }

    /** Returns the arguments that a shell passes, without redirections. */
    private List<String> expand(final List<String> command) {
        return IntStream.range(0, command.size())
                .filter(i -> i == 0 || !command.get(i - 1).matches(REDIRECTION))
                .mapToObj(command::get)
                .filter(word -> !word.matches(REDIRECTION + "(?s).*"))
                .flatMap(word -> {
                    final String value = ShellText.unquote(word, part -> ShellText.expand(part, launch.variables));
                    return ShellText.isVariable(word) ? ShellText.words(value).stream() : Stream.of(value);
                })
                .toList();
    }

    private boolean readDocker(final Deque<String> words) {
        if (!"run".equals(words.poll())) {
            return false;
        }
        final Map<String, String> outside = Map.copyOf(launch.variables);
        final List<String> assignments = new ArrayList<>();
        launch.variables.clear();
        launch.paths.enterContainer("/");
        while (words.size() > 1 && words.element().startsWith("-")) {
            final String[] option = words.remove().split("=", 2);
            if (!option[0].matches(SWITCH)) {
                final String value = option.length == 2 ? option[1] : words.remove();
                switch (option[0]) {
                    case "-e", "--env" ->
                        assignments.add(value.contains("=") ? value : value + "=" + outside.getOrDefault(value, ""));
                    case "--env-file" -> launch.include(PathText.parse(value), false);
                    case "-v", "--volume" -> launch.paths.mount(value, Path.of("/"));
                    case "--mount" ->
                        launch.paths.mount(
                                field(value, "source|src") + ":" + field(value, "target|destination|dst"),
                                Path.of("/"));
                    case "-w", "--workdir" -> launch.paths.workIn(value);
                    default -> {}
                }
            }
        }
        assignments.forEach(this::assign);
        return !words.isEmpty() && readContainer("", words.remove(), List.copyOf(words));
    }

    private static String field(final String list, final String names) {
        final Matcher found =
                Pattern.compile("(?:^|,)(?:" + names + ")=([^,]*)").matcher(list);
        return found.find() ? found.group(1) : "";
    }

    private void assign(final String assignment) {
        final String[] parts = assignment.split("=", 2);
        launch.variables.put(parts[0], parts[1]);
    }
}

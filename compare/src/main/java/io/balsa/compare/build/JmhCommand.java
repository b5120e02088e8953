package io.balsa.compare.build;

import io.balsa.compare.fork.BenchmarkModule;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.openjdk.jmh.util.Utils;

/** Reads the command line with which a build starts JMH, in Maven's {@code exec} plugin or in Gradle's {@code JavaExec}. */
public final class JmhCommand {
    /** The option of a module with the words after {@code java}. The first word names the task. */
    public static final String OPTION = "command";

    /** JMH's main class. Another one may read its arguments in any way, so only its JVM flags are followed. */
    public static final String MAIN = "org.openjdk.jmh.Main";

    private static final Pattern TAKES_VALUE = Pattern.compile(
            "--(add-(opens|exports|modules|reads)|enable-native-access|patch-module|limit-modules|upgrade-module-path)");
    private static final Pattern PATH = Pattern.compile("-cp|-classpath|--class-path|-p|--module-path");

    /** Begins a property that Maven has not replaced, because it is undefined or set by a plugin. */
    private static final String UNKNOWN = "${";

    private static final Pattern BEFORE_MAIN = Pattern.compile("(?s)|-.*|\\$\\{[^}]*}");

    /** These options concern only JMH's output. */
    private static final Pattern OUTPUT = Pattern.compile("-(rf|rff|o|v|foe)");

    private final Map<String, List<String>> settings = new LinkedHashMap<>();
    private final Set<String> ignored = new LinkedHashSet<>();
    private final Deque<String> words;

    private JmhCommand(final List<String> words) {
        this.words = new ArrayDeque<>(words);
    }

    /** Returns a module that has settings instead of its command line. */
    static BenchmarkModule expand(final BenchmarkModule module) {
        if (!module.has(OPTION)) {
            return module;
        }
        final JmhCommand command = new JmhCommand(module.values(OPTION));
        final String task = command.next();
        final String main = command.readJvmFlags();
        if (main.equals(MAIN) || main.endsWith(".jar")) {
            command.readJmhOptions();
        } else {
            command.ignored.add("the options that " + main + " sets");
        }
        command.add("ignored", module.values("ignored"));
        if (!command.ignored.isEmpty()) {
            command.add("ignored", List.of(task + " (" + String.join(" ", command.ignored) + ")"));
        }
        BenchmarkModule expanded = module.with(OPTION, List.of());
        for (final Map.Entry<String, List<String>> setting : command.settings.entrySet()) {
            expanded = expanded.with(setting.getKey(), setting.getValue());
        }
        return expanded;
    }

    /** Returns the main class or the jar, which follows the flags. */
    private String readJvmFlags() {
        while (!words.isEmpty() && BEFORE_MAIN.matcher(words.element()).matches()) {
            final String word = next();
            final String flag = TAKES_VALUE.matcher(word).matches() ? word + "=" + next() : word;
            if (PATH.matcher(flag).matches()) {
                next();
            } else if (flag.contains(UNKNOWN)) {
                ignored.add(flag.split("=", 2)[0]);
            } else if (!flag.matches("|-jar|-m|--module")) {
                add(BenchmarkModule.HOST_FLAGS, List.of(flag));
            }
        }
        return next();
    }

    private void readJmhOptions() {
        while (!words.isEmpty()) {
            final String[] option = next().replaceFirst("^--", "-")
                    .replaceFirst("^(-[tfirw])(\\d)", "$1=$2")
                    .split("=", 2);
            final String name = option[0];
            if (name.startsWith("-")) {
                final boolean hasValue = name.startsWith("-jvmArgs")
                        || !Objects.requireNonNullElse(words.peek(), "-").startsWith("-");
                final String value = option.length > 1 ? option[1] : hasValue ? next() : "";
                read(name, value.contains(UNKNOWN) ? "" : value);
            } else if (!name.matches("|\\.\\*")) {
                ignored.add(name);
            }
        }
    }

    private void read(final String name, final String value) {
        final Optional<String> setting =
                name.equals("-bm") ? Optional.of("benchmarkMode") : BenchmarkModule.settingOf(name);
        if (setting.isPresent() && !value.isEmpty()) {
            add(setting.get(), List.of(value.split(",", -1)));
        } else if (name.startsWith("-jvmArgs") && !value.isBlank()) {
            add(name.substring(1), List.copyOf(Utils.splitQuotedEscape(value.replaceAll("\\s", " "))));
        } else if (name.equals("-p") && value.contains("=")) {
            final String[] parameter = value.split("=", 2);
            add("param." + parameter[0], List.of(parameter[1].split(",", -1)));
        } else if (!OUTPUT.matcher(name).matches()) {
            ignored.add(name);
        }
    }

    private void add(final String name, final List<String> values) {
        settings.computeIfAbsent(name, none -> new ArrayList<>()).addAll(values);
    }

    private String next() {
        return Objects.requireNonNullElse(words.poll(), "");
    }
}

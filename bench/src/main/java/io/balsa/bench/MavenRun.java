package io.balsa.bench;

import io.balsa.bench.compare.ComparisonPlans;
import io.balsa.compare.MavenProperties;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The program behind {@code mvn -Pbench verify}. It runs inside Maven, turns Maven's properties into a command line, and starts the suite in
 * a JVM of its own. The paths of the reports are held back until Maven exits, so that they follow its summary.
 */
public final class MavenRun {
    private static final MavenProperties PROPERTIES = new MavenProperties("--profile");

    /** With only these properties, the whole profile is measured. */
    private static final Set<String> OF_RUN = Set.of("--profile", "--baseline", "--save", "--resume");

    private MavenRun() {}

    /** Runs the suite. The arguments are the root of the project, the jar of the suite, the flags of its JVM, and the words of {@code -Dverb}. */
    public static void main(final String[] arguments) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(arguments[2].strip().split("\\s+", -1)));
        command.addAll(List.of("-Dbalsa.home=" + arguments[0], "-cp", arguments[1], Main.class.getName()));
        command.addAll(words(List.of(arguments).subList(3, arguments.length), System.getProperties()));
        final ProcessBuilder builder = new ProcessBuilder(command).directory(new File(arguments[0]));
        builder.environment().put(ComparisonPlans.BY_MAVEN, "true");
        final Process suite = builder.redirectErrorStream(true).start();
        final List<String> reports = new CopyOnWriteArrayList<>();
        // Maven destroys the group of this thread before it exits.
        final ThreadGroup lasting = Thread.currentThread().getThreadGroup().getParent();
        Runtime.getRuntime().addShutdownHook(new Thread(lasting, () -> {
            suite.destroy();
            reports.forEach(System.out::println);
        }));
        String refusal = "";
        try (BufferedReader output = suite.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                refusal = line.startsWith("bench ") ? PROPERTIES.translate(line) + "; " : refusal;
                if (line.startsWith("report: ")) {
                    reports.add(line);
                } else {
                    System.out.println(line);
                }
            }
        }
        if (suite.waitFor() != 0) {
            throw new IOException(
                    refusal + ComparisonOutcome.word(suite.exitValue()) + " (Exit value: " + suite.exitValue() + ")");
        }
    }

    /** Returns the command line. Each property becomes an option, so the command names what it cannot use. */
    static List<String> words(final List<String> verb, final Properties properties) {
        final Map<String, String> given = PROPERTIES.read(properties, System.err::println);
        final List<String> words = new ArrayList<>(
                verb.isEmpty() ? List.of(OF_RUN.containsAll(given.keySet()) ? "run" : "compare") : verb);
        words.addAll(MavenProperties.arguments(given));
        return words;
    }
}

package io.balsa.consensus.scenario;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.balsa.consensus.datadriven.DatadrivenCase;
import io.balsa.consensus.datadriven.DatadrivenCase.Argument;
import io.balsa.consensus.datadriven.DatadrivenFile;
import io.balsa.testing.ScriptProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The command-line program that replays scripts.
 *
 * <p>As a runner, it reads one directive per line from standard input, {@code {"cmd":..,"args":[[key,[value..]]..],"input":..,"pos":..}}.
 * For each one, it writes a line {@code {"output":..}} or {@code {"error":..}}. With files as arguments, it prints each case with an
 * unexpected outcome.
 */
public final class ScenarioMain {
    private static final ObjectMapper JSON = new ObjectMapper();

    private ScenarioMain() {}

    /** Runs the program as described by {@code scripts/scenario --help}. */
    public static void main(final String[] args) throws Exception {
        ScriptProgram.run("scenario", args, () -> run(args));
    }

    private static int run(final String[] args) throws IOException {
        final PrintStream out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        try {
            return run(args, out) ? 0 : 1;
        } catch (final IllegalArgumentException | UncheckedIOException e) {
            System.err.println("scenario: " + e.getMessage() + "; see scripts/scenario --help");
            return 2;
        } finally {
            out.flush();
        }
    }

    /** Returns whether all cases have the expected outcome. */
    private static boolean run(final String[] args, final PrintStream out) throws IOException {
        final String mode = args.length == 0 ? "--runner" : args[0];
        boolean agrees = true;
        switch (mode) {
            case "--runner" -> serve(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)), out);
            case "--show" -> {
                if (args.length == 1) {
                    throw new IllegalArgumentException("no file is named: option=--show");
                }
                for (int i = 1; i < args.length; i++) {
                    show(DatadrivenFile.read(Path.of(args[i])), out);
                }
            }
            default -> {
                for (final String file : args) {
                    agrees &= replay(DatadrivenFile.read(Path.of(file)), out);
                }
            }
        }
        return agrees;
    }

    private static void serve(final BufferedReader in, final PrintStream out) throws IOException {
        final ScriptAnswers answers = new ScriptAnswers();
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            out.println(JSON.writeValueAsString(answer(answers, line)));
            out.flush();
        }
    }

    private static Map<String, String> answer(final ScriptAnswers answers, final String line) {
        try {
            return Map.of("output", answers.answer(parse(JSON.readTree(line))));
        } catch (final JsonProcessingException e) {
            return Map.of("error", "not a line of JSON: " + e.getOriginalMessage());
        } catch (final RuntimeException e) {
            return Map.of("error", e.toString());
        }
    }

    private static DatadrivenCase parse(final JsonNode request) {
        final List<Argument> arguments = new ArrayList<>();
        for (final JsonNode argument : request.path("args")) {
            final List<String> values = new ArrayList<>();
            argument.path(1).forEach(value -> values.add(value.asText()));
            arguments.add(new Argument(argument.path(0).asText(), values));
        }
        return new DatadrivenCase(
                request.path("pos").asText(),
                request.path("cmd").asText(),
                arguments,
                request.path("input").asText(),
                "");
    }

    private static void show(final DatadrivenFile file, final PrintStream out) {
        final ScriptAnswers answers = new ScriptAnswers();
        for (final DatadrivenCase directive : file.cases()) {
            out.println("# " + directive + "\n" + answers.answer(directive) + "\n");
        }
    }

    private static boolean replay(final DatadrivenFile file, final PrintStream out) {
        final ScriptAnswers answers = new ScriptAnswers();
        int differing = 0;
        for (final DatadrivenCase directive : file.cases()) {
            final String answer = answers.answer(directive);
            final List<String> expected = Outcome.of(directive, directive.expected());
            final List<String> found = Outcome.of(directive, answer);
            if (!expected.equals(found)) {
                differing++;
                out.println(directive + " differs\n  expected " + expected + "\n  found    " + found + "\n" + answer);
            }
        }
        out.println(file.name() + ": " + file.cases().size() + " cases, " + differing + " differ");
        return differing == 0;
    }
}

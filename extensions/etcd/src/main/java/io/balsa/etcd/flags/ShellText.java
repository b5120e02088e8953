package io.balsa.etcd.flags;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Quotes and variables, as shells, systemd and Compose write them. Nothing is executed. An unknown variable stays in the text, so that the
 * translation can refuse a flag that depends on it.
 */
final class ShellText {
    private static final String QUOTED = "'[^']*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|\\\\.";
    private static final Pattern SCRIPT_TOKEN = token(";&|");
    private static final Pattern COMMAND_TOKEN = token("");
    private static final Pattern PART = Pattern.compile(QUOTED + "|[^'\"\\\\]++", Pattern.DOTALL);
    /** The groups are a bare name, a name in braces, its operator, and the operand. */
    private static final Pattern VARIABLE =
            Pattern.compile("\\$(?:\\$|(\\w++)|\\{(\\w++)(?:(:?[-?])((?:[^{}]|\\{[^{}]*+})*+))?})");

    private static final Pattern POD_VARIABLE = Pattern.compile("\\$\\((\\w++)\\)");
    /** Variables that repeat each other could otherwise fill the memory. */
    private static final int MOST_CHARS = 1 << 16;

    private ShellText() {}

    /** @param ends the characters that end a command, besides a line break */
    private static Pattern token(final String ends) {
        return Pattern.compile(
                "(?<end>[\\n" + ends + "])|\\h++|\\\\\\n|#[^\\n]*+|(?<word>(?:" + QUOTED
                        + "|\\$\\([^)]*+\\)|`[^`]*+`|>&|[^\\h\\n" + ends + "'\"\\\\])++)",
                Pattern.DOTALL);
    }

    /** Splits a script into commands, and those into words. The words keep their quotes. */
    static List<List<String>> commands(final String script) {
        return split(script, SCRIPT_TOKEN);
    }

    private static List<List<String>> split(final String script, final Pattern tokens) {
        final List<List<String>> commands = new ArrayList<>();
        commands.add(new ArrayList<>());
        final Matcher token = tokens.matcher(script);
        for (int at = 0; at < script.length(); at = token.end()) {
            if (!token.region(at, script.length()).lookingAt()) {
                throw new IllegalArgumentException(
                        "a command has an open quote, or ends with a backslash; complete it");
            }
            if (token.group("end") != null) {
                commands.add(new ArrayList<>());
            } else if (token.group("word") != null) {
                commands.get(commands.size() - 1).add(token.group());
            }
        }
        commands.removeIf(List::isEmpty);
        return commands;
    }

    /** Splits one command, which may have several lines, into words without quotes. */
    static List<String> words(final String command) {
        return split(command, COMMAND_TOKEN).stream()
                .flatMap(List::stream)
                .map(word -> unquote(word, UnaryOperator.identity()))
                .filter(word -> !word.equals(" "))
                .toList();
    }

    /** Removes quotes and escapes. {@code expansion} applies to the text outside single quotes. */
    static String unquote(final String word, final UnaryOperator<String> expansion) {
        return replace(PART, word, match -> {
            final String part = match.group();
            return switch (part.charAt(0)) {
                case '\'' -> part.substring(1, part.length() - 1);
                case '"' ->
                    expansion.apply(part.substring(1, part.length() - 1).replaceAll("\\\\(?:\\n|([\"\\\\$]))", "$1"));
                // Before a letter or digit, a backslash belongs to a path of Windows.
                case '\\' ->
                    Character.isLetterOrDigit(part.charAt(1))
                            ? part
                            : part.substring(1).replace("\n", "");
                default -> expansion.apply(part);
            };
        });
    }

    /** Replaces {@code $A}, <code>${A}</code>, <code>${A:-DEFAULT}</code> and {@code $$}. */
    static String expand(final String text, final Map<String, String> variables) {
        return replace(VARIABLE, text, match -> {
            final String name = match.group(1) != null ? match.group(1) : match.group(2);
            if (name == null) {
                return "$";
            }
            final String value = variables.get(name);
            final String operator = Objects.requireNonNullElse(match.group(3), "");
            if (value == null ? operator.endsWith("-") : value.isEmpty() && operator.equals(":-")) {
                return expand(match.group(4), variables);
            }
            return value == null ? match.group() : value;
        });
    }

    /** Replaces {@code $(A)}, as Kubernetes does. */
    static String expandInPod(final String text, final Map<String, String> variables) {
        return replace(POD_VARIABLE, text, match -> variables.getOrDefault(match.group(1), match.group()));
    }

    /** Returns whether a word is one variable without quotes. The value of such a variable is split into words. */
    static boolean isVariable(final String word) {
        return VARIABLE.matcher(word).matches();
    }

    private static String replace(
            final Pattern pattern, final String text, final Function<Matcher, String> replacement) {
        final StringBuilder result = new StringBuilder();
        final Matcher match = pattern.matcher(text);
        while (match.find()) {
            match.appendReplacement(result, Matcher.quoteReplacement(replacement.apply(match)));
            if (result.length() > MOST_CHARS) {
                throw new IllegalArgumentException(
                        "a value is too long: maxChars=" + MOST_CHARS + "; check its variables");
            }
        }
        return match.appendTail(result).toString();
    }
}

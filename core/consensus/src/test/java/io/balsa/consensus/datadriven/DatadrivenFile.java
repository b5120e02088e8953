package io.balsa.consensus.datadriven;

import io.balsa.consensus.datadriven.DatadrivenCase.Argument;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parsed conformance file.
 *
 * @param name file name without its folder
 * @param cases cases in order
 */
public record DatadrivenFile(String name, List<DatadrivenCase> cases) {
    private static final String RULE = "----";
    private static final Pattern LINE_END = Pattern.compile("\r\n?|\n");
    private static final Pattern ARGUMENT = Pattern.compile("\\s*([^\\s=()]+)(?:=(\\(([^()]*)\\)|[^\\s()]*))?");

    public static DatadrivenFile read(final Path path) {
        try {
            final String name = path.getFileName().toString();
            return parse(name, decode(Files.readAllBytes(path)));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot be read: file=" + path + ", reason=" + e, e);
        }
    }

    /** Decodes UTF-8, or UTF-16 with a byte order mark. Such a mark begins with a byte that UTF-8 never uses. */
    private static String decode(final byte[] bytes) {
        final boolean isUtf16 = bytes.length > 0 && Byte.toUnsignedInt(bytes[0]) >= 0xFE;
        return new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).replace("\uFEFF", "");
    }

    /** @throws IllegalArgumentException if a line is invalid or the file has no case; the message names the line or the file */
    public static DatadrivenFile parse(final String name, final String text) {
        final List<DatadrivenCase> cases = new Parser(name, LINE_END.split(text, -1)).cases();
        if (cases.isEmpty()) {
            throw new IllegalArgumentException(
                    "no case in the file: file=" + name + ", expected=a directive, a line " + RULE + ", its answer");
        }
        return new DatadrivenFile(name, cases);
    }

    /** Parses a single directive without input or answer. */
    public static DatadrivenCase parseDirective(final String line) {
        return Parser.directive(line.strip(), line);
    }

    /** Reads the lines of a file in order. */
    private static final class Parser {
        private final String name;
        private final String[] lines;
        private int next;

        Parser(final String name, final String[] lines) {
            this.name = name;
            this.lines = lines;
        }

        List<DatadrivenCase> cases() {
            final List<DatadrivenCase> cases = new ArrayList<>();
            while (next < lines.length) {
                final String line = lines[next].strip();
                if (line.isEmpty() || line.startsWith("#")) {
                    next++;
                } else {
                    cases.add(parseCase());
                }
            }
            return cases;
        }

        /** @param otherwise message if there is no line left */
        private String takeLine(final String otherwise) {
            if (next == lines.length) {
                throw new IllegalArgumentException(otherwise + ", found=the end of the file");
            }
            final String line = lines[next++];
            if (line.contains("\uFFFD") || line.contains("\0")) {
                throw new IllegalArgumentException(
                        "not saved as UTF-8: position=" + name + ":" + next + "; have the editor save it as UTF-8");
            }
            return line;
        }

        private DatadrivenCase parseCase() {
            final String position = name + ":" + (next + 1);
            final String directive = directive(position);
            final List<String> input = new ArrayList<>();
            while (!atRule(next)) {
                input.add(takeLine("no rule after the directive: position=" + position + ", expected=a line " + RULE));
            }
            next++;
            final DatadrivenCase parsed = directive(directive, position);
            return new DatadrivenCase(
                    position,
                    parsed.command(),
                    parsed.arguments(),
                    String.join("\n", input).strip(),
                    String.join("\n", answer(position)));
        }

        static DatadrivenCase directive(final String line, final String position) {
            final String[] parts = line.split("\\s+", 2);
            final List<Argument> arguments = parts.length == 1 ? List.of() : arguments(parts[1], position);
            return new DatadrivenCase(position, parts[0], arguments, "", "");
        }

        /** A backslash at the end of a line continues the directive in the next line. */
        private String directive(final String position) {
            final String cutOff = "the directive does not end: position=" + position + ", expected=a line after \\";
            String directive = takeLine(cutOff).strip();
            while (directive.endsWith("\\")) {
                directive = directive.substring(0, directive.length() - 1)
                        + ' '
                        + takeLine(cutOff).strip();
            }
            return directive;
        }

        /** An answer ends at a blank line. If it contains blank lines, it is enclosed in double rules. */
        private List<String> answer(final String position) {
            final String cutOff = "the answer does not end: position=" + position + ", expected=two lines " + RULE;
            final List<String> answer = new ArrayList<>();
            if (atRule(next)) {
                next++;
                while (!(atRule(next) && atRule(next + 1))) {
                    answer.add(takeLine(cutOff));
                }
                next += 2;
            } else {
                while (next < lines.length && !lines[next].isBlank()) {
                    answer.add(takeLine(cutOff));
                }
            }
            return answer;
        }

        private boolean atRule(final int line) {
            return line < lines.length && lines[line].stripTrailing().equals(RULE);
        }

        private static List<Argument> arguments(final String text, final String position) {
            final List<Argument> arguments = new ArrayList<>();
            final Matcher matcher = ARGUMENT.matcher(text);
            int end = 0;
            while (end < text.length() && matcher.find(end) && matcher.start() == end) {
                arguments.add(new Argument(matcher.group(1), values(matcher.group(2), matcher.group(3))));
                end = matcher.end();
            }
            if (!text.substring(end).isBlank()) {
                throw new IllegalArgumentException("bad arguments: position=" + position + ", text=" + text);
            }
            return arguments;
        }

        private static List<String> values(final String value, final String listed) {
            if (value == null) {
                return List.of();
            }
            if (listed == null) {
                return List.of(value);
            }
            final List<String> values = new ArrayList<>();
            for (final String part : listed.split("[\\s,]+", -1)) {
                if (!part.isEmpty()) {
                    values.add(part);
                }
            }
            return List.copyOf(values);
        }
    }
}

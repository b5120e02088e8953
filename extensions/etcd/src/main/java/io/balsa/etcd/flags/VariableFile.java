package io.balsa.etcd.flags;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads lines of the form {@code NAME=VALUE}, written for a shell, for systemd or for Compose. */
final class VariableFile {
    private static final Pattern IGNORED =
            Pattern.compile("\\h*+(\\[[^\\]]*+]\\h*+|(set [-+]|export )[\\w ]++)?([#;].*)?");
    private static final Pattern NAME = Pattern.compile("\\h*+(?:export\\h++)?([\\w.]++)\\h*+=");
    /** A value, and then a comment or the end of the line. Line breaks are allowed within quotes, and after a backslash. */
    private static final Pattern VALUE = Pattern.compile(
            "((?:'[^']*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|\\\\.|\\h++(?![#\\n])|[^'\"\\\\\\h\\n]++)*+)[^'\"\\n#]*+(?:#[^\\n]*+)?\\n",
            Pattern.DOTALL);

    /** A value with a single quotation mark inside. For systemd and Compose, that is an ordinary character. */
    private static final Pattern LONE_QUOTE = Pattern.compile("\\h*+([^'\"\\\\\\n#]++['\"][^'\"\\\\\\n]*+)\\n");
    /** A variable or a command of etcd that has become a part of another value. */
    private static final Pattern SWALLOWED =
            Pattern.compile("(^[^'\"]*\\s|\\n\\h*+(export )?)(ETCD_\\w++=|\\S*etcd\\s++--)");

    private VariableFile() {}

    /** Returns whether the first line with content is an assignment. */
    static boolean matches(final String text) {
        return text.lines()
                .filter(IGNORED.asMatchPredicate().negate())
                .limit(1)
                .allMatch(line -> NAME.matcher(line).lookingAt());
    }

    /** Reads a file that is etcd's only source of settings. */
    static EtcdLaunch launch(final String text) {
        final EtcdLaunch launch = new EtcdLaunch();
        launch.variables.putAll(parse(text));
        launch.useArgumentVariables();
        return launch;
    }

    static Map<String, String> read(final Path file) {
        return InputFile.parse(file, VariableFile::parse);
    }

    private static Map<String, String> parse(final String content) {
        final Map<String, String> variables = new LinkedHashMap<>();
        final String text = content + "\n\n";
        int at = 0;
        while (at < text.length()) {
            final int end = text.indexOf('\n', at);
            final Matcher name = NAME.matcher(text).region(at, end);
            final Matcher value = LONE_QUOTE.matcher(text);
            if (IGNORED.matcher(text).region(at, end).matches()) {
                at = end + 1;
            } else if (name.lookingAt()
                    && (value.region(name.end(), text.length()).lookingAt()
                            || value.usePattern(VALUE).lookingAt())
                    && !SWALLOWED.matcher(value.group(1)).find()) {
                final String written =
                        value.group(1).replaceAll("^\\h++|(?<=\\n)\\h*+#.*\\n|;( *+export [\\w ]++)?$", "");
                variables.put(name.group(1), ShellText.unquote(written, part -> ShellText.expand(part, variables)));
                at = value.end();
            } else {
                throw new IllegalArgumentException(
                        "not NAME=VALUE: line=" + text.substring(0, end).lines().count()
                                + "; write one variable in a line, close its quotes, or end the previous line with a backslash");
            }
        }
        return variables;
    }
}

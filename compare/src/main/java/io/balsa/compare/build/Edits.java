package io.balsa.compare.build;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The sources that differ between two builds.
 *
 * @param files their paths within the repository
 * @param kinds finds out what has happened to a file
 * @param allowsStale whether the user accepts that a benchmark runs a copy of changed code that lacks the change
 * @param mayBeCopied whether a jar may have an edited class from elsewhere, such as a release
 */
public record Edits(List<String> files, Function<String, Kind> kinds, boolean allowsStale, boolean mayBeCopied) {
    /** The edits of builds whose sources are unknown. */
    public static final Edits UNKNOWN = new Edits(List.of(), file -> Kind.CODE, false);

    /** Matches a literal as the first group, or else a run of comments and white space. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)(\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)')|(?:\\s++|//[^\\n]*+|/\\*.*?\\*/)++");

    /** Matches hidden files, sources, and pages in their usual places. Elsewhere, Markdown may well be the input of a benchmark. */
    private static final Pattern NO_DATA = Pattern.compile("\\..*|.*/\\.[^/]*|.*\\.(java|kt|scala)|[^/]*\\.(md|adoc)"
            + "|(.*/)?(README|LICEN[CS]E|NOTICE|CHANGELOG)(\\.\\w+)?|(.*/)?docs?/.*\\.(md|adoc|html|svg|png|jpg)");

    /** What has happened to a source file. */
    public enum Kind {
        /** The file is new, or its code differs. */
        CODE,
        /** Only comments and white space differ. */
        COMMENTS,
        /** The new build lacks the file. */
        DELETED
    }

    /** Creates the edits of any project. */
    public Edits(final List<String> files, final Function<String, Kind> kinds, final boolean allowsStale) {
        this(files, kinds, allowsStale, true);
    }

    /** Returns these edits for jars that are known to be built from them. An unchanged class then compiles to the same bytes, and is not stale. */
    public Edits withoutOtherCopies() {
        return new Edits(files, kinds, allowsStale, false);
    }

    /** Returns whether an edited file is neither code nor a page nor hidden. A benchmark may read it, and no log would show that. */
    public boolean mayIncludeData() {
        return files.stream().anyMatch(Edits::mayBeData);
    }

    static boolean mayBeData(final String file) {
        return !NO_DATA.matcher(file).matches();
    }

    static boolean hasSameCode(final String one, final String other) {
        return TOKEN.matcher(one)
                .replaceAll("$1 ")
                .strip()
                .equals(TOKEN.matcher(other).replaceAll("$1 ").strip());
    }
}

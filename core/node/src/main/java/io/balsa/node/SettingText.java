package io.balsa.node;

import io.balsa.disk.PathText;
import io.balsa.disk.Platform;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the values of settings. A bad value causes an {@link IllegalArgumentException} that names the key. */
final class SettingText {
    /**
     * Matches quotes, a home directory, a URL, a Windows drive letter, a variable, and a comment after the value. Also matches invisible
     * characters, which come from a backslash escape or from text that was copied from a web page.
     */
    private static final Pattern FOR_A_SHELL =
            Pattern.compile("^[\"'~\\u201E\\p{Pi}]|^(file|[A-Za-z]):|\\$[{(A-Za-z]|^%\\w+%|\\s#|[\\p{Cc}\\u200B]");

    private static final Pattern ID_LIST = Pattern.compile("\\s*\\d+\\s*(,\\s*\\d+\\s*)*");

    private static final Pattern DIGITS = Pattern.compile("[+-]?\\d+");

    private SettingText() {}

    /** Formats a directory as the value of a setting. {@link #directory} parses that value. */
    static String of(final Path directory) {
        final String path = directory.toString();
        return isForAShell(path, Platform.CURRENT) ? asItStands(path) : path;
    }

    static boolean isForAShell(final String path, final Platform platform) {
        final String root = platform.rootOf(path);
        final String rest = path.substring(root.length());
        return !rest.startsWith("./")
                && FOR_A_SHELL.matcher(root.isEmpty() ? rest : "/" + rest).find();
    }

    /** Returns the same path with {@code ./} after its root. {@link #directory} takes such a text literally. */
    private static String asItStands(final String path) {
        final String root = Platform.CURRENT.rootOf(path);
        return root + "./" + path.substring(root.length());
    }

    static String unquoted(final String value) {
        final int last = value.length() - 1;
        final boolean isQuoted =
                last > 0 && value.charAt(0) == value.charAt(last) && "\"'".indexOf(value.charAt(0)) >= 0;
        return isQuoted ? value.substring(1, last).trim() : value;
    }

    /**
     * Parses the path of a directory. Rejects text that only a shell would expand, such as {@code ~} or a variable. The settings are not
     * expanded, so such text would be taken literally as a directory name.
     */
    static Path directory(final String key, final String value) {
        if (value.isEmpty()) {
            throw new IllegalArgumentException(
                    "setting is empty: " + key + "=; name a folder, or . for the working directory");
        }
        if (isForAShell(value, Platform.CURRENT)) {
            throw new IllegalArgumentException("not a plain path: " + key + "=" + value
                    + "; write the full path. Do not use quotes, '~', 'file:',"
                    + " variables, invisible characters or a trailing comment."
                    + (Platform.CURRENT.hasBackslashesInPaths()
                            ? " In a properties file, write each backslash twice, or use /."
                            : " Only Windows has drive letters.")
                    + " If an earlier start already created a folder with exactly this name, write "
                    + asItStands(value));
        }
        return PathText.parse(value);
    }

    static Path path(final String key, final String value) {
        return key.endsWith(".dir") ? directory(key, value) : PathText.parse(unquoted(value));
    }

    static int[] ids(final String key, final String value) {
        if (!ID_LIST.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "not a list of node ids: " + key + "=" + value + "; separate them with commas, as in 1,2,3");
        }
        return Stream.of(value.split(",", -1))
                .mapToInt(id -> id(key, id.trim()))
                .toArray();
    }

    /** Like {@link #ids}, but an empty text or a single 0 means an empty list. */
    static int[] optionalIds(final String key, final String value) {
        return value.isEmpty() || value.equals("0") ? new int[0] : ids(key, value);
    }

    /** Formats node ids as the value of a setting. {@link #ids} parses that value. */
    static String of(final int[] ids) {
        return Arrays.stream(ids).mapToObj(Integer::toString).collect(Collectors.joining(","));
    }

    /** Checks that a list contains only node ids, and each of them once. Returns a copy. */
    static int[] distinctIds(final String key, final int[] ids) {
        if (Arrays.stream(ids).filter(id -> id > 0).distinct().count() != ids.length) {
            throw new IllegalArgumentException("the list has a duplicate or invalid node id: " + key + "=" + of(ids)
                    + "; list each node only once; ids begin at 1");
        }
        return ids.clone();
    }

    static int id(final String key, final String value) {
        final long number = number(key, value);
        if (number != (int) number) {
            throw outOfRange(key, value, Integer.MAX_VALUE);
        }
        return (int) number;
    }

    static long number(final String key, final String value) {
        try {
            return Long.parseLong(value);
        } catch (final NumberFormatException e) {
            if (DIGITS.matcher(value).matches()) {
                throw outOfRange(key, value, Long.MAX_VALUE);
            }
            throw new IllegalArgumentException("setting is not a number: " + key + "=" + value
                    + "; write only digits; put any comment on a separate line");
        }
    }

    private static IllegalArgumentException outOfRange(final String key, final String value, final long most) {
        return new IllegalArgumentException("setting out of range: " + key + "=" + value + "; use 1 to " + most);
    }

    static <E extends Enum<E>> E oneOf(final Class<E> type, final String key, final String value) {
        for (final E constant : type.getEnumConstants()) {
            if (constant.name().equals(value.toUpperCase(Locale.ROOT))) {
                return constant;
            }
        }
        throw new IllegalArgumentException(
                "no such value: " + key + "=" + value + "; use one of " + Arrays.toString(type.getEnumConstants()));
    }
}

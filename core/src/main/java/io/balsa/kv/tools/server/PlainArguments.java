package io.balsa.kv.tools.server;

import io.balsa.disk.PathText;
import io.balsa.tools.ServerOptions;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * Reads the arguments with which scripts and service managers start a node: {@code --config FILE}, and then any number of
 * {@code --set KEY=VALUE}.
 *
 * <p>Picocli needs several hundred classes and a few proxies to read even these. So it gets only the other arguments, and all those whose
 * characters need decoding or could have a special meaning.
 */
final class PlainArguments {
    private static final String CHARACTER = "[ -~&&[^\"$?]]";
    private static final Pattern FILE = Pattern.compile("(?!-)" + CHARACTER + "+");
    private static final Pattern SETTING = Pattern.compile("[\\w.]+=" + CHARACTER + "+");

    private PlainArguments() {}

    static boolean matches(final String... arguments) {
        boolean isPlain = arguments.length > 0 && arguments.length % 2 == 0;
        for (int i = 0; isPlain && i < arguments.length; i += 2) {
            isPlain = arguments[i].equals(i == 0 ? "--config" : "--set")
                    && (i == 0 ? FILE : SETTING).matcher(arguments[i + 1]).matches();
        }
        return isPlain;
    }

    /**
     * Returns the settings of arguments that {@link #matches} has accepted.
     *
     * @throws IllegalArgumentException when the file cannot be read
     */
    static Properties settings(final String... arguments) {
        final Properties settings = ServerOptions.read(PathText.parse(arguments[1]));
        for (int i = 3; i < arguments.length; i += 2) {
            final String[] parts = arguments[i].split("=", 2);
            settings.setProperty(parts[0], parts[1]);
        }
        return settings;
    }
}

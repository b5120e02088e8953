package overgrpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** The state machine: a map. A command is a line {@code KEY=VALUE}, and a snapshot has one such line for each key. */
final class Store {
    private static final Pattern COMMAND = Pattern.compile("([^=\\s]{1,100})=(.{0,1000})");

    private final Map<String, String> values = new TreeMap<>();

    static boolean isCommand(final String line) {
        return COMMAND.matcher(line).matches();
    }

    /** Applies a command. It skips other text, because an exception for a committed entry would stop all nodes. */
    void apply(final String line) {
        final Matcher command = COMMAND.matcher(line);
        if (command.matches()) {
            values.put(command.group(1), command.group(2));
        }
    }

    byte[] snapshot() {
        final StringBuilder lines = new StringBuilder();
        values.forEach((key, value) -> lines.append(key + "=" + value + "\n"));
        return lines.toString().getBytes(UTF_8);
    }

    void load(final byte[] snapshot) {
        values.clear();
        new String(snapshot, UTF_8).lines().forEach(this::apply);
    }

    /** Returns a short text for comparing the content of two stores. */
    String summary() {
        final CRC32C crc = new CRC32C();
        crc.update(snapshot());
        return "keys=" + values.size() + " checksum=" + Long.toHexString(crc.getValue());
    }
}

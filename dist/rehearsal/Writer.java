import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.client.ClientConfig;
import io.balsa.kv.KvClient;

/**
 * Writes one new key after the other, until its process is ended. Prints each acknowledged key to standard output, and each failure to
 * standard error. Also works with the jar of the last release.
 *
 * <p>Arguments: the client addresses of the nodes, and the prefix of the keys.
 */
final class Writer {
    private static final long PAUSE_MS = 20;

    public static void main(final String[] arguments) throws InterruptedException {
        try (KvClient client =
                KvClient.connect(ClientConfig.builder().members(arguments[0]).build())) {
            for (long number = 0; ; number++) {
                final String key = arguments[1] + number;
                try {
                    client.put(key.getBytes(UTF_8), key.getBytes(UTF_8));
                    System.out.println(key);
                } catch (final RuntimeException e) {
                    System.err.println("failed: key=" + key + ", reason=" + e);
                }
                Thread.sleep(PAUSE_MS);
            }
        }
    }
}

package ranges;

import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.typed.TypedClient;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/**
 * Sends each request to the range of its key, and learns of new ranges from the answers. Any thread may use it.
 *
 * <p>A command goes to another range only after the answer {@link Range.Moved}. After a failure, Balsa repeats it in the same group, whose
 * session remembers the first answer. So the command is applied once, even if its key has moved in between.
 */
public final class RangeClient implements AutoCloseable {
    private final NavigableMap<String, Integer> groupByFirstKey =
            new ConcurrentSkipListMap<>(Map.of("", Range.FIRST_GROUP));
    private final GroupClient groups;

    /** Creates a client, which needs the address of at least one running host. */
    public RangeClient(final ClientConfig config) {
        groups = GroupClient.open(config);
    }

    /** Returns the value of a key; empty if it was never set. */
    public String get(final String key) {
        return send(key, range -> range.query(key));
    }

    /** Sets the value of a key. */
    public void put(final String key, final String value) {
        send(key, range -> range.command(new Range.Put(key, value)));
    }

    /** Sets the value of a key if it has the expected one, and returns whether it had. */
    public boolean swap(final String key, final String expected, final String value) {
        return send(key, range -> range.command(new Range.Swap(key, expected, value)))
                .equals(expected);
    }

    private String send(
            final String key, final Function<TypedClient<Range.Command, String, Range.Result>, Range.Result> request) {
        while (true) {
            final int groupId = groupByFirstKey.floorEntry(key).getValue();
            final Range.Result result = request.apply(new TypedClient<>(groups.group(groupId), Range.CODECS));
            if (!(result instanceof Range.Moved moved)) {
                return ((Range.Value) result).text();
            }
            groupByFirstKey.put(moved.firstKey(), moved.groupId());
        }
    }

    @Override
    public void close() {
        groups.close();
    }
}

package io.balsa.rocksdb.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.RocksStateMachine;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.rocksdb.StateReader;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.DirectBuffer;

/** Commands are "add KEY TEXT", which appends, and "split KEY CHILD". A query lists all keys. */
final class Notes extends RocksStateMachine {
    Notes(final SharedDatabase database, final int groupId) {
        super(database, groupId);
    }

    @Override
    protected void apply(final CommittedCommand command, final Batch batch, final ResponseWriter response) {
        final String[] words = command.buffer()
                .getStringWithoutLengthUtf8(command.offset(), command.length())
                .split(" ", -1);
        final byte[] key = words[1].getBytes(UTF_8);
        if (words[0].equals("split")) {
            batch.split(Integer.parseInt(words[2]), key, null, List.of());
        } else {
            final byte[] old = batch.get(key);
            batch.put(key, ((old == null ? "" : new String(old, UTF_8)) + words[2]).getBytes(UTF_8));
        }
    }

    @Override
    protected void query(
            final DirectBuffer query,
            final int offset,
            final int length,
            final StateReader state,
            final ResponseWriter response) {
        final Map<String, String> all = new TreeMap<>();
        state.scan(new byte[0], null, 1_000)
                .forEach(row -> all.put(new String(row.getKey(), UTF_8), new String(row.getValue(), UTF_8)));
        response.length(response.buffer().putStringWithoutLengthUtf8(0, all.toString()));
    }
}

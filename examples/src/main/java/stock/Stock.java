package stock;

import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.StateReader;
import io.balsa.rocksdb.TypedRocksStateMachine;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.codecs.JacksonCodec;
import java.util.List;

/** Counts the available pieces of each article. A query names an article. */
public final class Stock extends TypedRocksStateMachine<Stock.Command, String, Long> implements TimedStateMachine {
    /** Changes the stock. */
    public sealed interface Command {}

    /** Adds pieces. The result is the number of available pieces. */
    public record Deliver(String article, long pieces) implements Command {}

    /** Holds one piece of each article for some time, or none at all. The result is the id of the hold. */
    public record Hold(List<String> articles, int forMs) implements Command {}

    /** Buys the pieces of a hold. The result is their number. */
    public record Buy(long holdId) implements Command {}

    /** The codecs that both the nodes and their clients use. */
    public static final Codecs<Command, String, Long> CODECS =
            new Codecs<>(JacksonCodec.of(Command.class), Codec.STRING, Codec.LONG);

    private static final Codec<Hold> HOLD = JacksonCodec.of(Hold.class);

    @Override
    public Codecs<Command, String, Long> codecs() {
        return CODECS;
    }

    @Override
    protected Long apply(final Command command, final CommittedCommand entry, final Batch batch) {
        if (command instanceof Deliver deliver) {
            return add(deliver.article(), deliver.pieces(), batch);
        }
        if (command instanceof Hold hold) {
            // If one article is sold out, the rejection also undoes the changes to the others.
            hold.articles().forEach(article -> add(article, -1, batch));
            batch.put(key("hold", entry.index()), HOLD.encode(hold));
            batch.schedule(entry.index(), entry.timeMs() + hold.forMs());
            return entry.index();
        }
        return (long) end(((Buy) command).holdId(), batch).articles().size();
    }

    @Override
    protected void onTimer(final long holdId, final long expiryMs, final Batch batch) {
        end(holdId, batch).articles().forEach(article -> add(article, 1, batch));
    }

    @Override
    protected Long query(final String article, final StateReader state) {
        final byte[] pieces = state.get(key("article", article));
        return pieces == null ? 0 : Codec.LONG.decode(pieces);
    }

    private long add(final String article, final long pieces, final Batch batch) {
        final long available = Math.addExact(query(article, batch), pieces);
        if (available < 0) {
            throw new CommandRejectedException("sold out: " + article);
        }
        batch.put(key("article", article), Codec.LONG.encode(available));
        return available;
    }

    private static Hold end(final long holdId, final Batch batch) {
        final byte[] hold = batch.get(key("hold", holdId));
        if (hold == null) {
            throw new CommandRejectedException("no such hold: " + holdId);
        }
        batch.delete(key("hold", holdId));
        batch.cancel(holdId);
        return HOLD.decode(hold);
    }

    private static byte[] key(final String kind, final Object id) {
        return Codec.STRING.encode(kind + "/" + id);
    }
}

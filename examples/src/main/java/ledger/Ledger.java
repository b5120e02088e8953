package ledger;

import com.fasterxml.jackson.core.type.TypeReference;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import io.balsa.typed.codecs.JacksonCodec;
import java.util.TreeMap;

/** Accounts and their balances. Commands change the accounts. A query is the name of an account, and a result is a balance. */
public final class Ledger implements TypedStateMachine<Ledger.Command, String, Long> {
    /** Changes the ledger. */
    public sealed interface Command {}

    /** Opens an account with a first deposit. */
    public record Open(String account, long amount) implements Command {}

    /** Moves money to another account. Results in the new balance of the payer. */
    public record Transfer(String from, String to, long amount) implements Command {}

    /** The codecs that both the nodes and their clients use. */
    public static final Codecs<Command, String, Long> CODECS =
            new Codecs<>(JacksonCodec.of(Command.class), Codec.STRING, Codec.LONG);

    private static final Codec<TreeMap<String, Long>> STATE = JacksonCodec.of(new TypeReference<>() {});

    private TreeMap<String, Long> balances = new TreeMap<>();

    @Override
    public Codecs<Command, String, Long> codecs() {
        return CODECS;
    }

    @Override
    public Long apply(final Command command, final CommittedCommand entry) {
        return command instanceof Open open ? open(open) : transfer((Transfer) command);
    }

    @Override
    public Long query(final String account) {
        final Long balance = balances.get(account);
        require(balance != null, "no such account: " + account);
        return balance;
    }

    @Override
    public byte[] save() {
        return STATE.encode(balances);
    }

    @Override
    public void load(final byte[] state) {
        balances = STATE.decode(state);
    }

    private long open(final Open open) {
        require(open.amount() >= 0, "a deposit cannot be negative: " + open.amount());
        require(!balances.containsKey(open.account()), "account exists: " + open.account());
        balances.put(open.account(), open.amount());
        return open.amount();
    }

    private long transfer(final Transfer transfer) {
        require(transfer.amount() > 0, "an amount must be positive: " + transfer.amount());
        require(!transfer.from().equals(transfer.to()), "both accounts are the same: " + transfer.from());
        final long left = query(transfer.from()) - transfer.amount();
        final long received = Math.addExact(query(transfer.to()), transfer.amount());
        require(left >= 0, "not enough money: " + transfer.from() + " has " + query(transfer.from()));
        // Nothing is changed before this line, so a command has its whole effect or none.
        balances.put(transfer.from(), left);
        balances.put(transfer.to(), received);
        return left;
    }

    private static void require(final boolean condition, final String reason) {
        if (!condition) {
            throw new CommandRejectedException(reason);
        }
    }
}

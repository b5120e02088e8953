package io.balsa.kv.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvClient;
import io.balsa.kv.KvCompare;
import io.balsa.kv.KvDelete;
import io.balsa.kv.KvOperation;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvResult;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvTxnResult;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code scripts/cluster txn}: executes several operations together, depending on conditions. */
@Command(
        name = "txn",
        description = {
            "Execute several operations together: all of them or none. Conditions come first:",
            "  if KEY VALUE       the key has this value",
            "  missing KEY        there is no such key",
            "  put KEY VALUE, delete KEY, delete-all PREFIX, get KEY",
            "  else               the operations after it are executed if a condition does not hold",
            "Example: txn if city Lisbon put city Porto delete draft else get city",
            "The exit code is 1 if a condition did not hold."
        })
final class TxnCommand implements Callable<Integer> {
    @Mixin
    private final StoreOption store;

    private final PrintStream out;

    @Parameters(arity = "1..*", paramLabel = "WORD", description = "Conditions and operations.")
    private List<String> words = List.of();

    TxnCommand(final StoreClients clients, final PrintStream out) {
        store = new StoreOption(clients);
        this.out = out;
    }

    @Override
    public Integer call() {
        final KvTxn transaction = parse(new ArrayDeque<>(words));
        try (KvClient client = store.connect()) {
            final KvTxnResult result = client.transact(transaction);
            for (final KvResult part : result.results()) {
                ((KvRecords) part).records().forEach(record -> RecordLine.print(out, "", record.key(), record.value()));
            }
            out.println((result.isThen() ? "OK" : "a condition does not hold:") + " revision=" + result.revision());
            return result.isThen() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
        }
    }

    private static KvTxn parse(final Queue<String> words) {
        final KvTxn transaction = KvTxn.create();
        boolean isElse = false;
        boolean areConditionsOver = false;
        while (!words.isEmpty()) {
            final String verb = words.remove();
            final boolean isCondition = verb.equals("if") || verb.equals("missing");
            if (isCondition && areConditionsOver) {
                throw new IllegalArgumentException("a condition follows an operation or else: " + verb
                        + "; write all conditions first, because they decide about the whole transaction");
            }
            if (isElse && verb.equals("else")) {
                throw new IllegalArgumentException("else is given twice; a transaction has only two branches");
            }
            areConditionsOver = !isCondition;
            switch (verb) {
                case "if" -> {
                    final KvRange key = KvRange.key(nextKey(words, verb));
                    transaction.when(KvCompare.value(key, KvCompare.Relation.EQUAL, bytes(next(words, verb))));
                }
                case "missing" -> transaction.when(KvCompare.isMissing(bytes(nextKey(words, verb))));
                case "else" -> isElse = true;
                default -> {
                    final KvOperation operation = operation(verb, words);
                    if (isElse) {
                        transaction.orElse(operation);
                    } else {
                        transaction.then(operation);
                    }
                }
            }
        }
        return transaction;
    }

    private static KvOperation operation(final String verb, final Queue<String> words) {
        return switch (verb) {
            case "put" -> {
                final byte[] key = bytes(nextKey(words, verb));
                yield KvPut.of(key, bytes(next(words, verb)));
            }
            case "delete" -> KvDelete.of(KvRange.key(nextKey(words, verb)));
            case "delete-all" -> KvDelete.of(KvRange.prefix(next(words, verb)));
            case "get" -> KvRead.of(KvRange.key(nextKey(words, verb)));
            default ->
                throw new IllegalArgumentException(
                        "unknown word: " + verb + "; use if, missing, put, delete, delete-all, get or else");
        };
    }

    private static String nextKey(final Queue<String> words, final String verb) {
        final String key = next(words, verb);
        if (key.isEmpty()) {
            throw new IllegalArgumentException("the key is empty after: " + verb + "; use 1 byte or more");
        }
        return key;
    }

    private static String next(final Queue<String> words, final String verb) {
        final String word = words.poll();
        if (word == null) {
            throw new IllegalArgumentException("words are missing after: " + verb + "; see cluster txn --help");
        }
        return word;
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(UTF_8);
    }
}

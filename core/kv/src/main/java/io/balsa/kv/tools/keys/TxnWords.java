package io.balsa.kv.tools.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvCompare;
import io.balsa.kv.KvDelete;
import io.balsa.kv.KvOperation;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvTxn;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Reads a transaction from the command-line arguments of {@link TxnCommand}. */
final class TxnWords {
    private final Queue<String> words;
    private final boolean mayDeleteAll;

    private TxnWords(final List<String> words, final boolean mayDeleteAll) {
        this.words = new ArrayDeque<>(words);
        this.mayDeleteAll = mayDeleteAll;
    }

    /**
     * @param mayDeleteAll whether a deletion may have an empty prefix or start
     * @throws IllegalArgumentException when the words do not form a transaction
     */
    static KvTxn parse(final List<String> words, final boolean mayDeleteAll) {
        return new TxnWords(words, mayDeleteAll).transaction(0);
    }

    /** @param depth number of enclosing transactions */
    private KvTxn transaction(final int depth) {
        final KvTxn transaction = KvTxn.create();
        boolean isElse = false;
        boolean areConditionsOver = false;
        while (!words.isEmpty()) {
            final String verb = words.remove();
            if (depth > 0 && verb.equals("end")) {
                return transaction;
            }
            final KvCompare condition = condition(verb);
            if (condition != null && areConditionsOver) {
                throw new IllegalArgumentException("a condition follows an operation or the word 'else': " + verb
                        + "; write all conditions first, because they apply to the whole transaction");
            }
            areConditionsOver = condition == null;
            if (condition != null) {
                transaction.when(condition);
            } else if (verb.equals("else")) {
                if (isElse) {
                    throw new IllegalArgumentException(
                            "the word 'else' is given twice; a transaction has only two branches");
                }
                isElse = true;
            } else if (isElse) {
                transaction.orElse(operation(verb, depth));
            } else {
                transaction.then(operation(verb, depth));
            }
        }
        if (depth > 0) {
            throw new IllegalArgumentException("a nested transaction is not closed; write 'end' after its operations");
        }
        return transaction;
    }

    /** Returns null if the word does not begin a condition. */
    private @Nullable KvCompare condition(final String verb) {
        return switch (verb) {
            case "if" -> KvCompare.value(KvRange.key(key(verb)), KvCompare.Relation.EQUAL, bytes(verb));
            case "exists" -> KvCompare.exists(key(verb));
            case "missing" -> KvCompare.isMissing(key(verb));
            case "changed" -> KvCompare.unchanged(key(verb), revision(verb));
            case "created" ->
                KvCompare.number(
                        KvRange.key(key(verb)),
                        KvCompare.Property.CREATE_REVISION,
                        KvCompare.Relation.EQUAL,
                        revision(verb));
            default -> null;
        };
    }

    private KvOperation operation(final String verb, final int depth) {
        return switch (verb) {
            case "put" -> KvPut.of(key(verb), bytes(verb));
            case "delete" -> KvDelete.of(KvRange.key(key(verb)));
            case "delete-all" -> KvDelete.of(KvRange.prefix(lowerBound(verb)));
            case "delete-range" -> KvDelete.of(RangeOption.between(lowerBound(verb), next(verb)));
            case "get" -> KvRead.of(KvRange.key(key(verb)));
            case "begin" -> nested(depth + 1);
            default ->
                throw new IllegalArgumentException("unknown word: " + verb + "; use if, exists, missing, changed,"
                        + " created, put, delete, delete-all, delete-range, get, else, or begin and end");
        };
    }

    private KvTxn nested(final int depth) {
        if (depth >= KvTxn.MAX_DEPTH) {
            throw new IllegalArgumentException(
                    "too many nested transactions; use at most " + KvTxn.MAX_DEPTH + " levels");
        }
        return transaction(depth);
    }

    private long revision(final String verb) {
        final String word = next(verb);
        if (!word.matches("[1-9][0-9]{0,17}")) {
            throw new IllegalArgumentException(
                    "not a revision: " + word + "; '" + verb + "' needs a number that 'scan --revisions' prints");
        }
        return Long.parseLong(word);
    }

    private byte[] key(final String verb) {
        final byte[] key = bytes(verb);
        if (key.length == 0) {
            throw new IllegalArgumentException("the key is empty in '" + verb + "'; a key needs at least 1 byte");
        }
        return key;
    }

    /** Returns the prefix or the start of a deletion. An empty one is most likely a variable that a script has not set. */
    private String lowerBound(final String verb) {
        final String bound = next(verb);
        if (bound.isEmpty() && !mayDeleteAll) {
            throw new IllegalArgumentException("an empty prefix or start may select all keys: operation=" + verb
                    + "; name the keys, or add --all if you mean that");
        }
        return bound;
    }

    private byte[] bytes(final String verb) {
        return next(verb).getBytes(UTF_8);
    }

    private String next(final String verb) {
        final String word = words.poll();
        if (word == null) {
            throw new IllegalArgumentException("too few arguments for '" + verb + "'; see cluster txn --help");
        }
        return word;
    }
}

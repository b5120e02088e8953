package io.balsa.kv.tools.keys;

import io.balsa.client.ClientException;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvException;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvResult;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvTxnResult;
import io.balsa.tools.CommandLines;
import io.balsa.tools.RecordLine;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code scripts/cluster txn}: executes several operations together, depending on conditions. */
@Command(
        name = "txn",
        description = {
            "Execute several operations together: all of them or none. Conditions come first:",
            "  if KEY VALUE            the key has this value",
            "  exists KEY, missing KEY",
            "  changed KEY REVISION    its last change was at this revision",
            "  created KEY REVISION    it was created at this revision",
            "Operations:",
            "  put KEY VALUE, get KEY",
            "  delete KEY, delete-all PREFIX, delete-range START END",
            "  begin ... end           a nested transaction with its own conditions",
            "  else                    the following operations run if a condition fails",
            "Example: txn if city Lisbon put city Porto delete draft else get city",
            "The exit code is 1 if a condition did not hold."
        })
public final class TxnCommand implements Callable<Integer> {
    @Mixin
    private final StoreOption store;

    private final PrintStream out;

    @Spec
    private CommandSpec spec;

    @Parameters(arity = "1..*", paramLabel = "WORD", description = "Conditions and operations.")
    private List<String> words = List.of();

    @Option(names = "--all", description = "Allow an empty PREFIX or START, which may delete all keys.")
    private boolean mayDeleteAll;

    public TxnCommand(final StoreClients clients, final PrintStream out) {
        store = new StoreOption(clients);
        this.out = out;
    }

    @Override
    public Integer call() {
        final KvTxn transaction = TxnWords.parse(words, mayDeleteAll);
        try (KvClient client = store.connect()) {
            final KvTxnResult result = client.transact(transaction);
            final boolean isPrinted = tryPrint(client, transaction, result);
            out.println((result.isThen() ? "OK" : "a condition does not hold:") + " revision=" + result.revision());
            if (!result.isThen()) {
                return CommandLine.ExitCode.SOFTWARE;
            }
            return isPrinted ? CommandLine.ExitCode.OK : CommandLines.OUTPUT_LOST;
        }
    }

    /** Prints the records. Returns false if some records did not fit into the response and cannot be read later. */
    private boolean tryPrint(final KvClient client, final KvTxn transaction, final KvTxnResult result) {
        try {
            print(client.complete(transaction, result));
            return true;
        } catch (final KvException | ClientException e) {
            spec.commandLine()
                    .getErr()
                    .println("the transaction was executed, but its results cannot be read: " + e.getMessage());
            return false;
        }
    }

    private void print(final KvResult result) {
        if (result instanceof KvTxnResult nested) {
            nested.results().forEach(this::print);
        } else {
            ((KvRecords) result).records().forEach(record -> RecordLine.print(out, "", record.key(), record.value()));
        }
    }
}

package io.balsa.kv.tools.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.codec.PrintableText;
import io.balsa.kv.machine.KvAudit;
import io.balsa.statemachine.StateMachine;
import io.balsa.tools.data.BundledService;
import io.balsa.tools.data.Json;
import java.io.PrintStream;
import java.time.Instant;
import java.util.Locale;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Prints each change of a key and the user who made it, oldest change first.
 *
 * <p>Threading: one owner.
 */
final class KeyChanges implements BundledService.ChangePrinter {
    private static final String ROW = "%12s  %-24s  %-6s  %-16s  %-11s  %s";

    private final PrintStream out;
    private final boolean asJson;
    private long printed;

    KeyChanges(final PrintStream out, final boolean asJson) {
        this.out = out;
        this.asJson = asJson;
    }

    @Override
    public @Nullable String print(final String key, final ToLongFunction<StateMachine> replay, final String setting) {
        final KvAudit audit = new KvAudit(key.getBytes(UTF_8), this::print);
        final long baseIndex = replay.applyAsLong(audit);
        if (baseIndex == 0) {
            return printed == 0 ? "no entry of the log has changed this key" : null;
        }
        return "changes up to index " + baseIndex + " are only in a snapshot, which does not record who made them"
                + (audit.indexInSnapshot() < 0
                        ? ""
                        : "; in that snapshot, this key was last changed at index " + audit.indexInSnapshot())
                + "; to keep a longer log, increase " + setting;
    }

    private void print(final KvAudit.Change change) {
        final String time = change.timeMs() == 0
                ? null
                : Instant.ofEpochMilli(change.timeMs()).toString();
        final String kind = change.isDelete() ? "delete" : "put";
        final String proof = change.proof().name().toLowerCase(Locale.ROOT);
        final boolean isCommand = change.proof() != KvAudit.Proof.EXPIRY;
        if (asJson) {
            out.println(Json.line(Json.object()
                    .put("index", isCommand ? Long.valueOf(change.index()) : null)
                    .put("time", time)
                    .put("change", kind)
                    .put("user", change.user().isEmpty() ? null : change.user())
                    .put("by", proof)
                    .put("session", isCommand ? Long.valueOf(change.sessionId()) : null)
                    .put("request", change.request())));
        } else {
            if (printed == 0) {
                out.println(String.format(ROW, "index", "time", "change", "user", "by", "request"));
            }
            out.println(String.format(
                            ROW,
                            isCommand ? change.index() : "-",
                            time == null ? "-" : time,
                            kind,
                            change.user().isEmpty() ? "-" : PrintableText.name(change.user()),
                            proof,
                            change.request())
                    .stripTrailing());
        }
        printed++;
    }
}

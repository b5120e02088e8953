package io.balsa.typed;

import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import java.util.Locale;

/** A text that grows. Its newer build can also write in capitals, if the command ends with "!". */
final class Notebook implements TypedStateMachine<String, String, String> {
    static final Codecs<String, String, String> FIRST = new Codecs<>(Codec.STRING, Codec.STRING, Codec.STRING);
    static final Codecs<String, String, String> SECOND = FIRST.needing(line -> line.endsWith("!") ? 1 : 0);

    private final int version;
    private String text = "";

    Notebook(final int version) {
        this.version = version;
    }

    @Override
    public int commandVersion() {
        return version;
    }

    @Override
    public Codecs<String, String, String> codecs() {
        return version == 0 ? FIRST : SECOND;
    }

    @Override
    public String apply(final String line, final CommittedCommand entry) {
        if (line.isEmpty()) {
            throw new CommandRejectedException("nothing to write");
        }
        final boolean isLoud = version > 0 && line.endsWith("!");
        text += isLoud ? line.toUpperCase(Locale.ROOT) : line;
        return entry.index() + ": " + text;
    }

    @Override
    public String query(final String part) {
        if (!text.contains(part)) {
            throw new CommandRejectedException("not in the notebook");
        }
        return text;
    }

    @Override
    public byte[] save() {
        return Codec.STRING.encode(text);
    }

    @Override
    public void load(final byte[] state) {
        text = Codec.STRING.decode(state);
    }
}

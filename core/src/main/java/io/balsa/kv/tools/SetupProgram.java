package io.balsa.kv.tools;

import io.balsa.tools.CommandLines;
import io.balsa.tools.setup.SetupCommand;

/** The program of {@code scripts/setup}. */
public final class SetupProgram {
    private SetupProgram() {}

    /** Exits with a code of {@link CommandLines}. */
    public static void main(final String[] arguments) {
        System.exit(CommandLines.run(CommandLines.of(new SetupCommand(System.out)), System.out, arguments));
    }
}

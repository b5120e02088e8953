package io.balsa.kv.tools.server;

import io.balsa.tools.CommandLines;
import io.balsa.tools.setup.SetupCommand;
import io.balsa.tools.setup.Store;

/** The program of {@code balsa setup}. */
public final class SetupProgram {
    private SetupProgram() {}

    /** Exits with a code of {@link CommandLines}. */
    public static void main(final String[] arguments) {
        final SetupCommand command = new SetupCommand(System.out, Store.KEY_VALUE, ServerProgram::checkSettings);
        System.exit(CommandLines.run(CommandLines.of(command), System.out, arguments));
    }
}

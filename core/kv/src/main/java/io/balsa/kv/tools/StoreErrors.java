package io.balsa.kv.tools;

import io.balsa.kv.KvException;
import io.balsa.kv.KvStatus;
import io.balsa.tools.ClusterException;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;

/** Makes a program report a rejection by the store like any other failure: in one line, and with exit code 1. */
public final class StoreErrors {
    private StoreErrors() {}

    /** Changes the command line, and returns it. */
    public static CommandLine reportedBy(final CommandLine commandLine) {
        final IExecutionExceptionHandler others = commandLine.getExecutionExceptionHandler();
        return commandLine.setExecutionExceptionHandler((error, command, arguments) -> others.handleExecutionException(
                error instanceof KvException rejection ? failure(rejection) : error, command, arguments));
    }

    private static ClusterException failure(final KvException rejection) {
        final boolean lacksUser = rejection.status() == KvStatus.USER_REQUIRED;
        return new ClusterException(
                rejection.getMessage() + (lacksUser ? ", or add --user NAME:PASSWORD to the command" : ""), rejection);
    }
}

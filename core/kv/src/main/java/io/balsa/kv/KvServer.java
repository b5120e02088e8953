package io.balsa.kv;

import java.util.concurrent.Callable;

/** Main class of a process that runs one node of the key-value store. {@code --help} shows its options. */
public final class KvServer implements Callable<Integer> {
    /** System property: the id of a parent process. The node shuts down when that process ends, even if it was killed. */
    public static final String PARENT_PROPERTY = "balsa.parent.pid";

    private final String[] arguments;

    private KvServer(final String... arguments) {
        this.arguments = arguments;
    }

    /** Runs the node until it stops, then exits the JVM. */
    public static void main(final String[] arguments) {
        System.exit(new KvServer(arguments).call());
    }

    /** Runs the node until it stops, and returns the exit code. */
    @Override
    public Integer call() {
        return Programs.run("io.balsa.kv.tools.server.ServerProgram", arguments);
    }
}

package io.balsa.monitoring;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tells whether the JVM is running its shutdown hooks. This class is internal.
 *
 * <p>Threading: any thread.
 */
public final class JvmExit {
    private JvmExit() {}

    /** Returns whether the shutdown hooks have started, for any reason. */
    public static boolean hasBegun() {
        try {
            // This thread is no hook that waits for its start, so nothing is removed.
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (final IllegalStateException e) {
            return true;
        }
    }

    /** Returns the threads that have called {@link System#exit}. That call never returns, and waits for the shutdown hooks. */
    public static List<Thread> callers() {
        return !hasBegun()
                ? List.of()
                : Thread.getAllStackTraces().entrySet().stream()
                        .filter(stack -> Stream.of(stack.getValue()).anyMatch(JvmExit::isExit))
                        .map(Map.Entry::getKey)
                        .toList();
    }

    private static boolean isExit(final StackTraceElement frame) {
        return frame.getClassName().equals(Runtime.class.getName())
                && frame.getMethodName().equals("exit");
    }
}

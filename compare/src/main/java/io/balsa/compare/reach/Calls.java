package io.balsa.compare.reach;

import java.lang.instrument.Instrumentation;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;

/**
 * The agent of a trial run, and its counters. This class is on the boot class path, so that the code of every class loader can call it.
 *
 * <p>Threading: any thread counts, without synchronization. A lost update leaves a counter above zero.
 */
public final class Calls {
    /** The number of methods that can be counted. */
    public static final int CAPACITY = 1 << 19;

    /** The calls of each method while JMH's clock runs. */
    public static final long[] TIMED = new long[CAPACITY];

    /** All other calls. */
    public static final long[] UNTIMED = new long[CAPACITY];

    private static long[] current = UNTIMED;
    private static int loops;
    private static long timedNs;

    private Calls() {}

    /**
     * Starts the {@link Tracer} in a class loader of its own, because the project may use another version of ASM.
     *
     * @param arguments URLs, separated by spaces: the trace, the helpers of the fork, and the class path of the tracer
     */
    public static void premain(final String arguments, final Instrumentation instrumentation) throws Exception {
        final String[] words = arguments.split(" ", -1);
        final URL[] classPath = new URL[words.length - 2];
        for (int i = 0; i < classPath.length; i++) {
            classPath[i] = URI.create(words[i + 2]).toURL();
        }
        new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())
                .loadClass(Calls.class.getPackageName() + ".Tracer")
                .getMethod("start", Instrumentation.class, URI.class, URI.class)
                .invoke(null, instrumentation, URI.create(words[0]), URI.create(words[1]));
    }

    /** Counts a call. */
    public static void count(final int method) {
        current[method]++;
    }

    /** Notes that a thread enters JMH's measuring loop. */
    public static synchronized void enterLoop() {
        if (loops++ == 0) {
            timedNs -= System.nanoTime();
            current = TIMED;
        }
    }

    /** Notes that a thread leaves that loop. */
    public static synchronized void leaveLoop() {
        if (--loops == 0) {
            timedNs += System.nanoTime();
            current = UNTIMED;
        }
    }

    /** Returns the time in which calls were timed. */
    public static synchronized long timedNs() {
        return timedNs;
    }
}

package io.balsa.compare.fork;

/**
 * Recognises threads by the 15 bytes that Linux keeps of a name. Up to JDK 25 these are the first 15. From JDK 26 on, they are the first
 * seven, two dots and the last six.
 */
final class ThreadNames {
    /** Text that appears in the full name of every thread that runs the benchmark. */
    static final String WORKER = "-jmh-worker-";

    private static final int HEAD = 7;
    private static final String GAP = "..";

    private ThreadNames() {}

    static boolean isCompiler(final String name) {
        return name.startsWith("C1 Comp")
                || name.startsWith("C2 Comp")
                || name.startsWith("JVMCI")
                || name.startsWith("JIT Com");
    }

    /** Returns whether a thread runs a benchmark. Its full name is that of the benchmark, {@link #WORKER} and a number. */
    static boolean isWorker(final String name, final String benchmark) {
        if (!name.startsWith(GAP, HEAD)) {
            return name.contains(WORKER) || benchmark.concat(WORKER).startsWith(name);
        }
        int end = name.length();
        while (Character.isDigit(name.charAt(end - 1))) {
            end--;
        }
        return benchmark.concat(WORKER).startsWith(name.substring(0, HEAD))
                && WORKER.endsWith(name.substring(HEAD + GAP.length(), end));
    }
}

package io.balsa.bench.profiling;

import io.balsa.bench.probe.Warmup;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.Stacks;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says in a few lines what a flame graph shows. */
public final class FlameSummary {
    private static final int METHODS = 10;
    private static final Pattern COMPILER = Pattern.compile("CompileBroker::|Compile::|Compilation::|C[12] Compiler");
    private static final Pattern COLLECTOR =
            Pattern.compile("(GangWorker|WorkerThread|ConcurrentGCThread)::|VM_(G1|Z|Shenandoah|\\w*(GC|Collect))");
    /** The profiler's mark for the kind of a frame, such as inlined or interpreted. */
    private static final Pattern KIND = Pattern.compile("_\\[\\w]$");
    /** Without access to the kernel's stacks, a sample in the kernel ends in the C library's function for the system call. */
    private static final Pattern KERNEL = Pattern.compile(
            ".*_\\[k]|_*(GI_+)?(libc_|internal_)?(p?(read|write)v?(64)?|(send|recv)(to|from|msg)?|epoll_\\w+|poll"
                    + "|kevent|f?(data)?sync|msync|m(un)?map(64)?|madvise|fcntl|futex\\w*|pthread_cond_\\w+|psynch_\\w+|sched_yield|syscall\\w*|eventfd_\\w+)");

    /** Without debug symbols, an inner function of the C library has the name of its file. It may make a system call, or only copy memory. */
    private static final Pattern UNNAMED = Pattern.compile("(.*/)?(libc|libpthread|ld-musl)[.-].*");

    private static final String IN_LIBRARY = "C library or kernel";

    private FlameSummary() {}

    /** Returns the JIT compiler's share of the samples, from 0 to 1. */
    public static double compilerShare(final Stacks stacks) {
        return stacks.having(COMPILER.asPredicate()).total() / (double) Math.max(1, stacks.total());
    }

    /** Returns a warning if the compiler's share proves cold code, or is unknown. Otherwise the list is empty. */
    public static List<String> coldness(final @Nullable Double compilerShare, final String advice) {
        if (compilerShare == null) {
            return List.of("the code may be cold: only Linux reports the time of the JIT compiler");
        }
        return Warmup.isCold(compilerShare)
                ? List.of("COLD CODE: the JIT compiler used " + percent(compilerShare) + " of the processor time; "
                        + advice)
                : List.of();
    }

    /** Removes the class that ends each stack of an allocation or a lock. It is no method, and may have the mark of the kernel. */
    private static Stacks code(final Stacks stacks, final ProfileEvent event) {
        return event == ProfileEvent.ALLOC || event == ProfileEvent.LOCK
                ? stacks.renamed(stack -> stack.replaceFirst(";[^;]*$", ""))
                : stacks;
    }

    /**
     * Returns the shares of the parts of a process, and the methods with the most samples of their own. Each sample counts for one part.
     * Without samples, the text is empty.
     *
     * @param service class of the state machine; empty for the store
     */
    public static String of(
            final String title,
            final Stacks samples,
            final ProfileEvent event,
            final String service,
            final List<String> warnings) {
        if (samples.total() == 0) {
            return "";
        }
        final Stacks stacks = code(samples, event);
        final Pattern machine = Pattern.compile("StateMachine[.$]"
                + (service.isEmpty() ? "" : "|" + Pattern.quote(service.replace('.', '/')) + "[.$]"));
        final Map<String, Double> parts = shares(stacks.renamed(stack -> partOf(stack, machine)));
        final StringBuilder text =
                new StringBuilder(Stream.of("kernel", "state machine", "Balsa", "JIT compiler", IN_LIBRARY, "other")
                        .filter(part -> !part.equals(IN_LIBRARY) || parts.containsKey(part))
                        .map(part -> part + " " + percent(parts.getOrDefault(part, 0.0)))
                        .collect(Collectors.joining(", ", title + ": ", "\n")));
        warnings.forEach(warning -> text.append("    ").append(warning).append('\n'));
        final Map<String, Double> methods = shares(stacks.renamed(FlameSummary::methodOf));
        largest(methods, 1)
                .forEach(method -> text.append("%10s  %s\n".formatted(percent(method.getValue()), method.getKey())));
        return text.toString();
    }

    /** Returns the methods whose own share has grown most from the old build to the new one, and those whose share has shrunk most. */
    public static String difference(final Stacks stacksA, final Stacks stacksB, final ProfileEvent event) {
        final Map<String, Double> before = shares(code(stacksA, event).renamed(FlameSummary::methodOf));
        final Map<String, Double> after = shares(code(stacksB, event).renamed(FlameSummary::methodOf));
        final Map<String, Double> changes = new TreeMap<>(after);
        before.forEach((method, share) -> changes.merge(method, -share, Double::sum));
        final StringBuilder text = new StringBuilder();
        for (final int sign : new int[] {1, -1}) {
            text.append(sign > 0 ? "gained" : "lost")
                    .append(" most, as a share of all samples of the old and of the new build:\n");
            largest(changes, sign)
                    .map(Map.Entry::getKey)
                    .forEach(method -> text.append("%10s -> %6s  %s\n"
                            .formatted(
                                    percent(before.getOrDefault(method, 0.0)),
                                    percent(after.getOrDefault(method, 0.0)),
                                    method)));
        }
        return text.toString();
    }

    private static Stream<Map.Entry<String, Double>> largest(final Map<String, Double> values, final int sign) {
        return values.entrySet().stream()
                .filter(entry -> sign * entry.getValue() > 0)
                .sorted(Comparator.comparingDouble(entry -> -sign * entry.getValue()))
                .limit(METHODS);
    }

    private static String partOf(final String stack, final Pattern machine) {
        final String[] frames = stack.split(";", -1);
        int named = frames.length - 1;
        while (named > 0 && UNNAMED.matcher(frames[named]).matches()) {
            named--;
        }
        if (COMPILER.matcher(stack).find()) {
            return "JIT compiler";
        } else if (KERNEL.matcher(frames[named]).matches()) {
            return "kernel";
        } else if (UNNAMED.matcher(frames[frames.length - 1]).matches()) {
            return IN_LIBRARY;
        } else if (machine.matcher(stack).find()) {
            return "state machine";
        }
        return stack.contains("io/balsa/") ? "Balsa" : "other";
    }

    /** Returns the innermost Java method, which also answers for the native code that it calls. */
    private static String methodOf(final String stack) {
        final String[] frames = stack.split(";", -1);
        for (int i = frames.length - 1; i >= 0; i--) {
            if (frames[i].matches("\\w+/\\S+|.*_\\[[ij01]]")) {
                return KIND.matcher(frames[i]).replaceFirst("").replace('/', '.');
            }
        }
        if (COMPILER.matcher(stack).find()) {
            return "(JIT compiler)";
        }
        return COLLECTOR.matcher(stack).find() ? "(garbage collector)" : "(threads of the JVM)";
    }

    private static Map<String, Double> shares(final Stacks stacks) {
        final double total = (double) stacks.total();
        final Map<String, Double> shares = new TreeMap<>();
        stacks.weights().forEach((name, weight) -> shares.put(name, weight / total));
        return shares;
    }

    private static String percent(final double share) {
        return String.format(Locale.ROOT, "%.1f%%", 100 * share);
    }
}

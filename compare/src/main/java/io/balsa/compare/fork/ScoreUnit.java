package io.balsa.compare.fork;

/**
 * A unit of JMH's scores. Forks are recorded and judged in ns per operation, and reports convert back. For a rate, that time is the inverse of
 * the rate of all threads together.
 *
 * @param name as JMH writes it, such as {@code ops/s} or {@code us/op}
 */
public record ScoreUnit(String name) {
    /** Returns whether more is better. */
    public boolean isRate() {
        return name.startsWith("ops/");
    }

    /** Converts a score to ns per operation. */
    public double toNs(final double score) {
        return isRate() ? lengthNs() / score : lengthNs() * score;
    }

    /** Converts ns per operation to a score. */
    public double fromNs(final double ns) {
        return isRate() ? lengthNs() / ns : ns / lengthNs();
    }

    private double lengthNs() {
        return switch (name.replace("ops/", "").replace("/op", "")) {
            case "ns" -> 1;
            case "us" -> 1e3;
            case "ms" -> 1e6;
            case "s" -> 1e9;
            case "min" -> 60e9;
            case "hr" -> 3600e9;
            case "day" -> 86_400e9;
            default ->
                throw new IllegalArgumentException(
                        "not a unit of JMH: found=" + name + ", expected=such as ops/s or us/op");
        };
    }
}

package io.balsa.testing;

/**
 * How many random cases the long tests try. {@code mvn verify} tries few, so that it stays quick. {@code .ci/full} sets {@code
 * -Dbalsa.thorough=true} and tries them all.
 */
public final class Thoroughness {
    private static final boolean THOROUGH = Boolean.getBoolean("balsa.thorough");

    private Thoroughness() {}

    /**
     * Returns the number of cases to try.
     *
     * @param quick number for {@code mvn verify}
     * @param all number for {@code .ci/full}
     */
    public static int cases(final int quick, final int all) {
        return THOROUGH ? all : quick;
    }
}

package io.balsa.bench.tune;

/**
 * Finds the Pareto front: all items that are not dominated. An item is dominated if another item is better in one figure, and not worse in
 * any figure.
 */
public final class ParetoFront {
    private ParetoFront() {}

    /**
     * Finds the Pareto front.
     *
     * @param costs one row for each item; less is better in every column
     * @return whether each item is on the front
     */
    public static boolean[] of(final double[][] costs) {
        final boolean[] front = new boolean[costs.length];
        for (int i = 0; i < costs.length; i++) {
            front[i] = true;
            for (int j = 0; j < costs.length && front[i]; j++) {
                front[i] = !dominates(costs[j], costs[i]);
            }
        }
        return front;
    }

    private static boolean dominates(final double[] one, final double[] other) {
        boolean better = false;
        for (int column = 0; column < one.length; column++) {
            if (one[column] > other[column]) {
                return false;
            }
            better |= one[column] < other[column];
        }
        return better;
    }
}

package io.balsa.bench.probe;

/**
 * The share of the machine's processor time that was unavailable during a measurement.
 *
 * @param refusedShare share that the hypervisor gave to other virtual machines or that a CPU quota withheld, 0 to 1
 * @param othersShare share that programs other than the measured ones used, 0 to 1
 */
public record Disturbance(double refusedShare, double othersShare) {
    /**
     * Computes how much processor time was unavailable to the measured programs between two readings.
     *
     * @param measuredNs processor time of the measured programs
     */
    public static Disturbance between(final ProcessorTime earlier, final ProcessorTime now, final long measuredNs) {
        return new Disturbance(now.refusedSince(earlier), now.othersSince(earlier, measuredNs));
    }
}

package io.balsa.bench.doctor;

/**
 * The result of one check.
 *
 * @param subject what was checked
 * @param found the state of the subject, as reported by the system
 * @param grade effect on measurements
 * @param advice what to do; empty if there is nothing to do
 */
public record Finding(String subject, String found, Grade grade, String advice) {
    /** The effect of a finding on measurements. */
    public enum Grade {
        /** No problem. */
        GOOD,
        /** The finding adds noise to the results, or hides some details. */
        NOISY,
        /** The finding makes results meaningless, or prevents a run. */
        UNFIT
    }

    static Finding good(final String subject, final String found) {
        return new Finding(subject, found, Grade.GOOD, "");
    }

    static Finding noisy(final String subject, final String found, final String advice) {
        return new Finding(subject, found, Grade.NOISY, advice);
    }

    static Finding unfit(final String subject, final String found, final String advice) {
        return new Finding(subject, found, Grade.UNFIT, advice);
    }
}

package io.balsa.consensus.scenario;

/** A directive failed. */
final class ScenarioException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String answer;

    ScenarioException(final String answer) {
        super(answer);
        this.answer = answer;
    }

    /** Returns the text for the script's output. */
    String answer() {
        return answer;
    }
}

package io.balsa.consensus.scenario;

/** Collects the lines of an answer. Lines below the requested level are dropped. */
final class Answer {
    /** Levels of output, the most detailed first. */
    enum Level {
        DEBUG,
        INFO,
        WARN,
        ERROR,
        FATAL,
        NONE
    }

    private final StringBuilder out = new StringBuilder();
    private Level level = Level.DEBUG;
    private String indent = "";

    Level level() {
        return level;
    }

    void level(final Level newLevel) {
        level = newLevel;
    }

    /** Adds one or more lines. */
    void print(final String text) {
        if (level != Level.NONE) {
            text.lines().forEach(line -> out.append(indent).append(line).append('\n'));
        }
    }

    /** Adds lines that are ignored when answers are compared. */
    void note(final String text) {
        if (level.compareTo(Level.INFO) <= 0) {
            print("INFO " + text);
        }
    }

    /** Adds a headline, and runs the code that adds indented lines below it. */
    void printBelow(final String headline, final Runnable below) {
        print(headline);
        final String outer = indent;
        indent = outer + "  ";
        below.run();
        indent = outer;
    }

    /** Returns the answer and starts the next one. An error is included at every level. */
    String take(final String error) {
        final String text = out.toString().stripTrailing();
        out.setLength(0);
        indent = "";
        final String answer = text.isEmpty() || error.isEmpty() ? text + error : text + "\n" + error;
        return answer.isEmpty() ? "ok" : answer;
    }
}

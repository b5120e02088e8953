package io.balsa.monitoring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Reports what a callback of the application has thrown on a thread of Balsa, where no caller can catch it.
 *
 * <p>Catch {@link Throwable} around every such callback. Kotlin throws checked exceptions without declaring them, and a failed assertion
 * throws an {@link Error}.
 *
 * <p>Threading: any thread.
 */
public final class Callbacks {
    private Callbacks() {}

    /**
     * Logs an error with the stack trace.
     *
     * @param callback such as "an event handler"
     * @param details which call has failed, and what follows from that
     */
    public static void report(final Logger log, final String callback, final String details, final Throwable thrown) {
        final String text = callback + " threw an exception: " + details;
        try {
            log.log(Level.ERROR, text, thrown);
        } catch (final Exception | StackOverflowError e) {
            // The methods of the exception are code of the application, too.
            log.log(Level.ERROR, text + ", cause=" + thrown.getClass().getName());
        }
    }

    /**
     * Returns the text of a throwable. Catches exceptions from the user code that creates this text.
     */
    public static String textOf(final Throwable thrown) {
        try {
            return thrown.toString();
        } catch (final RuntimeException | StackOverflowError e) {
            return thrown.getClass().getName();
        }
    }
}

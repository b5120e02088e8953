package io.balsa.testing;

import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Turns off the event log of nodes, which would contain thousands of elections. */
public final class QuietNodes implements BeforeEachCallback, AfterEachCallback {
    /** Keep a reference: otherwise, the logger is collected and created again with its default level. */
    private static final Logger NODE_EVENTS = Logger.getLogger("io.balsa");

    @Override
    public void beforeEach(final ExtensionContext context) {
        NODE_EVENTS.setLevel(Level.OFF);
    }

    @Override
    public void afterEach(final ExtensionContext context) {
        NODE_EVENTS.setLevel(null);
    }
}

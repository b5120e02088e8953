package io.balsa.upgrade;

import java.nio.file.Path;

/** The release that today's code talks to. {@code .ci/releases.sh} builds it. */
final class LastRelease {
    static final int COMMAND_VERSION = 8;
    static final int PEER_VERSION = 11;

    private LastRelease() {}

    static Path jar() {
        return Path.of(System.getProperty("balsa.releases"), "1f54746.jar");
    }
}

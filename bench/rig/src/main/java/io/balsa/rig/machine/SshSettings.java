package io.balsa.rig.machine;

import java.util.regex.Pattern;

/**
 * How to use other machines.
 *
 * @param configFile configuration file for ssh; empty for the user's own configuration
 * @param java the program {@code java} on those machines
 * @param directory directory for jars and data on those machines
 */
public record SshSettings(String configFile, String java, String directory) {
    private static final Pattern HOST = Pattern.compile("[\\w\\[][\\w.@:/%+\\[\\]-]*(=[\\w.:%\\[\\]-]+)?");

    /** @throws IllegalArgumentException unless the text is a destination of ssh, optionally followed by {@code =ADDRESS} */
    public static void checkHost(final String host) {
        if (!HOST.matcher(host).matches()) {
            throw new IllegalArgumentException("not a host: \"" + host
                    + "\"; write [USER@]HOST or [USER@]HOST=ADDRESS, with commas between hosts");
        }
    }
}

package io.balsa.bench.machine;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;

/**
 * How to use other machines.
 *
 * @param configFile configuration file for ssh; empty for the user's own configuration
 * @param java the program {@code java} on those machines
 * @param directory directory for jars and data on those machines
 */
public record SshSettings(String configFile, String java, String directory) {
    /** Reads the settings. */
    public static SshSettings of(final BenchSettings settings) {
        return new SshSettings(
                settings.text(BenchSetting.HOSTS_SSH_CONFIG),
                settings.text(BenchSetting.HOSTS_JAVA),
                settings.text(BenchSetting.HOSTS_DIR));
    }
}

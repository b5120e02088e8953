package io.balsa.bench.turns;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileException;
import io.balsa.kv.tools.NodeProfile;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** A profile for clusters that end before large segments or optimized code pay off. */
public final class ColdProfile {
    private ColdProfile() {}

    /** Returns the profile with further settings. */
    public static Profile with(final Map<String, String> settings) throws ProfileException {
        final Properties nodes = new Properties();
        nodes.setProperty("segment.bytes", "4m");
        return new Profile(
                "cold",
                BenchSettings.of(settings).with(BenchSetting.WARMUP_SECONDS, "0.5"),
                new NodeProfile(
                        List.of(
                                "-XX:+UseSerialGC",
                                "-Xmx256m",
                                "-XX:MaxDirectMemorySize=4g",
                                "-XX:TieredStopAtLevel=1"),
                        nodes));
    }
}

package io.balsa.bench.profile;

import io.balsa.node.KeyHint;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The validated values of all {@link BenchSetting}s. */
public final class BenchSettings {
    private static final double NS_PER_SECOND = 1e9;

    private final Map<String, String> values;

    private BenchSettings(final Map<String, String> values) {
        this.values = values;
    }

    /**
     * Checks values and adds defaults for missing ones.
     *
     * @param given the values, by key
     * @throws ProfileException if a key is unknown or a value is invalid
     */
    public static BenchSettings of(final Map<String, String> given) throws ProfileException {
        for (final String key : given.keySet()) {
            if (BenchSetting.of(key).isEmpty()) {
                throw new ProfileException("unknown key: key=" + key + KeyHint.of(key, BenchSetting.keys()));
            }
        }
        final Map<String, String> values = new LinkedHashMap<>();
        for (final BenchSetting setting : BenchSetting.values()) {
            final String value =
                    given.getOrDefault(setting.key(), setting.defaultValue()).strip();
            setting.check(value);
            values.put(setting.key(), value);
        }
        return new BenchSettings(values);
    }

    /**
     * Returns a copy of these settings with one value changed.
     *
     * @throws IllegalArgumentException if the value is invalid
     */
    public BenchSettings with(final BenchSetting setting, final String value) {
        final Map<String, String> changed = values();
        changed.put(setting.key(), value);
        try {
            return of(changed);
        } catch (final ProfileException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Returns all effective values by key. */
    public Map<String, String> values() {
        return new LinkedHashMap<>(values);
    }

    /** Returns the effective values of all keys that start with the given word and a dot. */
    public Map<String, String> of(final String part) {
        final Map<String, String> own = values();
        own.keySet().removeIf(key -> !key.startsWith(part + "."));
        return own;
    }

    /** Returns a whole number. */
    public int integer(final BenchSetting setting) {
        return Integer.parseInt(text(setting));
    }

    /** Returns a list of whole numbers, including the optional ones. */
    public List<Integer> integers(final BenchSetting setting) {
        return BenchSetting.parseCounts(text(setting).replace("?", ""));
    }

    /** Returns whether a list has this number with a final {@code ?}. */
    public boolean isOptional(final BenchSetting setting, final int number) {
        return Stream.of(text(setting).split(",", -1)).map(String::strip).anyMatch((number + "?")::equals);
    }

    /** Parses a setting that contains several named lists, and returns the lists by name. */
    public Map<String, List<String>> lists(final BenchSetting setting) {
        return BenchSetting.parseLists(text(setting));
    }

    /** Returns a number. An empty value counts as 0. */
    public double number(final BenchSetting setting) {
        return text(setting).isEmpty() ? 0 : Double.parseDouble(text(setting));
    }

    /** Returns the value of a flag. */
    public boolean isOn(final BenchSetting setting) {
        return Boolean.parseBoolean(text(setting));
    }

    /** Returns a duration in seconds. */
    public double seconds(final BenchSetting setting) {
        return Double.parseDouble(text(setting));
    }

    /** Returns a duration in nanoseconds. */
    public long nanos(final BenchSetting setting) {
        return Math.round(seconds(setting) * NS_PER_SECOND);
    }

    /** Returns whether a setting has its default value. */
    public boolean isDefault(final BenchSetting setting) {
        return text(setting).equals(setting.defaultValue());
    }

    /** Returns the value as text. */
    public String text(final BenchSetting setting) {
        return values.getOrDefault(setting.key(), setting.defaultValue());
    }
}

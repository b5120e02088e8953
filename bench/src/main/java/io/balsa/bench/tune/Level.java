package io.balsa.bench.tune;

import java.util.List;
import java.util.Map;

/**
 * A possible value of a factor, which is a setting that the search varies.
 *
 * @param label display name
 * @param properties node settings that this value changes, by key
 * @param flags JVM flags that this value adds
 */
record Level(String label, Map<String, String> properties, List<String> flags) {}

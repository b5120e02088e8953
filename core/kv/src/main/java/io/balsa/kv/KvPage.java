package io.balsa.kv;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of a scan.
 *
 * @param entries the entries, in key order
 * @param next key to pass as {@code after} for the next page; null if there are no more entries
 */
public record KvPage(List<KvEntry> entries, byte @Nullable [] next) {}

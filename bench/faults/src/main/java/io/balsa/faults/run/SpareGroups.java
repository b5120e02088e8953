package io.balsa.faults.run;

import java.util.List;

/**
 * Groups that exist in order to end.
 *
 * @param ending removes them, or makes them merge. It is safe to repeat
 */
public record SpareGroups(List<Integer> ids, Runnable ending) {}

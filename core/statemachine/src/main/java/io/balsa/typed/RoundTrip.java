package io.balsa.typed;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a codec has changed in an object. Objects are compared field by field, so their classes need no {@code equals}. This class
 * serves the other modules of Balsa, and is not part of the API.
 *
 * <p>Threading: any thread.
 */
public final class RoundTrip {
    /** Pairing the elements of unordered sets can take exponential time. So the search ends after this many steps, plus some per byte. */
    private static final long BASE_STEPS = 10_000;

    private static final long STEPS_PER_BYTE = 4;

    private final boolean comparesSorting;
    /** The objects on the path to the current one. A cycle ends at such an object. */
    private final IdentityHashMap<Object, Object> path = new IdentityHashMap<>();
    /** The unchanged copy of each object that was compared. Many paths may lead to the same object. */
    private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();

    private long stepsLeft;

    private RoundTrip(final boolean comparesSorting, final int lengthBytes) {
        stepsLeft = BASE_STEPS + STEPS_PER_BYTE * lengthBytes;
        this.comparesSorting = comparesSorting;
    }

    /**
     * Decodes the bytes of a value, and describes the first difference. The text names fields and classes, but no content.
     *
     * @param comparesSorting whether a sorted collection must also sort the elements that are added later
     * @return null if no difference was found
     */
    public static <T> @Nullable String change(
            final Codec<T> codec, final T value, final byte[] bytes, final boolean comparesSorting) {
        final T decoded;
        try {
            decoded = codec.decode(bytes);
        } catch (final Exception e) {
            return "decoding throws " + e;
        }
        return within("value", new RoundTrip(comparesSorting, bytes.length).compare(value, decoded));
    }

    private @Nullable String compare(final @Nullable Object before, final @Nullable Object after) {
        if (before == null || after == null) {
            return before == after ? null : otherClass(before, after);
        }
        if (before == after || copies.get(before) == after || --stepsLeft < 0 || path.put(before, after) != null) {
            return null;
        }
        final String change = compareContent(before, after);
        path.remove(before);
        if (change == null) {
            copies.put(before, after);
        }
        return change;
    }

    private @Nullable String compareContent(final Object before, final Object after) {
        if (comparesSorting && isSorted(before) && !isSorted(after)) {
            return otherClass(before, after);
        }
        if (before instanceof Map<?, ?> map && after instanceof Map<?, ?> other) {
            if (!isOrdered(map) && other.keySet().equals(map.keySet())) {
                // Pair the values by their keys. A search for each entry would take quadratic time.
                return compareElements(
                        map.values(), map.keySet().stream().map(other::get).toList(), true);
            }
            return compareElements(map.entrySet(), other.entrySet(), isOrdered(map));
        }
        if (before instanceof Collection<?> elements && after instanceof Collection<?> other) {
            return compareElements(elements, other, isOrdered(elements));
        }
        if (before instanceof Map.Entry<?, ?> entry && after instanceof Map.Entry<?, ?> other) {
            final String change = within(".key", compare(entry.getKey(), other.getKey()));
            return change == null ? compare(entry.getValue(), other.getValue()) : change;
        }
        if (before instanceof Optional<?> optional && after instanceof Optional<?> other) {
            return compare(optional.orElse(null), other.orElse(null));
        }
        // The equals of a record would ignore the order of its sets and maps.
        if (!(before instanceof Record) && before.equals(after)) {
            return null;
        }
        if (before.getClass() != after.getClass()) {
            return otherClass(before, after);
        }
        return before.getClass().isArray()
                ? compareElements(elementsOf(before), elementsOf(after), true)
                : compareFields(before, after);
    }

    private @Nullable String compareElements(
            final Collection<?> before, final Collection<?> after, final boolean isOrdered) {
        if (before.size() != after.size()) {
            return " had " + before.size() + " elements, and is decoded with " + after.size();
        }
        final List<?> others = new ArrayList<>(after);
        int position = 0;
        for (final Object element : before) {
            final String change = compare(element, others.get(position));
            if (change != null) {
                if (!after.contains(element) && others.stream().allMatch(other -> compare(element, other) != null)) {
                    return "[" + position + "]" + change;
                }
                if (isOrdered) {
                    return "[" + position + "]" + change + ", or the order has changed";
                }
            }
            position++;
        }
        return null;
    }

    private @Nullable String compareFields(final Object before, final Object after) {
        for (Class<?> type = before.getClass(); type != null; type = type.getSuperclass()) {
            if (type != Object.class && type != Record.class && isClosed(type)) {
                return compareAsText(before, after);
            }
            for (final Field field : type.getDeclaredFields()) {
                final String change = isData(field) ? compare(read(field, before), read(field, after)) : null;
                if (change != null) {
                    return "." + field.getName() + change;
                }
            }
        }
        return null;
    }

    /** Compares objects whose fields cannot be read, such as those of the JDK. A text that shows only the identity proves nothing. */
    private static @Nullable String compareAsText(final Object before, final Object after) {
        final String text = before.toString();
        final boolean isIdentity = text.endsWith("@" + Integer.toHexString(System.identityHashCode(before)));
        return isIdentity || text.equals(after.toString()) ? null : " is decoded as another value";
    }

    private static boolean isClosed(final Class<?> type) {
        return !type.getModule().isOpen(type.getPackageName(), RoundTrip.class.getModule());
    }

    private static boolean isData(final Field field) {
        return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                && !field.isSynthetic()
                && Arrays.stream(field.getAnnotations())
                        .noneMatch(mark -> mark.annotationType().getSimpleName().equals("JsonIgnore"));
    }

    private static @Nullable Object read(final Field field, final Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (final IllegalAccessException e) {
            throw new IllegalStateException("a field of an open package cannot be read: field=" + field, e);
        }
    }

    private static List<?> elementsOf(final Object array) {
        return IntStream.range(0, Array.getLength(array))
                .mapToObj(i -> Array.get(array, i))
                .toList();
    }

    private static boolean isSorted(final Object value) {
        return value instanceof SortedMap || value instanceof SortedSet || value instanceof PriorityQueue;
    }

    private static boolean isOrdered(final Object value) {
        return (value instanceof Map || value instanceof Set)
                ? isSorted(value) || value.getClass() == LinkedHashMap.class || value instanceof LinkedHashSet
                : !(value instanceof PriorityQueue);
    }

    private static String otherClass(final @Nullable Object before, final @Nullable Object after) {
        return " was " + classOf(before) + ", and is decoded as " + classOf(after);
    }

    private static String classOf(final @Nullable Object value) {
        return value == null ? "null" : value.getClass().getName();
    }

    private static @Nullable String within(final String place, final @Nullable String change) {
        return change == null ? null : place + change;
    }
}

package io.balsa.bench.cluster;

import io.balsa.statemachine.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the static state of a service from passing from one node to the next in the same JVM. If a node has changed a static field, the
 * next node gets newly loaded classes. Otherwise the classes stay, and so does their compiled code.
 *
 * <p>The classes of a service are those that its state machine refers to, directly or not. They share its jar or directory, or the first two
 * names of its package. State inside other libraries is seen only through collections, arrays, buffers, atomics and a {@code hashCode}.
 */
final class ServiceClasses {
    private static final String BALSA = "io.balsa.";
    private static final int DEPTH = 8;

    private final String service;
    private final String prefix;
    private final Map<String, String> origins = new ConcurrentHashMap<>();
    private final Set<String> names = new TreeSet<>();
    private final Set<String> changed = new TreeSet<>();
    private final Map<String, Long> initial;
    private final ClassLoader original;
    private volatile ClassLoader loader;

    ServiceClasses(final String service, final ClassLoader original) throws IOException {
        this.service = service;
        this.original = original;
        loader = original;
        prefix = service.startsWith(BALSA) ? service : service.replaceFirst("^((?:[^.]+\\.){0,2}).*", "$1");
        collect(service);
        // The first pass initializes the classes, and one initializer may change a field of another class.
        checksums();
        initial = checksums();
        reloadIfChanged();
    }

    private boolean isOwn(final String name) {
        final String origin = originOf(name);
        // A jar that contains Balsa may contain any library.
        return (origin.equals(originOf(service)) && !origin.equals(originOf(StateMachine.class.getName())))
                || (prefix.isEmpty() ? !name.contains(".") : name.startsWith(prefix));
    }

    /** Returns the jar or directory of a class; empty if there is no such class. */
    private String originOf(final String name) {
        return origins.computeIfAbsent(name, key -> {
            final String url = Objects.toString(original.getResource(fileOf(name)), "");
            return url.substring(0, Math.max(0, url.length() - fileOf(name).length()));
        });
    }

    private static String fileOf(final String name) {
        return name.replace('.', '/') + ".class";
    }

    /** A class file has the names of all classes that it uses as plain text, each after two bytes for its length. */
    private void collect(final String name) throws IOException {
        final byte[] bytes = isOwn(name) && !names.contains(name) ? bytesOf(name) : null;
        if (bytes != null) {
            names.add(name);
            final Matcher texts = Pattern.compile("(?s)\\x01\\x00.([\\w/$]+)")
                    .matcher(new String(bytes, StandardCharsets.ISO_8859_1));
            for (int from = 0; texts.find(from); from = texts.start() + 1) {
                collect(texts.group(1).replace('/', '.'));
            }
        }
    }

    private byte @Nullable [] bytesOf(final String name) throws IOException {
        try (InputStream in = original.getResourceAsStream(fileOf(name))) {
            return in == null ? null : in.readAllBytes();
        }
    }

    StateMachine newMachine() {
        try {
            return loader.loadClass(service)
                    .asSubclass(StateMachine.class)
                    .getConstructor()
                    .newInstance();
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "the state machine cannot be created: class=" + service + ", cause="
                            + Objects.requireNonNullElse(e.getCause(), e),
                    e);
        }
    }

    /** Discards the static state of a node that has stopped. */
    void reset() {
        if (changed.isEmpty()) {
            checksums().forEach((field, checksum) -> {
                if (!checksum.equals(initial.get(field))) {
                    changed.add(field);
                }
            });
        }
        reloadIfChanged();
    }

    private void reloadIfChanged() {
        if (!changed.isEmpty()) {
            loader = new FreshLoader();
            // The threads of the next node inherit it.
            Thread.currentThread().setContextClassLoader(loader);
        }
    }

    /** Returns the static fields that a node has changed. */
    List<String> changedFields() {
        return List.copyOf(changed);
    }

    private Map<String, Long> checksums() {
        final Map<String, Long> checksums = new TreeMap<>();
        for (final String name : names) {
            try {
                for (final Field field : loader.loadClass(name).getDeclaredFields()) {
                    if (Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && field.trySetAccessible()) {
                        checksums.put(
                                name + "." + field.getName(),
                                checksum(field.get(null), new IdentityHashMap<>(), DEPTH));
                    }
                }
            } catch (final ExceptionInInitializerError | RuntimeException | StackOverflowError e) {
                // The state is unknown. Also, the JVM never repeats a failed initializer, which may only have run too
                // early.
                changed.add(name);
            } catch (final ReflectiveOperationException | LinkageError e) {
                // The service cannot use this class either.
                continue;
            }
        }
        return checksums;
    }

    private long checksum(final @Nullable Object value, final IdentityHashMap<Object, Object> seen, final int depth)
            throws IllegalAccessException {
        if (value == null || depth == 0 || seen.put(value, value) != null) {
            return 0;
        }
        if (value instanceof Number
                || value instanceof CharSequence
                || value instanceof AtomicBoolean
                || value instanceof AtomicLongArray
                || value instanceof AtomicIntegerArray) {
            return value.toString().hashCode();
        }
        long sum = Arrays.deepHashCode(new Object[] {value});
        for (final Object part : partsOf(value)) {
            sum = 31 * sum + checksum(part, seen, depth - 1);
        }
        return sum;
    }

    private Collection<?> partsOf(final Object value) throws IllegalAccessException {
        if (value instanceof Map<?, ?> map) {
            return map.values();
        } else if (value instanceof Collection<?> collection) {
            return collection;
        } else if (value instanceof Object[] array) {
            return Arrays.asList(array);
        } else if (value instanceof AtomicReference<?> reference) {
            return Arrays.asList(new Object[] {reference.get()});
        }
        final List<Object> parts = new ArrayList<>();
        for (Class<?> type = value.getClass(); type != null && isOwn(type.getName()); type = type.getSuperclass()) {
            for (final Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                    parts.add(field.get(value));
                }
            }
        }
        return parts;
    }

    private final class FreshLoader extends ClassLoader {
        FreshLoader() {
            super(original);
        }

        @Override
        protected synchronized Class<?> loadClass(final String name, final boolean resolve)
                throws ClassNotFoundException {
            final Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            try {
                final Class<?> old = original.loadClass(name);
                final byte[] bytes = isOwn(name) ? bytesOf(name) : null;
                return bytes == null ? old : defineClass(name, bytes, 0, bytes.length, old.getProtectionDomain());
            } catch (final IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}

package io.balsa.compare.build;

import io.balsa.compare.fork.BenchmarkModule;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files on a class path. */
public final class ClassFiles implements AutoCloseable {
    /** Length of each kind of constant in a class file, by its tag; see section 4.4 of the JVM specification. */
    private static final int[] CONSTANT_BYTES = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2};

    private static final int TEXT = 1;
    private static final int LITERAL = 8;

    /** The first element of the class path that contains each file. */
    final Map<String, Path> homes = new TreeMap<>();

    private final URLClassLoader loader;

    /** Opens the class paths of all modules. */
    public ClassFiles(final List<BenchmarkModule> modules) throws IOException {
        final List<URL> urls = new ArrayList<>();
        for (final Path element : BuildStore.complete(modules.stream()
                .flatMap(module -> module.classPath().stream())
                .distinct()
                .toList())) {
            urls.add(element.toUri().toURL());
            BuildDigest.checksums(element).keySet().forEach(name -> homes.putIfAbsent(name, element));
        }
        loader = new URLClassLoader(urls.toArray(URL[]::new), null);
    }

    /** Returns the names of all class files. */
    public List<String> classes() {
        return homes.keySet().stream().filter(BuildContent::isClass).toList();
    }

    /** Returns the content of each copy of a file. */
    List<byte[]> readAll(final String file) throws IOException {
        final List<byte[]> copies = new ArrayList<>();
        for (final URL url : Collections.list(loader.findResources(file))) {
            final URLConnection connection = url.openConnection();
            connection.setUseCaches(false); // A cached jar would stay open.
            try (InputStream bytes = connection.getInputStream()) {
                copies.add(bytes.readAllBytes());
            }
        }
        return copies;
    }

    /** Returns the content of a file; empty if the file does not exist. */
    public byte[] read(final String file) throws IOException {
        try (InputStream bytes = loader.getResourceAsStream(file)) {
            return bytes == null ? new byte[0] : bytes.readAllBytes();
        }
    }

    /** Returns the texts of a class file. They include the names of its annotations, and of the classes that it uses. */
    List<String> texts(final String file) throws IOException {
        return texts(read(file), file + ", in=" + homes.get(file));
    }

    static List<String> texts(final byte[] bytes, final String file) throws IOException {
        return pool(new DataInputStream(new ByteArrayInputStream(bytes)), file).stream()
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .toList();
    }

    /** Returns the string literals of a class file. */
    List<String> literals(final String file) throws IOException {
        final List<Object> pool = pool(new DataInputStream(new ByteArrayInputStream(read(file))), file);
        return pool.stream()
                .flatMap(entry ->
                        entry instanceof Integer index ? Stream.of(String.valueOf(pool.get(index))) : Stream.empty())
                .toList();
    }

    /** Returns whether two files are equal, apart from the line numbers of a class. */
    static boolean hasSameCode(final byte[] one, final byte[] other) {
        try {
            return Arrays.equals(one, other) || Arrays.equals(withoutLines(one), withoutLines(other));
        } catch (final IOException | IndexOutOfBoundsException | IllegalArgumentException e) {
            return false; // One of them is no class.
        }
    }

    /** Returns the bytes of a class without its attributes {@code LineNumberTable}; see sections 4.1, 4.7.3 and 4.7.12. */
    private static byte[] withoutLines(final byte[] bytes) throws IOException {
        final DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        final List<Object> pool = pool(in, "");
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        in.skipNBytes(3 * Short.BYTES); // flags, class and superclass
        in.skipNBytes((long) Short.BYTES * in.readUnsignedShort()); // interfaces
        out.write(bytes, 0, bytes.length - in.available());
        for (int kind = 0; kind < 2; kind++) { // fields, then methods
            for (int members = in.readUnsignedShort(); members > 0; members--) {
                out.write(in.readNBytes(3 * Short.BYTES)); // flags, name and type
                copyAttributes(in, pool, out);
            }
        }
        in.transferTo(out);
        return out.toByteArray();
    }

    private static void copyAttributes(
            final DataInputStream in, final List<Object> pool, final ByteArrayOutputStream out) throws IOException {
        for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
            final Object name = pool.get(in.readUnsignedShort());
            final DataInputStream content = new DataInputStream(new ByteArrayInputStream(in.readNBytes(in.readInt())));
            if (name.equals("Code")) {
                out.write(content.readNBytes(2 * Short.BYTES)); // sizes of the frame
                out.write(content.readNBytes(content.readInt()));
                out.write(content.readNBytes(4 * Short.BYTES * content.readUnsignedShort())); // handlers
                copyAttributes(content, pool, out);
            } else if (!name.equals("LineNumberTable")) {
                content.transferTo(out);
            }
        }
    }

    /** Reads the constant pool, by index. An entry is a text, for a string literal the index of its text, or else a buffer. */
    private static List<Object> pool(final DataInputStream in, final String file) throws IOException {
        final ByteBuffer unused = ByteBuffer.allocate(0);
        final List<Object> pool = new ArrayList<>(List.of(unused));
        final int count = in.skipBytes(Long.BYTES) == 0 ? 0 : in.readUnsignedShort();
        while (pool.size() < count) {
            final int tag = in.readUnsignedByte();
            if (tag >= CONSTANT_BYTES.length) {
                throw new IOException("not a class: file=" + file);
            }
            pool.add(
                    switch (tag) {
                        case TEXT -> in.readUTF();
                        case LITERAL -> in.readUnsignedShort();
                        default -> ByteBuffer.wrap(in.readNBytes(CONSTANT_BYTES[tag]));
                    });
            if (CONSTANT_BYTES[tag] == Long.BYTES) {
                pool.add(unused);
            }
        }
        return pool;
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}

package io.balsa.codec;

import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks that the JVM allows access to buffers. This access needs the flag {@code --add-opens}, or its equivalent in the manifest.
 *
 * <p>Threading: any thread.
 */
public final class BufferAccess {
    private static final String PACKAGE = "java.base/jdk.internal.misc";

    private BufferAccess() {}

    /**
     * Checks that the JVM has the {@code --add-opens} flag, by creating a buffer. Nodes and clients call this method when they are created,
     * so that the user gets a message that names the missing flag. Otherwise the error would only name internal classes of the JDK.
     *
     * @throws IllegalStateException if the JVM was started without the flag; the message names it
     */
    public static void check() {
        try {
            new UnsafeBuffer(new byte[1]).putByte(0, (byte) 0);
        } catch (final LinkageError e) {
            final Module buffers = UnsafeBuffer.class.getModule();
            throw new IllegalStateException(
                    "the JVM was started without a flag that Balsa needs; add to the command: --add-opens " + PACKAGE
                            + "="
                            + (buffers.isNamed() ? buffers.getName() : "ALL-UNNAMED")
                            + " (with java -jar, a line in the manifest is also possible: Add-Opens: " + PACKAGE + ")",
                    e);
        }
    }
}

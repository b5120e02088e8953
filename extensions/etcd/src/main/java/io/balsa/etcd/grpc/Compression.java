package io.balsa.etcd.grpc;

import io.balsa.etcd.call.Status;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** Decompresses requests. A client names its compression method in a header field; only gzip is supported. Answers are never compressed. */
final class Compression {
    private static final AsciiString NAME = AsciiString.cached("grpc-encoding");

    private Compression() {}

    /**
     * Returns the original bytes of a request. Decompression stops after the given number of bytes, because a short compressed request can
     * expand to a very large size.
     *
     * @throws io.balsa.etcd.call.StatusException if the headers do not name gzip, or the request is damaged
     */
    static byte[] decompress(final Http2Headers headers, final byte[] request, final int mostBytes) {
        final String method = headers.get(NAME, "identity").toString();
        if (method.equals("identity")) {
            throw Status.INTERNAL
                    .withDescription("grpc: compressed flag set with identity or empty encoding")
                    .asRuntimeException();
        }
        if (!method.equals("gzip")) {
            throw Status.UNIMPLEMENTED
                    .withDescription("grpc: Decompressor is not installed for grpc-encoding \"" + method + "\"")
                    .asRuntimeException();
        }
        try (InputStream in = new BoundedGzip(request)) {
            return in.readNBytes(mostBytes);
        } catch (final IOException e) {
            throw Status.INTERNAL
                    .withDescription("grpc: failed to decompress the received message: " + e)
                    .withCause(e)
                    .asRuntimeException();
        }
    }

    /**
     * Limits the recursion of the gzip reader. A gzip stream can have many parts. The JDK calls {@code read} recursively for each empty
     * part, which could overflow the stack.
     */
    private static final class BoundedGzip extends GZIPInputStream {
        private static final int MAX_DEPTH = 16;

        private int depth;

        BoundedGzip(final byte[] request) throws IOException {
            super(new ByteArrayInputStream(request));
        }

        @Override
        public int read(final byte[] target, final int offset, final int length) throws IOException {
            if (++depth > MAX_DEPTH) {
                throw new IOException("too many empty parts");
            }
            final int count = super.read(target, offset, length);
            depth--;
            return count;
        }
    }
}

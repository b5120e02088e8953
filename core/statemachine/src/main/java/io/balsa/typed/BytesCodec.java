package io.balsa.typed;

/** The codec for byte arrays, which leaves the bytes unchanged. */
final class BytesCodec implements Codec<byte[]> {
    @Override
    public byte[] encode(final byte[] value) {
        return Values.present(value);
    }

    @Override
    public byte[] decode(final byte[] bytes) {
        return bytes;
    }
}

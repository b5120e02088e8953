package io.balsa.etcd.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameTypes;

/** Reads frames, and limits the frames of one header block. Older versions of Netty accept empty continuations without end. */
final class FrameReader extends DefaultHttp2FrameReader {
    private static final int MAX_CONTINUATIONS = 64;
    private static final int TYPE_OFFSET = 3;

    /** Distance from the reader index to the first frame that is not counted yet. */
    private int countedBytes;

    private int continuations;

    FrameReader(final int maxHeaderBytes) {
        super(new DefaultHttp2HeadersDecoder(false, maxHeaderBytes));
    }

    @Override
    public void readFrame(final ChannelHandlerContext context, final ByteBuf in, final Http2FrameListener listener)
            throws Http2Exception {
        int next = in.readerIndex() + countedBytes;
        try {
            while (next + Http2CodecUtil.FRAME_HEADER_LENGTH <= in.writerIndex()) {
                continuations = in.getByte(next + TYPE_OFFSET) == Http2FrameTypes.CONTINUATION ? continuations + 1 : 0;
                if (continuations > MAX_CONTINUATIONS) {
                    throw Http2Exception.connectionError(Http2Error.ENHANCE_YOUR_CALM, "headers have too many frames");
                }
                next += Http2CodecUtil.FRAME_HEADER_LENGTH + in.getUnsignedMedium(next);
            }
            super.readFrame(context, in, listener);
        } finally {
            countedBytes = Math.max(0, next - in.readerIndex());
        }
    }
}

package io.balsa.peers.ignite;

import io.balsa.bench.peers.system.PeerSetup;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.CloseHelper;

/** A connection to a {@link TransferServer}. Threading: one thread at a time sends; the futures complete on a thread of the link. */
final class TransferLink implements AutoCloseable {
    private final Map<Long, CompletableFuture<Boolean>> outstanding = new ConcurrentHashMap<>();
    private final Socket socket;
    private final DataOutputStream out;
    private long nextId;

    TransferLink(final int port) {
        try {
            socket = new Socket(PeerSetup.HOST, port);
            socket.setTcpNoDelay(true);
            out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        new Thread(this::receive, "transfer-answers").start();
    }

    CompletableFuture<?> transfer(final int from, final int to, final long amount) {
        final CompletableFuture<Boolean> answer = new CompletableFuture<>();
        outstanding.put(nextId, answer);
        try {
            out.writeLong(nextId++);
            out.writeInt(from);
            out.writeInt(to);
            out.writeLong(amount);
            out.flush();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return answer;
    }

    private void receive() {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()))) {
            while (true) {
                final CompletableFuture<Boolean> answer = Objects.requireNonNull(outstanding.remove(in.readLong()));
                final String failure = in.readUTF();
                if (failure.isEmpty()) {
                    answer.complete(true);
                } else {
                    answer.completeExceptionally(new IllegalStateException(failure));
                }
            }
        } catch (final IOException e) {
            outstanding.values().forEach(answer -> answer.completeExceptionally(e));
        }
    }

    @Override
    public void close() {
        CloseHelper.close(socket);
    }
}

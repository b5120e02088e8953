package io.balsa.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.tools.TestAuthority;
import io.balsa.testing.CapturedLog;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests connections over loopback. The server sends every byte back. */
class TlsSocketTest {
    private static final int MEBIBYTE = 1 << 20;
    /** Only a failing test reaches this time limit. */
    private static final long DEADLINE_NS = 20_000_000_000L;

    @TempDir
    private static Path folder;

    private static TestAuthority authority;
    private static TlsConfig node;
    private static TlsConfig client;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.tls");

    private @Nullable Echo server;

    @BeforeAll
    static void issueCertificates() {
        authority = new TestAuthority(folder.resolve("own"));
        node = authority.node(TlsMode.REQUIRED, 7, 1);
        client = authority.client(TlsMode.REQUIRED);
    }

    @AfterEach
    void closeServer() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void shouldTransferAllBytesInOrder() throws IOException {
        final Echo echo = serve(node);
        try (Caller caller = new Caller(client, echo)) {
            caller.exchange(new Random(1), 3 * MEBIBYTE);

            assertThat(NodeCertificate.mismatch(caller.socket, 7, 1)).isNull();
            assertThat(NodeCertificate.mismatch(caller.socket, 7, 2)).contains("urn:balsa:7:2", "CN=node-1");
        }
        echo.awaitEnd();
    }

    @Test
    void shouldWriteNothingAfterTheEndOfTheStream() throws IOException {
        try (Caller caller = new Caller(client, serve(node))) {
            caller.exchange(new Random(7), 100);
            caller.socket.shutdownOutput();

            assertThatThrownBy(() -> caller.socket.write(ByteBuffer.allocate(1)))
                    .isInstanceOf(ClosedChannelException.class);
        }
    }

    /** When a node becomes leader, all clients connect at once. */
    @Test
    void shouldContinueOnlySomeHandshakesPerSelection() throws IOException {
        final SelectorProvider sockets = client.over(SelectorProvider.provider());
        final List<SocketChannel> callers = new ArrayList<>();
        try (Selector selector = sockets.openSelector()) {
            for (int i = 0; i < 20; i++) {
                final SocketChannel caller = sockets.openSocketChannel();
                callers.add(caller);
                caller.configureBlocking(false);
                ((TlsKey) caller.register(selector, SelectionKey.OP_READ)).resume();
            }

            assertThat(selector.selectNow(key -> {})).isEqualTo(16);
            assertThat(selector.selectNow(key -> {})).isEqualTo(4);
        } finally {
            CloseHelper.closeAll(callers);
        }
    }

    /** For example, the files with the certificates may be on a slow disk. A node must send heartbeats meanwhile. */
    @Test
    void shouldServeOtherConnectionsDuringASlowHandshake() throws IOException {
        final CountDownLatch isReadable = new CountDownLatch(1);
        final SSLContext context = context();
        final Echo echo = new Echo(new TlsSockets(SelectorProvider.provider(), TlsMode.OPTIONAL, () -> {
            awaitUninterruptibly(isReadable);
            return context;
        }));
        server = echo;
        final SelectorProvider sockets = client.over(SelectorProvider.provider());
        try (SocketChannel slow = sockets.openSocketChannel();
                Caller other = new Caller(TlsConfig.OFF, echo)) {
            slow.configureBlocking(false);
            slow.connect(echo.address());
            final long startNs = System.nanoTime();
            while (!echo.isHandshakeSeen) {
                assertThat(System.nanoTime() - startNs).isLessThan(DEADLINE_NS);
                slow.finishConnect();
                echo.step();
            }
            other.exchange(new Random(8), 100);
            assertThat(slow.isConnected()).isFalse();

            isReadable.countDown();
            while (!slow.finishConnect()) {
                assertThat(System.nanoTime() - startNs).isLessThan(DEADLINE_NS);
                echo.step();
            }
        }
    }

    private static void awaitUninterruptibly(final CountDownLatch latch) {
        try {
            latch.await();
        } catch (final InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void shouldUseTheContextOfTheApplication() throws IOException {
        final Echo echo = serve(node);
        try (Caller caller = new Caller(TlsConfig.ofContext(TlsMode.REQUIRED, context()), echo)) {
            caller.exchange(new Random(7), 100);
        }
    }

    /** The engine of Conscrypt has no tasks. To imitate it, the test runs the task before the stream can see it. */
    @Test
    void shouldNoticeTheFirstMessageWhenTheEngineHasNoTasks() throws IOException {
        final ByteBuffer hello = ByteBuffer.allocate(MEBIBYTE);
        TlsSockets.newEngine(context(), true).wrap(ByteBuffer.allocate(0), hello);
        final SSLEngine engine = TlsSockets.newEngine(context(), false);
        engine.beginHandshake();
        try (Caller plain = new Caller(TlsConfig.OFF, serve(TlsConfig.OFF))) {
            final TlsStream stream = new TlsStream(engine, plain.socket, ByteBuffer.allocate(0));
            stream.shakeHands();
            assertThat(stream.hasMessage()).isFalse();

            engine.unwrap(hello.flip(), ByteBuffer.allocate(MEBIBYTE));
            engine.getDelegatedTask().run();
            stream.shakeHands();

            assertThat(stream.hasMessage()).isTrue();
        }
    }

    private static SSLContext context() {
        final Path own = folder.resolve("own");
        final PemFiles files =
                new PemFiles(own.resolve("client.pem"), own.resolve("client.key"), authority.authorities());
        return files.context(files.read());
    }

    @Test
    void shouldAcceptPlainConnectionsWhenTlsIsOptional() throws IOException {
        final Echo echo = serve(authority.node(TlsMode.OPTIONAL, 7, 1));
        try (Caller plain = new Caller(TlsConfig.OFF, echo);
                Caller encrypted = new Caller(client, echo)) {
            plain.exchange(new Random(2), MEBIBYTE);
            encrypted.exchange(new Random(3), MEBIBYTE);
        }
    }

    @Test
    void shouldConnectWithoutTlsWhenTheServerDoesNotUseIt() throws IOException {
        final Echo echo = serve(TlsConfig.OFF);
        echo.rejectsTls = true;
        final SelectorProvider sockets = authority.client(TlsMode.OPTIONAL).over(SelectorProvider.provider());

        assertThatThrownBy(() -> new Caller(sockets, echo)).hasMessageContaining("TLS may be off on the other side");
        try (Caller second = new Caller(sockets, echo)) {
            second.exchange(new Random(4), MEBIBYTE);
        }
    }

    @Test
    void shouldRejectPlainTextWhenTlsIsRequired() throws IOException {
        final Echo echo = serve(node);

        try (Caller caller = new Caller(TlsConfig.OFF, echo)) {
            assertThatThrownBy(() -> caller.exchange(new Random(5), 100)).isInstanceOf(IOException.class);
        }

        assertThat(log.linesWith("rejected a connection"))
                .singleElement()
                .asString()
                .contains("127.0.0.1", "does not use TLS");
    }

    @Test
    void shouldRejectAnExpiredCertificate() throws IOException {
        assertRejected(
                authority.issue(TlsMode.REQUIRED, "expired", "-startdate", "-10d", "-validity", "1"), "has expired");
    }

    @Test
    void shouldRejectACertificateOfAnotherAuthority() throws IOException {
        final TestAuthority other = new TestAuthority(folder.resolve("other"));
        other.client(TlsMode.REQUIRED);
        final Path files = folder.resolve("other");

        assertRejected(
                TlsConfig.ofFiles(
                        TlsMode.REQUIRED,
                        files.resolve("client.pem"),
                        files.resolve("client.key"),
                        authority.authorities()),
                "not from an authority");
    }

    /** A client whose authority has another name sends no certificate at all, like this one. */
    @Test
    void shouldRejectAClientWithoutAFittingCertificate() throws Exception {
        final KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(authority.authorities())) {
            trusted.setCertificateEntry(
                    "authority", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        final TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        final SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(null, trust.getTrustManagers(), null);

        assertRejected(TlsConfig.ofContext(TlsMode.REQUIRED, context), "no certificate from an authority");
    }

    private void assertRejected(final TlsConfig rejected, final String reason) throws IOException {
        final Echo echo = serve(node);

        assertThatThrownBy(() -> {
                    try (Caller caller = new Caller(rejected, echo)) {
                        caller.exchange(new Random(6), 100);
                    }
                })
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no TLS connection: the other side rejects the certificate of this process");

        assertThat(log.linesWith("rejected a connection"))
                .singleElement()
                .asString()
                .contains(reason);
    }

    @Test
    void shouldRejectAnOldProtocol() throws Exception {
        final Echo echo = serve(node);
        final SSLContext old = SSLContext.getInstance("TLSv1.2");
        old.init(null, null, null);
        try (var socket = old.getSocketFactory().createSocket()) {
            socket.connect(echo.address());
            final Thread handshake = new Thread(() -> {
                try {
                    socket.getOutputStream().write(1);
                } catch (final IOException e) {
                    // The server reports why it rejects the connection.
                }
            });
            handshake.start();
            final long startNs = System.nanoTime();
            while (log.linesWith("rejected a connection").isEmpty()) {
                assertThat(System.nanoTime() - startNs).isLessThan(DEADLINE_NS);
                echo.step();
            }
            handshake.join();
        }

        assertThat(log.linesWith("rejected a connection"))
                .singleElement()
                .asString()
                .contains("does not use TLS 1.3", "TLSv1.2");
    }

    @Test
    void shouldUseNewFilesForNewConnections() throws IOException {
        final Path files = Files.createDirectory(folder.resolve("renewed"));
        final Path own = folder.resolve("own");
        authority.node(TlsMode.REQUIRED, 7, 2);
        Files.copy(own.resolve("node-1.pem"), files.resolve("node.pem"));
        Files.copy(own.resolve("node-1.key"), files.resolve("node.key"));
        final PemFiles pem =
                new PemFiles(files.resolve("node.pem"), files.resolve("node.key"), authority.authorities());
        final PemContexts contexts = new PemContexts(pem);
        final SSLContext first = contexts.get();

        Files.write(files.resolve("node.pem"), Files.readAllBytes(own.resolve("node-2.pem")));
        contexts.refresh();
        final SSLContext between = contexts.get();
        Files.write(files.resolve("node.key"), Files.readAllBytes(own.resolve("node-2.key")));
        contexts.refresh();

        assertThat(between).isSameAs(first);
        assertThat(log.linesWith("previous ones stay in use")).hasSize(1);
        assertThat(contexts.get()).isNotSameAs(first);
    }

    private Echo serve(final TlsConfig config) throws IOException {
        server = new Echo(config);
        return server;
    }

    /** A server that sends back what it receives. */
    private static final class Echo implements AutoCloseable {
        private final Selector selector;
        private final ServerSocketChannel listener;
        private final ByteBuffer bytes = ByteBuffer.allocateDirect(100_000);
        private boolean rejectsTls;
        private int open;
        /** Whether a connection was readable before its handshake was complete. */
        private boolean isHandshakeSeen;

        Echo(final TlsConfig config) throws IOException {
            this(config.over(SelectorProvider.provider()));
        }

        Echo(final SelectorProvider sockets) throws IOException {
            selector = sockets.openSelector();
            listener = sockets.openServerSocketChannel();
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            listener.configureBlocking(false);
            listener.register(selector, SelectionKey.OP_ACCEPT, (Consumer<SelectionKey>) key -> accept());
        }

        InetSocketAddress address() throws IOException {
            return (InetSocketAddress) listener.getLocalAddress();
        }

        @SuppressWarnings("unchecked")
        void step() throws IOException {
            selector.select(key -> ((Consumer<SelectionKey>) key.attachment()).accept(key), 1);
        }

        void awaitEnd() throws IOException {
            final long startNs = System.nanoTime();
            while (open > 0) {
                assertThat(System.nanoTime() - startNs).isLessThan(DEADLINE_NS);
                step();
            }
        }

        private void accept() {
            try {
                while (true) {
                    final SocketChannel socket = listener.accept();
                    if (socket == null) {
                        return;
                    }
                    open++;
                    socket.configureBlocking(false);
                    final ByteBuffer unsent =
                            ByteBuffer.allocate(bytes.capacity()).limit(0);
                    socket.register(selector, SelectionKey.OP_READ, (Consumer<SelectionKey>)
                            key -> answer(socket, key, unsent));
                }
            } catch (final IOException e) {
                throw new AssertionError(e);
            }
        }

        /** Reads only when everything was sent, so that both directions fill up. */
        private void answer(final SocketChannel socket, final SelectionKey key, final ByteBuffer unsent) {
            try {
                final boolean wasConnected = socket.isConnected();
                if (!unsent.hasRemaining()) {
                    unsent.clear();
                    final int count = socket.read(unsent);
                    isHandshakeSeen |= !wasConnected && !socket.isConnected();
                    unsent.flip();
                    if (count < 0 || (rejectsTls && count > 0 && unsent.get(0) == 22)) {
                        open--;
                        socket.close();
                        return;
                    }
                }
                socket.write(unsent);
                key.interestOps(unsent.hasRemaining() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
            } catch (final IOException e) {
                open--;
                closeQuietly(socket);
            }
        }

        private static void closeQuietly(final SocketChannel socket) {
            try {
                socket.close();
            } catch (final IOException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void close() throws IOException {
            listener.close();
            selector.close();
        }
    }

    /** A client that runs the server while it waits. */
    private static final class Caller implements AutoCloseable {
        private final Echo echo;
        private final Selector selector;
        private final SocketChannel socket;
        private final SelectionKey key;

        Caller(final TlsConfig config, final Echo echo) throws IOException {
            this(config.over(SelectorProvider.provider()), echo);
        }

        Caller(final SelectorProvider sockets, final Echo echo) throws IOException {
            this.echo = echo;
            selector = sockets.openSelector();
            socket = sockets.openSocketChannel();
            socket.configureBlocking(false);
            key = socket.register(selector, SelectionKey.OP_CONNECT);
            socket.connect(echo.address());
            final long startNs = System.nanoTime();
            try {
                while (!socket.isConnected() && !socket.finishConnect()) {
                    step(startNs);
                }
            } catch (final IOException e) {
                close();
                throw e;
            }
        }

        /** Sends random bytes in two pieces per call, and checks that the same ones come back. */
        void exchange(final Random random, final int length) throws IOException {
            final byte[] sent = new byte[length];
            random.nextBytes(sent);
            final ByteBuffer out = ByteBuffer.wrap(sent);
            final ByteBuffer in = ByteBuffer.allocate(length);
            final long startNs = System.nanoTime();
            while (in.hasRemaining()) {
                final int size = Math.min(out.remaining(), 1 + random.nextInt(60_000));
                final ByteBuffer first = out.slice(out.position(), size / 2);
                final ByteBuffer second = out.slice(out.position() + size / 2, size - size / 2);
                out.position(out.position() + (int) socket.write(new ByteBuffer[] {first, second}, 0, 2));
                in.limit(Math.min(length, in.position() + 1 + random.nextInt(60_000)));
                final int count = socket.read(in);
                in.limit(length);
                if (count < 0) {
                    throw new IOException("closed by the server");
                }
                key.interestOps(SelectionKey.OP_READ | (out.hasRemaining() ? SelectionKey.OP_WRITE : 0));
                step(startNs);
            }
            assertThat(in.array()).isEqualTo(sent);
        }

        private void step(final long startNs) throws IOException {
            assertThat(System.nanoTime() - startNs).isLessThan(DEADLINE_NS);
            echo.step();
            selector.select(ready -> {}, 1);
        }

        @Override
        public void close() throws IOException {
            socket.close();
            selector.close();
        }
    }
}

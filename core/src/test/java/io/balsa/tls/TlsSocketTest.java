package io.balsa.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.tools.TestAuthority;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests connections over loopback. The server sends every byte back. */
@Slow
class TlsSocketTest {
    private static final int MEBIBYTE = 1 << 20;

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

            assertThat(NodeCertificate.mismatch(caller.socket(), 7, 1)).isNull();
            assertThat(NodeCertificate.mismatch(caller.socket(), 7, 2)).contains("urn:balsa:7:2", "CN=node-1");
        }
        echo.awaitEnd();
    }

    @Test
    void shouldWriteNothingAfterTheEndOfTheStream() throws IOException {
        try (Caller caller = new Caller(client, serve(node))) {
            caller.exchange(new Random(7), 100);
            caller.socket().shutdownOutput();

            assertThatThrownBy(() -> caller.socket().write(ByteBuffer.allocate(1)))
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
            final Spin.Step<IOException> connect = () -> {
                slow.finishConnect();
                echo.step();
            };
            Spin.stepUntil(connect, echo::isHandshakeSeen);
            other.exchange(new Random(8), 100);
            assertThat(slow.isConnected()).isFalse();

            isReadable.countDown();
            Spin.stepUntil(connect, slow::isConnected);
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
            final TlsStream stream = new TlsStream(engine, plain.socket(), ByteBuffer.allocate(0));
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
        return files.context(files.read(), Instant.now());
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
        echo.rejectTls();
        final SelectorProvider sockets = authority.client(TlsMode.OPTIONAL).over(SelectorProvider.provider());

        assertThatThrownBy(() -> new Caller(sockets, echo)).hasMessageContaining("TLS may be off on the other side");
        try (Caller second = new Caller(sockets, echo)) {
            second.exchange(new Random(4), MEBIBYTE);
        }
    }

    @Test
    void shouldKeepToTlsWhenTheServerIsOnlySlow() throws IOException {
        final TlsSockets sockets =
                (TlsSockets) authority.client(TlsMode.OPTIONAL).over(SelectorProvider.provider());
        try (ServerSocket slow = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            final SocketChannel socket = sockets.openSocketChannel();
            socket.configureBlocking(false);
            socket.connect(slow.getLocalSocketAddress());
            try (Socket accepted = slow.accept();
                    socket) {
                final int[] received = {0};
                Spin.stepUntil(
                        () -> {
                            socket.finishConnect();
                            received[0] = accepted.getInputStream().available();
                        },
                        () -> received[0] > 0);
            }

            assertThat(sockets.takePlain(slow.getLocalSocketAddress())).isFalse();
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
            Spin.stepUntil(
                    echo::step, () -> !log.linesWith("rejected a connection").isEmpty());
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

    /** The key and trust managers of an application may fail, for example while they load new files. */
    @Test
    void shouldEndOnlyTheConnectionWhoseHandshakeThrowsAnUncheckedException() throws Exception {
        final SSLContext failing = SSLContext.getInstance("TLSv1.3");
        failing.init(null, new TrustManager[] {new FailingTrust()}, null);
        final Echo echo = serve(node);

        assertThatThrownBy(() -> new Caller(TlsConfig.ofContext(TlsMode.REQUIRED, failing), echo).close())
                .isInstanceOf(IOException.class)
                .hasMessageContaining(FailingTrust.REASON);
    }

    /** A client that polls without waiting never selects ready keys. It only removes its closed channels. */
    @Test
    void shouldReleaseClosedChannelsWithoutASelection() throws IOException {
        final SelectorProvider sockets = client.over(SelectorProvider.provider());
        try (Selector selector = sockets.openSelector()) {
            final WeakReference<SelectionKey> closed = closedKeyOf(sockets, selector);

            selector.selectNow();

            Spin.stepUntil(System::gc, () -> closed.get() == null);
        }
    }

    private static WeakReference<SelectionKey> closedKeyOf(final SelectorProvider sockets, final Selector selector)
            throws IOException {
        try (SocketChannel socket = sockets.openSocketChannel()) {
            socket.configureBlocking(false);
            final TlsKey key = (TlsKey) socket.register(selector, SelectionKey.OP_READ);
            key.resume();
            ((TlsSelector) selector).queue(key);
            return new WeakReference<>(key);
        }
    }

    private Echo serve(final TlsConfig config) throws IOException {
        server = new Echo(config);
        return server;
    }

    private static final class FailingTrust implements X509TrustManager {
        private static final String REASON = "the trust store is being replaced";

        @Override
        public void checkClientTrusted(final X509Certificate[] chain, final String authType) {
            throw new IllegalStateException(REASON);
        }

        @Override
        public void checkServerTrusted(final X509Certificate[] chain, final String authType) {
            throw new IllegalStateException(REASON);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}

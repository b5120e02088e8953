/**
 * TLS 1.3 for the connections of members and clients.
 *
 * <p>Members and clients open sockets through a {@link java.nio.channels.spi.SelectorProvider}. With TLS, they get
 * {@link io.balsa.tls.TlsSockets} instead of the provider of the JDK. The channels of {@code TlsSockets} encrypt their data. In all other ways,
 * they behave like the JDK's channels. Without TLS, this package is not involved.
 *
 * <pre>
 *   TcpTransport, ClientGateway, clients
 *        |  channels, keys, selector
 *        v
 *   TlsSocket  ->  TlsStream (SSLEngine)  ->  socket of the JDK
 *        |               ^
 *        +---> HandshakeThread: the slow steps of a handshake
 *
 *   TlsKey, TlsSelector                   ->  key and selector of the JDK
 * </pre>
 *
 * <p>Each side needs a certificate from an authority that the other side trusts. The certificate of a node names its cluster and its id,
 * see {@link io.balsa.tls.NodeCertificate}.
 */
@NullMarked
package io.balsa.tls;

import org.jspecify.annotations.NullMarked;

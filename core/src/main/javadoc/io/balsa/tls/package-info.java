/**
 * TLS 1.3 for the connections of members and clients.
 *
 * <p>{@link io.balsa.tls.TlsConfig} contains the certificates. The certificate of a node names its cluster and its id, and must come from an
 * authority that the other side trusts.
 */
package io.balsa.tls;

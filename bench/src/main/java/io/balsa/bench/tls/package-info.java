/**
 * Measures what TLS costs, for {@code scripts/bench tls}.
 *
 * <p>{@link io.balsa.bench.tls.TlsTurns} runs one cluster for each {@link io.balsa.bench.tls.Encryption}, and loads them in turns. {@link
 * io.balsa.bench.tls.TlsCost} compares each turn with the plain one of the same round, so a machine whose speed changes does not distort the ratios.
 */
@NullMarked
package io.balsa.bench.tls;

import org.jspecify.annotations.NullMarked;

/**
 * Measures what TLS costs, for {@code scripts/bench tls}.
 *
 * <p>{@link io.balsa.bench.turns.ClusterTurns} runs one cluster for each {@link io.balsa.bench.tls.Encryption}, and sends load to the clusters in turns.
 * {@link io.balsa.bench.tls.TlsCost} compares each turn with the unencrypted turn of the same round. So changes in the speed of the machine do not
 * distort the ratios.
 */
@NullMarked
package io.balsa.bench.tls;

import org.jspecify.annotations.NullMarked;

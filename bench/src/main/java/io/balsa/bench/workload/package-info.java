/**
 * What a user implements to measure a service: a {@link io.balsa.bench.workload.Workload} on bytes, or a
 * {@link io.balsa.bench.workload.TypedWorkload} on objects. The other packages of the harness are internal.
 */
@NullMarked
package io.balsa.bench.workload;

import org.jspecify.annotations.NullMarked;

/** The kinds of calls and their results, as gRPC defines them. Calls as JSON have the same. */
@NullMarked
package io.balsa.etcd.call;

import org.jspecify.annotations.NullMarked;

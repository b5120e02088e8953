/** The program {@code balsa translate}: turns the flags of an etcd member into the settings of a node. */
@NullMarked
package io.balsa.etcd.flags;

import org.jspecify.annotations.NullMarked;

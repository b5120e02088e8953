/** Turns the requests of clients into log entries and reads. */
@NullMarked
package io.balsa.node.replica.requests;

import org.jspecify.annotations.NullMarked;

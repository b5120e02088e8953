/** A service and its client that work on buffers, so that a command allocates nothing. */
package buffers;

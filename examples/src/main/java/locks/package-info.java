/** Locks that end when their client closes, crashes or falls silent. */
package locks;

/** Memory and permits that the replicas of a process share. A replica holds them only while it has work. */
@NullMarked
package io.balsa.pool;

import org.jspecify.annotations.NullMarked;

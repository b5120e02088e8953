/** The administration of hosts with many groups: its messages, and how replicas and leaders are spread. */
@NullMarked
package io.balsa.client.hosts;

import org.jspecify.annotations.NullMarked;

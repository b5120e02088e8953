/**
 * Decides who may administer a cluster. {@link io.balsa.access.Administrators} is the only rule. Each port finds the
 * {@link io.balsa.access.Caller} of a connection, the state finds the {@link io.balsa.access.Login} of a request, and both ask that rule.
 *
 * <p>The setting {@code admin.users} may differ between nodes. So the rule is asked before a request enters the log, and never while an entry
 * is applied.
 */
@NullMarked
package io.balsa.access;

import org.jspecify.annotations.NullMarked;

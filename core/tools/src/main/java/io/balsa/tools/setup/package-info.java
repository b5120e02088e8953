/**
 * {@code balsa setup}: writes the authority, the certificates and the settings of a cluster on several machines.
 *
 * <p>{@code SetupPlan} decides the ids and the settings, {@code SetupFolder} writes the files, and {@code SetupCommand} talks to the operator.
 */
@NullMarked
package io.balsa.tools.setup;

import org.jspecify.annotations.NullMarked;

/**
 * Confines processes to some memory, processor time and disk speed, as a container does.
 *
 * <pre>
 *   Container      starts processes within Limits, and reports their ContainerUse
 *   ControlGroup   one of Linux's control groups, of version 1 or 2
 *   GroupRemover   removes the groups in the end, even if this JVM is killed
 * </pre>
 *
 * <p>The rig creates groups only below its own, moves only its own children into them, and changes no existing group.
 */
@NullMarked
package io.balsa.rig.limits;

import org.jspecify.annotations.NullMarked;

/**
 * Profiles. A profile is a named directory that says what a run measures, and with which node settings.
 *
 * <pre>
 *   profiles/NAME/
 *     README.md          purpose of the profile
 *     bench.properties   {@link io.balsa.bench.profile.BenchSetting} keys: which loads, how long
 *     node.properties    settings of each node
 *     jvm.args           flags of each node's JVM, one per line, # starts a comment
 * </pre>
 *
 * <p>If a file or a key is missing, the default applies. An unknown key is an error. Otherwise a misspelt setting would have no effect, and
 * the run would measure the wrong thing.
 */
@NullMarked
package io.balsa.bench.profile;

import org.jspecify.annotations.NullMarked;

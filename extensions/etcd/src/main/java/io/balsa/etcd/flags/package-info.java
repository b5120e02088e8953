/**
 * The program {@code balsa translate}: turns the flags of an etcd member into the settings of a node.
 *
 * <p>{@code LaunchFile} passes a file to the reader of its kind. Each reader yields a <em>launch</em> ({@code EtcdLaunch}): the variables,
 * arguments and volumes of one etcd process. {@code FlagTranslation} writes the settings for it.
 */
@NullMarked
package io.balsa.etcd.flags;

import org.jspecify.annotations.NullMarked;

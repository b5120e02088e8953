/**
 * Codecs for {@link io.balsa.typed.TypedStateMachine typed state machines}. Each of these codecs needs a library.
 *
 * <p>The libraries are optional dependencies. To use a codec, add its library to your dependencies:
 *
 * <pre>
 *   JacksonCodec     com.fasterxml.jackson.core:jackson-databind
 *   ProtobufCodec    com.google.protobuf:protobuf-java
 * </pre>
 */
@NullMarked
package io.balsa.typed.codecs;

import org.jspecify.annotations.NullMarked;

/**
 * Protocol Buffers for messages that are Java records, in the binary format and in the JSON format.
 *
 * <pre>
 *   MessageType      the fields of a record
 *     MessageField   number, name and kind of one field
 *   BinaryReader, BinaryWriter    binary format
 *   JsonReader, JsonWriter        JSON format
 * </pre>
 *
 * <p>A record is the only definition of its message: the build needs no compiler for Protocol Buffers, and there is no generated code. The
 * package supports what etcd's messages use. It does not support maps, floating-point numbers or fixed-length integers.
 */
@NullMarked
package io.balsa.etcd.protobuf;

import org.jspecify.annotations.NullMarked;

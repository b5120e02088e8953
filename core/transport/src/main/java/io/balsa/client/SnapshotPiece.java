package io.balsa.client;

import java.nio.ByteBuffer;

/**
 * A piece of a node's snapshot file. Its checksum was not verified.
 *
 * @param fileLength length of the whole file, in bytes
 * @param bytes the bytes that start at the requested offset; empty beyond the end of the file
 */
public record SnapshotPiece(long fileLength, ByteBuffer bytes) {}

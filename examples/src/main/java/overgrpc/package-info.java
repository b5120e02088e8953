/**
 * A replicated map on {@code RawNode}, with its own log and transport. It needs {@code balsa-protobuf} and grpc-java.
 *
 * <pre>
 *   Node             one process: the loop around RawNode. Start reading here
 *   Store            the state machine
 *   Transport        messages over gRPC
 *   FileStorage      the Storage: one record for each Ready
 *   RecordFile       a file of records with checksums
 *   ThreeProcesses   starts three nodes, kills the leader, and restarts it
 *   NodeProcess      one of its child processes
 * </pre>
 */
@NullMarked
package overgrpc;

import org.jspecify.annotations.NullMarked;

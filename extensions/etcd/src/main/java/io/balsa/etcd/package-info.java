/**
 * A gateway that lets clients of etcd use Balsa as if it were etcd. It runs in the process of a node.
 *
 * <pre>
 *   ApiServer        the port
 *     HttpDetector   sends each connection to gRPC or to HTTP/1.1
 *     GrpcCalls      methods over gRPC; the package grpc implements the protocol
 *     HttpCalls      methods as JSON, also over WebSocketRequests, and pages such as /health
 *       HttpBodies, HttpAnswers   count the bytes of one connection; HttpPacer stops reading while it must wait
 *   ApiMethod        one method of etcd's API: names, types of its messages, handler
 *     ApiCall        one call, over gRPC or HTTP
 *     ServedCall     finds memory for its answer, and ends it; the package memory has the limits
 *   *Service         the methods of one service of etcd
 *   *Messages        their messages
 *   Translation      translates requests of etcd into requests to the store
 *   Results          translates results of the store into answers of etcd
 *   LongRead         collects a long result outside the heap
 *   Renewals         the keep-alive stream of one client
 *   WatchStream      the watches of one client
 *   Locks            locks and elections
 *   HealthService    probes; EtcdMetrics has the page for Prometheus
 *   MemberProbes     round trips to the other members, and whether this node was removed
 *   AutoCompaction   compacts the history at intervals
 *   BlockingCalls    threads for logins, and for changes of users and members
 *   ClientWatches    the changes for watches and locks, checked against the rights of each client
 *   ClientAccess     keeps the commands of unknown clients out of the log, and extends tokens
 *   NodeStoreAccess  access to the store, through the node of this process
 *     StoreQueue     the requests that wait for it; Admission decides which are sent
 * </pre>
 *
 * <p>The gateway only translates. The replicated store in {@code io.balsa.kv} has the data and all rules.
 */
@NullMarked
package io.balsa.etcd;

import org.jspecify.annotations.NullMarked;

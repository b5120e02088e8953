/**
 * The command line of the key-value store.
 *
 * <pre>
 *   ServerProgram      runs a node: settings, RaftNode, KvStateMachine, gateways
 *   ClusterProgram     scripts/cluster
 *     ClusterFolder    the processes in a folder: ClusterProcesses for a whole cluster, JoinedNode for one node
 *     ProcessMark      distinguishes a process from a later one with the same id
 *     ClusterMembers   adds and removes members of any running cluster, and moves its leader
 *     ClusterGrowth    adds a process to a local cluster
 *     KeyCommands      reads and writes of keys
 *     *Command         other subcommands with a class of their own
 *     RecordLine       prints a key and its value as one line
 *     StoreClients     connects these subcommands to the store
 *   LogProgram         scripts/log
 *     DataReport       everything found in a data directory; DataReportText and Json print it
 *     EntryDump        prints entries; EntryText describes their payloads
 *   BackupProgram      scripts/backup
 *     ClusterBackup    asks a node for a snapshot and copies it
 *     ClusterRestore   creates the folder of a new cluster from a backup
 *     ArchiveRestore   turns an archive into a backup of a chosen moment; ArchiveText describes an archive
 *     LossList         lists what a recovery after a disaster may lose
 *   CommandLines       what all programs share: options, errors and exit codes
 * </pre>
 */
@NullMarked
package io.balsa.kv.tools;

import org.jspecify.annotations.NullMarked;

<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The protocol between clients and the client port of a node. It runs over TCP; every message is a WireFrame
  (length, CRC32C), then the message header, then the block below, then the text or body named in the description:

      0        4        8                16                     16 + blockLength
      +========+========+================+======================+=====================+
      | length | crc32c | message header | block of the message | text, or body bytes |
      +========+========+================+======================+=====================+

  A *body* is a sequence of bytes up to the end of the frame; the message does not repeat its length.

  There is no separate message for a command. The client sends a CommandEntry of the entry schema (id 1003), followed by
  the bytes of the command. This is exactly the payload of the log entry, so every stage from the socket to the log copies
  it unchanged.

  client                                  node
    | ClientHello                           |
    |======================================>|  the client speaks first
    |           ClientWelcome or ClientRefused
    |<======================================|  after a rejection, the node closes the connection
    | SessionOpen                           |
    |======================================>|  to the leader only; the session is replicated
    |                         SessionOpened |
    |<======================================|
    | CommandEntry + bytes, many at a time  |
    |======================================>|  sequence 1, 2, 3 ... within the session
    |                   CommandReply + body |
    |<======================================|  one per command, matched by sequence
    | Query + body                          |
    |======================================>|  to any node; a follower first asks the leader
    |                          Reply + body |
    |<======================================|  matched by correlationId; the same for RelaxedQuery, which needs no leader
    |                          LeaderChange |
    |<======================================|  at any time; from then on, commands on this connection are rejected

  After a LeaderChange, a NOT_LEADER or a broken connection, the client connects to the leader. It sends every unanswered
  command again, in order, with the same session and sequences. The replicated session table applies each one only once
  (Raft dissertation, section 6.3). The leader itself may also send NOT_LEADER, and a LeaderChange that names itself. It does
  so if it rejected a command or may have lost one, and then accepts no later command on this connection.

  A NOT_LEADER with a body of the one byte 1 means that the node has deferred the request. The client may send it again on the same
  connection. The leader defers all later commands, too, until the client goes back to a sequence that it has already sent, or
  acknowledges all commands before one. So the client must wait for the last deferral, and then begin with its first deferred command.
  A client announces that it does so with a Ping whose nonce is the lowest int64 plus 2. Other clients get deferrals only for commands,
  if there is no room for them or their replies. The oldest releases ignore the body, and connect again.

  A connection has one session at a time: that of the last command or SessionOpened. A session is served only by the newest
  connection that sent one of its commands. The node sends replies there and closes older connections.

  TakeSnapshot, ReadSnapshot and ChangeCluster end with the credentials of the client, at most 1024 bytes, which may be empty.
  The state machine decides with them whether the client may administer the cluster.

  The header of ClientHello contains the version of the protocol, and a node rejects a version that it does not know. ClientHello
  and ClientRefused never change, so a client can always read the rejection. All other headers contain the version 0.

  A client that has a session ends the body of its ClientHello with the id (int64), so that the leader does not evict that session.

  Version 0 reaches group 0, the only group of a RaftNode. Version 1 adds:

  * Groups. The body of ClientHello starts with the id of a group (int32), or with -1 for the host itself.
  * Growth. A block may be longer than the receiver expects, and the receiver skips the rest. Only CommandEntry cannot grow.
  * Channels. A connection to the host itself carries channels. A channel acts like a connection to one group: it starts with
    ClientHello, and all rules above apply to it. The client ends it with ChannelClose, the node with ClientRefused. Both sides
    discard the messages of a channel that has ended. Ping always belongs to the connection. For each group, only one channel
    of a connection may send commands.
  * Whereabouts. A ClientRefused for UNKNOWN_GROUP may have a body after its text: "+" and the hosts that have the group, or else
    "?" and the hosts that may have it, both as id=host:port,id=host:port. After "?", the other hosts in the connection's list of
    members lack the group. The news may be a few ticks old.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.balsa.codec.sbe.client" id="1002" version="0" semanticVersion="1.0"
                   description="Messages between clients and nodes" byteOrder="littleEndian">
    <types>
        <composite name="messageHeader" description="Type of the message that follows, and the length of its block">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <type name="WaitTotals" primitiveType="int64" length="12" description="Nanoseconds for each WaitReason of a node, in its order; older releases have fewer"/>
        <type name="TimeCounts" primitiveType="int64" length="20"
              description="How often something took at most 10, 20, 50, 100 us, and so on up to 10 s; the last number counts longer times"/>
        <composite name="text" description="UTF-8 text with its length in bytes">
            <type name="length" primitiveType="uint16" maxValue="4096"/>
            <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
        </composite>
        <enum name="RefusalReason" encodingType="uint8" description="Reason for rejecting a connection">
            <validValue name="CLUSTER_MISMATCH" description="The client expects another cluster">1</validValue>
            <validValue name="VERSION_MISMATCH" description="The client uses another version of the protocol">2</validValue>
            <validValue name="TOO_MANY_CONNECTIONS" description="The node has reached its limit of connections">3</validValue>
            <validValue name="FRAME_TOO_LARGE" description="A frame exceeds the node's limit">4</validValue>
            <validValue name="UNKNOWN_GROUP" description="The host has no replica of the group">5</validValue>
            <validValue name="OVERLOADED" description="Too many requests wait for the group; send fewer at a time">6</validValue>
            <validValue name="UNAVAILABLE" description="The replica does not serve this channel now; try again">7</validValue>
        </enum>
        <enum name="NodeRole" encodingType="uint8" description="Role of the node in its cluster">
            <validValue name="FOLLOWER">0</validValue>
            <validValue name="PRE_CANDIDATE">1</validValue>
            <validValue name="CANDIDATE">2</validValue>
            <validValue name="LEADER">3</validValue>
        </enum>
        <enum name="SyncMode" encodingType="uint8" description="When log writes are synced to disk">
            <validValue name="EVERY_BATCH" description="Before they are acknowledged">0</validValue>
            <validValue name="NEVER" description="Never; the operating system decides when to write">1</validValue>
        </enum>
        <enum name="ClusterOperation" encodingType="uint8" description="Requested state of a node; repeated requests change nothing">
            <validValue name="LEAD" description="The node is the leader; it must be a voter">0</validValue>
            <validValue name="ADD_LEARNER" description="The node receives the log; it votes only if it already did">1</validValue>
            <validValue name="ADD_VOTER" description="The node is a voter">2</validValue>
            <validValue name="REMOVE" description="The node is not a member">3</validValue>
            <validValue name="JOIN"
                        description="A new node is a learner; with node id 0, the leader chooses an unused id, also for a repeated request">4</validValue>
            <validValue name="REQUIRE_ZONES" description="Commits need voters in two zones; the node id is ignored">5</validValue>
            <validValue name="LIFT_ZONES" description="Commits need only a majority; the node id is ignored">6</validValue>
            <validValue name="ADD_WITNESS" description="The node is a voter that stores no data; it must run as a witness">7</validValue>
        </enum>
    </types>

    <sbe:message name="ClientHello" id="1" description="First message of a client. Never changes">
        <field name="clusterId" id="1" type="int64" description="Expected cluster, 0 for any"/>
    </sbe:message>

    <sbe:message name="ClientWelcome" id="2" description="The node accepts the connection">
        <field name="clusterId" id="1" type="int64"/>
        <field name="nodeId" id="2" type="int32"/>
        <field name="leaderId" id="3" type="int32" description="Id of the leader, which may be this node; 0 if unknown"/>
        <field name="maxCommandBytes" id="4" type="int32" description="Largest command or query, without headers"/>
        <field name="maxResponseBytes" id="5" type="int32" description="Largest body of a reply"/>
        <field name="logOrigin" id="7" type="int64"
               description="Origin of the node's log, 0 if unknown. With another origin, sessions are lost. Missing in the first release"/>
        <field name="hasGroups" id="9" type="uint8" description="1 for a RaftHost, 0 for a RaftNode; older releases end the block before this field"/>
        <field name="takesTimeouts" id="11" type="uint8" description="1 if the client may send Timeout; older releases end the block before this field"/>
        <field name="streamsEvents" id="12" type="uint8"
               description="1 if the node sends events without a request for each answer; older releases end the block before this field"/>
        <data name="leaderAddress" id="6" type="text" description="Client address of the leader, host:port; may be empty"/>
        <data name="memberAddresses" id="8" type="text"
              description="Client addresses of the other members, id=host:port,id=host:port; may be empty. Older releases end the message before it"/>
        <data name="foundingReason" id="10" type="text"
              description="What a node or host without data waits for. Otherwise, and in older releases, the message ends before it"/>
    </sbe:message>

    <sbe:message name="ClientRefused" id="3" description="The node closes the connection after this message. Never changes">
        <field name="reason" id="1" type="RefusalReason"/>
        <data name="reasonText" id="2" type="text" description="Explanation for the user, with the values that did not match"/>
    </sbe:message>

    <sbe:message name="SessionOpen" id="4" description="Requests a session; answered by SessionOpened, or by Reply if rejected">
        <field name="correlationId" id="1" type="int64" description="Chosen by the client, repeated in the answer"/>
    </sbe:message>

    <sbe:message name="SessionOpened" id="5" description="A session is open and attached to this connection">
        <field name="correlationId" id="1" type="int64"/>
        <field name="sessionId" id="2" type="int64"/>
        <field name="window" id="3" type="int32" description="Most commands that may be unanswered at a time"/>
    </sbe:message>

    <sbe:message name="SessionClose" id="6" description="Closes a session; answered by Reply. The id 0 stands for the session that this channel has asked for">
        <field name="correlationId" id="1" type="int64"/>
        <field name="sessionId" id="2" type="int64"/>
    </sbe:message>

    <sbe:message name="CommandReply" id="7"
                 description="Result of a command; body: response of the state machine, or text with the reason for a rejection">
        <field name="sessionId" id="1" type="int64"/>
        <field name="sequence" id="2" type="int64"/>
        <field name="status" id="3" type="uint8" description="Code of a ResponseStatus"/>
    </sbe:message>

    <sbe:message name="Query" id="8"
                 description="A linearizable read; body: the query. After NOT_LEADER, the client sends it to the leader">
        <field name="correlationId" id="1" type="int64" description="Chosen by the client, repeated in the answer"/>
    </sbe:message>

    <sbe:message name="Reply" id="9"
                 description="Answers SessionClose, Query, RelaxedQuery, TakeSnapshot, ReadSnapshot, ChangeCluster, ReceiveEvents and a rejected SessionOpen; body: the
                              response, or text with a reason">
        <field name="correlationId" id="1" type="int64"/>
        <field name="status" id="2" type="uint8" description="Code of a ResponseStatus"/>
    </sbe:message>

    <sbe:message name="LeaderChange" id="10"
                 description="The leader has changed or is unknown. From now on, commands on this connection are rejected">
        <field name="leaderId" id="1" type="int32" description="Id of the leader, which may be this node; 0 if unknown"/>
        <data name="leaderAddress" id="2" type="text" description="Client address of the leader, host:port; may be empty"/>
    </sbe:message>

    <sbe:message name="StatusRequest" id="11" description="Requests the status of the node; needs no leader and no session">
        <field name="correlationId" id="1" type="int64" description="Chosen by the client, repeated in the answer"/>
    </sbe:message>

    <sbe:message name="StatusReply" id="12" description="Status of the node; totals count from the start of its process">
        <field name="correlationId" id="1" type="int64"/>
        <field name="clusterId" id="2" type="int64"/>
        <field name="nodeId" id="3" type="int32"/>
        <field name="leaderId" id="4" type="int32" description="0 if unknown"/>
        <field name="term" id="5" type="int64"/>
        <field name="firstIndex" id="6" type="int64" description="Index of the oldest log entry"/>
        <field name="lastIndex" id="7" type="int64" description="Index of the newest log entry"/>
        <field name="commitIndex" id="8" type="int64"/>
        <field name="appliedIndex" id="9" type="int64"/>
        <field name="processId" id="10" type="int64"/>
        <field name="uptimeMs" id="11" type="int64"/>
        <field name="cpuNs" id="12" type="int64" description="CPU time of the process"/>
        <field name="allocatedBytes" id="13" type="int64" description="Heap bytes allocated by the agents' threads"/>
        <field name="gcCount" id="14" type="int64" description="Number of garbage collections"/>
        <field name="syncs" id="15" type="int64" description="Number of log syncs"/>
        <field name="commands" id="16" type="int64" description="Number of commands applied"/>
        <field name="queries" id="17" type="int64" description="Number of queries answered"/>
        <field name="elections" id="18" type="int64" description="Number of terms in which this node was leader since its start"/>
        <field name="badPeerFrames" id="19" type="int64" description="Number of damaged or meaningless frames on the peer port"/>
        <field name="badClientFrames" id="20" type="int64" description="Number of damaged or meaningless frames on the client port"/>
        <field name="connections" id="21" type="int32" description="Number of current client connections"/>
        <field name="role" id="22" type="NodeRole"/>
        <field name="syncMode" id="23" type="SyncMode"/>
        <field name="snapshotIndex" id="24" type="int64" description="Index of the newest complete snapshot, 0 for none"/>
        <field name="slowSyncs" id="25" type="int64" description="Number of log syncs that took longer than 10 ms"/>
        <field name="slowSyncNs" id="26" type="int64" description="Total time of the slow syncs"/>
        <field name="mappedBytes" id="28" type="int64" description="Size of the mapped log files"/>
        <field name="offHeapBytes" id="29" type="int64" description="Memory outside the heap for the log and for replies kept for clients"/>
        <field name="failedSnapshotIndex" id="30" type="int64"
               description="Index of the last failed snapshot; 0 if none has failed since one was requested"/>
        <field name="logOrigin" id="31" type="int64"
               description="Random number that identifies the log, 0 for none; older releases end the block before this field"/>
        <field name="commandVersion" id="32" type="int32"
               description="Active version of commands at appliedIndex; older releases end the block before this field"/>
        <field name="newestCommandVersion" id="33" type="int32" description="Newest version of commands that the node supports"/>
        <field name="commitTimes" id="34" type="TimeCounts"
               description="Times until commands were committed, on the leader; older releases end the block before this field"/>
        <field name="syncTimes" id="35" type="TimeCounts" description="Times of log syncs"/>
        <field name="stateAgeNs" id="36" type="int64" description="Time since the state contained everything that was committed"/>
        <field name="differentStates" id="37" type="int32"
               description="Number of members whose state differs from that of the node; older releases end the block before this field"/>
        <field name="equalStateIndex" id="38" type="int64" description="Last index at which these states were equal, 0 for none"/>
        <field name="differentStateIndex" id="39" type="int64" description="First index at which they differed, 0 for none"/>
        <field name="zone" id="50" type="int32" description="Zone of the node, 0 for none; older releases end the block before this field"/>
        <field name="needsTwoZones" id="51" type="int32" description="1 if commits need two zones at appliedIndex, 0 if not"/>
        <field name="witness" id="52" type="int32" description="1 if the node runs as a witness, 0 if not; older releases end the block before this field"/>
        <field name="voterCount" id="53" type="int32"
               description="Number of voters at appliedIndex, including witnesses; older releases end the block before this field"/>
        <field name="witnessCount" id="54" type="int32" description="Number of witnesses at appliedIndex"/>
        <field name="rejoining" id="55" type="int32"
               description="1 if the node does not vote before it has caught up, 0 if not; older releases end the block before this field"/>
        <field name="impairment" id="56" type="int32"
               description="Number of the Impairment.Cause from 1 on, 0 for none; older releases end the block before this field"/>
        <field name="waitsNs" id="57" type="WaitTotals"
               description="How long the requests of all groups have waited; older releases end the block before this field"/>
        <data name="dataDirectory" id="27" type="text"/>
    </sbe:message>

    <sbe:message name="Ping" id="13" description="The client checks the connection; the node also sees that the client is alive">
        <field name="nonce" id="1" type="int64" description="Any number, repeated in the answer"/>
    </sbe:message>

    <sbe:message name="Pong" id="14"
                 description="Answer to Ping. If the members have changed, the node also sends one after the next command, query or Ping, with the
                              nonce 0 and a body like memberAddresses in ClientWelcome. While a slow query of the client runs, the node sends
                              Pongs with the lowest int64 as their nonce. The next higher nonce, on any channel, says that the state machine is
                              working through requests that have waited for long">
        <field name="nonce" id="1" type="int64"/>
    </sbe:message>

    <sbe:message name="TakeSnapshot" id="15"
                 description="Requests a snapshot from the leader; body: credentials. Answered by Reply, whose body is an index (int64). A snapshot of this
                              index or a later one contains everything acknowledged so far; StatusReply shows when it is complete">
        <field name="correlationId" id="1" type="int64" description="Chosen by the client, repeated in the answer"/>
    </sbe:message>

    <sbe:message name="ChangeCluster" id="16"
                 description="Asks the leader to change the members or the leader; body: credentials. Once that is done, the body of the Reply lists the
                              members as text; after JOIN, it contains the settings of the new node">
        <field name="correlationId" id="1" type="int64"
               description="Chosen by the client, repeated in the answer. For JOIN, a negative value is random, and identifies a repeated request"/>
        <field name="nodeId" id="2" type="int32"/>
        <field name="operation" id="3" type="ClusterOperation"/>
    </sbe:message>

    <sbe:message name="ReadSnapshot" id="17"
                 description="Requests a piece of a snapshot file of the node; body: credentials. The body of the Reply is the length of the file (int64) and
                              the bytes from the position on, as many as the node sends at a time">
        <field name="correlationId" id="1" type="int64" description="Chosen by the client, repeated in the answer"/>
        <field name="index" id="2" type="int64" description="Index of the last entry in the snapshot"/>
        <field name="position" id="3" type="int64" description="Offset in the file, in bytes"/>
    </sbe:message>

    <sbe:message name="ReceiveEvents" id="18"
                 description="Requests the events that the state machine sends to a session. Answered by Reply as soon as there are any; its
                              body is an EventBatch. A request that repeats the correlation id acknowledges events, and allows further
                              answers. A request with another id replaces this one">
        <field name="correlationId" id="1" type="int64" description="Chosen by the client, repeated in the answer"/>
        <field name="sessionId" id="2" type="int64"/>
        <field name="afterNumber" id="3" type="int64" description="Number of the last event that the client has, 0 for none"/>
    </sbe:message>

    <sbe:message name="RelaxedQuery" id="19"
                 description="A read that the node may answer without messages to other nodes; body: the query. Answered by Reply">
        <field name="correlationId" id="1" type="int64" description="Chosen by the client, repeated in the answer"/>
        <field name="maxAgeNs" id="2" type="int64"
               description="Highest age of the state that answers, in nanoseconds. -1: linearizable, but the lease of the leader is enough proof"/>
    </sbe:message>

    <sbe:message name="ChannelSwitch" id="20" description="The following messages in this direction belong to another channel">
        <field name="channel" id="1" type="int64" description="Chosen by the client, and never used again; 0 for the connection itself"/>
    </sbe:message>

    <sbe:message name="ChannelClose" id="21" description="The client ends the current channel"/>

    <sbe:message name="HostRequest" id="22"
                 description="Administers a host, on a connection to the host itself, one request at a time; body: a HostCall. Answered by Reply.
                              A RaftNode answers only the call INIT">
        <field name="correlationId" id="1" type="int64" description="Chosen by the client, repeated in the answer"/>
    </sbe:message>

    <sbe:message name="Timeout" id="23"
                 description="Sets the deadline of the following commands and queries on this channel. The node refuses those that it cannot
                              answer by then with CHANGE_DELAYED, and does not execute them. It defers the commands behind a refused one">
        <field name="leftNs" id="1" type="int64" description="Time from this message until the deadline"/>
    </sbe:message>
</sbe:messageSchema>

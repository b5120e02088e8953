<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The messages between the nodes of one cluster. On the wire, a length and a CRC32C come before each message (WireFrame).

  The first message on a connection is Hello. The reply is Welcome or Refused. After Welcome, both nodes can send any message at
  any time. After Refused, the connection is closed. A connection can also start with an Introduction, and then has no other message.

  Hello names the versions that its sender supports. Welcome names the version that both nodes use from then on. This version
  is in the header of all later messages, and no node sends a message that only a newer version has. Hello, Welcome and Refused
  have the same layout in all versions, so nodes of any two versions can at least report why they cannot communicate.

  This release supports versions 11 and 12. They have the same messages. A node that uses 12 can apply EVENTS_RELEASE entries.

  A message can gain fields at the end of its block. The receiver skips the fields that it does not know.

  Each message of the Raft algorithm starts with the id of its Raft group, at offset 0 of the block. The length of each block,
  and of everything before it, is a multiple of 8 bytes. So the entries after a block are aligned.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.balsa.codec.sbe.peer" id="1001" version="12" semanticVersion="12.0"
                   description="Messages between the members of a cluster" byteOrder="littleEndian">
    <types>
        <composite name="messageHeader" description="Type of the message that follows, and the length of its block">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <composite name="text" description="UTF-8">
            <type name="length" primitiveType="uint16" maxValue="512"/>
            <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
        </composite>
        <type name="Address" primitiveType="char" length="272" characterEncoding="UTF-8"
              description="host:peerPort:clientPort, followed by zero bytes"/>
        <type name="MemberIds" primitiveType="int32" length="64" description="Node ids in ascending order, followed by zeros"/>
        <type name="AncestorIds" primitiveType="int32" length="16" description="Group ids, the parent first"/>
        <type name="AncestorIndexes" primitiveType="int64" length="16" description="Log indexes, followed by zeros"/>
        <set name="VoteRequestFlags" encodingType="uint32">
            <choice name="preVote"
                    description="Pre-vote: asks whether the voter would grant its vote; the answer does not commit the voter to anything">0</choice>
            <choice name="leadershipTransfer" description="The current leader requested this election">1</choice>
        </set>
        <set name="VoteReplyFlags" encodingType="uint32">
            <choice name="preVote" description="Reply to a pre-vote">0</choice>
            <choice name="granted" description="The vote is granted">1</choice>
        </set>
        <set name="SnapshotEndedFlags" encodingType="uint32">
            <choice name="succeeded" description="The snapshot is durable on the follower, or the follower did not need it">0</choice>
        </set>
        <set name="AppendReplyFlags" encodingType="uint32">
            <choice name="rejected" description="The entry before the first sent entry does not match the follower's log">0</choice>
        </set>
        <set name="LogOriginFlags" encodingType="uint32">
            <choice name="committed" description="The entry that contains the origin is committed">0</choice>
        </set>
        <set name="ReadRequestFlags" encodingType="uint32">
            <choice name="unanimous" description="All other voters must confirm the reads; a majority is not enough">0</choice>
        </set>
    </types>

    <!-- The connection -->
    <sbe:message name="Hello" id="1" blockLength="40" description="First message on a connection, from the node that opened it">
        <field name="clusterId" id="1" type="int64" description="Cluster of the sender"/>
        <field name="incarnation" id="2" type="int64" description="Random number that the sender created with its data directory"/>
        <field name="attempt" id="3" type="int64"
               description="Increases with each connection that the sender opens, also after a restart; the highest number is the newest connection"/>
        <field name="nodeId" id="4" type="int32" description="Id of the sender"/>
        <field name="targetId" id="5" type="int32" description="Id of the node that the sender expects to reach"/>
        <field name="oldestVersion" id="6" type="int32" description="Oldest version of this schema that the sender supports"/>
        <field name="newestVersion" id="7" type="int32" description="Newest version of this schema that the sender supports"/>
    </sbe:message>
    <sbe:message name="Welcome" id="2" blockLength="24" description="Reply to Hello: the connection is accepted">
        <field name="clusterId" id="1" type="int64" description="Cluster of the sender"/>
        <field name="incarnation" id="2" type="int64" description="Random number that the sender created with its data directory"/>
        <field name="nodeId" id="3" type="int32" description="Id of the sender"/>
        <field name="version" id="4" type="int32"
               description="Version of all messages that follow: the newest version that both nodes support"/>
    </sbe:message>
    <sbe:message name="Refused" id="3" blockLength="0" description="Reply to Hello: the connection is rejected">
        <data name="reason" id="1" type="text" description="Text for people: what does not match, with the values of both nodes"/>
    </sbe:message>
    <sbe:message name="KeepAlive" id="4" blockLength="0"
                 description="Sent if the node had no other message to send for some time; a connection without messages counts as dead"/>

    <!-- Lost entries: a node learns from the others that its data directory was emptied or replaced by an old copy -->
    <!-- From version 8 on, the block may have 16 more bytes: two int64 with the sender's StateGuard.ownKey, the high one first -->
    <sbe:message name="IndexReport" id="5" blockLength="24"
                 description="First message in each direction, repeated from time to time: how much of the log each node has had">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="commandVersion" id="4" type="int32"
               description="Newest command version that the sender can apply; 65535 from a witness"/>
        <field name="heldIndex" id="2" type="int64" offset="8"
               description="Last index up to which the sender's log is durable and committed"/>
        <field name="rememberedIndex" id="3" type="int64"
               description="Highest heldIndex that the sender ever received from the receiver, 0 for none"/>
    </sbe:message>

    <sbe:message name="Zone" id="25" blockLength="8" description="Sent before each IndexReport, and from time to time, by a node that has a zone">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="zone" id="2" type="int32" description="Zone of the sender as long as this connection lasts, from 1"/>
    </sbe:message>

    <sbe:message name="WitnessNotice" id="45" blockLength="8"
                 description="Sent before an IndexReport to a witness of the sender's membership, unless it has reported that it runs as one">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
    </sbe:message>

    <sbe:message name="LeaseLimit" id="46" blockLength="16" description="Sent once on a connection, before any answer to a leader">
        <field name="groupId" id="1" type="int32" description="Always 0; the message holds for all groups"/>
        <field name="leaseNs" id="2" type="int64" offset="8" description="Longest lease that the election timeout of the sender protects"/>
    </sbe:message>

    <sbe:message name="LogOrigin" id="6" blockLength="32"
                 description="Origin of the sender's log; valid for all messages that follow, until the next LogOrigin. Outside a link: origin of a restored group that other hosts run">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="flags" id="2" type="LogOriginFlags"/>
        <field name="origin" id="3" type="int64" description="Origin as in TermStartEntry, 0 for none"/>
        <field name="index" id="4" type="int64"
               description="Index of the entry with the origin. Without an origin: last index up to which the sender has not seen the entries of its log"/>
        <field name="originTerm" id="5" type="int64" description="Term of the entry with the origin, 0 without an origin. For restored logs, see io.balsa.log.state.Origin"/>
    </sbe:message>

    <!-- Replicas that differ: each node takes a hash of its state at the same indexes, and sends it to the others -->
    <sbe:message name="StateHash" id="7" blockLength="24" description="Hash of the sender's state">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="commandVersion" id="2" type="int32"
               description="Newest command version that the sender's state machine can apply; only hashes with the same one can be compared"/>
        <field name="index" id="3" type="int64" description="Index of the last entry that the state contains"/>
        <field name="hash" id="4" type="int64" description="The hash, not 0"/>
    </sbe:message>

    <!-- Addresses: a node announces its own, and each member passes on all that it knows -->
    <sbe:message name="Announcement" id="8" blockLength="288" description="Address that a node has announced">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="nodeId" id="2" type="int32" description="Id of the node with this address"/>
        <field name="generation" id="3" type="int64" description="Increases with each new address of that node, from 1; 0 if it comes from the settings of a member"/>
        <field name="address" id="4" type="Address"/>
    </sbe:message>
    <sbe:message name="Introduction" id="9" blockLength="304"
                 description="Address of the sender, for a member that has no connection with it. The member closes the connection, or replies with Refused">
        <field name="clusterId" id="1" type="int64" description="Cluster of the sender"/>
        <field name="nodeId" id="2" type="int32" description="Id of the sender"/>
        <field name="targetId" id="3" type="int32" description="Id of the node that the sender expects to reach"/>
        <field name="generation" id="4" type="int64" description="As in Announcement"/>
        <field name="address" id="5" type="Address"/>
    </sbe:message>

    <!-- Elections -->
    <sbe:message name="VoteRequest" id="10" blockLength="56" description="RequestVote (paper, 5.2) and PreVote (thesis, 9.6)">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="flags" id="2" type="VoteRequestFlags"/>
        <field name="term" id="3" type="int64" description="Term of the candidate; in a pre-vote, the term that it would start"/>
        <field name="lastIndex" id="4" type="int64" description="Index of the candidate's last entry"/>
        <field name="lastTerm" id="5" type="int64" description="Term of the candidate's last entry"/>
        <field name="priority" id="6" type="int32"
               description="Priority of the candidate; a voter may reject a candidate whose priority is lower than its own"/>
        <field name="commitIndex" id="7" type="int64" offset="40"
               description="Index of the last entry that the candidate knows to be committed"/>
        <field name="commitTerm" id="8" type="int64" description="Term of the entry at commitIndex"/>
    </sbe:message>
    <sbe:message name="VoteReply" id="11" blockLength="32" description="Reply to VoteRequest">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="flags" id="2" type="VoteReplyFlags"/>
        <field name="term" id="3" type="int64" description="Term of the voter; if a pre-vote is granted, the term of the request"/>
        <field name="commitIndex" id="4" type="int64" description="Index of the last entry that the voter knows to be committed"/>
        <field name="commitTerm" id="5" type="int64" description="Term of the entry at commitIndex"/>
    </sbe:message>

    <!-- Replication -->
    <sbe:message name="AppendRequest" id="12" blockLength="56"
                 description="AppendEntries (paper, 5.3); entryCount aligned entry frames follow the block, all of the same term">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="entryCount" id="2" type="int32" description="Number of entries that follow, may be 0"/>
        <field name="term" id="3" type="int64" description="Term of the leader"/>
        <field name="prevIndex" id="4" type="int64" description="Index of the entry before the first sent entry, 0 if there is none"/>
        <field name="prevTerm" id="5" type="int64" description="Term of the entry at prevIndex"/>
        <field name="entriesTerm" id="6" type="int64" description="Term of all entries that follow"/>
        <field name="commitIndex" id="7" type="int64" description="Commit index of the leader"/>
        <field name="readRound" id="8" type="int64"
               description="Number of the newest round that confirms reads (thesis, 6.4); the reply returns it"/>
    </sbe:message>
    <sbe:message name="AppendReply" id="13" blockLength="48" description="Reply to AppendRequest">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="flags" id="2" type="AppendReplyFlags"/>
        <field name="term" id="3" type="int64" description="Term of the follower"/>
        <field name="index" id="4" type="int64"
               description="Last index that is durable and matches the leader's log; if rejected, the prevIndex that does not match"/>
        <field name="hintIndex" id="5" type="int64" description="If rejected: highest index that could match"/>
        <field name="hintTerm" id="6" type="int64" description="If rejected: term of the follower's entry at hintIndex"/>
        <field name="readRound" id="7" type="int64" description="The readRound of the request"/>
    </sbe:message>
    <sbe:message name="Heartbeat" id="14" blockLength="32" description="Heartbeat of the leader (paper, 5.2)">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="term" id="2" type="int64" offset="8" description="Term of the leader"/>
        <field name="commitIndex" id="3" type="int64" description="Last committed index that the leader knows to be in the follower's log"/>
        <field name="readRound" id="4" type="int64"
               description="Number of the newest round that confirms reads (thesis, 6.4); the reply returns it"/>
    </sbe:message>
    <sbe:message name="HeartbeatReply" id="15" blockLength="24" description="Reply to Heartbeat">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="term" id="2" type="int64" offset="8" description="Term of the follower"/>
        <field name="readRound" id="3" type="int64" description="The readRound of the request"/>
    </sbe:message>
    <sbe:message name="TimeoutNow" id="16" blockLength="16" description="Asks the receiver to start an election immediately (thesis, 3.10)">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="term" id="2" type="int64" offset="8" description="Term of the leader"/>
    </sbe:message>

    <!-- Sent only after a state machine has thrown an exception -->
    <sbe:message name="ExceptionCount" id="26" blockLength="32"
                 description="How many exceptions the sender's state machine threw while it applied a range of entries">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="question" id="2" type="int32" description="1 asks for the receiver's count for the same range; 0 is the answer"/>
        <field name="firstIndex" id="3" type="int64" description="Index of the first entry of the range"/>
        <field name="lastIndex" id="4" type="int64" description="Index of the last entry of the range"/>
        <field name="exceptions" id="5" type="int64" description="Number of exceptions, -1 if the sender does not know it"/>
    </sbe:message>

    <sbe:message name="Lagging" id="27" blockLength="8"
                 description="Repeated while the sender cannot serve: it would be a bad leader">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
    </sbe:message>

    <sbe:message name="Applied" id="37" blockLength="24"
                 description="How far a learner has applied its log. The leader repeats the question until the learner may become a voter">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="question" id="2" type="int32" description="1 asks for the receiver's index; 0 is the answer"/>
        <field name="index" id="3" type="int64" description="Last index that the sender's state contains"/>
        <field name="parts" id="4" type="int64" description="Grows while the sender's host receives any snapshot"/>
    </sbe:message>

    <sbe:message name="Pace" id="38" blockLength="16"
                 description="Repeated while a follower works through committed entries that have waited">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="commandsPerMinute" id="2" type="int32" description="Unused; always the highest value"/>
        <field name="appliedIndex" id="3" type="int64"
               description="The highest value once the sender has caught up"/>
    </sbe:message>
    <sbe:message name="TermHistory" id="39" blockLength="24"
                 description="Where the last terms of the leader's log began. The list (TermStarts) extends the block, padded to 8 bytes">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="startsLength" id="2" type="int32" description="Length of the list in bytes"/>
        <field name="term" id="3" type="int64" description="Term of the leader"/>
        <field name="commitIndex" id="4" type="int64" description="Commit index of the leader"/>
    </sbe:message>

    <!-- Hosts with many groups. A node with one group ignores HostBeat, Link, Invitation, Dissolved and PlacementCall. -->

    <sbe:message name="HostBeat" id="28" blockLength="8"
                 description="A loop of the sender is running. Replaces the heartbeats of the loop's resting groups">
        <field name="groupId" id="1" type="int32" description="-1: the message is for all loops of the receiver"/>
        <field name="loop" id="2" type="int32" description="Number of the sender's loop, from 0"/>
    </sbe:message>

    <sbe:message name="Link" id="29" blockLength="24"
                 description="Names the two replicas between which the following messages of a group pass, until the next Link. From version 9, group -1 says that the loop has named all its groups">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="loop" id="2" type="int32" description="Number of the loop that runs the sender's replica"/>
        <field name="senderToken" id="3" type="int64" description="Changes with each start of the sender's replica; 0 if none runs"/>
        <field name="receiverToken" id="4" type="int64" description="The last senderToken that this replica has received, 0 for none; -1 for none, if a receiver without a replica should answer; -2 if the sender has a replica that does not run"/>
    </sbe:message>

    <sbe:message name="Rest" id="30" blockLength="24"
                 description="The follower starts no election while the leader's HostBeats arrive; before version 9, only until the next append">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="term" id="2" type="int64" offset="8" description="Term of the leader"/>
        <field name="index" id="3" type="int64" description="Last index of the leader's log, which is committed"/>
    </sbe:message>

    <sbe:message name="Wake" id="31" blockLength="8" description="Rejects or withdraws a Rest">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
    </sbe:message>

    <sbe:message name="SplitStatus" id="32" blockLength="24"
                 description="How far a split of the group has got on the sender's host. A replica that waits in the split repeats its question">
        <field name="groupId" id="1" type="int32" description="Id of the parent"/>
        <field name="childId" id="2" type="int32" description="Id of the child"/>
        <field name="index" id="3" type="int64" description="Index of the command that splits the parent"/>
        <field name="stage" id="4" type="int32" description="Position of a constant of SplitHandler.Stage"/>
        <field name="question" id="5" type="int32" description="1 asks for the receiver's stage; 0 is the answer"/>
    </sbe:message>

    <sbe:message name="Invitation" id="33" blockLength="464"
                 description="Repeated while the receiver is a member of a group, but lacks its state. Needs no link">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="leads" id="2" type="int32" description="1 if the sender leads the group"/>
        <field name="parentIds" id="3" type="AncestorIds" description="The ancestors of the child of a split, as far as the sender's host knows them; none for another group"/>
        <field name="indexes" id="4" type="AncestorIndexes" description="Index of the command that has split each of them"/>
        <field name="firstMembers" id="5" type="MemberIds" description="Members of the parent at the split, or those that have created the group"/>
        <field name="origin" id="6" type="int64" description="Origin of the group's log; tells a restored group from an earlier one with its id"/>
    </sbe:message>

    <sbe:message name="Dissolved" id="34" blockLength="16"
                 description="Answers a Link: an operator has removed the group from all hosts, so the receiver deletes its replica">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="origin" id="2" type="int64" offset="8" description="Origin of the group's log, 0 if it had none"/>
    </sbe:message>

    <sbe:message name="MessageList" id="35" blockLength="8"
                 description="Short messages of many groups. They extend the block, each with its frame header">
        <field name="groupId" id="1" type="int32" description="-1"/>
    </sbe:message>

    <sbe:message name="PlacementCall" id="36" blockLength="24"
                 description="A HostCall or its answer follows. A host without the setting placement answers only the call STANDING">
        <field name="groupId" id="1" type="int32" description="0, so that it reaches the first loop"/>
        <field name="status" id="2" type="int32" description="-1 for a call; for an answer, the code of a ResponseStatus; -2 for either one that a third host relays"/>
        <field name="callId" id="3" type="int64" description="Chosen by the caller"/>
        <field name="checksum" id="4" type="int64" description="CRC32C of the bytes that follow"/>
    </sbe:message>

    <!-- Reads on followers -->
    <sbe:message name="ReadRequest" id="17" blockLength="24"
                 description="Asks the leader to confirm reads of the follower (thesis, 6.4)">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="flags" id="2" type="ReadRequestFlags"/>
        <field name="term" id="3" type="int64" description="Term of the follower"/>
        <field name="readId" id="4" type="int64" description="Id of the last read to confirm; includes all earlier reads"/>
    </sbe:message>
    <sbe:message name="ReadReply" id="18" blockLength="32" description="Reply to ReadRequest">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="term" id="2" type="int64" offset="8" description="Term of the leader"/>
        <field name="readId" id="3" type="int64" description="Id of the last confirmed read; includes all earlier reads"/>
        <field name="index" id="4" type="int64" description="The follower may execute the reads after it has applied this index"/>
    </sbe:message>

    <!-- Snapshots (paper, section 7): the leader offers one, and the follower asks any node that has the file for missing parts -->
    <sbe:message name="SnapshotRequest" id="19" blockLength="24"
                 description="Asks the leader for a snapshot, because the sender's own state is lost or damaged">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="term" id="2" type="int64" offset="8" description="Term of the follower"/>
        <field name="minIndex" id="3" type="int64" description="Minimum index of the snapshot"/>
    </sbe:message>
    <sbe:message name="SnapshotOffer" id="20" blockLength="56"
                 description="Offers a snapshot, because the leader's log no longer has the entries that the follower needs">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="marks" id="8" type="int32" description="Always 1: the leader marks its commands for split verdicts. Only hosts of 1f54746 read it"/>
        <field name="term" id="2" type="int64" offset="8" description="Term of the leader"/>
        <field name="index" id="3" type="int64" description="Index of the last log entry that the snapshot includes"/>
        <field name="snapshotTerm" id="4" type="int64" description="Term of the last log entry that the snapshot includes"/>
        <field name="writer" id="5" type="int64" description="Incarnation of the node that created the file"/>
        <field name="length" id="6" type="int64" description="Length of the file in bytes"/>
        <field name="leastIndex" id="7" type="int64"
               description="Any snapshot with at least this index is sufficient, because the leader keeps the log after it"/>
    </sbe:message>
    <sbe:message name="SnapshotPull" id="21" blockLength="48" description="Asks for parts of a snapshot file">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="fromPart" id="2" type="int32"
               description="Number of the first requested part, from 0; the sender already has all earlier parts"/>
        <field name="index" id="3" type="int64" description="Index of the last log entry that the snapshot includes"/>
        <field name="snapshotTerm" id="4" type="int64" description="Term of the last log entry that the snapshot includes"/>
        <field name="writer" id="5" type="int64" description="Incarnation of the node that created the file"/>
        <field name="length" id="6" type="int64" description="Length of the file in bytes"/>
        <field name="partCount" id="7" type="int32" description="Maximum number of parts to send; the next SnapshotPull asks for more"/>
    </sbe:message>
    <sbe:message name="SnapshotPart" id="22" blockLength="40"
                 description="A part of a snapshot file; its bytes follow the block and contain their own checksum">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="number" id="2" type="int32" description="Number of the part, from 0"/>
        <field name="index" id="3" type="int64" description="Index of the last log entry that the snapshot includes"/>
        <field name="snapshotTerm" id="4" type="int64" description="Term of the last log entry that the snapshot includes"/>
        <field name="writer" id="5" type="int64" description="Incarnation of the node that created the file"/>
        <field name="length" id="6" type="int64" description="Length of the file in bytes"/>
    </sbe:message>
    <sbe:message name="SnapshotGone" id="23" blockLength="40"
                 description="Reply to SnapshotPull if the sender does not have the file; the fields describe its newest snapshot">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="index" id="3" type="int64" offset="8"
               description="Index of the last log entry that the snapshot includes, 0 if the sender has no snapshot"/>
        <field name="snapshotTerm" id="4" type="int64" description="Term of the last log entry that the snapshot includes"/>
        <field name="writer" id="5" type="int64" description="Incarnation of the node that created the file"/>
        <field name="length" id="6" type="int64" description="Length of the file in bytes"/>
    </sbe:message>
    <sbe:message name="SnapshotEnded" id="24" blockLength="24" description="Tells the leader whether an offered snapshot was installed">
        <field name="groupId" id="1" type="int32" description="Id of the Raft group"/>
        <field name="flags" id="2" type="SnapshotEndedFlags"/>
        <field name="term" id="3" type="int64" description="Term of the follower"/>
        <field name="index" id="4" type="int64" description="Index of the snapshot"/>
    </sbe:message>
</sbe:messageSchema>

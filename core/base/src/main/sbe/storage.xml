<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.balsa.codec.sbe.storage" id="1004" version="0" semanticVersion="1.0"
                   description="Headers and records in the files of a data directory" byteOrder="littleEndian">
    <types>
        <composite name="messageHeader" description="Type of the message that follows, and the length of its block">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <composite name="groupSizeEncoding" description="Number of elements that follow, and the length of each block">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="numInGroup" primitiveType="uint16"/>
        </composite>
        <type name="Address" primitiveType="char" length="272" characterEncoding="UTF-8"
              description="host:peerPort:clientPort, followed by zero bytes"/>
        <set name="MemberRoles" encodingType="uint8" description="Roles of a node in a membership">
            <choice name="voter" description="Elects leaders and commits entries">0</choice>
            <choice name="outgoingVoter" description="A voter of the old membership, while a joint membership is in use">1</choice>
            <choice name="learner" description="Receives entries but does not vote">2</choice>
            <choice name="nextLearner" description="A voter of the old membership that becomes a learner">3</choice>
            <choice name="witness" description="A voter that stores no payloads">4</choice>
        </set>
        <type name="ClassName" primitiveType="char" length="256" characterEncoding="US-ASCII" description="Name of a Java class"/>
    </types>
    <sbe:message name="NodeIdentity" id="1" description="Content of the file node.id, which names the node that owns the data directory">
        <field name="formatVersion" id="1" type="int32"
               description="Format version of the whole data directory. Bit 14 is set for a witness, so older releases reject the directory"/>
        <field name="nodeId" id="2" type="int32" description="Node id, from 1"/>
        <field name="clusterId" id="3" type="int64" description="Cluster of the node"/>
        <field name="incarnation" id="4" type="int64" description="Random number, created with the directory"/>
        <field name="complete" id="5" type="int32"
               description="0 while the node creates the directory, whose files are then not valid yet; 1 afterwards"/>
        <group name="firstMembers" id="6" dimensionType="groupSizeEncoding" description="First members of the cluster; empty if not known">
            <field name="memberId" id="7" type="int32" description="Node id, from 1, in ascending order"/>
        </group>
        <group name="loops" id="8" dimensionType="groupSizeEncoding" description="Only in format 2, with one element">
            <field name="loopCount" id="9" type="int32" description="Number of shared logs"/>
        </group>
    </sbe:message>
    <sbe:message name="HardState" id="2" description="One of the two slots of the file hard-state (paper, figure 2, persistent state)">
        <field name="formatVersion" id="1" type="int32" description="Format version of this file"/>
        <field name="nodeId" id="2" type="int32" description="Node that owns the file"/>
        <field name="clusterId" id="3" type="int64" description="Cluster of the node"/>
        <field name="incarnation" id="4" type="int64" description="Incarnation of the data directory"/>
        <field name="sequence" id="5" type="int64" description="Number of the stored state; the slot with the higher number is newer"/>
        <field name="term" id="6" type="int64" description="Latest term that the node has seen"/>
        <field name="votedFor" id="7" type="int32" description="Candidate that received the node's vote in this term, 0 for none"/>
    </sbe:message>
    <sbe:message name="SegmentHead" id="3" description="Start of a log segment, written once">
        <field name="formatVersion" id="1" type="int32" description="Format version of the segment, including its frames"/>
        <field name="nodeId" id="2" type="int32" description="Node that owns the segment"/>
        <field name="clusterId" id="3" type="int64" description="Cluster of the node"/>
        <field name="incarnation" id="4" type="int64" description="Incarnation of the data directory"/>
        <field name="sequence" id="5" type="int64" description="Number of the segment, as in its file name, from 1"/>
        <field name="firstIndex" id="6" type="int64" description="Log index of the first entry"/>
        <field name="previousTerm" id="7" type="int64" description="Term of the entry before the first entry, 0 if there is none"/>
        <field name="capacity" id="8" type="int32"
               description="Offset where the space for entries ends: the end of the file, or the offset in ReusedFile"/>
    </sbe:message>
    <sbe:message name="SuffixCut" id="4"
                 description="A truncation in progress: the node removes all entries from an index on, in this segment and in all later ones">
        <field name="fromIndex" id="1" type="int64" description="First index to remove"/>
        <field name="fromOffset" id="2" type="int32" description="Offset of its frame in the segment"/>
    </sbe:message>
    <sbe:message name="SnapshotHead" id="5" description="Start of a snapshot; describes the part of the log that the snapshot replaces">
        <field name="formatVersion" id="1" type="uint16"
               description="Format version of the whole snapshot. Bit 15 is set if commits need two zones, bit 14 for a witness. Older releases reject both"/>
        <field name="commandVersion" id="14" type="uint16"
               description="Command version at lastIndex. The first release reads both versions as one number, so it rejects a snapshot whose command version is not 0"/>
        <field name="nodeId" id="2" type="int32" description="Node that created the snapshot; other nodes can have copies"/>
        <field name="clusterId" id="3" type="int64" description="Cluster whose state the snapshot contains"/>
        <field name="incarnation" id="4" type="int64" description="Incarnation of the data directory in which the snapshot was created"/>
        <field name="sequence" id="5" type="int64"
               description="Number of the snapshot, in the order in which the node created its snapshots"/>
        <field name="lastIndex" id="6" type="int64" description="Index of the last log entry that the snapshot includes"/>
        <field name="lastTerm" id="7" type="int64" description="Term of the last log entry that the snapshot includes"/>
        <field name="chunkLength" id="8" type="int32"
               description="Length of each chunk in bytes, with its header; the last chunk can be shorter"/>
        <field name="autoLeave" id="9" type="int32" description="1 if the leader ends the joint membership by itself"/>
        <field name="maxResponseBytes" id="13" type="int32"
               description="Limit for responses in bytes, as set in the log; 0: the log sets no limit. Snapshots of the first release do not have this field"/>
        <group name="members" id="10" dimensionType="groupSizeEncoding" description="Membership at lastIndex, sorted by node id">
            <field name="nodeId" id="11" type="int32" description="Node id, from 1"/>
            <field name="roles" id="12" type="MemberRoles" description="Roles of the node"/>
        </group>
    </sbe:message>
    <sbe:message name="SnapshotEnd" id="6" description="End of a snapshot; a file without it is incomplete">
        <field name="lastIndex" id="1" type="int64" description="Same value as in SnapshotHead"/>
        <field name="lastTerm" id="2" type="int64" description="Same value as in SnapshotHead"/>
        <field name="chunkCount" id="3" type="int32" description="Number of chunks between head and end"/>
        <field name="checksum" id="4" type="int32" description="CRC32C of the checksums of the head and of all chunks, in order"/>
        <field name="contentLength" id="5" type="int64" description="Length of the state in all chunks, in bytes"/>
    </sbe:message>
    <sbe:message name="LogMark" id="7" description="One of the two slots of the file log/marker, which says which part of the log is valid">
        <field name="formatVersion" id="1" type="int32" description="Format version of this file"/>
        <field name="nodeId" id="2" type="int32" description="Node that owns the file"/>
        <field name="clusterId" id="3" type="int64" description="Cluster of the node"/>
        <field name="incarnation" id="4" type="int64" description="Incarnation of the data directory"/>
        <field name="sequence" id="5" type="int64" description="Number of the stored mark; the slot with the higher number is newer"/>
        <field name="firstSegment" id="6" type="int64" description="Number of the first valid segment"/>
        <field name="lastSegment" id="7" type="int64"
               description="Number of the last segment that was created, including the spare segment"/>
        <field name="baseIndex" id="8" type="int64" description="Index of the entry before the first entry of the log"/>
        <field name="baseTerm" id="9" type="int64" description="Term of the entry at baseIndex, 0 if there is none"/>
        <field name="durableIndex" id="10" type="int64" description="Index of the last entry that was synced to disk"/>
    </sbe:message>
    <sbe:message name="IndexMark" id="8"
                 description="One of the two slots of the file catch-up (entries that a repaired node must receive again) or membership (entries that the node knows to be committed)">
        <field name="formatVersion" id="1" type="int32" description="Format version of this file"/>
        <field name="nodeId" id="2" type="int32" description="Node that owns the file"/>
        <field name="clusterId" id="3" type="int64" description="Cluster of the node"/>
        <field name="incarnation" id="4" type="int64" description="Incarnation of the data directory"/>
        <field name="sequence" id="5" type="int64" description="Number of the stored mark; the slot with the higher number is newer"/>
        <field name="untilIndex" id="6" type="int64" description="Index of the last of these entries, 0 for none"/>
        <field name="untilTerm" id="7" type="int64"
               description="Term of the entry at untilIndex, 0 if not known; files of the first release do not have this field"/>
    </sbe:message>
    <sbe:message name="StageFileHead" id="9" description="Start of the file stages; the slots with the samples follow">
        <field name="formatVersion" id="1" type="int32" description="Format version of this file"/>
        <field name="nodeId" id="2" type="int32" description="Node that owns the file"/>
        <field name="clusterId" id="3" type="int64" description="Cluster of the node"/>
        <field name="incarnation" id="4" type="int64" description="Incarnation of the data directory"/>
        <field name="capacity" id="5" type="int32" description="Number of slots; the file is shorter if some slots were never used"/>
        <field name="every" id="6" type="int32"
               description="Distance of the sampled log indexes; the sample of an index is in slot (index / every) % capacity"/>
    </sbe:message>
    <sbe:message name="StageSample" id="10"
                 description="A slot of the file stages, without a message header: the times at which a command reached each stage on the leader. Times are nanoseconds of the leader's clock; the null value means that the command did not reach the stage">
        <field name="index" id="1" type="int64" description="Log index of the command, 0 in a slot that was never used"/>
        <field name="receivedNs" id="2" type="int64" description="The request was in the ingress ring"/>
        <field name="appendedNs" id="3" type="int64" description="The command had an index, and its bytes were in the segment"/>
        <field name="sentNs" id="4" type="int64" description="The transport accepted the entry for the first other member"/>
        <field name="durableNs" id="5" type="int64" description="The leader had synced the entry to its own disk"/>
        <field name="committedNs" id="6" type="int64" description="A quorum had the entry"/>
        <field name="appliedNs" id="7" type="int64" description="The command was applied, and its response was in the egress ring"/>
        <field name="answeredNs" id="8" type="int64" description="The response was offered to the client's socket"/>
    </sbe:message>
    <sbe:message name="PeerIndex" id="11"
                 description="A record of the file peers: how much of the log another member had, as reported by that member">
        <field name="formatVersion" id="1" type="int32" description="Format version of this file"/>
        <field name="nodeId" id="2" type="int32" description="Node that owns the file"/>
        <field name="clusterId" id="3" type="int64" description="Cluster of the node"/>
        <field name="incarnation" id="4" type="int64" description="Incarnation of the data directory"/>
        <field name="peerId" id="5" type="int32" description="Node id of the other member"/>
        <field name="heldIndex" id="6" type="int64" description="Last index up to which the member's log was durable and committed"/>
    </sbe:message>
    <sbe:message name="ReusedFile" id="12"
                 description="In the header page of a segment whose file is reused: the file ends with checksums of its previous content">
        <field name="capacity" id="1" type="int32" description="Offset where the checksums start and the space for entries ends"/>
    </sbe:message>
    <sbe:message name="OriginMark" id="13"
                 description="One of the two slots of the file origin, which contains the origin of the log after it was committed">
        <field name="formatVersion" id="1" type="int32" description="Format version of this file"/>
        <field name="nodeId" id="2" type="int32" description="Node that owns the file"/>
        <field name="clusterId" id="3" type="int64" description="Cluster of the node"/>
        <field name="incarnation" id="4" type="int64" description="Incarnation of the data directory"/>
        <field name="origin" id="5" type="int64" description="Origin as in TermStartEntry, 0 for none"/>
        <field name="index" id="6" type="int64"
               description="Index of the entry with the origin. Without an origin: last index up to which the log is known to have no origin"/>
        <field name="term" id="7" type="int64" description="Term of the entry with the origin, 0 without an origin"/>
        <field name="awaited" id="8" type="int32"
               description="1 if this is the origin of a snapshot that the node began to receive, or a pending origin, otherwise 0; older files do not have this field"/>
    </sbe:message>
    <sbe:message name="GroupState" id="14" description="A record of a shared log: all that a group stores beside its entries">
        <field name="term" id="1" type="int64" description="Latest term that the replica has seen"/>
        <field name="baseIndex" id="2" type="int64" description="The entries up to this index are removed"/>
        <field name="baseTerm" id="3" type="int64" description="Term of the entry at baseIndex"/>
        <field name="lastIndex" id="4" type="int64" description="Entries after this index in earlier records are removed"/>
        <field name="lostIndex" id="5" type="int64" description="The loss mark, 0 for none"/>
        <field name="membershipIndex" id="6" type="int64" description="The membership mark, 0 for none"/>
        <field name="membershipTerm" id="7" type="int64" description="Term of the entry at membershipIndex"/>
        <field name="origin" id="8" type="int64" description="As in OriginMark"/>
        <field name="originIndex" id="9" type="int64" description="As in OriginMark"/>
        <field name="originTerm" id="10" type="int64" description="As in OriginMark"/>
        <field name="votedFor" id="11" type="int32" description="Candidate that received the vote in this term, 0 for none"/>
        <field name="originAwaited" id="12" type="int32" description="As in OriginMark"/>
        <field name="removed" id="13" type="int32" description="1 for a tombstone"/>
        <field name="snapshotIndex" id="19" type="int64"
               description="Index of the group's snapshot record, 0 for none; missing in the shorter block of older releases"/>
        <field name="commitIndex" id="20" type="int64" description="The commit mark, 0 for none; older releases end the block before it"/>
        <field name="commitTerm" id="21" type="int64" description="Term of the entry at commitIndex"/>
        <field name="startsLength" id="22" type="int32" description="Length in bytes of the list (TermStarts) that follows the peers"/>
        <field name="eraseBefore" id="23" type="int64"
               description="Files before this position of the log may hold records of removed groups; older releases end the block before it"/>
        <group name="firstMembers" id="14" dimensionType="groupSizeEncoding" description="First members of the group">
            <field name="memberId" id="15" type="int32" description="Node id, from 1, in ascending order"/>
        </group>
        <group name="peers" id="16" dimensionType="groupSizeEncoding" description="As in PeerIndex">
            <field name="heldIndex" id="17" type="int64" description="Highest index that the member has reported"/>
            <field name="peerId" id="18" type="int32" description="Node id of the member"/>
        </group>
    </sbe:message>
    <sbe:message name="ArchiveHead" id="20" description="Start of a file with entries in an archive; written again whenever the file has grown">
        <field name="formatVersion" id="1" type="int32" description="Format version of this file"/>
        <field name="lastSeal" id="2" type="int32" description="Checksum of the entry at lastIndex, 0 if not known"/>
        <field name="clusterId" id="3" type="int64" description="Cluster whose entries the file contains"/>
        <field name="origin" id="4" type="int64" description="Origin of the log as in TermStartEntry, 0 for none"/>
        <field name="firstIndex" id="5" type="int64" description="Index of the first entry"/>
        <field name="lastIndex" id="6" type="int64" description="Index of the last entry; without entries, the index before the first one"/>
        <field name="lengthBytes" id="7" type="int64" description="End of the entries that are durable; later bytes are ignored"/>
        <field name="createdMs" id="8" type="int64" description="Time at which the file was created, in milliseconds since 1970"/>
        <field name="completeMs" id="9" type="int64"
               description="Time until which the cluster has committed no entry after lastIndex, 0 if not known"/>
        <field name="stateMachine" id="10" type="ClassName" description="Class of the node's state machine"/>
    </sbe:message>
    <sbe:message name="AnnouncedAddress" id="30" description="A record of the file addresses: the address that a node has announced">
        <field name="formatVersion" id="1" type="int32" description="Format version of this file"/>
        <field name="nodeId" id="2" type="int32" description="Node that owns the file"/>
        <field name="clusterId" id="3" type="int64" description="Cluster of the node"/>
        <field name="incarnation" id="4" type="int64" description="Incarnation of the data directory"/>
        <field name="memberId" id="5" type="int32" description="Node with this address"/>
        <field name="settingChecksum" id="6" type="int32"
               description="CRC32C of the entry of that node in the setting members when the record was written; 0 without an entry"/>
        <field name="generation" id="7" type="int64" description="Increases with each new address of that node, from 1; 0 if it comes from the settings of a member"/>
        <field name="address" id="8" type="Address"/>
    </sbe:message>
</sbe:messageSchema>

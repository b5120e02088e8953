<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.balsa.codec.sbe.entry" id="1003" version="0" semanticVersion="1.0"
                   description="Payloads of log entries" byteOrder="littleEndian">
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
        <enum name="MembershipTransition" encodingType="uint8" description="How the cluster changes from the old membership to the new one">
            <validValue name="AUTO"
                        description="Direct for one operation; for more, through a joint membership that the leader ends by itself">0</validValue>
            <validValue name="IMPLICIT" description="Through a joint membership that the leader ends by itself">1</validValue>
            <validValue name="EXPLICIT" description="Through a joint membership that another entry ends">2</validValue>
        </enum>
        <enum name="MembershipOperation" encodingType="uint8" description="The change for one node">
            <validValue name="ADD_VOTER" description="The node becomes a voter">0</validValue>
            <validValue name="ADD_LEARNER" description="The node becomes a learner: it receives entries but does not vote">1</validValue>
            <validValue name="REMOVE" description="The node leaves the cluster">2</validValue>
            <validValue name="UPDATE" description="The membership does not change; an application may use this operation as a message">3</validValue>
            <validValue name="ADD_WITNESS" description="The node becomes a witness: it votes but stores no payloads">4</validValue>
        </enum>
    </types>
    <sbe:message name="CommandEntry" id="1"
                 description="Start of the payload of a COMMAND entry; the bytes of the command follow the block">
        <field name="sessionId" id="1" type="int64" description="Index of the entry that opened the session"/>
        <field name="sequence" id="2" type="int64" description="Number of the command in its session, from 1"/>
        <field name="ackedSequence" id="3" type="int64" description="The client has received all replies up to this command, inclusive"/>
    </sbe:message>
    <sbe:message name="SessionOpenEntry" id="2"
                 description="Payload of a SESSION_OPEN entry; the index of the entry is the id of the session. The owner may follow the block, see SessionOpenPayload">
        <field name="gatewayId" id="1" type="int64"
               description="Id of the gateway that received the request; a gateway gets a new id at each start"/>
        <field name="connectionId" id="2" type="int64" description="Id of the connection at that gateway"/>
        <field name="correlationId" id="3" type="int64" description="Number that the client gave to the request"/>
        <field name="window" id="4" type="int32" description="Maximum number of commands without a reply in the session"/>
        <field name="maxSessions" id="5" type="int32"
               description="If more sessions than this are open, the least recently used one is closed"/>
        <field name="maxReplyBytes" id="6" type="int64"
               description="If stored replies take more bytes than this, the least recently used sessions are closed; 0: no limit"/>
        <field name="maxResponseBytes" id="7" type="int32"
               description="Limit for responses in bytes, from this entry on. Negative: only if the log already has a limit. 0: no change. Entries of the first release do not have this field"/>
    </sbe:message>
    <sbe:message name="SessionCloseEntry" id="3" description="Payload of a SESSION_CLOSE entry">
        <field name="sessionId" id="1" type="int64" description="Id of the session to close"/>
        <field name="gatewayId" id="2" type="int64"
               description="Id of the gateway that received the request; a gateway gets a new id at each start"/>
        <field name="connectionId" id="3" type="int64" description="Id of the connection at that gateway"/>
        <field name="correlationId" id="4" type="int64" description="Number that the client gave to the request"/>
    </sbe:message>
    <sbe:message name="MembershipEntry" id="4" description="Payload of a MEMBERSHIP entry; AUTO without operations ends a joint membership">
        <field name="transition" id="1" type="MembershipTransition" description="How the change is made"/>
        <group name="operations" id="2" dimensionType="groupSizeEncoding" description="Operations, applied in this order">
            <field name="nodeId" id="3" type="int32" description="Id of the node, from 1; with 0, the operation has no effect"/>
            <field name="operation" id="4" type="MembershipOperation" description="The change for this node"/>
        </group>
    </sbe:message>
    <sbe:message name="TermStartEntry" id="5"
                 description="Payload of a NO_OP entry that identifies the log; only the first such entry counts. Other NO_OP entries are empty, or have the two stamps that TermStart describes">
        <field name="origin" id="1" type="int64" description="Random number that identifies the log, not 0"/>
    </sbe:message>
    <sbe:message name="VersionEntry" id="6" description="Payload of a VERSION entry">
        <field name="commandVersion" id="1" type="int32"
               description="Version for the commands after this entry; a lower version than the current one has no effect"/>
    </sbe:message>
    <sbe:message name="TimeEntry" id="7" description="Payload of a TIME entry">
        <field name="timeMs" id="1" type="int64"
               description="Milliseconds since 1970, UTC, for the commands after this entry; an earlier time than the current one has no effect"/>
    </sbe:message>
    <sbe:message name="ZoneRuleEntry" id="8"
                 description="Payload of a MEMBERSHIP entry that changes no member; the leader writes it only if all members have a zone">
        <field name="needsTwoZones" id="1" type="uint8" description="1 if commits need voters in two zones from now on, 0 if not"/>
    </sbe:message>
    <sbe:message name="SplitVerdictEntry" id="9" description="Payload of a SPLIT_VERDICT entry">
        <field name="index" id="1" type="int64" description="Index of the command that splits the group"/>
        <field name="refused" id="2" type="uint8" description="1 if the split is refused, 0 if the hosts store the child"/>
    </sbe:message>
    <sbe:message name="EventsReleaseEntry" id="10" description="Payload of an EVENTS_RELEASE entry">
        <group name="queues" id="1" dimensionType="groupSizeEncoding">
            <field name="sessionId" id="2" type="int64"/>
            <field name="firstNumber" id="3" type="int64" description="The events of the session with lower numbers are released"/>
        </group>
    </sbe:message>
</sbe:messageSchema>

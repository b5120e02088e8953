package main

import (
	"bufio"
	"encoding/hex"
	"fmt"
	"os"
	"reflect"
	"strconv"
	"strings"
	"unsafe"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

var out = bufio.NewWriter(os.Stdout)

type node struct {
	id      uint64
	raw     *raft.RawNode
	storage *raft.MemoryStorage
	members pb.ConfState
	loaded  bool
}

// serve reads lines of the form "ID COMMAND ARGUMENT...", with bytes in hex. Only the command "work" has an answer.
// EtcdPeer.java is the other end.
func serve() {
	nodes := map[string]*node{}
	in := bufio.NewReader(os.Stdin)
	for line, err := in.ReadString('\n'); err == nil; line, err = in.ReadString('\n') {
		words := strings.Split(strings.TrimSuffix(line, "\n"), " ")
		if nodes[words[0]] == nil {
			nodes[words[0]] = &node{id: number(words[0]), storage: raft.NewMemoryStorage()}
		}
		nodes[words[0]].run(words[1], words[2:])
		if in.Buffered() == 0 {
			check(out.Flush())
		}
	}
}

func (n *node) run(command string, args []string) {
	switch command {
	case "found":
		var voters []uint64
		for _, id := range args {
			voters = append(voters, number(id))
		}
		found(n.storage, voters)
	case "start":
		n.raw = newRawNode(n.id, n.storage, number(args[0]))
		n.loaded = false
	case "bootstrap":
		var peers []raft.Peer
		for _, id := range args {
			peers = append(peers, raft.Peer{ID: number(id), Context: []byte("address of " + id)})
		}
		founder := newRawNode(n.id, n.storage, 0)
		check(founder.Bootstrap(peers))
		ready := founder.Ready()
		save(n.storage, &ready)
	case "tick":
		// etcd seeds its election timeouts from the clock, and has no setting for that. A run could not be repeated.
		timeout := reflect.ValueOf(n.raw).Elem().FieldByName("raft").Elem().FieldByName("randomizedElectionTimeout")
		*(*int)(unsafe.Pointer(timeout.UnsafeAddr())) = int(number(args[0]))
		n.raw.Tick()
	case "step":
		var message pb.Message
		check(message.Unmarshal(unhex(args[0])))
		mayDrop(n.raw.Step(message))
	case "propose":
		mayDrop(n.raw.Propose(unhex(args[0])))
	case "change":
		var entry pb.Entry
		check(entry.Unmarshal(unhex(args[0])))
		mayDrop(n.raw.ProposeConfChange(changeOf(entry)))
	case "read":
		n.raw.ReadIndex(unhex(args[0]))
	case "transfer":
		n.raw.TransferLeader(number(args[0]))
	case "snapshot-arrived":
		n.raw.ReportSnapshot(number(args[0]), raft.SnapshotFinish)
	case "snapshot-lost":
		n.raw.ReportSnapshot(number(args[0]), raft.SnapshotFailure)
	case "compact":
		must(n.storage.CreateSnapshot(number(args[0]), &n.members, unhex(args[1])))
		if err := n.storage.Compact(number(args[2])); err != raft.ErrCompacted {
			check(err)
		}
	case "work":
		if !n.loaded {
			n.load(must(n.storage.Snapshot()))
			n.loaded = true
		}
		for n.raw.HasReady() {
			n.handle(n.raw.Ready())
		}
		fmt.Fprintln(out, "done")
	default:
		panic("unknown command: " + command)
	}
}

func (n *node) handle(ready raft.Ready) {
	status := n.raw.BasicStatus()
	fmt.Fprintln(out, "status", status.Term, status.Lead)
	if !raft.IsEmptySnap(ready.Snapshot) {
		n.load(ready.Snapshot)
	} else if len(ready.Entries) > 0 && ready.Entries[0].Index <= must(n.storage.LastIndex()) {
		fmt.Fprintln(out, "conflict")
	}
	save(n.storage, &ready)
	for _, message := range ready.Messages {
		fmt.Fprintf(out, "send %x\n", must(message.Marshal()))
	}
	for _, entry := range ready.CommittedEntries {
		if entry.Type != pb.EntryNormal {
			n.applyChange(changeOf(entry).AsV2())
		}
		fmt.Fprintf(out, "apply %x\n", must(entry.Marshal()))
	}
	for _, read := range ready.ReadStates {
		fmt.Fprintf(out, "read %d %x\n", read.Index, read.RequestCtx)
	}
	n.raw.Advance(ready)
}

// A leader of etcd 3.4 can append the automatic end of a joint membership several times. etcd would panic at the second entry.
func (n *node) applyChange(change pb.ConfChangeV2) {
	if !change.LeaveJoint() || len(n.members.VotersOutgoing) > 0 {
		n.setMembers(*n.raw.ApplyConfChange(change))
	}
}

func (n *node) load(snapshot pb.Snapshot) {
	n.setMembers(snapshot.Metadata.ConfState)
	fmt.Fprintf(out, "load %d %x\n", snapshot.Metadata.Index, snapshot.Data)
}

// setMembers prints text, so that the comparison of the members does not depend on the codec under test.
func (n *node) setMembers(members pb.ConfState) {
	n.members = members
	fmt.Fprint(out, "members ")
	for _, ids := range [][]uint64{members.Voters, members.VotersOutgoing, members.Learners, members.LearnersNext} {
		for _, id := range ids {
			fmt.Fprint(out, id, ",")
		}
		fmt.Fprint(out, " ")
	}
	fmt.Fprintln(out, members.AutoLeave)
}

func changeOf(entry pb.Entry) pb.ConfChangeI {
	if entry.Type == pb.EntryConfChange {
		var change pb.ConfChange
		check(change.Unmarshal(entry.Data))
		return change
	}
	var change pb.ConfChangeV2
	check(change.Unmarshal(entry.Data))
	return change
}

func mayDrop(err error) {
	if err != raft.ErrProposalDropped && err != raft.ErrStepPeerNotFound {
		check(err)
	}
}

func number(word string) uint64 {
	return must(strconv.ParseUint(word, 10, 64))
}

func unhex(word string) []byte {
	return must(hex.DecodeString(word))
}

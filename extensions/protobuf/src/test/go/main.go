// This program runs the Raft of etcd 3.4, from Debian's package golang-etcd-server-dev:
//
//	export GOPATH=/usr/share/gocode GO111MODULE=off
//	go run ./protobuf/src/test/go nodes                            # the nodes of MixedGroupTest
//	go run ./protobuf/src/test/go measure ENTRIES BYTES SECONDS    # the cost of an entry
package main

import (
	"fmt"
	"io"
	"log"
	"os"
	"strconv"
	"time"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

func main() {
	raft.SetLogger(&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)})
	switch args := os.Args[1:]; {
	case len(args) == 1 && args[0] == "nodes":
		serve()
	case len(args) == 4 && args[0] == "measure":
		measure(positive(args[1]), positive(args[2]), time.Duration(positive(args[3]))*time.Second)
	default:
		usage()
	}
}

func positive(word string) int {
	value, err := strconv.Atoi(word)
	if err != nil || value < 1 {
		usage()
	}
	return value
}

func usage() {
	fmt.Fprintln(os.Stderr, "usage: nodes | measure ENTRIES_PER_ROUND BYTES_PER_ENTRY SECONDS; each number is at least 1")
	os.Exit(2)
}

func newRawNode(id uint64, storage raft.Storage, maxAppendBytes uint64) *raft.RawNode {
	return must(raft.NewRawNode(&raft.Config{
		ID: id, Storage: storage, ElectionTick: 10, HeartbeatTick: 1, PreVote: true, CheckQuorum: true,
		MaxSizePerMsg: maxAppendBytes, MaxInflightMsgs: 256, Applied: must(storage.Snapshot()).Metadata.Index,
	}))
}

func save(storage *raft.MemoryStorage, ready *raft.Ready) {
	if !raft.IsEmptySnap(ready.Snapshot) {
		check(storage.ApplySnapshot(ready.Snapshot))
	}
	check(storage.Append(ready.Entries))
	if !raft.IsEmptyHardState(ready.HardState) {
		check(storage.SetHardState(ready.HardState))
	}
}

// found stores the first members of a group, in a snapshot with index 1 and term 1.
func found(storage *raft.MemoryStorage, voters []uint64) {
	first := pb.SnapshotMetadata{Index: 1, Term: 1, ConfState: pb.ConfState{Voters: voters}}
	save(storage, &raft.Ready{Snapshot: pb.Snapshot{Metadata: first}, HardState: pb.HardState{Term: 1, Commit: 1}})
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

package main

import (
	"fmt"
	"math"
	"runtime"
	"sort"
	"time"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

const (
	entriesPerCompaction = 4096
	samples              = 5
)

type replica struct {
	raw          *raft.RawNode
	storage      *raft.MemoryStorage
	appliedIndex uint64
	appliedBytes int
}

type trio [3]replica

// measure prints the time per entry until three replicas have applied it. They share one goroutine, and encode nothing.
// The leader gets the entries of a round in one message, so it sends one append to each follower.
func measure(entriesPerRound, bytesPerEntry int, duration time.Duration) {
	var group trio
	for i := range group {
		storage := raft.NewMemoryStorage()
		found(storage, []uint64{1, 2, 3})
		group[i] = replica{raw: newRawNode(uint64(i+1), storage, math.MaxUint64), storage: storage}
	}
	check(group[0].raw.Campaign())
	group.settle()
	batch := make([]pb.Entry, entriesPerRound)
	for i := range batch {
		batch[i].Data = make([]byte, bytesPerEntry)
	}

	group.sample(batch, duration/samples) // warm-up
	times := make([]float64, samples)
	for i := range times {
		times[i] = group.sample(batch, duration/samples)
	}
	sort.Float64s(times)
	fmt.Printf("entriesPerRound=%d bytesPerEntry=%d nsPerEntry=%.1f min=%.1f max=%.1f %s\n",
		entriesPerRound, bytesPerEntry, times[samples/2], times[0], times[samples-1], runtime.Version())
}

// sample returns nanoseconds per entry.
func (group *trio) sample(batch []pb.Entry, duration time.Duration) float64 {
	entries := 0
	start := time.Now()
	for time.Since(start) < duration {
		for limit := entries + entriesPerCompaction; entries < limit; entries += len(batch) {
			group.commit(batch)
		}
		for _, r := range group {
			must(r.storage.CreateSnapshot(r.appliedIndex, nil, nil))
			check(r.storage.Compact(r.appliedIndex))
		}
	}
	return float64(time.Since(start)) / float64(entries)
}

func (group *trio) commit(batch []pb.Entry) {
	expectedBytes := group[0].appliedBytes + len(batch)*len(batch[0].Data)
	check(group[0].raw.Step(pb.Message{Type: pb.MsgProp, From: 1, Entries: batch}))
	group.settle()
	for i := range group {
		if group[i].appliedBytes != expectedBytes {
			panic("a replica has not applied the round")
		}
	}
}

func (group *trio) settle() {
	for busy := true; busy; {
		busy = false
		for i := range group {
			r := &group[i]
			if !r.raw.HasReady() {
				continue
			}
			busy = true
			ready := r.raw.Ready()
			save(r.storage, &ready)
			for j := range ready.Messages {
				check(group[ready.Messages[j].To-1].raw.Step(ready.Messages[j]))
			}
			for j := range ready.CommittedEntries {
				r.appliedIndex = ready.CommittedEntries[j].Index
				r.appliedBytes += len(ready.CommittedEntries[j].Data)
			}
			r.raw.Advance(ready)
		}
	}
}

// Package storetest is the conformance suite that each engine of [store.Store] runs.
//
// It uses only the interface, and accepts every behaviour that the interface allows.
// [Memory] is a quick store for the tests of the router.
package storetest

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// Engine creates databases for the suite.
type Engine struct {
	// New creates an empty, migrated database for the life of the test, and returns a function
	// that opens it with the clock now. The suite may close the store and call open again. open
	// must fail the test on an error. The engine closes each store at the end of the test, even
	// if the suite has closed it.
	New func(t *testing.T, now func() time.Time) (open func() store.Store)
}

// test is one case of the suite.
type test struct {
	name string
	run  func(*testing.T, *fixture)
}

// Run runs the suite.
func Run(t *testing.T, e Engine) {
	runTests(t, slices.Concat(positionTests, backlogTests, copyTests, copyPurgeTests, deadLetterTests, deadLetterUsageTests, censusTests, sessionTests, memberTests, keyTests, revocationTests, ruleTests, implementationTests, cardTests, grantTests, placementTests, triggerTests, feedTests, auditTests, storedTests, kvTests, workspaceTests, mailboxTests, poolTests, callQueueTests, controlTests, taskTests, treeTests, reportTests, taskEventTests, conversationTests, usageTests, webhookTests, scheduleTests, fileTests), e)
}

func runTests(t *testing.T, tests []test, e Engine) {
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			b := &fixture{t: t}
			b.open = e.New(t, b.now)
			b.s = b.open()
			test.run(t, b)
		})
	}
}

// fixture is one database under test.
type fixture struct {
	t     *testing.T
	open  func() store.Store
	s     store.Store
	later atomic.Int64 // how far the store's clock is ahead, in ns
}

func (b *fixture) now() time.Time { return time.Now().Add(time.Duration(b.later.Load())) }

func (b *fixture) commit(commits ...store.Commit) {
	b.t.Helper()
	if err := b.s.Commit(context.Background(), commits); err != nil {
		b.t.Fatal(err)
	}
}

// want checks a position through both ways of reading one.
func (b *fixture) want(identity, address string, position, epoch uint64) {
	b.t.Helper()
	got, ok, err := b.s.Position(context.Background(), identity, address)
	if err != nil {
		b.t.Fatal(err)
	}
	if !ok || got != position {
		b.t.Errorf("Position(%q, %q) = %d, %v, want %d", identity, address, got, ok, position)
	}
	for _, p := range b.of(identity) {
		if p.Address == address {
			if p != (store.Position{Identity: identity, Address: address, Position: position, Epoch: epoch}) {
				b.t.Errorf("PositionsOf(%q): %+v, want position %d, epoch %d", identity, p, position, epoch)
			}
			return
		}
	}
	b.t.Errorf("PositionsOf(%q) has no %q", identity, address)
}

func (b *fixture) wantNone(identity, address string) {
	b.t.Helper()
	if got, ok, err := b.s.Position(context.Background(), identity, address); ok || err != nil {
		b.t.Errorf("Position(%q, %q) = %d, %v, %v, want none", identity, address, got, ok, err)
	}
}

func (b *fixture) of(identity string) []store.Position {
	b.t.Helper()
	all, err := b.s.PositionsOf(context.Background(), identity)
	if err != nil {
		b.t.Fatal(err)
	}
	return all
}

func (b *fixture) under(prefix string) []store.Position {
	b.t.Helper()
	all, err := b.s.PositionsUnder(context.Background(), prefix)
	if err != nil {
		b.t.Fatal(err)
	}
	return all
}

func at(identity, address string, position, epoch uint64) store.Commit {
	return store.Commit{Identity: identity, Address: address, Position: position, Epoch: epoch}
}

// rounds is how often a race is repeated.
const rounds = 8

// together runs functions concurrently and waits for them.
func together(fns ...func()) {
	start := make(chan struct{})
	var all sync.WaitGroup
	for _, fn := range fns {
		all.Go(func() {
			<-start
			fn()
		})
	}
	close(start)
	all.Wait()
}

package storetest

import (
	"context"
	"errors"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/store"
)

// Memory is the router's part of a store, in memory, with faults and backups. It passes that part of
// the suite. Under the race detector, the router's tests would take three times as long on SQLite.
// It is safe for concurrent use.
type Memory struct {
	now      func() time.Time
	fault    atomic.Pointer[Fault]
	restores atomic.Int64

	mu sync.Mutex
	memoryRows
}

type memoryRows struct {
	positions map[consumerKey]stamped[store.Position]
	prunedTo  map[string]int64
	// unreadEpochs has, by address, the epoch at which no consumer has read it.
	unreadEpochs map[string]uint64
	sessions     map[consumerKey]stamped[store.Session]
	pools        map[string]store.PoolState
	retries      map[string]retryRows
	marks        map[int]store.IndexMark
	segments     map[string]map[int64]stamped[segmentRow] // by address and last position
	ranges       map[string]stamped[rangeRow]
	ids          []idRow
	witnesses    map[readerKey]store.Witness // the highest of each reader

	listings   []stamped[segmentRow]
	forwarders map[string]store.Forwarder
	copies     map[copyKey]store.Copy
	copyMarks  map[int]store.CopyMark
	erasures   map[string]int64          // the time of each user's erasure, in Unix milliseconds
	losses     map[store.Loss]store.Loss // by kind and workspace
	letters    letterRows
}

// stamped is a row with the time of its last write, in Unix milliseconds.
type stamped[T any] struct {
	row T
	at  int64
}

// NewMemory returns an empty store with a clock for the times of rows.
func NewMemory(now func() time.Time) *Memory {
	return &Memory{now: now, memoryRows: memoryRows{
		prunedTo: map[string]int64{}, unreadEpochs: map[string]uint64{},
		positions: map[consumerKey]stamped[store.Position]{}, sessions: map[consumerKey]stamped[store.Session]{},
		pools: map[string]store.PoolState{}, retries: map[string]retryRows{}, marks: map[int]store.IndexMark{},
		segments: map[string]map[int64]stamped[segmentRow]{}, ranges: map[string]stamped[rangeRow]{}, witnesses: map[readerKey]store.Witness{},
		forwarders: map[string]store.Forwarder{}, copies: map[copyKey]store.Copy{}, copyMarks: map[int]store.CopyMark{},
		erasures: map[string]int64{}, losses: map[store.Loss]store.Loss{}, letters: letterRows{generations: map[generation]bool{}},
	}}
}

// Backup copies the store. restore puts the copy in its place, which loses all later commits. It may
// be called once.
func (m *Memory) Backup() (restore func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	backup := memoryRows{
		prunedTo: maps.Clone(m.prunedTo), unreadEpochs: maps.Clone(m.unreadEpochs),
		positions: maps.Clone(m.positions), sessions: maps.Clone(m.sessions), pools: maps.Clone(m.pools), retries: cloneNested(m.retries),
		marks: maps.Clone(m.marks), segments: cloneNested(m.segments), ranges: maps.Clone(m.ranges), ids: slices.Clone(m.ids), witnesses: maps.Clone(m.witnesses),
		listings: slices.Clone(m.listings), forwarders: maps.Clone(m.forwarders), copies: maps.Clone(m.copies), copyMarks: maps.Clone(m.copyMarks),
		erasures: maps.Clone(m.erasures), losses: maps.Clone(m.losses), letters: m.letters.clone(),
	}
	return func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.memoryRows = backup
		m.restores.Add(1)
	}
}

// History implements [store.Store].
func (m *Memory) History() string { return strconv.FormatInt(m.restores.Load(), 10) }

func cloneNested[M ~map[K]V, K comparable, V any](byAddress map[string]M) map[string]M {
	clone := make(map[string]M, len(byAddress))
	for address, rows := range byAddress {
		clone[address] = maps.Clone(rows)
	}
	return clone
}

// ErrFault is the error of a call that a [Fault] fails.
var ErrFault = errors.New("storetest: simulated failure")

// Fault runs in place of each call of a [Memory]. method is the name of the called method, and run
// makes the call. A Fault may block, and must be safe for concurrent use.
type Fault func(method string, run func() error) error

// SetFault replaces the store's fault; nil ends it.
func (m *Memory) SetFault(f Fault) { m.fault.Store(&f) }

// Unavailable fails each call before it has an effect.
func Unavailable(string, func() error) error { return ErrFault }

// FailNext fails the next n calls. With commit, they take effect first.
func FailNext(n int, commit bool) Fault {
	var calls atomic.Int64
	return func(_ string, run func() error) error {
		if calls.Add(1) > int64(n) {
			return run()
		}
		if commit {
			_ = run()
		}
		return ErrFault
	}
}

// Only limits a fault to the calls of one method.
func Only(name string, fault Fault) Fault {
	return func(method string, run func() error) error {
		if method != name {
			return run()
		}
		return fault(method, run)
	}
}

// call runs f under the lock, subject to the fault. It first checks the texts among the arguments.
// f must change nothing if it fails.
func (m *Memory) call(ctx context.Context, method string, f func() error, texts ...string) error {
	run := func() error {
		if err := errors.Join(ctx.Err(), checkValues(0, texts...)); err != nil {
			return err
		}
		m.mu.Lock()
		defer m.mu.Unlock()
		return f()
	}
	if fault := m.fault.Load(); fault != nil && *fault != nil {
		return (*fault)(method, run)
	}
	return run()
}

// query is call for a function that has a result and cannot fail.
func query[T any](ctx context.Context, m *Memory, method string, f func() T, texts ...string) (result T, err error) {
	err = m.call(ctx, method, func() error {
		result = f()
		return nil
	}, texts...)
	return result, err
}

// checkValues rejects a number or a text that a database cannot store.
func checkValues(number uint64, texts ...string) error {
	if number > math.MaxInt64 {
		return store.ErrRange
	}
	if slices.ContainsFunc(texts, func(s string) bool { return !utf8.ValidString(s) || strings.Contains(s, "\x00") }) {
		return store.ErrText
	}
	return nil
}

func stamp[T any](m *Memory, row T) stamped[T] { return stamped[T]{row, m.now().UnixMilli()} }

// expireRows deletes the rows that were written before a time, and returns their number.
func expireRows[K comparable, T any](rows map[K]stamped[T], before time.Time) int64 {
	n := len(rows)
	maps.DeleteFunc(rows, func(_ K, s stamped[T]) bool { return s.at < before.UnixMilli() })
	return int64(n - len(rows))
}

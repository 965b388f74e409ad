package keeper_test

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
)

// maxCalls ends a test in which the keeper calls the store or the log without end. In virtual time, nothing else would.
const maxCalls = 10_000

// setFault passes each call of the store, and each read of the log, through a fault; nil ends it.
func (w *world) setFault(f storetest.Fault) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.fault = f
}

// intercept sees each call of the store, and each read of the log.
func (w *world) intercept(method string, run func() error) error {
	w.mu.Lock()
	w.calls++
	fault, calls := w.fault, w.calls
	w.mu.Unlock()
	if calls > maxCalls {
		panic("the keeper loops, and now calls " + method)
	}
	if fault == nil {
		return run()
	}
	return fault(method, run)
}

func (w *world) call(method string) error { return w.intercept(method, func() error { return nil }) }

// before runs something once, just before the next call of a method.
func (w *world) before(method string, f func()) {
	w.setFault(storetest.Only(method, func(_ string, run func() error) error {
		w.setFault(nil)
		f()
		return run()
	}))
}

// callsDuring returns the methods of the store and the log that f causes to be called.
func (w *world) callsDuring(f func()) (methods []string) {
	var mu sync.Mutex
	w.setFault(func(method string, run func() error) error {
		mu.Lock()
		methods = append(methods, method)
		mu.Unlock()
		return run()
	})
	defer w.setFault(nil)
	f()
	mu.Lock()
	defer mu.Unlock()
	return slices.Clone(methods)
}

func countOf(methods []string, method string) int {
	return len(slices.DeleteFunc(slices.Clone(methods), func(m string) bool { return m != method }))
}

// keeperStore is the store in memory, and records the copies that it gets.
type keeperStore struct {
	*storetest.Memory
	// pages has the copies of each call of AddCopies.
	pages *[][]store.Copy
}

func (s keeperStore) AddCopies(ctx context.Context, log store.LogRef, list []store.Copy) error {
	*s.pages = append(*s.pages, list)
	return s.Memory.AddCopies(ctx, log, list)
}

// The names under which a fault sees the reads of the log.
const (
	logFirst = "log.First"
	logPick  = "log.Pick"
	logScan  = "log.OpenConsumer"
)

var errDamaged = errors.New("the broker has closed the connection")

// faultyLog is the keeper's view of the log, with the world's fault and its damaged and garbled entries.
type faultyLog struct {
	streams.Driver
	w *world
}

func (d faultyLog) First(ctx context.Context, partition int) (streams.Entry, error) {
	err := d.w.call(logFirst)
	if err != nil {
		return streams.Entry{}, err
	}
	return d.Driver.First(ctx, partition)
}

func (d faultyLog) Pick(ctx context.Context, partition int, offset uint64, visit streams.Picker) error {
	for more := true; more; {
		err := d.w.call(logPick)
		if err == nil && d.w.damaged[offset] {
			err = errDamaged
		}
		var picked streams.Entry
		if err == nil {
			err = d.Driver.Pick(ctx, partition, offset, func(e streams.Entry) (uint64, bool) {
				picked = e
				return 0, false
			})
		}
		if err != nil {
			return err
		}
		if d.w.garbled[offset] {
			picked.Data = slices.Clone(picked.Data)
			picked.Data[10]++
		}
		offset, more = visit(picked)
	}
	return nil
}

func (d faultyLog) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	err := d.w.call(logScan)
	if err != nil {
		return nil, err
	}
	c := &faultyConsumer{done: make(chan struct{})}
	var ended atomic.Bool
	c.Consumer, err = d.Driver.OpenConsumer(ctx, partition, from, func(e streams.Entry) {
		if d.w.damaged[e.Offset] && !ended.Swap(true) {
			close(c.done)
		}
		if !ended.Load() {
			handle(e)
		}
	})
	return c, err
}

type faultyConsumer struct {
	streams.Consumer
	done chan struct{}
}

func (c *faultyConsumer) Done() <-chan struct{} { return c.done }

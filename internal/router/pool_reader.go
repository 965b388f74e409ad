package router

import (
	"sync"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// reasonQueueFull is the outcome of a tracked job that a full queue dropped.
const reasonQueueFull = "queue_full"

// poolReader offers the jobs in a partition to a pool. It is the partition's target for the pool's
// address while this gateway has workers. Its lock comes after the partition's.
type poolReader struct {
	cursor
	p                *partition
	pool             *pool.Pool
	address          string
	dropNewest       bool
	skipFrom, skipTo int64

	mu       sync.Mutex
	position int64 // every job up to here has been offered
	feeder   delivery.Feeder
}

var (
	_ follower    = (*poolReader)(nil)
	_ pool.Reader = (*poolReader)(nil)
)

func (l *poolLog) Read(to *pool.Pool, state *store.PoolState) pool.Reader {
	rd := &poolReader{
		p: l.p, pool: to, address: l.address, dropNewest: l.p.r.poolSettings(l.address).DropNewest,
		skipFrom: state.SkipFrom, skipTo: state.SkipTo, position: none,
	}
	rd.key = l.address
	rd.advance(state.Floor)
	l.p.mu.Lock()
	l.p.targets[l.address] = &target{workers: rd}
	l.p.mu.Unlock()
	rd.Resume()
	return rd
}

func (rd *poolReader) Resume()               { rd.p.startCatchUp(rd) }
func (rd *poolReader) SkipTo(position int64) { rd.advance(position) }

func (rd *poolReader) Position() int64 {
	rd.p.mu.Lock()
	defer rd.p.mu.Unlock()
	rd.mu.Lock()
	defer rd.mu.Unlock()
	if rd.feeder == delivery.FedByTail {
		return max(rd.position, rd.p.tailAt)
	}
	return rd.position
}

func (rd *poolReader) Close() {
	rd.p.mu.Lock()
	if t := rd.p.targets[rd.address]; t != nil && t.workers == rd {
		delete(rd.p.targets, rd.address)
	}
	rd.stop()
	rd.p.mu.Unlock()
	rd.p.picks.remove(rd)
	rd.p.reader.remove(rd)
}

func (rd *poolReader) stop() {
	rd.mu.Lock()
	defer rd.mu.Unlock()
	rd.ended.Store(true)
	rd.feeder = delivery.FedByNobody
}

// onJob offers a job from the tail. The partition's lock is held.
func (rd *poolReader) onJob(v *envelope.View, position int64) {
	rd.mu.Lock()
	defer rd.mu.Unlock()
	if rd.feeder != delivery.FedByTail || rd.offer(v, position) {
		return
	}
	if !rd.dropNewest {
		rd.pause(position - 1)
		return
	}
	rd.p.r.stats.QueueDropped.Add(1)
	if _, elsewhere := rd.pool.Workers(); elsewhere == 0 { // another gateway may have room
		rd.p.nack(v, reasonQueueFull)
		rd.p.inspect.Dispose(v, inspect.QueueFull)
	}
}

func (rd *poolReader) take(v *envelope.View, position uint64, _ bool) bool {
	rd.mu.Lock()
	defer rd.mu.Unlock()
	return !rd.ended.Load() && rd.offer(v, int64(position))
}

// offer reports false if the pool's queue is full. The lock is held, here and in pause
// and moveTo.
func (rd *poolReader) offer(v *envelope.View, position int64) bool {
	if rd.moveTo(position - 1); position <= rd.position || v.NoConsumers {
		return true
	}
	if !rd.pool.Offer(v, uint64(position)) {
		return false
	}
	rd.moveTo(position)
	return true
}

func (rd *poolReader) pause(position int64) {
	rd.moveTo(position)
	rd.feeder = delivery.FedByNobody
	rd.pool.Wake()
}

func (rd *poolReader) moveTo(position int64) {
	rd.position = max(rd.position, position)
	if rd.position >= rd.skipFrom && rd.position < rd.skipTo {
		rd.position = rd.skipTo
	}
}

func (rd *poolReader) at() int64 {
	rd.mu.Lock()
	defer rd.mu.Unlock()
	return rd.position
}

func (rd *poolReader) advance(position int64) {
	rd.mu.Lock()
	defer rd.mu.Unlock()
	rd.moveTo(position)
}

func (rd *poolReader) fallBehind(position int64) {
	rd.mu.Lock()
	defer rd.mu.Unlock()
	rd.pause(position)
}

func (rd *poolReader) leaveTail(position int64) {
	rd.mu.Lock()
	defer rd.mu.Unlock()
	if rd.feeder == delivery.FedByTail {
		rd.pause(position)
	}
}

// setFeeder admits one feeder at a time.
func (rd *poolReader) setFeeder(who delivery.Feeder) bool {
	rd.mu.Lock()
	defer rd.mu.Unlock()
	if rd.ended.Load() || who == delivery.FedByPump && rd.feeder != delivery.FedByNobody {
		return false
	}
	rd.feeder = who
	return true
}

func (rd *poolReader) wants(topic []byte) bool { return string(topic) == rd.address }

func (rd *poolReader) addressHash() (address uint64, ok bool) {
	return history.Hash(rd.address), true
}

// skipRemoved reports the jobs that retention has removed, and continues after them. The reader stands
// just before a position that its plan needs, so an old floor alone causes no gap.
func (rd *poolReader) skipRemoved(first int64) {
	if at := rd.at(); at+1 < first {
		rd.pool.ReportRemoved(at + 1)
		rd.advance(first - 1)
	}
}

func (rd *poolReader) pass(position int64) { rd.pool.Pass(position) }
func (rd *poolReader) join()               {}
func (rd *poolReader) reportDamage(uint64) {}

package outcome

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
)

// The kinds of RPC requests.
const (
	kindReports = "track.votes"
	kindOutcome = "track.outcome"
)

const (
	// maxBatch and maxBatchBytes bound the reports in one request.
	maxBatch      = 512
	maxBatchBytes = 32 << 10
	// maxQueuedReports bounds an outbox. Further reports are dropped, and their sends time out.
	maxQueuedReports = 1 << 16
	// rpcRetry is the delay before a failed or inconclusive call is repeated.
	rpcRetry = 200 * time.Millisecond
)

// Peers is the part of [rpc.Peers] that the table uses.
type Peers interface {
	Call(ctx context.Context, to, kind string, request []byte) ([]byte, error)
	Handle(kind string, h rpc.Handler)
}

// Connect lets the table exchange reports and outcomes with other gateways. It is called once,
// before the first session. Without it, reports for other gateways are dropped.
func (t *Table) Connect(p Peers) {
	p.Handle(kindReports, t.serveReports)
	p.Handle(kindOutcome, t.serveOutcome)
	t.mu.Lock()
	defer t.mu.Unlock()
	t.peers = p
}

type reportState uint8

const (
	stateOpen reportState = iota
	stateAcked
	stateNacked
	stateGone // the receivers have left or fallen behind
	stateCount
)

// report is one gateway's state of a tracked send. A later report includes the earlier ones.
type report struct {
	eligible, acked uint32
	state           reportState
	reason          string
}

func (r report) merge(next report) report {
	if r.state == stateAcked || r.state == stateNacked || next.state == stateOpen {
		next.state, next.reason = r.state, r.reason
	}
	next.eligible, next.acked = max(r.eligible, next.eligible), max(r.acked, next.acked)
	return next
}

// outbox holds the reports for one gateway until it confirms them. The table's lock guards it.
type outbox struct {
	reports map[Key]report
	order   []Key
}

// report is send for a caller that does not hold the lock.
func (t *Table) report(at sendRef, rep report) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.send(at, rep)
}

// send passes a report to the send's origin. The lock is held.
func (t *Table) send(at sendRef, rep report) {
	if at.origin == t.o.Origin {
		t.record(at.key, t.self, rep)
		return
	}
	if t.peers == nil {
		return
	}
	out := t.outboxes[at.origin]
	if out == nil {
		out = &outbox{reports: map[Key]report{}}
		if !t.o.Spawn(func(ctx context.Context) { t.drain(ctx, at.origin, out) }) {
			return
		}
		t.outboxes[at.origin] = out
	}
	switch old, queued := out.reports[at.key]; {
	case queued:
		rep = old.merge(rep)
	case len(out.order) >= maxQueuedReports:
		return
	default:
		out.order = append(out.order, at.key)
	}
	out.reports[at.key] = rep
}

// drain sends an outbox until it is empty or its gateway is dead.
func (t *Table) drain(ctx context.Context, origin uint64, out *outbox) {
	to := t.o.InstanceOf(origin)
	for {
		request, keys, reports := t.takeBatch(origin, out)
		if len(keys) == 0 {
			return
		}
		if _, err := t.peers.Call(ctx, to, kindReports, request); err == nil {
			continue
		}
		if ctx.Err() != nil || !t.mayBeLive(to) {
			t.mu.Lock()
			delete(t.outboxes, origin)
			t.mu.Unlock()
			return
		}
		t.requeue(out, keys, reports)
		delay.Sleep(ctx, rpcRetry)
	}
}

// takeBatch removes the reports for one request. It deletes an outbox that is empty.
func (t *Table) takeBatch(origin uint64, out *outbox) (request []byte, keys []Key, reports []report) {
	t.mu.Lock()
	defer t.mu.Unlock()
	request = appendText(nil, t.self)
	for _, key := range out.order {
		if len(keys) >= maxBatch || len(request) > maxBatchBytes {
			break
		}
		rep := out.reports[key]
		delete(out.reports, key)
		keys, reports = append(keys, key), append(reports, rep)
		request = appendReport(request, key, rep)
	}
	out.order = out.order[len(keys):]
	if len(keys) == 0 {
		delete(t.outboxes, origin)
	}
	return request, keys, reports
}

func (t *Table) requeue(out *outbox, keys []Key, reports []report) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i, key := range keys {
		later, queued := out.reports[key]
		if !queued {
			out.order = append(out.order, key)
			later = reports[i]
		}
		out.reports[key] = reports[i].merge(later)
	}
}

func (t *Table) mayBeLive(id string) bool {
	if t.o.Gateways == nil {
		return false
	}
	list, certain := t.o.Gateways.Instances()
	return !certain || contains(list, id)
}

// serveReports records the reports of another gateway. The empty response confirms them.
func (t *Table) serveReports(_ context.Context, request []byte) []byte {
	from, rest, ok := readText(request)
	t.mu.Lock()
	defer t.mu.Unlock()
	for ok && len(rest) > 0 {
		var key Key
		var rep report
		if key, rep, rest, ok = readReport(rest); ok {
			t.record(key, from, rep)
		}
	}
	return nil
}

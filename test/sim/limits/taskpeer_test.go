//go:build integration

package limits

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/test/sim/world"
)

type (
	newTask    = aetherv1.CreateTaskRequest
	taskOp     = aetherv1.TaskOperation
	taskReport = aetherv1.ProgressReport
)

// exchange writes a frame, and returns the next frame that has the wanted part.
func exchange[T any](p *peer, frame *up, part func(*down) *T) (response *T) {
	p.t.Helper()
	earlier := len(p.frames.all())
	p.write(frame)
	for range 1000 {
		time.Sleep(10 * time.Millisecond)
		for _, f := range p.frames.all()[earlier:] {
			if response = part(f); response != nil {
				return response
			}
		}
	}
	p.t.Fatalf("%s got no response to %v: %v", p.address, frame, p.frames.all()[earlier:])
	return nil
}

func (p *peer) create(r *newTask) string {
	p.t.Helper()
	r.RequestId = "create"
	if r.GetTargetAgentId() != "" {
		r.AssignmentMode = gatewaytest.Targeted
	}
	response := exchange(p, &up{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: r}}, (*down).GetCreateTask)
	if !response.GetSuccess() {
		p.t.Fatal(response)
	}
	return response.GetTaskId()
}

func (p *peer) operate(op *taskOp) *aetherv1.TaskOperationResponse {
	p.t.Helper()
	return exchange(p, &up{Payload: &aetherv1.UpstreamMessage_TaskOp{TaskOp: op}}, (*down).GetTaskOp)
}

func (p *peer) apply(id string, ops ...aetherv1.TaskOperation_OpType) {
	p.t.Helper()
	for _, op := range ops {
		if response := p.operate(&taskOp{Op: op, TaskId: id}); !response.GetSuccess() {
			p.t.Fatal(op, response)
		}
	}
}

func (p *peer) query(q *aetherv1.TaskQuery) *aetherv1.TaskQueryResponse {
	p.t.Helper()
	return exchange(p, &up{Payload: &aetherv1.UpstreamMessage_TaskQuery{TaskQuery: q}}, (*down).GetTaskQuery)
}

func (p *peer) task(id string) *aetherv1.TaskInfo {
	return p.query(&aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_GET, TaskId: id}).GetTask()
}

func (p *peer) tasks(f *aetherv1.TaskFilter) []*aetherv1.TaskInfo {
	return p.query(&aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_LIST, Filter: f}).GetTasks()
}

// follow subscribes to a task twice: with its descendants, and without them.
func (p *peer) follow(id string) (allowed bool) {
	for _, recursive := range []bool{false, true} {
		op := &aetherv1.TaskSubscriptionOperation{Op: aetherv1.TaskSubscriptionOperation_OP_TYPE_SUBSCRIBE, TaskId: id, Recursive: recursive}
		frame := &up{Payload: &aetherv1.UpstreamMessage_TaskSubscriptionOp{TaskSubscriptionOp: op}}
		allowed = exchange(p, frame, (*down).GetTaskSubscriptionResponse).GetSuccess() || allowed
	}
	return allowed
}

// report sends reports, and waits until the gateway has stored them.
func (p *peer) report(reports ...*taskReport) {
	for _, r := range reports {
		p.write(&up{Payload: &aetherv1.UpstreamMessage_Progress{Progress: r}})
	}
	time.Sleep(2 * tick)
}

// updates counts the progress updates with a state or a summary.
func (p *peer) updates(text string) (n int) {
	for _, f := range p.frames.all() {
		if u := f.GetProgressUpdate(); u.GetState() == text || u.GetSummary() == text {
			n++
		}
	}
	return n
}

// wantUnseen checks that no frame so far has one of the texts.
func (p *peer) wantUnseen(texts ...string) {
	p.t.Helper()
	for _, f := range p.frames.all() {
		for _, text := range texts {
			if strings.Contains(fmt.Sprint(f), text) {
				p.t.Errorf("%s has learnt %q from %v", p.address, text, f)
			}
		}
	}
}

// taskCast has a task's worker on the last gateway, and all others on the first.
type taskCast struct{ boss, worker, alice, bob *peer }

func newTaskCast(t *testing.T, w *world.World) taskCast {
	defer time.Sleep(2 * tick) // the memberships spread
	first, last := w.Gateways[0], w.Gateways[len(w.Gateways)-1]
	return taskCast{
		boss: connect(t, w, first, agent("boss")), worker: connect(t, w, last, agent("worker")),
		alice: connect(t, w, first, client.User("alice", "1")), bob: connect(t, w, first, client.User("bob", "1")),
	}
}

// start has a peer create a task, and the worker claim it.
func (c taskCast) start(creator *peer, r *newTask) string {
	creator.t.Helper()
	r.TargetAgentId = c.worker.address
	id := creator.create(r)
	time.Sleep(trip)
	c.worker.apply(id, gatewaytest.OpClaim)
	return id
}

func wantEqual[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

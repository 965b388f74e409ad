package task_test

import (
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// keyTrial gives one key to random requests of a pool's processes.
type keyTrial struct {
	*rand.Rand
	t       *testing.T
	cluster *tasktest.Cluster
	nodes   []*tasktest.Node
	worker  *tasktest.Session
	key     string

	sent     []*aetherv1.CreateTaskRequest
	accepted []*aetherv1.CreateTaskRequest
	creator  *tasktest.Session // of the last accepted request
	id       string            // of the task that the accepted requests have got
	work     string            // what that task does
	held     []string          // the tasks that the worker has claimed
	runs     int
}

// workOf returns what a request wants done. Another run of a handler may compute another payload for the same work.
func workOf(taskType string, payload []byte, ofWork bool) string {
	if ofWork {
		return taskType
	}
	return taskType + " " + string(payload)
}

// draw returns a new request, or the redelivery of an earlier one.
func (k *keyTrial) draw(ofWork bool) *aetherv1.CreateTaskRequest {
	if len(k.sent) > 0 && k.IntN(2) == 0 {
		return proto.CloneOf(k.sent[k.IntN(len(k.sent))])
	}
	r := keyedImport()
	r.IdempotencyKey, r.IdempotencyKeyOfWork = k.key, ofWork
	r.TaskType, r.Payload, r.Metadata = fmt.Sprint("type", k.IntN(2)), fmt.Append(nil, k.IntN(2)), map[string]string{"try": fmt.Sprint(k.IntN(9))}
	k.sent = append(k.sent, r)
	return proto.CloneOf(r)
}

// request sends up to three requests at once, from old and new processes on both gateways. The store may lose its responses.
func (k *keyTrial) request(ofWork bool) {
	type outcome struct {
		sender   *tasktest.Session
		request  *aetherv1.CreateTaskRequest
		response *aetherv1.CreateTaskResponse
		err      *wireerr.Error
	}
	outcomes, lost := make([]outcome, 1+k.IntN(3)), k.IntN(5) == 0
	k.cluster.ResponsesLost.Store(lost)
	var all sync.WaitGroup
	for i := range outcomes {
		o := &outcomes[i]
		o.sender, o.request = newReplica(k.nodes[k.IntN(2)], fmt.Sprint(k.IntN(6))), k.draw(ofWork)
		all.Go(func() {
			o.response, o.err = o.sender.Node.Tasks.Creation.CreateFor(k.t.Context(), &o.sender.Caller, o.request)
		})
	}
	all.Wait()
	k.cluster.ResponsesLost.Store(false)
	k.noteTask(ofWork)
	for _, o := range outcomes {
		wanted := workOf(o.request.GetTaskType(), o.request.GetPayload(), ofWork)
		switch {
		case o.err == nil && (o.response.GetTaskId() != k.id || wanted != k.work):
			k.t.Fatalf("%s: the request for %q has got the task %s; the key names %s, which does %q", k.key, wanted, o.response.GetTaskId(), k.id, k.work)
		case o.err == nil:
			k.accepted, k.creator = append(k.accepted, o.request), o.sender
		case o.err.Code == wireerr.Unavailable && lost:
		case o.err.Code != wireerr.KeyReused || wanted == k.work:
			k.t.Fatalf("%s: the request for %q has got %v; the key's task does %q", k.key, wanted, o.err, k.work)
		}
	}
}

// noteTask reads from the store which task the key names, and checks that there is no other.
func (k *keyTrial) noteTask(ofWork bool) {
	tasks, err := k.cluster.Store.Tasks(k.t.Context(), store.TaskFilter{}, store.TaskPage{}, 1000)
	if err != nil {
		k.t.Fatal(err)
	}
	for _, stored := range tasks {
		switch {
		case stored.IdempotencyKey != k.key, stored.ID == k.id:
		case k.id != "":
			k.t.Fatalf("%s names the tasks %s and %s", k.key, k.id, stored.ID)
		default:
			payload, _ := k.cluster.Store.TaskPayload(k.t.Context(), stored.ID)
			k.id, k.work = stored.ID, workOf(stored.Type, payload, ofWork)
		}
	}
}

// start lets the worker begin the tasks that it has been assigned.
func (k *keyTrial) start() {
	synctest.Wait()
	for len(k.worker.Assignments) > 0 {
		id := (<-k.worker.Assignments).GetTaskId()
		if tasktest.Operate(k.t, k.worker, aetherv1.TaskOperation_OP_TYPE_CLAIM, id) == nil {
			k.held, k.runs = append(k.held, id), k.runs+1
		}
	}
}

// finish ends the worker's tasks. That fails for one that is cancelled.
func (k *keyTrial) finish(op aetherv1.TaskOperation_OpType) {
	for _, id := range k.held {
		_ = tasktest.Operate(k.t, k.worker, op, id)
	}
	k.held = nil
}

func (k *keyTrial) run() {
	ofWork, cancelled := k.IntN(3) == 0, false
	for range 16 {
		switch k.IntN(9) {
		case 0:
			k.start()
		case 1:
			k.finish(aetherv1.TaskOperation_OP_TYPE_COMPLETE)
		case 2:
			k.finish(aetherv1.TaskOperation_OP_TYPE_FAIL)
		case 3:
			if k.creator != nil && k.IntN(2) == 0 {
				cancelled = tasktest.Operate(k.t, k.creator, aetherv1.TaskOperation_OP_TYPE_CANCEL, k.id) == nil || cancelled
			}
		case 4:
			time.Sleep(2 * time.Second) // the gateways record their notices, which the expiry waits for
			if _, err := k.cluster.Store.ExpireTasks(k.t.Context(), time.Now(), store.Retention{Tasks: time.Hour, Completed: time.Second}); err != nil {
				k.t.Fatal(err)
			}
		default:
			k.request(ofWork)
		}
	}
	for waited := 0; k.id != "" && k.runs == 0 && !cancelled && waited < 60; waited++ {
		time.Sleep(time.Second) // a sweep finds a task whose creation has lost its response
		k.start()
	}
	k.start()
	k.finish(aetherv1.TaskOperation_OP_TYPE_COMPLETE)
	if k.runs > 1 || k.runs == 0 && len(k.accepted) > 0 && !cancelled {
		k.t.Fatalf("%s: the work of %d accepted requests has run %d times", k.key, len(k.accepted), k.runs)
	}
}

func TestOneKeyRunsItsWorkOnceAndDropsNoneWithoutAnError(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := tasktest.NewCluster(t)
		nodes := []*tasktest.Node{c.Start("a", 0), c.Start("b", 0)}
		time.Sleep(time.Second)
		worker := nodes[0].Connect("ta::w::importer::1")
		for seed := range uint64(40) {
			trial := keyTrial{Rand: rand.New(rand.NewPCG(seed, 0)), t: t, cluster: c, nodes: nodes, worker: worker, key: fmt.Sprint("seed ", seed)}
			trial.run()
		}
	})
}

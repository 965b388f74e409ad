package router

import (
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/cluster/presence/local"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/locate"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// wantsStatus checks the state of the message with an id, and a part of its reason.
func (w *world) wantsStatus(id string, state inspect.State, reason string) {
	w.t.Helper()
	w.settled()
	leases := local.New(nil)
	peers := rpc.NewPeers(leases, nil)
	defer peers.Close()
	finder := locate.New(w.r.inspector, leases, peers, nil, nil, nil)
	if told := finder.Recent(w.t.Context(), id, nil); len(told) != 1 || strings.Contains(told[0].Reason, "ta::") {
		w.t.Errorf("%s: the sender gets %+v, want one status that names no worker", id, told)
	}
	list, _, err := finder.Stored(w.t.Context(), id, time.Time{})
	if err != nil {
		w.t.Fatal(err)
	}
	if len(list) != 1 || list[0].State != state || !strings.Contains(list[0].Reason, reason) {
		w.t.Errorf("%s: got %+v, want the state %d and %q", id, list, state, reason)
	}
}

func TestStatusOfAJobSaysWhyNoWorkerHasIt(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a := w.agent("a", client(0))
		a.storesWithID(workersTopic, "discarded")
		one := w.consumer(workersTopic, "one", durable)
		a.storesWithID(workersTopic, "done")
		one.ack(one.gets(time.Second, "done")[0].GetDeliveryId())
		one.end(retry.Closed)
		a.storesWithID(workersTopic, "waiting")
		if err := a.sender.Send(&aetherv1.SendMessage{TargetTopic: workersTopic, MessageId: "late", TtlMs: 500}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
		w.wantsStatus("discarded", inspect.StateRefused, "had no worker and was not durable")
		w.wantsStatus("done", inspect.StateStored, "no longer waits")
		w.wantsStatus("waiting", inspect.StateStored, "waits for a worker; the pool has 0")
		w.wantsStatus("late", inspect.StateExpired, "expired")
	})
}

func TestStatusOfAJobThatAFullQueueDropped(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a, one := w.agent("a", client(0)), w.worker("1", client(1))
		a.storesWithID(workersTopic, "running")
		one.gets(time.Second, "running")
		a.storesWithID(workersTopic, "queued", "dropped")
		w.wantsStatus("running", inspect.StateDelivered, "the worker ta::w::i::1 has it")
		w.wantsStatus("queued", inspect.StateStored, "waits for a worker; the pool has 1; a worker gets no job while")
		w.wantsStatus("dropped", inspect.StateRefused, "queue was full")
	}, declareWorkers(t, func(d *topology.Topic) { d.Queue, d.OnFull = 1, topology.DropNewest }))
}

func TestMessageAckedBeyondAnOpenOneIsNotPending(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		w.agent("a", client(0)).storesWithID(consumerAgent, "open", "acked")
		b := w.consumer(consumerAgent, "one")
		to, err := address.Parse(consumerAgent)
		if err != nil || b.box.AckOne(b.gets(time.Second, "open", "acked")[1].GetDeliveryId()) != nil {
			t.Fatal("the ack failed", err)
		}
		b.end(retry.Closed)
		w.wantsStatus("open", inspect.StateStored, locate.ReasonOffline)
		w.wantsStatus("acked", inspect.StateAcked, "")
		if list, _, _, err := w.r.inspector.Peek(t.Context(), to, none, 10); len(list) != 1 || err != nil {
			t.Errorf("the backlog has %d messages: %v", len(list), err)
		}
	})
}

func TestStatusOfAMessageBehindAFullWindow(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a, b := w.agent("a", client(0)), w.agent("b", client(1))
		a.storesWithID(consumerAgent, "open", "waiting")
		b.gets(time.Second, "open")
		w.wantsStatus("waiting", inspect.StateStored, "max_unacked")
	})
}

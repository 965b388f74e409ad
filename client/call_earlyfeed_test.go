package client

import (
	"testing"
	"testing/synctest"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// caller is a client whose gateway the test plays, frame by frame.
type caller struct {
	*peer
	c *Client
}

func calling(t *testing.T, test func(t *testing.T, x caller)) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		defer g.close(c, p)
		test(t, caller{p, c})
	})
}

func (x caller) begin(t *testing.T) <-chan *Answer {
	answer := make(chan *Answer, 1)
	go func() {
		a, err := x.c.Call(t.Context(), "tb::w::echo", "", WithLiveOutput())
		if err != nil {
			t.Error(err)
		}
		answer <- a
	}()
	return answer
}

// created confirms the next call, and returns the subscription that it asks for.
func (x caller) created(accept bool) *aetherv1.CallSubscription {
	r := x.next().GetCreateTask()
	sub := r.GetCall().GetSubscribe()
	x.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_CreateTask{CreateTask: &aetherv1.CreateTaskResponse{
		RequestId: r.GetRequestId(), Success: true, TaskId: "call", Subscribed: accept && sub != nil,
	}}})
	return sub
}

func (x caller) lastBatch(subscription, text string, status aetherv1.TaskStatus) {
	x.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskEventBatch{TaskEventBatch: &aetherv1.TaskEventBatch{
		SubscriptionId: subscription, End: aetherv1.TaskEventBatch_END_TERMINAL, Status: &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_STATUS, Status: status},
		Events: []*aetherv1.StoredEvent{{Seq: 1, Kind: aetherv1.StoredEvent_KIND_TEXT, Data: []byte(text)}},
	}}})
	synctest.Wait()
}

func TestCallSubscribesInItsOwnFrame(t *testing.T) {
	calling(t, func(t *testing.T, x caller) {
		answer := x.begin(t)
		first := x.next().GetCreateTask()
		x.refusal(first.GetRequestId(), string(CodeUnavailable), true)
		sub := x.created(true)
		if !sub.GetLive() || sub.GetMaxBytes() != earlyBytes {
			t.Fatalf("the subscription is %v", sub)
		}
		x.lastBatch(first.GetCall().GetSubscribe().GetSubscriptionId(), "first try", aetherv1.TaskStatus_TASK_STATUS_COMPLETED)
		x.lastBatch(sub.GetSubscriptionId(), "hello", aetherv1.TaskStatus_TASK_STATUS_COMPLETED)
		if text, err := expect(t, answer).Text(t.Context()); text != "hello" || err != nil || len(x.c.feeds.by) > 0 {
			t.Errorf("got %q, %v, with %d feeds left", text, err, len(x.c.feeds.by))
		}
		x.quiet()
	})
}

func TestReaderSubscribesWithoutAUsableEarlyFeed(t *testing.T) {
	for name, playGateway := range map[string]func(t *testing.T, x caller){
		"declined": func(_ *testing.T, x caller) { x.created(false) },
		"outdated": func(_ *testing.T, x caller) {
			x.lastBatch(x.created(true).GetSubscriptionId(), "old", aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT)
		},
		"expired": func(t *testing.T, x caller) {
			id := x.created(true).GetSubscriptionId()
			pass(keepEarly)
			if f := x.next(); f.GetUnsubscribeTaskEvents().GetSubscriptionId() != id {
				t.Errorf("got %v", f)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			calling(t, func(t *testing.T, x caller) {
				answer, result := x.begin(t), make(chan string, 1)
				playGateway(t, x)
				go func() {
					text, _ := (<-answer).Text(t.Context())
					result <- text
				}()
				r := x.next().GetSubscribeTaskEvents()
				x.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_CallDone{CallDone: &aetherv1.CallDone{RequestId: r.GetRequestId()}}})
				x.lastBatch(r.GetSubscriptionId(), "new", aetherv1.TaskStatus_TASK_STATUS_COMPLETED)
				if text := expect(t, result); text != "new" || len(x.c.feeds.by) > 0 {
					t.Errorf("got %q, with %d feeds left", text, len(x.c.feeds.by))
				}
			})
		})
	}
}

func TestEarlyFeedsAreBoundedAndNotForLinkedCalls(t *testing.T) {
	calling(t, func(t *testing.T, x caller) {
		var fs feeds
		l, _ := x.c.connected()
		if fs.openEarly(l, &aetherv1.CallRequest{Parent: &aetherv1.CallParent{}}, false) != nil {
			t.Error("a linked call has subscribed")
		}
		r := new(aetherv1.CallRequest)
		for range maxEarly + 1 {
			fs.openEarly(l, r, false)
		}
		if len(fs.by) != maxEarly || r.GetSubscribe() != nil {
			t.Errorf("%d feeds; the last request is %v", len(fs.by), r)
		}
	})
}

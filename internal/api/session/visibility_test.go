package session

import (
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/grants"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestMessageStatusIsHiddenFromNamesakesAndStrangers(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		service, engine, ann := r.connect(serviceOf("w")), r.connect(engineOf("w")), r.connect(userOf("ann", "w"))
		outside := userOf("bob", "w", "v")
		outside.init.Workspace = ""
		bob := r.connect(outside)
		_, err := r.o.Router.Rules().Add(t.Context(), store.Rule{Effect: "allow", Principal: service.identity, Action: "send", Address: "ag::v::open::1", Grammar: "strict"})
		r.must(err)
		const stranger = "ag::w::other::1"
		for _, c := range []struct {
			reader        *frameHandler
			source, topic string
			want          bool
		}{
			{service, service.identity, "ag::w::echo::1", true},
			{service, service.identity, "ag::v::echo::1", false}, // its namesake has sent it
			{service, service.identity, "ag::v::open::1", true},
			{service, service.identity, "pg::w", true},        // its own denied send
			{service, service.identity, "sv::other::1", true}, // the same, in no workspace
			{engine, engine.identity, "ag::w::echo::1", true},
			{engine, engine.identity, "ag::v::echo::1", false},
			{engine, stranger, "event::w", true},
			{engine, stranger, "w", false},
			{ann, stranger, "event::w", false},
			{ann, ann.identity, "ag::v::echo::1", true}, // a user has no namesake
			{bob, "us::bob::2", "sv::other::1", false},
		} {
			if got := c.reader.mayReadStatus(c.source, c.topic); got != c.want {
				t.Errorf("%s reads the status of a message from %s to %s: %t", c.reader.identity, c.source, c.topic, got)
			}
		}
	})
}

func TestScopedMetricsBridgeGetsOnlyItsWorkspace(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		own, other := r.connect(metricsBridgeOf("1", "w")), r.connect(metricsBridgeOf("2", "v"))
		payload, err := proto.Marshal(&aetherv1.Metric{Entries: []*aetherv1.MetricEntry{{Name: "n", Qty: 1}}})
		r.must(err)
		metric := &aetherv1.SendMessage{TargetTopic: "metric::w", MessageType: aetherv1.MessageType_MESSAGE_TYPE_METRIC, Payload: payload}
		rejected := r.connect(engineOf("w")).send(metric)
		if rejected != nil {
			t.Fatal(rejected)
		}
		time.Sleep(time.Second)
		if got, leaked := takeFrames(own), takeFrames(other); got != 1 || leaked != 0 {
			t.Errorf("the workspace's bridge got %d metrics, and another workspace's %d", got, leaked)
		}
	})
}

func TestRevocationOfABoundGrantReachesOnlyItsSession(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		subject, delegate := r.connect(userOf("ann", "w")), r.connect(serviceOf("w"))
		r.GrantsRevoked([]grants.Revoked{
			{Subject: "ann", Delegate: delegate.identity, Session: delegate.id},
			{Subject: "ann", Delegate: delegate.identity, Session: "another session"},
		})
		if toSubject, toDelegate := takeFrames(subject), takeFrames(delegate); toSubject != 2 || toDelegate != 1 {
			t.Errorf("the subject got %d notices and the delegate %d, want 2 and 1", toSubject, toDelegate)
		}
	})
}

func TestIsolatedServiceGetsNoNoticeOfItsNamesakesTask(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		s := r.connect(serviceOf("w"))
		for workspace, want := range map[string]int{"w": 1, "v": 0} {
			r.must(r.o.Router.Notify(&aetherv1.ProgressUpdate{TaskId: "task", Workspace: workspace, Recipient: s.identity}, nil))
			time.Sleep(time.Second)
			if got := takeFrames(s); got != want {
				t.Errorf("%d notices from workspace %s, want %d", got, workspace, want)
			}
		}
	})
}

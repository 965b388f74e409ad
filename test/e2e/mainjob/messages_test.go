package mainjob

import (
	"context"
	"fmt"
	"maps"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestOfflineReceiverGetsStampedMessagesInOrder(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	const billing = "ag::demo::billing::1"
	s.send(s.user("alice"), billing, "before the crash")
	s.crash()
	s.send(s.user("bob"), billing, "after the crash", client.WithMetadata(map[string]string{"source": "us::alice::tab"}))

	receiver := s.agent("billing", client.Options{})
	s.send(s.user("carol"), billing, "while it is online")
	first := s.expect(receiver, "us::alice::tab", "before the crash")
	if first.Workspace != "demo" || first.Time.IsZero() {
		t.Errorf("the message has the workspace %q and the time %v", first.Workspace, first.Time)
	}
	s.expect(receiver, "us::bob::tab", "after the crash")
	s.expect(receiver, "us::carol::tab", "while it is online")
}

func TestForbiddenSendsAreDeniedAndNotDelivered(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	alice, agent := s.user("alice"), s.agent("billing", client.Options{})
	service := s.connect("--kind service --impl web --spec 1", client.Options{Identity: client.Service("web", "1")})
	for _, send := range []struct {
		from *client.Client
		to   string
	}{
		{alice, "event::demo"},
		{alice, "sv::web::1"},
		{alice, "ag::other::billing::1"},
		{agent, "sv::web::1"},
		{agent, "br::mail::1"},
		{service, "us::alice::tab"},
	} {
		_, err := send.from.Send(s.ctx, send.to, []byte("forbidden"))
		if !client.IsPermission(err) {
			t.Errorf("the send from %s to %s ended with %v, want a denial", send.from.Address(), send.to, err)
		}
	}
	s.send(agent, "us::alice::tab", "allowed")
	s.expect(alice, "ag::demo::billing::1", "allowed")
}

// Each worker runs one job at a time, and neither finishes before the other has begun.
func TestPoolSharesItsJobsAndRunsEachOnce(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	const jobs = 20
	begun, finished, bothBusy := make(chan string, 2*jobs), make(chan string, 2*jobs), make(chan struct{})
	for _, name := range []string{"first", "second"} {
		s.worker("render", client.Options{Concurrency: 1, Handler: func(ctx context.Context, m *client.Message) error {
			begun <- name
			select {
			case <-bothBusy:
			case <-ctx.Done():
				return ctx.Err()
			}
			finished <- string(m.Payload)
			return nil
		}})
	}
	boss := s.agent("boss", client.Options{})
	want := map[string]int{}
	for n := range jobs {
		job := fmt.Sprint("job ", n)
		want[job] = 1
		s.send(boss, "tb::demo::render", job)
	}
	if one, other := next(s, "a busy worker", begun), next(s, "a second busy worker", begun); one == other {
		t.Fatalf("the %s worker has two jobs at once", one)
	}
	close(bothBusy)
	got := map[string]int{}
	for range jobs {
		got[next(s, "a finished job", finished)]++
	}
	if !maps.Equal(got, want) {
		t.Errorf("the runs of each job are %v, want one", got)
	}
}

func TestBroadcastToAgentsReachesNoReplica(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	agent, alice := s.agent("billing", client.Options{}), s.user("alice")
	replica := s.connect("--kind agent --spec * --impl writer", client.Options{Identity: client.AgentReplica("demo", "writer")})
	s.send(alice, "ga::demo", "to all agents")
	s.expect(agent, "us::alice::tab", "to all agents")
	s.send(alice, "tb::demo::writer", "to one replica")
	s.expect(replica, "us::alice::tab", "to one replica")
}

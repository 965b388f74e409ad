//go:build integration

package state

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestADeniedSendBecomesADeadLetterAndItsReplayArrivesOnce(t *testing.T) {
	inScene(t, world.Options{Gateways: 2}, func(s *scene) {
		b := newBank()
		b.on("spread", func(tx *accountTx) error {
			tx.Send("ag::elsewhere::account::bob", "credit", 1)
			tx.Send("ga::elsewhere", "news", 2)
			tx.Send("tb::"+world.Workspace+"::absent", "job", 3)
			return nil
		})
		s.start(b.Agent)
		s.request("deposit", 9)
		deny := &adminv1.Rule{Effect: "deny", Action: "send", Grammar: "strict", Principal: ann, Address: senderAddress}
		added, err := s.operator().AddRule(s.t.Context(), &adminv1.AddRuleRequest{Rule: deny})
		s.check(err)
		time.Sleep(2 * time.Second)
		s.send("withdraw", 4)
		s.send("spread", none{})
		s.wantText("a request whose reply would be denied", s.request("deposit", 1), "may not reply to it: a rule denies it")
		time.Sleep(2 * time.Second)
		refused := func() []*adminv1.DeadLetter {
			return slices.DeleteFunc(s.deadLetters(), func(l *adminv1.DeadLetter) bool { return !strings.Contains(l.String(), "a replay sends it again") })
		}
		letters := refused()
		s.want("dead letters, and skipped sends", []int{len(letters), s.log.count("is skipped")}, "[4 1]")

		_, err = s.operator().RemoveRule(s.t.Context(), &adminv1.RemoveRuleRequest{Id: added.GetRule().GetId()})
		s.check(err)
		time.Sleep(time.Hour)
		for _, letter := range letters {
			_, err := s.operator().ReplayDeadLetter(s.t.Context(), &adminv1.ReplayDeadLetterRequest{Position: letter.GetPosition()})
			s.check(err)
		}
		time.Sleep(2 * time.Second)
		s.want("sends", s.from(ann), "[paid 4 left 5]")
		s.want("sends that are still refused", len(refused()), 2)
		s.wantAccount(`{"balance":5}`)
	})
}

// fill takes up the storage quota of 500 KB, but not the reserve for replies. It returns the function that frees it.
func (s *scene) fill() (free func()) {
	db := s.Database.Store()
	filler := store.Task{
		ID: "filler", Workspace: world.Workspace, Mode: store.TaskPool, State: store.TaskCompleted, MaxAttempts: 1,
		EndedAt: time.Now(), Payload: make([]byte, 505_000),
	}
	s.check(store.SaveAlone(s.t.Context(), db, &store.TaskWrite{Task: filler, Create: true}))
	time.Sleep(3 * time.Second) // the gateway counts it
	return func() { s.check(db.DeleteTasks(s.t.Context(), []string{filler.ID})) }
}

// The wait is longer than all tries of a message.
func TestAFullWorkspaceDelaysTheOutboxWithoutUsingTries(t *testing.T) {
	inScene(t, world.Options{Settings: map[string]string{"limits.stored_bytes_per_workspace": "500KB"}}, func(s *scene) {
		p := s.start(newBank().Agent)
		s.request("deposit", 9)
		s.check(p.Close(s.t.Context()))
		// The gateway would accept the reply, which must not overtake the sends before it.
		s.send("withdraw", 2, client.WithMetadata(map[string]string{client.ReplyTo: senderAddress}))
		s.send("withdraw", 3)
		free := s.fill()

		var acks atomic.Int32
		p = s.start(newBank().Agent, withTap(func(f *aetherv1.UpstreamMessage) bool {
			if f.GetAck() != nil {
				acks.Add(1)
			}
			return true
		}))
		time.Sleep(8 * time.Minute)
		s.wantText("the record", s.storedRecord(p), `{"balance":7}`)
		s.want("acks", acks.Load(), 0)
		s.wantText("the log", strings.Join(s.log.all(), ""), "ERR_QUOTA_EXCEEDED")
		began := time.Now()
		s.check(p.Close(s.t.Context()))
		s.want("the close is quick", time.Since(began) < time.Second, true)

		s.start(newBank().Agent)
		time.Sleep(settled)
		free()
		time.Sleep(45 * time.Second)
		s.want("sends", s.from(ann), "[paid 2 left 7 7 paid 3 left 4]")
		s.want("dead letters", s.deadLetters(), "[]")
	})
}

//go:build integration

package triggers_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// expectFate checks what an operator learns of the newest message with an id: the outcome of its
// last trigger, or else its own state.
func (s *shop) expectFate(id, state, reason string) *adminv1.TriggerOutcome {
	s.t.Helper()
	found, err := s.admin.FindMessage(s.ctx, &adminv1.FindMessageRequest{MessageId: id})
	s.check(err)
	var got *adminv1.TriggerOutcome
	for _, m := range found.GetMessages() {
		got = &adminv1.TriggerOutcome{State: m.GetState(), Reason: m.GetReason()}
		for _, outcome := range m.GetTriggers() {
			got = outcome
		}
	}
	if got.GetState() != state || !strings.Contains(got.GetReason(), reason) || strings.Contains(found.String(), "its receiver") {
		s.t.Errorf("%s: got %v, want %s with %q", id, found, state, reason)
	}
	return got
}

// closeFor lets a long time pass without gateways, whose periodic work would take most of a test's time.
func (s *shop) closeFor(d time.Duration) {
	for _, g := range s.Gateways {
		s.check(g.Stop())
	}
	time.Sleep(d)
	for _, g := range s.Gateways {
		g.Start()
	}
	time.Sleep(30 * time.Second)
	s.admin = s.Operator(s.Gateways[0])
}

func TestEachDeliveryLeadsToACallADeadLetterOrAReason(t *testing.T) {
	t.Parallel()
	// ORDER stands for one of a few keys, and ID for the delivery's id.
	const paid = `{"type":"paid","order":ORDER,"id":"ID"}`
	kinds := []struct {
		body          string
		spoil         func(*delivery)
		status        int
		state, reason string
	}{
		{paid, nil, 200, "completed", ""},
		{"\ufeff" + paid, nil, 200, "completed", ""},
		{`{"type":"paid","Type":"card","order":ORDER,"id":"ID"}`, nil, 200, "completed", ""},
		{`{"type":"paid","order":ORDER,"id":"ID","fail":true}`, nil, 200, "failed", "out of stock"},
		{`{"type":"paid"}`, nil, 200, "given_up", "lacks its key"},
		{`{"type":"paid","order":"a\u0000b"}`, nil, 200, "given_up", "see dead letter"},
		{`{"type":"paid.late"}`, nil, 200, "skipped", `"in.paid.late" does not match`},
		{"\xff\x00", nil, 200, "skipped", `"in" does not match`},
		{"", nil, 200, "skipped", `"in" does not match`},
		{`{"type":"paid",`, nil, 200, "skipped", "not valid JSON"},
		{paid + "\n" + paid, nil, 200, "skipped", "not valid JSON"},
		{`{"sensor":{"type":"scale"},"kg":NaN}`, nil, 200, "skipped", "not valid JSON"},
		{`{"type":"a..b"}`, nil, 400, "refused", "empty segment"},
		{paid + strings.Repeat(" ", 4096), nil, 413, "refused", "exceeds the limit"},
		{paid, func(d *delivery) { d.Headers["Content-Encoding"] = "gzip" }, 400, "refused", "compressed"},
		{paid, func(d *delivery) { d.Body += "\n" }, 401, "refused", "the same secret"},
		{paid, func(d *delivery) { delete(d.Headers, "Signature") }, 401, "refused", "lacks the header Signature"},
		{paid, func(d *delivery) { d.host = "other.example" }, 403, "refused", "http.public_url"},
		{paid, func(d *delivery) { d.hook = "inn" }, 404, "refused", `no hook "inn"`},
	}
	with := settings{"hooks": plainHook, "max_payload": "4KiB", "triggers": trigger("filter: in.paid, key: /order")}
	for seed := range testtier.Size(1, 50) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			withHooks(t, with, nil, func(s *hooked) {
				random, sent := rand.New(rand.NewPCG(uint64(seed), 0)), map[string]int{}
				for i, n := range random.Perm(4 * len(kinds)) {
					id, kind := fmt.Sprint("e", i, strings.Repeat("é", random.IntN(40))), kinds[n%len(kinds)]
					d := signed(id, strings.NewReplacer("ORDER", fmt.Sprint(random.IntN(3)), "ID", id).Replace(kind.body))
					if sent[id] = n % len(kinds); kind.spoil != nil {
						kind.spoil(&d)
					}
					for range 1 + random.IntN(2) {
						s.post(d, kind.status)
					}
					if random.IntN(30) == 0 {
						s.Gateways[0].Kill()
						s.Gateways[0].Start()
					}
					time.Sleep(time.Duration(random.IntN(200)) * time.Millisecond)
				}
				time.Sleep(time.Minute)
				s.serve(func(_ context.Context, call *client.Call) error {
					if strings.Contains(call.Text, "fail") {
						return errors.New("out of stock")
					}
					return nil
				})
				s.expect()
				unexplained := len(s.calls())
				for id, n := range sent {
					if call := s.expectFate(id, kinds[n].state, kinds[n].reason).GetCallId(); call != "" {
						payload, err := s.Database.Store().TaskPayload(s.ctx, call)
						s.check(err)
						s.expectText(string(payload), `"`+id+`"`)
						unexplained--
					}
				}
				if unexplained != 0 {
					s.t.Errorf("no id leads to %d of the calls", unexplained)
				}
			})
		})
	}
}

func TestStatusFollowsAnEventThroughItsLife(t *testing.T) {
	t.Parallel()
	inShop(t, settings{"triggers": trigger("")}, func(s *shop) {
		allow := s.deny()
		s.send("paid", "a", client.WithMessageID("e1"))
		s.send("paid", "b", client.WithMessageID("e2"), client.WithTTL(time.Second))
		s.expect()
		s.expectFate("e1", "pending", "triggers list")
		allow()
		s.expect()
		s.expectFate("e1", "queued", "")
		s.expectFate("e2", "expired", "time to live")
		s.Gateways[0].FailStore(world.StoreRefuses)
		s.expectFate("e1", "unknown", "try again")
		s.Gateways[0].FailStore(world.StoreHealthy)
		s.noteRequests()
		s.expect("a")
		first := s.expectFate("e1", "completed", "")

		s.send("paid", "b", client.WithMessageID("e3"))
		s.expect("b")
		s.closeFor(12 * time.Minute)
		s.send("refunded", "c", client.WithMessageID("e1"))
		s.expect()
		s.expectFate("e1", "duplicate", `for the subject "paid", whose call `+first.GetCallId())
		s.send("paid", "d", client.WithMessageID("e3"))
		s.expect()
		s.expectFate("e3", "completed", "repeats the id of an earlier event")
	})
}

func TestStatusNamesTheOptionThatExcludesAnEvent(t *testing.T) {
	t.Parallel()
	for reason, triggers := range map[string]string{
		"does not match the source":   trigger("source: br::hook::in"),
		"the trigger reads event::ww": "[{name: a, from: event::ww, call: tb::w::clerk}]",
	} {
		inShop(t, settings{"triggers": triggers}, func(s *shop) {
			s.send("paid", "a", client.WithMessageID("e1"))
			s.expect()
			s.expectFate("e1", "skipped", reason)
		})
	}
}

func TestJoinedEventHasTheStateOfItsReader(t *testing.T) {
	t.Parallel()
	for _, end := range []string{"failed", "cancelled"} {
		inShop(t, joining, func(s *shop) {
			s.send("order", "a")
			s.send("order", "b", client.WithMessageID("e2"))
			s.expect()
			s.serve(func(ctx context.Context, call *client.Call) error {
				_, err := call.Messages(ctx)
				if err == nil {
					err = call.Sleep(ctx, 15*time.Second)
				}
				if err == nil && call.Attempt == 1 {
					err = errors.New("no")
				}
				return err
			})
			s.expect()
			reader, owner := s.expectFate("e2", "hibernated", "has read the event").GetCallId(), s.connect(client.Service("trigger", "a"))
			if end == "cancelled" {
				_, err := owner.CancelTask(s.ctx, reader, "")
				s.check(err)
			}
			s.expect()
			s.expectFate("e2", end, "tasks retry "+s.calls()[0].ID)
			_, err := owner.RetryTask(s.ctx, reader)
			s.check(err)
			time.Sleep(20 * time.Second)
			s.expectFate("e2", "completed", "")
		})
	}
}

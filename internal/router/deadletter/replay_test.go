package deadletter_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// send is a message that a replay has stored.
type send struct {
	sender   *acl.Principal
	to       address.Address
	envelope envelope.Envelope
}

// republish implements [deadletter.Republisher]. It stores each message id once.
func (g *gateway) republish(_ context.Context, p *acl.Principal, to address.Address, e *envelope.Envelope) (duplicate bool, err error) {
	duplicate = slices.ContainsFunc(g.w.sends, func(s send) bool { return s.envelope.MessageID == e.MessageID })
	if !duplicate {
		g.w.sends = append(g.w.sends, send{p, to, *e})
	}
	if g.afterSend != nil {
		g.afterSend()
	}
	return duplicate, nil
}

// replay replays a dead letter, and returns the message that this has stored.
func (g *gateway) replay(position uint64) send {
	g.w.t.Helper()
	_, _, err := g.Replay(g.w.t.Context(), position)
	g.w.must(err)
	return g.w.sends[len(g.w.sends)-1]
}

// wantRejection replays the only dead letter, which must fail with a code and stay listed. It returns the error's text.
func (g *gateway) wantRejection(code wireerr.Code) string {
	g.w.t.Helper()
	position := g.onlyRecord().Position
	_, _, err := g.Replay(g.w.t.Context(), position)
	rejected, ok := errors.AsType[*wireerr.Error](err)
	if !ok || rejected.Code != code {
		g.w.t.Fatalf("got the error %v, want %v", err, code)
	}
	g.w.want("the sends", len(g.w.sends), 0)
	g.w.want("the remaining dead letter", g.onlyRecord().Position, position)
	return rejected.Message
}

func failingSends(err error) func(*deadletter.Options) {
	return func(o *deadletter.Options) {
		o.Republish = func(context.Context, *acl.Principal, address.Address, *envelope.Envelope) (bool, error) {
			return false, err
		}
	}
}

func onBehalfOfUlla(m *message) {
	m.OnBehalfSubject = &aetherv1.PrincipalRef{PrincipalType: "user", PrincipalId: "ulla"}
}

func TestReplaySendsTheMessageAgainUnderANewID(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		original := letter("m", from(ulla, "w"), onBehalfOfUlla, func(m *message) {
			m.Payload, m.MessageType, m.TimestampMs, m.Subject, m.Hops, m.Roles = []byte("text"), 2, 5, "subject", 3, []string{"clerk"}
			m.AgentScopedId, m.OwnerScopedId, m.Metadata["colour"] = true, true, "red"
			m.ExpiresAtMs, m.TrackedUntilMs, m.AwaitReply = 6, 7, true // these ended with the first send
		})
		at := w.write(letter("before"), original, letter("after"))
		id, originalID, err := g.Replay(w.t.Context(), at[1])
		w.must(err)
		w.want("the original id", originalID, "m")
		w.want("the id is new", id != "" && id != "m", true)

		sent := w.sends[0]
		var subject aetherv1.PrincipalRef
		w.decode(sent.envelope.OnBehalf, &subject)
		w.want("the grant's subject", subject.GetPrincipalId(), "ulla")
		w.want("the address", sent.to, bob)
		w.want("the envelope", sent.envelope, envelope.Envelope{
			MessageID: id, Source: ulla, Workspace: "w", Payload: []byte("text"), Type: 2, TimestampMS: 5, Subject: "subject", Hops: 3,
			Roles: []string{"clerk"}, AgentScoped: true, OwnerScoped: true, OnBehalf: sent.envelope.OnBehalf, FirstStoredMS: 5,
			Metadata: map[string]string{"colour": "red", envelope.ReplayOf: "m"},
		})
		w.want("the remaining dead letters", w.start().listed(), []string{"before", "after"})
	})
}

func TestReplayHasOnlyTheWorkspaceAndTheRolesOfItsSender(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		sent := g.replay(w.write(letter("m", from(ulla, "w"), func(m *message) { m.Roles = []string{"clerk"} }))[0])
		p := sent.sender
		w.want("the sender", []any{p.Kind, p.Address, p.Workspace, p.Workspaces}, []any{acl.User, ulla, "w", acl.Workspaces("w")})
		w.want("its roles", p.Roles.In("w"), []string{"clerk"})
		w.want("its roles in another workspace", len(p.Roles.In("other")), 0)
		w.want("it acts for a subject", sent.envelope.OnBehalf != nil, false)
	})
}

func TestMessageOutsideAllWorkspacesIsReplayed(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		sent := g.replay(w.write(letter("m", from("sv::mail::1", ""), to(ulla)))[0])
		w.want("the sender's workspaces", sent.sender.Workspaces, acl.All())
	})
}

func TestWorkspaceOfAMessageDoesNotConfineItsBridge(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		sent := g.replay(w.write(letter("m", from("br::mail::1", "w"), to("sv::mail::1")))[0])
		w.want("the bridge is exempt", sent.sender.Exempt(), true)
	})
}

func TestDeadLetterWithoutMetadataIsReplayed(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		sent := g.replay(w.write(letter("m", func(m *message) { m.Metadata = nil }))[0])
		w.want("the metadata", sent.envelope.Metadata, map[string]string{envelope.ReplayOf: "m"})
	})
}

func TestReplayOfAReplayNamesTheFirstMessage(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		sent := g.replay(w.write(letter("second", func(m *message) { m.Metadata[envelope.ReplayOf], m.FirstStoredMs, m.TimestampMs = "first", 5, 9 }))[0])
		w.want("the named message", sent.envelope.Metadata[envelope.ReplayOf], "first")
		w.want("its time", sent.envelope.FirstStoredMS, int64(5))
	})
}

func TestRemovedDeadLetterIsNotReplayed(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		other, at := w.start(), w.add("replayed", "purged")
		other.listed()
		g.replay(at[0])
		g.purge(at[0], at[1])
		w.sends = nil // the window for duplicates has ended
		for _, second := range []*gateway{g, other} {
			_, _, err := second.Replay(w.t.Context(), at[0])
			w.wantError(err, deadletter.ErrReplayed)
			_, _, err = second.Replay(w.t.Context(), at[1])
			w.wantError(err, deadletter.ErrNotFound)
		}
		w.want("the sends", len(w.sends), 0)
	})
}

func TestConcurrentReplaysStoreOneMessage(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.add("m")
		g.afterSend = func() {
			pass(time.Second)
			_, _, err := w.start().Replay(w.t.Context(), at[0])
			w.wantError(err, deadletter.ErrReplayed)
			w.want("the count after the second replay", w.start().count(), 0)
		}
		g.replay(at[0])
		w.want("the sends", len(w.sends), 1)
	})
}

func TestEachDeadLetterHasItsOwnReplayID(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		for range 2 { // a restored database uses the positions again
			restore := w.store.Backup()
			for _, position := range w.add("m", "m") {
				g.replay(position)
			}
			w.log.Lose(stream, 0)
			restore()
			pass(time.Minute)
		}
		w.want("the sends", len(w.sends), 4)
	})
}

func TestReplayWithoutItsTombstoneFailsAndCanBeRepeated(t *testing.T) {
	eachCase(t, map[string]func(*world, *gateway){
		"the queue is closed": func(w *world, g *gateway) { w.must(g.Close(w.t.Context())) },
		"the log is down": func(w *world, g *gateway) {
			g.log.refusesWriters.Store(true)
			w.log.Drop()
			pass(time.Second)
		},
	}, func(w *world, g *gateway, fault func(*world, *gateway)) {
		at := w.add("m")
		g.afterSend = func() { fault(w, g) }
		_, _, err := g.Replay(w.within(time.Hour), at[0])
		w.want("it fails before its deadline", err != nil && !errors.Is(err, context.DeadlineExceeded), true)

		other := w.start()
		w.want("the dead letters", other.listed(), []string{"m"})
		_, _, err = other.Replay(w.t.Context(), at[0])
		w.wantError(err, deadletter.ErrReplayed)
		w.want("the sends", len(w.sends), 1)
		w.want("the count", other.count(), 0)
	})
}

func TestReplayChecksItsAddressAndItsSender(t *testing.T) {
	type check struct {
		change func(*message)
		code   wireerr.Code
	}
	eachCase(t, map[string]check{
		"an invalid address":   {to("nowhere"), wireerr.InvalidTopic},
		"an invalid sender":    {from("event::w", "w"), wireerr.InvalidPrincipal},
		"an unknown workspace": {to("ag::unknown::i::a"), wireerr.NotFound},
		"a later generation":   {func(m *message) { m.WorkspaceEra = 1 }, wireerr.NotFound},
	}, func(w *world, g *gateway, c check) {
		w.write(letter("m", c.change))
		g.wantRejection(c.code)
	})
}

func TestReplayIsDeniedOnlyInTheWorkspaceThatRemovedItsSender(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.members.list = []store.Membership{{User: "ulla", Workspace: "w", Override: store.OverrideOut}}
		w.must(w.workspaces.Members().Refresh(w.t.Context()))
		w.write(letter("m", from(ulla, "w")))
		g.wantRejection(wireerr.PermissionDenied)
		g.replay(w.write(letter("m", from(ulla, "other"), to("ag::other::i::a")))[0])
		g.replay(w.write(letter("m", from("us::otto::tab", "w")))[0])
	})
}

func TestDeniedReplayNamesTheSubjectOfItsGrant(t *testing.T) {
	eachCase(t, map[string]bool{"with a grant": true, "without one": false}, func(w *world, _ *gateway, hasGrant bool) {
		m := letter("m")
		if hasGrant {
			onBehalfOfUlla(m)
		}
		w.write(m)
		text := w.start(failingSends(wireerr.New(wireerr.PermissionDenied, "a rule"))).wantRejection(wireerr.PermissionDenied)
		w.want("it names a subject", strings.Contains(text, "on behalf of"), hasGrant)
		w.want("it names ulla", strings.Contains(text, `user "ulla"`), hasGrant)
		w.want("it gives the cause", strings.Contains(text, "no longer allowed") && strings.HasSuffix(text, "a rule"), true)
	})
}

func TestFailedSendLeavesTheDeadLetter(t *testing.T) {
	cases := map[string]error{"rejected": wireerr.New(wireerr.NotFound, "no such agent"), "interrupted": errFault}
	eachCase(t, cases, func(w *world, _ *gateway, failure error) {
		g := w.start(failingSends(failure))
		_, _, err := g.Replay(w.t.Context(), w.add("m")[0])
		w.wantError(err, failure)
		w.want("the dead letters", g.listed(), []string{"m"})
	})
}

func triggerLetter() *message {
	return letter("event", to("event::w"), failed("reason", deadletter.Trigger), failed("by", "orders"))
}

func TestTriggersDeadLetterGoesOnlyToThatTrigger(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		var calls []string
		g.SetTriggers(func(_ context.Context, name string, event *envelope.View) (string, *wireerr.Error) {
			calls = append(calls, name, string(event.Topic), string(event.MessageID))
			return "call", nil
		})
		id, originalID, err := g.Replay(w.t.Context(), w.write(triggerLetter())[0])
		w.must(err)
		w.want("the ids", []string{id, originalID}, []string{"call", "event"})
		w.want("the calls", calls, []string{"orders", "event::w", "event"})
		w.want("the sends", len(w.sends), 0)
		w.want("the count", g.count(), 0)
	})
}

func TestRejectionByTheTriggerLeavesTheDeadLetter(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		g.SetTriggers(func(context.Context, string, *envelope.View) (string, *wireerr.Error) {
			return "", wireerr.New(wireerr.NotFound, "no such trigger")
		})
		w.write(triggerLetter())
		g.wantRejection(wireerr.NotFound)
	})
}

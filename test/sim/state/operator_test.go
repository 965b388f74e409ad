//go:build integration

package state

import (
	"context"
	"encoding/base64"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func (s *scene) operator() adminv1.AdminClient { return s.Operator(s.Gateways[0]) }

func (s *scene) stateOf(address string) *adminv1.AgentState {
	s.t.Helper()
	r, err := s.operator().GetAgentState(s.t.Context(), &adminv1.GetAgentStateRequest{Address: address})
	s.check(err)
	return r.GetState()
}

func (s *scene) replace(state string, ifRevision *uint64) codes.Code {
	_, err := s.operator().ReplaceAgentState(s.t.Context(), &adminv1.ReplaceAgentStateRequest{Address: ann, Json: state, IfRevision: ifRevision})
	return status.Code(err)
}

func TestAnOperatorReadsAndReplacesAStateInEitherScope(t *testing.T) {
	for user, options := range map[string][]agent.StateOption{"": nil, "maria": {agent.ForUser("maria")}} {
		t.Run("user "+user, func(t *testing.T) {
			inScene(t, world.Options{Gateways: 2}, func(s *scene) {
				b := newBank(options...)
				agent.OnTask(b.Agent, "long", func(context.Context, *client.TaskRun, none) error {
					time.Sleep(10 * time.Second)
					return nil
				})
				var acking atomic.Bool // the next session gets the first messages again
				tap := withTap(func(f *aetherv1.UpstreamMessage) bool { return f.GetAck() == nil || acking.Load() })
				p := process{Client: s.Host("ann").MustConnect(s.options(ann, b.Agent, tap), s.Gateways[1])}
				s.want("before the first write", s.replace("{}", nil), codes.NotFound)
				s.send("deposit", 5)
				s.send("alarm", alarm{"ring.second", time.Hour})
				s.send("alarm", alarm{"ring.first", time.Minute})
				task, err := agent.CreateTask(s.t.Context(), s.sender, client.TaskSpec{For: ann, Type: "long", Attempts: 1}, none{})
				s.check(err)
				time.Sleep(settled)
				before, session := s.stateOf(ann), p.Session().ID
				s.want("the state", []any{before.GetJson(), before.GetUser(), before.GetTimers()[0].GetName(), len(before.GetTimers())}, []any{`{"balance":5}`, user, "ring.first", 2})

				s.want("another revision", s.replace("{}", new(before.GetRevision()-1)), codes.Aborted)
				for _, invalid := range []string{"", "{", "1 2", `"` + strings.Repeat("<", 200<<10) + `"`} {
					s.want("an invalid state", s.replace(invalid, nil), codes.InvalidArgument)
				}
				acking.Store(true)
				s.want("the replacement", s.replace(`{ "balance": 9007199254740993 }`, new(before.GetRevision())), codes.OK)
				time.Sleep(2 * time.Second)
				s.want("a new session", p.Session().ID != session && p.Err() == nil, true)
				s.wantAccount(`{"balance":9007199254740993}`)
				time.Sleep(2 * time.Minute)
				s.wantAccount(`{"balance":9007199254740993,"fired":["ring.first"]}`)
				info, err := s.sender.Task(s.t.Context(), task)
				s.check(err)
				s.want("the task that was running", info.Status, client.TaskCompleted)

				log, err := s.operator().ListAudit(s.t.Context(), &adminv1.ListAuditRequest{})
				s.check(err)
				s.wantText("the audit log", fmt.Sprint(log), "agents state replace")
				s.want("states in the audit log", strings.Contains(fmt.Sprint(log), "9007199254740993"), false)
			})
		})
	}
}

func TestARevisionOutlastsATimerButNotAnErasure(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		s.start(newBank(agent.ForUser("maria")).Agent)
		s.request("deposit", 1)
		saved := s.stateOf(ann).GetRevision()
		s.request("alarm", alarm{"ring.later", time.Hour})
		s.want("the revision after a new timer", s.stateOf(ann).GetRevision(), saved)

		_, err := s.operator().EraseUser(s.t.Context(), &adminv1.EraseUserRequest{User: "maria"})
		s.check(err)
		for range 3 {
			s.request("deposit", 5)
			s.want("a revision from before the erasure", s.replace(`{"balance":1}`, &saved), codes.Aborted)
		}
		s.wantAccount(`{"balance":15}`)
	})
}

func TestAReplacementRepairsAStateThatTheAgentCannotDecodeAndKeepsItsRecord(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		p := s.start(newBank().Agent)
		s.request("deposit", 1)
		s.check(p.Close(s.t.Context()))
		p = s.start(agent.New())
		outbox, err := p.PrepareSend(senderAddress, []byte("1"), client.WithSubject("unsent"))
		s.check(err)
		record := fmt.Sprintf(`{"version":1,"revision":7,"state":{"balance":"text"},"later":true,"outbox":[{"send":%q}]}`, base64.StdEncoding.EncodeToString(outbox))
		s.check(exclusiveKeys(p.Client).Put(s.t.Context(), stateKey, []byte(record), time.Hour))
		s.want("the replacement", s.replace(`{"balance":2}`, nil), codes.OK)
		time.Sleep(2 * time.Second)
		s.wantText("an unknown member", s.storedRecord(p), `"later":true`)
		s.check(p.Close(s.t.Context()))
		time.Sleep(2 * time.Hour)
		p = s.start(newBank().Agent)
		s.want("a deposit", s.request("deposit", 1), 3)
		s.want("sends", s.from(ann), "[unsent 1]")

		for _, unreadable := range []string{`{"version":2}`, "damaged"} {
			s.check(exclusiveKeys(p.Client).Put(s.t.Context(), stateKey, []byte(unreadable), 0))
			s.want(unreadable, s.replace("{}", nil), codes.FailedPrecondition)
		}
		for address, want := range map[string]codes.Code{"tb::w::account": codes.InvalidArgument, "ann": codes.InvalidArgument, ann + "a": codes.NotFound} {
			_, err := s.operator().GetAgentState(s.t.Context(), &adminv1.GetAgentStateRequest{Address: address})
			s.want(address, status.Code(err), want)
		}
	})
}

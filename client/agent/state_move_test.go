package agent_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// finishedMarker must not change: agents have stored it, and the gateway reads it.
const finishedMarker = `{"version":2,"user":"ann"}`

var supersededKey = usersScope + "aether.superseded/" + ann

func newUsersBank() *agent.Agent { return newBank(agent.ForUser("ann")).Agent }

func TestAReleaseThatAddsForUserMovesTheStateWithItsTimersKeysAndOutbox(t *testing.T) {
	inScene(t, func(s *scene) {
		s.fillRecord(agentsKey)
		p := s.start(newBank().Agent)
		s.request("alarm", alarm{"ring.once", time.Minute}, withKey("alarm"))
		s.failOnce("send", fault{crash: true})
		s.send("withdraw", 6)
		time.Sleep(settled)
		s.want("the first process has crashed", p.Err() != nil, true)

		s.start(newUsersBank())
		s.want("a repeat", s.repeat(1), "[1]")
		time.Sleep(time.Minute)
		s.want("sends", s.said(), "[paid 6 left 250 ring.once 250]")
		s.want("its own key, the other record, and errors", []any{s.stored(agentsKey), s.stored(supersededKey), s.log.count("both with")}, []any{finishedMarker, "", 0})
		s.locked(func() { s.want("the marker's TTL", s.keys[agentsKey].GetTtl(), 0) })
		s.erase()
		s.want("batches after an erasure", s.batches(), "[]")
		s.wantAccount(`{"balance":0}`)
	})
}

func TestAMoveTakesAllBatches(t *testing.T) {
	inScene(t, func(s *scene) {
		s.fillRecord(agentsKey)
		p := s.start(newBank().Agent)
		s.charge(257, 257)
		s.stop(p)
		first := s.batches()[0]
		s.store(first+"0", s.stored(first))
		s.start(newUsersBank())
		s.want("the batches in the user's scope, and all", []int{strings.Count(fmt.Sprint(s.batches()), usersScope), len(s.batches())}, "[2 2]")
	})
}

func TestNoFaultOfAnyStepOfAMoveLosesAnything(t *testing.T) {
	run := func(faulty int, f fault) (steps int) {
		inScene(t, func(s *scene) {
			s.fillRecord(agentsKey)
			p := s.start(newBank().Agent)
			s.charge(257, 257)
			s.stop(p)
			s.failIf(f, func(_ string, frame *upstream) bool {
				if frame.GetKvOp() == nil || string(s.keys[agentsKey].GetValue()) == finishedMarker {
					return false
				}
				steps++
				return steps-1 == faulty
			})
			s.launchOnDemand(newUsersBank())
			got := []any{s.repeat(1, 258), s.stored(agentsKey), s.stored(supersededKey), strings.Count(fmt.Sprint(s.batches()), usersScope), len(s.batches())}
			s.want(fmt.Sprintf("with %+v at step %d", f, faulty), got, []any{"[1 258]", finishedMarker, "", 1, 1})
		})
		return steps
	}
	steps := run(-1, fault{})
	if steps != 8 {
		t.Fatalf("a move takes %d requests", steps)
	}
	for _, f := range []fault{{code: client.CodeInternal}, {crash: true, applied: true}} {
		for i := range steps {
			run(i, f)
		}
	}
}

func TestAWriteOfThePreviousReleaseBeforeTheMarkerMovesToo(t *testing.T) {
	inScene(t, func(s *scene) {
		s.store(agentsKey, `{"version":1,"state":{"balance":1}}`)
		overtaken := false
		s.failIf(fault{}, func(kind string, _ *upstream) bool {
			if kind == "write" && !overtaken {
				overtaken, s.keys[agentsKey].Value = true, []byte(`{"version":1,"state":{"balance":2}}`)
			}
			return false
		})
		s.start(newUsersBank())
		s.wantAccount(`{"balance":2}`)
	})
}

func TestAReleaseWithoutForUserFollowsTheMarker(t *testing.T) {
	for _, marker := range []string{"", `{"version":2,"user":"ann","moving":{"version":1,"state":{"balance":5}}}`} {
		inScene(t, func(s *scene) {
			s.start(newBank().Agent)
			s.request("deposit", 5)
			if marker == "" { // another process has moved the record
				s.store(usersKey, s.stored(agentsKey))
				marker = finishedMarker
			}
			s.store(agentsKey, marker)
			s.want("a deposit, and its own key", []string{s.request("deposit", 1), s.stored(agentsKey)}, []string{"6", finishedMarker})
			s.erase()
			s.wantAccount(`{"balance":0}`)
		})
	}
}

func TestTheStateOfOneUserNeverMovesToAnother(t *testing.T) {
	inScene(t, func(s *scene) {
		s.store(agentsKey, `{"version":2,"user":"ann","moving":{"version":1,"state":{"balance":5}}}`)
		s.start(newBank(agent.ForUser("bob")).Agent)
		s.want("a deposit", s.request("deposit", 1), 1)
		s.want("ann's record", s.stored(usersKey), `{"version":1,"state":{"balance":5}}`)
	})
}

func TestASupersededRecordIsKeptForOperatorsAndDoesNotReturnAfterAnErasure(t *testing.T) {
	const former = `{"version":1,"state":{"balance":100}}`
	inScene(t, func(s *scene) {
		s.store(agentsKey, former)
		s.store(usersKey, `{"version":1,"state":{"balance":7}}`)
		s.failOnce("put", fault{code: client.CodeInternal})
		p := s.start(newUsersBank())
		s.wantAccount(`{"balance":7}`)
		s.want("the other record, and log lines", []any{s.stored(supersededKey), s.log.count("both with and without ForUser")}, []any{former, 1})
		s.stop(p)
		s.erase()
		s.start(newUsersBank())
		s.wantAccount(`{"balance":0}`)
		s.want("its own key", s.stored(agentsKey), finishedMarker)
	})
}

func TestARecordThatAnErasureHasSupersededDoesNotMove(t *testing.T) {
	inScene(t, func(s *scene) {
		s.store(agentsKey, `{"state":{"balance":100},"superseded":true,"version":1}`)
		p := s.start(newBank().Agent)
		s.wantAccount(`{"balance":100}`) // it may never have been the user's
		s.stop(p)
		s.start(newUsersBank())
		s.wantAccount(`{"balance":0}`)
		s.want("all keys", s.stored(agentsKey)+s.stored(usersKey)+s.stored(supersededKey), finishedMarker)
	})
}

func TestAMoveThatCannotSucceedChangesNothing(t *testing.T) {
	const record = `{"version":1,"state":{"balance":5}}`
	inUsersScope := func(_ string, f *upstream) bool { return f.GetKvOp().GetUserId() != "" }
	for stored, cause := range map[string]string{
		record:                       string(client.CodePermissionDenied),
		`{"version":2}`:              "needs a newer SDK",
		`{"version":4,"user":"ann"}`: "needs a newer SDK",
		`{"version":4,"user":"ann","moving":{"version":1}}`: "needs a newer SDK",
		`{"version":2,"user":"ann","moving":{"version":4}}`: "needs a newer SDK",
	} {
		inScene(t, func(s *scene) {
			s.store(agentsKey, stored)
			s.failIf(denied, inUsersScope)
			s.start(newUsersBank())
			s.wantText("the log", &s.log, cause)
			s.want("its own key", s.stored(agentsKey), stored)
		})
	}
}

func TestAnAgentThatHasAlwaysHadForUserNeedsNoKeyOfItsOwn(t *testing.T) {
	for _, f := range []fault{{}, denied} {
		inScene(t, func(s *scene) {
			s.failIf(f, func(_ string, f *upstream) bool { return f.GetKvOp() != nil && f.GetKvOp().GetUserId() == "" })
			s.start(newUsersBank())
			s.want("deposits", []string{s.request("deposit", 1), s.request("deposit", 1)}, "[1 2]")
			s.want("its own key, and reads", []any{s.stored(agentsKey), s.count("read")}, "[ [4]]")
		})
	}
}

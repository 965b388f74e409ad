package agent_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// runScript makes every kind of commit, while one frame meets a fault. It returns all that others can see afterwards,
// and the kinds of the agent's frames. Nothing launches the agent but its own messages and tasks.
func runScript(t *testing.T, maxDelayed, faulty int, f fault) (result string, kinds []string) {
	inScene(t, func(s *scene) {
		s.failIf(f, func(kind string, _ *upstream) bool {
			if s.keys[agentsKey] != nil { // a first timer would wait for the limit
				s.maxDelayed = maxDelayed
			}
			if kind == "other" || kind == "ack" && f.code != "" { // an ack has no response
				return false
			}
			kinds = append(kinds, kind)
			return len(kinds)-1 == faulty
		})
		messages := []*delivery{
			s.send("alarm", alarm{"ring.late", 4 * time.Second}),
			s.send("alarm", alarm{"ring.first", 3 * time.Second}), // it replaces the task
			s.send("withdraw", 5),                                 // it is refused
			s.send("deposit", 20, asRequest),
			s.send("withdraw", 3, asRequest),
		}
		s.launchOnDemand(newBank().Agent)
		time.Sleep(10 * time.Second)
		for _, d := range messages {
			verdict, _, _ := strings.Cut(s.resultOf(d), ":") // a redelivery is dropped with another reason
			result += verdict + "; "
		}
		for _, m := range s.sends() {
			result += m.GetSubject() + "=" + string(m.GetPayload()) + " "
		}
		result += fmt.Sprint(s.part("state"), s.part("timers"), s.openTasks(), s.tasksThatAre(failed))
	})
	return result, kinds
}

func TestNoFaultOfAnyOneRequestChangesTheResult(t *testing.T) {
	const want = `acked; acked; dropped; acked; acked; =20 paid=3 left=17 =17 ring.first=17 ring.late=17 ` +
		`{"balance":17,"fired":["ring.first","ring.late"]}[] []`
	for maxDelayed, faults := range map[int][]fault{
		math.MaxInt: {
			{code: client.CodeInternal}, {code: client.CodeInternal, applied: true},
			{cut: true, applied: true}, {crash: true}, {crash: true, applied: true},
		},
		1: {{code: client.CodeInternal}, {crash: true, applied: true}},
	} {
		got, kinds := runScript(t, maxDelayed, -1, fault{})
		if got != want || len(kinds) < 25 {
			t.Fatalf("without a fault, the frames %v give\n%s, want\n%s", kinds, got, want)
		}
		for _, f := range faults {
			for i := range kinds {
				if got, kinds := runScript(t, maxDelayed, i, f); got != want {
					t.Fatalf("with %d delayed tasks and the fault %+v at frame %d of %v, got\n%s, want\n%s", maxDelayed, f, i, kinds, got, want)
				}
			}
		}
	}
}

// An agent that has just started makes each of these requests for one message.
var requestsOfAMessage = []string{"read", "lookup", "create", "write"}

// withRequestFailing starts an agent that has a timer, and sends it a request that moves the timer forward.
func (s *scene) withRequestFailing(kind string, f fault) (p *process, request *delivery, mend func()) {
	p = s.start(newBank().Agent)
	s.request("alarm", alarm{"ring.once", 2 * time.Hour})
	s.stop(p)
	mend = s.failWith(kind, f)
	after := time.Hour
	if kind == "lookup" { // only a task that stays is looked up
		after = 3 * time.Hour
	}
	return s.start(newBank().Agent), s.send("alarm", alarm{"ring.once", after}, asRequest), mend
}

func TestTheAgentWaitsOutATemporaryFailureWithoutRunningTheHandlerAgain(t *testing.T) {
	for _, kind := range append(requestsOfAMessage, "send") {
		for _, code := range []client.Code{client.CodeInternal, client.CodeUnavailable, client.CodePublishFailed, client.CodeRateLimited} {
			inScene(t, func(s *scene) {
				_, request, mend := s.withRequestFailing(kind, fault{code: code})
				time.Sleep(5 * time.Second)
				s.want(kind+": the message during the failure", s.resultOf(request), "")
				if n := s.count(kind)[0]; n > 30 {
					s.t.Errorf("%d requests of the kind %s, want a backoff", n, kind)
				}
				mend()
				s.want(kind+": the message", s.await(request), "acked")
				s.want(kind+": failures of the handler, and replies", []int{s.log.count("handler failed"), len(s.sends())}, "[0 2]")
			})
		}
	}
}

func TestADeniedRequestMakesADeadLetterAndChangesNothing(t *testing.T) {
	for _, kind := range requestsOfAMessage {
		inScene(t, func(s *scene) {
			began := time.Now()
			_, request, _ := s.withRequestFailing(kind, fault{code: client.CodePermissionDenied})
			before := s.stored(agentsKey)
			s.wantText(kind+": the message", s.await(request), "dead: ")
			s.want(kind+": the record and the replies", []any{s.stored(agentsKey), len(s.sends())}, []any{before, 1})
			open := s.openTasks()
			s.want(kind+": the former task alone is open", len(open) == 1 && (open[0]+time.Since(began)).Round(time.Minute) == 2*time.Hour, true)
			s.want(kind+": the start has logged its failure", s.log.count("cannot resume") == 1, kind == "read" || kind == "lookup")
		})
	}
}

func TestTheEndOfAProcessDuringAFailureLeavesTheMessageToTheNext(t *testing.T) {
	for _, kind := range append(requestsOfAMessage, "send") {
		for _, end := range []func(*scene, *process){(*scene).stop, (*scene).crash} {
			inScene(t, func(s *scene) {
				p, request, mend := s.withRequestFailing(kind, fault{code: client.CodeInternal})
				time.Sleep(time.Second)
				end(s, p)
				time.Sleep(settled)
				s.want(kind+": the message and the errors", []any{s.resultOf(request), s.log.count("cannot resume") + s.log.count("is skipped")}, "[ 0]")
				mend()
				s.start(newBank().Agent)
				s.want(kind+": the message and the replies", []any{s.await(request), len(s.sends())}, "[acked 2]")
			})
		}
	}
}

// The write may or may not have taken effect, so either task may be the record's.
func TestAWriteWithAnUnknownOutcomeKeepsBothTasks(t *testing.T) {
	for _, applied := range []bool{false, true} {
		inScene(t, func(s *scene) {
			p := s.start(newBank().Agent)
			s.request("alarm", alarm{"ring.once", 2 * time.Hour})
			mend := s.failWith("write", fault{code: client.CodePermissionDenied})
			s.failOnce("write", fault{code: client.CodeInternal, applied: applied})
			moved := s.send("alarm", alarm{"ring.once", time.Hour})
			time.Sleep(150 * time.Millisecond) // the write has been repeated, but the message has not
			s.want("the tasks", s.openTasks(), "[2h0m0s 1h0m0s]")
			mend()
			s.want("the message", s.await(moved), "acked")
			s.stop(p)
			s.want("the revision, after two commits", s.part("revision"), 2)
		})
	}
}

package client

import (
	"context"
	"fmt"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const somePool = "tb::demo::x"

func TestCallsOfAHandlerNameTheirParent(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		s.locked(func() { s.reject[`call a, LINK_CHILD 1 of "call"`] = CodeConversationBusy })
		contexts := make(chan context.Context, 1)
		s.serve(func(ctx context.Context, call *Call) error {
			for _, text := range []string{"a", "b", "a", "a"} {
				call.Call(ctx, somePool, text)
			}
			call.Call(ctx, somePool, "a", Detached())
			s.c.Call(ctx, somePool, "plain")
			s.c.Call(context.Background(), somePool, "unrelated")
			contexts <- context.WithoutCancel(ctx)
			return nil
		})
		s.assign("call", &aetherv1.CallAssignment{})
		s.want(
			`call a, LINK_CHILD 0 of "call"`, `call b, LINK_CHILD 0 of "call"`,
			`call a, LINK_CHILD 1 of "call"`, `call a, LINK_CHILD 1 of "call"`, // the first was rejected
			`call a, LINK_DETACHED 2 of "call"`, `call plain, LINK_UNSPECIFIED 0 of "call"`, `call unrelated, LINK_UNSPECIFIED 0 of ""`, "complete",
		)
		ended := <-contexts
		s.c.Call(ended, somePool, "late")
		s.c.Call(ended, somePool, "note", InConversation("notes"))
		s.want(`call late, LINK_UNSPECIFIED 0 of ""`, `call note, LINK_UNSPECIFIED 0 of "call"`)
	})
}

func TestARelayContinuesAfterAQuestionAndFollowsARetry(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		s.serve(func(ctx context.Context, call *Call) error {
			answer, _ := call.Relay(ctx, somePool, "c")
			text, err := answer.Text(ctx)
			call.WriteString(text)
			return err
		}, ServeResumable())
		const created = `call c, LINK_CHILD 0 of "call"`
		s.child("c", "void ! a b ?")
		s.run()
		s.want(created, "c/:void@1", "void c", "c/:ab@4", "pass up c@5")

		s.child("c", "c")
		s.run(&aetherv1.CallJournal{Relayed: map[string]uint64{"c": 4}})
		s.want(created, "c/:c@6")
		s.child("c", "! ab d .")
		s.want("void c", "c/:abd@9", "/:abd", "complete")
	})
}

func TestUnreadRelaysAreReadWhenTheHandlerReturns(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		s.serve(func(ctx context.Context, call *Call) error {
			handled, _ := call.Relay(ctx, somePool, "handled")
			handled.Text(ctx)
			stopped, _ := call.Relay(ctx, somePool, "stopped")
			stopped.Cancel(ctx)
			call.Relay(ctx, somePool, "detached", Detached())
			begun, _ := call.Relay(ctx, somePool, "begun")
			for range begun.Events(ctx) {
				break
			}
			pass(time.Second)
			return nil
		})
		s.child("handled", "x")
		s.child("begun", "a b x")
		s.assign("call", &aetherv1.CallAssignment{})
		s.want(
			`call handled, LINK_CHILD 0 of "call"`, `call stopped, LINK_CHILD 0 of "call"`, "cancel", `call detached, LINK_DETACHED 0 of "call"`,
			`call begun, LINK_CHILD 0 of "call"`, "begun/:ab@2", "fail child begun at tb::demo::x: x",
		)
	})
}

func TestAChildsQuestionIsAnErrorWhereNoReleaseIsPossible(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		s.serve(func(ctx context.Context, call *Call) error {
			answer, _ := call.Call(ctx, somePool, "c")
			read := func(ctx context.Context, _ *Call) (uint64, error) {
				_, err := answer.Text(ctx)
				return asError(err).Question.ID, nil
			}
			if call.ID == "call" {
				RunStep(ctx, call, "read", read)
			} else {
				id, _ := read(ctx, call)
				fmt.Fprint(call, id)
			}
			return nil
		}, ServeResumable())
		s.child("c", "a ?")
		s.run()
		s.want(`call c, LINK_CHILD 0 of "call"`, "save read=2", "complete")
		s.assign("plain", &aetherv1.CallAssignment{})
		s.want(`call c, LINK_CHILD 0 of "plain"`, "/:2", "complete")
	})
}

func TestReleaseCallFreesTheSlotOnlyWhileTheHandlerWaits(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		s.serve(func(ctx context.Context, call *Call) error {
			answer, _ := call.Call(ctx, somePool, "c")
			go work(ctx, call, "slow", "", 90*time.Second)
			if _, err := answer.Text(ctx); err != nil {
				return err
			}
			_, err := work(ctx, call, "next", "", 100*time.Second)
			return err
		}, ServeResumable())
		const created = `call c, LINK_CHILD 0 of "call"`
		s.run()
		s.releaseCall()
		s.want(created)
		s.want(`save slow="slow"`, "await [c]")

		s.run()
		s.releaseCall()
		s.want(created)
		s.child("c", ".")
		s.want(`save slow="slow"`)
		s.releaseCall()
		s.want(`save next="next"`, "complete")
	})
}

func TestReadWithADeadlineKeepsTheSlotExceptInADeadlock(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		s.serve(func(ctx context.Context, call *Call) error {
			answer, _ := call.Call(ctx, somePool, "c")
			limited, cancel := context.WithTimeout(ctx, 90*time.Second)
			defer cancel()
			if _, err := answer.Text(limited); err != nil {
				call.WriteString("fallback")
			}
			return nil
		}, ServeResumable())
		const created = `call c, LINK_CHILD 0 of "call"`
		s.run()
		s.locked(func() {
			request := &aetherv1.ReleaseCall{TaskId: "call", OptionalTurn: s.turn}
			s.p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ReleaseCall{ReleaseCall: request}})
		})
		s.want(created)
		s.want("/:fallback", "complete")

		s.run()
		s.want(created)
		s.releaseCall()
		s.want("await [c]")
	})
}

func TestOnlyBorrowedCallsExceedTheConcurrency(t *testing.T) {
	staged(t, func(t *testing.T, s *stage) {
		s.serve(func(_ context.Context, call *Call) error {
			call.WriteString(call.ID)
			pass(map[string]time.Duration{"parent": 90 * time.Second, "borrower": 150 * time.Second}[call.ID])
			return nil
		}, ServeConcurrency(1))
		s.assign("parent", &aetherv1.CallAssignment{})
		s.assign("borrower", &aetherv1.CallAssignment{Borrowed: true})
		s.assign("other", &aetherv1.CallAssignment{})
		s.want("/:parentborrower", "return")
		s.want("complete")
		s.assign("other", &aetherv1.CallAssignment{})
		s.want("/:other", "complete", "complete")
	})
}

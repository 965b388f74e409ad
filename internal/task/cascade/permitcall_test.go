package cascade_test

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const frontAgent, billingAgent = "ag::w::front::1", "ag::w::billing::1"

// ruledRouter decides sends as the real router does.
type ruledRouter struct {
	task.Router
	rules acl.Rules
}

func (r ruledRouter) Decide(p *acl.Principal, to address.Address) acl.Decision {
	return acl.DecideWith(p, to, nil, r.rules)
}

// withCallRules gives a test a function that denies the billing agent to a person.
func withCallRules(t *testing.T, test func(f *forest, deny func(principal string))) {
	rules := &struct{ *policy.Book }{}
	withForest(t, func(o *task.Options) { o.Rules, o.Router = rules, ruledRouter{o.Router, rules} }, func(f *forest) {
		rules.Book = policy.NewBook(f.Store, 0, nil)
		deny := func(principal string) {
			_, err := rules.Add(f.t.Context(), store.Rule{Effect: "deny", Principal: principal, Action: "call", Address: "tb::w::billing", Grammar: "strict"})
			if err != nil {
				f.t.Fatal(err)
			}
		}
		deny("us::mallory::*")
		test(f, deny)
	})
}

func TestCallRuleHoldsAtAnyDepthOfAnOlderTree(t *testing.T) {
	t.Parallel()
	for _, person := range []string{"us::ann::*", "sv::web#ann"} {
		t.Run(person, func(t *testing.T) {
			withCallRules(t, func(f *forest, deny func(string)) {
				if person == "sv::web#ann" {
					web, _ := policy.PrincipalOf("sv::web::1", "w")
					f.user.Identity, f.user.Principal, f.user.EndUser = web.Name(), *web, "ann"
				}
				front := f.serve(f.b, frontAgent, false)
				links := []aetherv1.CallParent_Link{linkChild, linkPlain, linkDetached}
				turns := []*treeTurn{f.root(front)}
				for depth, link := range links {
					turns[depth].call(link, billingAgent, "before the rule")
					turns[depth].call(link, frontAgent, "deeper")
					turns = append(turns, f.run(front))
				}
				deny(person)
				for _, turn := range turns {
					for _, link := range links {
						for _, to := range []string{billingAgent, "tb::w::billing", "tu::w::billing::1"} {
							_, err := f.try(front, turn.request(link, to, "after the rule"))
							f.want(err, wireerr.PermissionDenied)
						}
					}
				}
				f.call(front, f.callTo(billingAgent, "for the agent itself"))
			})
		})
	}
}

func TestCallRuleLetsOpenCallsGoOnButNotBeginAgain(t *testing.T) {
	withCallRules(t, func(f *forest, deny func(string)) {
		front, billing := f.serve(f.a, frontAgent, false), f.serve(f.b, billingAgent, false)
		own, root := f.root(billing), f.root(front)
		own.ask()
		keyed := root.request(linkPlain, billingAgent, "plain")
		keyed.IdempotencyKey = "k"
		child, plain := root.call(linkChild, billingAgent, "child"), f.call(front, keyed)
		deny("us::ann::*")

		if root.call(linkChild, billingAgent, "child") != child || f.call(front, keyed) != plain {
			f.t.Error("a replay has not found its calls")
		}
		followUp := &aetherv1.SendToCall{TaskId: own.id, Message: &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_INPUT, Data: []byte("more")}}
		f.want(f.a.Tasks.Waits.SendToCall(f.t.Context(), &f.user.Caller, followUp), wireerr.PermissionDenied)
		f.want(f.reply(f.user, own.id), "")
		f.want(f.cancel(f.user, own.id), "")
		f.want(f.retry(f.user, own.id), wireerr.PermissionDenied)

		root.fail()
		time.Sleep(time.Second) // the gateway follows up ended calls in batches
		f.wantState(store.TaskCancelled, child)
		f.want(f.retry(f.user, root.id), "")
		_, err := f.try(front, f.run(front).request(linkChild, billingAgent, "child"))
		f.want(err, wireerr.PermissionDenied)
	})
}

func TestStopDoesNotFreeAHandlerFromCallRules(t *testing.T) {
	withCallRules(t, func(f *forest, deny func(string)) {
		deny("us::ann::*")
		front := f.serve(f.a, frontAgent, false)
		root := f.root(front)
		f.want(f.cancel(f.user, root.id), "")
		root.call(linkPlain, frontAgent, "without a link")
		for _, turn := range []*treeTurn{root, f.run(front)} {
			_, err := f.try(front, turn.request(linkPlain, billingAgent, "late"))
			f.want(err, wireerr.PermissionDenied)
		}
	})
}

//go:build integration

package schedules_test

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// person is a user, or a service with an end user. name is the RootCaller of their calls.
type person struct {
	name   string
	client *client.Client
	ctx    context.Context
}

// reminderKey identifies a schedule in the model of the test.
type reminderKey struct{ person, agent, name string }

// Random handlers set, list and cancel schedules, with names that resemble those of other agents. Each must see exactly
// what a map by person and agent predicts, and each firing must reach the person, agent and conversation that have set it.
func TestNoHandlerReachesTheSchedulesOfAnotherPersonOrAgent(t *testing.T) {
	for seed := range uint64(3) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			atDesk(t, func(d *desk) { d.playIsolation(rand.New(rand.NewPCG(seed, 0))) })
		})
	}
}

func (d *desk) playIsolation(random *rand.Rand) {
	agents := []string{assistant, "tb::w::assistant2", "ag::w::billing::1", "ag::w::billing::12"}
	d.serve(client.Task("w", "assistant2"))
	d.serve(client.Agent("w", "billing", "1"), client.ServeResumable())
	d.serve(client.Agent("w", "billing", "12"))
	replicas, single := d.service(client.ServiceReplica("web")), d.service(client.Service("web", "eu"))
	people := []person{
		{"ann", d.user("ann"), d.ctx},
		{"anne", d.user("anne"), d.ctx},
		{"sv::web#ann", replicas, client.WithEndUser(d.ctx, "ann")},
		{"sv::web#bob", replicas, client.WithEndUser(d.ctx, "bob")},
		{"sv::web::eu#ann", single, client.WithEndUser(d.ctx, "ann")},
	}
	names := []string{"tea", "2::tea", assistant + "::tea", "../tea", "%"}
	d.whenFired(func(_ context.Context, call *client.Call) error {
		to, worker := call.Text[strings.LastIndex(call.Text, " ")+1:], call.Client().Address()
		if worker != to && !strings.HasPrefix(worker, strings.Replace(to, "tb::", "ta::", 1)+"::") {
			d.t.Errorf("a call of %s has reached %s", to, worker)
		}
		return nil
	})
	due, model := time.Now().Add(2*time.Minute), map[reminderKey]string{}
	// Other agents also name a running call of the assistant in their own frames.
	victim := d.start(people[0].client, works(time.Minute), client.InConversation("victim"))
	forgery := &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ScheduleOp{ScheduleOp: &aetherv1.ScheduleOperation{
		RequestId: "forged", TaskId: victim.ID, Turn: 1, Op: aetherv1.ScheduleOperation_OP_TYPE_PUT, Text: "forged", Key: "k", At: due.Format(time.RFC3339),
	}}}
	for n := range 200 {
		who, agent, chat := people[random.IntN(len(people))], agents[random.IntN(len(agents))], fmt.Sprint("chat", random.IntN(2))
		key, action := reminderKey{who.name, agent, names[random.IntN(len(names))]}, random.IntN(3)
		text := fmt.Sprint("note ", n, " for ", agent)
		_, existed := model[key]
		if action == 0 {
			delete(model, key)
		} else {
			model[key] = chat + " " + text
		}
		want := map[string]string{}
		for k, v := range model {
			if k.person == who.name && k.agent == agent {
				want[k.name] = v
			}
		}
		request := d.script(func(ctx context.Context, call *client.Call) error {
			if agent != assistant {
				d.must(nil, call.Client().SendFrame(ctx, forgery))
			}
			if action != 0 {
				d.must(call.Schedule(ctx, text, client.ScheduleOptions{Name: key.name, At: due}))
			} else if removed, err := call.Unschedule(ctx, key.name); removed != existed || err != nil {
				d.t.Errorf("%+v: removed is %t: %v", key, removed, err)
			}
			list, err := call.Schedules(ctx)
			got := map[string]string{}
			for _, x := range list {
				got[x.Name] = x.ContextID + " " + x.Text
			}
			if !maps.Equal(got, want) {
				d.t.Errorf("%+v: the handler sees %v, want %v", key, got, want)
			}
			return err
		})
		// A caller's metadata must not steer the schedule either.
		forged := client.WithCallMetadata(map[string]string{"aether.schedule": assistant + "::tea", "aether.schedule.set_by": "x"})
		answer, err := who.client.Call(who.ctx, agent, request, client.InConversation(chat), forged)
		d.must(nil, err)
		d.must(answer.Text(who.ctx))
	}
	var want []string
	for key, value := range model {
		want = append(want, key.person+" "+value)
	}
	d.wantFired(time.Until(due)+time.Minute, want...)
}

//go:build integration

package typed

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

func TestATestFiresAScheduleAtOnce(t *testing.T) {
	g := start(t)
	assistant := g.Connect(t, client.Task("demo", "assistant"))
	go assistant.Serve(t.Context(), func(ctx context.Context, call *client.Call) error {
		if call.Text == "remind" {
			_, err := call.Schedule(ctx, "Tea.", client.ScheduleOptions{Name: "tea / cake", At: time.Now().Add(time.Hour)})
			return err
		}
		if name := call.Metadata["aether.schedule.name"]; name != "" {
			_, err := fmt.Fprint(call, name, " for ", call.RootCaller)
			return err
		}
		pending, err := call.Schedules(ctx)
		fmt.Fprint(call, len(pending))
		return err
	}, client.ServeResumable())

	alice, web := g.Connect(t, client.User("alice", "tab")), g.Connect(t, client.ServiceReplica("web"))
	for want, c := range map[string]struct {
		ctx   context.Context
		owner *client.Client
		fire  func() string
	}{
		"tea / cake for alice":      {t.Context(), alice, func() string { return g.Fire(t, alice, "tea / cake") }},
		"tea / cake for sv::web#bo": {client.WithEndUser(t.Context(), "bo"), web, func() string { return g.FireFor(t, web, "bo", "tea / cake") }},
	} {
		text := func(answer *client.Answer, err error) (text string) {
			if err == nil {
				text, err = answer.Text(c.ctx)
			}
			if err != nil {
				t.Fatal(err)
			}
			return text
		}
		say := func(request string) string {
			return text(c.owner.Call(c.ctx, "tb::demo::assistant", request, client.InConversation("chat")))
		}
		say("remind")
		before := say("count")
		if got, after := text(c.owner.Attach(c.ctx, c.fire())), say("count"); got != want || before+after != "10" {
			t.Errorf("the answer is %q, want %q; %s were pending, and then %s", got, want, before, after)
		}
	}
}

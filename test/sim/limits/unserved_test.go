//go:build integration

package limits

import (
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestUnservedWorkIsReportedAfterFiveMinutes(t *testing.T) {
	inWorldWith(t, world.Options{Gateways: 2, Settings: map[string]string{"streams.partitions": "1"}}, func(t *testing.T, w *world.World) {
		host := w.Host("clients")
		sender := host.MustConnect(client.Options{Identity: agent("sender")})
		// This worker is full, and is not on the gateway that counts.
		host.MustConnect(client.Options{Identity: client.Task(world.Workspace, "busy"), MaxTasks: 1}, w.Gateways[1])
		for _, pool := range []string{"busy", "busy", "unstaffed"} {
			_, err := sender.CreateTask(t.Context(), client.TaskSpec{Pool: pool})
			check(t, err)
		}
		time.Sleep(time.Second)
		_, err := sender.Send(t.Context(), agent("offline").String(), nil)
		check(t, err)
		unserved := func() string {
			var addresses []string
			for _, u := range totalsWithWarnings(t, w).GetUnserved() {
				addresses = append(addresses, u.GetAddress())
			}
			return strings.Join(addresses, " ")
		}

		time.Sleep(290 * time.Second)
		wantEqual(t, "the addresses before five minutes", unserved(), "")
		time.Sleep(20 * time.Second)
		pool := "tb::" + world.Workspace + "::unstaffed"
		wantEqual(t, "the addresses after five minutes", unserved(), pool+" "+agent("offline").String())
		host.MustConnect(client.Options{Identity: agent("offline")}, w.Gateways[1])
		time.Sleep(10 * time.Second)
		wantEqual(t, "the addresses once the agent is online", unserved(), pool)

		for address, want := range map[string]bool{pool: true, "tb::" + world.Workspace + "::busy": false} {
			explained, err := w.Operator(w.Gateways[0]).ExplainAddress(t.Context(), &adminv1.ExplainAddressRequest{Address: address})
			check(t, err)
			wantEqual(t, address+" is unserved", explained.GetUnserved(), want)
		}
		for _, name := range []string{"p1", "p2", "p3", "p4", "p5", "p6"} {
			_, err := sender.CreateTask(t.Context(), client.TaskSpec{Pool: name})
			check(t, err)
		}
		time.Sleep(310 * time.Second)
		if totals := totalsWithWarnings(t, w); len(totals.GetUnserved()) != 5 || totals.GetUnservedCount() != 7 {
			t.Errorf("the totals name %d of %d addresses, want 5 of 7", len(totals.GetUnserved()), totals.GetUnservedCount())
		}
	})
}

func TestPausedTasksAreNotUnserved(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		sender, operator := w.Host("clients").MustConnect(client.Options{Identity: agent("sender")}), w.Operator(w.Gateways[0])
		pool := func(name string) string { return "tb::" + world.Workspace + "::" + name }
		for address, tasks := range map[string]bool{pool("paused"): true, agent("paused").String(): true, pool("calls"): false} {
			_, err := operator.ControlAgent(t.Context(), &adminv1.ControlAgentRequest{Address: address, Paused: new(true), Tasks: &tasks})
			check(t, err)
		}
		for _, spec := range []client.TaskSpec{{Pool: "paused"}, {For: agent("paused").String()}, {Pool: "calls"}} {
			_, err := sender.CreateTask(t.Context(), spec)
			check(t, err)
		}
		time.Sleep(310 * time.Second)
		if unserved := totalsWithWarnings(t, w).GetUnserved(); len(unserved) != 1 || unserved[0].GetAddress() != pool("calls") {
			t.Errorf("the unserved addresses are %v", unserved)
		}
	})
}

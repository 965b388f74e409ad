//go:build integration

package compat

import (
	"bytes"
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// The program in testdata/lodge leaves copies of unread messages, delayed tasks, roles, and a
// hosted agent with a state and timers.

// lodgeStream is the size of the only stream. It is so small that one message pushes all earlier ones out.
const lodgeStream = 128 << 10

var lodgeSettings = []string{
	"AETHER_STREAMS_PARTITIONS=1", fmt.Sprint(streamSizeVariable, "=", lodgeStream), fmt.Sprint(segmentSizeVariable, "=", lodgeStream/8),
}

var lodgeFixture = openFixtureKind{
	name: "lodge", release: "0.9.0", fill: leaveLodgeOpen, finish: finishLodge, before: lodgeSettings, after: lodgeSettings,
}

const payroll = "tb::acme::payroll"

// leaveLodgeOpen fills a gateway of the release, and returns the manifest.
func leaveLodgeOpen(t *testing.T, r *release, g *gateway) any {
	t.Helper()
	g.operate(t, "workspace create acme")
	g.operate(t, "workspace members acme --add alice")
	g.operate(t, "impl register --impl cart --hosted")
	g.operate(t, "rule add allow --action call --principal role::hr --address "+payroll)
	env := []string{"AETHER_ADDR=" + g.grpc, "TOKEN_printer=" + g.token(t, workerClaims("printer")), "TOKEN_hanna=" + g.token(t, roleClaims("hanna", "hr"))}
	for _, name := range []string{"sender", "auditor", "neighbour"} {
		env = append(env, "TOKEN_"+name+"="+g.token(t, agentClaims(name)))
	}
	lodge := func(part string, more ...string) string {
		return try(command(t, try(r.lodge()).or(t), slices.Concat(env, more), part)).or(t)
	}

	var open openCalls
	host := g.startHost(t, r.version)
	check(t, json.Unmarshal([]byte(lodge("begin")), &open.IDs))
	host.terminate(t)
	g.operate(t, "backlog replay --since 1h "+agentAddress("auditor"))

	// After the first message, the release copies the unread ones. The second exceeds the stream, and the third
	// lets the log remove it.
	for _, size := range []int{lodgeStream * 5 / 8, lodgeStream * 9 / 8, 1} {
		lodge("flood", fmt.Sprint("BYTES=", size))
		time.Sleep(5 * time.Second)
	}
	g.agent(t, "sender").send(t, agentAddress("reader"), "still in the log")
	time.Sleep(35 * time.Second) // The release deletes the copies of finished messages in the background.
	open.Written = time.Now().UTC().Truncate(time.Second)
	return open
}

func roleClaims(user string, roles ...string) claims {
	c := userClaims(user)
	c["roles"] = roles
	return c
}

// startHost starts the host of the carts, built with the Go SDK of a version.
func (g *gateway) startHost(t *testing.T, v version, env ...string) *process {
	t.Helper()
	token := g.token(t, claims{"kind": "orchestrator", "workspaces": []string{workspace}, "impl": "cart", "spec": "*"})
	return start(t, try(v.lodge()).or(t), append([]string{"AETHER_ADDR=" + g.grpc, "AETHER_TOKEN=" + token}, env...), "host")
}

func TestReleasedCopiesDelaysHostsAndRolesContinue(t *testing.T) {
	slow(t)
	lodgeFixture.expectContinues(t, "dev")
}

func finishLodge(t *testing.T, g *gateway, open openCalls) {
	t.Run("copies", g.readCopies)
	t.Run("delayed tasks", func(t *testing.T) { g.finishDelayedTasks(t, open) })
	t.Run("state and timers", g.continueCart)
	t.Run("rule for a role", g.expectPayrollReserved)
}

// This is the control of readCopies: a gateway cannot have read those messages from the log.
func TestRecordedCopiesHaveLeftTheLog(t *testing.T) {
	t.Parallel()
	r := releaseNamed(lodgeFixture.release)
	db := try(sql.Open("sqlite", filepath.Join(unzip(t, r.file("dev-lodge/data.zip")), "aether.db"))).or(t)
	defer db.Close()
	for mode, entries := range map[string][][]byte{
		"dev":   slices.Collect(maps.Values(pairs[int64, []byte](t, db, "select entry_offset, data from log_entry_0"))),
		"serve": readJSON[map[string][][]byte](t, r.file("serve-lodge/streams.json"))[streamNames[0]],
	} {
		log := bytes.Join(entries, nil)
		equal(t, "the log of "+mode+" has a copied message", bytes.Contains(log, []byte("copied")), false)
		equal(t, "the log of "+mode+" has the last message", bytes.Contains(log, []byte("still in the log")), true)
	}
}

func (g *gateway) readCopies(t *testing.T) {
	sender, clerk := g.agent(t, "sender"), g.agent(t, "clerk")
	m := clerk.next(t)
	equal(t, "fields of a copied message", []any{m.Source, m.ID, m.Subject, m.Roles, string(m.Payload)},
		[]any{"us::hanna::main", "leave-1", "leave.request", []string{"hr"}, "copied with roles"})
	for p, want := range map[*peer][]string{
		clerk:                         nil,
		g.agent(t, "reader"):          {"copied 1", "copied 2", "still in the log"},
		g.agent(t, "auditor"):         {"copied after a replay"},
		g.agent(t, "neighbour"):       nil,
		try(g.user(t, "alice")).or(t): {"copied 1", "copied 2"},
	} {
		equal(t, "backlog of "+p.Address(), p.backlog(t, sender, p.Address()), want)
		p.expectNoGap(t)
	}
	g.expectJobs(t, "printer", "copied 1", "copied 2")
}

// finishDelayedTasks expects that one task has become due during the upgrade, and that the other still waits.
func (g *gateway) finishDelayedTasks(t *testing.T, open openCalls) {
	t.Helper()
	creator, worker := g.agent(t, "sender"), g.worker(t, "cleaner")
	complete := func(id string) {
		worker.claimNext(t, id)
		try(worker.CompleteTask(worker.ctx(), id)).or(t)
	}
	complete(open.IDs["soon"])
	// The worker would get the older task first if that were due.
	complete(try(creator.CreateTask(creator.ctx(), client.TaskSpec{Pool: "cleaner", Type: "undelayed"})).or(t))

	late := try(creator.Task(creator.ctx(), open.IDs["late"])).or(t)
	equal(t, "the task that is not due", []any{late.Status, late.Type, time.Until(late.StartAt).Round(time.Hour)},
		[]any{client.TaskQueued, "late", 24*time.Hour - upgradeTime})
}

// continueCart sends the cart nothing at first, so only its due timer can launch it.
func (g *gateway) continueCart(t *testing.T) {
	host, mailer := g.startHost(t, current), g.agent(t, "mailer")
	reminder := mailer.next(t)
	equal(t, "the reminder", []string{reminder.Source, reminder.Subject, string(reminder.Payload)},
		[]string{"ag::acme::cart::alice", "reminder.soon", `{"items":["tea"]}`})

	type summary struct {
		Items []string
		Hours map[string]int // until each timer
	}
	got := try(agent.Request[summary](mailer.ctx(), mailer.Client, reminder.Source, "item.add", "milk")).or(t)
	equal(t, "the cart", got, summary{Items: []string{"tea", "milk"}, Hours: map[string]int{"late": 22}})
	equal(t, "further reminders", mailer.backlog(t, mailer, mailer.Address()), nil)
	host.terminate(t)
}

func (g *gateway) expectPayrollReserved(t *testing.T) {
	server := g.agent(t, "payroll")
	go server.Serve(t.Context(), func(_ context.Context, call *client.Call) error {
		_, err := fmt.Fprint(call, call.Roles)
		return err
	})
	call := func(user, role string) (*peer, *client.Answer, error) {
		options := client.Options{Identity: client.User(user, "main"), Workspace: workspace, Token: g.token(t, roleClaims(user, role))}
		p := try(g.connect(t, options)).or(t)
		answer, err := p.Call(p.ctx(), payroll, "my salary")
		return p, answer, err
	}
	hanna, answer, err := call("hanna", "hr")
	check(t, err)
	equal(t, "the answer to a user with the role", read(hanna, answer), outcome{Text: "[hr]"})
	_, _, err = call("oscar", "sales")
	equal(t, "the code for a user with another role", client.CodeOf(err), client.CodePermissionDenied)
}

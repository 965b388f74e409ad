//go:build integration

package compat

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func TestReleasedDevDirectoryOpensWhole(t *testing.T) {
	slow(t)
	eachRelease(t, releases, func(t *testing.T, r *release) {
		o := openFixture(t, r, devFixture, r.file("dev"))
		o.expectWhole(t)
		t.Run("pools", func(t *testing.T) {
			if r != poolsOutsideTheStore {
				o.expectPools(t)
				return
			}
			// This directory has no state of pools. The jobs are still in the log, but
			// nothing records which are done, so none is delivered.
			o.expectJobs(t, "render")
			o.expectJobs(t, "idle")
		})
		o.terminate(t)
	})
}

// poolsOutsideTheStore is the release whose store has no pools and no retries: `serve` has them in Redis, and `dev` nowhere.
var poolsOutsideTheStore = releases[0]

func TestReleasedDeploymentOpensWhole(t *testing.T) {
	slow(t)
	expectDeploymentOpens(t, newest())
}

func expectDeploymentOpens(t *testing.T, r *release) {
	o := openFixture(t, r, serveFixture, r.file("serve"))
	o.expectWhole(t)
	t.Run("pools", o.expectPools)
	o.terminate(t)
}

// opened is a current gateway on a restored fixture. record_test.go and
// testdata/client wrote what its methods expect.
type opened struct {
	*gateway
	release *release
	manifest
	// manifestText shows which fields the release has recorded.
	manifestText string
	by           shift
}

func openFixture(t *testing.T, r *release, mode fixtureMode, fixture string) *opened {
	t.Helper()
	mode.update(t, r, fixture, populate)
	file := filepath.Join(fixture, "manifest.json")
	m := readJSON[manifest](t, file)
	by := newShift(m.Written, time.Minute)
	return &opened{mode.open(t, fixture, by), r, m, string(try(os.ReadFile(file)).or(t)), by}
}

// recorded reports whether the manifest has a field with this name, at any depth.
func (o *opened) recorded(field string) bool { return strings.Contains(o.manifestText, `"`+field+`":`) }

func (o *opened) expectWhole(t *testing.T) {
	t.Run("listings", o.expectListings) // First: the other checks change the state.
	t.Run("backlog index", o.expectCounts)
	t.Run("backlog and positions", o.expectBacklog)
	t.Run("credentials", o.expectCredentials)
	t.Run("rules", o.expectRules)
	t.Run("grants", o.expectGrants)
	t.Run("keys and checkpoints", o.expectKeys)
	t.Run("tasks", o.expectTasks)
	t.Run("launch", o.expectLaunch)
	t.Run("dead letters", o.expectDeadLetters)
	if o.recorded("Answers") {
		t.Run("cards and A2A tasks", o.expectDocuments)
		t.Run("stored answers", o.expectAnswers)
		t.Run("conversation", o.expectConversation)
		t.Run("open calls", o.expectOpenCalls)
		t.Run("joined servers", o.expectJoined)
	}
	if o.release != poolsOutsideTheStore {
		t.Run("durable pool and retries", o.expectRetries)
	}
}

// expectListings checks that operator commands print each row that the release
// printed, with all of its fields.
func (o *opened) expectListings(t *testing.T) {
	for line := range o.Listings {
		got := o.list(t, line)
		if len(got) != len(o.Listings[line]) {
			t.Errorf("`gateway %s` lists %d rows, the release listed %d", line, len(got), len(o.Listings[line]))
			continue
		}
		for i, want := range o.Listings[line] {
			if line == "tasks list" && want["completed_at"] == 0.0 {
				// The worker lost its session with the old gateway. A task that it had not
				// claimed may return to the queue.
				delete(want, "disconnected_at")
				if want["queue_reason"] == "" { // some manifests have a reason only for calls
					delete(want, "queue_reason")
				}
				if want["task_id"] == o.IDs["assigned"] {
					delete(want, "assigned_to")
					delete(want, "error")
				}
			}
			for _, difference := range o.differences(fmt.Sprintf("[%d]", i), got[i], want) {
				t.Errorf("`gateway %s`: %s", line, difference)
			}
		}
	}
}

var ownURL = regexp.MustCompile(`^http://127\.0\.0\.1:\d+`)

// url is the one under which the gateway names itself.
func (o *opened) url() string {
	if slices.Contains(o.host.Env, publicURL) {
		_, url, _ := strings.Cut(publicURL, "=")
		return url
	}
	return "http://" + o.http
}

// differences compares decoded JSON. got may have more fields than want. Its times, in
// seconds, milliseconds or RFC 3339, must be shifted, and its URLs are the new gateway's.
func (o *opened) differences(path string, got, want any) (list []string) {
	switch want := want.(type) {
	case map[string]any:
		if got, ok := got.(map[string]any); ok {
			for field := range want {
				list = append(list, o.differences(path+"."+field, got[field], want[field])...)
			}
			return list
		}
	case []any:
		if got, ok := got.([]any); ok && len(got) == len(want) {
			for i := range want {
				list = append(list, o.differences(fmt.Sprintf("%s[%d]", path, i), got[i], want[i])...)
			}
			return list
		}
	case string:
		if at, err := time.Parse(time.RFC3339, want); err == nil {
			if got, err := time.Parse(time.RFC3339, fmt.Sprint(got)); err == nil && got.UnixMilli() == o.by.number(at.UnixMilli()) {
				return nil
			}
		}
		if ownURL.ReplaceAllLiteralString(want, o.url()) == got {
			return nil
		}
	case float64:
		if strings.HasSuffix(path, ".given_up_at_ms") {
			break // The restore does not shift it, and an imported dead letter's age counts from its import.
		}
		shifted := o.by.number(int64(want))
		if shifted == int64(want) {
			shifted = o.by.number(int64(want)*1000) / 1000
		}
		if got != float64(shifted) {
			list = append(list, fmt.Sprintf("%s is %v, want %d", path, got, shifted))
		}
		return list
	}
	if !reflect.DeepEqual(got, want) {
		list = append(list, fmt.Sprintf("%s is %v, the release printed %v", path, got, want))
	}
	return list
}

// expectCounts checks the index that the gateway builds from the release's log and positions.
func (o *opened) expectCounts(t *testing.T) {
	counts := map[any]string{}
	testwait.Eventually(t, "all backlogs are counted", func() bool {
		exact := true
		for _, row := range o.list(t, "topics list") {
			counts[row["topic"]], exact = fmt.Sprint(row["backlog"]), exact && row["backlog_exact"] == true
		}
		return exact && counts[agentAddress("newcomer")] != ""
	})
	for address, want := range map[string]string{
		agentAddress("newcomer"): "2", agentAddress("reader"): "2", agentAddress("online"): "1", "us::alice::main": "1",
	} {
		equal(t, "count of "+address, counts[address], want)
	}
}

func (o *opened) expectBacklog(t *testing.T) {
	sender := o.agent(t, "sender")
	newcomer := o.agent(t, "newcomer")
	m := newcomer.next(t)
	equal(t, "fields of a stored message",
		[]any{m.Source, m.ID, m.Subject, m.Type, m.Metadata, m.Workspace, string(m.Payload)},
		[]any{agentAddress("boss"), "with-all-fields", "order.created", client.ToolCall, map[string]string{"k": "ü"}, workspace, "\x00binary\xff"})
	for p, want := range map[*peer][]string{
		newcomer:                      {"second"},
		o.agent(t, "reader"):          {"m2", "m3"},
		o.agent(t, "online"):          {"m1"},
		try(o.user(t, "alice")).or(t): {"unread"},
	} {
		equal(t, "backlog of "+p.Address(), p.backlog(t, sender, p.Address()), want)
		p.expectNoGap(t)
	}
}

func (o *opened) expectCredentials(t *testing.T) {
	billing := client.Agent(workspace, "billing", "1")
	revoked := agentClaims("billing")
	revoked["jti"] = revokedTokenID
	for name, options := range map[string]client.Options{
		"API key": {Identity: billing, APIKey: o.IDs["revoked key"]},
		"token":   {Identity: billing, Token: o.token(t, revoked)},
	} {
		if _, err := o.connect(t, options); !client.IsUnauthenticated(err) {
			t.Errorf("connecting with a revoked %s: got %v, want an authentication error", name, err)
		}
	}
	try(o.connect(t, client.Options{Identity: billing, APIKey: o.IDs["valid key"]})).or(t)
	if _, err := o.user(t, "mallory"); !client.IsPermission(err) {
		t.Errorf("connecting as a removed member: got %v, want a permission error", err)
	}
}

func (o *opened) expectRules(t *testing.T) {
	boss := o.agent(t, "boss")
	if _, err := boss.Send(boss.ctx(), agentAddress("vault"), nil); !client.IsPermission(err) {
		t.Errorf("sending against a deny rule: got %v, want a permission error", err)
	}
	try(boss.Send(boss.ctx(), "sv::billing::main", nil)).or(t)
}

func (o *opened) expectGrants(t *testing.T) {
	boss, shop := o.agent(t, "boss"), o.agent(t, "shop")
	for grant, delegate := range map[string]*peer{"grant": boss, "derived grant": o.agent(t, "deputy")} {
		try(delegate.Send(delegate.ctx(), shop.Address(), nil, client.WithGrant(o.IDs[grant]))).or(t)
		equal(t, "subject of the "+grant, shop.next(t).OnBehalfOf, client.Principal{Type: "user", ID: "carol"})
	}
	_, err := boss.Send(boss.ctx(), shop.Address(), nil, client.WithGrant(o.IDs["revoked grant"]))
	equal(t, "code of a send under a revoked grant", client.CodeOf(err), client.CodeGrantInvalid)
}

func (o *opened) expectKeys(t *testing.T) {
	boss := o.agent(t, "boss")
	ctx, kv := boss.ctx(), boss.Keys(client.KeySpace{})
	for scope, want := range map[client.Scope]string{
		client.ScopeWorkspace: "\x00value\xff", client.ScopeGlobal: "global", client.ScopeExclusive: "exclusive",
	} {
		equal(t, "value", string(try(boss.Keys(client.KeySpace{Scope: scope}).Get(ctx, "plain")).or(t)), want)
	}
	equal(t, "value with a TTL", string(try(kv.Get(ctx, "expiring")).or(t)), "for a day")
	equal(t, "counter", try(kv.Add(ctx, "counter", 1, 0)).or(t), 42)
	added, members, err := kv.AddMember(ctx, "set", []byte("a"), 0)
	check(t, err)
	equal(t, "adding a member again", []any{added, members}, []any{false, int64(2)})
	equal(t, "checkpoint", string(try(boss.LoadCheckpoint(ctx, "state")).or(t).Data), "step 7")
}

// expectTasks completes each task that had not ended, and retries a failed one.
func (o *opened) expectTasks(t *testing.T) {
	boss, clerk := o.agent(t, "boss"), o.agent(t, "clerk")
	ctx := boss.ctx()
	complete := func(p *peer, state string, attempt int) {
		t.Helper()
		info := try(p.CompleteTask(ctx, o.IDs[state])).or(t)
		equal(t, state+" task", []any{info.Status, info.Attempt}, []any{client.TaskCompleted, attempt})
	}
	takeAndComplete := func(p *peer, state string, attempt int) {
		t.Helper()
		a := await[client.TaskAssigned](t, p)
		for a.ID != o.IDs[state] {
			a = await[client.TaskAssigned](t, p)
		}
		equal(t, "assignment", []any{a.Type, string(a.Payload), a.Metadata["k"]}, []any{state, "input of " + state, state})
		try(p.ClaimTask(ctx, a.ID)).or(t)
		complete(p, state, attempt)
	}

	again := try(boss.CreateTask(ctx, client.TaskSpec{Pool: "batch", Type: "queued", Key: "queued", Payload: []byte("input of queued")})).or(t)
	equal(t, "task of a stored idempotency key", again, o.IDs["queued"])
	takeAndComplete(o.worker(t, "batch"), "queued", 1)
	takeAndComplete(clerk, "assigned", 1)
	complete(clerk, "running", 1)
	testwait.Eventually(t, "the dependent task resumes", func() bool {
		return try(boss.Task(ctx, o.IDs["waiting_dependency"])).or(t).Status == client.TaskRunning
	})
	complete(clerk, "waiting_dependency", 1)
	for _, state := range []string{"waiting_input", "waiting_authority"} {
		try(boss.ResumeTask(ctx, o.IDs[state])).or(t)
		complete(clerk, state, 1)
	}
	try(boss.ResumeTask(ctx, o.IDs["hibernated"])).or(t)
	takeAndComplete(clerk, "hibernated", 1)
	try(boss.RetryTask(ctx, o.IDs["failed"])).or(t)
	takeAndComplete(clerk, "failed", 2)
}

// expectLaunch checks that an agent that was starting connects with the token
// that the release issued, and that its clean close still completes the launch.
func (o *opened) expectLaunch(t *testing.T) {
	lazy := try(o.connect(t, client.Options{Identity: client.Agent(workspace, "lazy", "1"), TaskToken: o.IDs["launch token"]})).or(t)
	equal(t, "launch parameter", try(lazy.Config(lazy.ctx())).or(t).Task["lp.image"], "lazy:1")
	equal(t, "backlog of the launched agent", string(lazy.next(t).Payload), "wake up")
	check(t, lazy.Close(lazy.ctx()))
	testwait.Eventually(t, "the launch is completed", func() bool {
		return slices.ContainsFunc(o.list(t, "tasks list --status completed"), func(row map[string]any) bool { return row["task_id"] == o.IDs["starting"] })
	})
}

func (o *opened) expectDeadLetters(t *testing.T) {
	picky, w := o.agent(t, "picky"), o.worker(t, "broken")
	equal(t, "backlog before the replay", picky.backlog(t, w, picky.Address()), nil)
	equal(t, "jobs before the replay", w.backlog(t, picky, "tb::acme::broken"), nil)
	for _, letter := range o.Listings["dead-letters list"] {
		o.operate(t, fmt.Sprintf("dead-letters replay %.0f", letter["position"]))
	}
	equal(t, "replayed message", string(picky.next(t).Payload), "bad message")
	equal(t, "replayed job", string(w.next(t).Payload), "bad job")
}

func (o *opened) expectPools(t *testing.T) {
	o.expectJobs(t, "render", "job-1", "job-3", "job-4", "job-5", "job-6", "job-7", "job-8", "job-9")
	o.expectJobs(t, "idle")
}

// expectRetries checks that an agent and a pool get the retry that is due, and not the one
// that is due in an hour. The pool has stayed durable.
func (o *opened) expectRetries(t *testing.T) {
	const pool = "tb::acme::nightly"
	boss := o.agent(t, "boss")
	equal(t, "no consumers of the durable pool", try(boss.Send(boss.ctx(), pool, []byte("after the upgrade"))).or(t).NoConsumers, false)
	for address, c := range map[string]struct {
		consumer *peer
		attempts map[string]int
	}{
		agentAddress("patient"): {o.agent(t, "patient"), map[string]int{"due": 2}},
		pool:                    {o.worker(t, "nightly"), map[string]int{"due": 2, "sent to no worker": 1, "after the upgrade": 1}},
	} {
		attempts := map[string]int{}
		for range c.attempts {
			m := c.consumer.next(t)
			attempts[string(m.Payload)] = m.Attempt
		}
		equal(t, "attempts at "+address, attempts, c.attempts)
		equal(t, "further messages of "+address, c.consumer.backlog(t, boss, address), nil)
	}
	testwait.Eventually(t, "the pool has only its later retry", func() bool { return o.list(t, "pools list "+pool)[0]["retrying"] == 1.0 })
}

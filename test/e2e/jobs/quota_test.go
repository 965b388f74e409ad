//go:build integration

package jobs

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

const (
	storageQuota = 5_000_000
	quotaSetting = "AETHER_LIMITS_STORED_BYTES_PER_WORKSPACE=5MB"
)

var megabyte = strings.Repeat("x", 1_000_000)

// storage returns what the test's workspace stores.
func (d *deployment) storage() *adminv1.WorkspaceStorage {
	d.t.Helper()
	page, err := d.admin().ListWorkspaces(bounded(d.t), &adminv1.ListWorkspacesRequest{WithStorage: true})
	must(d.t, err)
	for _, w := range page.GetWorkspaces() {
		if w.GetName() == d.ws {
			return w.GetStorage()
		}
	}
	d.t.Fatalf("%s is not listed", d.ws)
	return nil
}

// http makes a request to the last gateway. Without a body it is a GET.
func (d *deployment) http(token, path, body string) (status int, header http.Header, text string) {
	d.t.Helper()
	method := http.MethodPost
	if body == "" {
		method = http.MethodGet
	}
	return d.request(method, token, path, body)
}

func (d *deployment) request(method, token, path, body string) (status int, header http.Header, text string) {
	d.t.Helper()
	r, err := http.NewRequestWithContext(bounded(d.t), method, "http://"+d.gateways[len(d.gateways)-1].HTTP+path, strings.NewReader(body))
	must(d.t, err)
	r.Close = true
	r.Header = http.Header{
		"Authorization": {"Bearer " + token}, "Content-Type": {"application/json"}, "Accept": {"application/json, text/event-stream"}, "A2a-Version": {"1.0"},
	}
	response, err := http.DefaultClient.Do(r)
	must(d.t, err)
	defer response.Body.Close()
	all, err := io.ReadAll(response.Body)
	must(d.t, err)
	return response.StatusCode, response.Header, string(all)
}

// untilFull repeats a write until the quota rejects it, and returns how many succeeded.
func untilFull(t *testing.T, most int, write func(n int) error) int {
	t.Helper()
	for n := range most {
		if err := write(n); err != nil {
			wantCode(t, fmt.Sprint("write ", n), err, client.CodeQuotaExceeded)
			return n
		}
	}
	t.Fatalf("the quota rejected none of %d writes", most)
	return 0
}

func TestStorageQuota(t *testing.T) {
	onOwn(t, func(t *testing.T, d *deployment) {
		for _, part := range []func(*testing.T, *deployment){burstOfCalls, repliesUntilFull, keysUntilDeleted, everyEntryPoint} {
			part(t, newDeployment(t, d.servers, true))
		}
	}, quotaSetting)
}

// A burst on all gateways stops at the quota, which holds after a restart. The accepted calls end.
func burstOfCalls(t *testing.T, d *deployment) {
	to := d.agent("offline").String()
	callers := []*peer{d.connect(client.Options{Identity: d.user("ann")}), d.connect(client.Options{Identity: d.user("bob")})}
	answers, errs := make([]*client.Answer, 60), make([]error, 60)
	var calls sync.WaitGroup
	for i := range answers {
		calls.Go(func() { answers[i], errs[i] = callers[i%2].Call(bounded(t), to, megabyte) })
	}
	calls.Wait()
	var accepted []*client.Answer
	for i, err := range errs {
		if err == nil {
			accepted = append(accepted, answers[i])
		} else {
			wantCode(t, "a call", err, client.CodeQuotaExceeded)
		}
	}
	n := len(accepted)
	if n < 4 || n > 3+len(d.gateways) {
		t.Fatalf("%d calls of 1 MB were stored", n)
	}
	if s := d.storage(); s.GetQuota() != storageQuota || s.GetTasks()/1_000_000 != int64(n) || s.GetTotal() < s.GetTasks() {
		t.Errorf("after %d calls the usage is %v", n, s)
	}
	if out := d.cli("workspace", "usage", d.ws); !regexp.MustCompile(d.ws + ` +[34]\.\dMiB +4\.8MiB `).MatchString(out) {
		t.Errorf("workspace usage prints:\n%s", out)
	}

	d.restart(syscall.SIGTERM)
	_, err := callers[0].Call(bounded(t), to, megabyte)
	wantCode(t, "a call after a restart", err, client.CodeQuotaExceeded)
	_, err = callers[1].Send(bounded(t), to, []byte(megabyte))
	wantCode(t, "a message after a restart", err, client.CodeQuotaExceeded)
	neighbour := newDeployment(t, d.servers, true)
	call(t, neighbour.connect(client.Options{Identity: neighbour.user("ann")}), neighbour.agent("a").String(), megabyte)

	must(t, accepted[0].Cancel(bounded(t)))
	d.connect(client.Options{Identity: d.agent("offline"), Card: &client.Card{Description: "late"}}).serve(t, func(_ context.Context, call *client.Call) error {
		_, err := call.WriteString("done")
		return err
	})
	for _, a := range accepted[1:] {
		wantAnswer(t, a, "done", "", "")
	}
}

// Replies count, and may use the headroom.
func repliesUntilFull(t *testing.T, d *deployment) {
	agent := d.connect(client.Options{Identity: d.agent("a")}).serve(t, func(_ context.Context, call *client.Call) error {
		return call.NeedsInput("More?")
	})
	caller := d.connect(client.Options{Identity: d.user("ann")})
	a := call(t, caller, agent.Address(), "ask")
	replies := untilFull(t, 10, func(int) error {
		wantAnswer(t, a, "", client.CodeNeedsInput, "More?")
		return a.Reply(bounded(t), megabyte[:900_000])
	})
	if s := d.storage(); replies != 6 || s.GetTaskEvents() < 5_400_000 {
		t.Errorf("after %d replies the usage is %v", replies, s)
	}
	must(t, a.Cancel(bounded(t)))
}

// Keys, checkpoints and messages share the quota, and a deletion frees space at once.
func keysUntilDeleted(t *testing.T, d *deployment) {
	ctx, value := bounded(t), []byte(megabyte[:450_000])
	first, second := d.connect(client.Options{Identity: d.agent("a")}), d.connect(client.Options{Identity: d.agent("b")})
	_, err := first.Send(ctx, d.agent("offline").String(), []byte(megabyte))
	must(t, err)
	must(t, first.SaveCheckpoint(ctx, "state", value, 0))
	global := first.Keys(client.KeySpace{Scope: client.ScopeGlobal})
	must(t, global.Put(ctx, "shared", value, 0))
	keys := first.Keys(client.KeySpace{})
	if n := untilFull(t, 20, func(n int) error { return keys.Put(ctx, fmt.Sprint(n), value, 0) }); n != 6 {
		t.Errorf("%d keys were stored; the usage is %v", n, d.storage())
	}
	wantCode(t, "a global key", global.Put(ctx, "more", value, 0), client.CodeQuotaExceeded)
	wantCode(t, "a checkpoint beyond the reserve", first.SaveCheckpoint(ctx, "more", []byte(megabyte[:950_000]), 0), client.CodeQuotaExceeded)
	_, err = first.CreateTask(ctx, client.TaskSpec{Pool: "worker", Payload: value})
	wantCode(t, "a task", err, client.CodeQuotaExceeded)

	must(t, keys.Put(ctx, "0", value, time.Hour))
	must(t, second.Keys(client.KeySpace{}).Delete(ctx, "0"))
	must(t, keys.Put(ctx, "new", value, 0))
}

// A2A and MCP report the quota as an error that is not worth a retry.
func everyEntryPoint(t *testing.T, d *deployment) {
	agent := d.connect(client.Options{Identity: d.agent("a"), Card: &client.Card{Description: "echoes"}}).serve(t, echoCall)
	caller, token := d.connect(client.Options{Identity: d.user("ann")}), d.token(d.user("ann"))
	for range 2 {
		wantAnswer(t, call(t, caller, agent.Address(), megabyte), megabyte, "", "")
	}
	// The call fits, but its output exceeds the headroom.
	waiting := call(t, caller, agent.Address(), megabyte[:900_000])
	waits.Await(t, "the reason over A2A", func() bool {
		_, _, body := d.http(token, "/a2a/ag/"+d.ws+"/agent/a/tasks/"+waiting.ID+"?historyLength=0", "")
		return strings.Contains(body, "it waits for room")
	})
	must(t, waiting.Cancel(bounded(t)))
	text := megabyte[:600_000]
	for range 3 {
		_, err := caller.Call(bounded(t), agent.Address(), text)
		wantCode(t, "a call to a connected agent", err, client.CodeQuotaExceeded)
	}

	message := `{"message": {"messageId": "1", "role": "ROLE_USER", "parts": [{"text": "` + text + `"}]}}`
	url := "/a2a/ag/" + d.ws + "/agent/a/"
	for _, request := range [][2]string{
		{url + "message:send", message},
		{url + "message:stream", message},
		{url, `{"jsonrpc": "2.0", "id": 1, "method": "SendMessage", "params": ` + message + `}`},
	} {
		status, header, body := d.http(token, request[0], request[1])
		if status != http.StatusTooManyRequests || header.Get("Retry-After") != "" || !strings.Contains(body, string(client.CodeQuotaExceeded)) {
			t.Errorf("%s: %d, %v, %.300s", request[0], status, header, body)
		}
	}
	status, _, body := d.http(token, "/mcp/ws/"+d.ws,
		`{"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "ask", "arguments": {"agent": "agent", "message": "`+text+`"}}}`)
	if status != http.StatusOK || !strings.Contains(body, `"isError":true`) || !strings.Contains(body, string(client.CodeQuotaExceeded)) {
		t.Errorf("MCP: %d, %.300s", status, body)
	}
	wantAnswer(t, call(t, caller, agent.Address(), "short"), "short", "", "")

	if d.kind == dev { // the other kind has no ops port here
		_, _, metrics := d.http(token, "/metrics", "")
		if !regexp.MustCompile(`aether_storage_bytes\{kind="tasks"\} [\d.]+e\+0[67]`).MatchString(metrics) || !strings.Contains(metrics, "aether_storage_quota_bytes 5e+06") {
			t.Errorf("the metrics are %q", regexp.MustCompile(`(?m)^aether_storage.*`).FindAllString(metrics, -1))
		}
	}
}

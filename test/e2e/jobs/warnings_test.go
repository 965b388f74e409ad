//go:build integration

package jobs

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

func TestStatusAndDoctorWarn(t *testing.T) {
	endpoint := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(endpoint.Close)
	secret := filepath.Join(t.TempDir(), "secret")
	must(t, os.WriteFile(secret, []byte(strings.Repeat("A", 32)), 0o600))
	webhooks := fmt.Sprintf("AETHER_WEBHOOKS=[{name: crm, url: %q, secret_file: %q, workspaces: ['*']}]", endpoint.URL, secret)
	onOwn(t, func(t *testing.T, d *deployment) {
		caller, to := d.connect(client.Options{Identity: d.user("ann")}), d.agent("offline").String()
		_, err := caller.Send(bounded(t), to, []byte(megabyte))
		must(t, err)
		for range 3 {
			call(t, caller, to, megabyte[:750_000])
		}
		if out := d.completeStatus(); strings.Contains(out, "warning") || strings.Contains(out, "webhooks") {
			t.Errorf("below the limits, status prints:\n%s", out)
		}
		for range 2 {
			must(t, call(t, caller, to, "").Cancel(bounded(t)))
		}
		call(t, caller, to, megabyte[:750_000])
		warns := func(out string) bool {
			return strings.Contains(out, d.ws+" uses 3.8MiB of its storage quota of 4.8MiB (80%)") && strings.Contains(out, d.ws+" uses 4 of 5 open tasks (80%)")
		}
		waits.Await(t, "the warnings of status", func() bool {
			out := d.completeStatus()
			return warns(out) && regexp.MustCompile(`webhooks for crm +2 `).MatchString(out)
		})
		if d.kind == dev { // it has the metrics here, and only the other kind has a doctor
			if open, limit := d.metric("aether_tasks_open_fullest_workspace"), d.metric("aether_tasks_open_limit"); open != "4" || limit != "5" {
				t.Errorf("the metrics have %s of %s open tasks", open, limit)
			}
			return
		}
		d.stop(syscall.SIGTERM) // this saves the size of the messages
		if out := d.gateways[0].Expect(t, 0, "doctor"); !warns(out) {
			t.Errorf("doctor:\n%s", out)
		}
	}, quotaSetting, "AETHER_TASKS_MAX_OPEN=5", webhooks)
}

// completeStatus waits for a status with all its counts. One is missing while a busy broker accepts no connection.
func (d *deployment) completeStatus() (out string) {
	d.t.Helper()
	waits.Await(d.t, "a complete status", func() bool {
		var code int
		out, _, code = d.cliAs(d.operatorToken(), "status")
		return code == 0
	})
	return out
}

// metric returns the value of a series of `gateway dev`.
func (d *deployment) metric(series string) string {
	d.t.Helper()
	_, _, all := d.http("", "/metrics", "")
	_, rest, _ := strings.Cut(all, "\n"+series+" ")
	value, _, _ := strings.Cut(rest, "\n")
	return value
}

func TestEachRefusalCountsOnce(t *testing.T) {
	t.Parallel()
	own(t, dev, func(t *testing.T, d *deployment) {
		callbacks := make(chan string, 1)
		agent := d.connect(client.Options{Identity: d.agent("a"), Card: &client.Card{Description: "waits"}})
		agent.serve(t, func(ctx context.Context, call *client.Call) error {
			callback, err := call.Callback(ctx, "job")
			if err != nil {
				return err
			}
			callbacks <- callback.URL
			_, err = callback.Wait(ctx)
			return err
		}, client.ServeResumable())
		caller, token := d.connect(client.Options{Identity: d.user("ann")}), d.token(d.user("ann"))
		ctx, to, text := bounded(t), agent.Address(), megabyte[:15_000]
		call(t, caller, to, "")
		callback := strings.TrimPrefix(await(t, "the callback", callbacks), "http://"+d.gateways[0].HTTP)
		rest, a2a := "/v1/ws/"+d.ws, "/a2a/ag/"+d.ws+"/agent/a/"
		send := func(method, path, body string) func() { return func() { d.request(method, token, path, body) } }
		// A call and a file leave no room for a third copy of the text.
		call(t, caller, d.agent("offline").String(), text)
		_, err := caller.Upload(ctx, client.Upload{Name: "f", Content: strings.NewReader(text)})
		must(t, err)
		request := `{"to": "` + to + `", "text": "` + text + `"}`
		for lead := 3 * time.Second; ; lead *= 2 {
			at := time.Now().Add(lead).Truncate(time.Millisecond)
			schedule := fmt.Sprintf(`{"at": %q, "call": %s}`, at.Format(time.RFC3339Nano), request)
			status, _, body := d.request(http.MethodPut, token, rest+"/schedules/s", schedule)
			if status == http.StatusOK {
				break
			}
			if status != http.StatusBadRequest || time.Now().Before(at) { // on a slow machine, the time can pass during the request
				t.Fatalf("the schedule: %d, %.300s", status, body)
			}
		}
		refusals := func(code client.Code) int {
			n, err := strconv.Atoi(d.metric(`aether_refusals_total{code="` + string(code) + `"}`))
			must(t, err)
			return n
		}
		waits.Await(t, "the refusal of the schedule's call", func() bool { return refusals(client.CodeQuotaExceeded) > 0 })
		d.request(http.MethodDelete, token, rest+"/schedules/s", "")

		message := `{"message": {"messageId": "1", "role": "ROLE_USER", "parts": [{"text": "` + text + `"}]}}`
		rpc := func(method, params string) string {
			return `{"jsonrpc": "2.0", "id": 1, "method": "` + method + `", "params": ` + params + `}`
		}
		for code, requests := range map[client.Code]map[string]func(){
			client.CodeQuotaExceeded: {
				"call":         func() { caller.Call(ctx, to, text) },
				"send":         func() { caller.Send(ctx, to, []byte(text)) },
				"key":          func() { agent.Keys(client.KeySpace{}).Put(ctx, "k", []byte(text), 0) },
				"upload":       func() { caller.Upload(ctx, client.Upload{Name: "f", Content: strings.NewReader(text)}) },
				"HTTP upload":  send(http.MethodPut, "/files/ws/"+d.ws+"/f", text),
				"HTTP":         send(http.MethodPost, rest+"/calls", request),
				"OpenAI":       send(http.MethodPost, rest+"/openai/chat/completions", `{"model": "`+to+`", "messages": [{"role": "user", "content": "`+text+`"}]}`),
				"A2A":          send(http.MethodPost, a2a+"message:send", message),
				"A2A stream":   send(http.MethodPost, a2a+"message:stream", message),
				"A2A JSON-RPC": send(http.MethodPost, a2a, rpc("SendMessage", message)),
				"MCP":          send(http.MethodPost, "/mcp/ws/"+d.ws, rpc("tools/call", `{"name": "ask", "arguments": {"agent": "`+to+`", "message": "`+text+`"}}`)),
				"callback":     send(http.MethodPost, callback, text),
			},
			client.CodeNotFound: {
				"cancel": func() { caller.CancelTask(ctx, "unknown", "") },
				"HTTP":   send(http.MethodGet, rest+"/calls/unknown", ""),
				"A2A":    send(http.MethodGet, a2a+"tasks/unknown", ""),
			},
			client.CodeUnauthenticated: {
				"HTTP":   func() { d.http("wrong", rest+"/calls", "{}") },
				"ticket": send(http.MethodGet, "/files/wrong", ""),
			},
		} {
			for name, refused := range requests {
				before := refusals(code)
				refused()
				if n := refusals(code) - before; n != 1 {
					t.Errorf("%s counts %d times as %s", name, n, code)
				}
			}
		}
		if bytes := d.metric(`aether_storage_fullest_workspace_bytes{kind="files"}`); bytes != "16024" {
			t.Errorf("the alert's metric has %q bytes of files", bytes)
		}
	}, []string{"AETHER_LIMITS_STORED_BYTES_PER_WORKSPACE=42KB"})
}

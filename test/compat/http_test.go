//go:build integration

package compat

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// startWithOpsPort starts `dev` and returns the addresses of its HTTP ports by name.
func startWithOpsPort(t *testing.T, v version, env ...string) (*gateway, map[string]string) {
	t.Helper()
	ops := fmt.Sprintf("127.0.0.1:%d", testservices.FreePort(t))
	g := startDev(t, try(v.gateway()).or(t), t.TempDir(), append(env, "AETHER_OPS_ADDR="+ops)...)
	return g, map[string]string{"http": g.http, "ops": ops}
}

func request(t *testing.T, method, url string, header http.Header, body []byte) *http.Response {
	t.Helper()
	r := try(http.NewRequestWithContext(t.Context(), method, "http://"+url, bytes.NewReader(body))).or(t)
	r.Header, r.Close = header, true
	response := try((&http.Client{Timeout: timeout}).Do(r)).or(t)
	t.Cleanup(func() { response.Body.Close() })
	return response
}

// asCaller makes a request with JSON as the user erin, and returns the status and the body.
// Of an event stream it returns the first event.
func (g *gateway) asCaller(t *testing.T, method, path, a2aVersion, body string) (int, []byte) {
	t.Helper()
	response := request(t, method, g.http+path, http.Header{
		"Authorization": {"Bearer " + g.token(t, userClaims(caller))}, "A2a-Version": {a2aVersion},
		"Content-Type": {"application/json"}, "Accept": {"application/json, text/event-stream"},
	}, []byte(body))
	defer response.Body.Close()
	data := try(io.ReadAll(response.Body)).or(t)
	if event := eventData.FindSubmatch(data); event != nil {
		data = event[1]
	}
	return response.StatusCode, data
}

var eventData = regexp.MustCompile(`(?m)^data: (.*)$`)

func rpcRequest(method, params string) string {
	return fmt.Sprintf(`{"jsonrpc": "2.0", "id": 1, "method": %q, "params": %s}`, method, params)
}

// rpc calls a method of A2A 1.0 or MCP, which must succeed, and decodes its result.
func rpc[T any](t *testing.T, g *gateway, path, method, params string) T {
	t.Helper()
	_, body := g.asCaller(t, "POST", path, "1.0", rpcRequest(method, params))
	var response struct{ Result *T }
	if err := json.Unmarshal(body, &response); err != nil || response.Result == nil {
		t.Fatalf("%s at %s returned %s", method, path, body)
	}
	return *response.Result
}

var (
	metricType   = regexp.MustCompile(`(?m)^# TYPE (aether_\w+ \w+)$`)
	metricSeries = regexp.MustCompile(`(?m)^aether_\w+\{.*\}`)
)

// metrics returns "NAME TYPE" and each series that has a label.
func metrics(t *testing.T, v version, _ []string) (names []string) {
	_, ports := startWithOpsPort(t, v)
	text := string(try(io.ReadAll(request(t, "GET", ports["ops"]+"/metrics", http.Header{}, nil).Body)).or(t))
	for _, m := range metricType.FindAllStringSubmatch(text, -1) {
		names = append(names, m[1])
	}
	for _, series := range metricSeries.FindAllString(text, -1) {
		if !strings.HasPrefix(series, "aether_build_info") { // Its label is the version.
			names = append(names, series)
		}
	}
	return names
}

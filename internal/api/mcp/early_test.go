package mcp

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestSilentCallIsKeptAlive(t *testing.T) {
	t.Parallel()
	const alive = ": keep-alive\n\n"
	for name, c := range map[string]struct {
		method, begins string
		silence        time.Duration
		answers, body  string
		want           string
	}{
		"a prompt answer": {"tools/call", eventsType, 4 * time.Second, jsonType, "{}", jsonType + " {}"},
		"late events":     {"tools/call", eventsType, 26 * time.Second, eventsType, "data: {}\n\n", eventsType + " " + alive + alive + "data: {}\n\n"},
		"late JSON":       {"tools/call", eventsType, 6 * time.Second, jsonType, "{\n}", eventsType + " " + alive + "event: message\ndata: { }\n\n"},
		"a handshake":     {"initialize", eventsType, 26 * time.Second, jsonType, "{}", jsonType + " {}"},
		"a waiting ask":   {"tools/call", jsonType, 25 * time.Second, jsonType, "{}", jsonType + " \n\n{}"},
	} {
		synctest.Test(t, func(t *testing.T) {
			r, w := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", nil), httptest.NewRecorder()
			r.Header.Set("Accept", jsonType+", "+eventsType)
			early := keepAlive(w, r, fmt.Appendf(nil, `{"id":1,"method":%q}`, c.method), c.begins)
			early.Header().Set("Content-Type", c.answers)
			time.Sleep(c.silence)
			fmt.Fprint(early, c.body)
			early.finish()
			if got := w.Header().Get("Content-Type") + " " + w.Body.String(); got != c.want || w.Flushed != strings.Contains(got, "\n") {
				t.Errorf("%s: got %q, want %q; flushed: %v", name, got, c.want, w.Flushed)
			}
		})
	}
}

package mcpjoin

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

func TestOnlyItsOwnerCanUseAnID(t *testing.T) {
	t.Parallel()
	var seen http.Header
	o := &owners{ready: make(chan struct{}), key: []byte("key"), next: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		seen = r.Header
		w.Header().Set(catalog.SessionHeader, "session")
		w.Header().Set("Content-Type", "text/event-stream")
		_, _ = w.Write([]byte("id: event\ndata: {}\n\n"))
	})}
	close(o.ready)
	do := func(caller string, headers ...string) *httptest.ResponseRecorder {
		r, w := httptest.NewRequest(http.MethodGet, "/", nil), httptest.NewRecorder()
		r.Header.Set(client.HTTPCallerHeader, caller)
		for pair := range slices.Chunk(headers, 2) {
			r.Header.Add(pair[0], pair[1])
		}
		seen = nil
		o.ServeHTTP(w, r)
		return w
	}
	const ann, bob = "us::ann::http", "us::bob::http"
	first := do(ann)
	session, event := first.Header().Get(catalog.SessionHeader), regexp.MustCompile(`event\S+`).FindString(first.Body.String())
	if do("us::ann::tab", catalog.SessionHeader, session, eventHeader, event); seen.Get(catalog.SessionHeader) != "session" || seen.Get(eventHeader) != "event" {
		t.Errorf("for the owner's other window, the server got %v", seen)
	}
	own := do(bob).Header().Get(catalog.SessionHeader)
	for name, request := range map[string][]string{
		"another's session":      {bob, catalog.SessionHeader, session},
		"another's event":        {bob, catalog.SessionHeader, own, eventHeader, event},
		"a second session":       {bob, catalog.SessionHeader, own, catalog.SessionHeader, "session"},
		"the server's session":   {bob, catalog.SessionHeader, "session"},
		"the server's event":     {bob, eventHeader, "event"},
		"an event as a session":  {ann, catalog.SessionHeader, event},
		"for another by a grant": {ann, catalog.SessionHeader, session, "X-Auth-Subject-Id", "bob"},
	} {
		if w := do(request[0], request[1:]...); w.Code != http.StatusNotFound || seen != nil {
			t.Errorf("%s: status %d, and the server got %v", name, w.Code, seen)
		}
	}
	const web = "sv::web::http"
	ofAnn := do(web, httpcall.UserHeader, "sv::web#ann").Header().Get(catalog.SessionHeader)
	for endUser, status := range map[string]int{"sv::web#ann": http.StatusOK, "sv::web#bob": http.StatusNotFound} {
		if w := do(web, httpcall.UserHeader, endUser, catalog.SessionHeader, ofAnn); w.Code != status {
			t.Errorf("%s gets the status %d in Ann's session", endUser, w.Code)
		}
	}
	if do(bob, "Mcp-Session_id", "session", "Last_event_id", "event"); len(seen) != 1 {
		t.Errorf("the server got %v", seen)
	}
}

func FuzzEventSigner(f *testing.F) {
	f.Add("id: 1\ndata: id: 2\n\nid:3\r\nid\nid:\nid: \nidle: 4\rid:  5\n\nid: cut", uint8(3))
	ids := regexp.MustCompile(`^id: ?((?s:.*))([\r\n])$`)
	f.Fuzz(func(t *testing.T, stream string, size uint8) {
		s := signer{[]byte("key"), "us::ann"}
		want := regexp.MustCompile(`[^\r\n]*[\r\n]`).ReplaceAllStringFunc(stream, func(line string) string {
			m := ids.FindStringSubmatch(line)
			if m == nil || m[1] == "" {
				return line
			}
			return line[:len(line)-len(m[1])-1] + s.sign(eventHeader, m[1]) + m[2]
		})
		var got []byte
		e := &eventSigner{signer: s}
		for piece := range slices.Chunk([]byte(stream), int(size)+1) {
			got = append(got, e.sign(piece)...)
		}
		if string(got) != want {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

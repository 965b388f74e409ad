package catalog

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// scripted is a server of the old revision that answers in an event stream, by method.
type scripted map[string]string

func (s scripted) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var m message
	body, _ := io.ReadAll(r.Body) // it is in memory
	if json.Unmarshal(body, &m) != nil || m.ID == nil {
		w.WriteHeader(http.StatusAccepted)
		return
	}
	outcome := `"error":{"code":-32601,"message":"no such method"}`
	if result, ok := s[m.Method+member[string](m.Params, "cursor")]; ok {
		outcome = `"result":` + result
	}
	w.Header().Set("Content-Type", "text/event-stream")
	w.Header().Set(SessionHeader, "real")
	fmt.Fprintf(w, "id: 0\r\ndata:\r\n\r\nevent: message\r\ndata: {\"jsonrpc\":\"2.0\",\r\ndata: \"id\":%s,%s}\r\n\r\n", m.ID, outcome)
}

const handshake = `{"protocolVersion":"2025-11-25","serverInfo":{"name":"s"},"capabilities":{"logging":{},"prompts":{},"resources":{},"tools":{"listChanged":true}}}`

func read(tb testing.TB) (*Catalog, []error) {
	tb.Helper()
	c, omitted, err := Read(tb.Context(), scripted{
		"initialize":     handshake,
		"tools/list":     `{"tools":[{"name":"a","unknown":12345678901234567890}],"nextCursor":"2"}`,
		"tools/list2":    `{"tools":[{"name":"b"}]}`,
		"prompts/list":   `{"prompts":[{"name":"` + strings.Repeat("x", maxBytes) + `"}]}`,
		"resources/list": `{"resources":[]}`,
	})
	if err == nil {
		c, err = Decode(c.Encode())
	}
	if err != nil {
		tb.Fatal(err)
	}
	return c, omitted
}

func answer(c *Catalog, version, body string) (*httptest.ResponseRecorder, bool) {
	w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, "/", nil)
	r.Header.Set(versionHeader, version)
	return w, c.Answer(w, r, []byte(body), "us::ann")
}

func request(method, params string) string {
	return `{"jsonrpc":"2.0","id":1,"method":"` + method + `","params":` + params + `}`
}

func TestAnswersOnlyWhatItHasStoredWhole(t *testing.T) {
	t.Parallel()
	c, omitted := read(t)
	if len(omitted) != 2 {
		t.Errorf("omitted %v, want the prompts and the templates", omitted)
	}
	for body, want := range map[string]string{
		request("tools/list", "{}"):     `{"tools":[{"name":"a","unknown":12345678901234567890},{"name":"b"}]}`,
		request("resources/list", "{}"): `{"resources":[]}`,
		request("ping", "null"):         `{}`,
		request("initialize", `{"protocolVersion":"2025-06-18"}`): `{"capabilities":{"prompts":{},"resources":{},"tools":{}},` +
			`"protocolVersion":"2025-06-18","serverInfo":{"name":"s"}}`,
		request("tools/list", `{"cursor":"2"}`):   "",
		request("prompts/list", "{}"):             "",
		request("resources/templates/list", "{}"): "",
		request("tools/call", "{}"):               "",
		"[" + request("ping", "{}") + "]":         "",
	} {
		if w, ok := answer(c, legacy, body); ok != (want != "") || ok && w.Body.String() != `{"jsonrpc":"2.0","id":1,"result":`+want+"}" {
			t.Errorf("%s: %v %s", body, ok, w.Body)
		}
	}
	if w, _ := answer(c, modern, request("server/discover", "{}")); w.Code != http.StatusBadRequest {
		t.Errorf("server/discover of an old server: status %d", w.Code)
	}
}

func TestDeferredSessionBelongsOnlyToItsOwner(t *testing.T) {
	t.Parallel()
	id := NewDeferred(initializeParams(), "ann")
	d, ok := ParseDeferred(id)
	if !ok || !d.BelongsTo("ann") || d.BelongsTo("bob") {
		t.Errorf("%s is valid: %t, ann's: %t, bob's: %t", id, ok, d.BelongsTo("ann"), d.BelongsTo("bob"))
	}
	if untagged, _ := ParseDeferred(strings.Replace(id, "-"+d.tag, "", 1)); untagged.BelongsTo("ann") {
		t.Error("an id without a tag has an owner")
	}
}

func TestDeferredSessionHoldsTheClientsParameters(t *testing.T) {
	t.Parallel()
	c, _ := read(t)
	for params, want := range map[string]string{
		`{"capabilities":{"sampling":{}}}`:             `{"sampling":{}}`,
		`{"x":"` + strings.Repeat("x", 100_000) + `"}`: `{}`,
	} {
		w, _ := answer(c, "", request("initialize", params))
		d, ok := ParseDeferred(w.Header().Get(SessionHeader))
		if !ok || string(d.params["capabilities"]) != want {
			t.Fatalf("%v, %s", ok, d.params)
		}
		if id, err := d.Begin(t.Context(), scripted{"initialize": handshake}, http.Header{}); id != "real" || err != nil {
			t.Errorf("%q, %v", id, err)
		}
	}
}

func TestEndlessListIsOmitted(t *testing.T) {
	t.Parallel()
	const page = `{"tools":[],"nextCursor":"2"}`
	c, _, err := Read(t.Context(), scripted{"initialize": handshake, "tools/list": page, "tools/list2": page})
	if err != nil || len(c.Lists) != 0 {
		t.Errorf("%v, %v", c, err)
	}
}

// A connector chooses the document, and a caller the body and the session id.
func FuzzAnswer(f *testing.F) {
	c, _ := read(f)
	f.Add(c.Encode(), legacy, request("initialize", "{}"), NewDeferred(nil, ""))
	f.Add([]byte(`{"initialize":{"capabilities":{"tools":null}},"lists":{"other":[]}}`), "", request("other", "{}"), deferredPrefix)
	f.Add([]byte(`{"discover":{"capabilities":7}}`), modern, "{", "real")
	f.Fuzz(func(t *testing.T, document []byte, version, body, session string) {
		ParseDeferred(session)
		if response, _ := Failure([]byte(body), "code", session); !json.Valid(response) {
			t.Errorf("the error is %q", response)
		}
		c, err := Decode(document)
		if err != nil {
			return
		}
		if w, _ := answer(c, version, body); w.Body.Len() > 0 && !json.Valid(w.Body.Bytes()) {
			t.Errorf("the answer is %q", w.Body)
		}
	})
}

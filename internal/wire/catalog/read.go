package catalog

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"strings"

	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

const (
	metaPrefix        = "io.modelcontextprotocol/"
	methodInitialized = "notifications/initialized"
	codeNoMethod      = -32601
	// maxResponse bounds a response that the connector reads itself.
	maxResponse = 4 << 20
	// maxPages bounds the pages of one list.
	maxPages = 100
)

var clientInfo = map[string]string{"name": "aether-gateway-join", "version": "1"}

func initializeParams() object {
	return object{"protocolVersion": encode(legacy), "capabilities": encode(object{}), "clientInfo": encode(clientInfo)}
}

// Read asks a server for its catalog, in both revisions. server handles requests for the path "/". The
// catalog omits the lists that fail or do not fit into a card; omitted names them, with the reasons.
func Read(ctx context.Context, server http.Handler) (c *Catalog, omitted []error, err error) {
	old := &probe{server: server, header: http.Header{}}
	current := &probe{server: server, header: http.Header{versionHeader: {modern}}}
	c = &Catalog{Lists: map[string][]json.RawMessage{}}
	var oldErr, currentErr error
	c.Initialize, oldErr = old.initialize(ctx, initializeParams())
	c.Sessions = old.header.Get(SessionHeader) != ""
	if c.Sessions {
		defer old.send(ctx, http.MethodDelete, "", nil)
	}
	c.Discover, currentErr = current.call(ctx, "server/discover", nil)
	if !bytes.Contains(c.Discover["supportedVersions"], encode(modern)) {
		c.Discover = nil
	}
	from, handshake := old, c.Initialize
	switch {
	case oldErr != nil && c.Discover == nil:
		return nil, nil, errors.Join(oldErr, currentErr)
	case len(c.Encode()) > maxBytes:
		return nil, nil, fmt.Errorf("the handshake has more than %d bytes", maxBytes)
	case oldErr != nil:
		from, handshake = current, c.Discover
	}
	for _, l := range lists {
		if member[object](handshake, "capabilities")[l.capability] == nil {
			continue
		}
		items, err := from.list(ctx, l)
		c.Lists[l.method] = items
		if err == nil && len(c.Encode()) > maxBytes {
			err = fmt.Errorf("%s: the catalog would have more than %d bytes", l.method, maxBytes)
		}
		if err != nil {
			delete(c.Lists, l.method)
			omitted = append(omitted, err)
		}
	}
	return c, omitted, nil
}

// probe is a minimal client. The library's client decodes results, and would drop what it does not know.
type probe struct {
	server http.Handler
	header http.Header // of each request
	lastID json.RawMessage
}

func (p *probe) initialize(ctx context.Context, params object) (object, error) {
	result, err := p.call(ctx, "initialize", params)
	if err != nil {
		return nil, err
	}
	version := member[string](result, "protocolVersion")
	if version == "" {
		return nil, errors.New("initialize: the result has no protocolVersion")
	}
	p.header.Set(versionHeader, version)
	if r := p.send(ctx, http.MethodPost, methodInitialized, encode(message{Version: "2.0", Method: methodInitialized})); r.status/100 != 2 {
		return nil, fmt.Errorf("%s: HTTP status %d", methodInitialized, r.status)
	}
	return result, nil
}

func (p *probe) list(ctx context.Context, l list) ([]json.RawMessage, error) {
	items, params, size := []json.RawMessage{}, object{}, 0
	for range maxPages {
		page, err := p.call(ctx, l.method, params)
		if err != nil {
			return nil, err
		}
		items = append(items, member[[]json.RawMessage](page, l.field)...)
		if size += len(page[l.field]); size > maxResponse {
			break
		}
		if member[string](page, "nextCursor") == "" {
			return items, nil
		}
		params["cursor"] = page["nextCursor"]
	}
	return nil, fmt.Errorf("%s: the list is too long", l.method)
}

func (p *probe) call(ctx context.Context, method string, params object) (object, error) {
	p.lastID = encode("join-" + rand.Text()) // clients can share a session
	request := message{Version: "2.0", ID: p.lastID, Method: method, Params: object{}}
	maps.Copy(request.Params, params)
	if p.header.Get(versionHeader) == modern {
		request.Params["_meta"] = encode(map[string]any{
			metaPrefix + "protocolVersion": modern, metaPrefix + "clientInfo": clientInfo, metaPrefix + "clientCapabilities": object{},
		})
	}
	r := p.send(ctx, http.MethodPost, method, encode(request))
	if id := r.header.Get(SessionHeader); id != "" && method == "initialize" {
		p.header.Set(SessionHeader, id)
	}
	for _, text := range r.messages() {
		var m message
		var result object
		switch {
		case json.Unmarshal([]byte(text), &m) != nil || m.Method != "":
		case m.Error != nil:
			m.Error.status = r.status
			return nil, fmt.Errorf("%s: %.300w", method, m.Error)
		case bytes.Equal(m.ID, request.ID) && json.Unmarshal(m.Result, &result) == nil && result != nil:
			return result, nil
		}
	}
	if ctx.Err() != nil {
		return nil, fmt.Errorf("%s: %w", method, context.Cause(ctx))
	}
	if r.failure != nil {
		return nil, fmt.Errorf("%s: %w", method, r.failure)
	}
	if r.full {
		return nil, fmt.Errorf("%s: the response has more than %d bytes", method, maxResponse)
	}
	return nil, fmt.Errorf("%s: HTTP status %d without a JSON-RPC response: %.200q", method, r.status, bytes.TrimSpace(r.body.Bytes()))
}

func (p *probe) send(ctx context.Context, verb, method string, body []byte) (w *recorder) {
	w = &recorder{header: http.Header{}, status: http.StatusOK}
	r, err := http.NewRequestWithContext(ctx, verb, "/", bytes.NewReader(body))
	if err != nil {
		panic("catalog: " + err.Error()) // the method and the path are constants
	}
	r.Header = p.header.Clone()
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Accept", "application/json, text/event-stream")
	if method != "" {
		r.Header.Set(methodHeader, method)
		w.onEvent = func(data string) { p.respond(ctx, data) }
	}
	defer func() {
		if cause := recover(); cause != nil && cause != http.ErrAbortHandler { //nolint:errorlint // as net/http compares it
			panic(cause)
		}
	}()
	p.server.ServeHTTP(w, r)
	return w
}

// respond answers an event if that is a request of the server, which would otherwise wait for good.
func (p *probe) respond(ctx context.Context, event string) {
	var request message
	if json.Unmarshal([]byte(event), &request) != nil || request.Method == "" || request.ID == nil {
		return
	}
	response := message{Version: "2.0", ID: request.ID, Result: encode(object{})}
	if request.Method != "ping" {
		response.Result, response.Error = nil, &ResponseError{Code: codeNoMethod, Message: request.Method + ": the host does not support it"}
	}
	p.send(ctx, http.MethodPost, "", encode(response))
}

// recorder keeps a response of at most maxResponse bytes. A write beyond that fails.
type recorder struct {
	header  http.Header
	status  int
	body    bytes.Buffer
	full    bool
	failure *httpcall.Error
	// onEvent gets the data of each event as it arrives. If it is nil, the events are ignored.
	onEvent func(string)
	events  []string
	data    []byte // of the next event
	parsed  int    // the length of the body's complete lines
}

func (r *recorder) Header() http.Header    { return r.header }
func (r *recorder) WriteHeader(status int) { r.status = status }
func (r *recorder) Flush()                 {}
func (r *recorder) Fail(e *httpcall.Error) { r.status, r.failure = e.Status(), e }

func (r *recorder) Write(b []byte) (int, error) {
	if r.body.Len()+len(b) > maxResponse {
		r.full = true
		return 0, errors.New("the response is too large")
	}
	r.body.Write(b)
	for r.streams() {
		line, _, complete := bytes.Cut(r.body.Bytes()[r.parsed:], []byte("\n"))
		if !complete {
			break
		}
		r.parsed += len(line) + 1
		if text, ok := bytes.CutPrefix(line, []byte("data:")); ok {
			r.data = append(r.data, text...)
		} else if len(bytes.TrimSpace(line)) == 0 && r.data != nil && r.onEvent != nil {
			r.events, r.data = append(r.events, string(r.data)), nil
			r.onEvent(r.events[len(r.events)-1])
		}
	}
	return len(b), nil
}

func (r *recorder) streams() bool {
	return strings.HasPrefix(r.header.Get("Content-Type"), "text/event-stream")
}

// messages returns the body, or the data of each event if the body is an event stream.
func (r *recorder) messages() []string {
	if !r.streams() {
		return []string{r.body.String()}
	}
	_, _ = r.Write([]byte("\n\n")) // the last event may lack its end
	return r.events
}

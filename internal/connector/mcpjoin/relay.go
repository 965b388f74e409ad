package mcpjoin

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"mime"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// heartbeat is how often a stream of notifications shows the proxy that it is alive.
const heartbeat = 10 * time.Second

// relay serves MCP's streamable HTTP transport, in both revisions, for a server that has one stream
// of messages. A session's id holds the host's capabilities, so it outlasts the server and the connector.
type relay struct {
	hub   *hub
	seats *seats
	// about is the server's handshake, and stored its catalog. Both are set before the first host calls.
	about  object
	stored *catalog.Catalog
	// closing ends the streams of notifications, which would delay the connector's exit.
	closing context.Context
	close   context.CancelFunc

	mu     sync.Mutex
	parked map[string]*parkedCall
}

func newRelay() *relay {
	r := &relay{hub: newHub(), parked: map[string]*parkedCall{}}
	r.closing, r.close = context.WithCancel(context.Background())
	return r
}

// exchange is one request of a host.
type exchange struct {
	*relay
	http    *http.Request
	out     *stream
	host    host
	request message
}

func (y *relay) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	x := exchange{relay: y, http: r, out: &stream{w: w, long: spoolsOf(r.Context())}}
	id := r.Header.Get(catalog.SessionHeader)
	session, hasSession := catalog.ParseDeferred(id)
	x.host = host{owner: ownerOf(r), caller: r.Header.Get(client.HTTPCallerHeader), person: r.Header.Get(httpcall.UserHeader), approver: r.Header.Get(approverHeader)}
	if y.seats.limit > 0 && isEndUser(x.host.person) {
		x.host.owner = x.host.person // the end users of a service may still share a session's id
	}
	x.host.session = digest(x.host.owner + " " + id)
	_ = json.Unmarshal(session.Capabilities(), &x.host.capabilities) // a host may have none
	settings := y.hub.settings(x.host.session)
	x.host.level = settings.level
	switch {
	case id != "" && (!hasSession || !session.BelongsTo(ownerOf(r)) || settings.ended):
		catalog.NoSession(w)
	case r.Method == http.MethodPost:
		x.post()
	case hasSession && r.Method == http.MethodGet:
		x.listen(r.Context(), filter{Tools: true, Prompts: true, Resources: true})
	case hasSession && r.Method == http.MethodDelete:
		y.hub.change(x.host.session, endSession)
		w.WriteHeader(http.StatusNoContent)
	default:
		w.Header().Set("Allow", "POST")
		catalog.Fail(w, nil, http.StatusMethodNotAllowed, "ERR_INVALID_ARGUMENT", "without a session, the method must be POST")
	}
}

func endSession(s *settings) { *s = settings{ended: true} }

// parse returns the messages of a request's body.
func parse(body []byte) ([]message, *rpcError) {
	if !json.Valid(body) {
		return nil, errorf(codeParse, "the body is not JSON")
	}
	if !bytes.HasPrefix(bytes.TrimSpace(body), []byte("[")) {
		body = slices.Concat([]byte("["), body, []byte("]"))
	}
	var all []message
	if json.Unmarshal(body, &all) != nil || len(all) == 0 || slices.ContainsFunc(all, func(m message) bool {
		validID := m.ID == nil || strings.ContainsAny(string(m.ID[:1]), `"-0123456789`)
		return m.Version != "2.0" || !validID || m.Method == "" && (m.ID == nil || m.Result == nil && m.Error == nil)
	}) {
		return nil, errorf(codeInvalidRequest, "the body is not a JSON-RPC message")
	}
	return all, nil
}

func (x exchange) post() {
	reject := func(status int, e *rpcError) {
		e.Data = encode(map[string]string{"code": "ERR_INVALID_ARGUMENT"})
		x.out.fail(status, message{Error: e})
	}
	body := bodyOf(x.http)
	if body == nil {
		body, _ = io.ReadAll(x.http.Body) // a request of the connector itself
	}
	all, invalid := parse(body)
	mediaType, _, _ := mime.ParseMediaType(x.http.Header.Get("Content-Type"))
	accept := strings.Join(x.http.Header.Values("Accept"), ",")
	switch {
	case mediaType != "application/json":
		reject(http.StatusUnsupportedMediaType, errorf(codeInvalidRequest, "Content-Type must be application/json"))
		return
	case !strings.Contains(accept, "*/*") && (!strings.Contains(accept, "text/event-stream") || !strings.Contains(accept, "application/json")):
		reject(http.StatusBadRequest, errorf(codeInvalidRequest, "Accept must contain application/json and text/event-stream"))
		return
	case invalid != nil:
		reject(http.StatusBadRequest, invalid)
		return
	case len(all) > 1 && x.http.Header.Get(versionHeader) >= "2025-06-18":
		reject(http.StatusBadRequest, errorf(codeInvalidRequest, "this revision has no batches"))
		return
	}
	for _, m := range all {
		if x.host.modern, invalid = checkRevision(x.http.Header, m); invalid != nil {
			x.out.fail(modernStatuses[invalid.Code], message{ID: m.ID, Error: invalid})
			return
		} else if m.Method == "initialize" && len(all) > 1 {
			reject(http.StatusBadRequest, errorf(codeInvalidRequest, "initialize must not be in a batch"))
			return
		}
	}
	var operations sync.WaitGroup
	for _, m := range all {
		x := x
		if x.request = m; m.Method == "" || m.ID == nil {
			x.notice()
		} else {
			operations.Go(x.serve)
		}
	}
	if operations.Wait(); !x.out.begun {
		x.out.w.WriteHeader(http.StatusAccepted)
	}
}

// notice takes a notification or a response.
func (x exchange) notice() {
	switch m := x.request; m.Method {
	case "":
		x.hub.answer(x.host.owner, m)
	case methodCancelled:
		x.hub.cancel(x.host.session, m.Params["requestId"])
	case "notifications/initialized", "notifications/progress":
	default:
		if l := x.seats.current(x.host); l != nil && l.owner != "" && !l.modern {
			l.tell(m)
		}
	}
}

// serve answers a request.
func (x exchange) serve() {
	ctx, done := x.hub.track(x.http.Context(), x.host.session, x.request.ID)
	defer done()
	if x.host.modern {
		meta := x.request.Params.child("_meta")
		x.host.capabilities, x.host.level = meta.child(metaCapabilities), meta.text(metaLevel)
	}
	result, err := x.dispatch(ctx)
	rejected, isRejection := errors.AsType[*rpcError](err)
	switch {
	case ctx.Err() != nil:
		// A host waits for the end of the response, and some reconnect to a stream without one.
		x.out.event(message{ID: x.request.ID, Error: errorf(catalog.CodeServer, "the request was cancelled")})
	case err == nil:
		x.out.event(message{ID: x.request.ID, Result: x.inRevision(result)})
	case !isRejection:
		x.out.event(message{ID: x.request.ID, Error: failure(httpcall.Errorf(httpcall.DialFailed, "the server did not start; the connector's log has the reason"))})
	case x.host.modern && modernStatuses[rejected.Code] != 0:
		x.out.fail(modernStatuses[rejected.Code], message{ID: x.request.ID, Error: rejected})
	default:
		x.out.event(message{ID: x.request.ID, Error: rejected})
	}
}

// dispatch answers what concerns only the host's session, and passes other requests on.
func (x exchange) dispatch(ctx context.Context) (object, error) {
	params := x.request.Params
	switch method := x.request.Method; {
	case method == "initialize":
		x.out.w.Header().Set(catalog.SessionHeader, catalog.NewDeferred(params, ownerOf(x.http)))
		version := params.text("protocolVersion")
		if !slices.Contains(revisions[1:], version) {
			version = legacy
		}
		return x.about.with("protocolVersion", version), nil
	case method == "server/discover" && x.host.modern:
		// The tasks of the legacy revision are not those of the modern one.
		return x.about.without("protocolVersion", "serverInfo").with("supportedVersions", revisions).
			with("capabilities", x.about.child("capabilities").without("tasks")), nil
	case method == "ping":
		return object{}, nil
	case method == "logging/setLevel":
		if !slices.Contains(logLevels, params.text("level")) {
			return nil, errorf(codeInvalidParams, "level must be one of %s", strings.Join(logLevels, ", "))
		}
		x.hub.change(x.host.session, func(s *settings) { s.level = params.text("level") })
		return object{}, nil
	case method == "resources/subscribe", method == "resources/unsubscribe":
		return object{}, x.subscribe(ctx, params.text("uri"), method == "resources/subscribe")
	case method == methodListen && x.host.modern:
		f := offered(x.about, member[filter](params, "notifications"))
		if err := x.watch(ctx, f.URIs...); err != nil {
			return nil, err
		}
		x.listen(ctx, f)
		return object{}.with("_meta", object{metaSubscription: x.request.ID}), nil
	case method == "server/discover", method == methodListen:
		return nil, errorf(codeNoMethod, "%s needs the revision %s", method, modern)
	}
	if x.stored != nil && x.seats.current(x.host) == nil {
		if list := x.stored.List(x.request.Method, params); list != nil {
			return list, nil
		}
	}
	return x.forward(ctx)
}

func (x exchange) subscribe(ctx context.Context, uri string, on bool) (err error) {
	if on {
		if err := x.watch(ctx, uri); err != nil {
			return err
		}
	}
	x.hub.change(x.host.session, func(s *settings) {
		s.watched = slices.DeleteFunc(slices.Clone(s.watched), func(key string) bool { return key == digest(uri) })
		if on && len(s.watched) == maxWatched {
			err = errorf(codeInvalidParams, "a session can subscribe to %d resources", maxWatched)
		} else if on {
			s.watched = append(s.watched, digest(uri))
		}
	})
	return err
}

// watch makes the server report the changes of resources.
func (x exchange) watch(ctx context.Context, uris ...string) error {
	if len(uris) > maxWatched {
		return errorf(codeInvalidParams, "a stream can subscribe to %d resources", maxWatched)
	} else if len(uris) == 0 {
		return nil
	}
	l, release, err := x.seats.acquire(ctx, x.host)
	if err != nil {
		return err
	}
	defer release()
	for _, uri := range uris {
		err = cmp.Or(err, l.watch(ctx, uri))
	}
	return err
}

// listen streams notifications until the host hangs up. It does not keep the server running.
func (x exchange) listen(ctx context.Context, f filter) {
	ctx, end := context.WithCancel(ctx)
	defer end()
	defer context.AfterFunc(x.closing, end)()
	l := &listener{inbox: newInbox(x.host), filter: f, id: x.request.ID, end: end}
	defer x.hub.abandon(l.inbox)
	defer x.hub.listen(l)()
	if l.id != nil {
		x.out.event(message{Method: "notifications/subscriptions/acknowledged", Params: object{}.with("notifications", f).with("_meta", object{metaSubscription: l.id})})
	} else {
		x.out.write([]byte(": open\n\n"))
	}
	for ctx.Err() == nil {
		wait, cancel := context.WithTimeout(ctx, heartbeat)
		d, err := l.take(wait, nil)
		if cancel(); err == nil {
			x.pass(l.inbox, d)
		} else {
			x.out.write([]byte(": keep-alive\n\n"))
		}
	}
}

// pass sends a notification or a request of the server to the host.
func (x exchange) pass(to *inbox, d delivery) {
	if id, from := d.ID, d.from; id != nil {
		d.ID = questionID(from, id)
		x.hub.expect(d.ID, question{to, func(m message) { from.tell(message{ID: id, Result: m.Result, Error: m.Error}) }})
	}
	x.out.event(d.message)
}

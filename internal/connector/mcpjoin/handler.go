package mcpjoin

import (
	"context"
	"crypto/sha256"
	"net/http"
	"strings"
	"sync"

	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

const (
	// maxBody bounds a request, without its spooled strings.
	maxBody = catalog.MaxRequest
	// maxSessions bounds the deferred sessions that have begun. The oldest is forgotten, and begins
	// again with its next request.
	maxSessions = 10_000
)

// handler answers from the catalog while the server is stopped, and passes other requests on.
type handler struct {
	stored *catalog.Catalog
	server *join.Server
	next   http.Handler // starts the server

	mu       sync.Mutex
	sessions fifo.Map[sessionKey, *session]
}

// sessionKey is the hash of an owner and a deferred session's id, so that callers share no session.
type sessionKey [sha256.Size]byte

// session is the server's session for a deferred one.
type session struct {
	mu    sync.Mutex // held during the handshake
	begun bool
	id    string
}

func newHandler(stored *catalog.Catalog, server *join.Server, next http.Handler) http.Handler {
	return &handler{stored: stored, server: server, next: next, sessions: fifo.New[sessionKey, *session](maxSessions)}
}

func (h *handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body := bodyOf(r)
	deferred, isDeferred := catalog.ParseDeferred(r.Header.Get(catalog.SessionHeader))
	if isDeferred && !deferred.BelongsTo(ownerOf(r)) {
		catalog.NoSession(w)
		return
	}
	if !h.server.Running() {
		h.forgetSessions()
		if h.stored.Answer(w, r, body, ownerOf(r)) {
			return
		}
	}
	if isDeferred {
		h.serveDeferred(w, r, body, deferred)
		return
	}
	h.next.ServeHTTP(w, r)
}

func (h *handler) forgetSessions() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.sessions = fifo.New[sessionKey, *session](maxSessions)
}

func (h *handler) session(r *http.Request) *session {
	key := sessionKey(sha256.Sum256([]byte(sessionOwnerOf(r) + " " + r.Header.Get(catalog.SessionHeader))))
	h.mu.Lock()
	defer h.mu.Unlock()
	s, ok := h.sessions.Get(key)
	if !ok {
		s = &session{}
		h.sessions.Put(key, s)
	}
	return s
}

// serveDeferred passes a request on in the server's session. If the server has lost that session, it
// has not run the request, which is then repeated in a new one.
func (h *handler) serveDeferred(w http.ResponseWriter, r *http.Request, body []byte, deferred catalog.Deferred) {
	switch {
	case r.Method == http.MethodGet:
		catalog.RefuseStream(w)
		return
	case catalog.IsInitialized(body):
		w.WriteHeader(http.StatusAccepted)
		return
	}
	// The server must not stop between the handshake and the request.
	release, ok := h.server.AcquireFor(w, r)
	if !ok {
		return
	}
	defer release()
	s := h.session(r)
	for _, mayRepeat := range []bool{r.Method == http.MethodPost, false} {
		id, err := s.begin(r.Context(), func(ctx context.Context) (string, error) { return deferred.Begin(ctx, h.next, identityOf(r)) })
		if err != nil {
			httpcall.Fail(w, httpcall.Errorf(httpcall.DialFailed, "the server did not begin a session: %v", err))
			return
		}
		out := withBody(r, body)
		out.Header.Set(catalog.SessionHeader, id)
		response := &sessionWriter{ResponseWriter: w, deferredID: r.Header.Get(catalog.SessionHeader), mayRepeat: mayRepeat, method: r.Header.Get("Mcp-Method")}
		if h.next.ServeHTTP(response, out); !response.lost {
			return
		}
		s.forget(id)
	}
}

// identityOf returns the headers in which the gateway names a request's caller.
func identityOf(r *http.Request) http.Header {
	identity := http.Header{}
	for name, values := range r.Header {
		if strings.HasPrefix(name, "X-Aether-") && name != approverHeader || strings.HasPrefix(name, "X-Auth-") {
			identity[name] = values
		}
	}
	return identity
}

// begin returns the id of the server's session, after the handshake if that is due.
func (s *session) begin(ctx context.Context, handshake func(context.Context) (string, error)) (_ string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.begun {
		s.id, err = handshake(ctx)
		s.begun = err == nil
	}
	return s.id, err
}

func (s *session) forget(id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.begun = s.begun && s.id != id
}

// sessionWriter hides the server's session from the client.
type sessionWriter struct {
	http.ResponseWriter
	deferredID string
	method     string
	mayRepeat  bool
	lost       bool // the server does not know the session, and its response is discarded
}

func (w *sessionWriter) WriteHeader(status int) {
	// Many servers respond to an unknown session with 400. That has other causes too, so only a harmless request is repeated.
	harmless := w.method == "ping" || w.method == methodListTools
	w.lost = w.mayRepeat && (status == http.StatusNotFound || status == http.StatusBadRequest && harmless)
	if w.lost {
		clear(w.Header())
		return
	}
	if w.Header().Get(catalog.SessionHeader) != "" {
		w.Header().Set(catalog.SessionHeader, w.deferredID)
	}
	w.ResponseWriter.WriteHeader(status)
}

func (w *sessionWriter) Write(p []byte) (int, error) {
	if w.lost {
		return len(p), nil
	}
	return w.ResponseWriter.Write(p)
}

// Unwrap is for [httpcall.Fail].
func (w *sessionWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// FlushError is for [http.ResponseController].
func (w *sessionWriter) FlushError() error {
	if w.lost {
		return nil
	}
	return http.NewResponseController(w.ResponseWriter).Flush()
}

package mcpjoin

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/base/fifo"
)

// maxWatched bounds the resources that one session subscribes to.
const maxWatched = 256

// listChanges maps each notification of a changed list to its capability.
var listChanges = map[string]string{
	"notifications/tools/list_changed": "tools", "notifications/prompts/list_changed": "prompts", "notifications/resources/list_changed": "resources",
}

// filter selects the notifications of a stream.
type filter struct {
	Tools     bool     `json:"toolsListChanged,omitempty"`
	Prompts   bool     `json:"promptsListChanged,omitempty"`
	Resources bool     `json:"resourcesListChanged,omitempty"`
	URIs      []string `json:"resourceSubscriptions,omitempty"`
}

// offered returns the part of a filter that a server's capabilities cover.
func offered(about object, f filter) filter {
	has := func(capability, feature string) bool {
		return member[bool](about.child("capabilities").child(capability), feature)
	}
	f.Tools, f.Prompts = f.Tools && has("tools", "listChanged"), f.Prompts && has("prompts", "listChanged")
	if f.Resources = f.Resources && has("resources", "listChanged"); !has("resources", "subscribe") {
		f.URIs = nil
	}
	return f
}

// listener is a stream of notifications. It outlasts the server's process.
type listener struct {
	*inbox
	filter filter
	id     json.RawMessage // of subscriptions/listen; nil for the stream of a session
	end    context.CancelFunc
}

// settings are what a host has set in its session.
type settings struct {
	level   string
	watched []string // digests of URIs
	ended   bool
}

// question is a request of the server that a host has got.
type question struct {
	to     *inbox
	answer func(message)
}

// hub holds what a relay knows of its hosts. It is safe for concurrent use.
type hub struct {
	mu        sync.Mutex
	sessions  fifo.Map[string, *settings]
	listeners map[*listener]bool
	questions map[string]question
	running   map[*context.CancelFunc]string // each open request's session and id
}

func newHub() *hub {
	return &hub{
		sessions: fifo.New[string, *settings](maxSessions), listeners: map[*listener]bool{},
		questions: map[string]question{}, running: map[*context.CancelFunc]string{},
	}
}

// digest returns a short key for a text of any length.
func digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return base64.RawURLEncoding.EncodeToString(sum[:18])
}

func (h *hub) settings(session string) settings {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.settingsLocked(session)
}

func (h *hub) settingsLocked(session string) settings {
	if s, ok := h.sessions.Get(session); ok {
		return *s
	}
	return settings{}
}

func (h *hub) change(session string, edit func(*settings)) {
	h.mu.Lock()
	defer h.mu.Unlock()
	s, ok := h.sessions.Get(session)
	if !ok {
		s = &settings{}
		h.sessions.Put(session, s)
	}
	edit(s)
	for l := range h.listeners {
		if s.ended && l.host.session == session {
			l.end()
		}
	}
}

// listen adds a listener until stop is called. It replaces the session's earlier stream.
func (h *hub) listen(l *listener) (stop func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for other := range h.listeners {
		if l.id == nil && other.id == nil && other.host.session == l.host.session {
			other.end()
			delete(h.listeners, other)
		}
	}
	h.listeners[l] = true
	return func() {
		h.mu.Lock()
		delete(h.listeners, l)
		h.mu.Unlock()
		l.refuseRest()
	}
}

// broadcast passes a change to the listeners of an owner, or of all if owner is empty.
func (h *hub) broadcast(from *link, owner string, m message, size int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	uri := m.Params.text("uri")
	for l := range h.listeners {
		wanted := map[string]bool{"tools": l.filter.Tools, "prompts": l.filter.Prompts, "resources": l.filter.Resources}[listChanges[m.Method]]
		if m.Method == methodUpdated {
			wanted = slices.Contains(l.filter.URIs, uri) || l.id == nil && slices.Contains(h.settingsLocked(l.host.session).watched, digest(uri))
		}
		if !wanted || owner != "" && owner != l.host.owner {
			continue
		}
		meta := m.Params.child("_meta").without(metaSubscription)
		if l.id != nil {
			meta[metaSubscription] = l.id
		}
		l.put(from, message{Method: m.Method, Params: m.Params.with("_meta", meta)}, max(size, 1))
	}
}

// hasSubscriber reports whether a modern host of an owner listens, or of any if owner is empty.
func (h *hub) hasSubscriber(owner string) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	for l := range h.listeners {
		if l.id != nil && (owner == "" || owner == l.host.owner) {
			return true
		}
	}
	return false
}

// listenerFor returns the stream of one of an owner's sessions that takes a message, or nil.
func (h *hub) listenerFor(owner string, m message) *inbox {
	h.mu.Lock()
	defer h.mu.Unlock()
	for l := range h.listeners {
		now := l.host
		if now.level = h.settingsLocked(now.session).level; l.id == nil && now.owner == owner && now.takes(m) {
			return l.inbox
		}
	}
	return nil
}

// questionID returns the id under which a host gets a request of the server.
func questionID(l *link, id json.RawMessage) json.RawMessage {
	return encode(digest(l.name + string(id)))
}

func (h *hub) expect(id json.RawMessage, q question) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.questions[string(id)] = q
}

// answer passes a host's response on, if its owner was asked.
func (h *hub) answer(owner string, m message) {
	h.mu.Lock()
	q, ok := h.questions[string(m.ID)]
	if ok = ok && q.to.host.owner == owner; ok {
		delete(h.questions, string(m.ID))
	}
	h.mu.Unlock()
	if ok {
		q.answer(m)
	}
}

// withdraw tells a host that the server has cancelled its request.
func (h *hub) withdraw(from *link, m message) {
	id := questionID(from, m.Params["requestId"])
	h.mu.Lock()
	defer h.mu.Unlock()
	if q, ok := h.questions[string(id)]; ok {
		delete(h.questions, string(id))
		q.to.put(from, message{Method: methodCancelled, Params: m.Params.with("requestId", id)}, 0)
	}
}

// abandon fails the questions that a host has not answered.
func (h *hub) abandon(to *inbox) {
	var open []question
	h.mu.Lock()
	for id, q := range h.questions {
		if q.to == to {
			open = append(open, q)
			delete(h.questions, id)
		}
	}
	h.mu.Unlock()
	for _, q := range open {
		q.answer(message{Error: errorf(codeInvalidRequest, "the host did not answer")})
	}
}

// track returns a context that [hub.cancel] ends.
func (h *hub) track(ctx context.Context, session string, id json.RawMessage) (_ context.Context, done func()) {
	ctx, cancel := context.WithCancel(ctx)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.running[&cancel] = session + string(id)
	return ctx, func() {
		cancel()
		h.mu.Lock()
		defer h.mu.Unlock()
		delete(h.running, &cancel)
	}
}

// cancel ends a request. Hosts without a session can use one id twice, and then neither request ends.
func (h *hub) cancel(session string, id json.RawMessage) {
	h.mu.Lock()
	defer h.mu.Unlock()
	var found []context.CancelFunc
	for cancel, key := range h.running {
		if key == session+string(id) {
			found = append(found, *cancel)
		}
	}
	if len(found) == 1 {
		found[0]()
	}
}

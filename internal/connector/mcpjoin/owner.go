package mcpjoin

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"hash"
	"log/slog"
	"mime"
	"net/http"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

const (
	eventHeader = "Last-Event-Id"
	// signingKeyName is where the connectors of an identity keep their signing key, in the
	// gateway's key-value store. keyTimeout bounds the wait for it.
	signingKeyName = "aether.mcp.signing-key"
	keyTimeout     = 10 * time.Second
)

// userPrefix begins the owner who is a user.
const userPrefix = "us::"

// isEndUser reports whether a name has the form sv::web#ann. No address and no user's id contains '#'.
func isEndUser(name string) bool { return strings.Contains(name, "#") }

// ownerKey holds the owner in the context of a request that the connector makes for a call.
type ownerKey struct{}

// ownerOf returns the caller of a request, and the principal for which that acts under a grant.
func ownerOf(r *http.Request) string {
	if owner, ok := r.Context().Value(ownerKey{}).(string); ok {
		return owner
	}
	owner := address.Owner(r.Header.Get(client.HTTPCallerHeader))
	if subject := r.Header.Get("X-Auth-Subject-Id"); subject != "" {
		return fmt.Sprintf("%s for %s %s", owner, r.Header.Get("X-Auth-Subject-Type"), subject)
	}
	return owner
}

// sessionOwnerOf returns the owner of the server's sessions that a request begins. Each end user of a service has her own.
func sessionOwnerOf(r *http.Request) string {
	if person := r.Header.Get(httpcall.UserHeader); isEndUser(person) {
		return fmt.Sprintf("%s as %q", ownerOf(r), person)
	}
	return ownerOf(r)
}

// owners binds a server's session ids and event ids to the caller that got them. The server sees one
// client, so it cannot do that itself. Each id leaves with a signature over the id and its owner, and is
// accepted only with that signature. The connector therefore needs no table of sessions.
type owners struct {
	next  http.Handler
	ready chan struct{} // closed when key is set
	key   []byte
}

// loadKey sets the key that the implementation's connectors share, and stores one if there is none.
// If that fails, it sets a key of this process.
func (o *owners) loadKey(ctx context.Context, keys *client.Keys, log *slog.Logger) {
	defer close(o.ready)
	ctx, cancel := context.WithTimeout(ctx, keyTimeout)
	defer cancel()
	o.key = []byte(rand.Text())
	stored, err := keys.Get(ctx, signingKeyName)
	if err == nil && len(stored) == 0 {
		if _, err = keys.PutNew(ctx, signingKeyName, o.key, 0); err == nil {
			stored, err = keys.Get(ctx, signingKeyName) // another connector may have been first
		}
	}
	if err != nil || len(stored) < len(o.key) {
		log.Warn("no stored signing key; MCP sessions will end with this connector", "key", signingKeyName, "error", err)
		return
	}
	o.key = stored
}

func (o *owners) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	select {
	case <-o.ready:
	case <-r.Context().Done():
		return
	}
	s := signer{o.key, sessionOwnerOf(r)}
	for name := range r.Header {
		// Some servers read an underscore as a hyphen.
		if alias := http.CanonicalHeaderKey(strings.ReplaceAll(name, "_", "-")); alias != name && (alias == catalog.SessionHeader || alias == eventHeader) {
			delete(r.Header, name)
		}
	}
	r.Header.Del("Accept-Encoding") // the connector must read the event ids
	if !s.accept(r.Header, catalog.SessionHeader) || !s.accept(r.Header, eventHeader) {
		catalog.NoSession(w)
		return
	}
	o.next.ServeHTTP(&signingWriter{ResponseWriter: w, signer: s}, r)
}

// signer signs the ids of one owner.
type signer struct {
	key   []byte
	owner string
}

// begin returns the hash for an id that returns in a header.
func (s signer) begin(header string) hash.Hash {
	mac := hmac.New(sha256.New, s.key)
	fmt.Fprintf(mac, "%s %q ", header, s.owner)
	return mac
}

// signature returns the suffix for the id that was written to mac.
func signature(mac hash.Hash) string {
	return "." + base64.RawURLEncoding.EncodeToString(mac.Sum(nil)[:16])
}

func (s signer) sign(header, id string) string {
	mac := s.begin(header)
	mac.Write([]byte(id))
	return id + signature(mac)
}

// accept replaces a signed id in a header by the server's own. It reports false if the owner did not
// get that id.
func (s signer) accept(h http.Header, name string) bool {
	signed := strings.Join(h.Values(name), ",")
	if signed == "" {
		return true
	}
	id := signed[:max(strings.LastIndexByte(signed, '.'), 0)]
	if name == catalog.SessionHeader && isDeferred(signed) {
		id = signed // it never reaches the server, and the handler checks its owner
	} else if !hmac.Equal([]byte(signed), []byte(s.sign(name, id))) {
		return false
	}
	h.Set(name, id)
	return true
}

func isDeferred(id string) bool {
	_, ok := catalog.ParseDeferred(id)
	return ok
}

// signingWriter signs the session id and the event ids of a response.
type signingWriter struct {
	http.ResponseWriter
	signer signer
	begun  bool
	events *eventSigner // nil unless the response is an event stream
}

func (w *signingWriter) begin() {
	if w.begun {
		return
	}
	w.begun = true
	h := w.Header()
	if id := h.Get(catalog.SessionHeader); id != "" && !isDeferred(id) {
		h.Set(catalog.SessionHeader, w.signer.sign(catalog.SessionHeader, id))
	}
	if mediaType, _, _ := mime.ParseMediaType(h.Get("Content-Type")); mediaType == "text/event-stream" {
		h.Del("Content-Length")
		w.events = &eventSigner{signer: w.signer}
	}
}

func (w *signingWriter) WriteHeader(status int) {
	if status >= http.StatusOK {
		w.begin()
	}
	w.ResponseWriter.WriteHeader(status)
}

func (w *signingWriter) Write(p []byte) (int, error) {
	if w.begin(); w.events == nil {
		return w.ResponseWriter.Write(p)
	}
	if _, err := w.ResponseWriter.Write(w.events.sign(p)); err != nil {
		return 0, err
	}
	return len(p), nil
}

// FlushError is for [http.ResponseController].
func (w *signingWriter) FlushError() error {
	w.begin()
	return http.NewResponseController(w.ResponseWriter).Flush()
}

// Unwrap is for [http.ResponseController].
func (w *signingWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// eventSigner signs the ids of an event stream, which arrives in pieces of any size.
type eventSigner struct {
	signer signer
	column int       // of the next byte in its line
	other  bool      // the line is no id
	id     hash.Hash // nil before the first byte of an id
}

// sign returns the next piece, with a signature at the end of each id.
func (e *eventSigner) sign(p []byte) []byte {
	const field = "id:"
	var signed []byte
	done := 0
	for i, c := range p {
		switch {
		case c == '\n' || c == '\r':
			if e.id != nil {
				signed, done = append(append(signed, p[done:i]...), signature(e.id)...), i
			}
			e.column, e.other, e.id = -1, false, nil
		case e.other, e.column == len(field) && c == ' ':
		case e.column < len(field):
			e.other = c != field[e.column]
		default:
			if e.id == nil {
				e.id = e.signer.begin(eventHeader)
			}
			e.id.Write(p[i : i+1])
		}
		e.column++
	}
	if signed == nil {
		return p
	}
	return append(signed, p[done:]...)
}

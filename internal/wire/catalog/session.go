package catalog

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
)

// A server with sessions rejects a request without one, but a stopped server cannot begin one. The
// catalog therefore issues a deferred session, whose id holds the client's initialize parameters. The
// connector begins the real session when a request needs the server.

const (
	deferredPrefix = "deferred."
	// maxDeferredParams bounds the parameters in an id, which travels in a header.
	maxDeferredParams = 2 << 10
)

// NewDeferred returns the id of a new session of an owner, for the parameters of initialize.
func NewDeferred(params map[string]json.RawMessage, owner string) string {
	encoded := encode(params)
	if len(encoded) > maxDeferredParams { // clientInfo can hold icons
		short := initializeParams()
		if capabilities := params["capabilities"]; capabilities != nil {
			short["capabilities"] = capabilities
		}
		encoded = encode(short)
	}
	if len(encoded) > maxDeferredParams {
		encoded = encode(initializeParams())
	}
	return deferredID(rand.Text(), owner, encoded)
}

func deferredID(nonce, owner string, params []byte) string {
	return deferredPrefix + nonce + "-" + ownerTag(nonce, owner) + "." + base64.RawURLEncoding.EncodeToString(params)
}

func ownerTag(nonce, owner string) string {
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(nonce+owner)))
}

// Deferred is a session that the server has not seen yet.
type Deferred struct {
	params     object
	nonce, tag string
}

// Capabilities returns those that the client has declared.
func (d Deferred) Capabilities() json.RawMessage { return d.params["capabilities"] }

// BelongsTo reports whether the session was issued to an owner. A forged id gains nothing, because the
// connector begins a separate session for each owner.
func (d Deferred) BelongsTo(owner string) bool {
	return d.tag == ownerTag(d.nonce, owner)
}

// ParseDeferred reports whether a session id is one that [Catalog.Answer] issues.
func ParseDeferred(id string) (Deferred, bool) {
	rest, ok := strings.CutPrefix(id, deferredPrefix)
	if !ok || len(rest) > 2*maxDeferredParams {
		return Deferred{}, false
	}
	head, text, _ := strings.Cut(rest, ".")
	var d Deferred
	d.nonce, d.tag, _ = strings.Cut(head, "-")
	encoded, err := base64.RawURLEncoding.DecodeString(text)
	ok = err == nil && json.Unmarshal(encoded, &d.params) == nil
	return d, ok
}

// Begin makes the client's handshake with the server, and returns the id of the real session. header
// is added to the requests.
func (d Deferred) Begin(ctx context.Context, server http.Handler, header http.Header) (string, error) {
	p := &probe{server: server, header: header.Clone()}
	_, err := p.initialize(ctx, d.params)
	return p.header.Get(SessionHeader), err
}

// IsInitialized reports whether a request body is the notification that ends the handshake.
func IsInitialized(body []byte) bool {
	var m message
	return json.Unmarshal(body, &m) == nil && m.Method == methodInitialized
}

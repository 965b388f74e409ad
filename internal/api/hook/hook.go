// Package hook turns the signed requests of other systems, such as GitHub and Stripe, into events. It checks a
// request and builds its envelope. Package httpapi reads the body and stores the event.
//
// Package webhook is the other direction: it sends the state of calls out.
//
// A request gets the status 400 if its id is missing, its type does not fit into a subject, or a field of the hook's
// address is missing or invalid. It gets 401 for a wrong signature or time, 403 if a rule denies the send or its host
// is unknown to the gateway, 404 for an unknown hook or workspace, 413 above max_payload, 429 at a quota, and 503 while
// the log is unavailable.
//
// The scheme hmac accepts a signature in hex or base64, and a time in Unix seconds, milliseconds or RFC 3339. The
// manual's hooks for Linear and Sentry have no id, because Linear does not sign its id header, and Sentry changes its
// id with each retry. Linear's has no time either, because a retry may keep the first request's timestamp.
//
// A type with several parts joins them with dots, without the missing ones. If a request has no type, its subject is
// only the hook's name. A hook without an id recognises a retry by its identical body, so a retry with a changed body
// becomes a new event.
package hook

import (
	"errors"
	"net/http"
	"time"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/router/validate"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// Path begins the path of each hook. The hook's name follows.
	Path = "/v1/hooks/"
	// tolerance is how far a signed time may be from the gateway's clock.
	tolerance = 5 * time.Minute
)

// Format says how a sender signs its requests, and where they have their id and their type. Package config checks it.
// A place is the name of a header or a JSON pointer.
type Format struct {
	// Scheme is github, stripe, slack, standard or hmac.
	Scheme string
	// Only hmac has these. Header has the signature. Prefix is signed before the body, with each {NAME} replaced by
	// that header. Time is the place of a signed time, or empty.
	Header, Prefix, Time string
	// ID and Type are lists of places. They replace those of the scheme, unless they are empty.
	ID, Type []string
}

// Hook is one configured endpoint. It is immutable once it has its secrets.
type Hook struct {
	Name string
	// Sender is the bridge br::hook::NAME, to which the access rules apply.
	Sender acl.Principal
	To     topology.HookTarget

	format  Format
	schemes []scheme // one for each secret
}

// New returns a hook that accepts no request until it has a secret.
func New(name string, format Format, to topology.HookTarget) (Hook, error) {
	source, err := address.Parse(topology.HookSource + name)
	return Hook{Name: name, Sender: acl.Principal{Kind: acl.Bridge, Address: source}, To: to, format: format}, err
}

// AddSecret makes the hook accept the signatures of a further secret. The error does not contain the secret.
func (h *Hook) AddSecret(secret string) error {
	s, err := newScheme(h.format, secret)
	if err == nil {
		h.schemes = append(h.schemes, s)
	}
	return err
}

// Verify checks the signature of a request's raw body, and its signed time.
func (h *Hook) Verify(header http.Header, body []byte, now time.Time) *wireerr.Error {
	err := wireerr.New(wireerr.Unauthenticated, "the hook has no secret")
	for _, s := range h.schemes {
		if err = s.verify(header, body, now); err == nil || !errors.Is(err, errMismatch) {
			break
		}
	}
	return err
}

// Handshake returns the response to a verified request with which Slack tests the URL, and nil for any other.
func (h *Hook) Handshake(body []byte) map[string]string {
	if c := (content{payload: body}); h.format.Scheme == "slack" && c.at("/type") == "url_verification" {
		return map[string]string{"challenge": c.at("/challenge")}
	}
	return nil
}

// Event returns the event to store for a verified request. The caller adds the workspace of its address.
func (h *Hook) Event(header http.Header, body []byte) (*envelope.Envelope, *wireerr.Error) {
	c := h.format.contentOf(header, body)
	if rejected := c.checkEncoding(); rejected != nil {
		return nil, rejected
	}
	id, place := h.format.idOf(c)
	if id == "" {
		return nil, h.format.missingID(c, place)
	}
	parts, rejected := h.format.typeOf(c)
	if rejected != nil {
		return nil, rejected
	}
	subject := h.Name
	for _, part := range parts {
		if part != "" {
			subject += "." + part
		}
	}
	if !utf8.ValidString(subject) {
		return nil, wireerr.InvalidField("type", "it is not UTF-8")
	}
	if err := validate.Sizes(&aetherv1.SendMessage{Subject: subject}, 0); err != nil {
		return nil, wireerr.InvalidField("type", "%s", err.Message)
	}
	// A sender may change the body between its retries. With an agent-scoped id, the first one counts.
	return &envelope.Envelope{
		Source: h.Sender.Name(), Type: int32(aetherv1.MessageType_MESSAGE_TYPE_EVENT),
		Payload: c.payload, Subject: subject, MessageID: MessageID(id), AgentScoped: true,
	}, nil
}

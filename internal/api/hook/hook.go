// Package hook turns the signed requests of other systems, such as GitHub and Stripe, into events. It checks a
// request and builds its envelope. Package httpapi reads the body and stores the event.
//
// Package webhook is the other direction: it sends the state of calls out.
package hook

import (
	"crypto/sha256"
	"crypto/subtle"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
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

// Hook is one configured endpoint. It is immutable.
type Hook struct {
	Name string
	// Sender is the bridge br::hook::NAME, to which the access rules apply. To is an event address.
	Sender acl.Principal
	To     address.Address

	scheme scheme
}

// New returns a hook for the scheme github, stripe or standard. The error does not contain the secret.
func New(name, schemeName, secret string, to address.Address) (Hook, error) {
	source, err := address.Parse("br::hook::" + name)
	if err != nil {
		return Hook{}, err
	}
	h := Hook{Name: name, Sender: acl.Principal{Kind: acl.Bridge, Address: source}, To: to}
	h.scheme, err = newScheme(schemeName, secret)
	return h, err
}

// Event checks the signature of a request's raw body, and returns the event to store.
func (h *Hook) Event(header http.Header, body []byte, now time.Time) (*envelope.Envelope, *wireerr.Error) {
	if err := h.scheme.verify(header, body, now); err != nil {
		return nil, err
	}
	d := h.scheme.read(header, body)
	if d.id == "" {
		return nil, wireerr.InvalidField(d.idField, "the request has no id, by which the gateway would recognise a repeat")
	}
	if len(d.id) > validate.MaxMessageID || !utf8.ValidString(d.id) {
		d.id = fmt.Sprintf("%x", sha256.Sum256([]byte(d.id)))
	}
	subject := h.Name
	if d.eventType != "" {
		subject += "." + d.eventType
	}
	if !utf8.ValidString(subject) {
		return nil, wireerr.InvalidField("type", "it is not UTF-8")
	}
	if err := validate.Sizes(&aetherv1.SendMessage{Subject: subject}, 0); err != nil {
		return nil, wireerr.InvalidField("type", "%s", err.Message)
	}
	// A sender may change the body between its retries. With an agent-scoped id, the first one counts.
	return &envelope.Envelope{
		Source: h.Sender.Name(), Workspace: h.To.Workspace(), Type: int32(aetherv1.MessageType_MESSAGE_TYPE_EVENT),
		Payload: d.payload, Subject: subject, MessageID: d.id, AgentScoped: true,
	}, nil
}

// checkSignatures accepts one valid signature among several, which a sender has while it changes its secret.
func checkSignatures(header string, given []string, valid string) *wireerr.Error {
	isValid := func(signature string) bool { return subtle.ConstantTimeCompare([]byte(signature), []byte(valid)) == 1 }
	if slices.ContainsFunc(given, isValid) {
		return nil
	}
	return wireerr.New(wireerr.Unauthenticated, "the header %s has no valid signature of this body", header)
}

// signedTime parses the Unix seconds from a header, and rejects a time that is not current.
func signedTime(header, text string, now time.Time) (time.Time, *wireerr.Error) {
	seconds, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return time.Time{}, wireerr.New(wireerr.Unauthenticated, "the header %s has no time in Unix seconds", header)
	}
	if seconds < now.Add(-tolerance).Unix() || seconds > now.Add(tolerance).Unix() {
		return time.Time{}, wireerr.New(wireerr.Unauthenticated, "the time in the header %s is more than %s from the gateway's clock", header, tolerance)
	}
	return time.Unix(seconds, 0), nil
}

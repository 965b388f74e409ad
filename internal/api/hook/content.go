package hook

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/router/validate"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	githubID = "X-GitHub-Delivery"
	notJSON  = "it cannot be read, because the body is not valid JSON"
)

// escapeIDPart keeps two different lists from giving the same id.
var escapeIDPart = strings.NewReplacer("%", "%25", ":", "%3A")

// content is where a request has its id and its type.
type content struct {
	header  http.Header
	payload []byte
}

// contentOf unwraps the JSON of a body, so that triggers and handlers can read it. Any other body stays as it is.
func (f *Format) contentOf(header http.Header, body []byte) content {
	// GitHub's default content type is a form, whose only field has the JSON. So is that of Slack's interactions.
	if field, isForm := bytes.CutPrefix(body, []byte("payload=")); isForm && (f.Scheme == "github" || f.Scheme == "slack") {
		if decoded, err := url.QueryUnescape(string(field)); err == nil {
			body = []byte(decoded)
		}
	}
	if decoded, err := input.Decode(body); err == nil && !bytes.Equal(decoded, body) && json.Valid(decoded) {
		body = decoded
	}
	return content{header, body}
}

// checkEncoding rejects a body that its sender calls JSON, but that is unreadable because it is no text. Its event
// would have no type, so triggers would skip it while the sender sees a success.
func (c content) checkEncoding() *wireerr.Error {
	mediaType, _, _ := mime.ParseMediaType(c.header.Get("Content-Type"))
	isJSON := mediaType == "application/json" || strings.HasSuffix(mediaType, "+json")
	if !isJSON || c.header.Get("Content-Encoding") != "" {
		return nil
	}
	_, err := input.Decode(c.payload)
	if err == nil || json.Valid(c.payload) {
		return nil
	}
	return wireerr.InvalidField("body", "its media type is JSON, but it is not UTF-8 text; send it as UTF-8")
}

func isPointer(place string) bool { return strings.HasPrefix(place, "/") }

// isUnreadable reports whether a place is in a body that is not valid JSON.
func (c content) isUnreadable(place string) bool { return isPointer(place) && !json.Valid(c.payload) }

// at returns the value of a header, or the text or number at a JSON pointer, or "".
func (c content) at(place string) string {
	if !isPointer(place) {
		return c.header.Get(place)
	}
	value, _ := topology.EventKey(place).Of("", c.payload)
	return value
}

// member returns a text in the payload's object, or "". A name in another case counts only if the exact one is missing.
func (c content) member(name string) (text string) {
	var object map[string]json.RawMessage
	_ = json.Unmarshal(c.payload, &object)
	value := object[name]
	for _, other := range slices.Sorted(maps.Keys(object)) {
		if value == nil && strings.EqualFold(other, name) {
			value = object[other]
		}
	}
	_ = json.Unmarshal(value, &text)
	return text
}

// idOf returns the sender's id of a request. If that is empty, place names where it is missing.
func (f *Format) idOf(c content) (id, place string) {
	switch {
	case len(f.ID) == 1:
		return c.at(f.ID[0]), f.ID[0]
	case len(f.ID) > 1:
		parts := make([]string, len(f.ID))
		for i, place := range f.ID {
			if parts[i] = escapeIDPart.Replace(c.at(place)); parts[i] == "" {
				return "", place
			}
		}
		return strings.Join(parts, ":"), ""
	case f.Scheme == "github":
		return c.at(githubID), githubID
	case f.Scheme == "stripe":
		return c.member("id"), "id"
	case f.Scheme == "standard":
		place = standardPrefix(c.header) + "id"
		return c.at(place), place
	case f.Scheme == "slack":
		id = c.at("/event_id")
	}
	return cmp.Or(id, digest(c.payload)), ""
}

// missingID explains why idOf has found nothing at a place.
func (f *Format) missingID(c content, place string) *wireerr.Error {
	pointer := place
	if f.Scheme == "stripe" && len(f.ID) == 0 {
		pointer = "/" + place
	}
	if c.isUnreadable(pointer) {
		return wireerr.InvalidField(place, notJSON)
	}
	return wireerr.InvalidField(place, "the request has no id, by which the gateway would recognise a repeat")
}

// typeOf returns the segments that follow the hook's name in a subject. Those that the request lacks are empty.
func (f *Format) typeOf(c content) (parts []string, _ *wireerr.Error) {
	if slices.ContainsFunc(f.Type, c.isUnreadable) {
		return nil, wireerr.InvalidField("type", notJSON)
	}
	switch {
	case len(f.Type) > 0:
		for _, place := range f.Type {
			parts = append(parts, c.at(place))
		}
	case f.Scheme == "github":
		parts = []string{c.at("X-GitHub-Event")}
	case f.Scheme == "slack":
		parts = []string{cmp.Or(c.at("/event/type"), c.at("/type"))}
	default: // the body need not be JSON
		parts = []string{c.member("type")}
	}
	return parts, nil
}

// MessageID returns the message id of a sender's id: the id itself if it fits, and otherwise its digest.
func MessageID(id string) string {
	if len(id) > validate.MaxMessageID || !utf8.ValidString(id) {
		return digest([]byte(id))
	}
	return id
}

func digest(data []byte) string { return fmt.Sprintf("%x", sha256.Sum256(data)) }

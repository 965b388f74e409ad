package topology

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
)

// EventKey says where an event has its key: "subject", "subject.N" for the subject's Nth segment, or a JSON
// pointer (RFC 6901) into the payload. The zero value selects nothing.
type EventKey string

var (
	eventKeyForm    = regexp.MustCompile(`^(subject(\.[1-9][0-9]{0,2})?|/([^~]|~[01])*)$`)
	unescapePointer = strings.NewReplacer("~1", "/", "~0", "~")
)

// Valid reports whether the text has one of the three forms.
func (k EventKey) Valid() bool { return eventKeyForm.MatchString(string(k)) }

// Of returns the key of an event, which is empty only for the zero EventKey. k must be zero or valid.
func (k EventKey) Of(subject string, payload []byte) (string, error) {
	if k == "" {
		return "", nil
	}
	if k[0] == '/' {
		return k.inPayload(payload)
	}
	key := subject
	if number, isSegment := strings.CutPrefix(string(k), "subject."); isSegment {
		n, _ := strconv.Atoi(number)
		key = ""
		if segments := strings.Split(subject, "."); n <= len(segments) {
			key = segments[n-1]
		}
	}
	if key == "" {
		return "", fmt.Errorf("the event lacks its key %s: its subject is %q", k, subject)
	}
	return key, nil
}

// EventKeys are the parts of a key, such as a repository and the number of a pull request.
type EventKeys []EventKey

var escapeKeyPart = strings.NewReplacer("%", "%25", ",", "%2C")

// Of returns the key of an event. It joins several parts with commas, and escapes them so that different parts make different keys.
func (keys EventKeys) Of(subject string, payload []byte) (string, error) {
	parts := make([]string, len(keys))
	for i, k := range keys {
		part, err := k.Of(subject, payload)
		if err != nil || len(keys) == 1 {
			return part, err
		}
		parts[i] = escapeKeyPart.Replace(part)
	}
	return strings.Join(parts, ","), nil
}

// inPayload returns a number as it is written, so that a large id keeps all its digits.
func (k EventKey) inPayload(payload []byte) (string, error) {
	if !json.Valid(payload) {
		return "", fmt.Errorf("the event lacks its key %s: its payload is not JSON", k)
	}
	value := json.RawMessage(payload)
	for name := range strings.SplitSeq(string(k[1:]), "/") {
		value = member(value, unescapePointer.Replace(name))
	}
	var text string
	var number json.Number
	if json.Unmarshal(value, &text) != nil && json.Unmarshal(value, &number) == nil {
		text = number.String()
	}
	if text == "" {
		return "", fmt.Errorf("the event lacks its key %s: its payload has no number there, and no text or an empty one", k)
	}
	if !input.IsUnicodeJSON(value) {
		return "", fmt.Errorf("the event's key %s is not valid Unicode", k)
	}
	return text, nil
}

// member returns a member of an object or an element of an array, or nil.
func member(value json.RawMessage, name string) json.RawMessage {
	var object map[string]json.RawMessage
	if json.Unmarshal(value, &object) == nil {
		return object[name]
	}
	var array []json.RawMessage
	index, _ := strconv.Atoi(name)
	if strconv.Itoa(index) != name || json.Unmarshal(value, &array) != nil || index < 0 || index >= len(array) {
		return nil
	}
	return array[index]
}

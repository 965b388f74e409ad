package journal

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf16"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Type is the first part of an operation's id, TYPE:NAME#NUMBER.
type Type string

// The types of operations.
const (
	Step    Type = "step"
	Child   Type = "child"
	Read    Type = "read"
	Cancel  Type = "cancel"
	Reply   Type = "reply"
	Ask     Type = "ask"
	Sleep   Type = "sleep"
	Timeout Type = "timeout"
	Get     Type = "get"
	Put     Type = "put"
	// Callback gets the URL of a callback, and Receive its next body.
	Callback Type = "callback"
	Receive  Type = "receive"
	// Messages reads the messages of the caller, and Send adds one to a child.
	Messages Type = "messages"
	Send     Type = "send"
	// Wait is a question or a sleep of a call without an order. Its name is its WaitSpec.key.
	Wait Type = "wait"
	// race is the decision of [Run.First].
	race Type = "first"
)

func (t Type) isTimer() bool { return t == Sleep || t == Timeout }

// commits reports whether a begin makes all earlier failures final.
func (t Type) commits() bool {
	return t == Step || t == Child || t == Ask || t == Put || t == Reply || t == Send || t == Receive
}

// hasEffect reports whether an operation starts only when the entries before it are stored.
func (t Type) hasEffect() bool {
	return t == Step || t == Child || t == Put || t == Cancel || t == Reply || t == Send
}

// keepsWorker reports whether the call stays on its worker while an operation is performed.
func (t Type) keepsWorker() bool { return t.hasEffect() || t == Get || t == Callback || t == Messages }

// countsInSequence reports whether equal operations never come from different branches.
func (t Type) countsInSequence() bool { return t == Step || t == Read || t == Cancel || t == Reply }

func (t Type) prefix(name string) string { return string(t) + ":" + name }

func typeOf(id string) Type {
	t, _, _ := strings.Cut(id, ":")
	return Type(t)
}

func prefixOf(id string) string { return id[:max(strings.LastIndexByte(id, '#'), 0)] }

func nameOf(id string) string {
	_, name, _ := strings.Cut(prefixOf(id), ":")
	return name
}

// keyNamespace must not change, because open calls would repeat their side effects.
var keyNamespace = uuid.MustParse("5e7c1b0a-8f0d-4c57-9a43-6b1de2a7c934")

// StepKey returns the idempotency key of a step.
func StepKey(seed, name string) string {
	return uuid.NewSHA1(keyNamespace, []byte(seed+"/"+name)).String()
}

// Digest returns a short name for content. It is stored, so it must not change.
func Digest[T string | []byte](parts ...T) string {
	h := sha256.New()
	length := make([]byte, 0, 24)
	for _, part := range parts {
		h.Write(append(strconv.AppendInt(length, int64(len(part)), 10), ' '))
		h.Write([]byte(part))
	}
	return hex.EncodeToString(h.Sum(nil)[:16])
}

// QuestionName returns the name and the label of a question, whose data is empty or JSON. The key may be empty.
func QuestionName(key, text string, q *aetherv1.Question) (name, label string) {
	var data any = ""
	if len(q.GetData()) > 0 {
		decoder := json.NewDecoder(bytes.NewReader(q.GetData()))
		decoder.UseNumber()
		_ = decoder.Decode(&data) // the SDK has encoded it
		label = Digest(asciiJSON(data))
	}
	choices, approvers := append([]string{}, q.GetChoices()...), append([]string{}, q.GetApprovers()...)
	slices.Sort(approvers)
	sum := sha256.Sum256(asciiJSON([]any{text, q.GetMediaType(), data, choices, approvers}))
	name = base64.RawURLEncoding.EncodeToString(sum[:])
	if key != "" {
		name = Digest(key, name)
		label = name
	}
	return name, label
}

// asciiJSON encodes decoded JSON with sorted keys, no spaces and only ASCII.
func asciiJSON(value any) (ascii []byte) {
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(value) // decoded JSON has an encoding
	for _, unit := range utf16.Encode([]rune(strings.TrimSpace(text.String()))) {
		if unit < unicode.MaxASCII {
			ascii = append(ascii, byte(unit))
		} else {
			ascii = fmt.Appendf(ascii, `\u%04x`, unit)
		}
	}
	return ascii
}

// numbers numbers the operations of one run that have the same type and name.
type numbers struct {
	stored map[string]*entry // the begins, by id
	taken  map[string]bool
	lowest map[string]int // by prefix: no lower number is free
}

func newNumbers(stored map[string]*entry) *numbers {
	return &numbers{stored: stored, taken: map[string]bool{}, lowest: map[string]int{}}
}

func idOf(prefix string, number int) string { return prefix + "#" + strconv.Itoa(number) }

// find returns the lowest free number whose stored begin fits, or else the lowest free one. fits may be
// nil. foreign reports that the number has a stored begin that does not fit.
func (ns *numbers) find(prefix string, fits func(*entry) bool) (number int, foreign bool) {
	for ns.taken[idOf(prefix, ns.lowest[prefix])] {
		ns.lowest[prefix]++
	}
	lowest := ns.lowest[prefix]
	if fits == nil {
		return lowest, false
	}
	for n := lowest; ; n++ {
		switch id := idOf(prefix, n); {
		case ns.taken[id]:
		case ns.stored[id] == nil:
			return lowest, n > lowest
		case fits(ns.stored[id]):
			return n, false
		}
	}
}

func (ns *numbers) take(prefix string, fits func(*entry) bool) (id string, number int) {
	number, _ = ns.find(prefix, fits)
	id = idOf(prefix, number)
	ns.taken[id] = true
	return id, number
}

package openai

import (
	"fmt"
	"regexp"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
)

// A client returns nothing of an answer but its text. An answer that asks therefore ends with a marker, which
// is a comment in Markdown. The marker needs no signature: it contains the question's random token, and it
// counts only for the call's owner.

// markerOpening and a colon begin a marker.
const markerOpening = "[//]: # (aether-question"

var markerPattern = regexp.MustCompile(`\n{0,2}` + regexp.QuoteMeta(markerOpening) + `:([\w-]+)/([\w-]+)\)`)

// marker names a question of a call.
type marker struct {
	callID string
	// reply has the question's id and token.
	reply httpapi.Input
}

func markerFor(callID string, question *aetherv1.StoredEvent) string {
	return fmt.Sprintf("\n\n%s:%s/%s)", markerOpening, callID, httpapi.QuestionID(question))
}

// markersAtEnd returns the markers with which a text ends, last one first.
func markersAtEnd(text string) (markers []*marker) {
	for len(markers) < maxMarkers {
		start := strings.LastIndex(text, markerOpening)
		if start < 0 {
			break
		}
		end := strings.TrimSpace(text[start:])
		found := markerPattern.FindStringSubmatch(end)
		if found == nil || found[0] != end {
			break
		}
		reply, ok := httpapi.ParseQuestionID(found[2])
		if !ok || reply.QuestionToken == "" {
			break
		}
		markers, text = append(markers, &marker{callID: found[1], reply: reply}), text[:start]
	}
	return markers
}

// throughLastMarker cuts off what follows a text's last marker, such as a footer that the client has added.
func throughLastMarker(text string) string {
	start := strings.LastIndex(text, markerOpening+":")
	if start < 0 {
		return ""
	}
	return text[:start+strings.IndexByte(text[start:], ')')+1]
}

func withoutMarkers(text string) string {
	if !strings.Contains(text, markerOpening) {
		return text
	}
	return markerPattern.ReplaceAllString(text, "")
}

// markerFilter invalidates the markers in an agent's text, which arrives in pieces. It replaces their colon,
// so that it need hold nothing back.
type markerFilter struct {
	// tail is the end of the earlier pieces.
	tail string
}

func (f *markerFilter) pass(piece string) string {
	joined := strings.ReplaceAll(f.tail+piece, markerOpening+":", markerOpening+" ")
	piece = joined[len(f.tail):]
	f.tail = strings.Clone(joined[max(len(joined)-len(markerOpening), 0):])
	return piece
}

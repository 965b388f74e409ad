package client

import (
	"mime"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// EventKind says who wrote an [AnswerEvent] and what it means.
type EventKind string

// The kinds of events. A later gateway may add others.
const (
	// EventText is the next piece of a text output.
	EventText EventKind = "text"
	// EventData is a whole part of an output, such as JSON, an image or a URL.
	EventData EventKind = "data"
	// EventStatus is a change of the call's status.
	EventStatus EventKind = "status"
	// EventInput is the caller's reply to a question.
	EventInput EventKind = "input"
	// EventReset voids the earlier output, for example at a new attempt. Discard it. The
	// output that remains valid follows again.
	EventReset EventKind = "reset"
)

// AnswerEvent is one stored event of a call.
type AnswerEvent struct {
	// Seq counts from 1, without holes. With [WithLiveOutput] it has holes, and can be 0.
	Seq     uint64
	Attempt int
	Kind    EventKind
	// Text is the next piece of the main output. It is empty for all other events, so a
	// reader can print it without checking Kind.
	Text string
	// Name is the output that the event belongs to; empty for the main output.
	Name, MediaType string
	// Data is the content of a text, data or input event, or the data of a question.
	Data []byte
	// Status and Reason are set for a status event. Reason is the error or the question.
	Status TaskStatus
	Reason string
	Time   time.Time
	// Question is the id of the question that a status event asks; otherwise 0.
	Question uint64
	// OriginSeq is set for output that follows a reset again. It is the Seq at which that
	// output first ended.
	OriginSeq uint64
	// Choices are the replies that a question accepts; empty means any.
	Choices []string
	// By is who replied, for an input event: a user id, or the identity of another principal.
	By string
	// Files are the attachments of an input event, or the file of a data event from [Call.WriteFile],
	// whose Data is then only a placeholder.
	Files []*File
	// DataFile is the file in which Data has travelled, if it exceeds the payload limit.
	DataFile *File
	// QuestionToken is the [Question.Token] of a status event that asks.
	QuestionToken string
	// Held marks the status of a call that waits for a fix of its agent, and then continues. Any later status or
	// output ends the hold.
	Held bool
}

func newEvent(w *aetherv1.StoredEvent) AnswerEvent {
	e := AnswerEvent{
		Seq: w.GetSeq(), Attempt: int(w.GetAttempt()), Kind: EventKind(strings.ToLower(strings.TrimPrefix(w.GetKind().String(), "KIND_"))),
		Name: w.GetName(), MediaType: w.GetMediaType(), Data: w.GetData(), Time: time.UnixMilli(w.GetAtMs()), OriginSeq: w.GetOriginSeq(),
		By: w.GetBy(), QuestionToken: w.GetQuestionToken(), Held: w.GetHeld(),
	}
	switch {
	case e.Kind == EventStatus:
		e.Status, e.Reason, e.Data = statusOf(w.GetStatus()), string(e.Data), nil
		if (e.Status == TaskWaitingInput || w.GetStatus() == aetherv1.TaskStatus_TASK_STATUS_WAITING_AUTHORITY) && !w.GetPaused() {
			q := w.GetQuestion()
			e.Question, e.MediaType, e.Data, e.Choices = e.Seq, q.GetMediaType(), q.GetData(), q.GetChoices()
		}
	case e.Kind == EventText && e.Name == "":
		e.Text = string(e.Data)
	}
	return e
}

// textOf is content as text; empty unless its media type is empty or text/*.
func textOf(mediaType string, data []byte) string {
	if mediaType == "" {
		return string(data)
	}
	if !strings.HasPrefix(strings.ToLower(mediaType), "text/") {
		return ""
	}
	// The SDKs send a string as UTF-8 under any charset. Control bytes show UTF-16 or ISO 2022.
	if !utf8.Valid(data) || slices.ContainsFunc(data, func(b byte) bool { return b <= 8 || b == 0x1b }) {
		_, parameters, _ := mime.ParseMediaType(mediaType)
		if charset, err := htmlindex.Get(parameters["charset"]); err == nil && charset != unicode.UTF8 {
			data, _, _ = transform.Bytes(unicode.BOMOverride(charset.NewDecoder()), data) // it replaces bad bytes
		}
	}
	if !utf8.Valid(data) {
		return ""
	}
	return string(data)
}

func isJSON(mediaType string) bool {
	essence, _, _ := strings.Cut(mediaType, ";")
	return strings.EqualFold(strings.TrimSpace(essence), mediaJSON)
}

// checkContent rejects a request, reply or part that the gateway cannot accept.
func checkContent(mediaType string, data []byte) *Error {
	if mediaType == "" && !utf8.Valid(data) {
		return refused(CodeInvalidArgument, "the text is not valid UTF-8")
	}
	return checkText("the media type", mediaType, maxTaskText)
}

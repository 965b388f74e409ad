package rest

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// endPrefix begins the id of the event "end".
const endPrefix = "end."

// eventID encodes a position. A seq would not do, because live text has none.
func eventID(position *aetherv1.LivePosition) string {
	encoded, _ := proto.Marshal(position) // it has only numbers
	return base64.RawURLEncoding.EncodeToString(encoded)
}

// parseEventID returns the position after an event, and whether that was an "end". "" is the start.
func parseEventID(id string) (position *aetherv1.LivePosition, wasEnd bool, err error) {
	id, wasEnd = strings.CutPrefix(id, endPrefix)
	position = &aetherv1.LivePosition{}
	encoded, err := base64.RawURLEncoding.DecodeString(id)
	if err == nil {
		err = proto.UnmarshalOptions{DiscardUnknown: true}.Unmarshal(encoded, position)
	}
	if err != nil || id != "" && proto.Size(position) == 0 {
		return nil, false, wireerr.InvalidField(lastEventParam.name, "it is not the id of an event")
	}
	return position, wasEnd, nil
}

// wantsEvents reports whether a request accepts events and not JSON. Generated clients list both, and expect JSON.
func wantsEvents(r *http.Request) bool {
	accepted := strings.ToLower(strings.Join(r.Header.Values("Accept"), ","))
	return strings.Contains(accepted, httpapi.EventStreamType) && !strings.Contains(accepted, jsonType)
}

func (r *request) getEvents() error {
	id := r.text(callParam)
	from, wasEnd, err := parseEventID(r.text(lastEventParam))
	if err != nil {
		return err
	}
	if wasEnd {
		unchanged, err := r.caller.EndsAt(r.Context(), id, from)
		if err != nil {
			return err
		}
		if unchanged {
			r.w.WriteHeader(http.StatusNoContent) // an EventSource reconnects until it gets this
			return nil
		}
	}
	var stream *httpapi.EventStream
	for update, err := range r.caller.Stream(r.Context(), id, from) {
		if stream == nil && err != nil {
			return httpapi.InField(err, lastEventParam.name, wireerr.OutOfRange)
		}
		if stream == nil {
			stream = httpapi.NewEventStream(r.w)
			defer stream.Close()
		}
		sendUpdate(stream, update, err)
	}
	return nil
}

// streamAfterChange streams a call that the request has started or resumed.
func (r *request) streamAfterChange(id string, from *aetherv1.LivePosition) {
	stream := httpapi.NewEventStream(r.w)
	defer stream.Close()
	stream.Send("call", eventID(from), map[string]string{"id": id})
	for update, err := range r.caller.Stream(r.Context(), id, from) {
		sendUpdate(stream, update, err)
	}
}

// sendError ends a stream whose call may continue.
func sendError(stream *httpapi.EventStream, err *wireerr.Error) {
	if err.RetryAfter > 0 {
		stream.SendText(fmt.Sprintf("retry: %d\n", err.RetryAfterMillis()))
	}
	stream.Send("error", "", errorOf(err))
}

func sendUpdate(stream *httpapi.EventStream, u httpapi.Update, err error) {
	switch name, data := eventOf(u); {
	case err != nil:
		sendError(stream, wireerr.From(err))
	case u.QueueReason != "":
		stream.Send("queued", "", map[string]string{"queue_reason": u.QueueReason})
	case u.Last:
		stream.Send("end", endPrefix+eventID(u.Position), data)
	case name != "":
		stream.Send(name, eventID(u.Position), data)
	}
}

type textPiece struct {
	Name string `json:"name,omitempty"`
	Text string `json:"text"`
}

// activityEvents has the names of the events that describe the agent's work, by media type.
var activityEvents = map[string]string{
	transcript.ToolCallType: "tool_call", transcript.ToolResultType: "tool_result", transcript.UsageType: "usage", transcript.ReportType: "report",
}

// eventOf returns the server-sent event for an update. The name is empty if there is none.
func eventOf(u httpapi.Update) (name string, data any) {
	switch e := u.Event; e.GetKind() {
	case aetherv1.StoredEvent_KIND_TEXT:
		if e.GetName() != "" {
			return "output", textPiece{Name: e.GetName(), Text: string(e.GetData())}
		}
		return "text", textPiece{Text: string(e.GetData())}
	case aetherv1.StoredEvent_KIND_DATA:
		return dataEventOf(outputOf([]*aetherv1.StoredEvent{e}, u.Links))
	case aetherv1.StoredEvent_KIND_STATUS:
		state := stateOf(e.GetStatus(), e.GetPaused(), string(e.GetData()))
		state.Question, state.Held = questionOf(e), e.GetHeld()
		return "status", state
	case aetherv1.StoredEvent_KIND_INPUT:
		return "reply", messagesOf([]*aetherv1.StoredEvent{e}, u.Links)[0]
	case aetherv1.StoredEvent_KIND_RESET:
		return "reset", struct{}{}
	}
	return "", nil
}

// dataEventOf is eventOf for the output of one data event.
func dataEventOf(out Output) (name string, data any) {
	if len(out.Files) > 0 {
		return "file", out.Files[0]
	}
	if len(out.Data) == 0 || out.Data[0].MediaType == transcript.NoteType {
		return "", nil
	}
	p := out.Data[0]
	if name := activityEvents[p.MediaType]; name != "" && p.JSON != nil {
		return name, p.JSON
	}
	return "data", p
}

package rest

import (
	"cmp"
	"encoding/hex"
	"encoding/json"
	"mime"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// call is a call with its output so far.
type call struct {
	ID        string `json:"id"`
	To        string `json:"to"`
	ContextID string `json:"context_id,omitempty"`
	State
	QueueReason string `json:"queue_reason,omitempty" doc:"Why the call has been queued for some seconds."`
	Output
	Usage     transcript.Usage  `json:"usage" doc:"The sum of the token counts that the agent has reported."`
	Metadata  map[string]string `json:"metadata,omitempty"`
	CreatedAt time.Time         `json:"created_at,omitzero" required:"false"`
	EndedAt   time.Time         `json:"ended_at,omitzero" required:"false"`
}

// State is the status of a call, with its question or its error.
type State struct {
	Status   string    `json:"status" doc:"One of queued, running, waiting_input, waiting_authority, waiting_dependency, hibernated, paused, completed, failed, cancelled and rejected."`
	Held     bool      `json:"held,omitempty" doc:"The call waits for a fix of the agent, and will then continue. Do not repeat the request."`
	Question *question `json:"question,omitempty"`
	Error    *failure  `json:"error,omitempty"`
}

type failure struct {
	Message string `json:"message" doc:"Why the call has failed, or was cancelled or rejected."`
}

type question struct {
	ID        string    `json:"id" doc:"An opaque text for the path of the reply."`
	Text      string    `json:"text"`
	Data      *part     `json:"data,omitempty"`
	Choices   []string  `json:"choices,omitempty" doc:"The only replies that the question accepts."`
	Approvers []string  `json:"approvers,omitempty" doc:"The only users who may reply."`
	AskedAt   time.Time `json:"asked_at"`
}

// Output is the content of a call or of a message.
type Output struct {
	Text    string            `json:"text"`
	Outputs map[string]string `json:"outputs,omitempty" doc:"Further text by name, such as reasoning."`
	Data    []part            `json:"data,omitempty"`
	Files   []storedFile      `json:"files,omitempty"`
}

// part is data with a media type, in the first of its three forms that can hold it.
type part struct {
	Name      string          `json:"name,omitempty"`
	MediaType string          `json:"media_type"`
	JSON      json.RawMessage `json:"json,omitempty"`
	Text      string          `json:"text,omitempty"`
	Base64    []byte          `json:"base64,omitempty"`
}

type storedFile struct {
	Name      string `json:"name"`
	MediaType string `json:"media_type"`
	Size      uint64 `json:"size"`
	SHA256    string `json:"sha256"`
	URL       string `json:"url,omitempty" doc:"A link that needs no credential, and expires after ten minutes."`
}

type message struct {
	Role string `json:"role" enum:"caller,agent"`
	Output
	Question *question `json:"question,omitempty"`
	By       string    `json:"by,omitempty" doc:"Who gave this reply."`
	Note     string    `json:"note,omitempty" doc:"The comment that came with a choice."`
	Unread   bool      `json:"unread,omitempty" doc:"The caller sent this message to the running call, and its handler has not read it."`
}

func queuedCall(id string, to address.Address, contextID string) *call {
	return &call{ID: id, To: to.String(), ContextID: contextID, State: State{Status: "queued"}}
}

func callOf(c *httpapi.Call) *call {
	t := &c.Task
	shown := &call{
		ID: t.ID, To: c.Target.String(), ContextID: t.ContextID, QueueReason: c.QueueReason, Metadata: c.Metadata,
		State: stateOf(taskwire.Status(t.State), t.Paused(), t.Reason), CreatedAt: t.CreatedAt.UTC(), EndedAt: t.EndedAt.UTC(),
	}
	shown.Question, shown.Held = questionOf(c.Question()), t.ShowsHold()
	shown.Output = outputOf(slices.DeleteFunc(transcript.Plain(c.Events), isTurnBoundary), c.Links)
	for _, e := range c.Events {
		shown.Usage.Add(e)
	}
	return shown
}

// isTurnBoundary reports whether a folded event is a question or a reply.
func isTurnBoundary(e *aetherv1.StoredEvent) bool {
	return e.GetKind() == aetherv1.StoredEvent_KIND_STATUS || e.GetKind() == aetherv1.StoredEvent_KIND_INPUT
}

// stateOf returns a state without its question.
func stateOf(status aetherv1.TaskStatus, paused bool, reason string) State {
	s := State{Status: strings.ToLower(strings.TrimPrefix(status.String(), "TASK_STATUS_"))}
	switch status {
	case aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT:
		if paused {
			s.Status = "paused"
		}
	case aetherv1.TaskStatus_TASK_STATUS_FAILED, aetherv1.TaskStatus_TASK_STATUS_CANCELLED, aetherv1.TaskStatus_TASK_STATUS_REJECTED:
		s.Error = &failure{Message: cmp.Or(reason, s.Status)}
	}
	return s
}

// questionOf returns the question of an event, which may be nil. The result is nil if it asks none.
func questionOf(e *aetherv1.StoredEvent) *question {
	if !httpapi.Asks(e) {
		return nil
	}
	details := e.GetQuestion()
	q := &question{
		ID: httpapi.QuestionID(e), Text: string(e.GetData()), Choices: details.GetChoices(), Approvers: details.GetApprovers(),
		AskedAt: time.UnixMilli(e.GetAtMs()).UTC(),
	}
	if len(details.GetData()) > 0 {
		q.Data = new(partOf(&aetherv1.StoredEvent{MediaType: details.GetMediaType(), Data: details.GetData()}))
	}
	return q
}

func partOf(e *aetherv1.StoredEvent) part {
	p, data := part{Name: e.GetName(), MediaType: e.GetMediaType()}, e.GetData()
	essence, _, _ := mime.ParseMediaType(p.MediaType)
	switch readable := utf8.Valid(data); {
	case readable && (essence == jsonType || strings.HasSuffix(essence, "+json")) && json.Valid(data):
		p.JSON = data
	case readable && strings.HasPrefix(essence, "text/"):
		p.Text = string(data)
	default:
		p.Base64 = data
	}
	return p
}

// outputOf joins the content of events. links has the URLs of their files.
func outputOf(events []*aetherv1.StoredEvent, links map[string]string) Output {
	var out Output
	texts := map[string][]byte{}
	for _, e := range events {
		files, hasContent := httpapi.FilesOf(e)
		for _, f := range files {
			out.Files = append(out.Files, storedFile{
				Name: f.GetName(), MediaType: f.GetMediaType(), Size: f.GetSize(), SHA256: hex.EncodeToString(f.GetSha256()), URL: links[f.GetId()],
			})
		}
		switch {
		case !hasContent:
		case e.GetKind() == aetherv1.StoredEvent_KIND_TEXT:
			texts[e.GetName()] = append(texts[e.GetName()], e.GetData()...)
		case e.GetMediaType() == "":
			texts[""] = append(texts[""], e.GetData()...)
		default:
			out.Data = append(out.Data, partOf(e))
		}
	}
	out.Text, out.Outputs = string(texts[""]), map[string]string{}
	delete(texts, "")
	for name, text := range texts {
		out.Outputs[name] = string(text)
	}
	return out
}

// messagesOf returns a message for each request, question and reply among folded events, and for the output between them.
func messagesOf(events []*aetherv1.StoredEvent, links map[string]string) []message {
	var messages []message
	for len(events) > 0 {
		first, count := events[0], 1
		for !isTurnBoundary(first) && count < len(events) && !isTurnBoundary(events[count]) {
			count++
		}
		m := message{Role: "agent", Output: outputOf(events[:count], links), Question: questionOf(first), By: first.GetBy(), Note: first.GetNote()}
		if first.GetKind() == aetherv1.StoredEvent_KIND_INPUT {
			m.Role, m.Unread = "caller", first.GetUnread()
		}
		messages, events = append(messages, m), events[count:]
	}
	return messages
}

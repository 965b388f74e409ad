package transcript

import (
	"encoding/json"
	"slices"

	"github.com/a2aproject/a2a-go/v2/a2a"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// NoteType is the media type of a data event that holds a [Note].
const NoteType = "application/vnd.aether.a2a+json"

// Note is what a connector stores beside the content of a joined server's answer. The content
// itself is ordinary output, which every client can read. One field is set.
type Note struct {
	// Artifact says where the following output belongs.
	Artifact *ArtifactNote `json:"artifact,omitempty"`
	// Status is a status of the server. Message is its whole answer, without a task. Output that
	// follows either repeats its text for other clients.
	Status  *a2a.TaskStatus `json:"status,omitempty"`
	Message *a2a.Message    `json:"message,omitempty"`
	// Metadata is that of the server's task or of a status update. It extends the task's metadata.
	Metadata map[string]any `json:"metadata,omitempty"`
	// Link is the connector's own state.
	Link *Link `json:"link,omitempty"`
	// Withdraw asks the gateway to void the output that [Replaced] names, because the SDKs do not read notes.
	Withdraw bool `json:"withdraw,omitempty"`
}

// ArtifactNote describes output.
type ArtifactNote struct {
	// Header is the artifact without its parts.
	Header a2a.Artifact `json:"header"`
	// Replace discards the artifact's earlier parts.
	Replace bool `json:"replace,omitempty"`
	// LastChunk, if set, is the number of bytes after which the artifact is complete.
	LastChunk *int `json:"lastChunk,omitempty"`
	// Empty marks an update without content. No output follows it.
	Empty bool `json:"empty,omitempty"`
	// Update is the metadata of the update.
	Update map[string]any `json:"update,omitempty"`
	// The attributes of the parts.
	Filename  string         `json:"filename,omitempty"`
	MediaType string         `json:"mediaType,omitempty"`
	Metadata  map[string]any `json:"metadata,omitempty"`
}

// Link connects a call to a task of the server.
type Link struct {
	TaskID    a2a.TaskID `json:"taskId,omitempty"`
	ContextID string     `json:"contextId,omitempty"`
	// Sent counts the caller's messages that may have reached the server. The request is the first.
	Sent int `json:"sent,omitempty"`
	// Offline reports that the next message waits for the server. It tells such a link from a bare mark.
	Offline bool `json:"offline,omitempty"`
	// Mark identifies the note, so that its writer can wait until it is stored.
	Mark string `json:"mark,omitempty"`
}

// ParseNote returns the note of an event, or nil.
func ParseNote(e *aetherv1.StoredEvent) *Note {
	if e.GetKind() != aetherv1.StoredEvent_KIND_DATA || e.GetMediaType() != NoteType {
		return nil
	}
	n := &Note{}
	if json.Unmarshal(e.GetData(), n) != nil {
		return nil
	}
	if n.Status != nil {
		n.Status.Message = withParts(n.Status.Message)
	}
	n.Message = withParts(n.Message)
	return n
}

// withParts removes the null parts of a message. It returns nil if none is left.
func withParts(m *a2a.Message) *a2a.Message {
	if m == nil {
		return nil
	}
	m.Parts = slices.DeleteFunc(m.Parts, func(p *a2a.Part) bool { return p == nil })
	if len(m.Parts) == 0 {
		return nil
	}
	return m
}

// Plain returns events without the notes, the tool and usage events, and the output that a later version of its artifact
// has replaced. It serves readers that do not speak A2A.
func Plain(events []*aetherv1.StoredEvent) []*aetherv1.StoredEvent {
	plain, replaced := make([]*aetherv1.StoredEvent, 0, len(events)), Replaced(events)
	for i, e := range events {
		if !replaced[i] && !isActivity(e) && ParseNote(e) == nil {
			plain = append(plain, e)
		}
	}
	return plain
}

// Replaced returns the indexes of the output that a later version of its artifact has replaced.
func Replaced(events []*aetherv1.StoredEvent) map[int]bool {
	replaced, outputs := map[int]bool{}, map[a2a.ArtifactID][]int{}
	var current *ArtifactNote
	for i, e := range events {
		switch n := ParseNote(e); {
		case isActivity(e):
		case n == nil:
			if kind := e.GetKind(); current != nil && (kind == aetherv1.StoredEvent_KIND_TEXT || kind == aetherv1.StoredEvent_KIND_DATA) {
				outputs[current.Header.ID] = append(outputs[current.Header.ID], i)
			}
		case n.Link == nil:
			if current = n.Artifact; current != nil && current.Replace {
				for _, earlier := range outputs[current.Header.ID] {
					replaced[earlier] = true
				}
				delete(outputs, current.Header.ID)
			}
		}
	}
	return replaced
}

// Withdraws reports whether an event is a note with [Note.Withdraw].
func Withdraws(e *aetherv1.StoredEvent) bool {
	n := ParseNote(e)
	return n != nil && n.Withdraw
}

package a2ajoin

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// journal writes the server's answer to a call, and reads the call's stored events.
type journal struct {
	call *client.Call
	// stored has the call's events from the first one. It is closed when reading fails.
	stored <-chan client.AnswerEvent

	link transcript.Link
	// messages are the caller's messages, from the request on. Those of earlier turns may be empty.
	messages []message
	// reply is the index of the message that answers the last question, or will.
	reply int
	// asked is the link at the last question, until a later one is stored.
	asked transcript.Link
	// written has the output of this attempt.
	written  transcript.Artifacts
	current  []byte         // the note that describes the following output
	status   []byte         // the server's last status, as JSON
	metadata map[string]any // of the last snapshot of the server's task
	replaced bool           // this turn has written a version of an artifact that replaces another
}

func noteOf(e *client.AnswerEvent) *transcript.Note {
	return transcript.ParseNote(wire(e.Kind, e.MediaType, e.Data))
}

func wire(kind client.EventKind, mediaType string, data []byte) *aetherv1.StoredEvent {
	if kind == client.EventText {
		return &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_TEXT, Data: data}
	}
	if kind == client.EventData {
		return &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_DATA, MediaType: mediaType, Data: data}
	}
	return nil
}

// read takes a stored event that is newer than the turn's start.
func (j *journal) read(e *client.AnswerEvent) {
	if e.Kind == client.EventInput {
		j.messages = append(j.messages, messageOf(e.MediaType, e.Data, e.Files, derivedID(j.call.ID, strconv.FormatUint(e.Seq, 10))))
	}
}

// replay takes a stored event of an earlier turn.
func (j *journal) replay(e *client.AnswerEvent) {
	switch n, output := noteOf(e), wire(e.Kind, e.MediaType, e.Data); {
	case e.Kind == client.EventReset:
		j.written.Reset()
	case n != nil:
		if j.written.Note(n); n.Link != nil && *n.Link != (transcript.Link{Mark: n.Link.Mark}) {
			j.link, j.asked = *n.Link, transcript.Link{}
		}
		if n.Status != nil && transcript.Asks(n.Status.State) {
			j.status, _ = json.Marshal(n.Status) // it was decoded from JSON
		}
	case e.Question != 0:
		j.reply, j.asked = len(j.messages), cmp.Or(j.link, j.asked)
	case e.Kind == client.EventStatus && e.Status.Over():
		j.link, j.status = transcript.Link{}, nil // the connector has cancelled the server's task, or may still do so
	case output != nil:
		j.written.Add(output)
	default:
		j.read(e)
	}
}

// store writes a link, and passes the stored events to take until the link is among them.
func (j *journal) store(ctx context.Context, link transcript.Link, take func(*client.AnswerEvent)) error {
	link.Mark = rand.Text()
	if err := j.note(&transcript.Note{Link: &link}); err != nil {
		return err
	}
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case e, open := <-j.stored:
			if !open {
				return errUnreadable
			}
			if n := noteOf(&e); n != nil && n.Link != nil && n.Link.Mark == link.Mark {
				return nil
			}
			take(&e)
		}
	}
}

func (j *journal) note(n *transcript.Note) error {
	data, err := json.Marshal(n)
	if err != nil {
		return err
	}
	if n.Link == nil {
		if a := n.Artifact; bytes.Equal(data, j.current) && a != nil && !a.Replace && a.LastChunk == nil && len(a.Update) == 0 {
			return nil
		}
		j.current = data
		j.written.Note(n)
	}
	return j.write("a message or metadata", transcript.NoteType, data)
}

// write writes a data event. Unlike text, it cannot be split.
func (j *journal) write(what, mediaType string, data []byte) error {
	err := j.call.WriteData("", mediaType, data)
	if client.CodeOf(err) == client.CodePayloadTooLarge {
		return fmt.Errorf("the A2A server sent %s above the gateway's max_payload and its limit for files; it must send smaller parts, or a URL: %w", what, err)
	}
	return err
}

// artifact writes an update. A whole artifact that extends the written one adds only the rest.
func (j *journal) artifact(u *a2a.TaskArtifactUpdateEvent) error {
	if u.Artifact == nil || slices.Contains(u.Artifact.Parts, nil) {
		return fmt.Errorf("%w: an artifact or one of its parts is null", errNonsense)
	}
	header, parts, replace := *u.Artifact, u.Artifact.Parts, !u.Append
	header.Parts = nil
	if replace {
		if rest, extends := j.written.Missing(u.Artifact); extends {
			parts, replace = rest, false
		}
	}
	j.replaced = j.replaced || replace
	// Empty text makes no event.
	parts = slices.DeleteFunc(slices.Clone(parts), func(p *a2a.Part) bool { return p.Content == a2a.Text("") })
	if len(parts) == 0 && (replace || u.LastChunk || len(u.Metadata) > 0) {
		n := &transcript.ArtifactNote{Header: header, Replace: replace, Empty: true, Update: u.Metadata}
		if u.LastChunk {
			n.LastChunk = new(0)
		}
		return j.note(&transcript.Note{Artifact: n})
	}
	for i, p := range parts {
		mediaType, data, err := transcript.Encode(p)
		if err != nil {
			return err
		}
		n := &transcript.ArtifactNote{Header: header, Replace: replace, Filename: p.Filename, MediaType: p.MediaType, Metadata: p.Metadata}
		if i == 0 {
			n.Update = u.Metadata
		}
		if replace = false; u.LastChunk && i == len(parts)-1 {
			n.LastChunk = new(len(data))
		}
		if err := j.note(&transcript.Note{Artifact: n}); err != nil {
			return err
		}
		if err := j.output(mediaType, data); err != nil {
			return err
		}
	}
	return nil
}

// withdrawReplaced leaves callers that do not speak A2A only the last version of each artifact. The gateway stores
// the remaining output again for that, so the connector asks only at the end of a turn.
func (j *journal) withdrawReplaced(ctx context.Context) error {
	if !j.replaced {
		return nil
	}
	if err := j.note(&transcript.Note{Withdraw: true}); err != nil {
		return err
	}
	return j.store(ctx, j.link, j.read) // otherwise the note could travel with the turn's end, which voids nothing
}

func (j *journal) output(mediaType string, data []byte) (err error) {
	if mediaType == "" {
		j.written.Add(wire(client.EventText, "", data))
		_, err = j.call.Write(data)
		return err
	}
	j.written.Add(wire(client.EventData, mediaType, data))
	return j.write("a file or data part", mediaType, data)
}

// repeat writes the text of a final message as output, unless the answer has text already. Clients
// that do not speak A2A read only that.
func (j *journal) repeat(m *a2a.Message) error {
	for _, a := range j.written.List {
		if transcript.Text(&a2a.Message{Parts: a.Parts}) != "" {
			return nil
		}
	}
	_, err := j.call.WriteString(transcript.Text(m))
	return err
}

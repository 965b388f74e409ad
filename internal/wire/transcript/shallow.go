package transcript

import (
	"bytes"
	"encoding/json"

	"github.com/a2aproject/a2a-go/v2/a2a"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/budget"
)

// Decoded JSON can take fifty times its size, and a transcript only passes data and metadata on. It
// therefore decodes the members of an object, as the A2A library expects, and leaves their values encoded.

// requestDepth is the level of a part's data and metadata in a request.
const requestDepth = 5

// Cost returns the memory that folding an event takes, in bytes, without the copies of its data.
func Cost(e *aetherv1.StoredEvent) int64 {
	switch mediaType := e.GetMediaType(); {
	case mediaType == RequestType:
		return budget.JSON(e.GetData(), requestDepth).Overhead
	case mediaType == NoteType:
		return budget.JSON(e.GetData(), budget.AllLevels).Overhead
	case mediaType != "" && essence(mediaType) == jsonType:
		return budget.JSON(e.GetData(), 1).Overhead
	}
	return 0
}

// members is a JSON object with encoded values.
type members map[string]json.RawMessage

func (m members) values() map[string]any {
	if m == nil {
		return nil
	}
	values := make(map[string]any, len(m))
	for name, value := range m {
		values[name] = value
	}
	return values
}

// shallow returns the value of a data part, or nil if data is null or no JSON.
func shallow(data []byte) any {
	data = bytes.TrimSpace(bytes.ToValidUTF8(data, []byte("\uFFFD")))
	var object members
	switch {
	case !json.Valid(data) || string(data) == "null":
		return nil
	case data[0] == '{' && json.Unmarshal(data, &object) == nil:
		return object.values()
	}
	return json.RawMessage(data)
}

// shallowRequest is an [a2a.SendMessageRequest]. Its own fields hide the embedded ones.
type shallowRequest struct {
	a2a.SendMessageRequest
	Metadata members `json:"metadata"`
	Message  *struct {
		a2a.Message
		Metadata members       `json:"metadata"`
		Parts    []shallowPart `json:"parts"`
	} `json:"message"`
}

type shallowPart struct {
	Text      *a2a.Text       `json:"text"`
	Raw       *a2a.Raw        `json:"raw"`
	Data      json.RawMessage `json:"data"`
	URL       a2a.URL         `json:"url"`
	Filename  string          `json:"filename"`
	MediaType string          `json:"mediaType"`
	Metadata  members         `json:"metadata"`
}

// parseRequest returns a stored request, or nil if it is invalid.
func parseRequest(data []byte) *a2a.SendMessageRequest {
	var stored shallowRequest
	if json.Unmarshal(bytes.ToValidUTF8(data, []byte("\uFFFD")), &stored) != nil || stored.Message == nil {
		return nil
	}
	r, m := stored.SendMessageRequest, stored.Message.Message
	r.Message, r.Metadata, m.Metadata = &m, stored.Metadata.values(), stored.Message.Metadata.values()
	for _, p := range stored.Message.Parts {
		content := p.content()
		if content == nil {
			return nil
		}
		m.Parts = append(m.Parts, &a2a.Part{Content: content, Filename: p.Filename, MediaType: p.MediaType, Metadata: p.Metadata.values()})
	}
	return &r
}

// content returns nil unless the part has exactly one kind of content.
func (p *shallowPart) content() a2a.PartContent {
	var all []a2a.PartContent
	if p.Text != nil {
		all = append(all, *p.Text)
	}
	if p.Raw != nil {
		all = append(all, *p.Raw)
	}
	if value := shallow(p.Data); value != nil {
		all = append(all, a2a.Data{Value: value})
	}
	if p.URL != "" {
		all = append(all, p.URL)
	}
	if len(all) != 1 {
		return nil
	}
	return all[0]
}

// sameContent reports whether two parts have the same stored form.
func sameContent(a, b *a2a.Part) bool {
	typeA, dataA, errA := Encode(a)
	typeB, dataB, errB := Encode(b)
	return errA == nil && errB == nil && typeA == typeB && bytes.Equal(dataA, dataB)
}

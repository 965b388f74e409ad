// Package transcript maps between A2A's messages, artifacts and statuses and the stored events of a
// call. The gateway and the connector of a joined server share it. It does no I/O.
package transcript

import (
	"cmp"
	"encoding/json"
	"mime"
	"slices"
	"strings"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/internal/base/media"
)

// The media types with a meaning of their own.
const (
	// RequestType is that of a request or reply that is a whole [a2a.SendMessageRequest].
	RequestType = "application/a2a+json"
	jsonType    = "application/json"
	urlType     = "text/uri-list"
	textType    = "text/plain"
	bytesType   = "application/octet-stream"
)

// essence returns a media type in lower case and without parameters.
func essence(mediaType string) string {
	name, _, _ := mime.ParseMediaType(mediaType)
	return name
}

// MediaType returns the media type of a part's content, without parameters.
func MediaType(p *a2a.Part) string {
	fallback := bytesType
	switch p.Content.(type) {
	case a2a.Text:
		fallback = textType
	case a2a.Data:
		fallback = jsonType
	}
	return cmp.Or(essence(p.MediaType), fallback)
}

// Encode returns the stored form of a part's content. The media type is empty for text.
func Encode(p *a2a.Part) (mediaType string, data []byte, err error) {
	switch content := p.Content.(type) {
	case a2a.Text:
		return "", []byte(content), nil
	case a2a.URL:
		return urlType, []byte(content), nil
	case a2a.Raw:
		if mediaType = MediaType(p); slices.Contains([]string{jsonType, urlType, RequestType, NoteType}, mediaType) {
			mediaType = bytesType // the bytes must not be interpreted
		}
		return media.WithCharset(mediaType, p.MediaType), content, nil
	}
	data, err = json.Marshal(p.Data())
	return jsonType, data, err
}

// decode returns the part for stored content.
func decode(mediaType string, data []byte) *a2a.Part {
	switch name := essence(mediaType); {
	case mediaType == "":
		return a2a.NewTextPart(string(data))
	case name == urlType && len(data) > 0:
		return a2a.NewFileURLPart(a2a.URL(data), "")
	case name == jsonType:
		if value := shallow(data); value != nil {
			return a2a.NewDataPart(value)
		}
	}
	return &a2a.Part{Content: a2a.Raw(append([]byte{}, data...)), MediaType: mediaType}
}

// Text joins the text parts of a message with line breaks. The message may be nil.
func Text(m *a2a.Message) string {
	if m == nil {
		return ""
	}
	var texts []string
	for _, p := range m.Parts {
		if p != nil && p.Text() != "" {
			texts = append(texts, p.Text())
		}
	}
	return strings.Join(texts, "\n")
}

// EncodeRequest returns the payload for a request. Unless whole is set, a message with only text
// becomes text, and one with a single part becomes that part.
func EncodeRequest(r *a2a.SendMessageRequest, whole bool) (mediaType string, data []byte, err error) {
	parts := r.Message.Parts
	switch {
	case whole:
	case !slices.ContainsFunc(parts, func(p *a2a.Part) bool { _, ok := p.Content.(a2a.Text); return !ok }):
		return "", []byte(Text(r.Message)), nil
	case len(parts) == 1:
		return Encode(parts[0])
	}
	stored := a2a.SendMessageRequest{Message: r.Message, Metadata: r.Metadata}
	if r.Config != nil && len(r.Config.AcceptedOutputModes) > 0 {
		stored.Config = &a2a.SendMessageConfig{AcceptedOutputModes: r.Config.AcceptedOutputModes}
	}
	data, err = json.Marshal(stored)
	return RequestType, data, err
}

// DecodeRequest returns the request for any payload. Its message gets the id if it has none.
func DecodeRequest(mediaType string, data []byte, id string) *a2a.SendMessageRequest {
	var r *a2a.SendMessageRequest
	if mediaType == RequestType {
		r = parseRequest(data)
	}
	if r == nil {
		r = &a2a.SendMessageRequest{Message: &a2a.Message{Parts: a2a.ContentParts{decode(mediaType, data)}}}
	}
	r.Message.ID, r.Message.Role = cmp.Or(r.Message.ID, id), a2a.MessageRoleUser
	return r
}

// The keys of a call's metadata that describe its A2A request.
const (
	MessageIDKey = "a2a.message_id"
	// MetadataKey has the message's metadata as JSON, unless the payload is the whole request.
	MetadataKey = "a2a.metadata"
	// ExtensionsKey has the header A2A-Extensions. A further message to a joined server has its own in
	// the metadata of the stored request.
	ExtensionsKey = "a2a.extensions"
)

package a2ajoin

import (
	"context"
	"fmt"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// maxInline bounds the bytes of the attachments in a message. The server gets links to further ones.
const maxInline = 16 << 20

// message is a request or a reply of the caller.
type message struct {
	request *a2a.SendMessageRequest
	files   []*client.File // the attachments that the request lacks
}

func messageOf(mediaType string, data []byte, files []*client.File, id string) message {
	return message{transcript.DecodeRequest(mediaType, data, id), files}
}

// load returns the request with its attachments as file parts.
func (m *message) load(ctx context.Context) (_ *a2a.SendMessageRequest, err error) {
	for room := int64(maxInline); len(m.files) > 0; m.files = m.files[1:] {
		f := m.files[0]
		part := &a2a.Part{Filename: f.Name, MediaType: f.MediaType}
		if f.Size <= room {
			var data []byte
			data, err = f.Bytes(ctx)
			part.Content, room = a2a.Raw(data), room-f.Size
		} else {
			var url string
			url, err = f.Link(ctx)
			part.Content = a2a.URL(url)
		}
		if err != nil {
			return nil, fmt.Errorf("the connector cannot read an attachment: %w", err)
		}
		transcript.AddFile(m.request.Message, part)
	}
	return m.request, nil
}

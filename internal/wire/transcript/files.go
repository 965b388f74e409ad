package transcript

import (
	"bytes"
	"crypto/sha256"
	"slices"

	"github.com/a2aproject/a2a-go/v2/a2a"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Links has the download URLs of files, by id.
type Links map[string]string

// Embeds reports whether content has the bytes of a file itself. An A2A request keeps its file parts in
// the payload while they fit, for the programs that read them there.
func Embeds(mediaType string, data []byte, file *aetherv1.FileRef) bool {
	same := func(data []byte) bool {
		if uint64(len(data)) != file.GetSize() {
			return false
		}
		sum := sha256.Sum256(data)
		return bytes.Equal(sum[:], file.GetSha256())
	}
	if same(data) {
		return true
	}
	return mediaType == RequestType && slices.ContainsFunc(DecodeRequest(mediaType, data, "").Message.Parts, func(p *a2a.Part) bool {
		raw, ok := p.Content.(a2a.Raw)
		return ok && same(raw)
	})
}

// link returns a file as a URL, or as a notice if it was erased.
func (l Links) link(file *aetherv1.FileRef) *a2a.Part {
	if l[file.GetId()] == "" {
		return a2a.NewTextPart("[a deleted file]")
	}
	return &a2a.Part{Content: a2a.URL(l[file.GetId()]), Filename: file.GetName(), MediaType: file.GetMediaType()}
}

// part returns the content of a data event, and its size.
func (l Links) part(e *aetherv1.StoredEvent) (p *a2a.Part, size int) {
	for _, file := range e.GetFiles() {
		if !Embeds("", e.GetData(), file) {
			return l.link(file), int(file.GetSize())
		}
		if !file.GetContent() {
			return &a2a.Part{Content: a2a.Raw(e.GetData()), Filename: file.GetName(), MediaType: file.GetMediaType()}, len(e.GetData())
		}
	}
	return decode(e.GetMediaType(), e.GetData()), len(e.GetData())
}

// message returns an input with links to the files that it does not embed.
func (l Links) message(e *aetherv1.StoredEvent, id string) *a2a.Message {
	m := DecodeRequest(e.GetMediaType(), e.GetData(), id).Message
	for _, file := range e.GetFiles() {
		if !Embeds(e.GetMediaType(), e.GetData(), file) {
			AddFile(m, l.link(file))
		}
	}
	return m
}

// AddFile adds a part to a message, in place of an empty text.
func AddFile(m *a2a.Message, file *a2a.Part) {
	m.Parts = append(slices.DeleteFunc(m.Parts, func(p *a2a.Part) bool { return p.Content == a2a.Text("") }), file)
}

package a2a

import (
	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// attachFiles makes the file parts of a message the attachments of its input. The payload keeps them too,
// unless it is too large and the other parts are text. It then has only that text.
func (x *agentRequest) attachFiles(in *httpapi.Input, m *a2a.Message) {
	var files []httpapi.File
	texts := 0
	for _, p := range m.Parts {
		switch content := p.Content.(type) {
		case a2a.Raw:
			files = append(files, httpapi.File{Name: p.Filename, MediaType: transcript.MediaType(p), Data: content})
		case a2a.Text:
			texts++
		}
	}
	if len(files) == 0 || !x.caller.MayAttach(len(files)) {
		return
	}
	in.Files = files
	if !x.caller.Fits(in.Data) && len(m.Parts) > 1 && texts+len(files) == len(m.Parts) {
		in.MediaType, in.Data = "", []byte(transcript.Text(m))
	}
}

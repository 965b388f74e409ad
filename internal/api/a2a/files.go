package a2a

import (
	"context"
	"slices"
	"strings"

	"github.com/a2aproject/a2a-go/v2/a2a"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/base/media"
	"github.com/aether-gateway/gateway/internal/task/file"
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
			mediaType := media.WithCharset(transcript.MediaType(p), p.MediaType)
			files = append(files, httpapi.File{Name: shortName(p.Filename), MediaType: mediaType, Data: content})
		case a2a.Text:
			texts++
		}
	}
	if len(files) == 0 || !x.caller.MayAttach(len(files)+len(in.Files)) {
		return
	}
	in.Files = append(files, in.Files...)
	if !x.caller.Fits(in.Data) && len(m.Parts) > 1 && texts+len(files) == len(m.Parts) {
		in.MediaType, in.Data = "", []byte(transcript.Text(m))
	}
}

// shortName returns the end of a name that is too long for a file. A2A sets no limit.
func shortName(name string) string {
	return strings.ToValidUTF8(name[max(len(name)-file.MaxName, 0):], "")
}

// takeUploads removes the parts that name uploads from a message, and returns them as attachments.
func takeUploads(m *a2a.Message) (files []httpapi.File) {
	m.Parts = slices.DeleteFunc(m.Parts, func(p *a2a.Part) bool {
		uri, _ := p.Content.(a2a.URL)
		isUpload := strings.HasPrefix(string(uri), httpapi.FileURI)
		if isUpload {
			files = append(files, httpapi.File{URI: string(uri)})
		}
		return isUpload
	})
	if len(m.Parts) == 0 {
		m.Parts = append(m.Parts, a2a.NewTextPart(""))
	}
	return files
}

// sameFiles reports whether an input has the stored attachments. It disregards the files in its payload if
// none are stored, because a stored input may have its files only inside its payload.
func sameFiles(in httpapi.Input, stored []*aetherv1.FileRef) bool {
	if len(stored) == 0 && in.MediaType != "" {
		return !slices.ContainsFunc(in.Files, func(f httpapi.File) bool { return f.URI != "" })
	}
	return slices.EqualFunc(in.Files, stored, func(f httpapi.File, ref *aetherv1.FileRef) bool {
		return f.URI == httpapi.FileURI+ref.GetId() || f.URI == "" && transcript.Embeds("", f.Data, ref)
	})
}

// labelUploads gives each part that names an upload the stored media type, which is the one that the agent gets.
func (x *agentRequest) labelUploads(ctx context.Context, m *a2a.Message) (err error) {
	var ids []string
	var parts []*a2a.Part
	for _, p := range m.Parts {
		uri, _ := p.Content.(a2a.URL)
		if id, isUpload := strings.CutPrefix(string(uri), httpapi.FileURI); isUpload {
			ids, parts = append(ids, id), append(parts, p)
		}
	}
	refs, err := x.caller.UploadRefs(ctx, ids)
	for i, ref := range refs {
		parts[i].MediaType = ref.GetMediaType()
	}
	return err
}

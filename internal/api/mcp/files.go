package mcp

import (
	"cmp"
	"strings"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/base/media"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// fileInput is an attachment of ask.
type fileInput struct {
	Name      string  `json:"name,omitempty"`
	MediaType string  `json:"media_type,omitempty"`
	Data      *string `json:"data,omitempty" jsonschema:"The bytes in base64; about 12 MB for all files."`
	URI       string  `json:"uri,omitempty" jsonschema:"In place of data: the urn:aether:file: URI of an upload to the gateway."`
}

func decodeFiles(inputs []fileInput) (files []httpapi.File, err error) {
	for i, f := range inputs {
		switch {
		case (f.Data == nil) == (f.URI == ""):
			return nil, wireerr.New(wireerr.InvalidArgument, "files[%d] needs either data or uri", i)
		case strings.HasPrefix(f.URI, httpapi.FileURI):
			files = append(files, httpapi.File{URI: f.URI})
			continue
		case f.URI != "":
			return nil, wireerr.New(wireerr.InvalidArgument, "files[%d].uri must come from an upload to %sWORKSPACE/NAME; the gateway fetches no URL", i, httpapi.UploadPath)
		}
		data, err := media.DecodeBase64(*f.Data)
		if err != nil {
			return nil, wireerr.New(wireerr.InvalidArgument, "files[%d].data is not base64", i)
		}
		files = append(files, httpapi.File{Name: f.Name, MediaType: cmp.Or(f.MediaType, "application/octet-stream"), Data: data})
	}
	return files, nil
}

// fileView is a file of a task's output.
type fileView struct {
	Name      string `json:"name"`
	MediaType string `json:"media_type"`
	Size      int64  `json:"size"`
	URL       string `json:"url" jsonschema:"A download link for ten minutes; get_task gives a new one."`
}

// addFiles sets the view's files, and returns them as content. It also returns the events that remain
// for the text of the result.
func (v *taskView) addFiles(events []*aetherv1.StoredEvent, links transcript.Links) (rest []*aetherv1.StoredEvent, content []sdk.Content) {
	for _, e := range events {
		if e.GetKind() != aetherv1.StoredEvent_KIND_DATA || len(e.GetFiles()) == 0 || links[e.GetFiles()[0].GetId()] == "" {
			rest = append(rest, e)
			continue
		}
		ref := e.GetFiles()[0]
		f := fileView{cmp.Or(ref.GetName(), e.GetName(), "file"), ref.GetMediaType(), int64(ref.GetSize()), links[ref.GetId()]}
		v.Files = append(v.Files, f)
		switch inline := transcript.Embeds("", e.GetData(), ref); {
		case inline && !readable(e):
			content = append(content, v.binaryPart(e))
		case inline && f.Size <= maxOutput:
			rest = append(rest, &aetherv1.StoredEvent{Kind: e.GetKind(), Name: f.Name, MediaType: f.MediaType, Data: e.GetData()})
		default:
			content = append(content, &sdk.ResourceLink{URI: f.URL, Name: f.Name, MIMEType: f.MediaType, Size: &f.Size})
		}
	}
	return rest, content
}

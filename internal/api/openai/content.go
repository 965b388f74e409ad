package openai

import (
	"cmp"
	"encoding/json"
	"errors"
	"strings"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/base/media"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// contentPart is a part of a message. Its type says which member is set.
type contentPart struct {
	Type     string `json:"type"`
	Text     string `json:"text"`
	ImageURL struct {
		URL string `json:"url"`
	} `json:"image_url"`
	File struct {
		Name string `json:"filename"`
		Data string `json:"file_data"`
	} `json:"file"`
	InputAudio struct {
		Format string `json:"format"`
		Data   string `json:"data"`
	} `json:"input_audio"`
}

// partsOf decodes the content of a message, which is a text, a list of parts, or missing.
func partsOf(field string, content json.RawMessage) (parts []contentPart, err error) {
	switch {
	case len(content) == 0:
	case content[0] == '"':
		parts = []contentPart{{Type: "text"}}
		err = json.Unmarshal(content, &parts[0].Text)
	default:
		err = json.Unmarshal(content, &parts)
	}
	if err != nil {
		return nil, wireerr.InvalidField(field, "it must be a text or a list of content parts")
	}
	return parts, nil
}

// earlierText returns an earlier message as text. Its files are not stored again with each later call.
func earlierText(parts []contentPart) string {
	var texts []string
	for i := range parts {
		switch parts[i].Type {
		case "text":
			texts = append(texts, parts[i].Text)
		case "image_url", "file", "input_audio":
			texts = append(texts, "[an attachment that is no longer available]")
		}
	}
	return strings.Join(texts, "\n")
}

// attachment returns the file of a part that is no text.
func (p *contentPart) attachment(field string) (f httpapi.File, err error) {
	var source string
	switch p.Type {
	case "image_url":
		field, f.Name, source = field+".image_url.url", "image", p.ImageURL.URL
	case "file":
		field, f.Name, source = field+".file.file_data", cmp.Or(p.File.Name, "file"), p.File.Data
	case "input_audio":
		field, f.Name, source = field+".input_audio.data", "audio."+p.InputAudio.Format, p.InputAudio.Data
	default:
		return f, wireerr.InvalidField(field+".type", "%.32q is unknown", p.Type)
	}
	switch {
	case media.IsDataURL(source):
		f.MediaType, f.Data, err = media.DecodeDataURL(source)
	case source == "" || p.Type == "image_url":
		err = errors.New("it must be a data: URL; the gateway fetches nothing")
	default:
		f.Data, err = media.DecodeBase64(source)
	}
	if err != nil {
		return f, wireerr.InvalidField(field, "%v", err)
	}
	f.MediaType = cmp.Or(f.MediaType, media.TypeByName(f.Name))
	return f, nil
}

package a2a

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"net/http"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/internal/base/media"
)

// decodeDataURLs replaces each data: URL of a message with its bytes.
func decodeDataURLs(m *a2a.Message) error {
	for i, p := range m.Parts {
		uri, _ := p.Content.(a2a.URL)
		if !media.IsDataURL(string(uri)) {
			continue
		}
		mediaType, data, err := media.DecodeDataURL(string(uri))
		if err != nil {
			return invalid("the data: URL of parts[%d] is malformed: %v", i, err)
		}
		p.Content, p.MediaType = a2a.Raw(data), cmp.Or(mediaType, p.MediaType, "text/plain")
	}
	return nil
}

// acceptAnyBase64 converts the files of a request to padded standard base64, the only form that the
// library reads. A2A's JSON mapping also allows the URL-safe alphabet, and needs no padding.
func acceptAnyBase64(r *http.Request, isREST, isLegacy bool) {
	path := []string{"params", "message", "parts", eachItem, "raw"}
	switch {
	case isREST:
		path = path[1:]
	case isLegacy:
		path = []string{"params", "message", "parts", eachItem, "file", "bytes"}
	}
	if r.ContentLength == 0 {
		return
	}
	body, _ := io.ReadAll(r.Body) // the frontend has read it into memory
	if mayHaveOtherBase64(body, path[len(path)-1]) {
		body = standardise(body, path, func(text string) (any, error) { return media.DecodeBase64(text) })
	}
	r.Body = &unread{body}
}

// eachItem stands for the items of an array in a path.
const eachItem = "[]"

// mayHaveOtherBase64 saves the usual request a second decoding.
func mayHaveOtherBase64(body []byte, member string) bool {
	quote, name := []byte(`"`), []byte(`"`+member+`"`)
	for {
		_, rest, found := bytes.Cut(body, name)
		if !found {
			return false
		}
		_, value, _ := bytes.Cut(rest, quote)
		value, _, _ = bytes.Cut(value, quote)
		if len(value)%4 != 0 || bytes.ContainsAny(value, `-_\`) {
			return true
		}
		body = rest
	}
}

// standardise converts the strings at a path. It leaves malformed values for the library to report.
func standardise(value json.RawMessage, path []string, convert func(string) (any, error)) json.RawMessage {
	var converted any
	switch {
	case len(path) == 0:
		text := decoded[string](value)
		data, err := convert(text)
		if err != nil || text == "" {
			return value
		}
		converted = data
	case path[0] == eachItem:
		items := decoded[[]json.RawMessage](value)
		if items == nil {
			return value
		}
		for i := range items {
			items[i] = standardise(items[i], path[1:], convert)
		}
		converted = items
	default:
		members := decoded[map[string]json.RawMessage](value)
		if members[path[0]] == nil {
			return value
		}
		members[path[0]] = standardise(members[path[0]], path[1:], convert)
		converted = members
	}
	var encoded bytes.Buffer
	encoder := json.NewEncoder(&encoded)
	encoder.SetEscapeHTML(false)  // escapes could multiply the size
	_ = encoder.Encode(converted) // decoded JSON always encodes
	return encoded.Bytes()
}

// decoded returns the zero value for JSON of another type.
func decoded[T any](value json.RawMessage) (result T) {
	_ = json.Unmarshal(value, &result)
	return result
}

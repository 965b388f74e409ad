// Package media reads the media types and the text encodings of attachments. It never looks at their content.
package media

import (
	"cmp"
	"encoding/base64"
	"errors"
	"mime"
	"net/url"
	"path"
	"strings"
)

// Bytes is the media type of unknown content.
const Bytes = "application/octet-stream"

// TypeByName returns the media type for a file's extension. It has no charset, which a name cannot tell.
func TypeByName(name string) string {
	essence, _, _ := strings.Cut(mime.TypeByExtension(path.Ext(name)), ";")
	return cmp.Or(essence, Bytes)
}

// WithCharset adds the charset of a declared media type, if it has one, to a type without parameters.
func WithCharset(essence, declared string) string {
	_, parameters, _ := mime.ParseMediaType(declared)
	if parameters["charset"] == "" {
		return essence
	}
	return cmp.Or(mime.FormatMediaType(essence, map[string]string{"charset": parameters["charset"]}), essence)
}

// DecodeBase64 accepts the standard and the URL-safe alphabet, with or without padding and line breaks.
func DecodeBase64(text string) ([]byte, error) {
	text = strings.TrimRight(text, "=\r\n")
	if strings.ContainsAny(text, "-_") {
		return base64.RawURLEncoding.DecodeString(text)
	}
	return base64.RawStdEncoding.DecodeString(text)
}

const dataScheme = "data:"

// IsDataURL reports whether a URL has the scheme of RFC 2397.
func IsDataURL(text string) bool {
	return len(text) >= len(dataScheme) && strings.EqualFold(text[:len(dataScheme)], dataScheme)
}

// DecodeDataURL returns the content of a data: URL. The media type is empty if the URL has none.
func DecodeDataURL(text string) (mediaType string, data []byte, err error) {
	head, body, found := strings.Cut(text, ",")
	if !found || !IsDataURL(head) {
		return "", nil, errors.New("its form is not data:TYPE;base64,CONTENT")
	}
	body, err = url.PathUnescape(body)
	if err != nil {
		return "", nil, err
	}
	mediaType, isBase64 := strings.CutSuffix(strings.ToLower(head[len(dataScheme):]), ";base64")
	if strings.HasPrefix(mediaType, ";") {
		mediaType = "text/plain" + mediaType
	}
	if !isBase64 {
		return mediaType, []byte(body), nil
	}
	data, err = DecodeBase64(body)
	return mediaType, data, err
}

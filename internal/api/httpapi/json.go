package httpapi

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"
	"mime"
	"net/http"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// ServeJSON is [Frontend.Serve] for a workspace that is not checked yet, and a handler that either responds
// or returns an error.
func (f *Frontend) ServeJSON(w http.ResponseWriter, r *http.Request, route Route, handle func(http.ResponseWriter, *http.Request) error) {
	if err := address.ValidWorkspace(route.Workspace); err != nil {
		f.rejectUnread(w, r, route, wireerr.InvalidField("workspace", "%v", err))
		return
	}
	f.Serve(w, r, route, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		err := handle(w, r)
		if err != nil {
			f.Reject(w, r, route, err)
		}
	}))
}

// InField returns a copy of an error that names a field as its cause, if it has one of the codes and names
// none yet. It returns any other error, or nil, unchanged.
func InField(err error, field string, codes ...wireerr.Code) error {
	e := wireerr.From(err)
	if e == nil || !slices.Contains(codes, e.Code) || e.Field() != "" {
		return err
	}
	return e.WithField(field)
}

// CheckName rejects an id, a key or a title that cannot be stored.
func CheckName(field, name string) error {
	if len(name) > machine.MaxText || !utf8.ValidString(name) || strings.ContainsRune(name, 0) {
		return wireerr.InvalidField(field, "it must be UTF-8 of at most %d bytes, without NUL", machine.MaxText)
	}
	return nil
}

// ReadJSON decodes the body of an admitted request into a value, and returns the body.
func ReadJSON(r *http.Request, into any) ([]byte, error) {
	if essence, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type")); essence != "application/json" {
		return nil, wireerr.InvalidField("Content-Type", "it must be application/json, not %.64q", essence)
	}
	body := make([]byte, r.ContentLength)
	_, _ = io.ReadFull(r.Body, body) // it is in memory
	if !utf8.Valid(body) {
		return nil, wireerr.InvalidField("body", "it is not valid UTF-8")
	}
	return body, DecodeJSON(body, into)
}

// DecodeJSON is [json.Unmarshal] for a body, with an error for the client.
func DecodeJSON(body []byte, into any) error {
	err := json.Unmarshal(body, into)
	if mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return wireerr.InvalidField(cmp.Or(mismatch.Field, "body"), "unexpected %.64s", mismatch.Value)
	}
	if err != nil {
		return wireerr.InvalidField("body", "it is not valid JSON: %v", err)
	}
	return nil
}

// WriteJSON writes a whole response.
func WriteJSON(w http.ResponseWriter, status int, body any) {
	setContentType(w.Header(), "application/json")
	w.WriteHeader(status)
	_ = encodeJSON(w, body) // the client may have left
}

func setContentType(h http.Header, mediaType string) {
	h.Set("Content-Type", mediaType)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Cache-Control", "no-store")
}

// encodeJSON writes a value as one line.
func encodeJSON(w io.Writer, value any) error {
	encoder := json.NewEncoder(w)
	encoder.SetEscapeHTML(false) // escapes could multiply the size
	return encoder.Encode(value)
}

// Digest returns a hash of decoded parts of a request.
func Digest(parts ...any) string {
	sum := sha256.New()
	_ = encodeJSON(sum, parts) // what was decoded always encodes
	return hex.EncodeToString(sum.Sum(nil))
}

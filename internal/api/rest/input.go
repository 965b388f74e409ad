package rest

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/validation"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/base/media"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// values returns all that a request gives for a parameter.
func (r *request) values(p parameter) []string {
	switch p.in {
	case "path":
		return []string{r.PathValue(p.name)}
	case "header":
		return r.Header.Values(p.name)
	}
	return r.URL.Query()[p.name]
}

// text returns the value of a parameter, or "".
func (r *request) text(p parameter) string { return strings.Join(r.values(p), "") }

// number returns the value of a parameter, or 0.
func (r *request) number(p parameter) int {
	n, _ := strconv.Atoi(r.text(p)) // checkParameters has checked it
	return n
}

// checkParameters rejects an invalid or repeated parameter, and an unknown one in the query.
func (r *request) checkParameters(parameters []parameter) error {
	query, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return wireerr.InvalidField("query", "%v", err)
	}
	for name := range query {
		if !slices.ContainsFunc(parameters, func(p parameter) bool { return p.in == "query" && p.name == name }) {
			return wireerr.InvalidField(name, "the route has no such parameter")
		}
	}
	for _, p := range parameters {
		if err := p.check(r.values(p)); err != nil {
			return err
		}
	}
	return nil
}

func (p parameter) check(values []string) error {
	switch {
	case len(values) == 0:
		return nil
	case len(values) > 1:
		return wireerr.InvalidField(p.name, "it is repeated")
	case p == tokenParam: // its list checks it
		return nil
	case p.name == httpapi.KeyHeader:
		return httpapi.CheckKey(values)
	case p.maximum == 0:
		return httpapi.CheckName(p.name, values[0])
	}
	n, err := strconv.Atoi(values[0])
	if err != nil || n < p.minimum || n > p.maximum {
		return wireerr.InvalidField(p.name, "it must be a whole number from %d to %d", p.minimum, p.maximum)
	}
	return nil
}

// decode checks a request's body against the schema of a type from [newRegistry], and returns it.
// It ignores the members that only a response has, so that a client can send a response back.
func decode[T any](r *request, readOnly ...string) (body T, err error) {
	var generic any
	encoded, err := httpapi.ReadJSON(r.Request, &generic)
	if err != nil {
		return body, err
	}
	members, _ := generic.(map[string]any)
	for _, name := range readOnly {
		delete(members, name)
	}
	var result huma.ValidateResult
	huma.Validate(bodySchemas(), schemaOf(bodySchemas(), body), huma.NewPathBuffer(nil, 0), huma.ModeWriteToServer, generic, &result)
	if len(result.Errors) > 0 {
		return body, violation(result.Errors[0])
	}
	err = httpapi.DecodeJSON(encoded, &body)
	return body, err
}

// violation returns the error for a part of a body that does not match its schema.
func violation(err error) error {
	detail, ok := errors.AsType[*huma.ErrorDetail](err)
	if !ok {
		return wireerr.InvalidField("body", "%v", err)
	}
	// The library locates a missing member at its object.
	var missing string
	_, _ = fmt.Sscanf(detail.Message, validation.MsgExpectedRequiredProperty, &missing)
	if missing != "" {
		return wireerr.InvalidField(strings.TrimPrefix(detail.Location+"."+missing, "."), "it is required")
	}
	return wireerr.InvalidField(cmp.Or(detail.Location, "body"), "%s", detail.Message)
}

// Content is what a caller says, in a new call or in a reply.
type Content struct {
	Text  *string         `json:"text,omitempty" doc:"Plain text. Set text or data, unless there are files."`
	Data  json.RawMessage `json:"data,omitempty" doc:"Any JSON value but null."`
	Files []attachment    `json:"files,omitempty" maxItems:"32"`
}

type attachment struct {
	URI       string  `json:"uri,omitempty" doc:"The uri from PUT /files/ws/{workspace}/{name}, in place of the other members."`
	Name      string  `json:"name,omitempty" maxLength:"256"`
	MediaType string  `json:"media_type,omitempty" maxLength:"256" doc:"The default follows from the name."`
	Base64    *string `json:"base64,omitempty" doc:"The bytes of the file."`
}

// inputOf checks and converts content.
func (r *request) inputOf(c Content) (in httpapi.Input, err error) {
	switch hasData := len(c.Data) > 0 && string(c.Data) != "null"; {
	case c.Text != nil && hasData:
		return in, wireerr.InvalidField("data", "set either text or data")
	case c.Text != nil:
		in.Data = []byte(*c.Text)
	case hasData:
		in.MediaType, in.Data = jsonType, c.Data
	case len(c.Files) == 0:
		return in, wireerr.InvalidField("text", "set text, data or files")
	}
	for i, a := range c.Files {
		attached, err := r.fileOf(fmt.Sprintf("files[%d]", i), a)
		if err != nil {
			return in, err
		}
		in.Files = append(in.Files, attached)
	}
	return in, nil
}

func (r *request) fileOf(field string, a attachment) (httpapi.File, error) {
	f := httpapi.File{URI: a.URI, Name: a.Name, MediaType: cmp.Or(a.MediaType, media.TypeByName(a.Name))}
	id, isUpload := strings.CutPrefix(a.URI, httpapi.FileURI)
	switch {
	case a.URI == "" && a.Base64 == nil, a.URI != "" && a != attachment{URI: a.URI}:
		return f, wireerr.InvalidField(field, "set either base64, or nothing but uri")
	case isUpload:
		_, err := r.caller.UploadRefs(r.Context(), []string{id})
		return f, httpapi.InField(err, field+".uri", wireerr.PermissionDenied, wireerr.InvalidArgument)
	case a.URI != "":
		return f, wireerr.InvalidField(field+".uri", "it must be that of an upload to %s%s/NAME; the gateway fetches no URL", httpapi.UploadPath, r.caller.Workspace())
	}
	var err error
	f.Data, err = media.DecodeBase64(*a.Base64)
	if err != nil {
		return f, wireerr.InvalidField(field+".base64", "%v", err)
	}
	return f, cmp.Or(httpapi.CheckName(field+".name", a.Name), httpapi.CheckName(field+".media_type", a.MediaType))
}

// contentField returns the member of a [Content] that an input came from.
func contentField(in httpapi.Input) string {
	if in.MediaType == "" {
		return "text"
	}
	return "data"
}

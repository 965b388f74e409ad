package rest

import (
	"encoding/json"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strconv"
	"sync"

	"github.com/danielgtaylor/huma/v2"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

const jsonType = "application/json"

const eventsDoc = "Server-sent events whose data is JSON. The last one is \"end\" or \"error\". A client appends the text of \"text\", and " +
	"discards all output at \"reset\". It may skip the others. \"call\" has the call's id, and is the first event of a POST. " +
	"\"output\" has the name and a piece of the text of a named output, such as reasoning. \"data\" and \"file\" have name, " +
	"media_type, and one of json, text, base64 and a temporary url. \"tool_call\", \"tool_result\", \"usage\" and \"report\" have " +
	"what the agent reports. \"status\" has the call's status, \"reply\" a reply with by, and \"queued\" the queue_reason, after some seconds in the queue or while the call waits for room. " +
	"\"error\" is an error of the stream, after which the call continues."

// bodySchemas has the schemas of the requests' bodies. It is read-only.
var bodySchemas = sync.OnceValue(newRegistry)

// newRegistry returns a registry with the requests' bodies, in which null stands for a missing optional member.
func newRegistry() huma.Registry {
	registry := huma.NewMapRegistry("#/components/schemas/", huma.DefaultSchemaNamer)
	for _, body := range []any{callRequest{}, Content{}, conversationChange{}, ScheduleDefinition{}} {
		schemaOf(registry, body)
	}
	for _, object := range registry.Map() {
		for name, member := range object.Properties {
			member.Nullable = member.Type != "" && !slices.Contains(object.Required, name)
			if member.Nullable && member.Enum != nil {
				member.Enum = append(member.Enum, nil)
			}
		}
	}
	return registry
}

// schemaOf returns the reference to the schema of a value's type, and registers that schema if it is new.
func schemaOf(registry huma.Registry, value any) *huma.Schema {
	const asReference = true
	return registry.Schema(reflect.TypeOf(value), asReference, "")
}

var encodedDocument = sync.OnceValues(func() ([]byte, error) { return json.Marshal(document()) })

func serveDocument(w http.ResponseWriter, r *http.Request) {
	encoded, err := encodedDocument()
	if err != nil {
		reject(w, r, httpapi.RejectionOf(err))
		return
	}
	w.Header().Set("Content-Type", jsonType)
	_, _ = w.Write(encoded) // the client may have left
}

// document returns the OpenAPI document.
func document() *huma.OpenAPI {
	registry := newRegistry()
	ofRequests := maps.Clone(registry.Map())
	d := &huma.OpenAPI{
		OpenAPI:    "3.1.0",
		Info:       &huma.Info{Title: "Aether Gateway", Version: "1"},
		Security:   []map[string][]string{{"bearer": {}}},
		Components: &huma.Components{Schemas: registry, SecuritySchemes: map[string]*huma.SecurityScheme{"bearer": {Type: "http", Scheme: "bearer"}}},
	}
	for _, op := range operations() {
		d.AddOperation(op.describe(registry))
	}
	d.AddOperation(describeUpload(registry))
	for name, object := range registry.Map() {
		if at, every := object.Properties["at"], object.Properties["every"]; every != nil { // a schedule takes more spellings than these
			at.Format, every.Type, every.Format = "date-time", huma.TypeInteger, "int64"
		}
		if ofRequests[name] != nil {
			continue
		}
		object.AdditionalProperties = true // a later release may add members
		for _, member := range object.Properties {
			member.Nullable = false
		}
	}
	return d
}

// describeUpload describes [httpapi.Frontend.ServeUpload], whose errors are plain text.
func describeUpload(registry huma.Registry) *huma.Operation {
	type uploaded struct {
		URI  string `json:"uri" doc:"Attaches the file to a call."`
		Link string `json:"link" doc:"Downloads it without a credential."`
	}
	return &huma.Operation{
		Method: http.MethodPut, Path: httpapi.UploadPath + "{workspace}/{name}", OperationID: "upload_file", Summary: "Upload a file. It needs Content-Length.",
		Parameters:  []*huma.Param{workspaceParam.describe(), parameter{name: "name", in: "path"}.describe(), endUserParam.describe()},
		RequestBody: &huma.RequestBody{Required: true, Content: map[string]*huma.MediaType{"application/octet-stream": {Schema: &huma.Schema{Type: huma.TypeString, Format: "binary"}}}},
		Responses:   map[string]*huma.Response{"200": {Description: "OK", Content: map[string]*huma.MediaType{jsonType: {Schema: schemaOf(registry, uploaded{})}}}},
	}
}

// errorStatuses are those that any operation may return.
var errorStatuses = []int{
	http.StatusBadRequest, http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound, http.StatusRequestTimeout, http.StatusConflict,
	http.StatusRequestEntityTooLarge, http.StatusTooManyRequests, http.StatusInternalServerError, http.StatusNotImplemented, http.StatusServiceUnavailable,
}

func (op operation) describe(registry huma.Registry) *huma.Operation {
	contentOf := func(value any) map[string]*huma.MediaType {
		if value == nil {
			return map[string]*huma.MediaType{}
		}
		return map[string]*huma.MediaType{jsonType: {Schema: schemaOf(registry, value)}}
	}
	described := &huma.Operation{Method: op.method, Path: workspacePath + op.path, OperationID: op.id, Summary: op.summary, Responses: map[string]*huma.Response{}}
	for _, p := range slices.Concat([]parameter{workspaceParam}, op.parameters, []parameter{endUserParam}) {
		described.Parameters = append(described.Parameters, p.describe())
	}
	if op.body != nil {
		described.RequestBody = &huma.RequestBody{Required: true, Content: contentOf(op.body)}
	}
	results := maps.Clone(op.results)
	for _, status := range errorStatuses {
		results[status] = errorResponse{}
	}
	for status, result := range results {
		described.Responses[strconv.Itoa(status)] = &huma.Response{Description: http.StatusText(status), Content: contentOf(result)}
	}
	if op.streams {
		// The schema has no type, because some tools apply it to the whole stream, and others to each event.
		events := &huma.Schema{Description: eventsDoc}
		described.Responses["200"].Content[httpapi.EventStreamType] = &huma.MediaType{Schema: events}
	}
	return described
}

func (p parameter) describe() *huma.Param {
	schema := &huma.Schema{Type: huma.TypeString}
	switch {
	case p.maximum > 0:
		schema = &huma.Schema{Type: huma.TypeInteger, Minimum: new(float64(p.minimum)), Maximum: new(float64(p.maximum))}
	case p == endUserParam, p.name == httpapi.KeyHeader, p.in == "path":
		schema.MinLength, schema.MaxLength = new(1), new(machine.MaxText)
	case p != tokenParam:
		schema.MaxLength = new(machine.MaxText)
	}
	return &huma.Param{Name: p.name, In: p.in, Description: p.doc, Required: p.in == "path", Schema: schema}
}

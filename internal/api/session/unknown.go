package session

import (
	"sync"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// firstOptionalField is the lowest field number that the gateway may ignore. The public protocol
// numbers the arguments of a request from 1, and informative fields from 50. Our extensions begin at
// 100, and a client negotiates those that it depends on.
const firstOptionalField = 50

// fieldKey identifies a field of the public protocol.
type fieldKey struct {
	message protoreflect.Name
	number  protowire.Number
}

// publicField describes a field that the gateway does not implement.
type publicField struct {
	name string
	// message reports that the field has a meaning even when it is empty.
	message bool
	// label reports that no value changes the request.
	label bool
	// usual is the enum value that selects the gateway's own behaviour.
	usual uint64
}

// publicFields are the fields of the public SDKs 0.2.3 that this protocol lacks. A field that is not
// listed is rejected too, by its number.
var publicFields = map[fieldKey]publicField{
	{"UpstreamMessage", 33}:         {name: "access_check", message: true},
	{"UpstreamMessage", 34}:         {name: "batch_access_check", message: true},
	{"SendMessage", 6}:              {name: "checked_access", message: true},
	{"SendMessage", 7}:              {name: "authority_continuation", message: true},
	{"ProxyHttpRequest", 17}:        {name: "checked_access", message: true},
	{"ProxyHttpRequest", 18}:        {name: "access_receipt", message: true},
	{"CreateTaskRequest", 20}:       {name: "parent_task_id"},
	{"CreateTaskRequest", 21}:       {name: "target_offline_policy", usual: 1}, // ORCHESTRATE
	{"CreateTaskRequest", 22}:       {name: "required_downstream_authority_hops"},
	{"CreateTaskRequest", 23}:       {name: "originating_schedule_id", label: true},
	{"AuthorityGrantOperation", 10}: {name: "workflow_schedule_id"},
}

// unknownField is a field that the gateway neither implements nor may ignore.
type unknownField struct {
	fieldKey
	value []byte // nil unless the field is length-delimited
}

// unknownIn returns the first such field of a frame, or nil.
func unknownIn(frame *aetherv1.UpstreamMessage) *unknownField {
	m := frame.ProtoReflect()
	if f := ownUnknown(m); f != nil {
		return f
	}
	switch p := frame.GetPayload().(type) {
	case *aetherv1.UpstreamMessage_Send:
		if p.Send.GetAuthorization() == nil { // its only nested message; this path needs no lookup
			return ownUnknown(p.Send.ProtoReflect())
		}
	case nil, *aetherv1.UpstreamMessage_Ack, *aetherv1.UpstreamMessage_ProxyHttpResponse, *aetherv1.UpstreamMessage_ProxyHttpBodyChunk:
		return nil // these are not requests
	}
	member := m.WhichOneof(payloadOneof)
	if member.Number() >= firstOptionalField || neverServed(string(member.Name())) {
		return nil
	}
	return nestedUnknown(m.Get(member).Message())
}

var payloadOneof = (&aetherv1.UpstreamMessage{}).ProtoReflect().Descriptor().Oneofs().ByName("payload")

// nestedUnknown searches a message and the messages in its arguments.
func nestedUnknown(m protoreflect.Message) *unknownField {
	found := ownUnknown(m)
	for _, field := range nestedArguments(m.Descriptor()) {
		switch {
		case found != nil || !m.Has(field):
		case field.IsList():
			for i, list := 0, m.Get(field).List(); i < list.Len() && found == nil; i++ {
				found = nestedUnknown(list.Get(i).Message())
			}
		default:
			found = nestedUnknown(m.Get(field).Message())
		}
	}
	return found
}

// nested caches the results of nestedArguments, by descriptor.
var nested sync.Map

// nestedArguments returns the fields below firstOptionalField that hold messages. No map of the
// protocol does.
func nestedArguments(d protoreflect.MessageDescriptor) []protoreflect.FieldDescriptor {
	if known, ok := nested.Load(d); ok {
		return known.([]protoreflect.FieldDescriptor)
	}
	var fields []protoreflect.FieldDescriptor
	for i := range d.Fields().Len() {
		if f := d.Fields().Get(i); f.Number() < firstOptionalField && f.Message() != nil && !f.IsMap() {
			fields = append(fields, f)
		}
	}
	nested.Store(d, fields)
	return fields
}

// ownUnknown searches only the message itself. It skips a default value, which some encoders write.
func ownUnknown(m protoreflect.Message) *unknownField {
	for b := m.GetUnknown(); len(b) > 0; {
		number, kind, size := protowire.ConsumeField(b) // the decoder has validated b
		_, _, tag := protowire.ConsumeTag(b)
		encoded := b[tag:size]
		if b = b[size:]; number >= firstOptionalField {
			continue
		}
		key := fieldKey{m.Descriptor().Name(), number}
		known, ignored := publicFields[key], false
		var value []byte
		switch kind {
		case protowire.VarintType:
			n, _ := protowire.ConsumeVarint(encoded)
			ignored = n == 0 || n == known.usual
		case protowire.BytesType:
			value, _ = protowire.ConsumeBytes(encoded)
			ignored = len(value) == 0 && !known.message
		}
		if !ignored && !known.label {
			return &unknownField{key, value}
		}
	}
	return nil
}

// rejectUnknown answers a request that has an unknown field, in the form that its sender waits for.
func (s *frameHandler) rejectUnknown(frame *aetherv1.UpstreamMessage, f *unknownField) {
	known, listed := publicFields[f.fieldKey]
	err := wireerr.New(wireerr.NotImplemented, "field %d of %s is not supported, and ignoring it could change the request", f.number, f.message)
	if listed {
		err = wireerr.New(wireerr.NotImplemented, "%s (field %d of %s) is not supported", known.name, f.number, f.message)
	}
	switch p := frame.GetPayload().(type) {
	case *aetherv1.UpstreamMessage_Send:
		s.recordRejection("send", p.Send.GetTargetTopic(), err)
		s.urgent(router.ErrorFrame(p.Send.GetRequestId(), s.sender.Reject(p.Send, err)))
	case *aetherv1.UpstreamMessage_ProxyHttpRequest:
		s.rejectHTTP(p.ProxyHttpRequest, err)
	case nil:
		if listed {
			s.reject(accessCheckID(f.value), err)
		} else {
			s.reject("", errNoPayload())
		}
	default:
		s.reject(requestID(frame), err)
	}
}

// accessCheckID returns the request id of an access check, which is its field 1, or "".
func accessCheckID(b []byte) string {
	for len(b) > 0 {
		number, kind, size := protowire.ConsumeField(b)
		if size < 0 {
			break
		}
		if _, _, tag := protowire.ConsumeTag(b); number == 1 && kind == protowire.BytesType {
			id, _ := protowire.ConsumeString(b[tag:])
			return diagnostic.Clean(id, maxRequestID)
		}
		b = b[size:]
	}
	return ""
}

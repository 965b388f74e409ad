package session

import (
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// substitutes names, for each management frame, its response and what to use instead.
var substitutes = map[string]struct {
	response protoreflect.Name
	advice   string
}{
	"admin_query":          {"admin", "use `gateway health`, `gateway sessions` or `gateway topics`"},
	"session_op":           {"session_response", "use `gateway sessions`"},
	"workspace_op":         {"workspace", "use `gateway workspace`"},
	"agent_op":             {"agent", "use `gateway impl`"},
	"acl_op":               {"acl", "use `gateway rule`"},
	"workflow_op":          {"workflow_response", "send to the workflow engine's address event::WORKSPACE, or use `gateway tasks`"},
	"token_op":             {"token", "use `gateway token` or `gateway key`"},
	"audit_query":          {"audit_response", "use `gateway audit`"},
	"submit_audit_event":   {"submit_audit_event_response", "only the gateway writes the audit log, which `gateway audit` reads"},
	"authority_request_op": {"authority_request_response", "use `gateway grant`"},
}

// neverServed reports whether [frameHandler.unsupported] rejects a member of the frame regardless
// of its fields.
func neverServed(member string) bool {
	_, management := substitutes[member]
	return management || strings.HasPrefix(member, "tunnel_") || member == "workflow_response"
}

// unsupported rejects a frame that the gateway does not serve. Our SDKs wait for an ErrorResponse and
// the public SDKs for the frame's own response, so it sends both.
func (s *frameHandler) unsupported(up *aetherv1.UpstreamMessage) {
	name, id := payloadName(up), requestID(up)
	substitute, management := substitutes[name]
	err := wireerr.New(wireerr.NotImplemented, "%s is not supported", name)
	if management {
		err = wireerr.New(wireerr.NotImplemented, "%s is not supported: %s", name, substitute.advice)
	}
	s.reject(id, err)
	switch open := up.GetTunnelOpen(); {
	case management:
		s.urgent(frame(failedResponse(substitute.response, id, err)))
	case open != nil:
		s.urgent(frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TunnelClose{TunnelClose: &aetherv1.TunnelClose{
			TunnelId: open.GetTunnelId(), Reason: aetherv1.TunnelClose_REASON_ERROR, Detail: "tunnels are not supported: use the HTTP proxy",
		}}}))
	}
}

// failedResponse returns a frame whose member is a response without success.
func failedResponse(member protoreflect.Name, requestID string, err *wireerr.Error) *aetherv1.DownstreamMessage {
	down := &aetherv1.DownstreamMessage{}
	m := down.ProtoReflect()
	response := m.Mutable(m.Descriptor().Fields().ByName(member)).Message()
	for name, value := range map[protoreflect.Name]string{"request_id": requestID, "error": err.Message, "error_code": string(err.Code)} {
		if field := response.Descriptor().Fields().ByName(name); field != nil {
			response.Set(field, protoreflect.ValueOfString(value))
		}
	}
	return down
}

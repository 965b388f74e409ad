package router

import (
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Emit publishes an event that the gateway makes for source, which need not be connected. The caller
// has checked the default permissions; rules and quotas apply. Emit does not block. It logs a
// failure and does not retry.
func (r *Router) Emit(to address.Address, source string, payload []byte) {
	x := r.NewRepublisher(RepublisherOptions{Source: source, OnResult: func(_ uint64, result Result) {
		if result.Err != nil {
			r.log.Warn("storing an event failed", "address", to.String(), "source", source, "error", result.Err)
		}
	}})
	exempt := &acl.Principal{Kind: acl.Bridge, Identity: source}
	x.Republish(0, exempt, to, &envelope.Envelope{Workspace: to.Workspace(), Type: int32(aetherv1.MessageType_MESSAGE_TYPE_EVENT), Payload: payload})
}

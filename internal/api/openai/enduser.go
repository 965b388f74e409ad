package openai

import (
	"context"
	"encoding/json"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// endUserMembers are the members in which OpenAI's protocol names an end user. They count only for a service
// without the header, so other callers may send any value.
type endUserMembers struct {
	User             json.RawMessage `json:"user"`
	SafetyIdentifier json.RawMessage `json:"safety_identifier"`
}

// endUser returns the end user and the member that names her. Both are empty if none does.
func (m *endUserMembers) endUser() (member, name string, err error) {
	for _, x := range []struct {
		member string
		value  json.RawMessage
	}{{"user", m.User}, {"safety_identifier", m.SafetyIdentifier}} {
		if x.value != nil && json.Unmarshal(x.value, &name) != nil {
			return "", "", wireerr.InvalidField(x.member, "it must be a string, unless the header %s names the end user", httpapi.EndUserHeader)
		}
		if name != "" {
			return x.member, name, checkID(x.member, name)
		}
	}
	return "", "", nil
}

// actForEndUser makes a service without an end user act for the one whom its body names. It rejects a request
// whose conversation is stored only as the service's own, because that history would seem to vanish.
func actForEndUser(ctx context.Context, caller *httpapi.Caller, body *endUserMembers, contextID string) error {
	if caller.Principal.Kind != acl.Service || caller.IsPerson() {
		return nil
	}
	member, name, err := body.endUser()
	if err != nil || name == "" {
		return err
	}
	if contextID == "" {
		return caller.ActFor(member, name)
	}
	ofService, err := caller.Find(ctx, query.CallQuery{ContextID: contextID})
	if err != nil {
		return err
	}
	err = caller.ActFor(member, name)
	if err != nil || ofService == nil {
		return err
	}
	ofEndUser, err := caller.Find(ctx, query.CallQuery{ContextID: contextID})
	if err != nil || ofEndUser != nil {
		return err
	}
	return wireerr.InvalidField(httpapi.EndUserHeader,
		"this conversation is stored without an end user, but %s names one; send this header to begin her own conversation, or omit %[1]s to continue the stored one", member)
}

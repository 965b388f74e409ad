package session

import (
	"strings"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxEndUser bounds an end user's name, in bytes.
const maxEndUser = 256

// endUserOf returns the end user that a request about tasks names, or "".
func endUserOf(request proto.Message) string {
	switch r := request.(type) {
	case *aetherv1.CreateTaskRequest:
		return r.GetCall().GetEndUser()
	case interface{ GetEndUser() string }:
		return r.GetEndUser()
	}
	return ""
}

// checkEndUser rejects an end user that the session may not name. It accepts "".
func (s *Session) checkEndUser(name string) *wireerr.Error {
	switch {
	case name == "":
	case s.kind != acl.Service:
		return wireerr.New(wireerr.InvalidArgument, "only a service may set end_user")
	case len(name) > maxEndUser || strings.ContainsRune(name, 0):
		return wireerr.New(wireerr.InvalidArgument, "end_user must have at most %d bytes and no NUL", maxEndUser)
	}
	return nil
}

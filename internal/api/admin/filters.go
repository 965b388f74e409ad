package admin

import (
	"strings"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// checkIdentityFilter rejects a filter that is no identity, address or prefix that ends in "::". A list
// returns the error only in place of an empty result, so any stored name stays searchable.
func checkIdentityFilter(who string) error {
	who = query.AllWindows(who)
	_, notIdentity := policy.PrincipalOf(who)
	_, notAddress := address.Parse(who)
	if who == "" || notIdentity == nil || notAddress == nil || strings.HasSuffix(who, "::") && !strings.Contains(who, "*") {
		return nil
	}
	return noIdentity(who)
}

// revokedIdentity returns the name under which an identity is revoked. That of us::USER::* is us::USER.
func revokedIdentity(who string) (string, error) {
	if windows := query.AllWindows(who); windows != who {
		return strings.TrimSuffix(windows, "::"), nil
	}
	if !strings.Contains(who, "::") || strings.Contains(who, "*") {
		return "", noIdentity(who)
	}
	return who, nil
}

func noIdentity(who string) error {
	return status.Errorf(codes.InvalidArgument,
		"%.256q is not an identity; use one such as ag::WORKSPACE::IMPLEMENTATION::SPECIFIER, or us::USER for all windows of a user", who)
}

// checkNameFilter is checkIdentityFilter for a filter that also takes a plain name, such as a user id.
func checkNameFilter(who string) error {
	if !strings.Contains(who, "::") && !strings.Contains(who, "*") {
		return nil
	}
	return checkIdentityFilter(who)
}

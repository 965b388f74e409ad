package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/auth/trust"
	"github.com/aether-gateway/gateway/internal/store"
)

// Credentials manages API keys and revocations; see [trust.Credentials].
type Credentials interface {
	CreateKey(ctx context.Context, n trust.NewKey) (text string, made trust.Key, err error)
	ListKeys(ctx context.Context, after store.KeyCursor, limit int) ([]trust.Key, error)
	RevokeKey(ctx context.Context, idOrName, by string) (k trust.Key, was bool, err error)
	Revoke(ctx context.Context, r store.Revocation) error
}

func unix(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.Unix()
}

// lastSecond is the end of the year 9999. Not every format can hold a later time.
const lastSecond = 253402300799

// instant is the inverse of unix, for a field of a request.
func instant(field string, seconds int64) (time.Time, error) {
	switch {
	case seconds == 0:
		return time.Time{}, nil
	case seconds < 0 || seconds > lastSecond:
		return time.Time{}, status.Errorf(codes.InvalidArgument, "%s must be in seconds since 1970, up to the year 9999; 0 is never", field)
	}
	return time.Unix(seconds, 0), nil
}

func keyMessage(k trust.Key) *adminv1.Key {
	c := k.Claims
	return &adminv1.Key{
		KeyId: k.ID, Name: k.Name, Kind: c.Kind, Workspaces: c.Workspaces, Implementation: c.Impl, Specifier: c.Spec, User: c.User,
		Subject: c.Subject, Roles: c.Roles, CreatedBy: k.CreatedBy, RevokedBy: k.RevokedBy, CreatedAt: unix(k.CreatedAt),
		ExpiresAt: unix(k.ExpiresAt), RevokedAt: unix(k.RevokedAt), UsedAt: unix(k.UsedAt),
	}
}

// credentials returns the credential store, or the status of a gateway that has none.
func (s *Service) credentials() (Credentials, error) {
	if s.o.Credentials == nil {
		return nil, status.Error(codes.FailedPrecondition, "this gateway does not support API keys or revocations")
	}
	return s.o.Credentials, nil
}

// CreateKey implements the service.
func (s *Service) CreateKey(ctx context.Context, r *adminv1.CreateKeyRequest) (*adminv1.CreateKeyResponse, error) {
	c, err := s.credentials()
	if err != nil {
		return nil, err
	}
	k := r.GetKey()
	err = cmp.Or(
		checkVisible("the name", k.GetName(), "the implementation", k.GetImplementation(), "the specifier", k.GetSpecifier(), "the user", k.GetUser(), "the subject", k.GetSubject()),
		checkAllVisible("a workspace", k.GetWorkspaces()), checkAllVisible("a role", k.GetRoles()),
	)
	if err != nil {
		return nil, err
	}
	n := trust.NewKey{Name: k.GetName(), CreatedBy: operatorOf(ctx).Name, Claims: auth.Claims{
		Kind: k.GetKind(), Workspaces: k.GetWorkspaces(), Impl: k.GetImplementation(), Spec: k.GetSpecifier(), User: k.GetUser(),
		Subject: k.GetSubject(), Roles: k.GetRoles(),
	}}
	n.ExpiresAt, err = instant("expires_at", k.GetExpiresAt())
	if err != nil {
		return nil, err
	}
	text, made, err := c.CreateKey(ctx, n)
	if err != nil {
		err = s.keyError("create the key", err)
	}
	s.recordAction(ctx, audit.Grant, "key create", strings.TrimSpace(made.Name+" "+made.ID), err)
	if err != nil {
		return nil, err
	}
	return &adminv1.CreateKeyResponse{ApiKey: text, Key: keyMessage(made), Warnings: s.missingWorkspaces(ctx, made.Claims.Workspaces)}, nil
}

// missingWorkspaces warns about workspaces that do not exist. That is not an error, because a key
// may be created before its workspace.
func (s *Service) missingWorkspaces(ctx context.Context, named []string) (warnings []string) {
	all, err := s.o.Spaces.List(ctx)
	if err != nil {
		return nil // no warning if the lookup failed
	}
	for _, name := range named {
		if name != auth.AllWorkspaces && !slices.ContainsFunc(all, func(w store.Workspace) bool { return w.Name == name }) {
			warnings = append(warnings, fmt.Sprintf(
				"there is no workspace %q; unless workspaces.auto_create is on, create it with `gateway workspace create %s`", name, name))
		}
	}
	return warnings
}

// ListKeys implements the service.
func (s *Service) ListKeys(ctx context.Context, r *adminv1.ListKeysRequest) (*adminv1.ListKeysResponse, error) {
	c, err := s.credentials()
	if err != nil {
		return nil, err
	}
	after, err := parseKeyToken(r.GetPageToken())
	if err != nil {
		return nil, status.Error(codes.InvalidArgument, "invalid page_token")
	}
	n := pageSize(r.GetPageSize())
	list, err := c.ListKeys(ctx, after, n+1)
	if err != nil {
		return nil, s.keyError("list the keys", err)
	}
	page := &adminv1.ListKeysResponse{}
	if len(list) > n {
		list = list[:n]
		page.NextPageToken = keyToken(&list[n-1])
	}
	for i := range list {
		page.Keys = append(page.Keys, keyMessage(list[i]))
	}
	return page, nil
}

// keyToken returns the page token for the keys after k.
func keyToken(k *trust.Key) string {
	return strconv.FormatInt(k.CreatedAt.UnixMilli(), 10) + "." + k.ID
}

// parseKeyToken is the inverse of keyToken. An empty token sorts before all keys.
func parseKeyToken(token string) (p store.KeyCursor, err error) {
	if token == "" {
		return p, nil
	}
	at, id, _ := strings.Cut(token, ".")
	ms, err := strconv.ParseInt(at, 10, 64)
	return store.KeyCursor{CreatedAt: time.UnixMilli(ms), ID: id}, err
}

// revokeKeysOf revokes the keys that are scoped only to a deleted workspace. They no longer work, and their names
// become free in this way. It returns their ids, and warns about failures.
func (s *Service) revokeKeysOf(ctx context.Context, workspace string) (revoked, warnings []string) {
	c := s.o.Credentials
	if c == nil {
		return nil, nil
	}
	const all = 100_000
	list, err := c.ListKeys(ctx, store.KeyCursor{}, all)
	if err != nil {
		return nil, []string{"could not check for API keys of this workspace, because the store was unavailable: see `gateway key list`"}
	}
	for i := range list {
		k := &list[i]
		if !k.RevokedAt.IsZero() || !k.ExpiresAt.IsZero() && !s.o.Now().Before(k.ExpiresAt) || !slices.Equal(k.Claims.Workspaces, []string{workspace}) {
			continue
		}
		_, _, err := c.RevokeKey(ctx, k.ID, operatorOf(ctx).Name)
		s.recordAction(ctx, audit.Grant, "key revoke", k.ID, err)
		if err != nil {
			warnings = append(warnings, fmt.Sprintf("the key %s (%s) could not be revoked, because the store was unavailable: run `gateway key revoke %s`", k.ID, k.Name, k.ID))
			continue
		}
		revoked = append(revoked, k.ID)
	}
	return revoked, warnings
}

// RevokeKey implements the service.
func (s *Service) RevokeKey(ctx context.Context, r *adminv1.RevokeKeyRequest) (*adminv1.RevokeKeyResponse, error) {
	c, err := s.credentials()
	if err != nil {
		return nil, err
	}
	if strings.TrimSpace(r.GetKey()) == "" {
		return nil, status.Error(codes.InvalidArgument, "specify a key by its id or name")
	}
	k, was, err := c.RevokeKey(ctx, r.GetKey(), operatorOf(ctx).Name)
	target := k.ID
	if err != nil {
		target, err = auditName(r.GetKey()), s.keyError("revoke the key", err)
	}
	s.recordAction(ctx, audit.Grant, "key revoke", target, err)
	if err != nil {
		return nil, err
	}
	return &adminv1.RevokeKeyResponse{Key: keyMessage(k), WasRevoked: was}, nil
}

// auditName is the key id or name for an audit record. It is empty if the input may be the secret
// itself.
func auditName(typed string) string {
	if len(typed) > 48 || strings.HasPrefix(typed, auth.APIKeyPrefix) || strings.HasPrefix(typed, "eyJ") {
		return "" // a key's secret alone has 52 bytes
	}
	return typed
}

// maxRevoked bounds a revoked token id or subject, in bytes.
const maxRevoked = 1024

// Revoke implements the service.
func (s *Service) Revoke(ctx context.Context, r *adminv1.RevokeRequest) (*adminv1.RevokeResponse, error) {
	c, err := s.credentials()
	if err != nil {
		return nil, err
	}
	what := store.Revoked(r.GetWhat())
	switch {
	case !what.Valid() || what == store.RevokedErased:
		return nil, status.Errorf(codes.InvalidArgument, "%.32q cannot be revoked; expected token, subject, user or identity", r.GetWhat())
	case r.GetId() == "" || len(r.GetId()) > maxRevoked:
		return nil, status.Errorf(codes.InvalidArgument, "the name to revoke must have 1 to %d bytes", maxRevoked)
	case len(r.GetReason()) > maxReason:
		return nil, status.Errorf(codes.InvalidArgument, "the reason has %d bytes; the limit is %d", len(r.GetReason()), maxReason)
	case strings.Count(r.GetId(), ".") == 2 && strings.HasPrefix(r.GetId(), "eyJ"):
		return nil, status.Error(codes.InvalidArgument, "the value is a token; pass its id or fingerprint instead")
	}
	x := store.Revocation{What: what, ID: r.GetId(), Reason: r.GetReason(), By: operatorOf(ctx).Name}
	x.Until, err = instant("until", r.GetUntil())
	if err != nil {
		return nil, err
	}
	if what == store.RevokedIdentity {
		x.ID, err = revokedIdentity(x.ID)
		if err != nil {
			return nil, err
		}
	}
	if err = c.Revoke(ctx, x); err != nil {
		err = s.keyError("record the revocation", err)
	}
	s.recordAction(ctx, audit.Grant, "revoke "+r.GetWhat(), r.GetId(), err)
	if err != nil {
		return nil, err
	}
	// A schedule outlives its token, so it must pause before the gateways forget the revocation.
	if !x.Until.IsZero() && s.o.Schedules != nil {
		err = s.o.Schedules.PauseDenied(ctx)
		if err != nil {
			return nil, s.keyError("pause the schedules of the revoked credential", err)
		}
	}
	return &adminv1.RevokeResponse{}, nil
}

// keyError is the status of a call about credentials that failed.
func (s *Service) keyError(what string, err error) error {
	var taken *store.NameError
	switch {
	case errors.As(err, &taken):
		return status.Errorf(codes.AlreadyExists, "the valid key %s already has the name %q: choose another name, or revoke that key first", taken.ID, taken.Name)
	case errors.Is(err, trust.ErrAmbiguous):
		return status.Error(codes.FailedPrecondition, err.Error())
	case errors.Is(err, store.ErrNotFound):
		return status.Error(codes.NotFound, "there is no such key; `gateway key list` shows them")
	case errors.Is(err, store.ErrFull):
		return status.Error(codes.ResourceExhausted, "the limit is reached; expired entries are removed automatically")
	case errors.Is(err, trust.ErrKey), errors.Is(err, auth.ErrClaims), errors.Is(err, store.ErrRevoked):
		return status.Error(codes.InvalidArgument, err.Error())
	}
	return s.storeError(what, err)
}

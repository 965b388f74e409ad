package admin

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/query"
)

// ListAudit implements the service.
func (s *Service) ListAudit(ctx context.Context, r *adminv1.ListAuditRequest) (*adminv1.ListAuditResponse, error) {
	if s.o.Records == nil {
		return nil, status.Error(codes.FailedPrecondition, "this gateway has no audit log")
	}
	f := store.AuditFilter{Kind: r.GetKind(), Actor: query.AllWindows(r.GetActor())}
	if f.Kind != "" && !slices.Contains(audit.Kinds(), audit.Kind(f.Kind)) {
		names := make([]string, 0, len(audit.Kinds()))
		for _, k := range audit.Kinds() {
			names = append(names, string(k))
		}
		return nil, status.Errorf(codes.InvalidArgument, "unknown kind %.64q; expected one of %s", f.Kind, strings.Join(names, ", "))
	}
	if ms := r.GetSinceMs(); ms > 0 {
		f.Since = time.UnixMilli(ms)
	}
	if token := r.GetPageToken(); token != "" {
		before, err := parseAuditToken(token)
		if err != nil {
			return nil, status.Error(codes.InvalidArgument, "invalid page_token")
		}
		f.Before = &before
	}
	n := pageSize(r.GetPageSize())
	list, err := s.o.Records.AuditRecords(ctx, f, n+1)
	if err != nil {
		return nil, s.storeError("read the audit log", err)
	}
	if err := checkNameFilter(r.GetActor()); len(list) == 0 && f.Before == nil && err != nil {
		return nil, err
	}
	page := &adminv1.ListAuditResponse{}
	if len(list) > n {
		list = list[:n]
		page.NextPageToken = auditToken(list[n-1].AuditKey)
	}
	for i := range list {
		x := &list[i]
		page.Records = append(page.Records, &adminv1.AuditRecord{
			AtMs: x.At.UnixMilli(), Gateway: x.Gateway, Kind: x.Kind, Actor: x.Actor, Action: x.Action, Target: x.Target,
			Outcome: x.Outcome, Reason: x.Reason, Detail: x.Detail, Count: x.Count,
		})
	}
	return page, nil
}

// pageKey is a [store.AuditKey] in a token.
type pageKey struct {
	At     int64  `json:"t"`
	Origin string `json:"o"`
	Seq    uint64 `json:"n"`
}

func auditToken(k store.AuditKey) string {
	b, err := json.Marshal(pageKey{k.At.UnixMilli(), k.Origin, k.Seq})
	if err != nil {
		return ""
	}
	return base64.RawURLEncoding.EncodeToString(b)
}

func parseAuditToken(token string) (store.AuditKey, error) {
	var k pageKey
	b, err := base64.RawURLEncoding.DecodeString(token)
	if err == nil {
		err = json.Unmarshal(b, &k)
	}
	return store.AuditKey{At: time.UnixMilli(k.At), Origin: k.Origin, Seq: k.Seq}, err
}

// storeError returns the status of a call that failed in the store. The store's error goes only to
// the log.
func (s *Service) storeError(what string, err error) error {
	if errors.Is(err, store.ErrText) || errors.Is(err, store.ErrRange) {
		return status.Error(codes.InvalidArgument, "a string or number in the request cannot be stored")
	}
	s.o.Logger.Warn("admin call failed in the store", "what", what, "error", err)
	return status.Errorf(codes.Unavailable, "the store could not %s; try again in a moment", what)
}

package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/durationpb"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Spaces manages the workspaces and their members: a [workspace.Registry].
type Spaces interface {
	Members() *workspace.Members
	Create(ctx context.Context, name, by string) (w store.Workspace, created bool, err error)
	Delete(ctx context.Context, name string) error
	List(ctx context.Context) ([]store.Workspace, error)
	// Exists reports whether a workspace exists, or would be created on first use.
	Exists(name string) bool
	SetOverride(ctx context.Context, workspace, user string, override store.Override) error
	ListMembers(ctx context.Context, workspace, after string, limit int) ([]store.Membership, error)
}

func workspaceOf(w store.Workspace) *adminv1.Workspace {
	return &adminv1.Workspace{Name: w.Name, CreatedAt: w.CreatedAt.Unix(), CreatedBy: w.CreatedBy}
}

// checkName rejects an invalid workspace name.
func checkName(name string) error {
	if err := address.ValidWorkspace(name); err != nil {
		return status.Errorf(codes.InvalidArgument, "the workspace: %v", err)
	}
	return nil
}

// CreateWorkspace implements the service.
func (s *Service) CreateWorkspace(ctx context.Context, r *adminv1.CreateWorkspaceRequest) (*adminv1.CreateWorkspaceResponse, error) {
	if err := cmp.Or(checkName(r.GetName()), checkVisible("the workspace", r.GetName())); err != nil {
		return nil, err
	}
	w, created, err := s.o.Spaces.Create(ctx, r.GetName(), operatorOf(ctx).Name)
	if err != nil {
		err = s.workspaceError("create the workspace", err)
	}
	s.recordAction(ctx, audit.Rule, "workspace create", r.GetName(), err)
	if err != nil {
		return nil, err
	}
	return &adminv1.CreateWorkspaceResponse{Workspace: workspaceOf(w), Created: created}, nil
}

// ListWorkspaces implements the service.
func (s *Service) ListWorkspaces(ctx context.Context, r *adminv1.ListWorkspacesRequest) (*adminv1.ListWorkspacesResponse, error) {
	all, err := s.o.Spaces.List(ctx)
	if err != nil {
		return nil, s.workspaceError("list the workspaces", err)
	}
	page, n := &adminv1.ListWorkspacesResponse{}, pageSize(r.GetPageSize())
	for _, w := range all {
		if w.Name <= r.GetPageToken() {
			continue
		}
		if len(page.Workspaces) == n {
			page.NextPageToken = page.Workspaces[n-1].GetName()
			break
		}
		page.Workspaces = append(page.Workspaces, workspaceOf(w))
	}
	if !r.GetWithStorage() {
		return page, nil
	}
	usage, err := s.o.Storage.Report(ctx)
	if err != nil {
		return nil, s.workspaceError("read the storage usage", err)
	}
	for _, w := range page.Workspaces {
		w.Storage = storageOf(usage[w.GetName()], s.o.Storage.Limit())
	}
	return page, nil
}

func storageOf(u store.WorkspaceUsage, limit int64) *adminv1.WorkspaceStorage {
	return &adminv1.WorkspaceStorage{
		Quota: limit, Total: u.Total(), Messages: u[quota.Messages], DeadLetters: u[store.UsageDeadLetters],
		Tasks: u[store.UsageTasks], TaskEvents: u[store.UsageTaskEvents], Keys: u[store.UsageKeys], Cards: u[store.UsageCards], Grants: u[store.UsageGrants], Files: u[store.UsageFiles],
	}
}

// DeleteWorkspace implements the service.
func (s *Service) DeleteWorkspace(ctx context.Context, r *adminv1.DeleteWorkspaceRequest) (*adminv1.DeleteWorkspaceResponse, error) {
	if err := checkName(r.GetName()); err != nil {
		return nil, err
	}
	err := s.o.Spaces.Delete(ctx, r.GetName())
	if err != nil {
		err = s.workspaceError("delete the workspace", err)
	}
	s.recordAction(ctx, audit.Rule, "workspace delete", r.GetName(), err)
	if err != nil {
		return nil, err
	}
	revoked, warnings := s.revokeKeysOf(ctx, r.GetName())
	return &adminv1.DeleteWorkspaceResponse{RevokedKeys: revoked, Warnings: warnings}, nil
}

// ListMembers implements the service.
func (s *Service) ListMembers(ctx context.Context, r *adminv1.ListMembersRequest) (*adminv1.ListMembersResponse, error) {
	if err := checkName(r.GetWorkspace()); err != nil {
		return nil, err
	}
	n := pageSize(r.GetPageSize())
	list, err := s.o.Spaces.ListMembers(ctx, r.GetWorkspace(), r.GetPageToken(), n+1)
	if err != nil {
		return nil, s.workspaceError("list the members", err)
	}
	page := &adminv1.ListMembersResponse{}
	if len(list) > n {
		list = list[:n]
		page.NextPageToken = list[n-1].User
	}
	for _, m := range list {
		x := &adminv1.Member{Workspace: m.Workspace, User: m.User, Member: m.Member(s.o.Now()), Ruling: m.Override.String()}
		if !m.Until.IsZero() {
			x.Until = m.Until.Unix()
		}
		page.Members = append(page.Members, x)
	}
	return page, nil
}

var overrides = map[string]store.Override{
	store.OverrideIn.String(): store.OverrideIn, store.OverrideOut.String(): store.OverrideOut, store.NoOverride.String(): store.NoOverride,
}

// RuleMember implements the service.
func (s *Service) RuleMember(ctx context.Context, r *adminv1.RuleMemberRequest) (*adminv1.RuleMemberResponse, error) {
	if err := checkName(r.GetWorkspace()); err != nil {
		return nil, err
	}
	if err := address.ValidSegment(r.GetUser()); err != nil {
		return nil, status.Errorf(codes.InvalidArgument, "the user: %v", err)
	}
	ruling, ok := overrides[r.GetRuling()]
	if !ok {
		return nil, status.Errorf(codes.InvalidArgument, "unknown ruling %.32q; expected in, out or none", r.GetRuling())
	}
	if ruling == store.OverrideIn {
		if err := checkVisible("the user", r.GetUser()); err != nil {
			return nil, err
		}
	}
	was := s.o.Members.InWorkspace(r.GetUser(), r.GetWorkspace())
	err := s.o.Spaces.SetOverride(ctx, r.GetWorkspace(), r.GetUser(), ruling)
	if err != nil {
		err = s.workspaceError("record the membership override", err)
	}
	s.recordAction(ctx, audit.Rule, "member "+r.GetRuling(), fmt.Sprintf("%s in %s", r.GetUser(), r.GetWorkspace()), err)
	if err != nil {
		return nil, err
	}
	// The operator's next request to this gateway must see the change. If this fails, the cache catches up by itself.
	_ = s.o.Spaces.Members().Refresh(ctx)
	return &adminv1.RuleMemberResponse{WasMember: was}, nil
}

// workspaceError is the status of a call about workspaces that failed.
func (s *Service) workspaceError(what string, err error) error {
	var rest *store.CooldownError
	switch {
	case errors.As(err, &rest):
		st := status.Newf(codes.FailedPrecondition, "workspace %q was deleted a moment ago; its name can be used again in %s", rest.Name, rest.After.Round(time.Second))
		if with, err := st.WithDetails(&errdetails.RetryInfo{RetryDelay: durationpb.New(rest.After)}); err == nil {
			st = with
		}
		return st.Err()
	case errors.Is(err, workspace.ErrNotFound):
		return status.Error(codes.NotFound, "there is no such workspace; `gateway workspace create` creates one")
	case errors.Is(err, workspace.ErrNoMember):
		return status.Error(codes.NotFound, "the user is unknown in this workspace: there is no override to clear")
	case errors.Is(err, workspace.ErrNoStore):
		return status.Error(codes.FailedPrecondition, "this gateway does not store workspaces")
	}
	return s.storeError(what, err)
}

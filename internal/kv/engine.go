package kv

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
)

// engineNames has a key for each identity of a workflow engine. Its value lists the workspaces of the first engine
// that has connected under it. No client can address this space.
var engineNames = store.KVSpace{Scope: scopeEngineNames}

// engineAccount bounds these keys. Beyond it, every new name gets a home.
var engineAccount = store.KVAccount{Name: "names of workflow engines", Keys: 100_000}

// Home returns the workspace that separates a workflow engine from those of the same name in other workspaces.
//
// An engine's identity names no workspace, and a store may have checkpoints and keys for it that name none either.
// So the first engine to connect keeps that data in its place. Home is "" for that engine, for one that shares a
// workspace with it, and for all other kinds.
func (s *Service) Home(ctx context.Context, p *acl.Principal) (string, error) {
	own := p.Workspaces.Names()
	if s == nil || p.Kind != acl.WorkflowEngine || len(own) == 0 {
		return "", nil
	}
	var first []string
	err := s.o.Store.ChangeKV(ctx, engineNames, p.Name(), engineAccount, func(_ time.Time, row *store.KVRow) (store.KVChange, error) {
		if row != nil {
			first = strings.Fields(string(row.Value))
			return store.KVChange{}, nil
		}
		first = own
		return store.KVChange{Verb: store.KVPut, Value: []byte(strings.Join(own, " "))}, nil
	})
	if errors.Is(err, store.ErrFull) {
		return s.homeAmong(ctx, p.Name(), own)
	}
	if err != nil || p.Workspaces.Overlaps(acl.Workspaces(first...)) {
		return "", err
	}
	return s.homeAmong(ctx, p.Name(), own)
}

// homeAmong returns the first of an engine's workspaces that has its checkpoints or exclusive keys, or else the
// first of all. So the engine keeps its data when its credential gains a workspace.
func (s *Service) homeAmong(ctx context.Context, identity string, workspaces []string) (string, error) {
	if len(workspaces) == 1 {
		return workspaces[0], nil
	}
	for _, workspace := range workspaces {
		for _, space := range []store.KVSpace{
			{Workspace: workspace, Scope: scopeCheckpoint, Owner: identity},
			{Workspace: workspace, Scope: scopeGlobalExclusive, Owner: identity},
		} {
			keys, _, err := s.o.Store.ListKVKeys(ctx, space, "", "", 1)
			if err != nil || len(keys) > 0 {
				return workspace, err
			}
		}
	}
	return workspaces[0], nil
}

// purgeEngine removes a workflow engine's own keys, and spares those of its namesakes.
func (s *Service) purgeEngine(ctx context.Context, c *Caller) (total int64, _ error) {
	for _, workspace := range append(c.Principal.Workspaces.Names(), c.Home) {
		n, err := s.o.Store.PurgeKVIn(ctx, c.Identity, workspace)
		if err != nil {
			return 0, err
		}
		total += n
	}
	return total, nil
}

package admin

import (
	"cmp"
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/admin/census"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/orchestrator"
	"github.com/aether-gateway/gateway/internal/store"
)

// kindReplicas is the RPC request for a gateway's workers. Its payload is a workspace, or empty.
const kindReplicas = "admin.replicas"

// replicaRows collects the rows of a list.
type replicaRows map[store.Pool]*adminv1.Replicas

func (rows replicaRows) of(workspace, implementation string) *adminv1.Replicas {
	key := store.Pool{Workspace: workspace, Implementation: implementation}
	if rows[key] == nil {
		rows[key] = &adminv1.Replicas{Workspace: workspace, Implementation: implementation}
	}
	return rows[key]
}

func callCounts(c census.Calls) *adminv1.CallCounts {
	return &adminv1.CallCounts{Running: c.Running, Queued: c.Queued, Waiting: c.Waiting, Failed: c.Failed, Held: c.Held, OldestQueuedMs: c.OldestMS}
}

// ListReplicas implements the service.
func (s *Service) ListReplicas(ctx context.Context, r *adminv1.ListReplicasRequest) (*adminv1.ListReplicasResponse, error) {
	rows := replicaRows{}
	calls, err := s.o.Census.Calls(ctx)
	for pool, counts := range calls {
		rows.of(pool.Workspace, pool.Implementation).Calls = callCounts(counts)
	}
	failures, _, tasksErr := s.o.Census.Failures(ctx)
	for pool, counts := range failures.Tasks {
		if pool.Implementation != "" {
			rows.of(pool.Workspace, pool.Implementation).Tasks = callCounts(counts)
		}
	}
	failing := map[store.Pool]string{} // the target whose launch has failed last
	for _, l := range slices.Backward(failures.Launches) {
		rows.of(l.Workspace, l.Implementation)
		failing[l.Pool] = l.Target
	}
	page := &adminv1.ListReplicasResponse{Incomplete: !s.addWorkers(ctx, rows, r.GetWorkspace())}
	if err = cmp.Or(err, tasksErr, s.addRegistered(ctx, rows)); err != nil {
		return nil, s.storeError("list the implementations", err)
	}
	var keys []*store.Pool
	for key := range rows {
		if r.GetWorkspace() == "" || key.Workspace == "" || key.Workspace == r.GetWorkspace() {
			keys = append(keys, &key)
		}
	}
	compare := func(a, b *store.Pool) int {
		return cmp.Or(cmp.Compare(a.Workspace, b.Workspace), cmp.Compare(a.Implementation, b.Implementation))
	}
	slices.SortFunc(keys, compare)
	if keys, page.NextPageToken, err = pageOf(keys, compare, r.GetPageToken(), r.GetPageSize()); err != nil {
		return nil, err
	}
	for _, key := range keys {
		row := rows[*key]
		row.Registered = row.GetRegistered() || rows[store.Pool{Implementation: key.Implementation}].GetRegistered()
		if (row.GetRegistered() || failing[*key] != "") && row.GetLaunch() == nil {
			if row.Launch, err = s.lastLaunch(ctx, cmp.Or(failing[*key], "tb::"+key.Workspace+"::"+key.Implementation)); err != nil {
				return nil, s.storeError("read a launch", err)
			}
		}
		page.Implementations = append(page.Implementations, row)
	}
	return page, nil
}

// addRegistered adds the implementations of the registry and of the launchers.
func (s *Service) addRegistered(ctx context.Context, rows replicaRows) error {
	for _, l := range s.launchers() {
		if a, err := orchestrator.ParseScope(l.GetAddress()); err == nil {
			row := rows.of(a.Workspace(), a.Implementation())
			if row.Registered = true; l.GetFailure() != "" {
				row.Launch = &adminv1.LastLaunch{Status: string(store.TaskFailed), Reason: l.GetFailure()}
			}
		}
	}
	registered, err := s.o.Implementations.List(ctx)
	for _, i := range registered {
		rows.of(i.Workspace, i.Name).Registered = true
	}
	return err
}

// addWorkers adds the workers of all gateways, and reports whether they are complete.
func (s *Service) addWorkers(ctx context.Context, rows replicaRows, workspace string) bool {
	answers, complete := s.o.Peers.CallAll(ctx, kindReplicas, []byte(workspace))
	for _, a := range answers {
		var part adminv1.ListReplicasResponse
		if a.Err != nil || proto.Unmarshal(a.Payload, &part) != nil || part.GetIncomplete() {
			complete = false
		}
		for _, other := range part.GetImplementations() {
			row := rows.of(other.GetWorkspace(), other.GetImplementation())
			row.Replicas, row.Slots = row.GetReplicas()+other.GetReplicas(), row.GetSlots()+other.GetSlots()
		}
	}
	return complete
}

func (s *Service) serveReplicas(_ context.Context, workspace []byte) []byte {
	const framing = 8
	part, size := &adminv1.ListReplicasResponse{}, 0
	for pool, n := range s.o.Tasks.Dispatcher().Replicas() {
		if len(workspace) > 0 && pool.Workspace != string(workspace) {
			continue
		}
		row := &adminv1.Replicas{Workspace: pool.Workspace, Implementation: pool.Implementation, Replicas: n.Workers, Slots: n.Slots}
		if size += proto.Size(row) + framing; size > rpc.MaxPayload {
			part.Incomplete = true
			break
		}
		part.Implementations = append(part.Implementations, row)
	}
	return encode(part)
}

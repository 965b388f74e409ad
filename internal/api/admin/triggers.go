package admin

import (
	"context"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/router/forward"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// kindTrigger asks for the progress of a trigger, by its stored identity. Only the gateway that runs it has a response.
	kindTrigger = "admin.trigger"
	// triggersAtOnce stays below the requests that a peer serves at a time.
	triggersAtOnce = 4
)

// ListTriggers implements the service.
func (s *Service) ListTriggers(ctx context.Context, _ *adminv1.ListTriggersRequest) (*adminv1.ListTriggersResponse, error) {
	list := make([]*adminv1.Trigger, len(s.o.Triggers))
	var group errgroup.Group
	group.SetLimit(triggersAtOnce)
	for i, t := range s.o.Triggers {
		group.Go(func() (err error) {
			list[i], err = s.describeTrigger(ctx, t)
			return err
		})
	}
	err := group.Wait()
	if err != nil {
		s.o.Logger.Warn("counting the calls of triggers failed", "error", err)
		return nil, status.Error(codes.Unavailable, "the store could not count the calls; try again in a moment")
	}
	return &adminv1.ListTriggersResponse{Triggers: list}, nil
}

func (s *Service) describeTrigger(ctx context.Context, t *forward.Trigger) (*adminv1.Trigger, error) {
	described := &adminv1.Trigger{Name: t.Name, From: t.From.String(), Call: t.To.String(), Principal: t.Principal.String()}
	if t.Filter != nil {
		described.Filter = t.Filter.String()
	}
	responses, _ := s.o.Peers.CallAll(ctx, kindTrigger, []byte(t.ID()))
	for _, response := range responses {
		var progress adminv1.Trigger
		if proto.Unmarshal(response.Payload, &progress) == nil {
			proto.Merge(described, &progress)
		}
	}
	err := s.addStoredFacts(ctx, t, described)
	if err == nil && described.GetLastError() == "" {
		err = s.noteUnknownTarget(ctx, described)
	}
	return described, err
}

// addStoredFacts follows the request to the peers, on which they store their counts.
func (s *Service) addStoredFacts(ctx context.Context, t *forward.Trigger, described *adminv1.Trigger) error {
	record, err := t.Record(ctx)
	if err != nil {
		return err
	}
	failed, err := s.FailedTriggerCalls(ctx, t)
	if err != nil {
		return err
	}
	held, err := s.countTriggerCalls(ctx, t, store.TaskFilter{Active: true, ShowsHold: true})
	if err != nil {
		return err
	}
	described.Calls, described.SkippedEvents, described.FailedCalls, described.HeldCalls = record.Calls, record.Skipped, int64(failed), int64(held)
	described.Warnings, err = s.formerTargets(ctx, t)
	if err != nil {
		return err
	}
	if text := record.Disagreement(); text != "" {
		described.Warnings = append(described.Warnings, text)
	}
	// With workspaces.auto_create, Exists accepts any name, so only the list reveals a misspelt one.
	workspaces, err := s.o.Spaces.List(ctx)
	if !slices.ContainsFunc(workspaces, func(w store.Workspace) bool { return t.From.Takes(address.EventPrefix + w.Name) }) {
		described.Warnings = append(described.Warnings, "it reads "+t.From.String()+", whose workspace does not exist")
	}
	return err
}

// noteUnknownTarget reports a target that may be misspelt. The trigger itself has no error, because it stores its calls.
func (s *Service) noteUnknownTarget(ctx context.Context, t *adminv1.Trigger) error {
	queue, err := controlledQueue(&adminv1.ControlAgentRequest{Address: t.GetCall()})
	if err != nil {
		return err
	}
	known, err := s.o.Store.KnownWorker(ctx, dispatch.IdentitiesOf(queue))
	if err == nil && !known {
		t.LastError, t.LastErrorAtMs = "no worker of "+t.GetCall()+" has connected yet", time.Now().UnixMilli()
	}
	return err
}

func (s *Service) serveTrigger(ctx context.Context, id []byte) []byte {
	ctx, cancel := context.WithTimeout(ctx, rpc.DefaultTimeout/2)
	defer cancel()
	for _, t := range s.o.Triggers {
		if now := t.Status(); t.ID() == string(id) && now.Running {
			_, _ = t.Record(ctx) // after a failure, the counts are a few seconds old
			response, _ := proto.Marshal(&adminv1.Trigger{
				Gateway: s.o.Name, LagMs: now.Lag.Milliseconds(), LastError: now.LastError, LastErrorAtMs: max(now.LastErrorAt.UnixMilli(), 0),
				WaitReason: now.WaitReason, LastSkippedSubject: now.SkippedSubject, LastSkippedReason: now.SkippedReason,
			})
			return response
		}
	}
	return nil
}

package admin

import (
	"context"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/router/forward"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
)

const (
	// kindTrigger asks for the progress of a trigger, by its name. Only the gateway that runs it has a response.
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
		s.o.Logger.Warn("counting the failed calls of triggers failed", "error", err)
		return nil, status.Error(codes.Unavailable, "the store could not count the failed calls; try again in a moment")
	}
	return &adminv1.ListTriggersResponse{Triggers: list}, nil
}

func (s *Service) describeTrigger(ctx context.Context, t *forward.Trigger) (*adminv1.Trigger, error) {
	failed, err := s.o.FailedTriggerCalls(ctx, t.Name, t.To)
	if err != nil {
		return nil, err
	}
	described := &adminv1.Trigger{Name: t.Name, From: t.From.String(), Call: t.To.String(), Principal: t.Principal.String(), FailedCalls: int64(failed)}
	if t.Filter != nil {
		described.Filter = t.Filter.String()
	}
	responses, _ := s.o.Peers.CallAll(ctx, kindTrigger, []byte(t.Name))
	for _, response := range responses {
		var progress adminv1.Trigger
		if proto.Unmarshal(response.Payload, &progress) == nil {
			proto.Merge(described, &progress)
		}
	}
	if described.GetLastError() == "" {
		err = s.noteUnknownTarget(ctx, described)
	}
	return described, err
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

func (s *Service) serveTrigger(_ context.Context, name []byte) []byte {
	for _, t := range s.o.Triggers {
		if now := t.Status(); t.Name == string(name) && now.Running {
			response, _ := proto.Marshal(&adminv1.Trigger{
				Gateway: s.o.Name, LagMs: now.Lag.Milliseconds(), LastError: now.LastError, LastErrorAtMs: max(now.LastErrorAt.UnixMilli(), 0),
			})
			return response
		}
	}
	return nil
}

package admin

import (
	"context"
	"fmt"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// The bounds of a report in a list of several calls.
const (
	listedOperations  = 10
	listedDescription = 1 << 10
)

// versionsOf returns the versions of those calls that are open and have a journal, by id.
func (s *Service) versionsOf(ctx context.Context, calls []store.Task) (map[string]uint32, error) {
	var ids []string
	for i := range calls {
		if calls[i].Replay.Required && !calls[i].State.Over() {
			ids = append(ids, calls[i].ID)
		}
	}
	versions, err := journal.Versions(ctx, s.o.Store, ids)
	if err != nil {
		return nil, s.storeError("read the versions of calls", err)
	}
	for i := range calls {
		switch t := &calls[i]; {
		case !t.Replay.Required || t.State.Over() || versions[t.ID] > 0:
		case !t.Replay.Journal:
			versions[t.ID] = 0 // it has the old form, which has no records
		case t.Replay.KeepsState:
			versions[t.ID] = uint32(max(t.Replay.Version, 0)) // an adapter's journal has no version
		}
	}
	return versions, nil
}

// addHolds adds the reports on the held calls of a page. It shortens them unless whole is set.
func (s *Service) addHolds(ctx context.Context, calls []*adminv1.Call, whole bool) error {
	for _, call := range calls {
		if !call.GetHeld() || isViewer(ctx) {
			continue
		}
		stored, err := s.o.Store.LastHold(ctx, call.GetCallId())
		if err != nil {
			return s.storeError("read why a call is held", err)
		}
		r := machine.DecodeHoldReport(stored)
		if r == nil {
			continue // the call has just been erased
		}
		call.Hold = &adminv1.CallHold{
			AtMs: r.AtMS, Worker: r.Worker, HandlerVersion: r.Version, MissingCount: int32(len(r.Missing)), UntilRetry: r.UntilRetry, Inserted: r.Inserted,
			Description: diagnostic.Clean(r.Description, listedDescription), Missing: r.Missing[:min(len(r.Missing), listedOperations)],
		}
		if whole {
			s.recordRead(ctx, "calls read failures", call.GetCallId(), "")
			call.Hold.Description, call.Hold.Missing, call.Hold.Traceback = r.Description, r.Missing, r.Traceback
		}
		call.Hold.MissingNames = r.MissingNames()[:len(call.GetHold().GetMissing())]
	}
	return nil
}

// ContinueCall implements the service.
func (s *Service) ContinueCall(ctx context.Context, r *adminv1.ContinueCallRequest) (*adminv1.ContinueCallResponse, error) {
	t, err := s.tasks()
	if err != nil {
		return nil, err
	}
	err = taskStatus(t.Operator.Continue(ctx, r.GetCallId(), r.GetMissing(), r.GetHandlerVersion()))
	detail := fmt.Sprintf("without %d operations, at version %d or below", len(r.GetMissing()), r.GetHandlerVersion())
	s.recordActionDetail(ctx, audit.Operate, "calls continue", r.GetCallId(), detail, err)
	if err != nil {
		return nil, err
	}
	return &adminv1.ContinueCallResponse{}, nil
}

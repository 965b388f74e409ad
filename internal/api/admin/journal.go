package admin

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/input"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/wire/journalid"
)

// divergences returns the last runs of a call's handler that differed from its journal.
func (s *Service) divergences(ctx context.Context, id string) (list []*adminv1.CallDivergence, err error) {
	cuts, err := journal.Divergences(ctx, s.o.Store, id)
	if err != nil {
		return nil, s.storeError("read the call's journal", err)
	}
	for _, cut := range cuts {
		list = append(list, &adminv1.CallDivergence{AtMs: cut.GetAtMs(), Operation: cut.GetId(), Description: cut.GetLabel()})
	}
	return list, nil
}

// unfinishedSteps returns the steps for which a call waits.
func (s *Service) unfinishedSteps(ctx context.Context, id string) (list []*adminv1.UnfinishedStep, err error) {
	steps, err := journal.UnfinishedSteps(ctx, s.o.Store, id)
	if err != nil {
		return nil, s.storeError("read the call's journal", err)
	}
	for _, step := range steps {
		list = append(list, &adminv1.UnfinishedStep{Name: step.Name, FailedTries: step.FailedTries, DueAtMs: step.DueAtMS})
	}
	return list, nil
}

// writeJournal exports the entries of a call's journal. They have copies of replies, state and children's answers.
func (x *export) writeJournal(ctx context.Context, id string) error {
	return journal.EachEntry(ctx, x.o.Store, id, func(e *aetherv1.JournalEntry) {
		r := record{"kind": "journal", "entry": strings.ToLower(strings.TrimPrefix(e.GetKind().String(), "KIND_")), "name": e.GetId(), "label": e.GetLabel()}
		if failure := e.GetResult().GetError(); failure != nil {
			r["error"] = failure
		}
		if journalid.IsCallback(e.GetId()) {
			x.line(r) // the result is a URL with which the user could pose as its sender
			return
		}
		x.line(r.with(e.GetResult().GetData()))
	})
}

// writeCallbacks exports the bodies that other systems have posted to a call.
func (x *export) writeCallbacks(ctx context.Context, id string) error {
	lists, err := x.o.Store.CountCallInputs(ctx, id)
	if err != nil {
		return err
	}
	delete(lists, store.MessageList) // the transcript has them
	for _, list := range slices.Sorted(maps.Keys(lists)) {
		for body, err := range (input.Lists{Store: x.o.Store}).All(ctx, id, list) {
			if err != nil {
				return err
			}
			e := body.Event
			x.line(record{"kind": "callback", "media_type": e.GetMediaType(), "at": time.UnixMilli(e.GetAtMs()).UTC()}.with(e.GetData()))
		}
	}
	return nil
}

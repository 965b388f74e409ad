package journal

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
)

const (
	pageBytes = 2 << 20
	// lastPageBytes bounds the records that share a page with two replies and the description of the output.
	lastPageBytes = 32 << 10
)

// Open returns a page of the records that a worker lacks.
func (s *Service) Open(ctx context.Context, turn Turn, r *aetherv1.OpenJournal) (*aetherv1.JournalPage, error) {
	call, err := turn.Call(ctx, true)
	if err != nil {
		return nil, err
	}
	last, err := s.o.Store.LastJournalRecord(ctx, call.ID, math.MaxInt64)
	if err != nil {
		return nil, err
	}
	known, err := s.known(ctx, r, last)
	if err != nil {
		return nil, err
	}
	page := &aetherv1.JournalPage{RequestId: r.GetRequestId(), AfterSeq: uint64(known.Seq), Digest: known.Digest}
	if known.Seq < last.Seq {
		if err := s.addRecords(ctx, page, call.ID, known); err != nil {
			return nil, err
		}
	}
	page.More = last.Bytes-known.Bytes > lastPageBytes
	if page.GetMore() {
		return page, nil
	}
	return page, s.completePage(ctx, turn, call, &last, page)
}

// known returns the last record that the worker has, or the zero record if its copy is of no use.
func (s *Service) known(ctx context.Context, r *aetherv1.OpenJournal, last store.JournalRecord) (known store.JournalRecord, err error) {
	known = last
	if seq := r.GetAfterSeq(); seq > 0 && seq < uint64(last.Seq) {
		known, err = s.o.Store.LastJournalRecord(ctx, r.GetTaskId(), int64(seq))
	}
	if uint64(known.Seq) != r.GetAfterSeq() || !bytes.Equal(known.Digest, r.GetDigest()) {
		return store.JournalRecord{}, err
	}
	return known, err
}

func (s *Service) addRecords(ctx context.Context, page *aetherv1.JournalPage, id string, after store.JournalRecord) error {
	records, err := s.o.Store.JournalRecords(ctx, id, after, pageBytes)
	if err != nil {
		return err
	}
	for i := range records {
		record, err := parse(id, &records[i])
		if err != nil {
			return err
		}
		record.Late = nil
		page.Records, page.Digest = append(page.Records, record), records[i].Digest
	}
	return nil
}

func parse(id string, stored *store.JournalRecord) (*aetherv1.JournalRecord, error) {
	record := &aetherv1.JournalRecord{}
	if err := proto.Unmarshal(stored.Data, record); err != nil {
		return nil, fmt.Errorf("journal: record %d of %s: %w", stored.Seq, id, err)
	}
	return record, nil
}

// completePage voids the output of the steps without a result, completes that of late steps,
// and sets the fields of the last page.
func (s *Service) completePage(ctx context.Context, turn Turn, call *store.Task, last *store.JournalRecord, page *aetherv1.JournalPage) error {
	steps, err := s.o.Store.CallSteps(ctx, store.StepQuery{TaskID: call.ID})
	if err != nil {
		return err
	}
	succeeded := taskevent.Succeeded(steps)
	successes := slices.DeleteFunc(steps, func(step store.CallStep) bool { return step.Failed })
	// The row counts a whole ordered journal as one step.
	page.Unordered = !call.Replay.Journal || int64(len(successes)) != last.Steps || call.Replay.Steps > 1
	if page.GetUnordered() {
		return nil
	}
	late, err := s.lateOutput(ctx, call, *last)
	if err != nil {
		return err
	}
	return turn.AddEvents(ctx, func(j *taskevent.Journal) ([]store.TaskEvent, error) {
		events := s.o.Events.VoidAndComplete(j, func(d *store.EventDetail) bool { return d.Step != "" && !succeeded[d.Step] }, late)
		page.Unordered = j.Unordered
		setReplies(page, j, last.Showing)
		page.Own, page.Sources = describeOutput(j.Output)
		return events, nil
	})
}

// setReplies sets the end of the question that a journal shows, and the reply that it may have missed.
func setReplies(page *aetherv1.JournalPage, j *taskevent.Journal, showing string) {
	page.Closing, page.MissedReply, page.MissedShowing = nil, nil, ""
	if closing := j.Closing(showing); closing != nil {
		page.Closing = taskevent.Wire(closing)
	}
	if reply, missed := j.MissedReply(showing); reply != nil {
		page.MissedReply, page.MissedShowing = taskevent.Wire(reply), missed
	}
}

// Steps returns the first step that a request names, and further ones as far as the page has room.
func (s *Service) Steps(ctx context.Context, turn Turn, r *aetherv1.ReadSteps) (*aetherv1.CallJournal, error) {
	names := r.GetNames()
	if len(names) == 0 || len(names) > store.MaxCallSteps || slices.ContainsFunc(names, func(name string) bool { return !isName(name) }) {
		return nil, invalid("names must have 1 to %d names of steps", store.MaxCallSteps)
	}
	call, err := turn.Call(ctx, true)
	if err != nil {
		return nil, err
	}
	names, err = s.fitting(ctx, call.ID, names)
	if err != nil {
		return nil, err
	}
	steps, err := s.o.Store.CallSteps(ctx, store.StepQuery{TaskID: call.ID, Names: names, WithData: true})
	page := &aetherv1.CallJournal{RequestId: r.GetRequestId()}
	for i := range steps {
		page.Steps = append(page.Steps, WireStep(&steps[i], call.ID))
	}
	return page, err
}

// fitting returns the first names whose steps fit into a page.
func (s *Service) fitting(ctx context.Context, id string, names []string) ([]string, error) {
	steps, err := s.o.Store.CallSteps(ctx, store.StepQuery{TaskID: id, Names: names})
	sizes := make(map[string]int64, len(steps))
	for i := range steps {
		sizes[steps[i].Name] = steps[i].Bytes
	}
	var total int64
	for i, name := range names {
		total += sizes[name]
		if i > 0 && total > pageBytes {
			return names[:i], err
		}
	}
	return names, err
}

// WireStep returns a step of a call as its worker sees it.
func WireStep(step *store.CallStep, callID string) *aetherv1.CallStep {
	return &aetherv1.CallStep{Name: step.Name, MediaType: step.MediaType, Data: step.Data, Failed: step.Failed, Files: file.Decode(step.Files, callID)}
}

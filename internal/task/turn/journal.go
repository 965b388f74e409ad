package turn

import (
	"context"
	"math"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// stepsFrom begins the page token of a journal that continues with a step's name. Any other token is the
// number of entries from the events that earlier pages had.
const stepsFrom = "step:"

// ReadJournal returns a page of the journal of a resumable call whose turn the caller owns. It first voids
// the output of the steps that have no result.
func (s *Service) ReadJournal(ctx context.Context, c *access.Caller, r *aetherv1.ReadJournal) (*aetherv1.CallJournal, *wireerr.Error) {
	t, rejected := s.o.Access.Visible(ctx, c, r.GetTaskId())
	if rejected == nil {
		rejected = s.o.Errors.Rejection(s.o.Machine.MayReplay(s.o.Access.Actor(c), t, r.GetTurn()))
	}
	if rejected != nil {
		return nil, rejected
	}
	page, room := &aetherv1.CallJournal{RequestId: r.GetRequestId()}, int64(taskwire.MaxPageBytes)
	if r.GetPageToken() == "" && t.Replay.Steps > 0 {
		last, err := s.o.Store.LastJournalRecord(ctx, t.ID, math.MaxInt64)
		if err != nil {
			return nil, s.o.Errors.Rejection(err)
		}
		page.LastRecord = uint64(last.Seq)
	}
	first, atSteps := strings.CutPrefix(r.GetPageToken(), stepsFrom)
	if !atSteps {
		sent, err := strconv.ParseUint("0"+first, 10, 31)
		if err != nil {
			return nil, wireerr.New(wireerr.InvalidArgument, "page_token is not one of a journal")
		}
		j, rejected := s.voidOutput(ctx, c, r, func(d *store.EventDetail, succeeded map[string]bool) bool { return d.Step != "" && !succeeded[d.Step] })
		if rejected != nil {
			return nil, rejected
		}
		for i, entries := int(sent), journalEntries(j, t.Attempt); i < len(entries); i++ {
			if room -= int64(proto.Size(entries[i])); room < 0 && i > int(sent) {
				page.NextPageToken = strconv.Itoa(i)
				return page, nil
			}
			proto.Merge(page, entries[i])
		}
		first = ""
	}
	return page, s.o.Errors.Rejection(s.addSteps(ctx, page, t, first, room))
}

// journalEntries returns the parts of a journal that come from the events, each as a journal of its own.
func journalEntries(j *taskevent.Journal, attempt int32) (entries []*aetherv1.CallJournal) {
	for _, w := range j.WaitsIn(attempt) {
		wait := &aetherv1.EndedWait{Key: w.Key}
		if w.Reply != nil {
			wait.Reply = taskevent.Wire(w.Reply)
		}
		entries = append(entries, &aetherv1.CallJournal{Waits: []*aetherv1.EndedWait{wait}})
	}
	written, relayed := map[string]*aetherv1.WrittenOutput{}, map[string]map[string]uint64{}
	for i := range j.Output {
		switch e, child := &j.Output[i], j.Output[i].Detail.Child; {
		case child != "":
			if relayed[child] == nil {
				relayed[child] = map[string]uint64{}
				entries = append(entries, &aetherv1.CallJournal{Relayed: relayed[child]})
			}
			relayed[child][child] = uint64(e.Detail.ChildSeq)
		case e.Detail.Step == "":
			if written[e.Name] == nil {
				written[e.Name] = &aetherv1.WrittenOutput{Name: e.Name}
				entries = append(entries, &aetherv1.CallJournal{Written: []*aetherv1.WrittenOutput{written[e.Name]}})
			}
			if e.Kind == store.EventText {
				written[e.Name].TextBytes += uint64(len(e.Data))
			} else {
				written[e.Name].Parts++
			}
		}
	}
	return entries
}

// addSteps adds the steps from a name on to a page, as far as it has room. A page that has no other
// entries takes at least one.
func (s *Service) addSteps(ctx context.Context, page *aetherv1.CallJournal, t *store.Task, first string, room int64) error {
	if t.Replay.Steps == 0 {
		return nil
	}
	steps, err := s.o.Store.CallSteps(ctx, store.StepQuery{TaskID: t.ID, First: first})
	if err != nil {
		return err
	}
	n := 0
	for ; n < len(steps) && (steps[n].Bytes <= room || room == taskwire.MaxPageBytes); n++ {
		room -= steps[n].Bytes
	}
	if n < len(steps) {
		page.NextPageToken = stepsFrom + steps[n].Name
	}
	if n == 0 {
		return nil
	}
	steps, err = s.o.Store.CallSteps(ctx, store.StepQuery{TaskID: t.ID, First: first, Last: steps[n-1].Name, WithData: true})
	for _, step := range slices.DeleteFunc(steps, func(step store.CallStep) bool { return !replays(&step, t) }) {
		page.Steps = append(page.Steps, journal.WireStep(&step, t.ID))
	}
	return err
}

package journal

import (
	"context"
	"crypto/sha256"
	"fmt"
	"hash"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
)

// source is the step or the child from which output comes. It is zero for the handler itself.
type source struct{ step, child string }

func sourceOf(e *store.TaskEvent) source { return source{e.Detail.Step, e.Detail.Child} }

// ownOutput measures what the handler itself has written under one name.
type ownOutput struct {
	written     *aetherv1.WrittenOutput
	text, parts hash.Hash
}

// add returns what an event adds to OutputMark.size.
func (o *ownOutput) add(e *store.TaskEvent) uint64 {
	switch {
	case e.Kind == store.EventText:
		o.text.Write(e.Data)
		o.written.TextBytes += uint64(len(e.Data))
		return uint64(len(e.Data))
	case e.Detail.Files != "":
		fmt.Fprint(o.parts, "file ")
	default:
		fmt.Fprintf(o.parts, "%s %d %s", e.MediaType, len(e.Data), e.Data)
	}
	o.written.Parts++
	return 1
}

// describeOutput returns what a replay needs to tell whether it writes the same.
func describeOutput(output []store.TaskEvent) (own []*aetherv1.OwnOutput, sources []*aetherv1.OutputSource) {
	byName, bySource := map[string]*ownOutput{}, map[source]*aetherv1.OutputSource{}
	var size uint64
	for i := range output {
		e := &output[i]
		if from := sourceOf(e); from != (source{}) {
			if bySource[from] == nil {
				bySource[from] = &aetherv1.OutputSource{Step: from.step, ChildId: from.child, OwnBefore: size}
				sources = append(sources, bySource[from])
			}
			bySource[from].ChildSeq = uint64(e.Detail.ChildSeq)
			continue
		}
		if byName[e.Name] == nil {
			byName[e.Name] = &ownOutput{&aetherv1.WrittenOutput{Name: e.Name}, sha256.New(), sha256.New()}
			own = append(own, &aetherv1.OwnOutput{Written: byName[e.Name].written})
		}
		size += byName[e.Name].add(e)
	}
	for _, o := range own {
		measured := byName[o.GetWritten().GetName()]
		o.TextSha256, o.PartsSha256 = measured.text.Sum(nil), measured.parts.Sum(nil)
	}
	return own, sources
}

// Repair voids all output of a call, or restores that of one source.
func (s *Service) Repair(ctx context.Context, turn Turn, r *aetherv1.RepairOutput) error {
	wanted := source{r.GetRestore().GetStep(), r.GetRestore().GetChildId()}
	if r.GetRestore() != nil && (wanted.step == "") == (wanted.child == "") {
		return invalid("restore: set either step or child_id")
	}
	if _, err := turn.Call(ctx, false); err != nil {
		return err
	}
	isWanted := func(e store.TaskEvent) bool { return sourceOf(&e) == wanted }
	return turn.AddEvents(ctx, func(j *taskevent.Journal) ([]store.TaskEvent, error) {
		overtaken := uint64(j.Last.Turn) == r.GetTurn() && uint64(j.Last.Written) > r.GetOffset()
		switch {
		case overtaken:
			return nil, nil
		case r.GetRestore() == nil:
			return s.o.Events.Void(j, func(*store.EventDetail) bool { return true }), nil
		case slices.ContainsFunc(j.Output, isWanted):
			return nil, nil
		}
		return s.o.Events.Restore(ctx, j, isWanted)
	})
}

package taskevent

import (
	"cmp"
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// placeRelayed sets the origin of rows that relay what a child has repeated after a reset. Such output
// keeps its place before a question of the call. rows are the numbered events.
func (s *Service) placeRelayed(ctx context.Context, t *store.Task, events []*aetherv1.StoredEvent, rows []store.TaskEvent) error {
	repeats := func(e *aetherv1.StoredEvent) bool { return e.GetChildId() != "" && e.GetOriginSeq() != 0 }
	if !t.Replay.Required || !slices.ContainsFunc(events, repeats) {
		return nil
	}
	type relayed struct{ childSeq, place int64 }
	first := map[string][]relayed{} // by child, with rising childSeq
	var question int64
	err := s.each(ctx, t.ID, 0, func(e *store.TaskEvent) bool {
		if Asks(e) {
			question = e.Seq
		}
		if d, known := &e.Detail, first[e.Detail.Child]; d.Child != "" && (len(known) == 0 || known[len(known)-1].childSeq < d.ChildSeq) {
			first[d.Child] = append(known, relayed{d.ChildSeq, cmp.Or(e.Origin(), e.Seq)})
		}
		return true
	})
	for i, e := range events {
		known := first[e.GetChildId()]
		at, _ := slices.BinarySearchFunc(known, e.GetOriginSeq(), func(r relayed, seq uint64) int { return cmp.Compare(uint64(r.childSeq), seq) })
		if repeats(e) && at < len(known) && known[at].place < question {
			rows[i].Detail.Origin = known[at].place
		}
	}
	return err
}

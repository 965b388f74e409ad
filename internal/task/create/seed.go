package create

import (
	"cmp"
	"context"
	"strconv"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/journal"
)

// seedChild gives a drafted child the seed of its step keys. The seed depends on no id and no seq that the
// child would get anew after a failover has lost it.
func (s *Service) seedChild(ctx context.Context, r *aetherv1.CreateTaskRequest, parent, t *store.Task) (err error) {
	if key := r.GetIdempotencyKey(); key != "" {
		deriveSeed(t, parent, "key", key)
		return nil
	}
	var replies int
	if !parent.Replay.Resumable && parent.Turn > 1 {
		replies, err = s.o.Events.CountReplies(ctx, parent.ID)
		if err != nil {
			return err
		}
	}
	ordinal := strconv.Itoa(int(r.GetCall().GetParent().GetOrdinal()))
	deriveSeed(t, parent, "content", strconv.Itoa(replies), ordinal, t.Target, t.Implementation,
		r.GetCall().GetMediaType(), file.Fingerprint(t.Spec.Files), string(t.Payload))
	return nil
}

// seedSuccessor gives step keys of its own to a child that replaces an ended one.
func seedSuccessor(t, ended *store.Task) { deriveSeed(t, ended, "successor") }

func deriveSeed(t, from *store.Task, identity ...string) {
	t.Spec.KeySeed = journal.DeriveSeed(cmp.Or(from.Spec.KeySeed, from.ID), identity...)
}

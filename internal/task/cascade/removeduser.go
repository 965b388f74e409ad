package cascade

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

const (
	// removalSettles is the time after which a removed user can make no further call: every gateway
	// has ended the user's sessions, and their last writes have timed out.
	removalSettles = 30 * time.Second
	// maxRemovalReads bounds the pages of calls that one run reads.
	maxRemovalReads = 10
)

// removal is this gateway's progress with the calls of a removed user. Only the membership is stored,
// so a newly elected gateway starts again with every removed user.
type removal struct {
	// after is the position in a pass over the user's calls, which began at passAt.
	after  store.TaskPage
	passAt time.Time
	// done is set by the end of a pass that began after the removal had settled.
	done bool
}

// CancelCallsOfRemoved cancels the open calls of the users that an operator has removed from a workspace.
func (s *Service) CancelCallsOfRemoved(ctx context.Context) error {
	current := map[workspace.Removal]removal{}
	var pending []workspace.Removal
	for _, who := range s.o.Removed() {
		if current[who] = s.removals[who]; !current[who].done {
			pending = append(pending, who)
		}
	}
	s.removals = current
	// The latest removal comes first. A pass that has just ended must not keep the others waiting.
	slices.SortFunc(pending, func(a, b workspace.Removal) int {
		return cmp.Or(current[a].passAt.Compare(current[b].passAt), b.Seen.Compare(a.Seen))
	})
	for reads := 0; len(pending) > 0 && reads < maxRemovalReads; reads++ {
		r, err := s.cancelPageOf(ctx, pending[0], current[pending[0]])
		if err != nil {
			return err
		}
		if current[pending[0]] = r; r.after.ID == "" {
			pending = pending[1:]
		}
	}
	return nil
}

// cancelPageOf cancels the next page of a removed user's calls, and returns the progress.
func (s *Service) cancelPageOf(ctx context.Context, who workspace.Removal, r removal) (removal, error) {
	if r.after.ID == "" {
		r.passAt = s.o.Now()
	}
	// The root caller also finds the detached children, which outlive the user's own calls.
	f := store.TaskFilter{RootCaller: machine.OwnerOfUser(who.User), Workspaces: []string{who.Workspace}, Calls: true, Active: true}
	calls, err := s.o.Store.Tasks(ctx, f, r.after, taskwire.MaxPage)
	if err != nil {
		return r, err
	}
	if len(calls) == taskwire.MaxPage {
		r.after = writer.PageAfter(calls)
	} else {
		r.after, r.done = store.TaskPage{}, r.passAt.Sub(who.Seen) >= removalSettles
	}
	_, err = s.o.Writer.CancelAll(ctx, calls, nil, "the user was removed from the workspace")
	return r, err
}

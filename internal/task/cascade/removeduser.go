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
	// removalSettles is the time after which a removed user can create no further call or task: every gateway
	// has ended the user's sessions, and their last writes have timed out.
	removalSettles = 30 * time.Second
	// maxRemovalReads bounds the pages of calls and tasks that one run reads.
	maxRemovalReads = 10
)

// removal is this gateway's progress with the work of a removed user. Only the membership is stored,
// so a newly elected gateway starts again with every removed user.
type removal struct {
	// filter and after are the position in a pass over [workOf] the user, which began at passAt.
	filter int
	after  store.TaskPage
	passAt time.Time
	// done is set by the end of a pass that began after the removal had settled.
	done bool
}

func (r removal) betweenPasses() bool { return r.filter == 0 && r.after.ID == "" }

// workOf returns the filters of what a removal cancels. They omit the launches that the user has triggered,
// because those workers also serve other users.
func workOf(who workspace.Removal) []store.TaskFilter {
	user, in := machine.OwnerOfUser(who.User), []string{who.Workspace}
	// The root caller also finds the detached children, which outlive the user's own calls.
	filters := []store.TaskFilter{{RootCaller: user, Workspaces: in, Calls: true, Active: true}}
	if who.CancelsTasks {
		modes := []store.TaskMode{store.TaskSelf, store.TaskTargeted, store.TaskPool}
		filters = append(filters, store.TaskFilter{Creator: user, Workspaces: in, NoCalls: true, Modes: modes, Active: true})
	}
	return filters
}

// CancelWorkOfRemoved cancels the open calls and tasks of the users that an operator has removed from a workspace.
func (s *Service) CancelWorkOfRemoved(ctx context.Context) error {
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
		if current[pending[0]] = r; r.betweenPasses() {
			pending = pending[1:]
		}
	}
	return nil
}

// cancelPageOf cancels the next page of a removed user's work, and returns the progress.
func (s *Service) cancelPageOf(ctx context.Context, who workspace.Removal, r removal) (removal, error) {
	if r.betweenPasses() {
		r.passAt = s.o.Now()
	}
	filters := workOf(who)
	page, err := s.o.Store.Tasks(ctx, filters[r.filter], r.after, taskwire.MaxPage)
	if err != nil {
		return r, err
	}
	if len(page) == taskwire.MaxPage {
		r.after = writer.PageAfter(page)
	} else {
		r.filter, r.after = (r.filter+1)%len(filters), store.TaskPage{}
	}
	r.done = r.betweenPasses() && r.passAt.Sub(who.Seen) >= removalSettles
	_, err = s.o.Writer.CancelAll(ctx, page, nil, "the user was removed from the workspace")
	return r, err
}

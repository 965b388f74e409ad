package session

import (
	"context"
	"errors"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/base/bucket"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// location is a session's workspace and that workspace's generation. It is read without a lock, and
// replaced while handling is held.
type location struct {
	workspace  string // "" for none
	generation uint32
}

// switchRate limits a user's workspace switches, because each may query the limits shared with other
// gateways.
var switchRate = bucket.Rate{PerSecond: 50, Burst: 50}

const (
	// switchRetry is the time in which switchRate gains a token.
	switchRetry = 20 * time.Millisecond
	// switchTimeout bounds the checks of a switch. The client's later frames wait meanwhile.
	switchTimeout = 5 * time.Second
	// switchFrame identifies the frame in an error's details, because it has no request id.
	switchFrame = "switch_workspace"
)

// switchWorkspace moves a user to another workspace, or changes nothing. It blocks the receive
// loop, so earlier frames use the old workspace and later ones wait for the result. The checks may
// need I/O, and run without holding handling, so that the session can end meanwhile. The switch
// itself only changes memory. It reports false if the session has ended.
func (s *frameHandler) switchWorkspace(f *aetherv1.SwitchWorkspace) bool {
	if s.hasEnded() {
		return false
	}
	to := f.GetNewWorkspaceId()
	move, rejection := s.prepareSwitch(to)
	handled := s.withHandling(func() {
		if rejection == nil {
			rejection = s.commitSwitch(to, move)
		}
		if rejection != nil {
			s.rejectSwitch(to, rejection)
		}
	})
	if !handled {
		move.Cancel()
	}
	return handled
}

// prepareSwitch checks that the user may enter a workspace, and reserves a place in its session
// limit. The reservation is nil if the user is already there.
func (s *Session) prepareSwitch(to string) (*limits.PendingMove, *wireerr.Error) {
	switch {
	case s.kind != acl.User:
		return nil, wireerr.New(wireerr.InvalidPrincipal, "only users can switch workspaces")
	case address.ValidWorkspace(to) != nil:
		return nil, wireerr.New(wireerr.InvalidArgument, "new_workspace_id: %v", address.ValidWorkspace(to))
	case !s.switches.Take(switchRate, s.m.o.Now()):
		return nil, wireerr.New(wireerr.RateLimited, "too many workspace switches").After(switchRetry)
	case !s.mayEnter(to):
		return nil, errNoMembership(to)
	case to == s.location.Load().workspace:
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(s.st.Context(), switchTimeout)
	defer cancel()
	s.m.wg.Go(func() {
		select {
		case <-s.ended:
			cancel()
		case <-ctx.Done():
		}
	})
	err := s.m.o.Router.Workspaces().Ensure(ctx, to, s.lifetime.held.Load().credential.Subject)
	cooldown, coolingDown := errors.AsType[*store.CooldownError](err)
	switch {
	case err == nil:
	case errors.Is(err, workspace.ErrNotFound):
		return nil, errNoMembership(to)
	case coolingDown:
		return nil, errSwitchFailed("workspace %q was deleted a moment ago", to).After(cooldown.After)
	default:
		s.m.o.Logger.Warn("a workspace could not be created", "workspace", to, "error", err)
		return nil, errSwitchFailed("the workspace could not be created")
	}
	move, err := s.account.Move(ctx, to)
	full, isFull := errors.AsType[*limits.SessionsError](err)
	switch {
	case isFull:
		return nil, errSwitchFailed("%s", full.Error()).After(sessionLimitRetry)
	case err != nil:
		return nil, errSwitchFailed("cannot check the limits shared with other gateways")
	}
	return move, nil
}

func errSwitchFailed(format string, args ...any) *wireerr.Error {
	return wireerr.New(wireerr.WorkspaceSwitchFailed, format, args...)
}

// errNoMembership returns the same error for a missing workspace and for one that excludes the user.
func errNoMembership(workspace string) *wireerr.Error {
	return wireerr.New(wireerr.PermissionDenied, "the user has "+wireerr.PhraseNoMembership+" in workspace %q, or it does not exist", workspace)
}

// mayEnter reports whether the session's user may be in a workspace.
func (s *Session) mayEnter(workspace string) bool {
	s.handling.Lock()
	covered := s.principal.Workspaces
	s.handling.Unlock()
	return s.m.o.Router.Members().MayEnter(s.claimedID.UserID, workspace, covered)
}

// commitSwitch makes the switch, unless the workspace or the membership has gone since prepareSwitch. The
// caller holds handling.
func (s *Session) commitSwitch(to string, move *limits.PendingMove) *wireerr.Error {
	r := s.m.o.Router
	generation, exists := r.Workspaces().Check(to)
	if !exists || !r.Members().MayEnter(s.claimedID.UserID, to, s.principal.Workspaces) {
		move.Cancel()
		return errNoMembership(to)
	}
	if s.recovery != nil {
		s.recovery.mu.Lock()
		defer s.recovery.mu.Unlock()
	}
	if was := s.location.Load(); was.workspace == to && was.generation == generation {
		if s.hasDeliveryOptions {
			s.urgent(switchedFrame(to, s.recovery.current()))
			s.recovery.request() // the client now forgets its positions
		}
		return nil
	}
	// From here on nothing can fail.
	from := s.principal.Workspace
	s.principal.Workspace = to
	reads := subscriptions(&s.principal, s.claimedID)
	s.addresses = slices.Concat(reads.Exclusive, reads.Shared)
	var confirm func([]broadcast.Bookmark) []byte
	if s.hasDeliveryOptions {
		confirm = func(bookmarks []broadcast.Bookmark) []byte {
			return switchedFrame(to, s.recovery.ticket(location{to, generation}, bookmarks))
		}
	}
	move.Commit()
	if !s.sub.Move(to, reads.Shared, confirm) {
		s.endSlowReader()
	}
	s.location.Store(&location{to, generation})
	s.m.stats.Switched.Add(1)
	s.m.o.Audit.Record(audit.Event{
		Kind: audit.Connect, Actor: s.identity, Action: "switch", Target: to, Outcome: audit.OK, Detail: "from workspace " + from,
	})
	// A concurrent removal from the new workspace has missed this session, which was still in the
	// old one.
	s.endIfWorkspaceLost()
	return nil
}

// rejectSwitch rejects a switch. The session stays in its workspace.
func (s *frameHandler) rejectSwitch(to string, err *wireerr.Error) {
	if err.Code != wireerr.InvalidArgument {
		err = err.With("workspace", to)
	}
	s.recordRejection("switch", to, err)
	s.urgent(router.ErrorFrame("", err.With("frame", switchFrame)))
}

package session

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"google.golang.org/grpc/codes"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/task/query"
)

// Info describes a live session.
type Info struct {
	ID, Identity string
	Kind         acl.Kind
	// Workspace is the current workspace. It is empty for kinds that have none.
	Workspace   string
	ConnectedAt time.Time
	// ExpiresAt is the expiry of its credential; zero means never.
	ExpiresAt time.Time
	// Peer is the other end of its connection.
	Peer string
}

// Key orders sessions: by identity, then by id.
func (i Info) Key() string { return i.Identity + "\x00" + i.ID }

// Filter selects sessions. An empty field matches all.
type Filter struct {
	Workspace, Kind, IdentityPrefix string
	// After skips the sessions up to and including this [Info.Key].
	After string
}

func (f *Filter) matches(i *Info) bool {
	return (f.Workspace == "" || i.Workspace == f.Workspace) && (f.Kind == "" || i.Kind.String() == f.Kind) &&
		strings.HasPrefix(i.Identity, f.IdentityPrefix) && (f.After == "" || i.Key() > f.After)
}

// List returns up to limit of this gateway's live sessions in the order of
// their keys, and whether there are more.
func (m *Manager) List(f Filter, limit int) (list []Info, more bool) {
	for _, s := range m.all() {
		if s.hasEnded() {
			continue
		}
		if i := s.info(); f.matches(&i) {
			list = append(list, i)
		}
	}
	slices.SortFunc(list, func(a, b Info) int { return cmp.Compare(a.Key(), b.Key()) })
	if len(list) > limit {
		return list[:limit], true
	}
	return list, false
}

// Place is a kind of principal in a workspace. The workspace is empty for kinds that have none.
type Place struct {
	Kind      acl.Kind
	Workspace string
}

// Tally counts the sessions by kind and workspace.
func (m *Manager) Tally() map[Place]int {
	tally := map[Place]int{}
	for _, s := range m.all() {
		if !s.hasEnded() {
			tally[Place{s.kind, s.location.Load().workspace}]++
		}
	}
	return tally
}

func (s *Session) info() Info {
	i := Info{
		ID: s.id, Identity: s.identity, Kind: s.kind, Workspace: s.location.Load().workspace, ConnectedAt: s.connectedAt, Peer: s.st.Peer(),
	}
	if ms := s.lifetime.held.Load().expiresAtMs(); ms > 0 {
		i.ExpiresAt = time.UnixMilli(ms)
	}
	return i
}

// hasEnded reports whether the session has a cause to end. Its teardown may still be running.
func (s *Session) hasEnded() bool {
	select {
	case <-s.ended:
		return true
	default:
		return false
	}
}

// Kick evicts the local sessions with an id or an identity, for an operator, and returns them.
// Without reconnect, their clients get a signal not to reconnect automatically.
func (m *Manager) Kick(target, reason string, reconnect bool) []Info {
	var kicked []Info
	windows := query.AllWindows(target)
	for _, s := range m.all() {
		if (s.id == target || s.identity == target || windows != target && strings.HasPrefix(s.identity, windows)) && s.kick(reason, reconnect) {
			kicked = append(kicked, s.info())
		}
	}
	return kicked
}

func (s *Session) kick(reason string, reconnect bool) bool {
	text := "an operator has ended the session"
	if reason != "" {
		text += ": " + reason
	}
	if reconnect {
		s.end(cause{err: unavailable(0, "%s", text), flush: true, receipts: true})
		return true
	}
	return s.evict(codes.Aborted, "KICKED", text)
}

package router

import (
	"cmp"
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/router/filter"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// allPools matches the address of every pool.
var allPools = func() *subject.Pattern {
	p, err := subject.CompileAddress(subject.Strict, address.PoolPrefix+"*::*")
	if err != nil {
		panic(err)
	}
	return p
}()

// listening is a session's listener and the partition whose lock guards it.
type listening struct {
	p *partition
	*broadcast.Listener
}

// Broadcasts returns the hub of the shared addresses.
func (r *Router) Broadcasts() *broadcast.Hub { return r.hub }

// MayFilter denies filters that watch pools, unless a rule could allow the principal to watch one.
func (r *Router) MayFilter(p *acl.Principal, f *filter.Set) *wireerr.Error {
	if f.Watches() && !r.rules.MightAllow(p, acl.ActionObserve, allPools) {
		return wireerr.New(wireerr.PermissionDenied, "no rule allows %s to observe this worker pool", p.Name())
	}
	return nil
}

func (s *Subscription) newListeners(names []string) []listening {
	list, user := make([]listening, len(names)), s.user()
	for i, name := range names {
		list[i] = listening{s.r.partitionOf(name), broadcast.NewListener(name, s.box, s.reads.Identity, s.reads.Echo, s.reads.Filters)}
		list[i].Metrics, list[i].User = s.reads.Metrics, user
		list[i].Recovers = s.reads.Recover && broadcast.Recoverable([]byte(name))
	}
	return list
}

// user returns a copy of the session's principal if that is a user, and otherwise nil.
func (s *Subscription) user() *acl.Principal {
	if s.reads.Observer.Kind != acl.User {
		return nil
	}
	user := s.reads.Observer
	return &user
}

// SetRoles replaces the roles that decide whose progress a user's session gets. It must not run concurrently with
// [Subscription.Move] or [Subscription.Filter].
func (s *Subscription) SetRoles(roles *acl.Roles) {
	s.reads.Observer.Roles = roles
	user := s.user()
	for _, l := range s.listens {
		l.p.locked(func() { l.User = user })
	}
}

// join adds the listener to its topic. The partition's lock is held, here and in leave.
func (l listening) join() {
	t := l.p.targets[l.Address()]
	if t == nil {
		t = &target{topic: l.p.r.hub.NewTopic(l.Address())}
		l.p.targets[l.Address()] = t
	}
	t.topic.Join(l.Listener)
	if l.Recovers {
		l.advance()
	}
}

func (l listening) leave() {
	if t := l.p.topicOf(l.Address()); t != nil && t.Leave(l.Listener) {
		delete(l.p.targets, l.Address())
	}
}

// topicOf returns the topic of a shared address, or nil if it has no listener. The lock is held.
func (p *partition) topicOf(name string) *broadcast.Topic {
	if t := p.targets[name]; t != nil {
		return t.topic
	}
	return nil
}

// joinShared begins the deliveries that have no stored position.
func (s *Subscription) joinShared(ctx context.Context) {
	s.listens = s.newListeners(s.reads.Shared)
	var recovering []listening
	for _, l := range s.listens {
		if l.Recovers {
			recovering = append(recovering, l)
		} else {
			l.p.locked(l.join)
		}
	}
	if len(recovering) > 0 {
		s.joinRecovering(ctx, recovering)
	}
	s.reads.Received = nil // the client has chosen its size
	s.recipient = s.r.hub.AddRecipient(s.box, s.reads.Identity, s.reads.Workspace, s.reads.Covers)
	s.watch(s.reads.Filters)
}

func (s *Subscription) leaveShared() {
	s.recipient.Remove()
	for _, l := range s.listens {
		l.p.locked(l.leave)
	}
	s.watch(nil)
}

// Filter replaces the session's filters. Its queued messages stay. Filter must not run concurrently
// with [Subscription.Move] or [Subscription.Leave].
func (s *Subscription) Filter(f *filter.Set) {
	s.reads.Filters = f
	for _, l := range s.listens {
		l.p.locked(func() {
			if t := l.p.topicOf(l.Address()); t != nil {
				t.SetFilter(l.Listener, f)
			}
		})
	}
	for _, in := range s.inboxes {
		in.Narrow(in.p.excluded(f.Of(in.topic)))
	}
	s.watch(f)
}

// watch starts, changes or stops the watching of pools, as the filters say.
func (s *Subscription) watch(f *filter.Set) {
	if !f.Watches() {
		for i, w := range s.watchers {
			p := s.r.parts[i]
			p.locked(func() { p.watchers.Leave(w) })
		}
		s.watchers = nil
		return
	}
	for i, p := range s.r.parts {
		if i == len(s.watchers) {
			s.watchers = append(s.watchers, &broadcast.Watcher{Box: s.box, Principal: s.reads.Observer, OwnPool: s.reads.Workers})
		}
		p.locked(func() { p.watchers.Join(s.watchers[i], f.OfKind(address.PrefixTaskBroadcast)) })
	}
}

// Move switches a session to another workspace in one step. The session leaves its shared addresses
// and loses their queued messages, and joins the new addresses. Before their messages it receives the
// frame that confirm makes of their bookmarks, unless confirm is nil. confirm may take only leaf locks.
// Its exclusive addresses do not change. Move reports whether the mailbox took the frame. It must
// not run concurrently with [Subscription.Leave].
func (s *Subscription) Move(workspace string, shared []string, confirm func([]broadcast.Bookmark) []byte) (queued bool) {
	s.reads.Observer.Workspace = workspace
	for i, w := range s.watchers {
		s.r.parts[i].locked(func() { w.Principal.Workspace = workspace })
	}
	joins := s.newListeners(shared)
	// These partitions include those of both workspaces' progress. Only Move holds several
	// partition locks, and it takes them in order.
	var parts []*partition
	for _, l := range slices.Concat(s.listens, joins) {
		parts = append(parts, l.p)
	}
	slices.SortFunc(parts, func(a, b *partition) int { return cmp.Compare(a.id, b.id) })
	for _, p := range slices.Compact(parts) {
		p.mu.Lock()
		defer p.mu.Unlock()
	}
	for _, l := range s.listens {
		l.leave()
	}
	s.recipient.Stop()
	var bookmarks []broadcast.Bookmark
	for _, l := range joins {
		l.join()
		if l.Recovers {
			bookmarks = append(bookmarks, l.Bookmark)
		}
	}
	queued = confirm == nil || s.box.Urgent(confirm(bookmarks))
	s.listens = joins
	s.recipient = s.r.hub.AddRecipient(s.box, s.reads.Identity, workspace, s.reads.Covers)
	return queued
}

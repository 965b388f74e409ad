package storetest

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var (
	_ store.Positions = (*Memory)(nil)
	_ store.Sessions  = (*Memory)(nil)
)

type consumerKey struct{ identity, address string }

// Position implements [store.Positions].
func (m *Memory) Position(ctx context.Context, identity, address string) (position uint64, ok bool, err error) {
	position, err = query(ctx, m, "Position", func() uint64 {
		p, found := m.positions[consumerKey{identity, address}]
		ok = found
		return p.row.Position
	}, identity, address)
	return position, ok, err
}

// PositionsOf implements [store.Positions].
func (m *Memory) PositionsOf(ctx context.Context, identity string) ([]store.Position, error) {
	return m.listPositions(ctx, "PositionsOf", identity, func(k consumerKey) bool { return k.identity == identity })
}

// PositionsUnder implements [store.Positions].
func (m *Memory) PositionsUnder(ctx context.Context, prefix string) ([]store.Position, error) {
	return m.listPositions(ctx, "PositionsUnder", prefix, func(k consumerKey) bool { return strings.HasPrefix(k.address, prefix) })
}

func (m *Memory) listPositions(ctx context.Context, method, text string, want func(consumerKey) bool) ([]store.Position, error) {
	return query(ctx, m, method, func() (list []store.Position) {
		for key, p := range m.positions {
			if want(key) {
				list = append(list, p.row)
			}
		}
		slices.SortFunc(list, func(a, b store.Position) int {
			return cmp.Or(strings.Compare(a.Address, b.Address), strings.Compare(a.Identity, b.Identity))
		})
		return list
	}, text)
}

// eachCommit checks all commits, and then applies them, oldest epoch first.
func (m *Memory) eachCommit(ctx context.Context, method string, commits []store.Commit, apply func(store.Commit)) error {
	return m.call(ctx, method, func() error {
		for _, c := range commits {
			if err := checkValues(c.Position|c.Epoch, c.Identity, c.Address); err != nil {
				return err
			}
		}
		for _, c := range slices.SortedFunc(slices.Values(commits), func(a, b store.Commit) int { return cmp.Compare(a.Epoch, b.Epoch) }) {
			apply(c)
		}
		return nil
	})
}

// Commit implements [store.Positions].
func (m *Memory) Commit(ctx context.Context, commits []store.Commit) error {
	return m.eachCommit(ctx, "Commit", commits, m.commit)
}

func (m *Memory) commit(c store.Commit) {
	key := consumerKey{c.Identity, c.Address}
	old, found := m.positions[key]
	if m.vouch(c.Log) != nil || c.Epoch < old.row.Epoch {
		return
	}
	raises := !found || c.Position > old.row.Position
	if raises {
		m.prune(c.Address, int64(c.Position))
	}
	if raises || c.Epoch > old.row.Epoch {
		m.positions[key] = stamp(m, store.Position{Identity: c.Identity, Address: c.Address, Position: max(c.Position, old.row.Position), Epoch: c.Epoch})
	}
}

// RewindPositions implements [store.Positions].
func (m *Memory) RewindPositions(ctx context.Context, to []store.Commit) error {
	return m.eachCommit(ctx, "RewindPositions", to, func(c store.Commit) { m.rewind(c) })
}

// rewind lowers a position and returns the old one. It returns 0 if it changes nothing.
func (m *Memory) rewind(to store.Commit) (was uint64) {
	key := consumerKey{to.Identity, to.Address}
	p := m.positions[key].row
	if p.Epoch > to.Epoch || p.Position <= to.Position {
		return 0
	}
	was, p.Position = p.Position, to.Position
	m.positions[key] = stamp(m, p)
	return was
}

// ExpirePositions implements [store.Positions].
func (m *Memory) ExpirePositions(ctx context.Context, before time.Time) (int64, error) {
	return query(ctx, m, "ExpirePositions", func() int64 { return expireRows(m.positions, before) })
}

// KeepUnread implements [store.Sessions].
func (m *Memory) KeepUnread(ctx context.Context, s store.Session) error {
	return m.eachCommit(ctx, "KeepUnread", []store.Commit{{Identity: s.Identity, Address: s.Address, Epoch: s.Epoch}}, func(c store.Commit) {
		if !m.wasRead(c.Address) && c.Epoch > m.unreadEpochs[c.Address] {
			m.commit(c)
			m.unreadEpochs[c.Address] = c.Epoch
		}
	})
}

func (m *Memory) wasRead(address string) bool {
	p, found := m.positions[consumerKey{address, address}]
	return found && (p.row.Epoch != m.unreadEpochs[address] || p.row.Epoch == 0 && p.row.Position > 0)
}

// BeginSession implements [store.Sessions].
func (m *Memory) BeginSession(ctx context.Context, s store.Session) error {
	_, err := m.ResumeSession(ctx, s)
	return err
}

// ResumeSession implements [store.Sessions].
func (m *Memory) ResumeSession(ctx context.Context, s store.Session) (from store.Resumption, err error) {
	err = m.call(ctx, "ResumeSession", func() error {
		if err := checkValues(s.Epoch, s.Identity, s.Address, s.Workspace); err != nil {
			return err
		}
		key := consumerKey{s.Identity, s.Address}
		p, known := m.positions[key]
		if s.Epoch < max(p.row.Epoch, m.sessions[key].row.Epoch) {
			return store.ErrFenced
		}
		m.sessions[key] = stamp(m, s)
		if known {
			p.row.Epoch = s.Epoch
			m.positions[key] = stamp(m, p.row)
		}
		from = store.Resumption{Position: p.row.Position, Known: known, Retries: m.retries[s.Address].where(nil)}
		return nil
	})
	return from, err
}

// TouchSessions implements [store.Sessions].
func (m *Memory) TouchSessions(ctx context.Context, sessions []store.Session) error {
	commits := make([]store.Commit, len(sessions))
	for i, s := range sessions {
		commits[i] = store.Commit{Identity: s.Identity, Address: s.Address, Epoch: s.Epoch}
	}
	return m.eachCommit(ctx, "TouchSessions", commits, func(c store.Commit) {
		key := consumerKey{c.Identity, c.Address}
		if s, found := m.sessions[key]; found && s.row.Epoch == c.Epoch {
			m.sessions[key] = stamp(m, s.row)
		}
		if p, found := m.positions[key]; found && p.row.Epoch == c.Epoch {
			m.positions[key] = stamp(m, p.row)
		}
	})
}

// ExpireSessions implements [store.Sessions].
func (m *Memory) ExpireSessions(ctx context.Context, before time.Time) (int64, error) {
	return query(ctx, m, "ExpireSessions", func() int64 { return expireRows(m.sessions, before) })
}

// CountSessions implements [store.Sessions].
func (m *Memory) CountSessions(ctx context.Context) (map[string]int64, error) {
	return query(ctx, m, "CountSessions", func() map[string]int64 {
		counts := map[string]int64{}
		for _, s := range m.sessions {
			counts[s.row.Workspace]++
		}
		return counts
	})
}

// HasAddress implements [store.Sessions].
func (m *Memory) HasAddress(ctx context.Context, address string) (bool, error) {
	return query(ctx, m, "HasAddress", func() bool {
		_, hasSession := m.sessions[consumerKey{address, address}]
		_, hasRange := m.ranges[address]
		return hasSession || hasRange || len(m.segments[address]) > 0
	})
}

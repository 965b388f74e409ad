package storetest

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var (
	_ store.Copies = (*Memory)(nil)
	_ store.Losses = (*Memory)(nil)
)

// copyPage and copyPageBytes bound a page of copies, as in the databases.
const copyPage, copyPageBytes = 256, 1 << 20

type copyKey struct {
	partition int
	position  int64
	address   string
}

// inLog is call for a change whose positions belong to one generation of a log.
func (m *Memory) inLog(ctx context.Context, method string, log store.LogRef, f func() error) error {
	return m.call(ctx, method, func() error {
		if mark := m.marks[log.Partition]; mark.Generation == 0 || mark.Resetting || mark.Generation != log.Generation {
			return store.ErrOtherLog
		}
		return f()
	})
}

// copiesWhere returns the keys of the copies that want accepts, ordered by position and address.
func (m *Memory) copiesWhere(want func(copyKey) bool) (keys []copyKey) {
	for key := range m.copies {
		if want(key) {
			keys = append(keys, key)
		}
	}
	slices.SortFunc(keys, func(a, b copyKey) int {
		return cmp.Or(cmp.Compare(a.position, b.position), strings.Compare(a.address, b.address))
	})
	return keys
}

func (m *Memory) isRetried(key copyKey) bool {
	_, found := m.retries[key.address][uint64(key.position)]
	return found
}

// CopyMark implements [store.Copies].
func (m *Memory) CopyMark(ctx context.Context, partition int) (store.CopyMark, error) {
	return query(ctx, m, "CopyMark", func() store.CopyMark {
		return cmp.Or(m.copyMarks[partition], store.CopyMark{Partition: partition})
	})
}

// ReplaceCopyMark implements [store.Copies].
func (m *Memory) ReplaceCopyMark(ctx context.Context, from, to store.CopyMark, losses []store.Loss) error {
	return m.call(ctx, "ReplaceCopyMark", func() error {
		if stored, found := m.copyMarks[to.Partition]; found && stored != from {
			return store.ErrMarkMoved
		}
		m.copyMarks[to.Partition] = to
		m.addLosses(losses)
		return nil
	})
}

// AddCopies implements [store.Copies].
func (m *Memory) AddCopies(ctx context.Context, log store.LogRef, list []store.Copy) error {
	return m.inLog(ctx, "AddCopies", log, func() error {
		for _, c := range list {
			key := copyKey{log.Partition, c.Position, c.Address}
			if _, found := m.copies[key]; found {
				continue
			}
			for _, user := range []string{c.Sender, c.Receiver} {
				if erasedMS, erased := m.erasures[user]; erased && erasedMS >= c.SentMS {
					c = withdrawn(c)
				}
			}
			m.copies[key] = c
		}
		return nil
	})
}

func withdrawn(c store.Copy) store.Copy {
	c.Sender, c.Receiver, c.Envelope = "", "", nil
	return c
}

// Revoke is [store.Revocations.Revoke], but keeps only erasures, because copies and dead letters depend on them.
func (m *Memory) Revoke(ctx context.Context, r store.Revocation) error {
	return m.call(ctx, "Revoke", func() error {
		if r.What == store.RevokedErased {
			m.erasures[r.ID] = r.Before.UnixMilli()
		}
		return nil
	}, r.ID)
}

// EraseCopies implements [store.Copies].
func (m *Memory) EraseCopies(ctx context.Context, user string) error {
	return m.call(ctx, "EraseCopies", func() error {
		for key, c := range m.copies {
			if user != "" && (c.Sender == user || c.Receiver == user) {
				m.copies[key] = withdrawn(c)
			}
		}
		return nil
	}, user)
}

// ReadCopies implements [store.Copies].
func (m *Memory) ReadCopies(ctx context.Context, r store.CopyRange) ([]store.Copy, error) {
	return query(ctx, m, "ReadCopies", func() (page []store.Copy) {
		keys := m.copiesWhere(func(key copyKey) bool {
			selected := key.address == r.Address || r.Address == "" && key.partition == r.Partition && strings.HasPrefix(key.address, r.Prefix)
			return selected && key.position > r.After && key.position < r.Below
		})
		for size := 0; len(keys) > 0 && len(page) < copyPage && size < copyPageBytes; keys = keys[1:] {
			c := m.copies[keys[0]]
			page, size = append(page, store.Copy{Position: c.Position, Envelope: c.Envelope}), size+len(c.Envelope)
		}
		return slices.CompactFunc(page, func(a, b store.Copy) bool { return a.Position == b.Position })
	}, r.Address, r.Prefix)
}

// CopiesAt implements [store.Copies].
func (m *Memory) CopiesAt(ctx context.Context, partition int, positions []int64) ([]store.Copy, error) {
	return query(ctx, m, "CopiesAt", func() (list []store.Copy) {
		for _, key := range m.copiesWhere(func(key copyKey) bool { return key.partition == partition && slices.Contains(positions, key.position) }) {
			list = append(list, store.Copy{Address: key.address, Position: key.position})
		}
		return list
	})
}

// FindCopies implements [store.Copies].
func (m *Memory) FindCopies(ctx context.Context, partition int, messageID string, limit int) ([]int64, error) {
	return query(ctx, m, "FindCopies", func() (positions []int64) {
		for _, key := range m.copiesWhere(func(key copyKey) bool { return key.partition == partition && m.copies[key].MessageID == messageID }) {
			positions = append(positions, key.position)
		}
		positions = slices.Compact(positions)
		return positions[:min(len(positions), limit)]
	})
}

// CopyBytesOf implements [store.Copies].
func (m *Memory) CopyBytesOf(ctx context.Context, workspace string) (int64, error) {
	return m.sumCopies(ctx, "CopyBytesOf", func(c *store.Copy) bool { return c.Workspace == workspace })
}

// CopyBytes implements [store.Copies].
func (m *Memory) CopyBytes(ctx context.Context) (int64, error) {
	return m.sumCopies(ctx, "CopyBytes", func(*store.Copy) bool { return true })
}

func (m *Memory) sumCopies(ctx context.Context, method string, want func(*store.Copy) bool) (int64, error) {
	return query(ctx, m, method, func() (sum int64) {
		for _, c := range m.copies {
			if want(&c) {
				sum += int64(len(c.Envelope))
			}
		}
		return sum
	})
}

// CopyHolders implements [store.Copies].
func (m *Memory) CopyHolders(ctx context.Context, after string, limit int) ([]store.CopyHolder, error) {
	return query(ctx, m, "CopyHolders", func() []store.CopyHolder {
		holders := map[string]store.CopyHolder{}
		hold := func(address string, partition int, position int64) {
			if known, found := holders[address]; address > after && (!found || position < known.Lowest) {
				holders[address] = store.CopyHolder{Address: address, Partition: partition, Lowest: position}
			}
		}
		for key := range m.copies {
			if m.isRetried(key) {
				key.position = math.MaxInt64
			}
			hold(key.address, key.partition, key.position)
		}
		for _, l := range m.listings {
			hold(l.row.Address, l.row.partition, l.row.Last)
		}
		list := slices.SortedFunc(maps.Values(holders), func(a, b store.CopyHolder) int { return strings.Compare(a.Address, b.Address) })
		return list[:min(len(list), limit)]
	}, after)
}

// ReleaseCopies implements [store.Copies].
func (m *Memory) ReleaseCopies(ctx context.Context, address string, upTo int64, keep map[int64]bool) error {
	return m.call(ctx, "ReleaseCopies", func() error {
		m.release(address, upTo, keep)
		return nil
	}, address)
}

func (m *Memory) release(address string, upTo int64, keep map[int64]bool) {
	maps.DeleteFunc(m.copies, func(key copyKey, _ store.Copy) bool {
		return key.address == address && key.position <= upTo && !keep[key.position]
	})
	m.dropListings(func(l *segmentRow) bool { return l.Address == address && l.Last <= upTo })
}

// ExpireCopies implements [store.Copies].
func (m *Memory) ExpireCopies(ctx context.Context) error {
	return m.call(ctx, "ExpireCopies", func() error {
		maps.DeleteFunc(m.copies, func(key copyKey, c store.Copy) bool {
			return c.ExpiresMS > 0 && c.ExpiresMS < m.now().UnixMilli() && !m.isRetried(key)
		})
		return nil
	})
}

// RetireCopies implements [store.Copies].
func (m *Memory) RetireCopies(ctx context.Context, partition int, below int64, before time.Time, report func([]store.Copy) []store.Loss) (int, error) {
	return query(ctx, m, "RetireCopies", func() (deleted int) {
		keys := m.copiesWhere(func(key copyKey) bool { return key.partition == partition && key.position < below })
		var lost []store.Copy
		for _, key := range keys[:min(len(keys), copyPage)] {
			c := m.copies[key]
			if c.SentMS >= before.UnixMilli() {
				continue
			}
			delete(m.copies, key)
			deleted++
			if len(c.Envelope) > 0 {
				lost = append(lost, store.Copy{Address: c.Address, Position: c.Position, Workspace: c.Workspace})
			}
		}
		m.addLosses(report(lost))
		return deleted
	})
}

// AddLosses implements [store.Losses].
func (m *Memory) AddLosses(ctx context.Context, list []store.Loss) error {
	return m.call(ctx, "AddLosses", func() error {
		m.addLosses(list)
		return nil
	})
}

func (m *Memory) addLosses(list []store.Loss) {
	for _, loss := range list {
		key := store.Loss{Kind: loss.Kind, Workspace: loss.Workspace}
		loss.Messages, loss.FoundMS = loss.Messages+m.losses[key].Messages, m.now().UnixMilli()
		m.losses[key] = loss
	}
}

// Losses implements [store.Losses].
func (m *Memory) Losses(ctx context.Context) ([]store.Loss, error) {
	return query(ctx, m, "Losses", func() []store.Loss {
		return slices.SortedFunc(maps.Values(m.losses), func(a, b store.Loss) int {
			return cmp.Or(cmp.Compare(b.FoundMS, a.FoundMS), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Workspace, b.Workspace))
		})
	})
}

package storetest

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// letterRow is a dead letter with the time at which it was stored.
type letterRow = stamped[store.DeadLetter]

// generation is a key of the counts of dead letters.
type generation struct {
	workspace string
	era       uint32
}

// letterRows are the dead letters of a [Memory].
type letterRows struct {
	rows        []letterRow // by position
	generations map[generation]bool
	mark        store.DeadLetterMark
	added       uint64
	notFinal    bool
}

func (l letterRows) clone() letterRows {
	l.rows, l.generations = slices.Clone(l.rows), maps.Clone(l.generations)
	return l
}

// SetFinal sets whether the newest migration is final. It is in a new store.
func (m *Memory) SetFinal(final bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.letters.notFinal = !final
}

// RequireFinal implements [store.Store].
func (m *Memory) RequireFinal(ctx context.Context, _ int64, feature string) error {
	return m.call(ctx, "RequireFinal", func() error {
		if m.letters.notFinal {
			return &store.NotFinalError{Feature: feature}
		}
		return nil
	})
}

// DeadLetterRows returns all rows of dead letters, including the erased ones.
func (m *Memory) DeadLetterRows() (list []store.DeadLetter) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, r := range m.letters.rows {
		list = append(list, r.row)
	}
	return list
}

// DeadLetterMark implements [store.DeadLetters].
func (m *Memory) DeadLetterMark(ctx context.Context) (store.DeadLetterMark, error) {
	return query(ctx, m, "DeadLetterMark", func() store.DeadLetterMark { return m.letters.mark })
}

func letterTexts(list []store.DeadLetter) (texts []string) {
	for _, l := range list {
		texts = append(texts, l.Workspace, l.Topic, l.Source, l.Sender, l.Receiver, l.Reason, l.FailedBy, l.LastError)
	}
	return texts
}

// equalTo returns the test for a listed dead letter with the id and the digest of l.
func equalTo(l *store.DeadLetter) func(letterRow) bool {
	return func(r letterRow) bool {
		return r.row.Digest == l.Digest && r.row.MessageID == l.MessageID && r.row.State == store.LetterListed
	}
}

// ImportDeadLetters implements [store.DeadLetters].
func (m *Memory) ImportDeadLetters(ctx context.Context, from, to store.DeadLetterMark, list []store.DeadLetter) (bool, error) {
	return query(ctx, m, "ImportDeadLetters", func() bool {
		if m.letters.mark != from {
			return false
		}
		m.letters.mark = to
		for _, l := range list {
			m.letters.rows = slices.DeleteFunc(m.letters.rows, equalTo(&l))
			m.insertLetter(l)
		}
		return true
	}, letterTexts(list)...)
}

// AddDeadLetters implements [store.DeadLetters].
func (m *Memory) AddDeadLetters(ctx context.Context, list []store.DeadLetter) error {
	return m.call(ctx, "AddDeadLetters", func() error {
		all := &m.letters
		if !all.mark.Complete {
			return store.ErrImporting
		}
		for _, l := range list {
			l.Position = max(all.mark.Below+all.mark.Shift, 1) + all.added
			all.added++
			if !slices.ContainsFunc(all.rows, equalTo(&l)) {
				m.insertLetter(l)
			}
		}
		return nil
	}, letterTexts(list)...)
}

// insertLetter skips a dead letter whose position is taken or too low, so that a test notices that.
func (m *Memory) insertLetter(l store.DeadLetter) {
	all := &m.letters
	if n := len(all.rows); n > 0 && all.rows[n-1].row.Position >= l.Position {
		return
	}
	m.eraseLetter(&l)
	all.rows = append(all.rows, stamp(m, l))
	all.generations[generation{l.Workspace, l.Era}] = true
}

func (m *Memory) eraseLetter(l *store.DeadLetter) {
	for _, id := range []string{l.Sender, l.Receiver} {
		if erasedMS, erased := m.erasures[id]; erased && erasedMS >= l.SentMS {
			*l = store.DeadLetter{Position: l.Position, State: store.LetterErased, Workspace: l.Workspace, Era: l.Era}
		}
	}
}

func selects(q *store.DeadLetterQuery, l *store.DeadLetter) bool {
	hasState := l.State == store.LetterListed || q.Removed && l.State != store.LetterErased
	return hasState && q.From <= l.Position && l.Position <= q.To &&
		strings.HasPrefix(l.Topic, q.Prefix) && strings.HasPrefix(l.Source, q.Source) && (q.Address == "" || l.Topic == q.Address) &&
		strings.Contains(strings.ToLower(l.LastError), strings.ToLower(q.ErrorContains)) &&
		(q.Reason == "" || l.Reason == q.Reason) && (q.MessageID == "" || l.MessageID == q.MessageID) &&
		(q.Original == nil || l.Original == *q.Original) && l.DeadMS >= q.Since.UnixMilli()
}

// DeadLetters implements [store.DeadLetters].
func (m *Memory) DeadLetters(ctx context.Context, q store.DeadLetterQuery) (store.DeadLetterPage, error) {
	return query(ctx, m, "DeadLetters", func() (page store.DeadLetterPage) {
		rows := slices.All(m.letters.rows)
		if q.Newest {
			rows = slices.Backward(m.letters.rows)
		}
		var bytes int64
		for _, r := range rows {
			l := r.row
			if !selects(&q, &l) {
				continue
			}
			bytes += l.Size()
			if n := len(page.Letters); n == q.Limit || n > 0 && !q.Brief && bytes > store.DeadLetterPageBytes {
				page.More, page.Next = true, l.Position
				break
			}
			if q.Brief {
				l.Envelope = nil
			}
			l.Digest, l.Sender, l.Receiver = 0, "", ""
			page.Letters = append(page.Letters, l)
		}
		return page
	}, q.Address, q.Prefix, q.Source, q.Reason, q.ErrorContains)
}

// eachListed passes the listed dead letters from one position to another to visit, which may change them.
func (m *Memory) eachListed(from, to uint64, visit func(*store.DeadLetter)) {
	for i := range m.letters.rows {
		if l := &m.letters.rows[i].row; l.State == store.LetterListed && from <= l.Position && l.Position <= to {
			visit(l)
		}
	}
}

// DeadLetterSpan implements [store.DeadLetters].
func (m *Memory) DeadLetterSpan(ctx context.Context, from, to uint64) (store.DeadLetterSpan, error) {
	return query(ctx, m, "DeadLetterSpan", func() (s store.DeadLetterSpan) {
		m.eachListed(from, to, func(l *store.DeadLetter) {
			if s.Count == 0 {
				s.First = l.Position
			}
			s.Count, s.Last = s.Count+1, l.Position
		})
		return s
	})
}

// DeadLetterCounts implements [store.DeadLetters].
func (m *Memory) DeadLetterCounts(ctx context.Context) ([]store.DeadLetterCount, error) {
	return query(ctx, m, "DeadLetterCounts", func() (list []store.DeadLetterCount) {
		for g := range m.letters.generations {
			count := store.DeadLetterCount{Workspace: g.workspace, Era: g.era}
			for _, r := range m.letters.rows {
				if l := &r.row; l.State == store.LetterListed && l.Workspace == g.workspace && l.Era == g.era {
					count.Letters, count.Bytes = count.Letters+1, count.Bytes+l.Size()
				}
			}
			list = append(list, count)
		}
		slices.SortFunc(list, func(a, b store.DeadLetterCount) int {
			return cmp.Or(cmp.Compare(a.Workspace, b.Workspace), cmp.Compare(a.Era, b.Era))
		})
		return list
	})
}

// RemoveDeadLetters implements [store.DeadLetters].
func (m *Memory) RemoveDeadLetters(ctx context.Context, from, to uint64, state store.LetterState) error {
	return m.call(ctx, "RemoveDeadLetters", func() error {
		m.eachListed(from, to, func(l *store.DeadLetter) { l.State, l.Envelope, l.LastError = state, nil, "" })
		return nil
	})
}

// EraseDeadLetters implements [store.DeadLetters]. It returns few positions, so that a test needs several calls.
func (m *Memory) EraseDeadLetters(ctx context.Context) ([]uint64, error) {
	const atOnce = 2
	return query(ctx, m, "EraseDeadLetters", func() (positions []uint64) {
		for i := range m.letters.rows {
			l := &m.letters.rows[i].row
			m.eraseLetter(l)
			if l.State == store.LetterErased && len(positions) < atOnce {
				positions = append(positions, l.Position)
			}
		}
		return positions
	})
}

// ForgetDeadLetters implements [store.DeadLetters].
func (m *Memory) ForgetDeadLetters(ctx context.Context, positions []uint64) error {
	return m.call(ctx, "ForgetDeadLetters", func() error {
		m.letters.rows = slices.DeleteFunc(m.letters.rows, func(r letterRow) bool { return slices.Contains(positions, r.row.Position) })
		return nil
	})
}

// DeleteDeadLettersOf implements [store.DeadLetters].
func (m *Memory) DeleteDeadLettersOf(ctx context.Context, workspace string, era uint32) error {
	return m.call(ctx, "DeleteDeadLettersOf", func() error {
		m.letters.rows = slices.DeleteFunc(m.letters.rows, func(r letterRow) bool { return r.row.Workspace == workspace && r.row.Era <= era })
		maps.DeleteFunc(m.letters.generations, func(g generation, _ bool) bool { return g.workspace == workspace && g.era <= era })
		return nil
	}, workspace)
}

// ExpireDeadLetters implements [store.DeadLetters].
func (m *Memory) ExpireDeadLetters(ctx context.Context, before time.Time, keepRemoved int) error {
	return m.call(ctx, "ExpireDeadLetters", func() error {
		var kept []letterRow
		removed := 0
		for _, r := range slices.Backward(m.letters.rows) {
			listed := r.row.State == store.LetterListed
			if !listed {
				removed++
			}
			if r.at >= before.UnixMilli() && (listed || removed <= keepRemoved) {
				kept = append(kept, r)
			}
		}
		slices.Reverse(kept)
		m.letters.rows = kept
		return nil
	})
}

// TrimDeadLetters implements [store.DeadLetters].
func (m *Memory) TrimDeadLetters(ctx context.Context, workspace string, bytes int64) (int64, error) {
	return query(ctx, m, "TrimDeadLetters", func() (deleted int64) {
		var kept []letterRow
		var size int64
		for _, r := range slices.Backward(m.letters.rows) {
			counts := r.row.Workspace == workspace && r.row.State == store.LetterListed
			if counts {
				size += r.row.Size()
			}
			if counts && size > bytes {
				deleted++
			} else {
				kept = append(kept, r)
			}
		}
		slices.Reverse(kept)
		m.letters.rows = kept
		if deleted > 0 {
			m.addLosses([]store.Loss{{Kind: store.LostDeadLetter, Workspace: workspace, Messages: deleted}})
		}
		return deleted
	}, workspace)
}

package dedup

import (
	"math"
	"sort"
)

// maxWorkspaces bounds the workspaces that a table tells apart. The ids of further ones count with
// those that have no workspace.
const maxWorkspaces = math.MaxUint16

// share links the records of one workspace.
type share struct {
	workspace      string
	index          uint16 // in shares.all
	rank           int    // in shares.ranked
	count          int
	oldest, newest slot
	// evictedMS is the stamp of the last id that the table's limit evicted, and reportedMS the time
	// at which [Table.NextShortened] last returned the workspace. 0 means never.
	evictedMS, reportedMS int64
}

// shares keeps the workspaces of a table in the order of their sizes. The zero value is ready.
type shares struct {
	byName map[string]*share
	all    []*share
	// ranked has the largest share first. Those after the first len(byName) are free.
	ranked []*share
	last   *share // the last result of of; it saves the lookup for a run of messages
}

// of returns the share of a workspace, and adds one if it has none.
func (ss *shares) of(workspace []byte) *share {
	if ss.last == nil || ss.last.workspace != string(workspace) {
		ss.last = ss.byName[string(workspace)]
	}
	if ss.last != nil {
		return ss.last
	}
	used := len(ss.byName)
	if used >= maxWorkspaces && len(workspace) > 0 {
		return ss.of(nil)
	}
	if ss.byName == nil {
		ss.byName = map[string]*share{}
	}
	if used == len(ss.all) {
		free := &share{index: uint16(used)}
		ss.all, ss.ranked = append(ss.all, free), append(ss.ranked, free)
	}
	s := ss.ranked[used]
	*s = share{workspace: string(workspace), index: s.index, rank: used}
	ss.byName[s.workspace] = s
	return s
}

// used returns the shares that are not free, the largest first.
func (ss *shares) used() []*share { return ss.ranked[:len(ss.byName)] }

// largest returns the share with the most records, if s gets one more. In a tie it prefers s, so that
// a workspace does not evict the ids of another one of the same size.
func (ss *shares) largest(s *share) *share {
	if s.count > 0 && s.count+1 >= ss.ranked[0].count {
		return s
	}
	return ss.ranked[0]
}

// move counts one more record in the share to, and one less in the share from, which may be nil.
func (ss *shares) move(from, to *share) {
	if from == to {
		return
	}
	if from != nil {
		ss.shrink(from)
	}
	ss.grow(to)
}

// grow counts one more record. The share first swaps places with the first share of the same size, so that
// ranked stays in order.
func (ss *shares) grow(s *share) {
	if s.rank > 0 && ss.ranked[s.rank-1].count == s.count {
		ss.swap(s, sort.Search(s.rank, func(i int) bool { return ss.ranked[i].count == s.count }))
	}
	s.count++
}

// shrink is the reverse of grow.
func (ss *shares) shrink(s *share) {
	if after := ss.ranked[s.rank+1:]; len(after) > 0 && after[0].count == s.count {
		ss.swap(s, s.rank+sort.Search(len(after), func(i int) bool { return after[i].count < s.count }))
	}
	s.count--
}

func (ss *shares) swap(s *share, rank int) {
	other := ss.ranked[rank]
	ss.ranked[s.rank], ss.ranked[rank] = other, s
	other.rank, s.rank = s.rank, rank
}

// freeEmpty frees the shares that have no records.
func (ss *shares) freeEmpty() {
	for n := len(ss.byName); n > 0 && ss.ranked[n-1].count == 0; n-- {
		delete(ss.byName, ss.ranked[n-1].workspace)
		ss.last = nil
	}
}

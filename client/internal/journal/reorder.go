package journal

import (
	"cmp"
	"os"
	"slices"
	"sync"
)

// A loop over a map begins its operations in another order in each run. The engine must not give a reply to a
// question after other operations than before, because those may be what the user has approved. It can run the
// handler again until the order is the stored one, which has no effect but to take some time. A strict run
// does so before a hold too.

// maxReruns bounds those runs. A map of up to eight keys repeats an order in at least one of eight loops.
const maxReruns = 64

// build tells most deploys apart, which no further run would help. It is the size of the executable.
var build = sync.OnceValue(func() uint32 {
	path, _ := os.Executable() // Stat fails too
	info, err := os.Stat(path)
	if err != nil {
		return 0
	}
	return uint32(info.Size())
})

// rerunForOrder returns the call to its queue if a further run may save a reply, and reports whether it has.
// The handler has begun op, and no branch can begin what the journal expects.
func (r *Run) rerunForOrder(op *Operation) bool {
	var first, last *entry
	for _, e := range r.order.entries[r.replay.position:] {
		if e.GetKind() == kindBegin {
			first, last = cmp.Or(first, e), e
		}
	}
	if !r.mayRerun(last) || first.GetId() == op.ID || !r.wouldLoseReply() {
		return false
	}
	r.release(ReturnCall())
	return true
}

// mayRerun reports whether this code has made the journal's last begin, and has runs left to repeat it.
func (r *Run) mayRerun(last *entry) bool {
	sameCode := last.GetBuild() != 0 && last.GetBuild() == build() && !r.isOutdated()
	return sameCode && r.Assignment.GetTurn() <= last.GetTurn()+maxReruns
}

// wouldLoseReply reports whether a divergence at the replay's position would cost a reply.
func (r *Run) wouldLoseReply() bool {
	return slices.ContainsFunc(r.order.entries[r.replay.position:], func(e *entry) bool {
		return e.GetKind() == kindShow && r.order.results[e.GetId()] != nil && !r.order.isDistinct(e.GetId())
	})
}

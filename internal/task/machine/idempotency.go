package machine

import (
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxOperations is the number of operation ids that a task keeps.
const maxOperations = 32

// Digest returns the stored form of the operation's id, or "" if it has none.
func (o *Operation) Digest() string {
	if o.Request.GetOperationId() == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(o.By.Identity + "\x00" + o.Request.GetOp().String() + "\x00" + o.Request.GetOperationId()))
	return base64.RawURLEncoding.EncodeToString(sum[:9])
}

// AppliedTo reports whether the operation is the retry of one that a task has recorded.
func (o *Operation) AppliedTo(t *store.Task) bool { return recorded(t, o.Digest()) }

func recorded(t *store.Task, digest string) bool {
	return slices.Contains(strings.Fields(t.Operations), digest)
}

// checkFences returns [ErrUnchanged] for a retry, and rejects an operation for another turn or attempt.
//
// A worker starts its handler when its claim succeeds. If it has lost the task since its first claim, a success of
// the retry would make it run a task that another worker may have. Such a retry is therefore decided as a new claim.
func (c *Change) checkFences(o *Operation, digest string) error {
	t, r := c.Before, o.Request
	switch {
	case recorded(t, digest) && (r.GetOp() != aetherv1.TaskOperation_OP_TYPE_CLAIM || claimHolds(o.By, t)):
		return ErrUnchanged
	case !inTurn(t, r):
		return c.m.turnEnded(o.By, t, r.GetTurn())
	case r.GetAttempt() == 0 || r.GetAttempt() == t.Attempt:
		return nil
	case r.GetAttempt() > t.Attempt && runs(o.By, t): // a restore of the database has undone the attempt's start
		return nil
	case c.m.Roles(o.By, t) == 0:
		return NoTask()
	}
	return wireerr.New(wireerr.InvalidArgument, "the operation is for attempt %d, but the task is at attempt %d", r.GetAttempt(), t.Attempt)
}

// inTurn reports whether a task is in the turn that an operation names.
func inTurn(t *store.Task, r *aetherv1.TaskOperation) bool {
	switch op := r.GetOp(); {
	case r.GetTurn() == 0:
		return true
	case r.GetTurn() != uint64(t.Turn):
		return false
	case op == aetherv1.TaskOperation_OP_TYPE_RETRY:
		return true
	case op == aetherv1.TaskOperation_OP_TYPE_RESUME, op == aetherv1.TaskOperation_OP_TYPE_CANCEL:
		return !t.State.Over()
	}
	return !t.State.Over() && t.AssignedTo != "" && !AwaitsLingering(t)
}

// claimHolds reports whether an actor still has a task that it has claimed.
func claimHolds(a Actor, t *store.Task) bool {
	switch {
	case t.State.Over(), t.State == store.TaskQueued, t.State == store.TaskAssigned:
		return false
	case t.State == store.TaskStarting:
		return a.is(t.Holder)
	}
	return a.is(t.AssignedTo)
}

// runs reports whether a task is running in the actor's process.
func runs(a Actor, t *store.Task) bool {
	return t.State == store.TaskRunning && t.AssignedTo == a.Identity && t.HolderInstance != "" && t.HolderInstance == a.Instance
}

// appendWord adds a word to a list that is separated by spaces, and keeps the last most words.
func appendWord(list, word string, most int) string {
	all := strings.Fields(list)
	if word != "" && !slices.Contains(all, word) {
		all = append(all, word)
	}
	return strings.Join(all[max(len(all)-most, 0):], " ")
}

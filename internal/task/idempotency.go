package task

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

// digestOf returns the stored form of a caller's operation id, or "" if the operation has none.
func digestOf(c *Caller, op *aetherv1.TaskOperation) string {
	if op.GetOperationId() == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(c.Identity + "\x00" + op.GetOp().String() + "\x00" + op.GetOperationId()))
	return base64.RawURLEncoding.EncodeToString(sum[:9])
}

func applied(t *store.Task, digest string) bool {
	return digest != "" && slices.Contains(strings.Fields(t.Operations), digest)
}

// claimHolds reports whether the caller still has a task that it has claimed.
func claimHolds(c *Caller, t *store.Task) bool {
	switch {
	case t.State.Over(), t.State == store.TaskQueued, t.State == store.TaskAssigned:
		return false
	case t.State == store.TaskStarting:
		return c.is(t.Holder)
	}
	return c.is(t.AssignedTo)
}

// runs reports whether a task is running in the caller's process.
func runs(c *Caller, t *store.Task) bool {
	return t.State == store.TaskRunning && t.AssignedTo == c.Identity && t.HolderInstance != "" && t.HolderInstance == c.instance()
}

// once makes the change of an operation idempotent: a retry changes nothing, and
// an operation for another attempt is rejected. A successful claim starts the
// caller's work, so the retry of a claim that has lapsed is a new claim.
func (s *Service) once(c *Caller, op *aetherv1.TaskOperation, decide func(*store.Task) error) func(*store.Task) error {
	digest := digestOf(c, op)
	return func(t *store.Task) error {
		switch {
		case applied(t, digest) && (op.GetOp() != aetherv1.TaskOperation_OP_TYPE_CLAIM || claimHolds(c, t)):
			return ErrUnchanged
		case !inTurn(t, op):
			return s.turnEnded(c, t, op.GetTurn())
		case op.GetAttempt() == 0 || op.GetAttempt() == t.Attempt:
		case op.GetAttempt() > t.Attempt && runs(c, t): // a restore of the database has undone the attempt's start
		case s.roles(c, t) == 0:
			return noTask()
		default:
			return wireerr.New(wireerr.InvalidArgument, "the operation is for attempt %d, but the task is at attempt %d", op.GetAttempt(), t.Attempt)
		}
		if err := decide(t); err != nil || digest == "" {
			return err
		}
		all := append(strings.Fields(t.Operations), digest)
		t.Operations = strings.Join(all[max(len(all)-maxOperations, 0):], " ")
		return nil
	}
}

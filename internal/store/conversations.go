package store

import (
	"context"
	"errors"
	"strings"
	"time"
)

// Gate is the position of a call among the calls of its [Thread]. It is empty for a call that runs in
// parallel with them.
type Gate string

// The gates.
const (
	// GateQueue waits for the earlier calls. GateInterrupt has yet to cancel them, and GateReject ends
	// the call if it would have to wait. These three are also the values of a target's default.
	GateQueue     Gate = "queue"
	GateInterrupt Gate = "interrupt"
	GateReject    Gate = "reject"
	// GateAdmitted may run, and the other calls wait for it.
	GateAdmitted Gate = "admitted"
	// GateReleased is suspended or has ended. It waits for the other calls before it runs again.
	GateReleased Gate = "released"
	// GateReplaced has ended and has left its conversation.
	GateReplaced Gate = "replaced"
)

// Blocked reports whether a queued call waits for other calls of its conversation.
func (t *Task) Blocked() bool {
	return t.Gate == GateQueue || t.Gate == GateInterrupt || t.Gate == GateReject
}

// InConversation reports whether the task is a call with a context id.
func (t *Task) InConversation() bool { return t.ContextID != "" && t.IsCall() }

// ConversationKey identifies a conversation. Owner is a [Task.ConversationOwner].
type ConversationKey struct{ Workspace, Owner, ContextID string }

// OfPerson reports whether a user or an end user has the conversation, or an agent has it for one of them. The owner then
// names that person after a space.
func (k ConversationKey) OfPerson() bool {
	return strings.HasPrefix(k.Owner, "us::") || strings.Contains(k.Owner, " us::") || strings.Contains(k.Owner, EndUserMark)
}

// Thread identifies the calls of one conversation to one target. Target is empty for a pool.
type Thread struct {
	ConversationKey
	Implementation, Target string
}

// Thread returns the thread of a call.
func (t *Task) Thread() Thread {
	return Thread{ConversationKey{t.Workspace, t.ConversationOwner, t.ContextID}, t.Implementation, t.Target}
}

// Conversation is a stored conversation. It exists as long as one of its calls does.
type Conversation struct {
	ConversationKey
	// Title may be cut inside a character.
	Title []byte
	// UsedAt is the time of the last call or reply. LastID is the call that was created last.
	UsedAt time.Time
	LastID string
}

// NewCall is a call with a context id that is about to be stored.
type NewCall struct {
	// Task is the new call. If it is queued and has no Gate, it gets its target's default.
	Task Task
	// Title is that of the conversation, if this is its first call.
	Title []byte
	// Replaces is a call of the conversation, or empty.
	Replaces string
}

// Join is the short way into a conversation, for a [TaskWrite] whose new call already has its worker. It
// stores a call with [GateAdmitted] only if the thread has no open call, and one without a gate only if the
// target has no default. It does not wait for the lock of the conversation.
type Join struct {
	// Title is as in [NewCall].
	Title []byte
}

// ErrNotJoined reports that a write with a [Join] has stored nothing. Its condition is false, its key
// exists, or another writer has the conversation. [Conversations.CreateCall] handles all these cases.
var ErrNotJoined = errors.New("store: the call needs the lock of its conversation")

// MaxReplaced bounds the calls that one call replaces.
const MaxReplaced = 1000

// MaxReplacedBelow bounds the descendants of those calls that have a context id.
const MaxReplacedBelow = 10_000

// ThreadView is what a decision about a thread needs to know.
type ThreadView struct {
	// Default is the target's default; empty means parallel.
	Default Gate
	// New is the call that is being created, or nil. It follows all other calls.
	New *Task
	// Open has open calls of the thread, oldest first: the first ones of each gate, and the blocked
	// descendants of the admitted ones. Partial reports that there may be more. Open is empty if New
	// has no gate.
	Open    []Task
	Partial bool
	// Replaced has the call that New replaces and the later calls of the conversation, to any target.
	// It is empty if the conversation has no such call, and has at most MaxReplaced+1 calls.
	Replaced []Task
	// Below has the descendants of those calls that are in other conversations, newest first. It omits
	// detached calls with their descendants, and has at most MaxReplacedBelow+1 calls. The transaction has
	// locked their conversations.
	Below []Descendant
}

// Descendant is a call of [ThreadView.Below].
type Descendant struct {
	Task
	// Next is the id of the call that follows it in its conversation, or empty.
	Next string
}

// ThreadDecision returns the writes that a view calls for. The write of a new call is the first. It
// runs in a transaction, maybe several times, and must not block. Its error is returned as it is.
type ThreadDecision func(*ThreadView) ([]*TaskWrite, error)

// Conversations stores conversations. Its methods are safe to retry.
type Conversations interface {
	// CreateCall locks a call's conversation, and stores all writes of decide or none. It raises the
	// call's CreatedAt if necessary, so that the calls of a conversation are in the order of their
	// commits. If the call's id or idempotency key exists, it stores nothing and returns one write
	// with the existing task, which is Done if it has the call's id. It deletes the state of the calls that
	// get [GateReplaced].
	CreateCall(ctx context.Context, c NewCall, decide ThreadDecision) ([]*TaskWrite, error)
	// ChangeThread is CreateCall without a new call. It does nothing unless a call of the thread is blocked.
	ChangeThread(ctx context.Context, th Thread, decide ThreadDecision) ([]*TaskWrite, error)
	// AdmittedCalls returns the calls of a thread that have [GateAdmitted], oldest first.
	AdmittedCalls(ctx context.Context, th Thread) ([]Task, error)
	// BlockedThreads returns, in order, the threads of the first limit blocked calls after a thread.
	// more reports that it has reached the limit.
	BlockedThreads(ctx context.Context, after Thread, limit int) (threads []Thread, more bool, err error)
	// SetCallDefault stores the default of an implementation's pool, and that of an identity unless it
	// is empty. An empty gate means parallel. It does not write a default that is stored and recent. A
	// workspace keeps the [MaxCallDefaults] that were set last.
	SetCallDefault(ctx context.Context, pool Pool, identity string, d CallDefault) error

	// ListConversations returns up to limit conversations of an owner, last used first. after has the
	// UsedAt and the LastID of the last one read. With terms, one call of each must match them as [TaskFilter.Terms].
	ListConversations(ctx context.Context, workspace, owner string, after TaskPage, limit int, terms ...string) ([]Conversation, error)
	// RenameConversation returns [ErrNotFound] if the conversation does not exist.
	RenameConversation(ctx context.Context, key ConversationKey, title string) error
	// RemoveTraces deletes the state that a call has written, and clears the title of its conversation unless
	// that was renamed.
	RemoveTraces(ctx context.Context, call *Task) error
	// TouchConversation sets UsedAt to the present.
	TouchConversation(ctx context.Context, key ConversationKey) error

	// PinHistory returns the last seqs that the earlier calls of a call's conversation had when it was
	// first asked for this call, by id. It omits the calls that had ended in their first attempt, and
	// all but the last [MaxPinned] others.
	PinHistory(ctx context.Context, call *Task) (map[string]int64, error)

	CallState
}

// CallDefault is what a worker declares for all calls to its address and its pool.
type CallDefault struct {
	// Gate is its when_busy.
	Gate Gate
	// ReadsMessages reports that callers may add messages to their calls.
	ReadsMessages bool
}

// MaxCallDefaults bounds the stored defaults of a workspace, and MaxPinned the result of
// [Conversations.PinHistory].
const MaxCallDefaults, MaxPinned = 10_000, 1000

package store

import (
	"context"
	"errors"
)

// The bounds of one list of inputs. Further inputs are rejected.
const (
	MaxInputs     = 1000
	MaxInputBytes = 16 << 20
)

// MessageList is the [CallInput.List] of the caller's messages.
const MessageList = ""

// ErrCallEnded rejects a new input for a call that has ended.
var ErrCallEnded = errors.New("store: the call has ended")

// ErrInputKey rejects an input whose key belongs to one with other content.
var ErrInputKey = errors.New("store: another input has that key")

// InputKeyBytes is the length of the key in a [CallInput.Digest].
const InputKeyBytes = 32

// CallInput is the body of a callback, or a message of the caller. It is deleted with the events of its call.
type CallInput struct {
	// List identifies the callback, or is [MessageList].
	List string
	// Digest begins with a key that is unique in the list. Any further bytes describe the content. Reads omit it.
	Digest []byte
	// Data is in the encoding of package input.
	Data []byte
	// SentSeq was the call's last event when the input was stored, and ReadSeq when it was first marked
	// as read, or 0. The store sets both.
	SentSeq, ReadSeq int64
	// OnlyRetry treats the list as full, so that only an input that it already has is accepted. It is not stored.
	OnlyRetry bool
}

// Size returns what an input counts in its list and in the storage quota.
func (in *CallInput) Size() int64 {
	return int64(TaskEventOverhead + len(in.List) + len(in.Digest) + len(in.Data))
}

// InputQuery selects the inputs of a list that follow the first After ones. It takes the next one, and
// further ones as long as all have at most MaxBytes.
type InputQuery struct {
	TaskID, List    string
	After, MaxBytes int64
}

// CallInputs stores the input into running calls. Its methods are safe to retry.
type CallInputs interface {
	// AddCallInput appends an input to its list, unless that has its digest. It fails with
	// [ErrNotFound], and for a new input with [ErrInputKey], [ErrCallEnded] or [ErrFull].
	AddCallInput(ctx context.Context, call *Task, in CallInput) error
	// CallInputs returns inputs, oldest first.
	CallInputs(ctx context.Context, q InputQuery) ([]CallInput, error)
	// CountCallInputs returns the length of each list of a call that is not empty.
	CountCallInputs(ctx context.Context, id string) (map[string]int64, error)
	// CountUnreadBodies returns the number of unmarked inputs in each list of a callback that has any.
	CountUnreadBodies(ctx context.Context, id string) (map[string]int64, error)
	// MarkInputsRead marks the first count inputs of a list.
	MarkInputsRead(ctx context.Context, id, list string, count int64) error
	// ReadsMessages returns [CallDefault.ReadsMessages] for the target of a call.
	ReadsMessages(ctx context.Context, call *Task) (bool, error)
	// CallbackKey returns a secret that all gateways share, and that never changes.
	CallbackKey(ctx context.Context) (string, error)
}

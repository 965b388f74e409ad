package store

import (
	"context"
	"time"
)

// Copy is an unfinished message that the store keeps beyond the size limit of its stream.
type Copy struct {
	// Address is the address, or the key of the [Forwarder], that waits for the message.
	Address  string
	Position int64
	// Workspace is the workspace in the envelope.
	Workspace string
	// Sender and Receiver are the ids of users, or empty. An erasure finds the copy by them.
	Sender, Receiver string
	MessageID        string
	// ExpiresMS is 0 if the message has no time to live.
	SentMS, ExpiresMS int64
	// Envelope is empty if the message was withdrawn, as by an erasure. Its reader skips it without a gap notice.
	Envelope []byte
}

// CopyRange selects the copies of a partition between two positions. Both are excluded.
type CopyRange struct {
	Partition    int
	After, Below int64
	// Address selects one address. If it is empty, Prefix selects addresses by their beginning.
	Address, Prefix string
}

// Milestone is a position of a partition, with the [IndexMark.Grown] at that position.
type Milestone struct{ Position, Grown int64 }

// CopyMark says how far the unfinished messages of a partition are copied. Package keeper defines its rules.
type CopyMark struct {
	Partition int
	// Generation is that of the [IndexMark] to which the positions refer. It is 0 if the partition has no mark.
	Generation int64
	// Copied is the position up to which the unfinished messages have copies. Its Grown is negative until the first
	// round has ended. Noted is where the log ended when Copied last moved, and the next move goes up to there.
	Noted, Copied Milestone
	// RemovedBelow is the first position of the log. The losses before it are recorded.
	RemovedBelow int64
}

// CopyHolder is an address that has copies or listings.
type CopyHolder struct {
	Address   string
	Partition int
	// Lowest is the lowest position that its consumer must pass before one of those rows can be deleted.
	Lowest int64
}

// Copies stores the copies of unfinished messages.
type Copies interface {
	// CopyMark returns the mark of a partition.
	CopyMark(ctx context.Context, partition int) (CopyMark, error)
	// ReplaceCopyMark stores a mark and adds losses, in one transaction. It returns [ErrMarkMoved] unless the stored
	// mark equals from.
	ReplaceCopyMark(ctx context.Context, from, to CopyMark, losses []Loss) error

	// AddCopies stores the copies that are new. It withdraws those of erased users. It returns [ErrOtherLog] unless
	// the partition's index has the generation of log.
	AddCopies(ctx context.Context, log LogRef, list []Copy) error
	// ReadCopies returns the first copies of a range, with one for each position and about a megabyte in all.
	// They have only Position and Envelope.
	ReadCopies(ctx context.Context, r CopyRange) ([]Copy, error)
	// CopiesAt returns the copies at some positions, with only Address and Position.
	CopiesAt(ctx context.Context, partition int, positions []int64) ([]Copy, error)
	// FindCopies returns up to limit positions whose copies may have a message id.
	FindCopies(ctx context.Context, partition int, messageID string, limit int) ([]int64, error)
	// CopyBytesOf returns the size of a workspace's copies, and CopyBytes the size of all copies.
	CopyBytesOf(ctx context.Context, workspace string) (int64, error)
	CopyBytes(ctx context.Context) (int64, error)

	// CopyHolders returns up to limit holders whose address follows after, in order.
	CopyHolders(ctx context.Context, after string, limit int) ([]CopyHolder, error)
	// ReleaseCopies deletes the listings and copies of an address up to a position, except the copies at keep.
	ReleaseCopies(ctx context.Context, address string, upTo int64, keep map[int64]bool) error
	// ExpireCopies deletes the copies whose time to live has ended. It spares retries, which their consumer discards.
	ExpireCopies(ctx context.Context) error
	// RetireCopies deletes a page of the copies below a position that were sent before a time, and returns their
	// number. In the same transaction, it adds the losses that report makes of those that were not withdrawn. They
	// have only Address, Position and Workspace.
	RetireCopies(ctx context.Context, partition int, below int64, before time.Time, report func([]Copy) []Loss) (int, error)
	// EraseCopies withdraws the copies of the messages from and to a user. The caller has stored the erasure's revocation.
	EraseCopies(ctx context.Context, user string) error
}

package store

import (
	"context"
	"time"
)

// FileState is the progress of a file.
type FileState string

// The states, in their order.
const (
	FileAnnounced FileState = "announced"
	FileReceiving FileState = "receiving"
	FileStored    FileState = "stored"
	// FileExpired keeps the row until the bytes are deleted, so that a crash cannot orphan them.
	FileExpired FileState = "expired"
)

// File describes a file. Its bytes are in a store of package blob, under its id.
type File struct {
	ID, Workspace string
	// Uploader has the form of a [Task.Owner].
	Uploader        string
	Name, MediaType string
	Size            int64
	// SHA256 is in hexadecimal. It is empty until the file is stored.
	SHA256 string
	// Secret signs the file's tickets.
	Secret    string
	State     FileState
	CreatedAt time.Time
	// DueAt is when the file expires unless a call contains it. It is zero once a call is known to. The
	// deletion of a linked call makes the file due at once.
	DueAt time.Time
	// Tombstone reports that [Files.TombstoneFile] has written the row.
	Tombstone bool
}

// Charge returns the bytes that a file counts for.
func (f *File) Charge() int64 { return 1024 + f.Size }

// FileRole is the relation of a file to a call.
type FileRole string

// The roles.
const (
	// FileOfCall is part of the request, a reply or the output.
	FileOfCall FileRole = "call"
	// FileOfStep is the result of a step.
	FileOfStep FileRole = "step"
	// FileOfHandler was uploaded by the call's handler. The call does not keep it.
	FileOfHandler FileRole = "handler"
)

// FileLinkGrace is how long a link keeps its file although its call is not stored yet.
const FileLinkGrace = time.Minute

// FileQuery selects files in the order of their ids. Zero fields select all.
type FileQuery struct {
	ID, Uploader string
	State        FileState
	// TaskID selects the files of a call. Steps adds those of its steps, and Earlier those of the
	// earlier calls of its conversation, without their steps.
	TaskID         string
	Steps, Earlier bool
	// DueBy selects the files that are due at that time.
	DueBy time.Time
	// After is the last id of the previous page. Limit defaults to 1,000.
	After string
	Limit int
}

// Files stores the descriptions of files, and their links to calls.
type Files interface {
	// AddFile stores a new file. handledCall is the call whose handler uploads it, or empty.
	AddFile(ctx context.Context, f File, handledCall string) error
	// Files returns a page of files.
	Files(ctx context.Context, q FileQuery) ([]File, error)
	// AdvanceFile stores f's State, SHA256 and DueAt. It is [ErrNotFound] unless the file is in the state
	// from, and is not yet due at now.
	AdvanceFile(ctx context.Context, f File, from FileState, now time.Time) error
	// LinkFile adds a stored file to a call, before the write that names it. Otherwise it is [ErrNotFound].
	LinkFile(ctx context.Context, id, taskID string, role FileRole, now time.Time) error
	// RemoveFileLinks undoes LinkFile for a call that was not stored.
	RemoveFileLinks(ctx context.Context, taskID string) error
	// ExpireFile moves a file to [FileExpired], and reports whether it is in that state. Without force it
	// keeps a file that a call contains, and updates its DueAt.
	ExpireFile(ctx context.Context, id string, force bool, now time.Time) (bool, error)
	// TombstoneFile replaces a file's row and links by an expired row that keeps only the id and the
	// workspace. It does nothing if the row is missing.
	TombstoneFile(ctx context.Context, id string, createdAt, dueAt time.Time) error
	// RemoveFile deletes a file's row and links. A missing file is no error.
	RemoveFile(ctx context.Context, id string) error
}

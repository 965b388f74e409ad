package store

import (
	"context"
	"strings"
)

// CallWords is the entry of a root call in the search index. The store deletes it with its call.
type CallWords struct {
	// Call is the state of the call in which the words were read.
	Call *Task
	// Terms stand for the words. They have one length, and consist of lower-case ASCII letters and digits.
	Terms []string
	// Title is the [ChatTitle.Chosen] whose words the terms include.
	Title string
}

// ChatTitle is the title of a call's conversation.
type ChatTitle struct {
	// Shown may be cut inside a character.
	Shown string
	// Chosen equals Shown if the owner has set the title, and is empty otherwise.
	Chosen string
}

// Size returns the bytes that an entry counts for. The store has each term twice: in the entry, and in the index.
func (w CallWords) Size() int64 { return 2 * int64(len(strings.Join(w.Terms, " "))) }

// SearchIndex keeps the index that [TaskFilter.Terms] searches. Its methods are safe to retry.
type SearchIndex interface {
	// TaskIDsBefore returns the ids of up to limit tasks, in descending order. An empty id begins at the highest.
	TaskIDsBefore(ctx context.Context, id string, limit int) ([]string, error)
	// UnindexedCalls returns the root calls among some tasks whose entry is missing, has an outdated form,
	// or predates their end, their open question or their conversation's title.
	UnindexedCalls(ctx context.Context, ids []string) ([]Task, error)
	// ChatTitles returns the titles of some calls' conversations, by call id.
	ChatTitles(ctx context.Context, calls []Task) (map[string]ChatTitle, error)
	// IndexCalls stores entries and returns their number. It skips a call that another writer has locked, and
	// one that has ended or was deleted since it was read.
	IndexCalls(ctx context.Context, entries []CallWords) (int64, error)
}

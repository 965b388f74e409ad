package store

import "context"

// Mailboxes lists the addresses that have stored delivery state.
type Mailboxes interface {
	// MailAddresses returns up to limit addresses that have a committed position or an indexed
	// backlog. They have the literal prefix, follow after, and are ordered by their bytes.
	MailAddresses(ctx context.Context, prefix, after string, limit int) ([]string, error)
	// WaitingAddresses returns, in the same way, the exclusive addresses that may have a
	// backlog: those with a segment, a range or a retry.
	WaitingAddresses(ctx context.Context, prefix, after string, limit int) ([]string, error)
}

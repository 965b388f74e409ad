package store

import "context"

// PrivateReport is the last report of a task that had a recipient.
type PrivateReport struct {
	// Recipient is an identity, or us::USER:: for any window of a user.
	TaskID, Workspace, Recipient string
	// Report has the encoding of [Task.LastReport].
	Report []byte
}

// PrivateReports holds what [TaskBeat.Private] has stored. A report is deleted with its task.
type PrivateReports interface {
	// PrivateReports returns the reports of some tasks, by id.
	PrivateReports(ctx context.Context, ids []string) (map[string]PrivateReport, error)
	// PrivateReportsTo returns up to limit reports to a recipient, ordered by task id and following after.
	PrivateReportsTo(ctx context.Context, recipient, after string, limit int) ([]PrivateReport, error)
	// DeletePrivateReports deletes all reports to a recipient.
	DeletePrivateReports(ctx context.Context, recipient string) error
}

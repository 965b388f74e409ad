package store

// The limits that [Census.LimitUses] measures. Each is named by its configuration key, unless it was released without one.
const (
	LimitKeys            = "limits.keys_per_workspace"
	LimitKeyBytes        = "limits.key_bytes_per_workspace"
	LimitRules           = "rules.max"
	LimitSubjectGrants   = "grants.max_per_subject"
	LimitGrants          = "grants"
	LimitAPIKeys         = "api_keys"
	LimitRevocations     = "revocations"
	LimitImplementations = "implementations"
	LimitAgentControls   = "agent_controls"
	LimitCards           = "cards"
	LimitDelayedTasks    = "delayed_tasks"
	LimitSchedules       = "schedules"
)

// LimitUse is how much of a limit one holder uses.
type LimitUse struct {
	Limit string
	// Holder is a kind and a name, such as "workspace shop". It is empty for a limit of the whole deployment.
	Holder string
	Used   int64
}

package acl

// Kind is the type of a principal. The zero value is denied everything.
type Kind uint8

// The nine kinds.
const (
	KindUnknown Kind = iota
	Agent
	UniqueTask
	Task // non-unique: one server-assigned instance
	User
	WorkflowEngine
	MetricsBridge
	Orchestrator
	Service
	Bridge

	kindEnd
)

var kindNames = [kindEnd]string{
	KindUnknown:    "unknown",
	Agent:          "agent",
	UniqueTask:     "unique_task",
	Task:           "non_unique_task",
	User:           "user",
	WorkflowEngine: "workflow_engine",
	MetricsBridge:  "metrics_bridge",
	Orchestrator:   "orchestrator",
	Service:        "service",
	Bridge:         "bridge",
}

// plurals names the kinds in error messages.
var plurals = [kindEnd]string{
	KindUnknown:    "unknown principals",
	Agent:          "agents",
	UniqueTask:     "tasks",
	Task:           "tasks",
	User:           "users",
	WorkflowEngine: "workflow engines",
	MetricsBridge:  "metrics bridges",
	Orchestrator:   "orchestrators",
	Service:        "services",
	Bridge:         "bridges",
}

// String returns the kind's name on the wire, in logs and in metric labels, or "unknown".
func (k Kind) String() string {
	if k >= kindEnd {
		k = KindUnknown
	}
	return kindNames[k]
}

// Known reports whether k is one of the nine kinds.
func (k Kind) Known() bool { return k != KindUnknown && k < kindEnd }

// WorkspaceScoped reports whether the kind is in one workspace at a time and reaches only that
// one. This holds for agents, tasks and users.
func (k Kind) WorkspaceScoped() bool {
	switch k {
	case Agent, UniqueTask, Task, User:
		return true
	}
	return false
}

// IsBridge reports whether the kind is a bridge or a metrics bridge.
func (k Kind) IsBridge() bool { return k == Bridge || k == MetricsBridge }

func (k Kind) plural() string {
	if k >= kindEnd {
		k = KindUnknown
	}
	return plurals[k]
}

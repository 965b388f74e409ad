package metrics

import (
	"math"
	"time"
)

// Waiting is the amount of one kind of work that waits in a deployment.
type Waiting struct {
	// Items counts the messages, tasks or dead letters, and Queues the addresses that hold them.
	Items, Queues int64
	// Age is how long the oldest item has waited; 0 if there is none.
	Age time.Duration
}

// Storage is what the workspaces of a deployment store, in bytes.
type Storage struct {
	// Quota is the storage quota of each workspace; 0 is no limit.
	Quota int64
	// All has the bytes of all workspaces by kind, and Fullest those of the one that stores the most.
	All, Fullest map[string]int64
}

var storageKinds = []string{"messages", "dead_letters", "tasks", "task_events", "keys", "cards", "grants", "files"}

// Loss is the total of one kind of lost messages.
type Loss struct {
	Messages int64
	// Latest is when the total last rose, in Unix seconds.
	Latest int64
}

var lossKinds = []string{"unread", "closed_window", "dead_letter", "unlisted"}

// Limits are the limits on data that accumulates, apart from those with metrics of their own.
var Limits = []string{
	"limits.addresses_per_workspace", "limits.keys_per_workspace", "limits.key_bytes_per_workspace", "rules.max", "grants.max_per_subject",
	"grants", "api_keys", "revocations", "implementations", "agent_controls", "cards", "schedules", "delayed_tasks",
}

const wholeDeployment = " Every gateway reports the whole deployment: aggregate with max."

// deploymentTable lists the metrics that are the same on every gateway.
var deploymentTable = []metric{
	waiting("aether_backlog_messages", "Pending messages of all addresses and pools, including those that wait for a retry.", backlog, items),
	waiting("aether_backlog_addresses", "Addresses and pools that have a pending message.", backlog, func(w *Waiting) float64 { return float64(w.Queues) }),
	waiting("aether_backlog_oldest_age_seconds", "The age of the oldest pending message; 0 if there is none.", backlog, age),
	waiting("aether_backlog_awaited_oldest_age_seconds", "The age of the oldest pending message, without closed windows and the events that no workflow engine reads.",
		func(c *Counts) *Waiting { return c.AwaitedBacklog }, age),
	waiting("aether_backlog_closed_window_messages", "Pending messages of users' windows that are offline.", func(c *Counts) *Waiting { return c.ClosedWindows }, items),
	labelled(Family{
		Name: "aether_messages_lost_total", Type: "counter", Label: "kind", Values: lossKinds,
		Help: "What retention has removed: unread messages, those of closed windows, dead letters before their age, and parts of the log with an unknown number of messages.",
	}, losses, func(l Loss) float64 { return float64(l.Messages) }),
	labelled(Family{
		Name: "aether_message_loss_timestamp_seconds", Type: "gauge", Label: "kind", Values: lossKinds,
		Help: "When aether_messages_lost_total last rose; 0 if it never has.",
	}, losses, func(l Loss) float64 { return float64(l.Latest) }),
	labelled(Family{
		Name: "aether_limit_used_ratio", Type: "gauge", Label: "limit", Values: Limits,
		Help: "The part of a limit that its fullest holder uses; 0 if the limit is off. `gateway status` names the holders from 0.8.",
	}, func(c *Counts) map[string]float64 { return c.LimitUses }, func(ratio float64) float64 { return ratio }),
	labelled(Family{
		Name: "aether_tasks_open", Type: "gauge", Label: "state", Values: []string{"running", "queued", "waiting"},
		Help: "Open tasks, without calls, launches and the tasks that wait for their start time.",
	}, func(c *Counts) map[string]int64 { return c.OpenTasks }, func(n int64) float64 { return float64(n) }),
	waiting("aether_tasks_queued", "Tasks and calls that wait for a worker.", queuedTasks, items),
	waiting("aether_tasks_queued_oldest_age_seconds", "How long the oldest queued task has waited; 0 if there is none.", queuedTasks, age),
	waiting("aether_dead_letters_held", "Dead letters that were neither replayed, purged nor removed by retention.", func(c *Counts) *Waiting { return c.HeldDeadLetters }, items),
	stored("aether_storage_bytes", "The bytes that count against the storage quotas of all workspaces.", func(s *Storage) map[string]int64 { return s.All }),
	stored("aether_storage_fullest_workspace_bytes", "The bytes of the workspace that stores the most; `gateway workspace usage` names it.",
		func(s *Storage) map[string]int64 { return s.Fullest }),
	{
		Family{Name: "aether_storage_quota_bytes", Type: "gauge", Help: "The storage quota of each workspace; 0 is no limit."},
		[]func(*Counts) float64{storage(func(s *Storage) int64 { return s.Quota })},
	},
	waiting("aether_tasks_open_fullest_workspace", "The open tasks and calls of the workspace that has the most.", func(c *Counts) *Waiting { return c.MostOpenTasks }, items),
	{
		Family{Name: "aether_tasks_open_limit", Type: "gauge", Help: "The limit of each workspace's open tasks, `tasks.max_open`."},
		[]func(*Counts) float64{func(c *Counts) float64 { return float64(c.OpenTaskLimit) }},
	},
}

func backlog(c *Counts) *Waiting     { return c.Backlog }
func queuedTasks(c *Counts) *Waiting { return c.QueuedTasks }
func items(w *Waiting) float64       { return float64(w.Items) }
func age(w *Waiting) float64         { return w.Age.Seconds() }

func losses(c *Counts) map[string]Loss { return c.Losses }

// labelled returns a metric with a series for each value of its label, and with none while its count fails.
func labelled[T any](f Family, count func(*Counts) map[string]T, value func(T) float64) metric {
	f.Help += wholeDeployment
	m := metric{Family: f}
	for _, label := range f.Values {
		m.read = append(m.read, func(c *Counts) float64 {
			if all := count(c); all != nil {
				return value(all[label])
			}
			return math.NaN()
		})
	}
	return m
}

// stored returns a gauge with a series for each kind of data.
func stored(name, help string, bytes func(*Storage) map[string]int64) metric {
	m := metric{Family: Family{Name: name, Type: "gauge", Help: help + wholeDeployment, Label: "kind", Values: storageKinds}}
	for _, kind := range storageKinds {
		m.read = append(m.read, storage(func(s *Storage) int64 { return bytes(s)[kind] }))
	}
	return m
}

// storage returns a value that has no series while the count fails.
func storage(value func(*Storage) int64) func(*Counts) float64 {
	return func(c *Counts) float64 {
		if c.Storage == nil {
			return math.NaN()
		}
		return float64(value(c.Storage))
	}
}

// waiting returns a gauge that has no series while its count fails.
func waiting(name, help string, work func(*Counts) *Waiting, value func(*Waiting) float64) metric {
	return metric{Family{Name: name, Type: "gauge", Help: help + wholeDeployment}, []func(*Counts) float64{func(c *Counts) float64 {
		if w := work(c); w != nil {
			return value(w)
		}
		return math.NaN()
	}}}
}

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

const wholeDeployment = " Every gateway reports the whole deployment: aggregate with max."

// deploymentTable lists the metrics that are the same on every gateway.
var deploymentTable = []metric{
	waiting("aether_backlog_messages", "Pending messages of all addresses and pools, including those that wait for a retry.", backlog, items),
	waiting("aether_backlog_addresses", "Addresses and pools that have a pending message.", backlog, func(w *Waiting) float64 { return float64(w.Queues) }),
	waiting("aether_backlog_oldest_age_seconds", "The age of the oldest pending message; 0 if there is none.", backlog, age),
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

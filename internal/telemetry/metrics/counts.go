package metrics

import (
	"math"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Counts is a snapshot of the gateway's counters. Each part counts in its own atomics, which are
// read at each scrape.
type Counts struct {
	// Webhooks counts those delivered, failed and dropped. OldestWebhook is the age of the oldest that waits.
	Webhooks      []uint64
	OldestWebhook time.Duration
	// HookRejections counts the requests that hooks have rejected.
	HookRejections map[HookCause]uint64

	Ready bool
	// Refusals counts rejected client requests by their wireerr code.
	Refusals map[string]uint64
	// ActionsDone and ActionsFailed count the operators' actions.
	ActionsDone, ActionsFailed uint64
	// AuditEvents counts all audit events, AuditOverflowed those without a record of their own, and
	// AuditFailures failed writes.
	AuditEvents, AuditOverflowed, AuditFailures uint64

	Sessions int // connected now
	// BufferBytes is the memory that session buffers hold now, and BufferLimit their budget.
	BufferBytes, BufferLimit int64
	// BrowserStreams counts open browser streams. BrowserSends counts the frames that browsers sent,
	// and BrowserSendsFailed those that did not reach their session.
	BrowserStreams                   int
	BrowserSends, BrowserSendsFailed uint64
	// The HTTP proxy's calls by outcome, and its open calls and buffered bytes now.
	ProxyCompleted, ProxyCancelled, ProxyFailed uint64
	ProxyCalls, ProxyBytes, ProxyConnections    int
	// Up is the health of each dependency in use; its keys are those of [Dependencies].
	Up map[string]bool
	// Unwritable and Unreadable count failing partitions of the log.
	Unwritable, Unreadable int

	Connects, Refused, Ended, SlowReaders          uint64 // sessions
	OverAdmission, AuthThrottled, OverSessionLimit uint64 // connections
	Resumed, TakenOver, Superseded, Fenced         uint64 // sessions, by lease event
	// The workers whose event loop does not run now, and the calls that they hold.
	UnresponsiveWorkers, UnresponsiveCalls int
	// FrozenWorkers counts the sessions that ended for lack of a proof of life.
	FrozenWorkers uint64
	// Sessions, by credential event.
	Reauthenticated, ReauthenticationsRefused, CredentialsExpired, CredentialsRevoked uint64

	// RateLimited counts throttled sends, in the order of [RateScopes]; nil without rate limits.
	RateLimited []uint64

	Stored, Duplicates, RefusedSends, Failed uint64 // sends, by outcome
	Live, Shared                             uint64 // deliveries, by path
	Redelivered, Expired, GivenUp            uint64 // deliveries, by outcome
	QueueDropped                             uint64 // pool jobs
	Polls                                    int    // tracked sends without an outcome, now
	CatchUps                                 uint64
	PositionsCommitted, CommitFailures       uint64
	Segments, IndexFailures, DeadLetters     uint64
	IndexLag                                 uint64 // entries of the log, now
	Forwarded, ForwardsRefused               uint64 // forwards, by outcome
	Triggers                                 []Trigger
	DamagedEntries, DamagedEnvelopes         uint64
	LastLogLoss                              int64 // in Unix seconds; 0 for none
	// QuotaFallback is one of [FallbackReasons], or empty.
	QuotaFallback string

	// MessageIDs counts the remembered message ids, and OldestMessageID is the age of the oldest.
	// DedupWindow is the shortest time for which any workspace's ids are remembered.
	MessageIDs                   int64
	OldestMessageID, DedupWindow time.Duration

	// RouteEvicted and RouteOversize count the messages that fair queues dropped or could never hold,
	// in the order of [SenderClasses].
	RouteEvicted, RouteOversize                          []uint64
	RouteStarved                                         uint64
	RoutePrincipals, RouteBytes, RingMessages, RingBytes int64 // now
	RingLagged                                           uint64

	// Backlog, QueuedTasks and HeldDeadLetters describe the whole deployment; nil if the count failed.
	Backlog, QueuedTasks, HeldDeadLetters *Waiting
	// Storage describes the whole deployment; nil if the count failed.
	Storage *Storage
	// MostOpenTasks describes the workspace that is nearest to OpenTaskLimit; nil if the count failed.
	MostOpenTasks *Waiting
	OpenTaskLimit int
	// OpenCalls describes the whole deployment; nil if the count failed.
	OpenCalls *OpenCalls
	// EndedCalls counts the completed, the failed and the cancelled calls.
	EndedCalls     []uint64
	FailedCleanups uint64
	FirstToken     Histogram
	// AgentCalls has at most [MaxAgents] named agents. AgentOpenCalls may have more.
	AgentCalls     map[Agent]AgentCalls
	AgentOpenCalls map[Agent]OpenCalls
	PausedAgents   []Agent

	// AgentTasks counts each agent's completed, failed and cancelled tasks, and its retried attempts.
	AgentTasks map[Agent][]uint64
	// The next three describe the whole deployment; empty if the count failed. OpenTasks is by state, FailingLaunches
	// counts addresses, and Unserved has the longest wait without a worker or a launcher.
	OpenTasks       map[string]int64
	FailingLaunches map[Agent]int
	Unserved        map[Agent]time.Duration

	// Tasks, Starts and Keys count task events, launch events and key-value outcomes, in the order of
	// [TaskEvents], [StartEvents] and [KeyOutcomes]; nil if the gateway lacks that part.
	Tasks, Starts, Keys []uint64

	// AwaitedBacklog and ClosedWindows are parts of Backlog.
	AwaitedBacklog, ClosedWindows *Waiting
	// Losses has the deployment's totals by kind, and LimitUses the fullest use of each of [Limits]; nil if the count failed.
	Losses    map[string]Loss
	LimitUses map[string]float64
}

// metric is a family with one reader for each value of its label, or a single reader if it has no
// label.
type metric struct {
	Family
	read []func(*Counts) float64
}

// table defines every metric.
var table = slices.Concat(deploymentTable, callTable, gatewayTable)

// gatewayTable lists the metrics that describe one gateway.
var gatewayTable = []metric{
	{
		Family{Name: "aether_ready", Type: "gauge", Help: "1 if the gateway is ready, else 0."},
		read(func(c *Counts) bool { return c.Ready }),
	},
	{
		Family{
			Name: "aether_dependency_up", Type: "gauge", Help: "1 if the dependency is healthy, else 0. Only dependencies in use have a series.",
			Label: "dependency", Values: Dependencies,
		},
		dependencies(),
	},
	{
		Family{
			Name: "aether_partitions_down", Type: "gauge", Help: "Log partitions that currently cannot be written or read.",
			Label: "what", Values: []string{"write", "read"},
		},
		[]func(*Counts) float64{
			func(c *Counts) float64 { return float64(c.Unwritable) }, func(c *Counts) float64 { return float64(c.Unreadable) },
		},
	},
	{
		Family{Name: "aether_sessions", Type: "gauge", Help: "Connected sessions."},
		[]func(*Counts) float64{func(c *Counts) float64 { return float64(c.Sessions) }},
	},
	{
		Family{Name: "aether_session_buffer_bytes", Type: "gauge", Help: "Bytes that the buffers of all sessions hold, as counted against session.buffer_bytes."},
		gauge(func(c *Counts) int64 { return c.BufferBytes }),
	},
	{
		Family{Name: "aether_session_buffer_limit_bytes", Type: "gauge", Help: "The memory budget of session buffers (session.buffer_bytes)."},
		gauge(func(c *Counts) int64 { return c.BufferLimit }),
	},
	{
		Family{
			Name: "aether_connects_total", Type: "counter", Help: "Connection attempts, by outcome.",
			Label: "outcome", Values: []string{"accepted", "refused"},
		},
		numbers(func(c *Counts) uint64 { return c.Connects }, func(c *Counts) uint64 { return c.Refused }),
	},
	{
		Family{
			Name: "aether_proxy_calls_total", Type: "counter", Help: "HTTP proxy calls, by outcome. A refused call counts as failed. A call between two gateways counts on both.",
			Label: "outcome", Values: []string{"completed", "cancelled", "failed"},
		},
		numbers(func(c *Counts) uint64 { return c.ProxyCompleted }, func(c *Counts) uint64 { return c.ProxyCancelled }, func(c *Counts) uint64 { return c.ProxyFailed }),
	},
	{
		Family{Name: "aether_proxy_open_calls", Type: "gauge", Help: "Open HTTP proxy calls."},
		numbers(func(c *Counts) uint64 { return uint64(c.ProxyCalls) }),
	},
	{
		Family{Name: "aether_proxy_buffer_bytes", Type: "gauge", Help: "Memory held by the queued frames of HTTP proxy calls."},
		numbers(func(c *Counts) uint64 { return uint64(c.ProxyBytes) }),
	},
	{
		Family{Name: "aether_proxy_direct_peers", Type: "gauge", Help: "Gateways that HTTP proxy calls reach on a direct connection. Calls to the others pass through Redis."},
		numbers(func(c *Counts) uint64 { return uint64(c.ProxyConnections) }),
	},
	{
		Family{Name: "aether_browser_streams", Type: "gauge", Help: "Open browser streams."},
		numbers(func(c *Counts) uint64 { return uint64(c.BrowserStreams) }),
	},
	{
		Family{
			Name: "aether_browser_sends_total", Type: "counter", Help: "Frames that browsers sent to this gateway: answered by their session, or failed because the session was missing or unreachable.",
			Label: "outcome", Values: []string{"answered", "failed"},
		},
		numbers(func(c *Counts) uint64 { return c.BrowserSends - c.BrowserSendsFailed }, func(c *Counts) uint64 { return c.BrowserSendsFailed }),
	},
	{
		Family{Name: "aether_connects_turned_away_total", Type: "counter", Help: "Connections rejected by the admission limit (admission.rate)."},
		numbers(func(c *Counts) uint64 { return c.OverAdmission }),
	},
	{
		Family{Name: "aether_connects_slowed_total", Type: "counter", Help: "Connections rejected by the auth-failure throttle, after repeated authentication failures from their IP address."},
		numbers(func(c *Counts) uint64 { return c.AuthThrottled }),
	},
	{
		Family{Name: "aether_connects_crowded_total", Type: "counter", Help: "Connections rejected by the session quota of a workspace or credential."},
		numbers(func(c *Counts) uint64 { return c.OverSessionLimit }),
	},
	{
		Family{
			Name: "aether_rate_limited_total", Type: "counter", Help: "Sends throttled by a rate limit, by the scope of the limit.",
			Label: "scope", Values: RateScopes,
		},
		each(RateScopes, func(c *Counts) []uint64 { return c.RateLimited }),
	},
	{
		Family{
			Name: "aether_leases_total", Type: "counter",
			Help:  "Lease transfers: sessions that resumed another session, handed over to a successor, were taken over without a handover, or ended because the gateway could not renew its leases.",
			Label: "event", Values: []string{"resumed", "handed_over", "superseded", "fenced"},
		},
		numbers(
			func(c *Counts) uint64 { return c.Resumed }, func(c *Counts) uint64 { return c.TakenOver },
			func(c *Counts) uint64 { return c.Superseded }, func(c *Counts) uint64 { return c.Fenced },
		),
	},
	{
		Family{
			Name: "aether_reauthentications_total", Type: "counter", Help: "Credential renewals on open sessions, by outcome.",
			Label: "outcome", Values: []string{"accepted", "refused"},
		},
		numbers(func(c *Counts) uint64 { return c.Reauthenticated }, func(c *Counts) uint64 { return c.ReauthenticationsRefused }),
	},
	{
		Family{
			Name: "aether_sessions_put_out_total", Type: "counter", Help: "Sessions ended by the expiry or revocation of their credential.",
			Label: "reason", Values: []string{"expired", "revoked"},
		},
		numbers(func(c *Counts) uint64 { return c.CredentialsExpired }, func(c *Counts) uint64 { return c.CredentialsRevoked }),
	},
	{
		Family{Name: "aether_session_ends_total", Type: "counter", Help: "Sessions that ended."},
		numbers(func(c *Counts) uint64 { return c.Ended }),
	},
	{
		Family{Name: "aether_slow_readers_total", Type: "counter", Help: "Sessions that were ended because their client read nothing for session.write_timeout."},
		numbers(func(c *Counts) uint64 { return c.SlowReaders }),
	},
	{
		Family{
			Name: "aether_sends_total", Type: "counter", Help: "Messages that clients sent, by outcome.",
			Label: "outcome", Values: []string{"stored", "duplicate", "refused", "failed"},
		},
		numbers(
			func(c *Counts) uint64 { return c.Stored }, func(c *Counts) uint64 { return c.Duplicates },
			func(c *Counts) uint64 { return c.RefusedSends }, func(c *Counts) uint64 { return c.Failed },
		),
	},
	{
		Family{
			Name: "aether_refusals_total", Type: "counter", Help: "Rejected requests of all protocols, including sends and the firings of schedules, by error code.",
			Label: "code", Values: codes(),
		},
		byCode(),
	},
	{
		Family{
			Name: "aether_operator_actions_total", Type: "counter", Help: "Operator actions, by outcome.",
			Label: "outcome", Values: []string{"ok", "failed"},
		},
		numbers(func(c *Counts) uint64 { return c.ActionsDone }, func(c *Counts) uint64 { return c.ActionsFailed }),
	},
	{
		Family{
			Name: "aether_audit_events_total", Type: "counter", Help: "Audit events: all events, and those only counted because there were too many or the store was unavailable.",
			Label: "what", Values: []string{"all", "overflowed"},
		},
		numbers(func(c *Counts) uint64 { return c.AuditEvents }, func(c *Counts) uint64 { return c.AuditOverflowed }),
	},
	{
		Family{Name: "aether_audit_write_failures_total", Type: "counter", Help: "Failed writes of audit batches. The gateway retries them."},
		numbers(func(c *Counts) uint64 { return c.AuditFailures }),
	},
	{
		Family{
			Name: "aether_handovers_total", Type: "counter", Help: "Messages delivered without a read from the log: live (before they were stored), or from shared addresses.",
			Label: "path", Values: []string{"live", "shared"},
		},
		numbers(func(c *Counts) uint64 { return c.Live }, func(c *Counts) uint64 { return c.Shared }),
	},
	{
		Family{
			Name: "aether_deliveries_total", Type: "counter", Help: "Deliveries that did not end with a first acknowledgement.",
			Label: "outcome", Values: []string{"redelivered", "expired", "given_up"},
		},
		numbers(
			func(c *Counts) uint64 { return c.Redelivered }, func(c *Counts) uint64 { return c.Expired },
			func(c *Counts) uint64 { return c.GivenUp },
		),
	},
	{
		Family{
			Name: "aether_group_dropped_total", Type: "counter",
			Help: "Pool messages dropped by a full queue (queue_on_full). Each gateway counts separately.",
		},
		numbers(func(c *Counts) uint64 { return c.QueueDropped }),
	},
	{
		Family{Name: "aether_tracked_open", Type: "gauge", Help: "Tracked sends that have no outcome yet."},
		gauge(func(c *Counts) int64 { return int64(c.Polls) }),
	},
	{
		Family{Name: "aether_catch_ups_total", Type: "counter", Help: "Catch-up reads of the log for lagging sessions."},
		numbers(func(c *Counts) uint64 { return c.CatchUps }),
	},
	{
		Family{Name: "aether_positions_committed_total", Type: "counter", Help: "Positions written to the store."},
		numbers(func(c *Counts) uint64 { return c.PositionsCommitted }),
	},
	{
		Family{Name: "aether_position_commit_failures_total", Type: "counter", Help: "Failed writes of position batches."},
		numbers(func(c *Counts) uint64 { return c.CommitFailures }),
	},
	{
		Family{Name: "aether_notes_total", Type: "counter", Help: "Segments of the backlog index that this gateway stored."},
		numbers(func(c *Counts) uint64 { return c.Segments }),
	},
	{
		Family{Name: "aether_note_failures_total", Type: "counter", Help: "Failed runs of the backlog indexer. Sends do not depend on it."},
		numbers(func(c *Counts) uint64 { return c.IndexFailures }),
	},
	{
		Family{
			Name: "aether_backlog_index_lag_entries", Type: "gauge",
			Help: "Log entries that the stored backlog index does not cover yet. Normally a few seconds of traffic; more during a database outage or a rebuild.",
		},
		numbers(func(c *Counts) uint64 { return c.IndexLag }),
	},
	{
		Family{Name: "aether_dedup_ids", Type: "gauge", Help: "Message ids that the gateway remembers for deduplication, as counted against streams.max_message_ids."},
		gauge(func(c *Counts) int64 { return c.MessageIDs }),
	},
	{
		Family{Name: "aether_dedup_oldest_id_age_seconds", Type: "gauge", Help: "The age of the oldest remembered message id; 0 if there is none."},
		[]func(*Counts) float64{func(c *Counts) float64 { return c.OldestMessageID.Seconds() }},
	},
	{
		Family{
			Name: "aether_dedup_window_seconds", Type: "gauge",
			Help: "The shortest time for which any workspace's message ids are remembered. It is 600, unless streams.max_message_ids evicts ids or the gateway could not read them all at its start.",
		},
		[]func(*Counts) float64{func(c *Counts) float64 { return c.DedupWindow.Seconds() }},
	},
	{
		Family{
			Name: "aether_forwards_total", Type: "counter", Help: "Messages matched by routes: forwarded, or rejected by permissions, limits or the hop limit.",
			Label: "outcome", Values: []string{"stored", "refused"},
		},
		numbers(func(c *Counts) uint64 { return c.Forwarded }, func(c *Counts) uint64 { return c.ForwardsRefused }),
	},
	{
		Family{Name: "aether_dead_letters_total", Type: "counter", Help: "Messages moved to the dead-letter queue."},
		numbers(func(c *Counts) uint64 { return c.DeadLetters }),
	},
	{
		Family{
			Name: "aether_tasks_total", Type: "counter", Help: "Task state changes made by this gateway, including those of launches.",
			Label: "event", Values: TaskEvents,
		},
		each(TaskEvents, func(c *Counts) []uint64 { return c.Tasks }),
	},
	{
		Family{
			Name: "aether_starts_total", Type: "counter",
			Help: "On-demand launches of offline agents and tasks: triggering messages, launches created or deferred by a rate limit, " +
				"assignments to orchestrators, workers that connected, retried attempts, and failed launches.",
			Label: "event", Values: StartEvents,
		},
		each(StartEvents, func(c *Counts) []uint64 { return c.Starts }),
	},
	{
		Family{
			Name: "aether_kv_operations_total", Type: "counter",
			Help:  "Key-value and checkpoint operations: successful (by kind), rejected, or failed in the store.",
			Label: "outcome", Values: KeyOutcomes,
		},
		each(KeyOutcomes, func(c *Counts) []uint64 { return c.Keys }),
	},
	{
		Family{
			Name: "aether_route_evicted_total", Type: "counter", Help: "Messages that fair queues (metrics, fair subscriptions) dropped because the consumer was too slow, by sender kind.",
			Label: "sender", Values: SenderClasses,
		},
		each(SenderClasses, func(c *Counts) []uint64 { return c.RouteEvicted }),
	},
	{
		Family{
			Name: "aether_route_oversize_total", Type: "counter", Help: "Messages larger than a fair queue's capacity, by sender kind.",
			Label: "sender", Values: SenderClasses,
		},
		each(SenderClasses, func(c *Counts) []uint64 { return c.RouteOversize }),
	},
	{
		Family{Name: "aether_route_starved_total", Type: "counter", Help: "Fair queuing rounds that sent nothing because the sender's next message exceeded its accumulated share."},
		numbers(func(c *Counts) uint64 { return c.RouteStarved }),
	},
	{
		Family{Name: "aether_route_senders", Type: "gauge", Help: "Senders with pending messages in fair queues, counted once per queue."},
		gauge(func(c *Counts) int64 { return c.RoutePrincipals }),
	},
	{
		Family{Name: "aether_route_bytes", Type: "gauge", Help: "Bytes pending in fair queues, including 128 bytes of overhead per message."},
		gauge(func(c *Counts) int64 { return c.RouteBytes }),
	},
	{
		Family{Name: "aether_ring_lagged_total", Type: "counter", Help: "Subscribers that fell behind the buffer of a shared address."},
		numbers(func(c *Counts) uint64 { return c.RingLagged }),
	},
	{
		Family{Name: "aether_ring_messages", Type: "gauge", Help: "Messages buffered for subscribers of shared addresses, each counted once."},
		gauge(func(c *Counts) int64 { return c.RingMessages }),
	},
	{
		Family{Name: "aether_ring_bytes", Type: "gauge", Help: "Bytes buffered for subscribers of shared addresses."},
		gauge(func(c *Counts) int64 { return c.RingBytes }),
	},
	{
		Family{
			Name: "aether_damaged_total", Type: "counter", Help: "Unreadable data found in the log.",
			Label: "what", Values: []string{"entry", "envelope"},
		},
		numbers(func(c *Counts) uint64 { return c.DamagedEntries }, func(c *Counts) uint64 { return c.DamagedEnvelopes }),
	},
	{
		Family{
			Name: "aether_log_loss_timestamp_seconds", Type: "gauge",
			Help: "When a gateway last found that the log had lost confirmed entries, in Unix time; 0 if none has in the last seven days.",
		},
		gauge(func(c *Counts) int64 { return c.LastLogLoss }),
	},
	quotaFallback(),
}

// FallbackReasons are the reasons for which the storage quota counts finished messages too.
var FallbackReasons = []string{"unlimited", "few_segments", "small_disk", "starting", "late"}

func quotaFallback() metric {
	m := metric{Family: Family{
		Name: "aether_quota_fallback", Type: "gauge", Label: "reason", Values: FallbackReasons,
		Help: "1 while a storage quota counts finished messages too, for this reason; else 0. `late` also means that unread messages are at risk.",
	}}
	for _, reason := range FallbackReasons {
		m.read = append(m.read, read(func(c *Counts) bool { return c.QuotaFallback == reason })...)
	}
	return m
}

// SenderClasses are the kinds of senders that fair queues distinguish.
var SenderClasses = []string{"system", "user", "agent"}

// RateScopes are the scopes of rate limits.
var RateScopes = []string{"identity", "credential", "workspace"}

// The events of tasks and launches, and the outcomes of key-value operations.
var (
	TaskEvents  = []string{"created", "assigned", "completed", "failed", "cancelled", "rejected", "retried"}
	StartEvents = []string{"triggered", "started", "over_budget", "assigned", "arrived", "retried", "failed"}
	KeyOutcomes = []string{"read", "listed", "changed", "purged", "checkpoint", "refused", "failed"}
)

// each returns a reader for each value of a label, from a list of numbers in the same order.
func each(values []string, numbers func(*Counts) []uint64) []func(*Counts) float64 {
	all := make([]func(*Counts) float64, len(values))
	for i := range values {
		all[i] = func(c *Counts) float64 {
			if list := numbers(c); i < len(list) {
				return float64(list[i])
			}
			return 0
		}
	}
	return all
}

// codes returns all error codes.
func codes() (list []string) {
	for _, e := range wireerr.Table() {
		list = append(list, string(e.Code))
	}
	return list
}

func byCode() []func(*Counts) float64 {
	all := make([]func(*Counts) float64, 0, len(codes()))
	for _, code := range codes() {
		all = append(all, func(c *Counts) float64 { return float64(c.Refusals[code]) })
	}
	return all
}

// Dependencies are the services that a gateway may depend on.
var Dependencies = []string{"log", "postgres", "redis", "disk", "jwks", "files"}

// dependencies returns a reader for each dependency. NaN omits the series.
func dependencies() []func(*Counts) float64 {
	all := make([]func(*Counts) float64, len(Dependencies))
	for i, name := range Dependencies {
		all[i] = func(c *Counts) float64 {
			switch up, used := c.Up[name]; {
			case !used:
				return math.NaN()
			case up:
				return 1
			}
			return 0
		}
	}
	return all
}

func gauge(field func(*Counts) int64) []func(*Counts) float64 {
	return []func(*Counts) float64{func(c *Counts) float64 { return float64(field(c)) }}
}

func numbers(fields ...func(*Counts) uint64) []func(*Counts) float64 {
	all := make([]func(*Counts) float64, len(fields))
	for i, field := range fields {
		all[i] = func(c *Counts) float64 { return float64(field(c)) }
	}
	return all
}

func read(field func(*Counts) bool) []func(*Counts) float64 {
	return []func(*Counts) float64{func(c *Counts) float64 {
		if field(c) {
			return 1
		}
		return 0
	}}
}

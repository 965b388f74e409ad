package metrics

import (
	"flag"
	"fmt"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

var update = flag.Bool("update", false, "rewrite the documentation page")

func scrape(t *testing.T, c Counts) string {
	t.Helper()
	w := httptest.NewRecorder()
	Handler("v1", func() Counts { return c }).ServeHTTP(w, httptest.NewRequest("GET", "/metrics", nil))
	if w.Code != 200 {
		t.Fatal(w.Code, w.Body)
	}
	return w.Body.String()
}

func TestHandler(t *testing.T) {
	t.Parallel()
	got := scrape(t, Counts{
		Ready: true, Sessions: 2, Connects: 3, Refused: 1, Ended: 10, SlowReaders: 11, Stored: 5, Duplicates: 12, RefusedSends: 2, Failed: 13,
		Live: 3, Shared: 14, Redelivered: 15, Expired: 16, GivenUp: 1, QueueDropped: 61, Polls: 62, CatchUps: 4, PositionsCommitted: 17, CommitFailures: 18,
		LastLogLoss: 301, QuotaFallback: "late", DamagedEntries: 9, DamagedEnvelopes: 19, Segments: 22, IndexFailures: 23, DeadLetters: 24, IndexLag: 63, BufferBytes: 64, BufferLimit: 65,
		Refusals: map[string]uint64{"ERR_PERMISSION_DENIED": 25, "us::mallory::1": 1}, ActionsDone: 26, ActionsFailed: 27,
		ProxyCompleted: 81, ProxyCancelled: 82, ProxyFailed: 83, ProxyCalls: 84, ProxyBytes: 85, ProxyConnections: 185,
		AuditEvents: 28, AuditOverflowed: 29, AuditFailures: 30,
		Tasks: []uint64{31, 32, 33, 34, 35, 36, 37}, Starts: []uint64{41, 42, 43, 44, 45, 46, 47}, Keys: []uint64{51, 52, 53, 54, 55, 56, 57},
		Up: map[string]bool{"log": true, "postgres": false}, Unwritable: 20, Unreadable: 21,
		MessageIDs: 201, OldestMessageID: 202 * time.Second, DedupWindow: 203 * time.Second,
		Backlog: &Waiting{Items: 70, Queues: 71, Age: 72 * time.Second}, QueuedTasks: &Waiting{Items: 73, Age: 74 * time.Second}, HeldDeadLetters: &Waiting{Items: 75},

		OpenCalls: &OpenCalls{Running: 90, Queued: 91, Waiting: 92, Age: 93 * time.Second}, EndedCalls: []uint64{94, 95, 96}, FailedCleanups: 194,
		AgentCalls:     map[Agent]AgentCalls{{"w", "a"}: {Ended: []uint64{1, 2, 3}, Tokens: []uint64{4, 5}}},
		AgentOpenCalls: map[Agent]OpenCalls{{"w", "a"}: {Queued: 6, Age: 7 * time.Second}}, PausedAgents: []Agent{{"w", "a"}},
		Triggers:      []Trigger{{Name: "a", Running: true, Lag: time.Second, Called: 2, DeadLettered: 3, FailedCalls: new(4), LastErrorAt: time.Unix(5, 0)}},
		FirstToken:    Histogram{Count: 98, Sum: 1, Buckets: map[float64]uint64{1: 97}},
		Storage:       &Storage{Quota: 76, All: map[string]int64{"tasks": 77}, Fullest: map[string]int64{"keys": 78}},
		MostOpenTasks: &Waiting{Items: 179}, OpenTaskLimit: 180, HookRejections: map[HookCause]uint64{{"github", "signature"}: 181},
		AwaitedBacklog: &Waiting{Age: 310 * time.Second}, ClosedWindows: &Waiting{Items: 311},
		Losses: map[string]Loss{"unread": {Messages: 312, Latest: 313}}, LimitUses: map[string]float64{"rules.max": 0.5},

		OpenTasks: map[string]int64{"running": 401}, AgentTasks: map[Agent][]uint64{{"w", "a"}: {402, 403, 404, 405}},
		FailingLaunches: map[Agent]int{{"w", "a"}: 406}, Unserved: map[Agent]time.Duration{{"w", "a"}: 407 * time.Second},
	})
	for line := range strings.Lines(`aether_ready 1
aether_dependency_up{dependency="log"} 1
aether_dependency_up{dependency="postgres"} 0
aether_partitions_down{what="write"} 20
aether_partitions_down{what="read"} 21
aether_hook_rejections_total{cause="signature",hook="github"} 181
aether_calls_open{state="queued"} 91
aether_calls_queued_oldest_age_seconds 93
aether_calls_ended_total{outcome="failed"} 95
aether_cleanups_failed_total 194
aether_tasks_open{state="running"} 401
aether_agent_task_outcomes_total{agent="tb::w::a",outcome="retried"} 405
aether_agent_launches_failing{agent="tb::w::a"} 406
aether_agent_unserved_oldest_age_seconds{agent="tb::w::a"} 407
aether_call_first_token_seconds_bucket{le="1"} 97
aether_agent_calls_ended_total{agent="tb::w::a",outcome="failed"} 2
aether_agent_tokens_total{agent="tb::w::a",type="output"} 5
aether_agent_calls_open{agent="tb::w::a",state="queued"} 6
aether_agent_queued_oldest_age_seconds{agent="tb::w::a"} 7
aether_agent_paused{agent="tb::w::a"} 1
aether_trigger_lag_seconds{trigger="a"} 1
aether_trigger_events_total{trigger="a"} 2
aether_trigger_dead_letters_total{trigger="a"} 3
aether_trigger_failed_calls{trigger="a"} 4
aether_trigger_last_error_timestamp_seconds{trigger="a"} 5
aether_sessions 2
aether_backlog_messages 70
aether_backlog_addresses 71
aether_backlog_oldest_age_seconds 72
aether_backlog_awaited_oldest_age_seconds 310
aether_backlog_closed_window_messages 311
aether_messages_lost_total{kind="unread"} 312
aether_messages_lost_total{kind="dead_letter"} 0
aether_message_loss_timestamp_seconds{kind="unread"} 313
aether_limit_used_ratio{limit="rules.max"} 0.5
aether_tasks_queued 73
aether_tasks_queued_oldest_age_seconds 74
aether_dead_letters_held 75
aether_connects_total{outcome="accepted"} 3
aether_connects_total{outcome="refused"} 1
aether_session_ends_total 10
aether_slow_readers_total 11
aether_sends_total{outcome="stored"} 5
aether_sends_total{outcome="duplicate"} 12
aether_sends_total{outcome="refused"} 2
aether_sends_total{outcome="failed"} 13
aether_handovers_total{path="live"} 3
aether_handovers_total{path="shared"} 14
aether_deliveries_total{outcome="redelivered"} 15
aether_deliveries_total{outcome="expired"} 16
aether_deliveries_total{outcome="given_up"} 1
aether_group_dropped_total 61
aether_tracked_open 62
aether_catch_ups_total 4
aether_positions_committed_total 17
aether_position_commit_failures_total 18
aether_notes_total 22
aether_note_failures_total 23
aether_backlog_index_lag_entries 63
aether_log_loss_timestamp_seconds 301
aether_quota_fallback{reason="late"} 1
aether_quota_fallback{reason="small_disk"} 0
aether_dedup_ids 201
aether_dedup_oldest_id_age_seconds 202
aether_dedup_window_seconds 203
aether_session_buffer_bytes 64
aether_session_buffer_limit_bytes 65
aether_proxy_calls_total{outcome="completed"} 81
aether_proxy_calls_total{outcome="cancelled"} 82
aether_proxy_calls_total{outcome="failed"} 83
aether_proxy_open_calls 84
aether_proxy_buffer_bytes 85
aether_dead_letters_total 24
aether_storage_quota_bytes 76
aether_storage_bytes{kind="tasks"} 77
aether_storage_fullest_workspace_bytes{kind="keys"} 78
aether_damaged_total{what="entry"} 9
aether_damaged_total{what="envelope"} 19
aether_refusals_total{code="ERR_PERMISSION_DENIED"} 25
aether_refusals_total{code="ERR_INVALID_TOPIC"} 0
aether_tasks_open_fullest_workspace 179
aether_tasks_open_limit 180
aether_operator_actions_total{outcome="ok"} 26
aether_operator_actions_total{outcome="failed"} 27
aether_audit_events_total{what="all"} 28
aether_audit_events_total{what="overflowed"} 29
aether_audit_write_failures_total 30
aether_tasks_total{event="created"} 31
aether_tasks_total{event="retried"} 37
aether_starts_total{event="triggered"} 41
aether_starts_total{event="failed"} 47
aether_kv_operations_total{outcome="read"} 51
aether_kv_operations_total{outcome="failed"} 57
aether_build_info{version="v1"} 1
`) {
		if !strings.Contains(got, "\n"+line) {
			t.Errorf("missing: %s", line)
		}
	}
	for _, f := range Families() {
		if !strings.Contains(got, "# HELP "+f.Name+" "+f.Help+"\n# TYPE "+f.Name+" "+f.Type+"\n") {
			t.Errorf("%s is not served as it is described", f.Name)
		}
	}
	if strings.Contains(got, "mallory") {
		t.Error("an unknown code became a label")
	}
	if strings.Contains(got, `dependency="redis"`) {
		t.Error("a dependency that is not used has a series")
	}
	if strings.Contains(scrape(t, Counts{}), "aether_backlog_messages") {
		t.Error("a count that failed has a series")
	}
	if !strings.Contains(got, "go_goroutines") || !strings.Contains(scrape(t, Counts{}), "\naether_ready 0\n") {
		t.Error("missing: Go's metrics, or readiness of a gateway that is not ready")
	}
}

func TestInventedAgentsDisplaceNoRunningOne(t *testing.T) {
	t.Parallel()
	all := map[Agent]OpenCalls{{"w", "real"}: {Running: 1}}
	for i := range 2 * MaxAgents {
		all[Agent{"w", fmt.Sprint(i)}] = OpenCalls{Queued: 1}
	}
	kept := busiest(all)
	if len(kept) != MaxAgents+1 || kept[Agent{"w", "real"}].Running != 1 || kept[Agent{}].Queued != MaxAgents+1 {
		t.Errorf("%d series, and the others have %+v", len(kept), kept[Agent{}])
	}
}

func TestTable(t *testing.T) {
	t.Parallel()
	for _, m := range table {
		if want := max(len(m.Values), 1); len(m.read) != want {
			t.Errorf("%s reads %d fields for %d series", m.Name, len(m.read), want)
		}
		if (m.Label == "") != (m.Values == nil) {
			t.Errorf("%s: a label without values, or values without a label", m.Name)
		}
	}
}

func TestDocumentation(t *testing.T) {
	const page = "../../../docs/reference/metrics.md"
	if *update {
		if err := os.WriteFile(page, []byte(Markdown()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(Markdown(), string(got)); diff != "" {
		t.Errorf("docs/reference/metrics.md is out of date; run: scripts/go.sh test ./internal/telemetry/metrics -run TestDocumentation -update\n%s", diff)
	}
}

func TestAgentsBeyondTheLimitShareASeries(t *testing.T) {
	t.Parallel()
	c := Counts{FailingLaunches: map[Agent]int{}, Unserved: map[Agent]time.Duration{}}
	for i := 1; i <= MaxAgents+2; i++ {
		agent := Agent{"w", strings.Repeat("a", i)}
		c.FailingLaunches[agent], c.Unserved[agent] = i, time.Duration(i)*time.Second
	}
	got := scrape(t, c)
	for name, other := range map[string]string{"aether_agent_launches_failing": "3", "aether_agent_unserved_oldest_age_seconds": "2"} {
		if strings.Count(got, name+"{") != MaxAgents+1 || !strings.Contains(got, name+`{agent="other"} `+other+"\n") {
			t.Errorf("%s has %d series, or the others do not have %s", name, strings.Count(got, name+"{"), other)
		}
	}
}

package main

import (
	"strings"
	"testing"
	"time"
)

// The sizes give several batches, of which the last is not full.
func TestSyncedJetStreamDeliversEveryMessage(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		workload workload
		messages uint64
	}{
		"one batch in flight":   {onePairInBatches(600, inFlight), 600},
		"two batches in flight": {onePairInBatches(600, inFlight/2), 600},
		"one message at a time": {oneAtATime(5), 5},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d, err := testSite(t).deploy(t.Context(), nameJetStreamSync)
			if err != nil {
				t.Fatal(err)
			}
			o, err := versus{payload: 256, workload: c.workload}.measure(t.Context(), d)
			if err != nil || o.Messages != c.messages || o.Faults.any() {
				t.Errorf("%d messages, want %d; faults: %s; error: %v", o.Messages, c.messages, o.Faults, err)
			}
			if err := d.close(); err != nil {
				t.Error(err)
			}
		})
	}
}

func TestBatchesAreComparedWithTheGatewaysStream(t *testing.T) {
	t.Parallel()
	round := func(seconds map[string]time.Duration) []outcome {
		phases := map[string]outcome{}
		for name, s := range seconds {
			phases["synced-"+name] = outcome{Took: s * time.Second}
		}
		return []outcome{{Phases: phases}}
	}
	r := report{Results: []result{{Cell: cell{Name: cellSynced}, Rounds: map[string][]outcome{
		nameRabbitMQ:      round(map[string]time.Duration{"small": 2, "single": 8, "fleet": 1}),
		nameJetStreamSync: round(map[string]time.Duration{"small": 24, "batches-512": 4, "batches-256": 6, "single": 2, "fleet": 7}),
	}}}}
	want := []struct {
		suffix string
		ratio  float64
	}{{"512 in flight", 12}, {"batches of 512", 2}, {"batches of 256", 3}, {"one at a time", 0.25}, {"1 KiB each", 7}}
	rows := r.syncedTimes()
	if len(rows) != len(want) {
		t.Fatalf("%d rows, want %d", len(rows), len(want))
	}
	for i, w := range want {
		if got := rows[i]; !strings.HasSuffix(got.Measure, w.suffix) || got.Ratio != w.ratio {
			t.Errorf("%q has the ratio %v, want %v for %q", got.Measure, got.Ratio, w.ratio, w.suffix)
		}
	}
}

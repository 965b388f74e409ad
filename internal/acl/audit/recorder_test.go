package audit

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"
	"unicode/utf8"
	"unsafe"

	"go.uber.org/goleak"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// memory is an in-memory audit store that can fail.
type memory struct {
	mu           sync.Mutex
	down         bool
	loseResponse bool // the next write succeeds but returns an error
	records      map[store.AuditKey]store.AuditRecord
	expired      time.Time
}

func (m *memory) RecordAudit(_ context.Context, records []store.AuditRecord) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.down {
		return errors.New("store is down")
	}
	for _, r := range records {
		if m.records == nil {
			m.records = map[store.AuditKey]store.AuditRecord{}
		}
		if _, there := m.records[r.AuditKey]; !there {
			m.records[r.AuditKey] = r
		}
	}
	if m.loseResponse {
		m.loseResponse = false
		return errors.New("the answer was lost")
	}
	return nil
}

func (m *memory) AuditRecords(context.Context, store.AuditFilter, int) ([]store.AuditRecord, error) {
	return nil, nil
}

func (m *memory) ExpireAudit(_ context.Context, before time.Time) (int64, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.expired = before
	return 0, nil
}

func (m *memory) set(change func(*memory)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	change(m)
}

// counts returns the number of records, and the number of events by kind.
func (m *memory) counts() (records int, events map[string]int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	events = map[string]int64{}
	for _, r := range m.records {
		kind := r.Kind
		if r.Action == "overflow" {
			kind = r.Target
		}
		events[kind] += r.Count
	}
	return len(m.records), events
}

func start(m *memory) *Recorder {
	return New(Options{Store: m, Gateway: "gw", Origin: "boot", Keep: store.Retention{Audit: 24 * time.Hour}.Fixed})
}

func closeRecorder(t *testing.T, r *Recorder) {
	t.Helper()
	if err := r.Close(context.Background()); err != nil {
		t.Error(err)
	}
}

func refusal(actor, reason, detail string) Event {
	return Event{Kind: Refusal, Actor: actor, Action: "send", Target: detail, Outcome: Refused, Reason: reason, Detail: detail}
}

// Denials that differ only in target and detail share one record per second.
func TestSimilarEventsShareARecord(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		m := &memory{}
		r := start(m)
		for i := range 1000 {
			r.Record(refusal("a", "ERR_PERMISSION_DENIED", fmt.Sprint(i)))
		}
		r.Record(refusal("a", "ERR_INVALID_TOPIC", ""))
		r.Record(refusal("b", "ERR_INVALID_TOPIC", ""))
		<-time.After(window + 1)
		synctest.Wait()
		r.Record(refusal("b", "ERR_INVALID_TOPIC", ""))
		closeRecorder(t, r)
		records, events := m.counts()
		if records != 4 || events["refusal"] != 1003 {
			t.Errorf("%d records of %v", records, events)
		}
	})
}

// Every event is counted once: during a flood of distinct denials, during a store outage, and
// when a response of the store is lost.
func TestEverythingIsCounted(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		m := &memory{}
		r := start(m)
		in := map[string]int64{}
		put := func(e Event) {
			in[string(e.Kind)]++
			r.Record(e)
		}
		for round := range 30 {
			m.set(func(m *memory) { m.down, m.loseResponse = round >= 10 && round < 20, round%3 == 0 })
			for i := range 1000 {
				put(refusal(fmt.Sprint("actor", round, i), "ERR", "x"))
			}
			for i := range 300 {
				put(Event{Kind: Connect, Actor: fmt.Sprint("actor", round, i), Action: "connect", Outcome: OK})
			}
			put(Event{Kind: Operate, Actor: "op", Action: "sessions kick", Target: fmt.Sprint(round), Outcome: OK})
			<-time.After(window)
			synctest.Wait()
		}
		closeRecorder(t, r)
		records, out := m.counts()
		for kind, n := range in {
			if out[kind] != n {
				t.Errorf("%s: %d events went in, %d came out", kind, n, out[kind])
			}
		}
		limit := int(rates[Refusal].Burst+31*rates[Refusal].PerSecond) + 30*300 + 30 + 2*31
		if records > limit {
			t.Errorf("a flood made %d records, at most %d should be", records, limit)
		}
		if s := r.Stats(); s.Stored != uint64(records) || s.Recorded != 30*1301 || s.Overflowed == 0 || s.Failures == 0 {
			t.Errorf("%d records, %+v", records, s)
		}
	})
}

// During a store outage, the pending records are bounded and the rest count as overflow.
func TestPendingRecordsAreBounded(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		m := &memory{down: true}
		r := start(m)
		const events = 3 * maxPending
		for i := range events {
			r.Record(Event{Kind: Operate, Actor: fmt.Sprint(i), Action: "x", Outcome: OK})
			if i%100 == 0 {
				<-time.After(window / 10)
			}
		}
		synctest.Wait()
		r.mu.Lock()
		if n := len(r.pending) + len(r.order); n != maxPending || len(r.overflows) != 1 {
			t.Errorf("%d records wait, %d kinds are lost", n, len(r.overflows))
		}
		r.mu.Unlock()
		m.set(func(m *memory) { m.down = false })
		closeRecorder(t, r)
		records, out := m.counts()
		if out[string(Operate)] != events || records != maxPending+1 {
			t.Errorf("%v in %d records", out, records)
		}
	})
}

// Close reports the records that it could not write. Later events are ignored.
func TestCloseReportsLostRecords(t *testing.T) {
	t.Parallel()
	m := &memory{down: true}
	r := start(m)
	r.Record(refusal("a", "ERR", ""))
	if err := r.Close(t.Context()); err == nil || !strings.Contains(err.Error(), "1 records were lost") {
		t.Errorf("got %v", err)
	}
	r.Record(refusal("b", "ERR", ""))
	if s := r.Stats(); s.Recorded != 1 {
		t.Errorf("got %+v", s)
	}
	var none *Recorder
	none.Record(refusal("b", "ERR", ""))
	if err := none.Close(t.Context()); err != nil || none.Stats() != (Stats{}) {
		t.Error(err)
	}
}

func TestOldRecordsExpire(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		m := &memory{}
		r := start(m)
		jobs := maintenance.New(nil, nil)
		defer jobs.Close()
		jobs.Add(r.Jobs()...)
		<-time.After(2 * expireEvery)
		synctest.Wait()
		m.set(func(m *memory) {
			if age := time.Since(m.expired); age < 24*time.Hour || age > 26*time.Hour {
				t.Errorf("what is older than %s was removed", age)
			}
		})
		closeRecorder(t, r)
	})
}

func TestClean(t *testing.T) {
	t.Parallel()
	for in, want := range map[string]string{
		"plain": "plain", "a\x00b": "a�b", "\xff\xfe": "�", strings.Repeat("x", maxText+1): strings.Repeat("x", maxText),
		"x" + strings.Repeat("é", maxText): "x" + strings.Repeat("é", (maxText-1)/2),
	} {
		if got := clean(in); got != want {
			t.Errorf("%.20q… of %d bytes became %.20q… of %d", in, len(in), got, len(got))
		}
	}
}

func FuzzClean(f *testing.F) {
	f.Add("\xff\x00" + strings.Repeat("€", 300))
	f.Fuzz(func(t *testing.T, s string) {
		if got := clean(s); !utf8.ValidString(got) || strings.ContainsRune(got, 0) || len(got) > 3*maxText {
			t.Errorf("%q became %q", s, got)
		}
	})
}

// A truncated string must not retain the original. A frame can have 4 MiB, and thousands of
// records can be pending during an outage.
func TestTruncatedTextDoesNotRetainTheOriginal(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("x", 1<<20)
	if cut := clean(long); len(cut) != maxText || unsafe.StringData(cut) == unsafe.StringData(long) {
		t.Error("the record holds all of the text")
	}
}

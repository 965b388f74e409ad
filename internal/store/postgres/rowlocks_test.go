//go:build integration

package postgres_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
)

// rival is another gateway's connection, in the middle of a transaction.
type rival struct {
	t  *testing.T
	db *sql.DB
	tx *sql.Tx
}

// interleave runs statement in a rival's transaction and starts call. When call blocks on the
// rival's lock, the rival commits.
func interleave(t *testing.T, url, statement string, call func() error) {
	t.Helper()
	err := postgres.WithDB(context.Background(), url, func(ctx context.Context, db *sql.DB) error {
		r := &rival{t: t, db: db}
		var err error
		r.tx, err = db.BeginTx(ctx, nil)
		if err != nil {
			return err
		}
		defer func() { _ = r.tx.Rollback() }()
		if _, err := r.tx.ExecContext(ctx, statement); err != nil {
			return err
		}
		done := make(chan error, 1)
		go func() { done <- call() }()
		if err := r.untilBlocked(ctx, 1, done); err != nil {
			return err
		}
		return errors.Join(r.tx.Commit(), <-done)
	})
	if err != nil {
		t.Fatal(err)
	}
}

// untilBlocked polls until n connections wait for a lock in this database.
func (r *rival) untilBlocked(ctx context.Context, n int, done <-chan error) error {
	ctx, cancel := context.WithTimeout(ctx, hangGuard)
	defer cancel()
	for waiting := 0; waiting < n; {
		select {
		case err := <-done:
			return errors.Join(errors.New("the call did not wait for the rival"), err)
		default:
		}
		err := r.db.QueryRowContext(ctx, `select count(*) from pg_locks l join pg_stat_activity a using (pid)
			where not l.granted and a.datname = current_database()`).Scan(&waiting)
		if err != nil {
			return err
		}
	}
	return nil
}

// An indexer that waits for another one compares against the mark that the other has committed.
func TestWaitingIndexerRechecksTheMark(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	url := withTables(t).URL()
	s := open(t, url, postgres.Options{})
	from := store.IndexMark{Generation: 1, Position: 5}
	if _, err := s.AdvanceIndex(ctx, store.IndexMark{}, from, nil, nil, 0); err != nil {
		t.Fatal(err)
	}
	interleave(t, url, "update index_marks set position = 7", func() error {
		_, err := s.AdvanceIndex(ctx, from, store.IndexMark{Generation: 1, Position: 9}, []store.Segment{{Address: "a", First: 6, Last: 9, Data: []byte{1}}}, nil, 9)
		if !errors.Is(err, store.ErrMarkMoved) {
			t.Errorf("got %v", err)
		}
		return nil
	})
	if got, err := s.Backlog(ctx, 0, "a", -1, 1); err != nil || got.Mark.Position != 7 || len(got.Segments) > 0 {
		t.Errorf("%+v, %v", got, err)
	}
}

func exec(t *testing.T, url, statement string) {
	t.Helper()
	err := postgres.WithDB(context.Background(), url, func(ctx context.Context, db *sql.DB) error {
		_, err := db.ExecContext(ctx, statement)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// A session that waits while a newer one begins is fenced.
func TestWaitingSessionIsFenced(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	url := withTables(t).URL()
	s := open(t, url, postgres.Options{})
	if err := s.BeginSession(ctx, store.Session{Identity: "i", Address: "a", Epoch: 1}); err != nil {
		t.Fatal(err)
	}
	interleave(t, url, "update marks set epoch = 8", func() error {
		if err := s.BeginSession(ctx, store.Session{Identity: "i", Address: "a", Epoch: 7}); !errors.Is(err, store.ErrFenced) {
			t.Errorf("got %v", err)
		}
		return nil
	})
}

// A session that waits for its predecessor's last commit gets that position, and the retries that
// it has passed.
func TestResumeSeesTheCommitThatItWaitedFor(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	url := withTables(t).URL()
	s := open(t, url, postgres.Options{})
	if err := s.Commit(ctx, []store.Commit{{Identity: "i", Address: "a", Position: 3, Epoch: 1}}); err != nil {
		t.Fatal(err)
	}
	if err := s.ChangeRetries(ctx, store.LogRef{}, "other", []store.Retry{{Position: 5}}, nil); err != nil {
		t.Fatal(err)
	}
	interleave(t, url, "with r as (update retries set address = 'a') update positions set position = 9", func() error {
		from, err := s.ResumeSession(ctx, store.Session{Identity: "i", Address: "a", Epoch: 2})
		if from.Position != 9 || len(from.Retries) != 1 {
			t.Errorf("got %+v", from)
		}
		return err
	})
}

// A row that is renewed while the expiry waits for its lock is not deleted.
func TestExpirySparesARenewedRow(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	url := withTables(t).URL()
	s := open(t, url, postgres.Options{})
	if err := s.BeginSession(ctx, store.Session{Identity: "i", Address: "a", Epoch: 1}); err != nil {
		t.Fatal(err)
	}
	if err := s.Commit(ctx, []store.Commit{{Identity: "i", Address: "a", Position: 7, Epoch: 1}}); err != nil {
		t.Fatal(err)
	}
	if err := s.LearnMembership(ctx, "u", []string{"w"}, time.UnixMilli(1)); err != nil {
		t.Fatal(err)
	}
	exec(t, url, "update positions set moved_at = 0; update marks set seen_at = 0; update members set changed_at = 0")
	for renewal, expire := range map[string]func(context.Context, time.Time) (int64, error){
		"update positions set moved_at = 1000":  s.ExpirePositions,
		"update marks set seen_at = 1000":       s.ExpireSessions,
		"update members set until = 1000":       s.ExpireMemberships,
		"update members set ruling = 2":         s.ExpireMemberships,
		"update members set changed_at = 10000": s.ExpireMemberships,
	} {
		interleave(t, url, renewal, func() error {
			n, err := expire(ctx, time.UnixMilli(500))
			if err == nil && n != 0 {
				t.Errorf("%s: %d expired", renewal, n)
			}
			return err
		})
		exec(t, url, "update members set until = 1, ruling = 0, changed_at = 0")
	}
}

// Changes of memberships are serialised, so that none becomes visible after one with a higher
// number.
func TestChangesBecomeVisibleInOrder(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	url := withTables(t).URL()
	s := open(t, url, postgres.Options{})
	if err := s.OverrideMembership(ctx, "first", "w", store.OverrideIn); err != nil {
		t.Fatal(err)
	}
	_, cursor, err := s.MembershipChanges(ctx, 0, 10)
	if err != nil {
		t.Fatal(err)
	}
	interleave(t, url, `update counters set value = value + 1 where name = 'members';
		insert into members select 'rival', 'w', 0, 1, value, 0 from counters where name = 'members'`, func() error {
		return s.LearnMembership(ctx, "late", []string{"w"}, time.Unix(4_000_000_000, 0))
	})
	list, _, err := s.MembershipChanges(ctx, cursor, 10)
	if err != nil || len(list) != 2 || list[0].User != "rival" || list[1].User != "late" {
		t.Errorf("%+v, %v", list, err)
	}
}

// A save loses its connection, and its retry waits for the first try, which still commits. The
// retry must not take that commit for another writer's.
func TestRetriedSaveRecognisesTheCommitThatItWaitedFor(t *testing.T) {
	t.Parallel()
	db := withTables(t)
	direct := fmt.Sprint("127.0.0.1:", db.Port())
	proxy := faultproxy.New(t, direct)
	s := open(t, strings.Replace(db.URL(), direct, proxy.Addr()+","+direct, 1), postgres.Options{})
	w := &store.TaskWrite{Task: store.Task{ID: "t", Mode: store.TaskPool, State: store.TaskQueued, MaxAttempts: 1}, Create: true}
	save := func() error { return s.SaveTasks(t.Context(), []*store.TaskWrite{w}) }
	if err := save(); err != nil {
		t.Fatal(err)
	}
	w.Create, w.Task.State = false, store.TaskRunning
	want := w.Task.Rev + 1

	err := postgres.WithDB(t.Context(), db.URL(), func(ctx context.Context, db *sql.DB) (err error) {
		r := &rival{t: t, db: db}
		r.tx, err = db.BeginTx(ctx, nil)
		if err != nil {
			return err
		}
		defer func() { _ = r.tx.Rollback() }()
		if _, err := r.tx.ExecContext(ctx, "select from tasks for update"); err != nil {
			return err
		}
		done := make(chan error, 1)
		go func() { done <- save() }()
		if err := r.untilBlocked(ctx, 1, done); err != nil {
			return err
		}
		// The driver's request to cancel the first try is refused, and the retry goes to the second host.
		proxy.Refuse(true)
		proxy.Cut()
		if err := r.untilBlocked(ctx, 2, done); err != nil {
			return err
		}
		return errors.Join(r.tx.Commit(), <-done)
	})
	if err != nil {
		t.Fatal(err)
	}
	if !w.Done || w.Task.Rev != want {
		t.Errorf("done: %v at revision %d, want revision %d", w.Done, w.Task.Rev, want)
	}
	if got, _, err := s.Task(t.Context(), "t"); err != nil || got.State != store.TaskRunning || got.Rev != want {
		t.Errorf("stored: %s at revision %d, %v; want revision %d", got.State, got.Rev, err, want)
	}
	if last, _, err := s.LastTaskEvent(t.Context(), "t", ""); err != nil || last.Seq != 2 {
		t.Errorf("the task has %d events, want 2: %v", last.Seq, err)
	}
}

// A transition that loses its seq to an append takes the next one.
func TestTransitionFollowsTheAppendThatItWaitedFor(t *testing.T) {
	t.Parallel()
	url := withTables(t).URL()
	s := open(t, url, postgres.Options{})
	task, _, err := storetest.CreateTask(t.Context(), s, store.Task{ID: "t", Mode: store.TaskPool, State: store.TaskRunning, MaxAttempts: 1})
	if err != nil {
		t.Fatal(err)
	}
	w := &store.TaskWrite{Task: task}
	w.Task.State = store.TaskCancelled
	interleave(t, url, `insert into task_events values ('t', 2, 1, 'text', '', '', 'x', 0, 1, 1, 129, 0)`, func() error {
		return s.SaveTasks(t.Context(), []*store.TaskWrite{w})
	})
	if e := w.Events; len(e) != 1 || e[0].Seq != 3 || e[0].Name != "cancelled" || e[0].Written != 1 || e[0].Bytes != 129+store.TaskEventOverhead {
		t.Errorf("the events are %+v", e)
	}
}

// The primary key does not reject a seq whose row has moved to packed_events.
func TestStaleAppendStoresNothingDuringPacking(t *testing.T) {
	t.Parallel()
	url := withTables(t).URL()
	s := open(t, url, postgres.Options{})
	if _, _, err := storetest.CreateTask(t.Context(), s, store.Task{ID: "t", Mode: store.TaskPool, State: store.TaskRunning, MaxAttempts: 1}); err != nil {
		t.Fatal(err)
	}
	const cancelAndMove = `with moved as (delete from only task_events returning *)
		insert into packed_events select * from moved union all select 't', 2, 1, 'status', 'cancelled', '', '', 0, 0, 0, 128, 0, ''`
	interleave(t, url, cancelAndMove, func() error {
		stored, err := s.AppendTaskEvents(t.Context(), [][]store.TaskEvent{{{TaskID: "t", Seq: 2, Kind: store.EventText}}})
		if err == nil && stored[0] {
			t.Error("seq 2 is stored twice")
		}
		return err
	})
}

// A joining call reads its thread before it locks its conversation. A trigger holds the statement in between,
// while another gateway admits a call that was retried.
func TestJoinNoticesAnAdmissionAfterItsRead(t *testing.T) {
	t.Parallel()
	ctx, url := t.Context(), withTables(t).URL()
	s := open(t, url, postgres.Options{})
	join := func(id string, state store.TaskState) *store.TaskWrite {
		call := store.Task{ID: id, Mode: store.TaskPool, State: state, MaxAttempts: 1, Owner: "u", ContextID: "c", Gate: store.GateAdmitted}
		return &store.TaskWrite{Task: call, Create: true, Join: &store.Join{}}
	}
	first := join("a", store.TaskFailed)
	first.Task.EndedAt = time.Now()
	if err := store.SaveAlone(ctx, s, first); err != nil {
		t.Fatal(err)
	}
	exec(t, url, `create function hold() returns trigger language plpgsql as 'begin perform pg_advisory_xact_lock(7); return null; end';
		create trigger hold before insert on tasks execute function hold()`)
	joined := make(chan error, 1)
	err := postgres.WithDB(ctx, url, func(ctx context.Context, db *sql.DB) error {
		tx, err := db.BeginTx(ctx, nil)
		if err != nil {
			return err
		}
		defer func() { _ = tx.Rollback() }()
		if _, err := tx.ExecContext(ctx, "select pg_advisory_xact_lock(7)"); err != nil {
			return err
		}
		go func() { joined <- store.SaveAlone(t.Context(), s, join("b", store.TaskRunning)) }()
		if err := (&rival{t: t, db: db}).untilBlocked(ctx, 1, joined); err != nil {
			return err
		}
		exec(t, url, "update tasks set state = 'queued', ended_at = 0, gate = 'queue'")
		_, err = s.ChangeThread(ctx, first.Task.Thread(), func(v *store.ThreadView) ([]*store.TaskWrite, error) {
			v.Open[0].Gate = store.GateAdmitted
			return []*store.TaskWrite{{Task: v.Open[0]}}, nil
		})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := <-joined; !errors.Is(err, store.ErrNotJoined) {
		t.Errorf("the join returned %v", err)
	}
}

// The swap has read the mark before the reset began, so only the changed row can stop it (delivery rule C11).
func TestWaitingSwapRechecksThePool(t *testing.T) {
	t.Parallel()
	url := withTables(t).URL()
	s := open(t, url, postgres.Options{})
	var from store.PoolState
	err := s.ChangePool(t.Context(), "tb::w::i", &store.PoolState{}, func(p *store.PoolState, _ store.PoolRetries) error {
		from = *p
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	to := from
	to.Floor = 9
	interleave(t, url, "update pools set version = version + 1", func() error {
		swapped, err := s.SwapPool(t.Context(), &from, &to, store.LogRef{Generation: 1})
		if swapped {
			t.Error("the swap has overwritten the reset")
		}
		return err
	})
}

// Shared commits, heartbeats and notices write the same tasks. They cannot deadlock, because each waits for the
// lowest id before it locks another task, wherever the rows lie in the table.
func TestBulkWritesOfTasksLockInOneOrder(t *testing.T) {
	t.Parallel()
	ctx, url := t.Context(), withTables(t).URL()
	s := open(t, url, postgres.Options{})
	var writes []*store.TaskWrite
	var beats []store.TaskBeat
	revs := map[string]int64{}
	for i := 60; i >= 10; i-- {
		task, _, err := storetest.CreateTask(ctx, s, store.Task{ID: fmt.Sprint(i), Mode: store.TaskPool, State: store.TaskRunning, MaxAttempts: 1})
		if err != nil {
			t.Fatal(err)
		}
		if i < 40 {
			writes, beats = append(writes, &store.TaskWrite{Task: task}), append(beats, store.TaskBeat{ID: task.ID, At: time.Now(), Report: []byte("x")})
			revs[task.ID] = 1
		}
	}
	exec(t, url, "analyze tasks")
	done := make(chan error, 3)
	err := postgres.WithDB(ctx, url, func(ctx context.Context, db *sql.DB) error {
		tx, err := db.BeginTx(ctx, nil)
		if err != nil {
			return err
		}
		defer func() { _ = tx.Rollback() }()
		if _, err := tx.ExecContext(ctx, "select from tasks where id = '10' for update"); err != nil {
			return err
		}
		go func() { done <- s.SaveTasks(t.Context(), writes) }()
		go func() { done <- s.BeatTasks(t.Context(), beats) }()
		go func() { done <- s.MarkNotified(t.Context(), revs) }()
		if err := (&rival{t: t, db: db}).untilBlocked(ctx, cap(done), done); err != nil {
			return err
		}
		_, err = tx.ExecContext(ctx, "select from tasks for update nowait")
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(<-done, <-done, <-done); err != nil {
		t.Fatal(err)
	}
	if got, _, err := s.Task(ctx, "20"); err != nil || got.Rev != 2 || string(got.LastReport) != "x" {
		t.Errorf("revision %d with the report %q, %v", got.Rev, got.LastReport, err)
	}
}

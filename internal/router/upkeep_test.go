package router

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// removeAll removes the entries of a stream, and leaves the barrier record that end writes.
func (w *world) removeAll(stream int, end func(context.Context) (int64, error)) {
	w.t.Helper()
	position, err := end(w.t.Context())
	if err != nil {
		w.t.Fatal(err)
	}
	w.log.Trim(stream, streams.Position(position).Offset())
}

func (w *world) expire() {
	w.t.Helper()
	if err := w.r.expire(w.t.Context()); err != nil {
		w.t.Fatal(err)
	}
}

// A padding removes messages whose rows are long overdue, so the rows can expire a moment later.
func TestLossIsRecordedBeforeItsRowsExpire(t *testing.T) {
	t.Parallel()
	kept, clock := openStore(t), newClock()
	w := setup(t, func(o *Options) {
		o.Store, o.Stored, o.Keeping.Store, o.Now, o.Retention = kept, kept, kept, clock.now, time.Hour
	})
	a := w.agent("a", client(0))
	a.stores(absent, "unread")
	a.leave()
	w.flush()
	testwait.Eventually(t, "the start of the keeper", func() bool {
		mark, err := kept.CopyMark(t.Context(), 0)
		return err == nil && mark.Generation > 0
	})
	clock.add(100 * time.Hour)
	w.removeAll(0, w.r.parts[0].end)
	w.expire()

	if backlogs, err := kept.CountBacklogs(t.Context()); len(backlogs) > 0 || err != nil {
		t.Errorf("the backlogs %v remain: %v", backlogs, err)
	}
	losses, err := kept.Losses(t.Context())
	if err != nil || len(losses) != 1 || losses[0].Kind != store.LostUnread || losses[0].Messages != 1 {
		t.Errorf("the losses are %+v, want one unread message: %v", losses, err)
	}
}

// Without its record, the dead letters of a deleted workspace would be listed again.
func TestDeletedWorkspaceIsRememberedAsLongAsItsDeadLetters(t *testing.T) {
	t.Parallel()
	clock := newClock()
	kept := openStoreWith(t, sqlite.Options{Now: clock.now})
	withStore := func(o *Options) {
		o.Members, o.Workspaces, o.Feed, o.Now, o.Retention = kept, kept, kept, clock.now, time.Hour
	}
	w := withDeadLetters(t, withStore)
	w.store.SetFinal(false) // so the dead letter is in the stream
	if _, _, err := w.r.workspaces.Create(t.Context(), "w", "test"); err != nil {
		t.Fatal(err)
	}
	a := w.agent("a", client(0))
	a.send(a.name, "poison", "")
	a.reject("poison")
	testwait.Eventually(t, "the dead letter", func() bool { return len(w.log.Entries(deadLetterStream)) > 0 })
	a.leave()
	if err := w.r.workspaces.Delete(t.Context(), "w"); err != nil {
		t.Fatal(err)
	}
	clock.add(100 * time.Hour)
	if err := w.r.workspaces.Purge(t.Context()); err != nil {
		t.Fatal(err)
	}
	w.removeAll(0, w.r.parts[0].end)
	remembered := func() bool {
		w.expire()
		w.stop()
		w.start(withStore)
		if err := w.r.workspaces.Refresh(t.Context()); err != nil {
			t.Fatal(err)
		}
		return w.r.workspaces.Deleted([]byte("w"), 0)
	}
	if !remembered() {
		t.Error("the record has expired before the dead letter")
	}
	w.removeAll(deadLetterStream, w.r.dead.End)
	if remembered() {
		t.Error("the record has outlasted the dead letter")
	}
}

func TestNoRowExpiresWhileTheBeginningOfTheLogIsUnknown(t *testing.T) {
	t.Parallel()
	kept, clock := openStore(t), newClock()
	w := setup(t, func(o *Options) { o.Store, o.Now, o.Retention = kept, clock.now, time.Hour })
	a := w.agent("a", client(0))
	a.stores(absent, "unread")
	a.leave()
	w.flush()
	clock.add(100 * time.Hour)
	w.log.Refuse(true)
	defer w.log.Refuse(false)
	if err := w.r.expire(t.Context()); err == nil {
		t.Error("the expiry has succeeded")
	}
	if backlogs, err := kept.CountBacklogs(t.Context()); len(backlogs) == 0 || err != nil {
		t.Errorf("the backlog is gone, although the log has its message: %v", err)
	}
}

package storetest

import (
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var scheduleTests = []test{
	{"SchedulesChangeOnlyFromTheirLastDocument", schedulesChangeOnlyFromTheirLastDocument},
	{"SchedulesKeepTheirFiles", schedulesKeepTheirFiles},
}

func (b *fixture) wantSaved(s store.Schedule, ifDocument string, want bool) {
	b.t.Helper()
	saved, err := b.s.SaveSchedule(b.t.Context(), s, ifDocument)
	if saved != want || err != nil {
		b.t.Fatalf("SaveSchedule(%+v, %q) = %t, %v", s, ifDocument, saved, err)
	}
}

func (b *fixture) wantSchedules(f store.ScheduleFilter, want ...store.Schedule) {
	b.t.Helper()
	got, err := b.s.Schedules(b.t.Context(), f, 10)
	count, countErr := b.s.CountSchedules(b.t.Context(), f)
	if !slices.Equal(got, want) || count != len(want) || err != nil || countErr != nil {
		b.t.Errorf("%+v selects %d: %+v, %v, %v", f, count, got, err, countErr)
	}
}

func schedulesChangeOnlyFromTheirLastDocument(t *testing.T, b *fixture) {
	ann := store.Schedule{ID: "1", Workspace: "w", Owner: "ann", Name: "daily", Document: "a"}
	bob := store.Schedule{ID: "2", Workspace: "w", Owner: "bob", Name: "daily", Document: "a", DueMS: 5}
	rival, changed := ann, ann
	rival.ID, changed.Document, changed.DueMS = "3", "b", 9
	b.wantSaved(ann, "", true)
	b.wantSaved(ann, "", true)
	b.wantSaved(bob, "", true)
	b.wantSaved(rival, "", false)
	b.wantSchedules(store.ScheduleFilter{DueByMS: 9}, bob)
	b.wantSaved(changed, "stale", false)
	b.wantSaved(changed, "a", true)
	b.wantSaved(changed, "a", true)
	b.wantSchedules(store.ScheduleFilter{DueByMS: 9}, bob, changed)
	b.wantSchedules(store.ScheduleFilter{Workspace: "w", AfterID: "1"}, bob)
	for _, f := range []store.ScheduleFilter{{}, {Owner: "bob", ContextID: "c"}, {Owner: "ann"}} {
		_, err := b.s.DeleteSchedules(t.Context(), f)
		b.noError(err)
	}
	b.wantSaved(changed, "b", false)
	b.wantSchedules(store.ScheduleFilter{}, bob)
}

func schedulesKeepTheirFiles(t *testing.T, b *fixture) {
	ctx, now := t.Context(), b.now()
	b.noError(b.s.AddFile(ctx, store.File{ID: "f", Workspace: "w", State: store.FileStored, CreatedAt: now, DueAt: now}, ""))
	b.noError(b.s.LinkFile(ctx, "f", "v", store.FileOfCall, now))
	b.wantSaved(store.Schedule{ID: "1", Workspace: "w", Version: "v", Document: "a"}, "", true)
	for _, want := range []bool{false, true} {
		now = now.Add(24 * time.Hour)
		due, err := b.s.Files(ctx, store.FileQuery{DueBy: now})
		b.noError(err)
		const force = false
		expired, err := b.s.ExpireFile(ctx, "f", force, now)
		if len(due) != 1 || expired != want || err != nil {
			t.Fatalf("%d files are due; expired: %t, %v; want %t", len(due), expired, err, want)
		}
		_, err = b.s.DeleteSchedules(ctx, store.ScheduleFilter{ID: "1"})
		b.noError(err)
	}
}

package file_test

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/backup"
	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/task/file"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// smallDisk fills up within a file of more than ten bytes.
type smallDisk struct{ blob.Store }

func (d smallDisk) Put(ctx context.Context, id string, r io.Reader, size int64) error {
	if err := d.Store.Put(ctx, id, r, min(size, 10)); err != nil || size <= 10 {
		return err
	}
	return blob.ErrFull
}

type fixture struct {
	*file.Service
	tb  testing.TB
	db  store.Store
	dir string
}

func setup(tb testing.TB) *fixture {
	tb.Helper()
	dir := tb.TempDir()
	database := sqlitetest.Open(tb, filepath.Join(dir, "db"))
	db := must(sqlite.Open(tb.Context(), database, sqlite.Options{}))
	tb.Cleanup(func() { _, _ = db.Close(), database.Close() })
	return &fixture{file.New(file.Options{Store: db, Blobs: smallDisk{must(blob.OpenDirectory(filepath.Join(dir, "files")))}}), tb, db, dir}
}

func (f *fixture) announce(size uint64) string {
	return must(f.Announce(f.tb.Context(), "w", "ann", &aetherv1.FileRef{Size: size})).GetTicket()
}

// upload sends the pieces 50 s apart.
func (f *fixture) upload(ticket string, pieces ...string) (*aetherv1.FileRef, error) {
	r, w := io.Pipe()
	transfer := must(f.Begin(f.tb.Context(), ticket, file.Up, func(err error) { w.CloseWithError(err) }))
	defer transfer.Close()
	sent := make(chan struct{})
	go func() {
		defer close(sent)
		defer w.Close()
		for i, piece := range pieces {
			time.Sleep(time.Duration(min(i, 1)) * 50 * time.Second)
			_, _ = io.WriteString(w, piece)
		}
	}()
	defer func() { <-sent }()
	defer r.Close()
	return transfer.Receive(r, -1)
}

// want checks that n files of four bytes are in the directory and in the quota.
func (f *fixture) want(n int) {
	f.tb.Helper()
	blobs, charged := must(os.ReadDir(filepath.Join(f.dir, "files"))), must(f.db.UsageOf(f.tb.Context(), "w"))[store.UsageFiles]
	if len(blobs) != n || charged != int64(n)*1028 {
		f.tb.Errorf("%d files and %d bytes remain, want %d files", len(blobs), charged, n)
	}
}

func (f *fixture) sweepAfter(d time.Duration) {
	time.Sleep(d)
	must(0, f.Jobs()[0].Run(f.tb.Context()))
}

func TestFailedUploadLeavesNothing(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setup(t)
		for cause, c := range map[string]struct {
			size   uint64
			pieces []string
		}{
			"after 3 of 4 bytes":      {4, []string{"abc"}},
			"after 1 of 4 bytes":      {4, []string{"a", "", "bcd"}}, // it stalls
			"more than the announced": {4, []string{"abcde"}},
			"file store is full":      {11, []string{"abcdefghijk"}},
		} {
			if _, err := f.upload(f.announce(c.size), c.pieces...); !strings.Contains(fmt.Sprint(err), cause) {
				t.Errorf("got %v, want %s", err, cause)
			}
			f.want(0)
		}
	})
}

func TestLifetimes(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f, ctx := setup(t), t.Context()
		f.announce(4) // it is never used
		ticket := f.announce(4)
		shared := must(f.upload(ticket, "a", "b", "c", "d"))
		if _, err := f.upload(ticket, "else"); err == nil {
			t.Error("a ticket has replaced a file")
		}
		unattached, start := must(f.upload(f.announce(4), "abcd")), time.Now()
		must(0, f.Attach(ctx, "never stored", store.FileOfCall, file.Encode([]*aetherv1.FileRef{unattached})))
		for i, id := range []string{"first", "last"} {
			must(0, f.Attach(ctx, id, store.FileOfCall, file.Encode([]*aetherv1.FileRef{shared})))
			call := store.Task{ID: id, Workspace: "w", Creator: "ann", Owner: "ann", Attempt: 1, MaxAttempts: 1, Mode: store.TaskPool, State: store.TaskCompleted, EndedAt: start.Add(time.Duration(i) * time.Minute)}
			if _, _, err := storetest.CreateTask(ctx, f.db, call); err != nil {
				t.Fatal(err)
			}
		}
		link := must(f.Link(ctx, shared.GetId(), "ann")).GetTicket()
		must(f.Begin(ctx, link, file.Down, nil)).Close()
		f.sweepAfter(10 * time.Minute)
		if _, err := f.Begin(ctx, link, file.Down, nil); err == nil {
			t.Error("a link has outlived ten minutes")
		}
		f.sweepAfter(49 * time.Minute)
		f.want(2)
		f.sweepAfter(time.Minute)
		f.want(1)
		for i := range 2 {
			must(f.db.ExpireTasks(ctx, start.Add(time.Second+time.Duration(i)*time.Minute), store.Retention{}))
			f.sweepAfter(0)
			f.want(1 - i)
		}
	})
}

func TestDeletionWaitsForAMissingDirectory(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setup(t)
		must(f.upload(f.announce(4), "abcd"))
		mounted, moved := filepath.Join(f.dir, "files"), filepath.Join(f.dir, "moved")
		must(0, os.Rename(mounted, moved))
		if erased, err := f.Erase(t.Context(), "ann"); err == nil {
			t.Errorf("%d files count as erased, although their bytes remain", erased)
		}
		must(0, os.Rename(moved, mounted))
		f.sweepAfter(time.Hour)
		f.want(0)
	})
}

func TestDeletionNamesAFileOfAnotherStore(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setup(t)
		elsewhere := must(f.upload(f.announce(4), "abcd"))
		var log strings.Builder
		f.Service = file.New(file.Options{
			Store:  f.db,
			Blobs:  must(blob.OpenDirectory(t.TempDir())),
			Logger: slog.New(slog.NewTextHandler(&log, nil)),
		})
		f.announce(4) // it never has bytes
		must(f.upload(f.announce(0)))
		must(f.upload(f.announce(4), "abcd"))

		f.sweepAfter(time.Hour)

		if got := log.String(); strings.Count(got, "level=WARN") != 1 || !strings.Contains(got, elsewhere.GetId()) {
			t.Errorf("the log is %q, want one warning of the file %s", got, elsewhere.GetId())
		}
	})
}

// eraseElsewhere uploads a file, and erases it on a gateway with another store, which it returns.
func (f *fixture) eraseElsewhere() *fixture {
	f.tb.Helper()
	ctx, other := f.tb.Context(), *f
	ref := must(f.upload(f.announce(4), "abcd"))
	link := must(f.Link(ctx, ref.GetId(), "ann")).GetTicket()
	other.Service = file.New(file.Options{Store: f.db, Blobs: must(blob.OpenDirectory(f.tb.TempDir()))})
	must(other.Erase(ctx, "ann"))
	if _, err := f.Begin(ctx, link, file.Down, nil); err == nil {
		f.tb.Fatal("the erased file is readable")
	}
	if rows := must(f.db.Files(ctx, store.FileQuery{Uploader: "ann"})); len(rows) > 0 {
		f.tb.Errorf("the erased uploader still has %v", rows)
	}
	return &other
}

func TestRollbackDeletesTheBytesInTheFormerStore(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setup(t)
		f.eraseElsewhere().sweepAfter(29 * 24 * time.Hour)
		f.sweepAfter(24 * time.Hour)
		f.want(0)
	})
}

func TestTombstoneLastsThirtyDays(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		other := setup(t).eraseElsewhere()
		for _, want := range []int64{1024, 1024, 0} {
			must(other.upload(other.announce(4), "abcd")) // the same sweep deletes it
			other.sweepAfter(10 * 24 * time.Hour)
			if charged := must(other.db.UsageOf(t.Context(), "w"))[store.UsageFiles]; charged != want {
				t.Errorf("%d bytes are charged, want %d", charged, want)
			}
		}
	})
}

func TestBackupHasTheStoredFiles(t *testing.T) {
	t.Parallel()
	f, archive := setup(t), filepath.Join(t.TempDir(), "backup")
	ref := must(f.upload(f.announce(4), "abcd"))
	must(0, os.WriteFile(filepath.Join(f.dir, "files", "0123"), nil, 0o600)) // it has arrived after the snapshot
	d := backup.Directory{Path: f.dir, Database: "db", Files: "files"}
	must(d.Save(t.Context(), archive))
	d.Path = t.TempDir()
	must(d.Restore(t.Context(), archive))
	restored := filepath.Join(d.Path, "files")
	if all := must(os.ReadDir(restored)); len(all) != 1 || string(must(os.ReadFile(filepath.Join(restored, ref.GetId())))) != "abcd" {
		t.Errorf("the backup has %v", all)
	}
}

func FuzzChangedTicketIsRejected(f *testing.F) {
	x := setup(f)
	valid := x.announce(4)
	for _, at := range []uint{0, 32, 33, 50, 80} {
		f.Add(at, "9")
	}
	f.Fuzz(func(t *testing.T, at uint, text string) {
		at %= uint(len(valid))
		if changed := valid[:at] + text + valid[at+1:]; changed != valid {
			if _, err := x.Begin(t.Context(), changed, file.Up, nil); !strings.Contains(fmt.Sprint(err), "ERR_UNAUTHENTICATED") {
				t.Errorf("%q: %v", changed, err)
			}
		}
	})
}

func TestTruncatedFileIsAFinalError(t *testing.T) {
	t.Parallel()
	f := setup(t)
	id := must(f.upload(f.announce(4), "abcd")).GetId()
	for _, size := range []int64{4, 3, 0} {
		must(0, os.Truncate(filepath.Join(f.dir, "files", id), size))
		content := must(f.Open(t.Context(), id))
		_, err := io.ReadAll(content)
		must(0, content.Close())
		if truncated := strings.Contains(fmt.Sprint(err), "ERR_NOT_FOUND: the file "+id+" is truncated"); truncated != (size < 4) {
			t.Errorf("with %d of 4 bytes: %v", size, err)
		}
	}
}

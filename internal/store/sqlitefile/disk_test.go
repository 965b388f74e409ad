package sqlitefile_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
	"golang.org/x/sys/unix"
)

// A full disk fails the jobs that need space, and every job's result matches what is stored.
// Writes succeed again once there is space.
func TestFullDisk(t *testing.T) {
	t.Parallel()
	f, path := withTable(t)
	write(t, f, "create table blobs (v integer primary key, b blob)")
	write(t, f, "pragma max_page_count = 20")
	large := make([]byte, 200_000)
	release := hold(t, f)
	results := make(chan error, 3)
	for i, fn := range []func(*sqlitefile.Tx) error{
		insert(1),
		func(tx *sqlitefile.Tx) error {
			_, err := tx.Exec("insert into blobs values (1, $1)", append(large, large...))
			return err
		},
		insert(2),
	} {
		if err := f.Submit(fn, func(err error) { results <- err }); err != nil {
			t.Fatal(i, err)
		}
	}
	release()
	first, full, second := <-results, <-results, <-results
	if full == nil || !strings.Contains(full.Error(), "full") {
		t.Errorf("the large job: %v", full)
	}
	want := 0
	for _, err := range []error{first, second} {
		if err == nil {
			want++
		}
	}
	if got := values(t, f); len(got) != want {
		t.Errorf("%d jobs were confirmed, but the file has %v", want, got)
	}
	if err := f.Err(); err != nil {
		t.Errorf("a full disk is not a broken one: %v", err)
	}
	for _, space := range []error{sqlitefile.ErrFull, sqlitefile.ErrFull, nil} {
		f.SetSpace(space)
		if err := f.Health(); !errors.Is(err, space) {
			t.Errorf("the health is %v, want %v", err, space)
		}
	}
	write(t, f, "pragma max_page_count = 1000000")
	write(t, f, "insert into blobs values (2, $1)", large)
	write(t, f, "insert into t values (3)")
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	if got := values(t, open(t, path)); len(got) != want+1 {
		t.Errorf("the file has %v", got)
	}
}

// After an I/O error the file accepts no more writes, because the effect of the next sync is
// unknown. When it is reopened, it has every confirmed write.
func TestFailingDisk(t *testing.T) {
	t.Parallel()
	f, path := withTable(t)
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), limitedEnv+"="+path)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	f = open(t, path)
	if got := values(t, f); len(got) != 2 || got[0] != 1 || got[1] != 2 {
		t.Errorf("the file has %v", got)
	}
	write(t, f, "insert into t values (3)")
}

// limitedChild writes until it reaches a file size limit. It exits with code 1 unless the File
// then reports ErrBroken.
func limitedChild(path string) {
	signal.Ignore(unix.SIGXFSZ)
	f, err := sqlitefile.Open(path)
	check(err)
	ctx := context.Background()
	check(f.Write(ctx, insert(1)))
	check(f.Write(ctx, insert(2)))
	info, err := os.Stat(path + "-wal")
	check(err)
	limit := uint64(info.Size()) + 10_000 // less than a page
	check(unix.Setrlimit(unix.RLIMIT_FSIZE, &unix.Rlimit{Cur: limit, Max: limit}))
	first, second := f.Write(ctx, insert(4)), f.Write(ctx, insert(5))
	if !errors.Is(first, sqlitefile.ErrBroken) || !errors.Is(second, sqlitefile.ErrBroken) || !errors.Is(f.Err(), sqlitefile.ErrBroken) {
		fmt.Println("writes:", first, second, "file:", f.Err())
		os.Exit(1)
	}
	_ = f.Close()
}

func check(err error) {
	if err != nil {
		fmt.Println("error:", err)
		os.Exit(1)
	}
}

package sqlitefile_test

import (
	"context"
	"database/sql"
	"os"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// Overlapping readers must not keep the write-ahead log from restarting, or it would grow with
// every write.
func TestReadersDoNotGrowTheLog(t *testing.T) {
	t.Parallel()
	f, path := withTable(t)
	write(t, f, "create table blobs (b blob)")
	const step = 2 << 20
	if err := f.SetCheckpointStep(step); err != nil {
		t.Fatal(err)
	}
	data := make([]byte, 64<<10)
	size := func() int64 {
		t.Helper()
		info, err := os.Stat(path + "-wal")
		if err != nil {
			t.Fatal(err)
		}
		return info.Size()
	}
	reader := func() *sql.Tx {
		tx, err := f.Read().BeginTx(context.Background(), &sql.TxOptions{ReadOnly: true})
		if err != nil {
			t.Error(err)
			return nil
		}
		var n int
		if err := tx.QueryRow("select count(*) from blobs").Scan(&n); err != nil { // starts its snapshot
			t.Error(err)
		}
		return tx
	}
	// An endless reader prevents the checkpoint, but writes continue.
	old := reader()
	for size() < step+step/2 {
		write(t, f, "insert into blobs values ($1)", data)
	}

	stop, stopped := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(stopped)
		for next := reader(); old != nil && next != nil; old, next = next, reader() {
			_ = old.Rollback() // next has begun, so one reader is always open
			select {
			case <-stop:
				_ = next.Rollback()
				return
			default:
			}
		}
	}()
	for range 150 { // 9 MB
		write(t, f, "insert into blobs values ($1)", data)
	}
	if size() > 4*step {
		t.Errorf("the log has %d bytes", size())
	}
	close(stop)
	<-stopped
}

func TestALogThatAnOutsideReaderGrewIsReportedAndShrinks(t *testing.T) {
	t.Parallel()
	f, path := withTable(t)
	const step = 1 << 20
	if err := f.SetCheckpointStep(step); err != nil {
		t.Fatal(err)
	}
	outside, err := sqlitefile.OpenReadOnly(path)
	if err != nil {
		t.Fatal(err)
	}
	defer outside.Close()
	rows, err := outside.Read().Query("select * from sqlite_schema")
	if err != nil || rows.Err() != nil {
		t.Fatal(err)
	}
	write(t, f, "create table blobs as select randomblob($1)", 2*step)
	if err := f.TrimWAL(t.Context()); err == nil || !strings.Contains(err.Error(), "has 2 MiB") {
		t.Errorf("beside the reader: %v", err)
	}
	rows.Close()
	if err := f.TrimWAL(t.Context()); err != nil {
		t.Errorf("after the reader: %v", err)
	}
}

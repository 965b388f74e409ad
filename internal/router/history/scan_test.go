package history

import (
	"context"
	"errors"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/embedded"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

func TestReadingALogThatRetentionHasEmptied(t *testing.T) {
	t.Parallel()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	file, err := sqlitefile.Open(filepath.Join(t.TempDir(), "log.db"))
	check(err)
	defer func() { check(file.Close()) }()
	driver, err := embedded.Open(file, embedded.Options{Partitions: 1, MaxAge: time.Millisecond})
	check(err)
	defer func() { check(driver.Close()) }()
	stored := make(chan struct{})
	producer, err := driver.OpenProducer(t.Context(), 0, "p", func(uint64) { close(stored) })
	check(err)
	check(producer.Send(1, []byte("entry")))
	<-stored
	var first streams.Entry
	for first.Offset == 0 || first.Data != nil {
		check(driver.Trim(t.Context()))
		first, err = driver.First(t.Context(), 0)
		check(err)
	}

	tail := EndOf(first.Offset - 1)
	spawn := func(run func(context.Context)) bool {
		go run(t.Context())
		return true
	}
	l := New(t.Context(), Options{Driver: driver, Slots: NewSlots(), Lock: &sync.Mutex{}, Cache: &Cache{}, TailAt: &tail, Spawn: spawn})
	if complete, err := l.Scan(t.Context(), 0, func(*envelope.View, int64) bool { return true }); !complete || err != nil {
		t.Errorf("the scan: complete %t, %v", complete, err)
	}
	if _, err := l.Fetch(uint64(streams.At(first.Offset-1, 0))); !errors.Is(err, ErrGone) {
		t.Errorf("the fetch: %v", err)
	}
}

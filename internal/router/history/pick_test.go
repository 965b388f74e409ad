package history

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// readAheadDriver serves entries of one message each. A connection keeps the payload that the log had when it
// opened, like one that has read ahead.
type readAheadDriver struct {
	streams.Driver
	payload     string
	connections int
}

func (d *readAheadDriver) connect() (entry []byte) {
	d.connections++
	e := envelope.Envelope{Topic: "ag::w::a::1", Payload: []byte(d.payload)}
	return streams.AppendEnvelope(streams.BeginEntry(nil), e.Append(nil))
}

func (d *readAheadDriver) Pick(_ context.Context, _ int, offset uint64, visit streams.Picker) error {
	entry := d.connect()
	for more := true; more; {
		offset, more = visit(streams.Entry{Offset: offset, Data: entry})
	}
	return nil
}

func TestShortScansShareAConnectionUntilARewind(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		driver, tail := &readAheadDriver{payload: "old"}, EndOf(9)
		var pickers sync.WaitGroup
		defer pickers.Wait()
		spawn := func(run func(context.Context)) bool {
			pickers.Go(func() { run(t.Context()) })
			return true
		}
		l := New(t.Context(), Options{Driver: driver, Slots: NewSlots(), Lock: &sync.Mutex{}, Cache: &Cache{}, TailAt: &tail, Spawn: spawn})
		expect := func(offset uint64, want string, connections int) {
			t.Helper()
			var got string
			complete, err := l.ScanShort(t.Context(), int64(streams.At(offset, 0)), func(v *envelope.View, _ int64) bool {
				got = string(v.Payload)
				return false
			})
			if !complete || err != nil || got != want || driver.connections != connections {
				t.Errorf("offset %d: read %q after %d connections (complete %t, %v), want %q after %d",
					offset, got, driver.connections, complete, err, want, connections)
			}
		}
		expect(1, "old", 1)
		expect(2, "old", 1)

		driver.payload = "new"
		l.Rewind()
		expect(3, "new", 2)
	})
}

// failingDriver answers each pick with the next of its errors. Its log begins at an offset.
type failingDriver struct {
	streams.Driver
	first  uint64
	errors []error
}

func (d *failingDriver) Pick(context.Context, int, uint64, streams.Picker) error {
	err := d.errors[0]
	d.errors = d.errors[1:]
	return err
}

func (d *failingDriver) First(context.Context, int) (streams.Entry, error) {
	return streams.Entry{Offset: d.first, Data: []byte{1}}, nil
}

func TestOnlyProofMakesAMessageGone(t *testing.T) {
	t.Parallel()
	errStore := errors.New("the store is unavailable")
	denied := []error{streams.ErrNoEntry, streams.ErrNoEntry}
	for name, c := range map[string]struct {
		log          failingDriver
		offset       uint64
		copies, want error
	}{
		"a timeout":                  {log: failingDriver{errors: []error{streams.ErrIdle}}, want: streams.ErrIdle},
		"a connection that broke":    {log: failingDriver{errors: []error{streams.ErrNoEntry, streams.ErrClosed}}, want: streams.ErrClosed},
		"an entry beyond the tail":   {log: failingDriver{errors: denied}, offset: 10, want: streams.ErrNoEntry},
		"an unused offset":           {log: failingDriver{errors: denied}, offset: 9, want: ErrGone},
		"a removed entry":            {log: failingDriver{first: 1, errors: denied[:1]}, want: ErrGone},
		"copies that cannot be read": {log: failingDriver{first: 1, errors: denied}, copies: errStore, want: errStore},
	} {
		var pickers sync.WaitGroup
		l := New(t.Context(), Options{
			Driver: &c.log, Lock: &sync.Mutex{}, Cache: &Cache{}, TailAt: new(EndOf(9)),
			Copies: func(context.Context, int64, int64) ([]store.Copy, error) { return nil, c.copies },
			Spawn: func(run func(context.Context)) bool {
				pickers.Go(func() { run(t.Context()) })
				return true
			},
		})
		if _, err := l.Fetch(uint64(streams.At(c.offset, 0))); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
		pickers.Wait()
	}
}

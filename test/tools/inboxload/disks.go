package inboxload

import (
	"database/sql"
	"path/filepath"
	"sync/atomic"
	"testing"

	_ "github.com/jackc/pgx/v5/stdlib" // the driver pgx
	_ "modernc.org/sqlite"             // the driver sqlite

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/rabbitmq"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// Disks reads the log and the database of a deployment without asking its gateways.
type Disks struct {
	t      *testing.T
	db     *sql.DB
	broker *rabbitmq.Driver // nil on one server
}

// OpenDataDir opens the file of one server.
func OpenDataDir(t *testing.T, dir string) *Disks {
	return openDatabase(t, "sqlite", "file:"+filepath.Join(dir, "aether.db")+"?mode=ro&_pragma=busy_timeout(60000)")
}

// OpenServers connects to the servers of a cluster. A gateway must have declared the stream.
func OpenServers(t *testing.T, postgresURL, brokerURL string) *Disks {
	d := openDatabase(t, "pgx", postgresURL)
	var err error
	d.broker, err = rabbitmq.Open(t.Context(), rabbitmq.Options{URLs: []string{brokerURL}, Streams: []string{"aether.p0000"}, RetentionByPolicy: true})
	must(t, err)
	t.Cleanup(func() { _ = d.broker.Close() })
	return d
}

func openDatabase(t *testing.T, driver, source string) *Disks {
	db, err := sql.Open(driver, source)
	must(t, err)
	t.Cleanup(func() { _ = db.Close() })
	return &Disks{t: t, db: db}
}

func (d *Disks) number(query string) (n int64) {
	d.t.Helper()
	must(d.t, d.db.QueryRowContext(d.t.Context(), query).Scan(&n))
	return n
}

// Copies returns the number of copied messages.
func (d *Disks) Copies() int64 { return d.number("select count(*) from message_copies") }

// Uncopied returns the bytes by which the stream has grown beyond the last copied position.
func (d *Disks) Uncopied() int64 {
	return d.number("select coalesce((select max(grown) from index_marks) - (select max(copied_grown) from copy_marks), 0)")
}

// First returns the first position of the log.
func (d *Disks) First() uint64 {
	if d.broker == nil {
		return uint64(streams.At(uint64(d.number("select min(entry_offset) from log_entry_0")), 0))
	}
	var first streams.Entry
	testwait.Succeeds(d.t, func() (err error) {
		first, err = d.broker.First(d.t.Context(), 0)
		return err
	})
	return uint64(streams.At(first.Offset, 0))
}

// Last returns the first position of the newest entry in the log of one server.
func (d *Disks) Last() uint64 {
	return uint64(streams.At(uint64(d.number("select max(entry_offset) from log_entry_0")), 0))
}

// AwaitRemoval waits until retention has removed a position from the log.
func (d *Disks) AwaitRemoval(position uint64) {
	d.t.Helper()
	testwait.Eventually(d.t, "the log's first position has passed every waiting message", func() bool { return d.First() > position })
}

// BytesBefore returns the size of the entries that RabbitMQ has before a position.
func (d *Disks) BytesBefore(position uint64) int64 {
	var bytes atomic.Int64
	var reached atomic.Bool
	consumer, err := d.broker.OpenConsumer(d.t.Context(), 0, streams.First(), func(e streams.Entry) {
		if e.Offset < streams.Position(position).Offset() {
			bytes.Add(int64(len(e.Data)))
		} else {
			reached.Store(true)
		}
	})
	must(d.t, err)
	defer consumer.Close()
	testwait.Eventually(d.t, "the stream is read", reached.Load)
	return bytes.Load()
}

package embedded_test

import (
	"context"
	"strconv"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/embedded"
)

func (b *fixture) exec(statements ...string) {
	b.t.Helper()
	err := b.file.Write(context.Background(), func(tx *sqlitefile.Tx) error {
		for _, s := range statements {
			if _, err := tx.Exec(s); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		b.t.Fatal(err)
	}
}

// Each further page of a commit is synced too, and a dialogue commits once a turn.
func TestMostAppendsWriteOnlyTheirEntry(t *testing.T) {
	t.Parallel()
	b := setup(t, embedded.Options{})
	b.exec("create table updates (n)", "create trigger count after update on log_partition begin insert into updates values (1); end")
	first, second := b.producer(0, "first"), b.producer(0, "second")
	const n = 300
	for id := uint64(1); id <= n; id++ {
		first.append(id, "a")
		if id == 1 {
			second.append(7, "b")
		}
	}
	var updates int
	if err := b.file.Read().QueryRow("select count(*) from updates").Scan(&updates); err != nil || updates != 1 {
		t.Errorf("the totals were updated %d times, error %v", updates, err)
	}
	second.append(7, "repeat")
	b.reopen(embedded.Options{})
	if a, z := b.producer(0, "first").LastID(), b.producer(0, "second").LastID(); a != n || z != 7 {
		t.Errorf("the last ids are %d and %d", a, z)
	}
	b.producer(0, "third").append(1, "c")
	entries, _ := b.consumer(0, streams.From(n))
	expect(t, entries, n, "a", "c")
}

func TestALogOfFormat1IsUpgraded(t *testing.T) {
	t.Parallel()
	o := embedded.Options{Partitions: 2, Extra: 1}
	b := setup(t, o)
	for n := range 3 {
		table := "log_entry_" + strconv.Itoa(n)
		b.exec("drop table "+table,
			"create table "+table+" (entry_offset integer primary key, stored_at integer not null, data blob not null) strict",
			"insert into "+table+" values (4, 1, cast('old' as blob))")
	}
	b.exec("update log_meta set format = 1", "update log_partition set next_offset = 5, bytes = 3",
		"insert into log_producer select partition, 'p', 9, 4 from log_partition")
	b.reopen(embedded.Options{Partitions: 2})
	b.reopen(o)
	for n := range 3 {
		p := b.producer(n, "p")
		p.append(9, "repeat", "new")
		entries, _ := b.consumer(n, streams.First())
		expect(t, entries, 4, "old", "new")
	}
}

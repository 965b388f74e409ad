package embedded

import (
	"database/sql"
	"errors"
	"fmt"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// format is the version of the tables below. Format 1 has no producer in an entry, and its
// totals never lag.
const format = 2

// FormatError reports that the file's log has an unknown format or another number of partitions.
// The number is fixed, because a change would separate addresses from their messages.
type FormatError struct {
	// What is "format" or "number of partitions".
	What string
	// Have is the file's value, and Want the requested one.
	Have, Want int
}

func (e *FormatError) Error() string {
	return fmt.Sprintf("embedded: the log has %s %d, not %d", e.What, e.Have, e.Want)
}

// create creates the tables of a new log, or checks and upgrades those of an existing one. Each
// partition has its own table, so that an append always goes to the right edge of a B-tree.
func create(tx *sqlitefile.Tx, partitions int) error {
	if _, err := tx.Exec(`create table if not exists log_meta (
		format integer not null, partitions integer not null) strict`); err != nil {
		return err
	}
	var haveFormat, havePartitions int
	err := tx.Get("select format, partitions from log_meta", nil, &haveFormat, &havePartitions)
	switch {
	case errors.Is(err, sql.ErrNoRows):
		return createNew(tx, partitions)
	case err != nil:
		return err
	case haveFormat != format && haveFormat != 1:
		return &FormatError{What: "format", Have: haveFormat, Want: format}
	case havePartitions != partitions:
		return &FormatError{What: "number of partitions", Have: havePartitions, Want: partitions}
	case haveFormat == 1:
		return upgrade(tx)
	}
	return nil
}

// upgrade converts a log of format 1. Its totals cover all its entries, so those need no producer.
func upgrade(tx *sqlitefile.Tx) error {
	var count int
	if err := tx.Get("select count(*) from log_partition", nil, &count); err != nil {
		return err
	}
	for n := range count {
		for _, column := range []string{"producer text", "producer_id integer"} {
			if _, err := tx.Exec(fmt.Sprintf("alter table log_entry_%d add column %s", n, column)); err != nil {
				return err
			}
		}
	}
	_, err := tx.Exec("update log_meta set format = $1", format)
	return err
}

func createNew(tx *sqlitefile.Tx, partitions int) error {
	// next_offset outlives the entries, so that an offset is never reused.
	statements := []string{
		`create table log_partition (
			partition integer primary key, next_offset integer not null, bytes integer not null) strict`,
		`create table log_producer (
			partition integer not null, name text not null,
			last_id integer not null, last_offset integer not null,
			primary key (partition, name)) strict, without rowid`,
	}
	for _, s := range statements {
		if _, err := tx.Exec(s); err != nil {
			return err
		}
	}
	if err := createPartitions(tx, 0, partitions); err != nil {
		return err
	}
	_, err := tx.Exec("insert into log_meta (format, partitions) values ($1, $2)", format, partitions)
	return err
}

// createPartitions creates the missing partitions in the range [from, to).
func createPartitions(tx *sqlitefile.Tx, from, to int) error {
	for n := from; n < to; n++ {
		if _, err := tx.Exec(fmt.Sprintf(`create table if not exists log_entry_%d (
			entry_offset integer primary key, stored_at integer not null, data blob not null,
			producer text, producer_id integer) strict`, n)); err != nil {
			return err
		}
		if _, err := tx.Exec(`insert into log_partition (partition, next_offset, bytes) values ($1, 0, 0)
			on conflict do nothing`, n); err != nil {
			return err
		}
	}
	return nil
}

// The statements that all partitions share.
const (
	updatePartition = "update log_partition set next_offset = $2, bytes = $3 where partition = $1"
	selectLastID    = "select last_id from log_producer where partition = $1 and name = $2"
	selectIdle      = "select name from log_producer where partition = $1 and last_offset < $2"
	deleteProducer  = "delete from log_producer where partition = $1 and name = $2"
)

// partitionSQL holds the statements for one partition's table.
type partitionSQL struct {
	insert, read, at, first, oldest, trimmable, trim string
	// totals returns the offset up to which the stored totals cover the entries, and the
	// true next offset and size.
	totals, updateProducers string
}

func sqlFor(partition int) partitionSQL {
	table := fmt.Sprintf("log_entry_%d", partition)
	return partitionSQL{
		insert: "insert into " + table + " (entry_offset, stored_at, data, producer, producer_id) values ($1, $2, $3, $4, $5)",
		totals: "select p.next_offset, coalesce(max(e.entry_offset) + 1, p.next_offset), p.bytes + coalesce(sum(length(e.data)), 0)" +
			" from log_partition p left join " + table + " e on e.entry_offset >= p.next_offset where p.partition = $1",
		updateProducers: "insert into log_producer (partition, name, last_id, last_offset)" +
			" select $1, producer, max(producer_id), max(entry_offset) from " + table + " where entry_offset >= $2 group by producer" +
			" on conflict (partition, name) do update set last_id = excluded.last_id, last_offset = excluded.last_offset",
		read: "select entry_offset, data from " + table +
			" where entry_offset >= $1 and entry_offset < $2 order by entry_offset limit $3",
		at:        "select stored_at from " + table + " where entry_offset >= $1 order by entry_offset limit 1",
		first:     "select entry_offset, data from " + table + " order by entry_offset limit 1",
		oldest:    "select stored_at from " + table + " order by entry_offset limit 1",
		trimmable: "select entry_offset, stored_at, length(data) from " + table + " order by entry_offset limit $1",
		trim:      "delete from " + table + " where entry_offset < $1",
	}
}

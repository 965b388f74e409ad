//go:build integration

package compat

import (
	"bytes"
	"database/sql"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"regexp"
	"strconv"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
)

// shift moves the timestamps of a fixture, as if the release had stopped
// a fixed time ago. Retention, expiry and deadlines then act the same on any date.
//
// A release stores all times as Unix milliseconds. A number counts as one if it
// lies in the year that begins a day before the fixture was written. Lease epochs
// derive from the clock, so they move too.
type shift struct {
	from, to, by int64
	// checksums maps the backlog index's checksum of each log entry to that of the shifted entry.
	checksums map[int64]int64
}

func newShift(written time.Time, ago time.Duration) shift {
	return shift{
		from: written.AddDate(0, 0, -1).UnixMilli(), to: written.AddDate(1, 0, -1).UnixMilli(),
		by: (time.Since(written) - ago).Truncate(time.Second).Milliseconds(), checksums: map[int64]int64{},
	}
}

func (s shift) number(n int64) int64 {
	if n < s.from || n > s.to {
		return n
	}
	return n + s.by
}

// tables shifts the columns that a query lists by table and name.
func (s shift) tables(t *testing.T, db *sql.DB, columns string) {
	t.Helper()
	rows := try(db.Query(columns)).or(t)
	defer rows.Close()
	var updates string
	for rows.Next() {
		var table, column string
		check(t, rows.Scan(&table, &column))
		updates += fmt.Sprintf("update %[1]q set %[2]q = %[2]q + %[3]d where %[2]q between %[4]d and %[5]d;\n", table, column, s.by, s.from, s.to)
	}
	check(t, rows.Err())
	try(db.Exec(updates)).or(t)
}

// encodedTimes shifts the times that a release stores inside other values. It follows the tables and the log.
func (s shift) encodedTimes(t *testing.T, db *sql.DB) {
	t.Helper()
	for _, step := range []struct {
		// A store has the values if its schema has this column.
		table, column string
		shift         func(*testing.T, *sql.DB)
	}{
		{"index_marks", "checksum", s.index},
		{"tasks", "wait", s.waits},
		{"task_events", "kind", s.openings},
		{"call_journal", "data", s.journals},
		{"schedules", "document", s.schedules},
		{"budget_days", "day_start", spendToday},
		{"tasks", "last_report", s.reports},
		{"private_reports", "report", s.privateReports},
		{"message_copies", "envelope", s.copies},
		{"tasks", "delayed_until", s.delays},
	} {
		if _, err := db.Exec(fmt.Sprintf("select %s from %s limit 0", step.column, step.table)); err == nil {
			step.shift(t, db)
		}
	}
}

var jsonTime = regexp.MustCompile(`":\d{13}\b`)

func (s shift) json(t *testing.T, document string) string {
	t.Helper()
	return jsonTime.ReplaceAllStringFunc(document, func(match string) string {
		return fmt.Sprint(`":`, s.number(try(strconv.ParseInt(match[len(`":`):], 10, 64)).or(t)))
	})
}

// waits shifts the ends of sleeps and questions, which a release stores in JSON.
func (s shift) waits(t *testing.T, db *sql.DB) {
	t.Helper()
	for id, wait := range pairs[string, string](t, db, "select id, wait from tasks where wait <> ''") {
		try(db.Exec("update tasks set wait = $1 where id = $2", s.json(t, wait), id)).or(t)
	}
}

// openings shifts the two times with which the packed output of a call begins.
func (s shift) openings(t *testing.T, db *sql.DB) {
	t.Helper()
	for id, data := range pairs[string, []byte](t, db, "select task_id, data from task_events where kind = 'opening'") {
		for _, at := range [][]byte{data[:8], data[8:16]} {
			binary.BigEndian.PutUint64(at, uint64(s.number(int64(binary.BigEndian.Uint64(at)))))
		}
		try(db.Exec("update task_events set data = $1 where task_id = $2 and kind = 'opening'", data, id)).or(t)
	}
}

// journals shifts the times in the records of journals and in the results of their operations.
func (s shift) journals(t *testing.T, db *sql.DB) {
	t.Helper()
	for _, table := range []string{"call_journal", "call_steps"} {
		for _, data := range pairs[int64, []byte](t, db, "select row_number() over (), data from "+table+" where length(data) > 0") {
			shifted := bytes.Clone(data)
			s.message(shifted)
			try(db.Exec("update "+table+" set data = $1 where data = $2", shifted, data)).or(t)
		}
	}
}

// reports shifts the time in each task's last report, and the start of its silence, which a release stores as text.
func (s shift) reports(t *testing.T, db *sql.DB) {
	t.Helper()
	for id, report := range pairs[string, []byte](t, db, "select id, last_report from tasks where length(last_report) > 0") {
		s.message(report)
		try(db.Exec("update tasks set last_report = $1 where id = $2", report, id)).or(t)
	}
	for id, since := range pairs[string, int64](t, db, "select id, silent_since from tasks where silent_since <> ''") {
		try(db.Exec("update tasks set silent_since = $1 where id = $2", fmt.Sprint(s.number(since)), id)).or(t)
	}
}

// privateReports shifts the time in each report that has a recipient.
func (s shift) privateReports(t *testing.T, db *sql.DB) {
	t.Helper()
	for id, report := range pairs[string, []byte](t, db, "select task_id, report from private_reports") {
		s.message(report)
		try(db.Exec("update private_reports set report = $1 where task_id = $2", report, id)).or(t)
	}
}

// copies shifts the envelopes of the copied messages, and the listings, which have the format of segments.
func (s shift) copies(t *testing.T, db *sql.DB) {
	t.Helper()
	for _, envelope := range pairs[int64, []byte](t, db, "select row_number() over (), envelope from message_copies") {
		shifted := bytes.Clone(envelope)
		s.message(shifted)
		try(db.Exec("update message_copies set envelope = $1 where envelope = $2", shifted, envelope)).or(t)
	}
	s.segments(t, db, "listings")
}

// delays shifts the start times of tasks, which a release stores as text and in JSON, and the timers of agents.
func (s shift) delays(t *testing.T, db *sql.DB) {
	t.Helper()
	for id, until := range pairs[string, int64](t, db, "select id, delayed_until from tasks where delayed_until <> ''") {
		try(db.Exec("update tasks set delayed_until = $1 where id = $2", fmt.Sprint(s.number(until)), id)).or(t)
	}
	for id, spec := range pairs[string, string](t, db, "select id, spec from tasks where delayed_until <> ''") {
		try(db.Exec("update tasks set spec = $1 where id = $2", s.json(t, spec), id)).or(t)
	}
	for _, record := range pairs[int64, []byte](t, db, "select row_number() over (), value from kv where key like 'aether.state%'") {
		try(db.Exec("update kv set value = $1 where value = $2", []byte(s.json(t, string(record))), record)).or(t)
	}
}

// message shifts the times of a protobuf message in place, at any depth. It stops where data is no message.
func (s shift) message(data []byte) {
	for len(data) > 0 {
		_, kind, size := protowire.ConsumeField(data)
		if size < 0 {
			return
		}
		_, _, tag := protowire.ConsumeTag(data)
		switch field := data[tag:size]; kind {
		case protowire.VarintType:
			value, _ := protowire.ConsumeVarint(field)
			if moved := uint64(s.number(int64(value))); moved != value {
				protowire.AppendVarint(field[:0], moved)
			}
		case protowire.BytesType:
			inner, _ := protowire.ConsumeBytes(field)
			s.message(inner)
		}
		data = data[size:]
	}
}

var textTime = regexp.MustCompile(`\d{4}-\d\d-\d\dT[^"]+`)

// schedules shifts the times of schedules, which a release stores in JSON as RFC 3339 or as milliseconds.
func (s shift) schedules(t *testing.T, db *sql.DB) {
	t.Helper()
	for id, document := range pairs[string, string](t, db, "select id, document from schedules") {
		shifted := textTime.ReplaceAllStringFunc(s.json(t, document), func(match string) string {
			at := try(time.Parse(time.RFC3339, match)).or(t)
			return time.UnixMilli(s.number(at.UnixMilli())).UTC().Format(time.RFC3339Nano)
		})
		try(db.Exec("update schedules set document = $1 where id = $2", shifted, id)).or(t)
	}
}

// spendToday moves the sums of the daily budgets to today. It copies them to tomorrow, because a test may pass midnight.
func spendToday(t *testing.T, db *sql.DB) {
	t.Helper()
	const day = 24 * time.Hour
	try(db.Exec("update budget_days set day_start = $1", time.Now().Truncate(day).UnixMilli())).or(t)
	try(db.Exec(`insert into budget_days (caller, workspace, implementation, day_start, target, tokens)
		select caller, workspace, implementation, day_start + $1, target, tokens from budget_days`, day.Milliseconds())).or(t)
}

// entry shifts the envelopes of a log entry in place. It reads the releases'
// format itself, so that a change to the gateway's codec cannot go unnoticed: a
// version byte, then for each envelope a length, a CRC-32C and a protobuf message.
func (s shift) entry(t *testing.T, entry []byte) {
	t.Helper()
	checksum := func() int64 { return int64(len(entry)+1)<<32 | int64(crc32.ChecksumIEEE(entry[:min(len(entry), 64)])) }
	before, table := checksum(), crc32.MakeTable(crc32.Castagnoli)
	for rest := entry[1:]; len(rest) > 0; {
		length, n := binary.Uvarint(rest)
		if rest = rest[n:]; length == 0 {
			continue
		}
		sum, envelope := rest[:4], rest[4:4+length]
		if binary.BigEndian.Uint32(sum) != crc32.Checksum(envelope, table) {
			t.Fatal("the fixture has an envelope with a wrong checksum")
		}
		for fields := envelope; len(fields) > 0; {
			number, kind, n := protowire.ConsumeTag(fields)
			fields = fields[n:]
			if kind == protowire.VarintType {
				// Times from 1971 to 2109 all take six bytes.
				value, _ := protowire.ConsumeVarint(fields)
				protowire.AppendVarint(fields[:0], uint64(s.number(int64(value))))
			}
			fields = fields[protowire.ConsumeFieldValue(number, kind, fields):]
		}
		binary.BigEndian.PutUint32(sum, crc32.Checksum(envelope, table))
		rest = rest[4+length:]
	}
	s.checksums[s.number(before)] = checksum() // A stored checksum may look like a time.
}

// index shifts the backlog index, after the tables and the log.
func (s shift) index(t *testing.T, db *sql.DB) {
	t.Helper()
	for part, stored := range pairs[int64, int64](t, db, "select part, checksum from index_marks where checksum <> 0") {
		checksum, ok := s.checksums[stored]
		if !ok {
			t.Fatalf("the fixture's log lacks the entry at the index mark of partition %d", part)
		}
		try(db.Exec("update index_marks set checksum = $1 where part = $2", checksum, part)).or(t)
	}
	s.segments(t, db, "segments")
}

// segments shifts a table of segments. Each begins with the position and the time of its first message, and later
// times are differences.
func (s shift) segments(t *testing.T, db *sql.DB, table string) {
	t.Helper()
	for _, data := range pairs[string, []byte](t, db, "select address || last_position, data from "+table+" where length(data) > 0") {
		position, n := binary.Varint(data)
		at, m := binary.Varint(data[n:])
		shifted := append(binary.AppendVarint(binary.AppendVarint(nil, position), s.number(at)), data[n+m:]...)
		try(db.Exec("update "+table+" set data = $1 where data = $2", shifted, data)).or(t)
	}
}

// pairs returns the rows of a query with two columns.
func pairs[K comparable, V any](t *testing.T, db *sql.DB, query string) map[K]V {
	t.Helper()
	rows := try(db.Query(query)).or(t)
	defer rows.Close()
	all := map[K]V{}
	for rows.Next() {
		var key K
		var value V
		check(t, rows.Scan(&key, &value))
		all[key] = value
	}
	check(t, rows.Err())
	return all
}

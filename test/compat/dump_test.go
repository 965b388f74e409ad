//go:build integration

package compat

import (
	"archive/zip"
	"database/sql"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"
	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/amqp"
	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/stream"
	"github.com/redis/go-redis/v9"
	_ "modernc.org/sqlite"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// This file saves and restores what a gateway has stored, without the gateway's
// own drivers.

func writeJSON(t *testing.T, path string, v any) {
	t.Helper()
	check(t, os.WriteFile(path, append(try(json.MarshalIndent(v, "", "\t")).or(t), '\n'), 0o644))
}

func readJSON[T any](t *testing.T, path string) (v T) {
	t.Helper()
	check(t, json.Unmarshal(try(os.ReadFile(path)).or(t), &v))
	return v
}

func saveDirectory(t *testing.T, path, dir string) {
	t.Helper()
	file := try(os.Create(path)).or(t)
	archive := zip.NewWriter(file)
	check(t, archive.AddFS(os.DirFS(dir)))
	check(t, archive.Close())
	check(t, file.Close())
}

func unzip(t *testing.T, path string) (dir string) {
	t.Helper()
	archive := try(zip.OpenReader(path)).or(t)
	defer archive.Close()
	dir = t.TempDir()
	check(t, os.CopyFS(dir, archive))
	for _, file := range archive.File {
		check(t, os.Chmod(filepath.Join(dir, file.Name), file.Mode().Perm()))
	}
	return dir
}

func restoreDirectory(t *testing.T, path string, by shift) (dir string) {
	t.Helper()
	dir = unzip(t, path)
	db := try(sql.Open("sqlite", filepath.Join(dir, "aether.db")+"?_pragma=synchronous(off)")).or(t)
	defer db.Close()
	by.tables(t, db, `select t.name, c.name from sqlite_schema t, pragma_table_info(t.name) c
		where t.type = 'table' and lower(c.type) in ('integer', 'bigint')`)
	for _, table := range []string{"log_entry_0", "log_entry_1"} { // the messages and the dead letters
		for offset, data := range pairs[int64, []byte](t, db, "select entry_offset, data from "+table) {
			by.entry(t, data)
			try(db.Exec("update "+table+" set data = $1 where entry_offset = $2", data, offset)).or(t)
		}
	}
	by.encodedTimes(t, db)
	return dir
}

// notPortable matches the lines of a dump that are comments, commands of psql or
// settings that depend on the server's version.
var notPortable = regexp.MustCompile(`(?m)^(--.*|\\(un)?restrict .*|SET \w+_timeout .*|)\n`)

func (s *servers) dumpPostgres(t *testing.T, options ...string) string {
	t.Helper()
	dump := try(output(".", "pg_dump", append(options, "--no-owner", "--no-privileges", "--inserts", s.postgres)...)).or(t)
	// Values may hold line feeds, so INSERT statements are left alone.
	var kept strings.Builder
	for statement := range strings.SplitAfterSeq(dump, ";\n") {
		head, values, _ := strings.Cut(statement, " VALUES (")
		kept.WriteString(notPortable.ReplaceAllString(head, ""))
		if values != "" {
			kept.WriteString(" VALUES (" + values)
		}
	}
	return kept.String()
}

// restorePostgres follows restoreStreams, because the backlog index refers to the log.
func (s *servers) restorePostgres(t *testing.T, dump string, by shift) {
	t.Helper()
	db := try(sql.Open("pgx", s.postgres)).or(t)
	defer db.Close()
	try(db.Exec(dump + "RESET search_path;")).or(t)
	// An update of a table also changes the tables that inherit from it.
	by.tables(t, db, `select table_name, column_name from information_schema.columns natural join information_schema.tables
		where table_schema = 'public' and table_type = 'BASE TABLE' and data_type = 'bigint'
		and table_name::text not in (select inhrelid::regclass::text from pg_inherits)`)
	by.encodedTimes(t, db)
}

// streamNames are the streams of a release with default settings.
var streamNames = []string{"aether.p0000", "aether.p0001", "aether.p0002", "aether.p0003", "aether.dead"}

type broker struct{ *stream.Environment }

func (s *servers) dialBroker(t *testing.T) broker {
	t.Helper()
	// Dial the test's node, whatever address it advertises.
	loopback := stream.AddressResolver{Host: "127.0.0.1", Port: testservices.RabbitMQ(t).StreamPort()}
	options := stream.NewEnvironmentOptions().SetUri(s.rabbitmq).SetRPCTimeout(timeout).SetAddressResolver(loopback)
	return broker{try(stream.NewEnvironment(options)).or(t)}
}

// readStream returns the entries of a stream. The index of each is its offset, and those that retention has
// removed are nil.
func (b broker) readStream(t *testing.T, name string) (entries [][]byte) {
	t.Helper()
	// The broker does not report the last offset reliably, so a message marks it.
	const end = "end of the stream"
	b.publish(t, name, [][]byte{[]byte(end)})
	type entry struct {
		offset int64
		data   []byte
	}
	read := make(chan entry, 1024)
	consumer := try(b.NewConsumer(name, func(c stream.ConsumerContext, m *amqp.Message) {
		read <- entry{c.Consumer.GetOffset(), m.GetData()}
	}, stream.NewConsumerOptions().SetOffset(stream.OffsetSpecification{}.First()))).or(t)
	defer consumer.Close()
	for {
		select {
		case e := <-read:
			if entries == nil {
				entries = make([][]byte, e.offset)
			}
			if e.offset != int64(len(entries)) {
				t.Fatalf("entry %d of %s has offset %d; publishing it again would change its offset", len(entries), name, e.offset)
			}
			if string(e.data) == end {
				return entries
			}
			entries = append(entries, e.data)
		case <-time.After(timeout):
			t.Fatalf("timed out reading %s", name)
		}
	}
}

// firstOffset returns the offset of the oldest entry of a stream that is not empty. RabbitMQ 3.10 has no request for it.
func (b broker) firstOffset(t *testing.T, name string) int64 {
	t.Helper()
	var first atomic.Pointer[int64]
	consumer := try(b.NewConsumer(name, func(c stream.ConsumerContext, _ *amqp.Message) {
		first.CompareAndSwap(nil, new(c.Consumer.GetOffset()))
	}, stream.NewConsumerOptions().SetOffset(stream.OffsetSpecification{}.First()))).or(t)
	defer consumer.Close()
	testwait.Eventually(t, "the first entry of "+name+" is read", func() bool { return first.Load() != nil })
	return *first.Load()
}

func (b broker) publish(t *testing.T, name string, entries [][]byte) {
	t.Helper()
	producer := try(b.NewProducer(name, nil)).or(t)
	defer producer.Close()
	confirms := producer.NotifyPublishConfirmation()
	for _, entry := range entries {
		check(t, producer.Send(amqp.NewMessage(entry)))
	}
	for left := len(entries); left > 0; {
		select {
		case batch := <-confirms:
			for _, status := range batch {
				check(t, status.GetError())
				left--
			}
		case <-time.After(timeout):
			t.Fatalf("timed out writing %s", name)
		}
	}
}

func (s *servers) dumpStreams(t *testing.T) map[string][][]byte {
	t.Helper()
	b := s.dialBroker(t)
	defer b.Close()
	dump := map[string][][]byte{}
	for _, name := range streamNames {
		if try(b.StreamExists(name)).or(t) {
			dump[name] = b.readStream(t, name)
		}
	}
	return dump
}

const streamSizeVariable, segmentSizeVariable = "AETHER_STREAMS_RETENTION_MAX_BYTES", "AETHER_STREAMS_SEGMENT_BYTES"

// sizeIn returns the number of bytes to which env sets a variable, or else the release's default.
func sizeIn(t *testing.T, env []string, variable string, byDefault int64) int64 {
	t.Helper()
	for _, setting := range env {
		if value, found := strings.CutPrefix(setting, variable+"="); found {
			return try(strconv.ParseInt(value, 10, 64)).or(t)
		}
	}
	return byDefault
}

// restoreStreams publishes into new streams, whose offsets count from 0. env has the gateway's settings.
func (s *servers) restoreStreams(t *testing.T, dump map[string][][]byte, by shift, env []string) {
	t.Helper()
	b := s.dialBroker(t)
	defer b.Close()
	size, segment := sizeIn(t, env, streamSizeVariable, 20<<30), sizeIn(t, env, segmentSizeVariable, 16<<20)
	for name, entries := range dump {
		check(t, b.DeclareStream(name, stream.NewStreamOptions().SetMaxAge(7*24*time.Hour).
			SetMaxLengthBytes(stream.ByteCapacity{}.B(size)).SetMaxSegmentSizeBytes(stream.ByteCapacity{}.B(segment))))
		removed := max(slices.IndexFunc(entries, func(entry []byte) bool { return entry != nil }), 0)
		if removed > 0 {
			// Fillers take the offsets of the removed entries. The last one exceeds the stream, so the broker
			// removes them all when it begins the next segment.
			b.publish(t, name, slices.Repeat([][]byte{{0}}, removed-1))
			b.publish(t, name, [][]byte{make([]byte, size+1)})
		}
		for _, entry := range entries[removed:] {
			by.entry(t, entry)
		}
		b.publish(t, name, entries[removed:])
		if removed > 0 {
			testwait.Eventually(t, "the broker has removed the fillers", func() bool { return b.firstOffset(t, name) == int64(removed) })
		}
	}
}

// A Redis dump is a list of commands, one a line, with each word quoted as in Go.
// Unlike an RDB file it loads into any version of Redis.

func (s *servers) dumpRedis(t *testing.T) string {
	t.Helper()
	ctx, r := t.Context(), redis.NewClient(try(redis.ParseURL(s.redis)).or(t))
	defer r.Close()
	var dump strings.Builder
	write := func(words ...string) {
		for i, word := range words {
			words[i] = strconv.Quote(word)
		}
		dump.WriteString(strings.Join(words, "\t") + "\n")
	}
	for _, key := range try(r.Keys(ctx, "*").Result()).or(t) {
		switch kind := try(r.Type(ctx, key).Result()).or(t); kind {
		case "string":
			write("SET", key, try(r.Get(ctx, key).Result()).or(t))
		case "hash":
			for field, value := range try(r.HGetAll(ctx, key).Result()).or(t) {
				write("HSET", key, field, value)
			}
		case "set":
			write(append([]string{"SADD", key}, try(r.SMembers(ctx, key).Result()).or(t)...)...)
		case "zset":
			for _, z := range try(r.ZRangeWithScores(ctx, key, 0, -1).Result()).or(t) {
				write("ZADD", key, strconv.FormatFloat(z.Score, 'f', -1, 64), z.Member.(string))
			}
		default:
			t.Fatalf("Redis key %s has type %s", key, kind)
		}
		if ttl := try(r.PTTL(ctx, key).Result()).or(t); ttl > 0 {
			write("PEXPIRE", key, strconv.FormatInt(ttl.Milliseconds(), 10))
		}
	}
	return dump.String()
}

func (s *servers) restoreRedis(t *testing.T, dump string, by shift) {
	t.Helper()
	ctx, r := t.Context(), redis.NewClient(try(redis.ParseURL(s.redis)).or(t))
	defer r.Close()
	for line := range strings.Lines(dump) {
		var words []any
		for quoted := range strings.SplitSeq(strings.TrimSuffix(line, "\n"), "\t") {
			word := try(strconv.Unquote(quoted)).or(t)
			if n, err := strconv.ParseInt(word, 10, 64); err == nil && by.number(n) != n {
				word = strconv.FormatInt(by.number(n), 10)
			}
			words = append(words, word)
		}
		// The release records the server's run id to detect a restart of Redis. The
		// fixture stands for a Redis that kept running.
		if words[0] == "HSET" && words[2] == "run" {
			words[3] = try(r.InfoMap(ctx, "server").Result()).or(t)["Server"]["run_id"]
		}
		check(t, r.Do(ctx, words...).Err())
	}
}

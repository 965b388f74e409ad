//go:build release

package compat

import (
	"database/sql"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// longestMove bounds a move of the full size on a busy machine.
const longestMove = 30 * time.Minute

// callTables are the tables of [answerOneCall], with the columns that differ in its copies.
var callTables = map[string]string{
	"tasks": "'id', 'root_id', 'tree_id', 'idempotency_key', 'context_id'", "conversations": "'context_id', 'last_id'",
	"task_events": "'task_id'", "call_journal": "'task_id'",
}

// filledDirectory returns a directory of `dev` with finished calls, each with a step and a conversation.
func filledDirectory(t *testing.T, calls int) string {
	s := &site{data: t.TempDir()}
	dev := startDev(t, testservices.Gateway(t), s.data)
	answerOneCall(t, dev)
	dev.terminate(t)
	s.withStore(t, func(db *sql.DB) {
		for table, unique := range callTables {
			var values string
			query := `select group_concat(name || iif(name in (` + unique + `), ' || (1000000 + n)', '')) from pragma_table_info($1)`
			check(t, db.QueryRow(query, table).Scan(&values))
			try(db.Exec(fmt.Sprintf(`pragma cache_size = -200000; with recursive numbers (n) as (select 2 union all select n + 1 from numbers where n < %d)
				insert into %[2]s select %[3]s from numbers cross join %[2]s`, calls, table, values))).or(t)
		}
	})
	return s.data
}

// contents returns the number of rows in each of callTables, and a checksum that PostgreSQL computes.
func (s *site) contents(t *testing.T) map[string]string {
	sums := map[string]string{}
	s.withStore(t, func(db *sql.DB) {
		for table := range callTables {
			var sum string
			check(t, db.QueryRow(`select count(*) || ' ' || sum(hashtextextended(t::text, 0)) from `+table+` t`).Scan(&sum))
			sums[table] = sum
		}
	})
	return sums
}

// moveFor runs `gateway move`, and kills it after a time. It returns the highest resident memory that it has seen.
func (s *site) moveFor(t *testing.T, limit time.Duration) (killed bool, peakKiB int) {
	move := testservices.Background(t, testservices.Command(t.TempDir(), s.environ(), testservices.Gateway(t), "move", s.config()))
	for end := time.Now().Add(limit); !move.Ended(); time.Sleep(10 * time.Millisecond) {
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", move.PID())) // it may just have ended
		if _, rest, found := strings.Cut(string(status), "VmHWM:"); found {
			try(fmt.Sscan(rest, &peakKiB)).or(t)
		}
		if time.Now().After(end) {
			move.Kill()
			progress := lines("the start\n" + move.Log())
			t.Logf("killed after %v, at: %s", limit.Round(time.Millisecond), progress[len(progress)-1])
			return true, peakKiB
		}
	}
	check(t, move.Wait())
	return false, peakKiB
}

func TestMoveSurvivesKills(t *testing.T) {
	slow(t)
	calls := testtier.Size(1200, 500_000)
	original := filledDirectory(t, calls)
	newSite := func() *site {
		data := t.TempDir()
		check(t, os.CopyFS(data, os.DirFS(original)))
		s := initSite(t, data)
		s.postgres = testservices.Postgres(t).URL()
		return s
	}

	undisturbed := newSite()
	began := time.Now()
	hung, peakKiB := undisturbed.moveFor(t, longestMove)
	took := time.Since(began)
	size := try(os.Stat(filepath.Join(original, "aether.db"))).or(t).Size()
	t.Logf("moved %d calls (%d MiB) in %v, with %d MiB of memory", calls, size>>20, took.Round(time.Millisecond), peakKiB>>10)
	if hung || peakKiB == 0 || peakKiB >= 256<<10 {
		t.Fatal("the move must end, and need less than 256 MiB")
	}
	want := undisturbed.contents(t)
	equal(t, "moved calls", strings.Fields(want["tasks"])[0], strconv.Itoa(calls))
	if testtier.Long() {
		timeRestore(t, undisturbed.postgres)
	}
	migrated := &servers{postgres: testservices.Postgres(t).URL()}
	try(command(t, testservices.Gateway(t), migrated.env(), "migrate", "up")).or(t)
	schema := migrated.dumpPostgres(t, "--schema-only")

	s := newSite()
	finish := func() {
		s.moveFor(t, longestMove)
		equal(t, "the moved rows", s.contents(t), want)
		equal(t, "the indexes and triggers", (&servers{postgres: s.postgres}).dumpPostgres(t, "--schema-only"), schema)
		s.serve(t).terminate(t)
	}
	for kills := testtier.Size(2, 10); kills > 0; {
		killed, _ := s.moveFor(t, rand.N(took))
		if killed {
			kills--
		}
		source := &site{dir: s.dir, data: s.data}
		if _, handedOver := source.run(t, "doctor"); handedOver != nil {
			finish()
			s, took = newSite(), took*3/4
			continue
		}
		source.serve(t).terminate(t)
	}
	finish()
}

// timeRestore logs how long pg_restore takes for the data of a database.
func timeRestore(t *testing.T, url string) {
	dump, empty := filepath.Join(t.TempDir(), "dump"), testservices.Postgres(t).URL()
	try(run(exec.Command("pg_dump", "--format=custom", "--compress=1", "--file="+dump, url))).or(t)
	began := time.Now()
	try(run(exec.Command("pg_restore", "--no-owner", "--single-transaction", "--dbname="+empty, dump))).or(t)
	t.Logf("pg_restore took %v", time.Since(began).Round(time.Millisecond))
}

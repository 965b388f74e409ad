//go:build integration

package task_test

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// counts are the costs of one call, by name.
type counts map[string]int

// leastOf returns the lowest count among some calls. A periodic job or a pause of the machine adds only to some.
func leastOf(calls []counts, name string) int {
	return slices.MinFunc(calls, func(a, b counts) int { return a[name] - b[name] })[name]
}

// costOf adds up the exchanges that mention a call or its conversation.
func (l *statementLog) costOf(id, conversation string) (sum exchange) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, e := range l.exchanges {
		if e.mentions(id) || e.mentions(conversation) {
			sum.statements, sum.commits, sum.trips = append(sum.statements, e.statements...), sum.commits+e.commits, sum.trips+e.trips
		}
	}
	return sum
}

// turnMeter counts the costs of the calls that testdata/turns.py makes.
type turnMeter struct {
	t        *testing.T
	log      *statementLog
	database *pgx.Conn
	commands io.Writer
	reports  *bufio.Reader
}

func startTurnMeter(t *testing.T) *turnMeter {
	python := testservices.NeedPython(t)
	url := testservices.NewPostgres(t).URL() // all databases of a server share its WAL
	m := &turnMeter{t: t, log: logStatements(t, url), database: a2atest.Must(pgx.Connect(t.Context(), url))(t)}
	t.Cleanup(func() { _ = m.database.Close(t.Context()) })
	m.must(gatewaytest.MigrateUp(url))
	s := a2atest.Must(postgres.Open(t.Context(), m.log.url, postgres.Options{Timeout: testtier.HangGuard}))(t)
	t.Cleanup(func() { _ = s.Close() })
	// Search is on, because it must not add to these costs.
	g := gatewaytest.Start(t, gatewaytest.Shared(t), func(o *gateway.Options) { o.Store, o.ClaimWait, o.Search = s, testtier.HangGuard, true })

	testservices.DependOn(t, "scripts/python.sh", "tools/python.txt", "sdk/python/src", "bench/python", "internal/task/testdata")
	cmd := exec.CommandContext(t.Context(), python, "testdata/turns.py",
		g.Addr, g.AgentToken("shop", "echo"), g.AgentToken("shop", "chat"), g.AgentToken("shop", "caller"))
	cmd.Env, cmd.Stderr = append(os.Environ(), "PYTHONPATH=../../sdk/python/src:../../bench/python"), t.Output()
	m.commands, m.reports = a2atest.Must(cmd.StdinPipe())(t), bufio.NewReader(a2atest.Must(cmd.StdoutPipe())(t))
	m.must(cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() }) // the test's context kills it
	return m
}

func (m *turnMeter) must(err error) {
	m.t.Helper()
	if err != nil {
		m.t.Fatal(err)
	}
}

// ask sends a line to the program, and reads its next report.
func (m *turnMeter) ask(command string, report ...any) {
	a2atest.Must(fmt.Fprintln(m.commands, command))(m.t)
	a2atest.Must(fmt.Fscanln(m.reports, report...))(m.t)
}

func (m *turnMeter) walBytes() (n int) {
	m.must(m.database.QueryRow(m.t.Context(), `select (pg_current_wal_insert_lsn() - '0/0')::bigint`).Scan(&n))
	return n
}

// converse returns the costs of each call in a conversation with a pool.
func (m *turnMeter) converse(pool, conversation string, turns int) (calls []counts) {
	for range turns {
		m.log.take()
		var id string
		var clientTrips int
		walBefore := m.walBytes()
		m.ask(pool+" "+conversation, &id, &clientTrips)
		toFirstToken := m.log.costOf(id, conversation)
		m.ask("continue", &id)
		m.log.awaitLastExchange(m.t, id)
		all := m.log.costOf(id, conversation)
		calls = append(calls, counts{
			"statements": len(all.statements), "commits": all.commits, "database trips": all.trips,
			"database trips to the first token": toFirstToken.trips, "client trips to the first token": clientTrips,
			"WAL": m.walBytes() - walBefore,
		})
	}
	return calls
}

func TestCostsOfTheDefaultCallAndOfAChatTurn(t *testing.T) {
	t.Parallel()
	m := startTurnMeter(t)
	echoes := m.converse("echo", "echo-conversation", 12)
	var firstTurns []counts
	for i := range 4 {
		firstTurns = append(firstTurns, m.converse("chat", fmt.Sprint("short-conversation-", i), 1)...)
	}
	turns := m.converse("chat", "long-conversation", 53)
	for _, limit := range []struct {
		name       string
		call, turn int
	}{
		{"statements", 10, 40},
		{"commits", 2, 8},
		{"database trips to the first token", 1, 8},
		{"database trips", 3, 12},
		{"client trips to the first token", 3, 6},
	} {
		call, turn := leastOf(echoes[1:], limit.name), leastOf(turns[1:], limit.name)
		t.Logf("%s: %d for the default call, %d for a chat turn", limit.name, call, turn)
		if call == 0 || call > limit.call || turn == 0 || turn > limit.turn {
			t.Errorf("%s: want 1 to %d, and 1 to %d", limit.name, limit.call, limit.turn)
		}
	}
	first, fiftieth := leastOf(firstTurns, "WAL"), leastOf(turns[46:], "WAL")
	t.Logf("bytes of WAL: %d for turn 1, %d for turn 50", first, fiftieth)
	if fiftieth > first*3/2 {
		t.Error("turn 50 writes more than 1.5 times the WAL of turn 1")
	}
}

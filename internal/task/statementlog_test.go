//go:build integration

package task_test

import (
	"bytes"
	"io"
	"maps"
	"net"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

var writesRows = regexp.MustCompile(`\b(insert|update|delete)\b`)

// statementLog is a proxy that records each statement for PostgreSQL, including BEGIN, COMMIT and settings.
type statementLog struct {
	url string

	mu sync.Mutex
	// exchanges are the finished transactions, and the requests outside any.
	exchanges []exchange
}

// exchange is the cost of one or more transactions, and the arguments of their statements.
type exchange struct {
	statements []string
	// commits counts only the transactions that write.
	commits, trips int
	arguments      []byte
}

func (e exchange) mentions(text string) bool { return bytes.Contains(e.arguments, []byte(text)) }

func logStatements(t *testing.T, database string) *statementLog {
	u, listener := a2atest.Must(url.Parse(database))(t), a2atest.Must(net.Listen("tcp", "127.0.0.1:0"))(t)
	server := u.Host
	u.Host, u.RawQuery = listener.Addr().String(), "sslmode=disable"
	l := &statementLog{url: u.String()}
	var relays sync.WaitGroup
	relays.Go(func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			relays.Go(func() { l.relay(conn, server, &relays) })
		}
	})
	t.Cleanup(func() {
		_ = listener.Close()
		relays.Wait()
	})
	return l
}

func (l *statementLog) relay(conn net.Conn, addr string, relays *sync.WaitGroup) {
	server, err := net.Dial("tcp", addr)
	if err != nil {
		_ = conn.Close()
		return
	}
	defer server.Close()
	relays.Go(func() {
		_, _ = io.Copy(conn, server)
		_ = conn.Close()
	})
	messages, prepared := pgproto3.NewBackend(conn, io.Discard), map[string]string{}
	var inTransaction, wrote bool
	var current exchange
	endRequest := func() {
		current.trips++
		if inTransaction {
			return
		}
		if wrote {
			wrote, current.commits = false, 1
		}
		l.exchanges, current = append(l.exchanges, current), exchange{}
	}
	for m, err := messages.ReceiveStartupMessage(); err == nil; m, err = messages.Receive() {
		l.mu.Lock()
		switch m := m.(type) {
		case *pgproto3.Parse:
			prepared[m.Name] = m.Query
		case *pgproto3.Bind:
			current.statements = append(current.statements, prepared[m.PreparedStatement])
			current.arguments = append(current.arguments, slices.Concat(m.Parameters...)...)
			wrote = wrote || writesRows.MatchString(prepared[m.PreparedStatement])
		case *pgproto3.Query:
			current.statements = append(current.statements, m.String)
			inTransaction = strings.HasPrefix(m.String, "begin") || inTransaction && m.String != "commit" && m.String != "rollback"
			endRequest()
		case *pgproto3.Sync:
			endRequest()
		}
		l.mu.Unlock()
		encoded, _ := m.Encode(nil)  // it was just decoded
		_, _ = server.Write(encoded) // the other direction notices a failure
	}
}

// take returns the recorded exchanges, and forgets them.
func (l *statementLog) take() (exchanges []exchange) {
	l.mu.Lock()
	defer l.mu.Unlock()
	exchanges, l.exchanges = l.exchanges, nil
	return exchanges
}

// awaitLastExchange waits until the gateway has looked up the dependents of a call that has ended.
func (l *statementLog) awaitLastExchange(t *testing.T, id string) {
	t.Helper()
	testwait.Eventually(t, "the gateway has looked up the call's dependents", func() bool {
		l.mu.Lock()
		defer l.mu.Unlock()
		return slices.ContainsFunc(l.exchanges, func(e exchange) bool {
			return e.mentions(id) && strings.Contains(strings.Join(e.statements, ";"), "from task_waits where awaited = t.id")
		})
	})
}

// committed stands for the commit of a transaction that writes.
const committed = "(commit)"

// writtenInBatches matches the periodic jobs that mention calls.
var writtenInBatches = regexp.MustCompile(`^(insert into audit|delete from budget_charges) `)

// tally says how often each statement ran.
type tally map[string]int

func (counted tally) add(e exchange) {
	for _, statement := range e.statements {
		counted[statement]++
	}
	counted[committed] += e.commits
}

// wantAtMost checks the statements and the commits of a call. The function call makes one, and returns its id.
//
// It averages the exchanges that mention a call. Any other statement, and a batch, counts only as often as it accompanied every
// call so far. That includes a lookup of rules, but not the periodic jobs, which accompany most calls on a slow machine.
func (l *statementLog) wantAtMost(t *testing.T, name string, maxStatements, maxCommits int, call func() (id string)) {
	t.Helper()
	const rounds, callsPerRound = 10, 6
	var ids, statements []string
	var withEveryCall tally
	var commits int
	l.take()
	for range rounds {
		own := tally{}
		for range callsPerRound {
			id := call()
			ids = append(ids, id)
			l.awaitLastExchange(t, id) // calls must not share that
			others := tally{}
			for _, e := range l.take() {
				if slices.ContainsFunc(ids, e.mentions) && !slices.ContainsFunc(e.statements, writtenInBatches.MatchString) {
					own.add(e)
				} else {
					others.add(e)
				}
			}
			if withEveryCall == nil {
				withEveryCall = others
			}
			for statement, n := range withEveryCall {
				withEveryCall[statement] = min(n, others[statement])
			}
		}
		perCall := maps.Clone(withEveryCall)
		for statement, n := range own {
			perCall[statement] += (n + callsPerRound/2) / callsPerRound
		}
		statements, commits = nil, perCall[committed]
		delete(perCall, committed)
		for statement, n := range perCall {
			statements = append(statements, slices.Repeat([]string{statement}, n)...)
		}
		if len(statements) <= maxStatements && commits <= maxCommits {
			t.Logf("%2d statements, %d commits: %s", len(statements), commits, name)
			return
		}
	}
	t.Errorf("%s: %d statements and %d commits, want at most %d and %d: %.50q", name, len(statements), commits, maxStatements, maxCommits, statements)
}

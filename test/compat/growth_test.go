//go:build release

package compat

import (
	"database/sql"
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// site is a deployment that `gateway init` has made of a directory of `dev`.
type site struct {
	dir, data string
	// postgres is the URL of its database, if it has one, and env has its other servers.
	postgres string
	env      []string
}

func initSite(t *testing.T, data string) *site {
	t.Helper()
	s := &site{dir: t.TempDir(), data: data}
	try(command(t, testservices.Gateway(t), nil, "init", s.dir, "--data-dir", data, "--public-url", "http://127.0.0.1", "--user-agent", "*::*")).or(t)
	return s
}

func (s *site) config() string { return "--config=" + filepath.Join(s.dir, "gateway.yaml") }

func (s *site) environ() []string {
	return append(slices.Clone(s.env), "AETHER_POSTGRES_URL="+s.postgres)
}

func (s *site) run(t *testing.T, args ...string) (string, error) {
	t.Helper()
	return command(t, testservices.Gateway(t), s.environ(), append(args, s.config())...)
}

func (s *site) serve(t *testing.T) *gateway {
	t.Helper()
	return startGateway(t, testservices.Gateway(t), filepath.Join(s.dir, "signing.hs256"), s.environ(), "serve", s.config())
}

// withStore opens the database that has the store.
func (s *site) withStore(t *testing.T, use func(*sql.DB)) {
	t.Helper()
	if s.postgres != "" {
		db := try(sql.Open("pgx", s.postgres)).or(t)
		defer db.Close()
		use(db)
		return
	}
	db := try(sql.Open("sqlite", filepath.Join(s.data, "aether.db"))).or(t)
	defer db.Close()
	use(db)
}

// advanceSchedule makes the only schedule due.
func (s *site) advanceSchedule(t *testing.T) {
	s.withStore(t, func(db *sql.DB) {
		var document string
		check(t, db.QueryRow("select document from schedules").Scan(&document))
		now := time.Now()
		document = regexp.MustCompile(`"next":"[^"]+"`).ReplaceAllString(document, `"next":"`+now.Format(time.RFC3339Nano)+`"`)
		try(db.Exec("update schedules set due_at = $1, document = $2", now.UnixMilli(), document)).or(t)
	})
}

// One data set goes from `dev` to one server, to PostgreSQL, and to two gateways on RabbitMQ.
func TestPilotGrowsIntoACluster(t *testing.T) {
	slow(t)
	sizes := []string{"one server", "PostgreSQL", "RabbitMQ"}
	data := t.TempDir()
	dev := startDev(t, testservices.Gateway(t), data)
	connect := func(ofAgent, ofUser *gateway) (*shop, *process) {
		s := ofAgent.newShop(t, current)
		s.user = try(ofUser.user(t, caller)).or(t)
		return s, start(t, python, s.envWithToken(t, agentClaims("pilot")), try(filepath.Abs("testdata/pilot/pilot.py")).or(t))
	}

	// The first day leaves an approval and a payment open for each size.
	s, agent := connect(dev, dev)
	memory := "a photo: dev"
	s.expectText(t, "the chat", s.chat(t, "pilot", "chat", "dev", s.attachment(t, "desk.png", "a photo")), memory)
	open, links := openCalls{IDs: map[string]string{}, Questions: map[string]uint64{}}, map[string]string{}
	for i, size := range sizes {
		refund := s.chat(t, "pilot", fmt.Sprint("refund", i), "refund")
		equal(t, "code of the refund", read(s.user, refund).Code, client.CodeNeedsInput)
		open.IDs["refund "+size], open.Questions["refund "+size] = refund.ID, refund.Question()
		open.IDs["pay "+size] = s.chat(t, "pilot", fmt.Sprint("pay", i), "pay").ID
		testwait.Eventually(t, "the payment waits", func() bool { return len(dev.list(t, "tasks list --status hibernated")) == i+1 })
		links[size] = s.effects(t)[2*i+1]
	}
	dev.putSchedule(t, "report", `{"every": 60, "call": {"to": "pilot", "text": "report"}}`)
	check(t, agent.Stop(syscall.SIGTERM))
	dev.terminate(t)

	site, servers := initSite(t, data), newServers(t)
	for _, size := range sizes {
		switch size {
		case "PostgreSQL":
			site.postgres = servers.postgres
			try(site.run(t, "move")).or(t)
		case "RabbitMQ":
			site.env = []string{"AETHER_RABBITMQ_STREAM_URL=" + servers.rabbitmq, "AETHER_REDIS_URL=" + servers.redis}
			if _, err := site.run(t, "move"); err == nil || !strings.Contains(err.Error(), "set files.url") {
				t.Fatalf("a move that would leave the photo behind: %v", err)
			}
			site.env = append(site.env, "AETHER_FILES_URL="+filepath.Join(data, "files"))
			try(site.run(t, "move")).or(t)
		}
		if !testtier.Long() { // the long form waits for the minute
			site.advanceSchedule(t)
		}
		gateways := []*gateway{site.serve(t)}
		if size == "RabbitMQ" {
			gateways = append(gateways, site.serve(t))
		}
		try(site.run(t, "doctor")).or(t)
		front := gateways[len(gateways)-1]
		s, agent = connect(gateways[0], front)

		memory += "," + size
		s.expectText(t, "the chat on "+size, s.chat(t, "pilot", "chat", size), memory)
		s.expectText(t, "the refund on "+size, s.resume(t, open, "refund "+size, "yes"), "refund: yes")
		response := request(t, "POST", front.http+links[size], http.Header{"Content-Type": {"application/json"}}, []byte(`{"amount": 10}`))
		equal(t, "status of the callback on "+size, response.StatusCode, http.StatusOK)
		s.expectText(t, "the payment on "+size, s.resume(t, open, "pay "+size, ""), "paid 10")
		check(t, s.user.Close(t.Context()))
		time.Sleep(testtier.Size(0, 30*time.Second))
		testwait.Eventually(t, "the schedule fires on "+size, func() bool { return slices.Contains(s.effects(t), "report") })
		equal(t, "side effects on "+size, slices.Compact(s.effects(t)), []string{"report"})

		check(t, agent.Stop(syscall.SIGTERM))
		for _, g := range gateways {
			g.terminate(t)
		}
	}
}

// The fixture has rows of every kind, and messages whose positions must stay valid.
func TestReleasedDevDirectoryMovesWhole(t *testing.T) {
	needTools(t)
	if !*update { // otherwise it ends before a parallel test records the same fixture again
		t.Parallel()
	}
	moved := devFixture
	moved.open = func(t *testing.T, fixture string, by shift, _ ...string) *gateway {
		data := restoreDirectory(t, filepath.Join(fixture, "data.zip"), by)
		key := filepath.Join(data, "aether-dev.hs256")
		env := []string{"AETHER_DATA_DIR=" + data, "AETHER_JWT_KEY_FILE=" + key, "AETHER_POSTGRES_URL=" + testservices.Postgres(t).URL(), "AETHER_HTTP_PUBLIC_CARDS=true"}
		try(command(t, testservices.Gateway(t), env, "move")).or(t)
		return startGateway(t, testservices.Gateway(t), key, env, "serve")
	}
	o := openFixture(t, newest(), moved, newest().file("dev"))
	o.expectWhole(t)
	t.Run("pools", o.expectPools)
}

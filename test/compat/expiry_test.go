//go:build release

package compat

import (
	"database/sql"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// hurried are the changes to the source with which a gateway does an hour's upkeep in two seconds, and wins the election.
var hurried = map[string][2]string{
	"internal/router/upkeep.go":         {"touchInterval = time.Hour", "touchInterval = 2 * time.Second"},
	"internal/router/send_addresses.go": {"recountInterval = 30 * time.Second", "recountInterval = time.Second / 4"},
	"internal/router/boot.go":           {"b[0] |= 1 ", "b[0], b[1] = 0, 1 "},
}

func buildHurriedGateway(t *testing.T) string {
	t.Helper()
	testservices.Gateway(t) // makes go test repeat the test after a change of the source
	dir, replaced := t.TempDir(), map[string]string{}
	for file, change := range hurried {
		path := try(filepath.Abs(filepath.Join(root, file))).or(t)
		source := string(try(os.ReadFile(path)).or(t))
		if strings.Count(source, change[0]) != 1 {
			t.Fatalf("%s must contain %q once", file, change[0])
		}
		replaced[path] = filepath.Join(dir, filepath.Base(file))
		check(t, os.WriteFile(replaced[path], []byte(strings.Replace(source, change[0], change[1], 1)), 0o600))
	}
	overlay := filepath.Join(dir, "overlay.json")
	check(t, os.WriteFile(overlay, try(json.Marshal(map[string]any{"Replace": replaced})).or(t), 0o600))
	return try(build(root, "./cmd/gateway", "gateway-hurried", "-overlay="+overlay)).or(t)
}

// Without any traffic, the rows of closed windows expire, and their workspace can use new addresses again. The newest release
// that runs beside the working tree skips the padding. `make release-check PART=rabbitmq4` runs this test on RabbitMQ 4.
func TestRowsExpireOnAQuietCluster(t *testing.T) {
	testservices.Need(t, "tar")
	t.Parallel()
	previous, next := try(newest().gateway()).or(t), buildHurriedGateway(t)
	s := newServers(t)
	short := []string{
		"AETHER_STREAMS_RETENTION_MAX_AGE=5s", "AETHER_STREAMS_PARTITIONS=2", "AETHER_LIMITS_ADDRESSES_PER_WORKSPACE=5",
		"AETHER_LOG_FORMAT=json",
	}
	old, g := s.serve(t, previous, short...), s.serve(t, next, short...)
	started := time.Now()
	db := try(sql.Open("pgx", s.postgres)).or(t)
	defer db.Close()
	rowsOfWindows := func() (n int) {
		const query = `select count(*) from (select address from marks union all select address from positions
			union all select address from segments) kept where address like 'us::%'`
		check(t, db.QueryRowContext(t.Context(), query).Scan(&n))
		return n
	}

	sender := g.agent(t, "sender")
	send := func(to string) error {
		_, err := sender.Send(t.Context(), to, []byte("hello"))
		return err
	}
	check(t, send(sender.Address()))
	try(sender.Receive(sender.ctx())).or(t).DeadLetter("poison")
	testwait.Eventually(t, "the dead letter", func() bool { return len(old.list(t, "dead-letters list")) == 1 })

	// Each user reads a message in one window and closes that. A second window is closed before its message.
	users := 0
	sendToClosedWindow := func() error { return send(client.User(fmt.Sprint("user", users), "closed").Address()) }
	testwait.Eventually(t, "the limit of addresses", func() bool {
		users++
		window := try(g.user(t, fmt.Sprint("user", users))).or(t)
		check(t, send(window.Address()))
		window.next(t)
		check(t, window.Close(window.ctx()))
		err := sendToClosedWindow()
		if client.CodeOf(err) != client.CodeQuotaExceeded {
			check(t, err)
		}
		return err != nil
	})
	began, rows := time.Now(), rowsOfWindows()
	if rows == 0 {
		t.Fatal("the windows have no rows")
	}

	// The wait has no traffic, and spans several of the gateway's timers.
	if !testwait.Within(2*timeout, func() bool { return rowsOfWindows() == 0 }) {
		t.Fatalf("%d of the %d rows of closed windows remain", rowsOfWindows(), rows)
	}
	t.Logf("%d rows have expired after %v", rows, time.Since(began).Round(time.Second))
	testwait.Succeeds(t, sendToClosedWindow)
	testwait.Eventually(t, "the removal of the dead letter", func() bool { return len(old.list(t, "dead-letters list")) == 0 })
	if !strings.Contains(old.Log()+g.Log(), "retention has removed the messages of closed windows") {
		t.Error("no gateway has reported the unread messages")
	}

	// The release looks for removed entries once a minute.
	time.Sleep(time.Until(started.Add(70 * time.Second)))

	// The release still delivers, and starts on streams that begin with padding.
	restarted := s.serve(t, previous, short...)
	for i, other := range []*gateway{old, restarted} {
		receiver := other.agent(t, fmt.Sprint("receiver", i))
		testwait.Succeeds(t, func() error { return send(receiver.Address()) })
		equal(t, "the message", string(receiver.next(t).Payload), "hello")
	}
	for name, process := range map[string]*gateway{"the release": old, "the restarted release": restarted, "the working tree": g} {
		for line := range strings.Lines(process.Log()) {
			if strings.Contains(line, `"level":"ERROR"`) {
				t.Errorf("%s has logged: %s", name, line)
			}
		}
	}
}

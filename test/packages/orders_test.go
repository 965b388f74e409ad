//go:build release

package packages

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib" // the driver pgx

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// ordersPerFault is how many orders each customer sends to each of her two agents while a fault begins.
const ordersPerFault = 4

// The README's agent and the template run unchanged on two gateways, and neither names a key for its tasks.
// Customers send orders during each fault. The next fault begins only when each order has its one task.
func TestEachOrderHasOneTask(t *testing.T) {
	testservices.Need(t, "make", "pgrep")
	t.Parallel()
	s := openOrderDesk(t)
	first, second := s.dir, s.buildSecondRelease(t)

	s.during(t, "no fault", func() {})
	for _, part := range []string{"agents", "workers", reporterPart} {
		s.during(t, "a crash of the "+part, func() { s.crash(t, part) })
	}
	for i, g := range s.gateways {
		s.during(t, fmt.Sprint("a crash of gateway ", i), func() { must(t, g.Restart(syscall.SIGKILL)) })
	}
	for _, server := range []struct {
		name        string
		kill, start func()
	}{
		{"Redis", s.redis.Kill, s.redis.Start},
		{"PostgreSQL", s.database.Kill, s.database.Start},
		{"the broker", s.broker.Kill, s.broker.Start},
	} {
		s.during(t, "an outage of "+server.name, func() {
			server.kill()
			s.startOrders(t, "the outage of "+server.name)
			server.start()
		})
	}

	// The new agents create a type of task that the workers learn only afterwards.
	s.release(t, second, "agents")
	s.during(t, "a deploy", func() {
		s.awaitTaskOfType(t, "export")
		s.release(t, second, "workers")
	})
	s.checkNewField(t, ordersPerFault)
	s.release(t, first, "agents")
	s.during(t, "a rollback", func() { s.release(t, first, "workers") })
	s.release(t, second, "workers")
	s.release(t, second, "agents")
	s.checkNewField(t, ordersPerFault)

	// The log and the running agents are ahead of the restored database.
	restore := s.database.Dump()
	s.during(t, "the time after the backup", func() {})
	for _, g := range s.gateways {
		must(t, g.Stop(syscall.SIGTERM))
	}
	restore()
	testgateway.StartAll(t, s.gateways...)
	s.during(t, "a restore", func() {})
	s.checkNewField(t, 3*ordersPerFault)

	s.checkFrames(t)
	if letters := s.operator.Run(t, "dead-letters", "list", "--output", "json", "--timeout", "1m"); strings.TrimSpace(letters) != "[]" {
		t.Errorf("there are dead letters: %s", letters)
	}
}

// reporterPart is the launcher of the README's agent among the deployment's parts.
const reporterPart = "reporter"

// orderDesk is the template's deployment with the README's agent, and its customers.
type orderDesk struct {
	*appDeployment
	db        *sql.DB
	customers []*shopper
	sending   sync.WaitGroup
	// orders has the title of each order that a customer has sent.
	orders map[string]bool
}

// shopper is a customer who records all that her session receives.
type shopper struct {
	*client.Client
	name string

	mu     sync.Mutex
	frames []string
}

func openOrderDesk(t *testing.T) *orderDesk {
	s := &orderDesk{orders: map[string]bool{}}
	s.appDeployment = deployApp(t, time.Hour, []string{
		"AETHER_TASKS_GRACE_WINDOW=5s",
		"AETHER_AUTH_USER_AGENTS=ag::*::account::{user},ag::*::reporter::{user}",
	})
	s.startReporter(t)
	var err error
	s.db, err = sql.Open("pgx", s.database.URL())
	must(t, err)
	s.db.SetMaxIdleConns(0) // the test kills the server
	t.Cleanup(func() { s.db.Close() })
	for _, name := range []string{"alice", "bruno", "carla"} {
		c := &shopper{name: name}
		c.Client, err = client.Connect(t.Context(), client.Options{
			Addr: s.balancer.GRPC, Identity: client.User(name, "tab"), Workspace: "live", Logger: slog.New(slog.DiscardHandler),
			Token:    s.gateways[0].Token(t, auth.Claims{Kind: auth.KindUser, User: name, Workspaces: []string{"live"}}),
			OnNotice: func(n client.Notice) { c.record("%+v", n) },
			Handler: func(_ context.Context, m *client.Message) error {
				c.record("%s %v %s", m.Source, m.Metadata, m.Payload)
				return nil
			},
		})
		must(t, err)
		t.Cleanup(func() { c.Close(t.Context()) })
		s.customers = append(s.customers, c)
	}
	return s
}

func (c *shopper) record(format string, args ...any) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.frames = append(c.frames, fmt.Sprintf(format, args...))
}

func (s *orderDesk) startReporter(t *testing.T) {
	program := testservices.Program(t, "examples/reporter")
	launcher := testservices.Command(s.dir, s.env, testservices.Gateway(t), "run", "--as", "ag::live::reporter::*", "--timeout", "1m", "--", program)
	s.parts[reporterPart] = testservices.Background(t, launcher)
}

// crash kills a part, and starts it again. The processes of a launcher end with it.
func (s *orderDesk) crash(t *testing.T, part string) {
	s.parts[part].Kill()
	if part == reporterPart {
		s.startReporter(t)
		return
	}
	s.startPart(t, part)
}

// buildSecondRelease copies the project. The copy gives its tasks a new type, and counts those in a new field of the state.
func (s *orderDesk) buildSecondRelease(t *testing.T) (dir string) {
	dir = shortTempDir(t)
	run(t, s.dir, nil, "cp", "-R", ".", dir)
	edit := func(file, old, replacement string) {
		text := contentOf(t, filepath.Join(dir, file))
		if strings.Count(text, old) != 1 {
			t.Fatalf("%s does not have %q once", file, old)
		}
		must(t, os.WriteFile(filepath.Join(dir, file), []byte(strings.Replace(text, old, replacement, 1)), 0o600))
	}
	edit("task.go", `agent.OnTask(a, "import", runImport)`, `agent.OnTask(a, "import", runImport); agent.OnTask(a, "export", runImport)`)
	edit("account.go", `"import"`, `"export"`)
	edit("account.go", "type Account struct {", "type Account struct {\nExports int")
	edit("account.go", "tx.State.add(label)", "tx.State.add(label); tx.State.Exports++")
	edit("account.go", `agent.OnTx(account, "order.labels", listLabels)`, `agent.OnTx(account, "order.labels", listLabels)
		agent.OnTx(account, "order.exports", func(_ context.Context, tx *agent.Tx[Account], _ struct{}) (int, error) { return tx.State.Exports, nil })`)
	run(t, dir, s.env, "go", "build", "-o", "bin/app", ".")
	return dir
}

// release replaces a part by that of the project in dir.
func (s *orderDesk) release(t *testing.T, dir, part string) {
	s.stopPart(t, part)
	s.dir = dir
	s.startPart(t, part)
}

// during causes a fault while orders are in flight, and waits until each order has its task.
func (s *orderDesk) during(t *testing.T, name string, fault func()) {
	began := time.Now()
	s.startOrders(t, name)
	fault()
	s.sending.Wait()
	var problems []string
	settled := testwait.Within(3*testtier.HangGuard, func() bool {
		problems = s.problems(t)
		return len(problems) == 0
	})
	if !settled || t.Failed() {
		t.Fatalf("after %s:\n%s", name, strings.Join(problems, "\n"))
	}
	t.Logf("%s: %d orders have one task each, after %v", name, len(s.orders), time.Since(began).Round(time.Second))
}

// startOrders sends orders in the background.
func (s *orderDesk) startOrders(t *testing.T, occasion string) {
	for _, c := range s.customers {
		for _, implementation := range []string{"account", "reporter"} {
			var titles []string
			for n := range ordersPerFault {
				title := fmt.Sprintf("%s to %s, %s, %d", c.name, implementation, occasion, n)
				s.orders[title] = true
				titles = append(titles, title)
			}
			s.sending.Go(func() {
				for _, title := range titles {
					if err := c.order(t.Context(), implementation, title); err != nil {
						t.Errorf("the gateway does not accept %q: %v", title, err)
					}
				}
			})
		}
	}
}

// order repeats a send under one id until the gateway accepts it, as the template's page lets a customer do.
func (c *shopper) order(ctx context.Context, implementation, title string) (err error) {
	order := map[string]any{"title": title, "invoices": 1}
	id := client.WithMessageID(strings.NewReplacer(",", "", " ", "-").Replace(title))
	testwait.Within(3*testtier.HangGuard, func() bool {
		_, err = agent.Send(ctx, c.Client, "ag::live::"+implementation+"::"+c.name, "order.submit", order, id)
		return err == nil
	})
	return err
}

// orderedTask is a stored task of an order.
type orderedTask struct{ id, taskType, state, title string }

func (s *orderDesk) tasks(t *testing.T) (tasks []orderedTask) {
	rows, err := s.db.QueryContext(t.Context(), "select id, task_type, state, payload from tasks where task_type in ('import', 'export', 'report')")
	must(t, err)
	defer rows.Close()
	for rows.Next() {
		var task orderedTask
		var payload []byte
		must(t, rows.Scan(&task.id, &task.taskType, &task.state, &payload))
		var order struct{ Title string }
		must(t, json.Unmarshal(payload, &order))
		task.title = order.Title
		tasks = append(tasks, task)
	}
	must(t, rows.Err())
	return tasks
}

// problems lists the orders that lack their one task. The template's task must also have completed, while a report takes too long for that.
func (s *orderDesk) problems(t *testing.T) (problems []string) {
	counts := map[string]int{}
	for _, task := range s.tasks(t) {
		counts[task.title]++
		if task.taskType != "report" && task.state != "completed" {
			problems = append(problems, fmt.Sprintf("the task of %q is %s", task.title, task.state))
		}
	}
	for _, title := range slices.Sorted(maps.Keys(s.orders)) {
		if counts[title] != 1 {
			problems = append(problems, fmt.Sprintf("%q has %d tasks", title, counts[title]))
		}
	}
	return problems
}

func (s *orderDesk) awaitTaskOfType(t *testing.T, taskType string) {
	testwait.Eventually(t, "a task of the type "+taskType, func() bool {
		return slices.ContainsFunc(s.tasks(t), func(task orderedTask) bool { return task.taskType == taskType })
	})
}

// checkNewField compares each account's count of the second release's orders.
func (s *orderDesk) checkNewField(t *testing.T, want int) {
	t.Helper()
	for _, c := range s.customers {
		ctx, cancel := context.WithTimeout(t.Context(), 3*testtier.HangGuard)
		exports, err := agent.Request[int](ctx, c.Client, "ag::live::account::"+c.name, "order.exports", struct{}{})
		cancel()
		if err != nil || exports != want {
			t.Errorf("the account of %s counts %d exports, and not %d: %v", c.name, exports, want, err)
		}
	}
}

// checkFrames fails if a customer has received the name of another, or the id of another's task.
func (s *orderDesk) checkFrames(t *testing.T) {
	tasks := s.tasks(t)
	for _, c := range s.customers {
		c.mu.Lock()
		received := strings.Join(c.frames, "\n")
		c.mu.Unlock()
		for _, other := range s.customers {
			if other != c && strings.Contains(received, other.name) {
				t.Errorf("%s has received a frame that names %s", c.name, other.name)
			}
		}
		own := map[string]bool{}
		for _, task := range tasks {
			switch {
			case !strings.Contains(received, task.id):
			case strings.HasPrefix(task.title, c.name):
				own[task.taskType] = true
			default:
				t.Errorf("%s has received a frame about the task of %q", c.name, task.title)
			}
		}
		if len(own) != 3 {
			t.Errorf("the test does not observe the session of %s: she has frames only about tasks of the types %v", c.name, own)
		}
	}
}

//go:build integration

package restarts

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

const importers = "importer"

// afternoonCommands returns the arguments of the manual's commands, in their order.
func afternoonCommands(t *testing.T) (commands [][]string) {
	page, err := os.ReadFile("../../../docs/operate/troubleshooting.md")
	must(t, err)
	_, section, _ := strings.Cut(string(page), "\n## When a pool's tasks fail\n")
	section, _, _ = strings.Cut(section, "\n## ")
	for _, line := range regexp.MustCompile(`(?m)^bin/gateway (.*)$`).FindAllStringSubmatch(section, -1) {
		var args []string
		for _, word := range regexp.MustCompile(`"[^"]*"|\S+`).FindAllString(line[1], -1) {
			args = append(args, strings.ReplaceAll(strings.Trim(word, `"`), "::demo::", "::"+workspace+"::"))
		}
		commands = append(commands, args)
	}
	return commands
}

// provider is what the handlers call. It records how many of them do so at once.
type provider struct {
	down atomic.Bool

	mu        sync.Mutex
	running   map[string]int // by customer
	total     int
	mostOfOne int
	mostInAll int
	byGateway [2]int
	successes map[string]int // by task
	proceed   chan struct{}
}

func (p *provider) serve(ctx context.Context, gateway int, task *client.TaskRun) error {
	if p.down.Load() {
		return errors.New("the provider is down")
	}
	customer := string(task.Payload)
	p.mu.Lock()
	p.running[customer]++
	p.total++
	p.byGateway[gateway]++
	p.mostOfOne, p.mostInAll = max(p.mostOfOne, p.running[customer]), max(p.mostInAll, p.total)
	p.mu.Unlock()
	select {
	case <-p.proceed:
		time.Sleep(20 * time.Millisecond) // a task beyond the limit would overlap with this one
	case <-ctx.Done():
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.running[customer]--
	p.total--
	p.successes[task.ID]++
	return nil
}

func (p *provider) busy() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.total
}

// connectAt returns a client of one gateway.
func (s *studio) connectAt(gateway int, o client.Options, claims auth.Claims) *client.Client {
	claims.Workspaces = []string{workspace}
	o.Addr, o.Token = s.gateways[gateway].GRPC, s.Token(s.t, claims)
	c, err := client.Connect(s.t.Context(), o)
	must(s.t, err)
	s.t.Cleanup(func() { _ = c.Close(s.t.Context()) })
	return c
}

func TestABadAfternoonFromTheManual(t *testing.T) {
	t.Parallel()
	const customers, each = 10, 30
	s := newEmptyStudio(t, testservices.NewVirtualHost(t).URL())
	p := &provider{running: map[string]int{}, successes: map[string]int{}, proceed: make(chan struct{})}
	p.down.Store(true)
	for i := range s.gateways {
		handler := func(ctx context.Context, task *client.TaskRun) error { return p.serve(ctx, i, task) }
		s.connectAt(i, client.Options{Identity: client.Task(workspace, importers), TaskHandler: handler, Logger: slog.New(slog.DiscardHandler)},
			auth.Claims{Kind: auth.KindTask, Impl: importers})
	}
	var people []*client.Client
	create := func(customer int) string {
		id, err := people[customer].CreateTask(t.Context(), client.TaskSpec{Pool: importers, Payload: fmt.Append(nil, customer)})
		must(t, err)
		return id
	}
	for i := range customers {
		name := fmt.Sprint("customer", i)
		people = append(people, s.connectAt(i%2, client.Options{Identity: client.User(name, "tab")}, auth.Claims{Kind: auth.KindUser, User: name}))
		for range each {
			create(i)
		}
	}
	awaitTasks := func(status string, want int) {
		testwait.Eventually(t, fmt.Sprint(want, " tasks that are ", status), func() bool {
			list := s.gateways[0].Operator(t).Run(t, "tasks", "list", "--status", status, "--limit", "0", "--output", "json", "--timeout", "1m")
			return strings.Count(list, `"task_id"`) == want
		})
	}
	awaitTasks("failed", customers*each)

	// The operator's commands reach the gateways in turn.
	commands := afternoonCommands(t)
	next := func(want string) {
		t.Helper()
		out := s.gateways[len(commands)%2].Operator(t).Run(t, append(commands[0], "--timeout", "1m")...)
		if !strings.Contains(out, want) {
			t.Fatalf("%q printed %q, without %q", commands[0], out, want)
		}
		commands = commands[1:]
	}
	next("the provider is down")
	next("paused")
	for customer := range 2 { // one on each gateway
		task, err := people[customer].Task(t.Context(), create(customer))
		if err != nil || !strings.Contains(task.QueueReason, "is paused: the provider is down") {
			t.Fatalf("a new task is %+v, %v", task, err)
		}
	}
	p.down.Store(false)
	next("paused, limited")
	awaitTasks("queued", 2)
	next("active")
	next(fmt.Sprintf("retried %d tasks, skipped 0", customers*each))
	testwait.Eventually(t, "one task of each customer", func() bool { return p.busy() >= customers })
	close(p.proceed)
	awaitTasks("completed", customers*each+2)
	next("unlimited")

	p.mu.Lock()
	defer p.mu.Unlock()
	if p.mostOfOne != 1 || p.mostInAll != customers || min(p.byGateway[0], p.byGateway[1]) == 0 || len(commands) > 0 {
		t.Errorf("%d tasks of one customer ran at once, and %d in all; the gateways ran %v; the commands %q remain", p.mostOfOne, p.mostInAll, p.byGateway, commands)
	}
	for id, n := range p.successes {
		if n != 1 {
			t.Errorf("task %s succeeded %d times", id, n)
		}
	}
}

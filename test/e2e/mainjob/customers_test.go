package mainjob

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

const (
	// customerArgument makes the test program the agent of one customer.
	customerArgument = "customer"
	// diary has a line "CUSTOMER PID EVENT" for each event of the agents. An event is "connected", or the
	// number of a message. Each agent holds a shared lock of the file for as long as it lives.
	diary = "diary.log"
)

// runCustomerAgent kills itself at the first delivery of a message with the subject "crash".
func runCustomerAgent() error {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	file, err := os.OpenFile(diary, os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer file.Close()
	if err := syscall.Flock(int(file.Fd()), syscall.LOCK_SH); err != nil {
		return err
	}
	customer := os.Getenv("AETHER_SPECIFIER")
	note := func(event string) error {
		_, err := fmt.Fprintln(file, customer, os.Getpid(), event)
		return err
	}
	c, err := client.Connect(ctx, client.Options{Handler: func(_ context.Context, m *client.Message) error {
		if m.Subject == "crash" && os.Mkdir("crashed-"+customer, 0o700) == nil {
			log.Print(syscall.Kill(os.Getpid(), syscall.SIGKILL))
			select {}
		}
		return note(string(m.Payload))
	}})
	if err != nil {
		return err
	}
	if err := note("connected"); err != nil {
		return err
	}
	select {
	case <-ctx.Done():
		return c.Close(context.Background())
	case <-c.Done():
		return c.Err()
	}
}

// history is what the diary says.
type history struct {
	handled, redelivered, sessions int
	faults                         []string
}

func readDiary(t *testing.T, path string) (h history) {
	t.Helper()
	text, err := os.ReadFile(path)
	must(t, err)
	next, process, replaced := map[string]int{}, map[string]string{}, map[[2]string]bool{}
	for line := range strings.Lines(string(text)) {
		fields := strings.Fields(line)
		if !strings.HasSuffix(line, "\n") {
			break // an agent is writing it
		}
		customer, pid, event := fields[0], fields[1], fields[2]
		if process[customer] != pid {
			if replaced[[2]string{customer, pid}] {
				h.faults = append(h.faults, customer+" had two sessions at once")
			}
			replaced[[2]string{customer, process[customer]}], process[customer] = true, pid
		}
		switch n, err := strconv.Atoi(event); {
		case err != nil:
			h.sessions++
		case n < next[customer]:
			h.redelivered++
		case n > next[customer]:
			h.faults = append(h.faults, fmt.Sprintf("%s got message %d before %d", customer, n, next[customer]))
		default:
			next[customer]++
			h.handled++
		}
	}
	return h
}

// A run at full size runs this on two gateways with RabbitMQ, PostgreSQL and Redis, and the default grace window.
func TestTwoLaunchersServeOfflineCustomersThroughKills(t *testing.T) {
	t.Parallel()
	customers, messages, room := testtier.Size(6, 200), testtier.Size(4, 10), testtier.Size(2, 10)
	var d testgateway.Deployment
	var gateways []*testgateway.Gateway
	if testtier.Long() {
		d = testgateway.New(t, testgateway.Servers(t)...)
		gateways = d.NewCluster(t)
		testgateway.StartAll(t, gateways...)
	} else {
		d = testgateway.New(t, "AETHER_TASKS_GRACE_WINDOW=2s")
		gateways = []*testgateway.Gateway{d.StartDev(t)}
	}
	near, far := gateways[0], gateways[len(gateways)-1]
	near.Operator(t).Run(t, "workspace", "create", "shop", "--timeout", "1m")
	path := filepath.Join(d.Dir, diary)
	must(t, os.WriteFile(path, nil, 0o600))
	credential := d.Token(t, auth.Claims{Kind: auth.KindOrchestrator, Workspaces: []string{"shop"}, Impl: "support", Spec: "*"})
	launch := func(first, second *testgateway.Gateway) *testservices.Child {
		return testservices.Background(t, testservices.Command(d.Dir, []string{"AETHER_TOKEN=" + credential}, d.Program,
			"run", "--as", "ag::shop::support::*", "--replicas", fmt.Sprint("0..", room), "--idle", testtier.Size("500ms", "5s"),
			"--addr", first.GRPC+","+second.GRPC, "--timeout", "1m", "--", agentProgram(t), customerArgument))
	}
	victim, survivor := launch(far, near), launch(near, far)

	var senders []*client.Client
	for i, g := range []*testgateway.Gateway{near, far} {
		user := fmt.Sprint("user", i)
		c, err := client.Connect(t.Context(), client.Options{
			Addr: g.GRPC, Others: []string{far.GRPC}, Identity: client.User(user, "tab"), Workspace: "shop", MaxBackoff: 200 * time.Millisecond,
			Token: d.Token(t, auth.Claims{Kind: auth.KindUser, User: user, Workspaces: []string{"shop"}}),
		})
		must(t, err)
		t.Cleanup(func() { _ = c.Close(t.Context()) })
		senders = append(senders, c)
	}
	// Every fifth agent crashes at its second message. The specifier would do harm in a shell.
	send := func(from, to int) {
		var all sync.WaitGroup
		for i := range customers {
			all.Go(func() {
				for n := from; n < to; n++ {
					subject := "order"
					if i%5 == 0 && n == 1 {
						subject = "crash"
					}
					_, err := senders[i%2].Send(t.Context(), fmt.Sprintf("ag::shop::support::$(id);'%d", i), fmt.Append(nil, n), client.WithSubject(subject))
					if err != nil {
						t.Error(err)
					}
				}
			})
		}
		all.Wait()
	}
	await := func(what string, handled int) {
		if !testwait.Within(3*testtier.HangGuard, func() bool { h := readDiary(t, path); return h.handled >= handled || h.faults != nil }) {
			t.Fatalf("still waiting for %s: %+v", what, readDiary(t, path))
		}
	}

	began := time.Now()
	send(0, messages/2)
	await("the first messages", customers*messages/8)
	must(t, victim.Await("a replica", func() bool { return strings.Contains(victim.Log(), "starting a replica") }))
	victim.Kill()
	successor := launch(far, near)
	await("the messages before the gateway's end", customers*messages/4)
	must(t, near.Restart(syscall.SIGKILL))
	send(messages/2, messages)
	await("all messages", customers*messages)
	took := time.Since(began)

	file, err := os.Open(path)
	must(t, err)
	defer file.Close()
	testwait.Eventually(t, "all agents to exit", func() bool { return syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) == nil })
	must(t, syscall.Flock(int(file.Fd()), syscall.LOCK_UN))
	must(t, errors.Join(survivor.Stop(syscall.SIGTERM), successor.Stop(syscall.SIGTERM)))

	h := readDiary(t, path)
	crashed, err := filepath.Glob(filepath.Join(d.Dir, "crashed-$(id);'*"))
	must(t, err)
	if h.faults != nil || len(crashed) != (customers+4)/5 {
		t.Errorf("%d agents crashed; the faults are %q", len(crashed), h.faults)
	}
	var starts []int
	for _, l := range []*testservices.Child{victim, survivor, successor} {
		starts = append(starts, strings.Count(l.Log(), "starting a replica"))
		if strings.Contains(l.Log(), fmt.Sprintf("replicas=%d\n", room+1)) {
			t.Errorf("a launcher had more than %d processes", room)
		}
	}
	t.Logf("%d messages of %d customers in %v: %d redelivered, %d sessions, %d crashes, launches %v", h.handled, customers, took, h.redelivered, h.sessions, len(crashed), starts)
}

//go:build release

package packages

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

var (
	yearCustomers = flag.Int("year.customers", 12000, "the number of customers in TestAppHasAGoodYear")
	yearLength    = flag.Duration("year.length", 20*time.Minute, "how long TestAppHasAGoodYear lasts")
)

const (
	// shortestYear lets the gateway's timers and periodic deletions level off before the last third.
	shortestYear = 9 * time.Minute
	// A customer stays for one of this many parts of the year, so 500 of 12,000 are active at once.
	visitsPerYear   = 24
	importsPerVisit = 2
)

// The unchanged template serves ever new customers on two gateways, with small streams, a small quota and
// short retentions. `make release-check PART=year` runs this test.
func TestAppHasAGoodYear(t *testing.T) {
	if *yearCustomers < 10*visitsPerYear || *yearLength < shortestYear {
		t.Fatalf("a year needs at least %d customers and %v to show what grows", 10*visitsPerYear, shortestYear)
	}
	streamBytes := *yearCustomers * 256
	y := &year{appDeployment: deployApp(t, time.Hour, []string{
		fmt.Sprint("AETHER_STREAMS_RETENTION_MAX_BYTES=", streamBytes), fmt.Sprint("AETHER_STREAMS_SEGMENT_BYTES=", streamBytes/16),
		fmt.Sprint(quotaSetting, *yearCustomers*4096), "AETHER_STREAMS_RECENT_BYTES=1MiB", "AETHER_STREAMS_MAX_MESSAGE_IDS=16384",
		"AETHER_TASKS_RETENTION=1m", "AETHER_AUDIT_RETENTION=1m", "AETHER_LOG_LEVEL=warn",
	})}
	y.hosts = append(y.hosts, y.parts["agents"])
	measured := openGauges(t, y.appDeployment)
	defer func() { measured.printGrowth(t, int(y.arrived.Load())) }()

	ctx, fail := context.WithCancelCause(t.Context())
	var visitors sync.WaitGroup
	defer visitors.Wait()
	defer fail(nil)
	active := *yearCustomers / visitsPerYear
	for i := range active {
		visitors.Go(func() {
			delay.Sleep(ctx, visitLength()*time.Duration(i)/time.Duration(active))
			for n := y.arrived.Add(1); n <= int64(*yearCustomers) && ctx.Err() == nil; n = y.arrived.Add(1) {
				if err := y.visit(ctx, customerName(int(n))); err != nil {
					fail(fmt.Errorf("%s: %w", customerName(int(n)), err))
				}
			}
		})
	}

	began, deploys := time.Now(), 0
	for arrived := 0; arrived < *yearCustomers && delay.Sleep(ctx, sampleEvery); arrived = int(y.arrived.Load()) {
		if arrived*4 / *yearCustomers > deploys {
			deploys++
			t.Logf("%v: deploy %d, after %d customers", time.Since(began).Round(time.Second), deploys, arrived)
			y.deploy(t, deploys)
		}
		if arrived >= *yearCustomers*2/3 {
			measured.sample(t, arrived)
		}
	}
	visitors.Wait()
	must(t, context.Cause(ctx))
	t.Logf("%d customers, %d at once, have completed %d imports in %v", *yearCustomers, active, *yearCustomers*importsPerVisit, time.Since(began).Round(time.Second))

	y.checkNothingIsLost(t)
	measured.checkGrowth(t)
}

type year struct {
	*appDeployment
	arrived atomic.Int64
	// hosts has each process of `make agents`.
	hosts []*testservices.Child
}

func customerName(n int) string { return fmt.Sprint("customer", n) }

func visitLength() time.Duration { return *yearLength / visitsPerYear }

// signIn tries again while a deploy has stopped the backend or a gateway, as the page does.
func (y *year) signIn(ctx context.Context, name string) (*customer, error) {
	for {
		c, err := signIn(ctx, y.url, y.balancer.GRPC, name)
		unreachable := errors.Is(err, errNoBackend) || client.CodeOf(err) == client.CodeUnavailable
		if !unreachable || !delay.Sleep(ctx, time.Second) {
			return c, err
		}
	}
}

// visit signs a new customer in, and runs her imports one after the other. It tolerates no error.
func (y *year) visit(ctx context.Context, name string) error {
	began := time.Now()
	ctx, cancel := context.WithTimeout(ctx, visitLength()+2*testtier.HangGuard)
	defer cancel()
	c, err := y.signIn(ctx, name)
	if err != nil {
		return err
	}
	defer c.Close(ctx)
	for n := 1; n <= importsPerVisit; n++ {
		id, err := c.order(ctx, fmt.Sprint("import ", n), 1)
		if err != nil {
			return err
		}
		if _, err := c.await(ctx, id, client.TaskCompleted); err != nil {
			return err
		}
		delay.Sleep(ctx, time.Until(began.Add(visitLength()*time.Duration(n)/importsPerVisit)))
	}
	return nil
}

// deploy replaces the application's processes. So that a leak can show in the last third, only the first
// deploy also replaces the gateways, and the third keeps the host.
func (y *year) deploy(t *testing.T, number int) {
	parts := []string{"backend", "workers", "agents"}
	if number == 3 {
		parts = parts[:2]
	}
	for _, part := range parts {
		y.stopPart(t, part)
		y.startPart(t, part)
	}
	if number < 3 {
		y.hosts = append(y.hosts, y.parts["agents"])
	}
	if number == 1 {
		for _, g := range y.gateways {
			must(t, g.Restart(syscall.SIGTERM))
			time.Sleep(5 * time.Second) // the balancer must find it before the other one stops
		}
	}
}

// checkNothingIsLost lets some customers from all through the year return, and counts the ends that the agents have got.
func (y *year) checkNothingIsLost(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 2*testtier.HangGuard)
	defer cancel()
	for n := 1; n <= *yearCustomers; n += *yearCustomers / 100 {
		c, err := y.signIn(ctx, customerName(n))
		must(t, err)
		if labels, err := c.labels(ctx); len(labels) != importsPerVisit {
			t.Errorf("%s returns to the labels %v: %v", customerName(n), labels, err)
		}
		must(t, c.Close(ctx))
	}
	ended, end := map[string]bool{}, regexp.MustCompile(`a task has ended.* task=(\S+) status=completed`)
	for _, host := range y.hosts {
		for _, match := range end.FindAllStringSubmatch(host.Log(), -1) {
			ended[match[1]] = true
		}
	}
	if want := *yearCustomers * importsPerVisit; len(ended) != want {
		t.Errorf("the agents have got the ends of %d tasks, want %d", len(ended), want)
	}
	for _, list := range []string{"dead-letters", "rule"} {
		if out := y.operator.Run(t, list, "list", "--output", "json", "--timeout", "1m"); strings.Join(strings.Fields(out), "") != "[]" {
			t.Errorf("%s list prints:\n%.2000s", list, out)
		}
	}
}

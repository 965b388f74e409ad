//go:build integration

package jobs

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/tools/inboxload"
)

// turnover has the sizes of a test in which a stream turns over. A step is an eighth of the stream.
type turnover struct {
	stream, quota, perSecond int64
	steps                    int64
	// kills maps a step to the gateway that is killed in it.
	kills      map[int64]int
	outageStep int64
	outage     time.Duration
}

// One workspace sends and acknowledges several times its quota, and no send is rejected. That traffic removes the
// unfinished messages of another workspace from the log, but they all arrive.
func TestUnreadMessagesOutlastANeighboursTraffic(t *testing.T) {
	t.Parallel()
	size := testtier.Size(
		turnover{stream: 16 << 20, quota: 8 << 20, perSecond: 4e6, steps: 12, kills: map[int64]int{3: 0, 9: 1}, outageStep: 5, outage: 2 * time.Second},
		turnover{stream: 256 << 20, quota: 64 << 20, perSecond: 2e6, steps: 32, kills: map[int64]int{4: 0, 9: 1, 16: 0, 25: 1}, outageStep: 11, outage: 15 * time.Second})
	settings := inboxload.Settings(size.stream, size.quota)

	subtest(t, "one server", func(t *testing.T) {
		dir, err := os.MkdirTemp(buildDir, "") //nolint:usetesting // the path of t.TempDir is too long for data_dir
		must(t, err)
		g := testgateway.New(t, settings...).With("AETHER_DATA_DIR="+dir).StartGateway(t, "serve", "--migrate")
		size.run(t, inboxload.OpenDataDir(t, dir), nil, g)
	})
	subtest(t, cluster, func(t *testing.T) {
		takeClusterSlot(t)
		broker, database := testservices.NewVirtualHost(t), testservices.Postgres(t)
		direct := fmt.Sprint("127.0.0.1:", database.Port())
		toDatabase := faultproxy.New(t, direct)
		gateways := testgateway.New(t, settings...).With("AETHER_RABBITMQ_STREAM_URL="+broker.URL(), "AETHER_REDIS_URL="+testservices.Redis(t).URL(),
			"AETHER_POSTGRES_URL="+strings.Replace(database.URL(), direct, toDatabase.Addr(), 1)).NewCluster(t)
		testgateway.StartAll(t, gateways...)
		if toDatabase.Count() == 0 {
			t.Fatal("the gateways bypass the proxy of the database")
		}
		size.run(t, inboxload.OpenServers(t, database.URL(), broker.URL()), toDatabase, gateways...)
	})
}

// run runs the workload. toDatabase is nil on one server.
func (size turnover) run(t *testing.T, disks *inboxload.Disks, toDatabase *faultproxy.Proxy, gateways ...*testgateway.Gateway) {
	const stepsToRemoval = 10 // the stream, a segment and the current step
	site := inboxload.NewSite(t, gateways...)
	stragglers, flood := site.LeaveStragglers(), site.StartFlood()
	began, stepBytes := time.Now(), size.stream/8
	total := size.steps * stepBytes
	var newest uint64
	for step := range size.steps {
		flood.SendUpTo(testtier.Size((step+1)*stepBytes, total), size.perSecond)
		stragglers.ReadOne()
		if step < size.steps-stepsToRemoval {
			stragglers.Add()
			newest = site.Position()
		}
		if victim, due := size.kills[step]; due {
			must(t, gateways[victim%len(gateways)].Restart(syscall.SIGKILL))
		}
		if step == size.outageStep && toDatabase != nil {
			toDatabase.Refuse(true)
			toDatabase.Cut()
			time.Sleep(size.outage)
			toDatabase.Refuse(false)
		}
		flood.Await((step + 1) * stepBytes)
		if !testtier.Long() { // the small stream fills in seconds, so the result would depend on the machine's speed
			site.AwaitUsage(0, size.quota-stepBytes*5/4, inboxload.Busy)
			waits.Await(t, "the copier", func() bool { return disks.Uncopied() < size.stream/2 })
		}
	}
	t.Logf("%d MiB were sent and acknowledged in %v", total>>20, time.Since(began).Round(time.Second))

	disks.AwaitRemoval(newest)
	t.Logf("the log begins at %d, the waiting messages end at %d, and the store has %d copies", disks.First(), newest, disks.Copies())
	stragglers.CheckWaiting()
	began = time.Now()
	stragglers.Drain()
	t.Logf("all messages had arrived after %v", time.Since(began).Round(time.Second))
	site.AwaitNothingKept(disks)
	t.Logf("the copies and the usage were zero after %v", time.Since(began).Round(time.Second))
}

func TestColdRetriesShareAConnectionToTheBroker(t *testing.T) {
	t.Parallel()
	takeClusterSlot(t)
	broker := testservices.NewVirtualHost(t)
	toBroker := faultproxy.New(t, broker.Addr())
	g := testgateway.New(t, "AETHER_STREAMS_PARTITIONS=1", "AETHER_STREAMS_RECENT_BYTES=1MiB", "AETHER_RABBITMQ_STREAM_URL="+broker.URLAt(toBroker.Addr()),
		"AETHER_POSTGRES_URL="+testservices.Postgres(t).URL(), "AETHER_REDIS_URL="+testservices.Redis(t).URL()).StartGateway(t, "serve", "--migrate")
	d := newDeployment(t, &servers{kind: cluster, gateways: []*testgateway.Gateway{g}}, true)

	// Due retries come before new jobs. The delay grows, so that a slow machine reaches the last job too.
	backoff := func(attempt int) time.Duration { return 5 * time.Second * time.Duration(attempt) }
	var failed, done jobLog
	failing := d.connect(client.Options{Identity: d.worker(), Durable: true, Logger: slog.New(slog.DiscardHandler), Handler: func(_ context.Context, m *client.Message) error {
		failed.add("failing", m)
		return client.RetryAfter(errors.New("the model is down"), backoff(m.Attempt))
	}})
	producer, jobs := d.producer(), jobNames("job", 200)
	for _, job := range jobs {
		producer.submit(t, d.pool(), job) // each job gets an entry of its own
	}
	failed.await(t, jobs...)
	must(t, failing.Close(bounded(t)))
	attempts := 1
	for _, run := range failed.all() {
		attempts = max(attempts, run.attempt)
	}
	allDue := time.After(backoff(attempts))
	producer.submit(t, d.agent("offline").Address(), megabyte, megabyte, megabyte) // these displace the jobs from the cache
	d.restart(syscall.SIGTERM)
	<-allDue

	before := toBroker.Accepted()
	d.connect(client.Options{Identity: d.worker(), Handler: done.handler("healthy", nil)})
	done.await(t, jobs...)
	opened := toBroker.Accepted() - before
	t.Logf("%d retries opened %d connections", len(jobs), opened)
	if opened > 10 {
		t.Error("want at most 10 connections")
	}
	for _, run := range done.all() {
		if run.attempt < 2 {
			t.Errorf("%s was no retry", run.job)
		}
	}
}

//go:build integration

package jobs

import (
	"context"
	"errors"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

func TestPoolBacklogSurvivesRestartsOfAllGateways(t *testing.T) {
	onOwn(t, func(t *testing.T, d *deployment) {
		producer := d.producer()
		for _, signal := range []syscall.Signal{syscall.SIGTERM, syscall.SIGKILL} {
			var log jobLog
			long, jobs := newLongJob(), append([]string{"long"}, jobNames(signal.String(), 19)...)
			worker := d.connect(client.Options{Identity: d.worker(), Handler: log.handler("worker", long.handle)})
			producer.submit(t, d.pool(), jobs...)
			await(t, "the long job to start", long.started)
			d.stop(signal)
			if signal == syscall.SIGKILL && d.redis != nil {
				d.redis.Kill()
				d.redis.Start()
			}
			d.start()
			long.finish()
			log.await(t, jobs...)
			log.wantFirstAttempts(t)
			must(t, worker.Close(bounded(t)))
		}
		d.wantNoDeadLetters()
	})
}

// awaitNoConsumers sends jobs named "probe" until one fails for lack of consumers.
func (p *peer) awaitNoConsumers(tb testing.TB, pool string) {
	tb.Helper()
	waits.Await(tb, "a receipt with NoConsumers", func() bool {
		receipt, err := p.Send(bounded(tb), pool, []byte("probe"))
		if client.CodeOf(err) != client.CodeNotFound {
			must(tb, err)
		}
		return receipt.NoConsumers
	})
}

func TestSenderLearnsThatAPoolHasNoConsumers(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		var log jobLog
		producer := d.producer()
		options := client.Options{Identity: d.worker(), Handler: log.handler("worker", nil)}
		_, stderr, code := d.cliAs(d.token(d.agent("cli")), "send", "--as", d.agent("cli").Address(), "--to", d.pool(), "--text", "early")
		if code != 1 || !strings.Contains(stderr, "has no worker") {
			t.Errorf("gateway send to a pool that never had a worker: exit code %d, %q", code, stderr)
		}
		_, err := producer.Request(bounded(t), d.pool(), []byte("question"))
		if e, ok := errors.AsType[*client.Error](err); !ok || e.Code != client.CodeNoReply || e.Details["reason"] != "no_consumers" {
			t.Errorf("a request to that pool: %v", err)
		}

		// The only worker restarts.
		must(t, d.connect(options).Close(bounded(t)))
		jobs := jobNames("job", 10)
		producer.submit(t, d.pool(), jobs...)
		d.connect(options)
		log.await(t, jobs...)
		if runs := log.all(); len(runs) != len(jobs) {
			t.Errorf("the worker ran %v; want only the accepted jobs", runs)
		}
	})
}

// poolInfo returns the operators' view of d.pool(); nil if it is not listed.
func (d *deployment) poolInfo() *adminv1.Pool {
	d.t.Helper()
	list, err := d.admin().ListPools(bounded(d.t), &adminv1.ListPoolsRequest{Prefix: d.pool()})
	must(d.t, err)
	if len(list.GetPools()) == 0 {
		return nil
	}
	return list.GetPools()[0]
}

func TestDurablePoolKeepsJobsWithoutAWorker(t *testing.T) {
	onOwnDev(t, func(t *testing.T, d *deployment) {
		var log jobLog
		must(t, d.connect(client.Options{Identity: d.worker(), Durable: true}).Close(bounded(t)))
		d.producer().submit(t, d.pool(), jobNames("before", 10)...)
		d.restart(syscall.SIGKILL)
		d.connect(client.Options{Identity: d.agent("second")}).submit(t, d.pool(), jobNames("after", 10)...)
		waits.Await(t, "a backlog of 20", func() bool { return d.poolInfo().GetBacklog() == 20 })
		topics, err := d.admin().ListTopics(bounded(d.t), &adminv1.ListTopicsRequest{Prefix: d.pool()})
		if list := topics.GetTopics(); err != nil || len(list) != 1 || list[0].GetBacklog() != 20 {
			t.Errorf("topics list gives %v, %v; want the pool with a backlog of 20", list, err)
		}
		if row := strings.Fields(strings.Split(d.cli("pools", "list"), "\n")[1]); strings.Join(row, " ") != d.pool()+" yes 0 0 0 20 0 0 0 0" {
			t.Errorf("gateway pools list: %v", row)
		}
		d.connect(client.Options{Identity: d.worker(), Handler: log.handler("worker", nil)})
		log.await(t, append(jobNames("before", 10), jobNames("after", 10)...)...)
	})
}

func TestDeletingAPoolDropsItsJobsAndItsDurability(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		var log jobLog
		producer := d.producer()
		must(t, d.connect(client.Options{Identity: d.worker(), Durable: true}).Close(bounded(t)))
		producer.submit(t, d.pool(), jobNames("dropped", 5)...)
		for _, bad := range []struct{ token, address, want string }{
			{d.token(d.worker()), d.pool(), "operator"},
			{d.operatorToken(), d.pool() + "2", "there is no pool"},
			{d.operatorToken(), producer.Address(), "is not a pool"},
		} {
			if _, stderr, code := d.cliAs(bad.token, "pools", "delete", bad.address); code == 0 || !strings.Contains(stderr, bad.want) {
				t.Errorf("pools delete %s: exit code %d, %q, want %q", bad.address, code, stderr, bad.want)
			}
		}
		d.cli("pools", "delete", d.pool())
		if info := d.poolInfo(); info.GetDurable() || info.GetBacklog() > 0 {
			t.Errorf("the deleted pool: %v", info)
		}
		producer.awaitNoConsumers(t, d.pool())
		d.connect(client.Options{Identity: d.worker(), Handler: log.handler("worker", nil)})
		producer.submit(t, d.pool(), "new")
		log.await(t, "new")
		for _, run := range log.all() {
			if strings.HasPrefix(run.job, "dropped") {
				t.Errorf("%s outlived its pool", run.job)
			}
		}
		waits.Await(t, "the audit record", func() bool {
			for line := range strings.Lines(d.cli("audit", "list", "--limit", "500")) {
				if strings.Contains(line, "pools delete") && strings.Contains(line, d.pool()+" ") && strings.Contains(line, " ok") {
					return true
				}
			}
			return false
		})
	})
}

func TestDurablePoolLaunchesAWorkerOnDemand(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		var log jobLog
		d.cli("impl", "register", "--impl", "worker", "--workspace", d.ws, "--profile", d.ws)
		must(t, d.connect(client.Options{Identity: d.worker(), Durable: true}).Close(bounded(t)))
		orchestrator := d.connect(client.Options{Identity: client.Orchestrator("local", d.ws, d.ws)})
		d.producer().submit(t, d.pool(), jobNames("job", 5)...)
		waits.Await(t, "a launch", func() bool { return len(noticesOf[client.Assigned](orchestrator)) > 0 })
		launch := noticesOf[client.Assigned](orchestrator)[0].Assignment
		d.connect(client.Options{Identity: client.Task(launch.Workspace, launch.Implementation), TaskToken: launch.Token, Handler: log.handler("launched", nil)})
		log.await(t, jobNames("job", 5)...)
	})
}

func TestReplayToAPoolWithoutConsumersKeepsTheDeadLetter(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		var log jobLog
		producer := d.producer()
		worker := d.connect(client.Options{Identity: d.worker(), Handler: func(context.Context, *client.Message) error {
			return client.RetryAfter(errors.New("broken"), time.Millisecond)
		}})
		producer.submit(t, d.pool(), "job")
		waits.Await(t, "the dead letter", func() bool { return len(noticesOf[client.DeadLettered](producer)) > 0 })
		must(t, worker.Close(bounded(t)))
		waits.Await(t, "the worker's departure", func() bool { return d.poolInfo().GetWorkers() == 0 })
		d.cli("pools", "delete", d.pool())
		producer.awaitNoConsumers(t, d.pool())
		replay := []string{"dead-letters", "replay", "--all", "--prefix", d.pool()}
		if _, stderr, code := d.cliAs(d.operatorToken(), replay...); code != 1 || !strings.Contains(stderr, "no worker") || len(d.deadLetters()) != 1 {
			t.Fatalf("replay without a worker: exit code %d, %q", code, stderr)
		}
		d.connect(client.Options{Identity: d.worker(), Handler: log.handler("worker", nil)})
		d.cli(replay...)
		log.await(t, "job")
	})
}

func TestStatusOfADeletedJob(t *testing.T) {
	onOwnDev(t, func(t *testing.T, d *deployment) {
		var log jobLog
		producer := d.producer()
		send := func(job string) (state func() string) {
			receipt, err := producer.Send(bounded(t), d.pool(), []byte(job))
			must(t, err)
			return func() string {
				found, err := d.admin().FindMessage(bounded(t), &adminv1.FindMessageRequest{MessageId: receipt.MessageID})
				must(t, err)
				return found.GetMessages()[0].GetState()
			}
		}
		worker := d.connect(client.Options{Identity: d.worker(), Durable: true, Handler: log.handler("worker", nil)})
		done := send("done")
		log.await(t, "done")
		must(t, worker.Close(bounded(t)))
		deleted := send("deleted")
		d.cli("pools", "delete", d.pool())
		waits.Await(t, "the state skipped", func() bool { return deleted() == "skipped" })
		if state := done(); state != "stored" {
			t.Errorf("the finished job is %s", state)
		}
	})
}

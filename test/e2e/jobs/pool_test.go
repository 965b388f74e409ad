//go:build integration

package jobs

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestIdleWorkersShareTheBacklogOfABusyOne(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		var log jobLog
		long, jobs := newLongJob(), jobNames("job", 99)
		d.connect(client.Options{Identity: d.worker(), Handler: log.handler("busy", long.handle)})
		d.producer().submit(t, d.pool(), append([]string{"long"}, jobs...)...)
		await(t, "the long job to start", long.started)

		// No worker finishes its first job before each of the three has one.
		var first sync.WaitGroup
		first.Add(3)
		for i := range 3 {
			arrived := sync.OnceFunc(first.Done)
			t.Cleanup(arrived)
			d.connect(client.Options{Identity: d.worker(), Handler: log.handler(fmt.Sprint("idle", i), func(context.Context, *client.Message) error {
				arrived()
				first.Wait()
				return nil
			})})
		}
		log.await(t, jobs...)
		long.finish()
		log.await(t, "long")
		log.wantFirstAttempts(t)
		if n := len(log.all()); n != 100 {
			t.Errorf("%d runs of 100 jobs", n)
		}
	})
}

func TestShortJobsDoNotWaitBehindALongOne(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		var log jobLog
		long, producer := newLongJob(), d.producer()
		for _, name := range []string{"a", "b"} {
			d.connect(client.Options{Identity: d.worker(), Handler: log.handler(name, long.handle)})
		}
		producer.submit(t, d.pool(), "long")
		await(t, "the long job to start", long.started)
		producer.submit(t, d.pool(), jobNames("short", 20)...)
		log.await(t, jobNames("short", 20)...)
	})
}

func TestWorkerWithADeepPrefetchReturnsJobsWhenItMeetsALongOne(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		var log jobLog
		long, producer := newLongJob(), d.producer()
		d.connect(client.Options{Identity: d.worker(), Handler: log.handler("fast", long.handle)})
		producer.submit(t, d.pool(), jobNames("warm", 100)...)
		log.await(t, jobNames("warm", 100)...)
		producer.submit(t, d.pool(), append([]string{"long"}, jobNames("short", 20)...)...)
		await(t, "the long job to start", long.started)
		d.connect(client.Options{Identity: d.worker(), Handler: log.handler("idle", nil)})
		log.await(t, jobNames("short", 20)...)
		log.wantFirstAttempts(t)
	})
}

func TestOrderedWorkerLeavesOneSendersJobsToIdleWorkers(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		var log jobLog
		long := newLongJob()
		d.connect(client.Options{Identity: d.worker(), Concurrency: 8, Handler: log.handler("busy", long.handle)})
		d.producer().submit(t, d.pool(), append([]string{"long"}, jobNames("job", 5)...)...)
		await(t, "the long job to start", long.started)
		d.connect(client.Options{Identity: d.agent("other")}).submit(t, d.pool(), "other")
		log.await(t, "other")
		d.connect(client.Options{Identity: d.worker(), Handler: log.handler("idle", nil)})
		log.await(t, jobNames("job", 5)...)
		for _, run := range log.all() {
			if (run.worker == "busy") != (run.job == "other") {
				t.Errorf("%s ran on the %s worker", run.job, run.worker)
			}
		}
	})
}

func TestUnorderedRunsOneSendersJobsInParallel(t *testing.T) {
	forConsumers(t, func(t *testing.T, d *deployment, id client.Identity, address string) {
		long := newLongJob()
		d.connect(client.Options{Identity: id, Concurrency: 3, Unordered: true, Handler: long.handle})
		d.producer().submit(t, address, "long", "long", "long")
		for range 3 {
			await(t, "three jobs to run at once", long.started)
		}
	})
}

func TestResumedSessionsCostNoAttempts(t *testing.T) {
	forConsumers(t, func(t *testing.T, d *deployment, id client.Identity, address string) {
		var log jobLog
		long, jobs := newLongJob(), append([]string{"long"}, jobNames("job", 19)...)
		worker := d.connect(client.Options{Identity: id, Handler: log.handler("worker", long.handle)})
		d.producer().submit(t, address, jobs...)
		await(t, "the long job to start", long.started)
		for range 3 {
			worker.resetAndResume(t)
		}
		long.finish()
		log.await(t, jobs...)
		log.wantFirstAttempts(t)
		d.wantNoDeadLetters()
		if n := len(log.all()); n != len(jobs) {
			t.Errorf("%d runs of %d jobs", n, len(jobs))
		}
	})
}

func TestIdleWorkerDoesNotGetTheJobOfAWorkerThatResumes(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		var log jobLog
		long, producer := newLongJob(), d.producer()
		worker := d.connect(client.Options{Identity: d.worker(), Handler: log.handler("holder", long.handle)})
		producer.submit(t, d.pool(), "long")
		await(t, "the long job to start", long.started)
		d.connect(client.Options{Identity: d.worker(), Handler: log.handler("idle", long.handle)})
		worker.resetAndResume(t)
		producer.submit(t, d.pool(), "later")
		log.await(t, "later")
		long.finish()
		log.await(t, "long")
		if len(long.started) > 0 {
			t.Errorf("the long job ran twice: %v", log.all())
		}
	})
}

// More deploys than the crash limit interrupt one job.
func TestRedeploysDuringALongJobCostNoAttempts(t *testing.T) {
	forConsumers(t, func(t *testing.T, d *deployment, id client.Identity, address string) {
		var log jobLog
		long := newLongJob()
		options := client.Options{Identity: id, WaitForIdentity: timeout, Handler: log.handler("worker", long.handle)}
		worker := d.connect(options)
		d.producer().submit(t, address, "long", "queued")
		expired, cancel := context.WithCancel(t.Context())
		cancel()
		for range 5 {
			await(t, "the long job to start", long.started)
			if err := worker.Close(expired); !errors.Is(err, context.Canceled) {
				t.Fatalf("Close: %v", err)
			}
			worker = d.connect(options)
		}
		long.finish()
		log.await(t, "long", "queued")
		log.wantFirstAttempts(t)
		d.wantNoDeadLetters()
	})
}

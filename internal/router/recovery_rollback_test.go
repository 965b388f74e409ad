package router

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

// In these tests the store loses its newest commits. They run in virtual time.

// nacksAndGoesOn makes a consumer nack a message for a minute and acknowledge the next one. The
// store has both when it returns.
func (s *session) nacksAndGoesOn(sender *session) {
	s.w.t.Helper()
	sender.stores(s.name, "fails", "works")
	got := s.gets(time.Second, "fails", "works")
	s.nackWith(got[0], retry.Nack{After: time.Minute})
	s.ack(got[1].GetDeliveryId())
	s.gets(2 * time.Second)
	if at := s.w.committed(s.name); at.Position < s.w.inLog(s.name)[1] {
		s.w.t.Fatalf("the position %d has not passed the retry: the test shows nothing", at.Position)
	}
}

func TestCommitStoresALostRetryAgain(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(w *world, a, c *session){
		"the session ends": func(_ *world, _, c *session) { c.leave() },
		"the gateway dies after a commit": func(w *world, a, c *session) {
			a.stores(c.name, "later")
			c.ack(c.gets(0, "later")[0].GetDeliveryId())
			w.r.commit(w.t.Context())
			c.gets(0)
			w.kill(a, c)
		},
	} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				a, c := w.agent("a", client(0)), w.consumer(consumerAgent, "c")
				restore := w.store.Backup()
				c.nacksAndGoesOn(a)
				restore()
				end(w, a, c)
				w.consumer(consumerAgent, "c").gets(2*time.Minute, "fails")
			})
		})
	}
}

// The lease outlives the store's newest commits, so its watermark once passed a lost retry.
func TestWatermarkOfTheLeasePassesNoLostRetry(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a, c := w.agent("a", client(0)), w.consumer(consumerAgent, "c")
		restore := w.store.Backup()
		c.nacksAndGoesOn(a)
		left := c.sub.watermark().encode()
		w.kill(a, c)
		restore()
		w.consumer(consumerAgent, "c", func(r *Reads) { r.Watermark = left }).gets(time.Second, "fails", "works")
	})
}

func TestLostPoolKeepsItsJobs(t *testing.T) {
	t.Parallel()
	for name, before := range map[string]func(w *world){
		"created": func(*world) {},
		"reopened": func(w *world) {
			w.consumer(workersTopic, "early").end(retry.Closed)
			time.Sleep(10 * time.Minute)
		},
	} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				a := w.agent("a", client(0))
				before(w)
				if !a.sendsJob(workersTopic, "not kept").GetNoConsumers() {
					t.Fatal("the pool has consumers: the test shows nothing")
				}
				restore := w.store.Backup()
				w.consumer(workersTopic, "one", durable).end(retry.Closed)
				a.stores(workersTopic, "1", "2")
				time.Sleep(time.Minute)
				w.kill(a)
				restore()
				w.consumer(workersTopic, "two").gets(time.Second, "1", "2")
			}, smallCache)
		})
	}
}

func TestConnectedWorkerRestoresALostPool(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a := w.agent("a", client(0))
		restore := w.store.Backup()
		one := w.consumer(workersTopic, "one", durable)
		a.stores(workersTopic, "1")
		one.gets(time.Minute, "1")
		restore()
		one.gets(time.Minute)
		one.end(retry.Closed)
		if state, _, _ := w.store.Pool(t.Context(), workersTopic); !state.Durable {
			t.Errorf("the pool is %+v", state)
		}
		w.consumer(workersTopic, "two").gets(time.Second, "1")
	})
}

// The store once kept such a claim until its gateway ended or got another worker of the pool.
func TestRestoredClaimOfAnIdleGatewayIsRequeued(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, one := w.agent("a", client(0)), w.consumer(workersTopic, "one", durable)
		a.stores(workersTopic, "1")
		one.gets(time.Second, "1")
		restore := w.store.Backup()
		one.end(retry.Closed)
		time.Sleep(time.Second)
		restore()
		time.Sleep(time.Minute)
		state, _, _ := w.store.Pool(t.Context(), workersTopic)
		rows, _ := w.store.Retries(t.Context(), workersTopic)
		if len(state.Members) != 0 || len(rows) != 1 || rows[0] != (store.Retry{Position: w.inLog(workersTopic)[0], Holder: "one", Delivered: true}) {
			t.Errorf("the pool is %+v with the retries %+v", state, rows)
		}
	})
}

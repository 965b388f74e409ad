//go:build integration

package state

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// keepRunning restarts an agent after each crash, as a supervisor does. create gets the new process.
func (s *scene) keepRunning(address string, create func(*world.Host) client.Options) {
	var supervisor sync.WaitGroup
	s.t.Cleanup(supervisor.Wait)
	supervisor.Go(func() {
		for s.t.Context().Err() == nil {
			h := s.Host(address)
			_, err := h.Connect(s.t.Context(), create(h))
			if err != nil && h.Alive() && s.t.Context().Err() == nil {
				s.t.Errorf("%s cannot connect: %v", address, err)
				return
			}
			select {
			case <-h.Context().Done():
			case <-s.t.Context().Done():
			}
		}
	})
}

type order struct {
	subject string
	value   any
}

// script has every kind of commit, and then random orders.
func script(seed uint64) []order {
	r := rand.New(rand.NewPCG(seed, 0))
	orders := []order{
		{"alarm", alarm{"ring.late", time.Hour}},
		{"alarm", alarm{"ring.first", 10 * time.Second}}, // it replaces the task
		{"withdraw", 5}, // it is refused
		{"deposit", 20},
		{"withdraw", 3},
		{"alarm", alarm{"ring.late", 15 * time.Second}},
	}
	for range testtier.Size(2, 10) {
		orders = append(orders, order{[]string{"deposit", "withdraw"}[r.IntN(2)], 1 + r.IntN(25)})
	}
	return orders
}

// Each account gets the same requests. Its process ends at a fixed delay after each handler has first returned. The
// delays lie one network hop apart, so that each request is lost at some delay, and so is each response.
func TestACrashAtAnyPointAfterAHandlerChangesNothing(t *testing.T) {
	for seed := range testtier.Size[uint64](1, 10) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			inScene(t, world.Options{}, func(s *scene) { crashAtEachPoint(s, script(seed)) })
		})
	}
}

// points is the number of crash delays. The longest commit usually takes 21 to 27 ms from the handler's return to
// the ack, and sometimes more, depending on the order in which the accounts' goroutines run.
const points = 65

// crashDelay returns the delay of a point after the first. The last point lies far beyond the longest commit, so that
// it follows the ack in any order of the goroutines.
func crashDelay(point int) time.Duration {
	if point == points-1 {
		return settled / 4
	}
	return time.Duration(point)*world.Latency - world.Latency/2
}

func crashAtEachPoint(s *scene, orders []order) {
	addressOf := func(point int) string { return fmt.Sprint("ag::", world.Workspace, "::account::", point) }
	undisturbed := addressOf(-1)
	s.keepRunning(undisturbed, func(*world.Host) client.Options { return s.options(undisturbed, newBank().Agent) })
	var lastFrames [points]list[string] // what each process had last written when it crashed
	for point := range points {
		var crashed sync.Map // by the key of the message or timer
		s.keepRunning(addressOf(point), func(h *world.Host) client.Options {
			var last atomic.Value
			crash := func() {
				lastFrames[point].add(fmt.Sprint(last.Load()))
				h.Crash()
			}
			b := newBank()
			b.returning = func(tx *accountTx) {
				if _, again := crashed.LoadOrStore(tx.Key(), true); again {
					return
				}
				last.Store("nothing")
				if point == 0 {
					crash()
				} else {
					time.AfterFunc(crashDelay(point), crash)
				}
			}
			return s.options(addressOf(point), b.Agent, withTap(func(f *aetherv1.UpstreamMessage) bool {
				if kind := kindOf(f); kind != "" {
					last.Store(kind)
				}
				return true
			}))
		})
	}
	time.Sleep(settled)
	var senders sync.WaitGroup
	for point := -1; point < points; point++ {
		senders.Go(func() {
			for i, o := range orders {
				// The replies arrive as ordinary messages, so a duplicate would show.
				asRequest := client.WithMetadata(map[string]string{client.ReplyTo: senderAddress, client.CorrelationID: fmt.Sprint(i)})
				if _, err := agent.Send(s.t.Context(), s.sender, addressOf(point), o.subject, o.value, asRequest); err != nil {
					s.t.Error(err)
				}
				time.Sleep(settled)
			}
		})
	}
	senders.Wait()
	time.Sleep(30 * time.Second)

	result := func(address string) string {
		ctx, cancel := context.WithTimeout(s.t.Context(), time.Minute)
		defer cancel()
		state, err := agent.Request[json.RawMessage](ctx, s.sender, address, "read", none{})
		return fmt.Sprintf("%s %q %v", state, s.from(address), err)
	}
	want := result(undisturbed)
	s.wantText("the undisturbed run", want, `"fired":["ring.first","ring.late"]`)
	for point := range points {
		s.want(fmt.Sprint("after crashes at point ", point), result(addressOf(point)), want)
	}
	s.want("dead letters", s.deadLetters(), "[]")

	reached := map[string]bool{}
	for point := range points {
		s.want(fmt.Sprint("crashes at point ", point), len(lastFrames[point].all()), len(orders)+2)
		for _, kind := range lastFrames[point].all() {
			reached[kind] = true
		}
	}
	s.want("the last frames", slices.Sorted(maps.Keys(reached)), "[ack cancellation commit completion creation nothing send]")
	s.want("the last frames at the latest point", slices.Compact(lastFrames[points-1].all()), "[ack completion]")
}

func kindOf(f *aetherv1.UpstreamMessage) string {
	switch {
	case f.GetCreateTask() != nil:
		return "creation"
	case isWrite(f):
		return "commit"
	case f.GetTaskOp().GetOp() == aetherv1.TaskOperation_OP_TYPE_CANCEL:
		return "cancellation"
	case f.GetTaskOp().GetOp() == aetherv1.TaskOperation_OP_TYPE_COMPLETE:
		return "completion"
	case f.GetSend() != nil:
		return "send"
	case f.GetAck() != nil:
		return "ack"
	}
	return ""
}

func TestACounterThatIsKilledTenTimesCountsEachMessageOnce(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		var kills atomic.Int64
		s.keepRunning(ann, func(h *world.Host) client.Options {
			b := newBank()
			b.returning = func(tx *accountTx) {
				if n := kills.Load(); tx.State.Balance == int(n)*100+50 && h.Alive() {
					kills.Add(1)
					h.Crash()
				}
			}
			return s.options(ann, b.Agent)
		})
		for range 1000 {
			_, err := s.sender.Post(s.t.Context(), ann, []byte("1"), client.WithSubject("deposit"))
			s.check(err)
		}
		s.wantAccount(`{"balance":1000}`)
		s.want("kills", kills.Load(), 10)
	})
}

// The successor handles more messages than the record has digests.
func TestASupersededProcessThatThawsChangesNothing(t *testing.T) {
	for _, point := range []string{"before its read", "before its write"} {
		t.Run(point, func(t *testing.T) {
			inScene(t, world.Options{}, func(s *scene) {
				h, b := s.Host("frozen"), newBank()
				freeze := sync.OnceFunc(func() {
					h.Freeze(true)
					h.AwaitThaw()
				})
				if point == "before its write" {
					b.returning = func(*accountTx) { freeze() }
				} else {
					b.Accept = func(*client.Message) error {
						freeze()
						time.Sleep(20 * time.Second) // the client reconnects first
						return nil
					}
				}
				h.MustConnect(s.options(ann, b.Agent))
				s.send("deposit", 1)
				time.Sleep(settled)
				successor := s.start(newBank().Agent)
				for range 599 {
					s.send("deposit", 1)
					time.Sleep(20 * time.Millisecond)
				}
				s.wantAccount(`{"balance":600}`)
				s.check(successor.Close(s.t.Context()))
				h.Freeze(false)
				s.wantAccount(`{"balance":600}`)
			})
		})
	}
}

func TestACommitWhoseResponseIsLostIsFinished(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		b, runs := newBank(), atomic.Int32{}
		b.returning = func(*accountTx) { runs.Add(1) }
		loseResponses := sync.OnceFunc(func() { s.Gateways[0].FailStore(world.StoreLosesReplies) })
		p := s.start(b.Agent, withTap(func(f *aetherv1.UpstreamMessage) bool {
			if isWrite(f) && runs.Load() == 2 {
				loseResponses()
			}
			return true
		}))
		s.send("alarm", alarm{"ring.once", time.Hour})
		s.send("alarm", alarm{"ring.once", time.Minute})
		time.Sleep(3 * time.Second)
		s.Gateways[0].FailStore(world.StoreHealthy)
		s.wantAccount(`{"balance":0}`)
		s.want("runs and open tasks", []int{int(runs.Load()), len(s.timerTasks(p, client.TaskQueued))}, "[2 1]")
		s.wantText("the log", fmt.Sprint(s.log.all()), "storing the state")
	})
}

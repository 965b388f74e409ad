package agent_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// charge deposits 1 under each key from first to last, and waits for the last one.
func (s *scene) charge(first, last int) {
	s.t.Helper()
	for i := first; i <= last; i++ {
		d := s.send("deposit", 1, withKey(fmt.Sprint(i)))
		if i == last || i%100 == 0 { // the model has no window
			s.want("a deposit", s.await(d), "acked")
		}
	}
}

// repeat requests a deposit of 1 under each key, and returns the replies.
func (s *scene) repeat(keys ...int) (replies []string) {
	for _, key := range keys {
		replies = append(replies, s.request("deposit", 1, withKey(fmt.Sprint(key))))
	}
	return replies
}

// batches returns the names of the stored keys with older request keys.
func (s *scene) batches() (names []string) {
	s.locked(func() {
		names = slices.DeleteFunc(slices.Sorted(maps.Keys(s.keys)), func(name string) bool {
			return !strings.Contains(name, "aether.replies/") || len(s.keys[name].GetValue()) == 0
		})
	})
	return names
}

func TestRepeatsBehindHundredsOfRequestsRunNoHandler(t *testing.T) {
	inScene(t, func(s *scene) {
		for i := range 620 {
			s.send("deposit", 1, withKey(fmt.Sprint(1+i%600)))
		}
		p := s.start(newBank().Agent, func(o *client.Options) { o.MaxUnacked = 1000 }) // the model has no window
		s.wantAccount(`{"balance":600}`)
		s.want("writes, batches, listings and reads", s.count("write", "put", "list", "read"), "[600 2 1 21]")
		s.want("keys in the record", strings.Count(s.part("replies"), `"key"`), 256)
		s.locked(func() {
			for _, frame := range s.calls {
				if ttl := time.Duration(frame.GetKvOp().GetTtl()) * time.Second; kindOf(frame) == "put" && ttl != 24*time.Hour {
					s.t.Errorf("a batch expires after %v", ttl)
				}
			}
		})

		s.crash(p)
		s.start(newBank().Agent)
		s.want("the next process's replies", s.repeat(1, 256, 257, 344, 345, 600, 601), "[1 256 257 344 345 600 601]")
		s.want("another sender's", s.request("deposit", 1, withKey("1"), from(bob)), 602)
		s.want("batches", len(s.batches()), 2)
	})
}

// fillRecord gives ann a balance of 256 in a few steps, as a request with each key from 1 to 256 would.
func (s *scene) fillRecord(key string) {
	record, err := json.Marshal(map[string]any{"version": 1, "state": account{Balance: 256}, "replies": agent.RepliesTo(sender, "deposit", 256)})
	s.check(err)
	s.store(key, string(record))
}

func TestAKeyStaysForTheRepeatsThatAreStoredWithinTenMinutes(t *testing.T) {
	inScene(t, func(s *scene) {
		s.fillRecord(agentsKey)
		time.Sleep(10 * time.Minute)
		other, inTime := s.send("deposit", 1, withKey("other")), s.send("deposit", 1, withKey("1"))
		time.Sleep(time.Millisecond)
		late := s.send("deposit", 1, withKey("late"))
		time.Sleep(time.Hour)
		s.start(newBank().Agent)
		s.want("the messages", []string{s.await(other), s.await(inTime), s.await(late)}, "[acked acked acked]")
		s.wantAccount(`{"balance":258}`)
		s.want("a key that has left the record, after the window", s.repeat(1), "[259]")
	})
}

func TestAGatewaysClockThatIsAheadDoesNotShortenTheWindow(t *testing.T) {
	inScene(t, func(s *scene) {
		s.fillRecord(agentsKey)
		s.start(newBank().Agent)
		ahead := func(m *message) { m.TimestampMs += time.Hour.Milliseconds() }
		s.want("the replies", []string{s.request("deposit", 1, withKey("new"), ahead), s.request("deposit", 1, withKey("1"), ahead)}, "[257 1]")
	})
}

func TestASlowAgentStoresNoBatchAndABusyOneDeletesItsOldOnes(t *testing.T) {
	inScene(t, func(s *scene) {
		s.fillRecord(agentsKey)
		s.start(newBank().Agent)
		time.Sleep(11 * time.Minute)
		s.charge(257, 512)
		s.want("batches and listings", s.count("put", "list"), "[0 0]")
		time.Sleep(6 * time.Minute)
		s.charge(513, 769)
		first := s.batches()
		s.want("batches", len(first), 2)

		time.Sleep(6 * time.Minute)
		s.failOnce("delete", fault{code: client.CodeInternal})
		s.charge(770, 772)
		s.want("batches and deletions", []any{s.batches(), s.count("delete")}, []any{first[1:], "[2]"})
		s.want("a key of each batch", s.repeat(513, 257), "[513 773]")
	})
}

func TestAKeyThatIsUsedAgainAfterItsWindowIsKeptAgain(t *testing.T) {
	inScene(t, func(s *scene) {
		s.fillRecord(agentsKey)
		s.start(newBank().Agent)
		s.charge(257, 514)
		time.Sleep(11 * time.Minute)
		s.charge(257, 257) // the second batch has it, and is deleted after the third is stored
		s.charge(515, 771)
		s.want("the repeat, and the batches", []any{s.repeat(257), len(s.batches())}, "[[515] 1]")
	})
}

func TestNoFaultOfABatchLosesAKeyOrRunsAHandlerTwice(t *testing.T) {
	faults := []fault{denied, {code: client.CodeInternal}, {code: client.CodeInternal, applied: true}, {cut: true, applied: true}, {crash: true}, {crash: true, applied: true}}
	for _, kind := range []string{"list", "put", "write", "read"} {
		for _, f := range faults {
			inScene(t, func(s *scene) {
				s.fillRecord(agentsKey)
				s.start(newBank().Agent)
				s.launchOnDemand(newBank().Agent)
				s.failOnce(kind, f)
				s.charge(257, 258)
				s.charge(1, 2)
				s.want(fmt.Sprintf("%s with %+v: the state and the batches", kind, f), []any{s.part("state"), len(s.batches())}, `[{"balance":258} 1]`)
			})
		}
	}
}

func TestADamagedBatchFailsKeyedRequestsInsteadOfRunningThem(t *testing.T) {
	inScene(t, func(s *scene) {
		s.fillRecord(agentsKey)
		p := s.start(newBank().Agent)
		s.charge(257, 257)
		s.stop(p)
		s.store(s.batches()[0], "damaged")
		s.start(newBank().Agent)
		s.wantText("the repeat", s.repeat(1), "is damaged")
		s.want("a request without a key", s.request("deposit", 1), 258)
	})
}

func TestAtTheLimitOfStoredKeysARequestWaitsUntilTheOldestKeyIsNotNeeded(t *testing.T) {
	inScene(t, func(s *scene) {
		s.fillRecord(agentsKey)
		s.failWith("put", atQuota)
		s.start(newBank().Agent)
		deposit := s.send("deposit", 1, withKey("new"))
		time.Sleep(9 * time.Minute)
		s.want("the message and the state", s.resultOf(deposit)+s.part("state"), `{"balance":256}`)
		time.Sleep(2 * time.Minute)
		s.want("the message", s.resultOf(deposit), "acked")
	})
}

func TestAnOutageDoesNotShortenTheWindow(t *testing.T) {
	for _, kind := range []string{"list", "put"} {
		inScene(t, func(s *scene) {
			s.fillRecord(agentsKey)
			mend := s.failWith(kind, fault{code: client.CodeInternal})
			s.start(newBank().Agent)
			s.send("deposit", 1, withKey("new"))
			s.send("deposit", 1, withKey("1"))
			time.Sleep(15 * time.Minute)
			mend()
			s.wantAccount(`{"balance":257}`)
		})
	}
}

// erase deletes all keys in ann's scope.
func (s *scene) erase() {
	s.locked(func() {
		for name := range s.keys {
			if strings.HasPrefix(name, usersScope) {
				delete(s.keys, name)
			}
		}
	})
}

func TestAnErasureCoversTheBatchesAlsoOfAnAgentThatWaitsToStoreOne(t *testing.T) {
	inScene(t, func(s *scene) {
		s.fillRecord(usersKey)
		s.start(newBank(agent.ForUser("ann")).Agent)
		s.charge(257, 257)
		s.wantText("the batch", s.batches(), usersScope)
		s.erase()
		s.want("batches, and a former key", []any{s.batches(), s.repeat(1)}, "[[] [1]]")

		for _, readFails := range []bool{false, true} {
			s.fillRecord(usersKey)
			mend := s.failWith("put", fault{code: client.CodeInternal})
			deposit := s.send("deposit", 1, withKey("new"))
			time.Sleep(20 * latency)
			s.erase()
			if readFails {
				s.failOnce("read", denied)
			}
			mend()
			s.want("the message and the batches", []any{s.await(deposit), s.batches()}, "[acked []]")
			s.wantAccount(`{"balance":1}`)
		}
		s.want("panics in the log", s.log.count("panic"), 0)
	})
}

func TestOlderKeysOutlastADeletionAndAnSDKThatDoesNotKnowThem(t *testing.T) {
	inScene(t, func(s *scene) {
		b := newBank()
		b.on("close", func(tx *accountTx) error {
			tx.Delete()
			return nil
		})
		s.fillRecord(agentsKey)
		p := s.start(b.Agent)
		s.request("close", none{}, withKey("close"))
		s.stop(p)
		s.want("the version", s.part("version"), 1)
		s.store(agentsKey, `{"version":1,"replies":`+s.part("replies")+`}`)
		s.start(b.Agent)
		s.want("the repeat", s.repeat(1), "[1]")
		s.wantAccount(`{"balance":0}`)
	})
}

package agent_test

import (
	"maps"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// backUp returns a function that gives the gateway its present keys again, and undoes all sends, during an outage.
func (s *scene) backUp() (restore func(outage time.Duration)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	keys := maps.Clone(s.keys)
	return func(outage time.Duration) {
		s.locked(func() {
			s.keys, s.sent, s.restores = keys, nil, s.restores+1
			clear(s.seen)
			s.awayUntil = time.Now().Add(outage)
			s.cut()
		})
	}
}

func TestARestoreUndoesTheStateAndRepeatsItsMessage(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newBank().Agent)
		s.await(s.send("deposit", 1))
		restore := s.backUp()
		pending := s.send("deposit", 10)
		s.await(pending)
		s.await(s.send("deposit", 100))
		restore(0)
		s.redeliver(pending)
		s.want("the result and the state", s.await(pending)+s.part("state"), `acked{"balance":11}`)
	})
}

func TestARestoreThatKeepsTheRecordRepeatsItsOutbox(t *testing.T) {
	// After the longer outage, the write that clears the outbox is waiting for the next session.
	for _, outage := range []time.Duration{0, 4 * time.Second} {
		inScene(t, func(s *scene) {
			s.start(newSpreader().Agent, func(o *client.Options) { o.MinBackoff, o.MaxBackoff = time.Millisecond, 100*time.Millisecond })
			s.await(s.send("spread", []string{sender}))
			s.backUp()(outage)
			time.Sleep(time.Minute)
			s.want("the sends after the restore, and the outbox", []any{s.said(), s.part("outbox")}, "[[0] ]")
		})
	}
}

func TestABatchThatARestoreHasUndoneIsStoredAgain(t *testing.T) {
	inScene(t, func(s *scene) {
		s.fillRecord(agentsKey)
		s.start(newBank().Agent, func(o *client.Options) { o.MinBackoff, o.MaxBackoff = time.Millisecond, 100*time.Millisecond })
		restore := s.backUp()
		mend := s.failWith("write", fault{code: client.CodeInternal})
		waiting := s.send("deposit", 1, withKey("257"))
		time.Sleep(settled)
		s.want("the batches before the restore", len(s.batches()), 1)
		restore(0)
		mend()
		s.want("the message whose write has waited", s.await(waiting), "acked")
		s.want("the key that this write has displaced", s.repeat(1), "[1]")
		s.charge(258, 258)
		s.want("a key that the record has dropped since", s.repeat(2), "[2]")
	})
}

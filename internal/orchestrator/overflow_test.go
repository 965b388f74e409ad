package orchestrator

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestDroppedIdentityIsRememberedUntilTheScansHavePassed(t *testing.T) {
	withPattern(t, func(t *testing.T, s gateway, _ *mailing) {
		synctest.Wait()
		q := s.patterns.reported(everyEcho, time.Now())
		synctest.Wait()
		q.messages = cursor{notBefore: time.Now().Add(time.Hour)} // this scan does not reach its end
		q.dropped.remember(waiterOf(echo, mailer))
		for range 3 {
			q.tasks = cursor{}
			err := s.scanPatterns(t.Context())
			if err != nil {
				t.Fatal(err)
			}
		}
		_, known := q.recall(echo)
		if !known {
			t.Error("the next scan must read the log to find the identity's sender again")
		}
	})
}

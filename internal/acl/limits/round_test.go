package limits

import (
	"fmt"
	"testing"
	"time"
)

func TestACrowdThatLeavesFreesItsSessions(t *testing.T) {
	t.Parallel()
	w := setup(t, 2, Options{SourceSessions: 1})
	user := func(i int) Party { return Party{Source: fmt.Sprint("user-", i), User: true} }
	accounts := make([]*Account, 2500)
	for i := range accounts {
		accounts[i] = w.open(0, user(i))
	}
	for _, a := range accounts {
		a.Close()
	}
	w.advance(2 * roundInterval)
	for i := range accounts {
		w.open(1, user(i))
	}
}

func TestAnIdleIdentityLeavesWithoutAReport(t *testing.T) {
	t.Parallel()
	w := setup(t, 2, Options{Identity: Rate{Messages: 10}})
	idle, sender := w.open(0, Party{Identity: "idle"}), w.open(0, Party{Identity: "sender"})
	w.advance(time.Minute)
	sender.Take("", 0)
	idle.Close()
	sender.Close()
	if queue := w.gateways[0].queue; len(queue) != 1 || queue[0].name != "sender" {
		t.Errorf("%d reports are queued, want only the sender's", len(queue))
	}
}

package orchestrator

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func takeAll(l *waitlist) (order []string) {
	for w, ok := l.first(); ok; w, ok = l.first() {
		l.take(w)
		order = append(order, w.Identity)
	}
	return order
}

func TestWaitlistServesSendersInTurn(t *testing.T) {
	var l waitlist
	for _, entry := range []string{"a us::ann::1", "b us::ann::2", "c us::ann::", "d us::ann::1", "a us::ann::1", "d us::bob::1", "e us::bob::1"} {
		identity, sender, _ := strings.Cut(entry, " ")
		l.add(waiterOf(identity, sender))
	}
	if got := strings.Join(takeAll(&l), ""); got != "adbec" || l.size+len(l.lines)+len(l.senders) != 0 {
		t.Errorf("the order is %s, and %d entries remain", got, l.size)
	}
}

func TestWaitlistStaysBoundedAndTakesANewSender(t *testing.T) {
	for _, senders := range []int{1, 100} {
		var l waitlist
		for i := range 1_000_000 {
			l.add(waiter{Identity: fmt.Sprint(i), Sender: uint64(i % senders)})
		}
		l.add(waiterOf("late", "us::bob::1"))
		if order := takeAll(&l); len(order) != min(senders*maxPerSender, maxWaiting)+1 || slices.Index(order, "late") != senders {
			t.Errorf("%d senders: %d identities, and the new sender's is number %d", senders, len(order), slices.Index(order, "late"))
		}
	}
}

func TestWaitersFitIntoANotice(t *testing.T) {
	longest := waiter{Identity: "ag" + strings.Repeat("::"+strings.Repeat("<", address.MaxSegmentBytes), 3), Sender: math.MaxUint64}
	if payload, err := json.Marshal(slices.Repeat([]waiter{longest}, noticeWaiters)); err != nil || len(payload) > presence.MaxNotice {
		t.Errorf("%d bytes, %v", len(payload), err)
	}
}

func TestWaitlistRemembersBoundedSendersForTwoScans(t *testing.T) {
	var l waitlist
	for i := range 2 * maxOverflow {
		l.add(waiter{Identity: fmt.Sprint(i), Sender: 7})
	}
	if n := len(l.dropped.current); n != maxOverflow {
		t.Errorf("it remembers %d identities", n)
	}
	l.ageDropped()
	if w, known := l.recall("30000"); !known || w.Sender != 7 {
		t.Errorf("after one scan: %v, %t", w, known)
	}
	l.ageDropped()
	if _, known := l.recall("30001"); known {
		t.Error("it remembers an identity that two scans have not found")
	}
}

package orchestrator

import (
	"container/list"
	"fmt"
	"hash/fnv"
	"slices"
	"strings"
	"sync"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// A waitlist has at most maxPerSender entries of one sender. Beyond maxWaiting entries it takes only the first
	// of each further sender, up to maxWaiting senders. It drops the others, and a scan finds them later.
	maxPerSender = 1 << 10
	maxWaiting   = 1 << 14
)

// waiter is an identity that waits for a process on behalf of a sender.
type waiter struct {
	Identity string
	// Sender is a hash, which keeps the notices between gateways short.
	Sender uint64
	// HTTP means that an HTTP call waits, which the store does not have.
	HTTP bool
}

// waiterOf counts all windows of a user as one sender, also as the owner of a call, whose name ends in "::".
func waiterOf(identity, sender string) waiter {
	h := fnv.New64a()
	h.Write([]byte(strings.TrimSuffix(address.Owner(sender), "::")))
	return waiter{Identity: identity, Sender: h.Sum64()}
}

// correlationID marks the launches of the waiter's sender in the store.
func (w waiter) correlationID() string { return fmt.Sprintf("sender-%016x", w.Sender) }

// waitlist orders waiters round-robin by sender, and those of one sender by their arrival. An identity has a place
// with each of its senders. The zero value is empty, and it is safe for concurrent use.
type waitlist struct {
	mu      sync.Mutex
	turns   list.List                // of []waiter, one for each sender
	lines   map[uint64]*list.Element // by sender
	senders map[string][]uint64      // by identity
	size    int
	dropped overflow
}

// add gives a waiter its place, if there is one. It reports whether the list was empty.
func (l *waitlist) add(w waiter) (first bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.lines == nil {
		l.lines, l.senders = map[uint64]*list.Element{}, map[string][]uint64{}
	}
	line := l.lines[w.Sender]
	switch {
	case line != nil && slices.Contains(l.senders[w.Identity], w.Sender):
		return false
	case line == nil && len(l.lines) >= maxWaiting, line != nil && (l.size >= maxWaiting || len(line.Value.([]waiter)) >= maxPerSender):
		l.dropped.remember(w)
		return false
	case line == nil:
		l.lines[w.Sender] = l.turns.PushBack([]waiter{w})
	default:
		line.Value = append(line.Value.([]waiter), w)
	}
	l.senders[w.Identity] = append(l.senders[w.Identity], w.Sender)
	l.size++
	return l.size == 1
}

// recall returns the waiter of an identity that the list has dropped, and forgets it.
func (l *waitlist) recall(identity string) (w waiter, known bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	sender, known := l.dropped.remove(identity)
	return waiter{Identity: identity, Sender: sender}, known
}

// ageDropped is [overflow.age].
func (l *waitlist) ageDropped() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.dropped.age()
}

// first returns the waiter whose turn it is.
func (l *waitlist) first() (w waiter, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.size == 0 {
		return w, false
	}
	return l.turns.Front().Value.([]waiter)[0], true
}

// take ends the turn of a waiter's sender, and removes all places of its identity. It returns false if
// the identity has none.
func (l *waitlist) take(w waiter) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if line := l.lines[w.Sender]; line != nil {
		l.turns.MoveToBack(line)
	}
	senders := l.senders[w.Identity]
	for _, sender := range senders {
		line := l.lines[sender]
		rest := slices.DeleteFunc(line.Value.([]waiter), func(other waiter) bool { return other.Identity == w.Identity })
		line.Value = rest
		if len(rest) == 0 {
			l.turns.Remove(line)
			delete(l.lines, sender)
		}
	}
	delete(l.senders, w.Identity)
	l.dropped.remove(w.Identity)
	l.size -= len(senders)
	return len(senders) > 0
}

// dropSender removes the places of a sender. Its identities keep their places with other senders.
func (l *waitlist) dropSender(sender uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	line := l.lines[sender]
	if line == nil {
		return
	}
	delete(l.lines, sender)
	for _, w := range l.turns.Remove(line).([]waiter) {
		l.size--
		l.dropped.remember(w)
		l.senders[w.Identity] = slices.DeleteFunc(l.senders[w.Identity], func(other uint64) bool { return other == sender })
		if len(l.senders[w.Identity]) == 0 {
			delete(l.senders, w.Identity)
		}
	}
}

func (l *waitlist) has(identity string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.senders[identity]) > 0
}

// identities returns the number of different identities.
func (l *waitlist) identities() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.senders)
}

package feed

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

func signalled(changed <-chan struct{}) bool {
	select {
	case <-changed:
		return true
	default:
		return false
	}
}

func TestHub(t *testing.T) {
	t.Parallel()
	var h Hub
	h.Changed(store.SubjectRules) // without followers
	rules, stopRules := h.Follow(store.SubjectRules, store.SubjectKeys)
	all, stopAll := h.Follow()
	defer stopAll()
	if !signalled(rules) || !signalled(all) {
		t.Fatal("a new follower got no first signal")
	}
	h.Changed()
	if signalled(rules) || signalled(all) {
		t.Fatal("a change without subjects sent a signal")
	}
	h.Changed(store.SubjectMembers)
	if signalled(rules) || !signalled(all) {
		t.Fatal("a change reached the wrong followers")
	}
	for range 3 {
		h.Changed(store.SubjectMembers, store.SubjectKeys)
	}
	if !signalled(rules) || signalled(rules) {
		t.Fatal("three unread signals were not merged into one")
	}
	h.Missed()
	if !signalled(rules) || !signalled(all) {
		t.Fatal("Missed did not signal all followers")
	}
	stopRules()
	h.Changed(store.SubjectRules)
	h.Missed()
	if signalled(rules) || !signalled(all) {
		t.Fatal("stop did not end the signals of exactly one follower")
	}
}

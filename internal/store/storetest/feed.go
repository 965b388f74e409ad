package storetest

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

var feedTests = []test{
	{"FollowBegins", followBegins},
	{"FollowSignalsChanges", followSignalsChanges},
	{"FollowUnread", followUnread},
	{"FollowStops", followStops},
	{"FollowClosed", followClosed},
}

const hangGuard = testtier.HangGuard

// await waits for a signal of a feed.
func await(t *testing.T, changed <-chan struct{}) {
	t.Helper()
	select {
	case <-changed:
	case <-time.After(hangGuard):
		t.Fatal("the feed sent no signal")
	}
}

// awaitVisible waits until a read after a signal shows a change.
func awaitVisible(t *testing.T, changed <-chan struct{}, visible func() bool) {
	t.Helper()
	for deadline := time.Now().Add(hangGuard); ; {
		await(t, changed)
		if visible() {
			return
		}
		if time.Now().After(deadline) {
			t.Fatal("signals arrived, but the change never became visible")
		}
	}
}

func followBegins(t *testing.T, b *fixture) {
	for _, subjects := range [][]store.Subject{nil, {store.SubjectRules}, {store.SubjectMembers, store.SubjectKeys}} {
		changed, stop := b.s.Follow(subjects...)
		defer stop()
		await(t, changed)
	}
}

// A change is visible to a read that follows its signal.
func followSignalsChanges(t *testing.T, b *fixture) {
	ctx := context.Background()
	for _, subjects := range [][]store.Subject{nil, {store.SubjectMembers}, {store.SubjectRules, store.SubjectMembers}} {
		changed, stop := b.s.Follow(subjects...)
		await(t, changed)
		user := fmt.Sprint("u", len(subjects))
		b.learn(user, sec(1), "w")
		awaitVisible(t, changed, func() bool {
			list, err := b.s.MembershipsOf(ctx, user)
			return err == nil && len(list) == 1
		})
		b.override(user, "w", store.OverrideOut)
		awaitVisible(t, changed, func() bool {
			list, err := b.s.Overrides(ctx, store.OverrideOut)
			return err == nil && len(list) > 0 && list[len(list)-1].User == user
		})
		b.override(user, "w", store.NoOverride)
		stop()
	}
}

// Writers do not wait for a follower that ignores its channel.
func followUnread(t *testing.T, b *fixture) {
	changed, stop := b.s.Follow(store.SubjectMembers)
	defer stop()
	for i := range 50 {
		b.override("u", "w", store.Override(i%3))
	}
	await(t, changed)
}

func followStops(_ *testing.T, b *fixture) {
	_, stop := b.s.Follow()
	stop()
	stop()
	b.learn("u", sec(1), "w")
}

// Follow and stop are safe on a closed store.
func followClosed(t *testing.T, b *fixture) {
	_, stop := b.s.Follow()
	defer stop()
	if err := b.s.Close(); err != nil {
		t.Fatal(err)
	}
	_, stopLate := b.s.Follow()
	defer stopLate()
}

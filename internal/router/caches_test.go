package router

import (
	"testing"
	"testing/synctest"
	"time"
)

// slowErasures has one erased user, but knows her only once it is closed.
type slowErasures chan struct{}

func (e slowErasures) Known() <-chan struct{} { return e }

func (e slowErasures) Erased(user []byte, _ int64) bool {
	select {
	case <-e:
		return string(user) == "erased"
	default:
		return false
	}
}

// Routes and triggers begin when the router is ready. They would otherwise pass on an erased user's messages.
func TestReadyRouterKnowsTheErasedUsers(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		erasures := make(slowErasures)
		time.AfterFunc(hangGuard/2, func() { close(erasures) })
		w := setup(t, func(o *Options) { o.Erasures = erasures })
		if !w.r.Workspaces().ErasedSince("erased", time.Now()) {
			t.Error("the router is ready, but does not know the erased user")
		}
	})
}

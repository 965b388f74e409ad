package router

import (
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

// holdNextCommit makes the next commit of positions close held, wait for release, and fail.
func (w *world) holdNextCommit() (held <-chan struct{}, release func()) {
	waiting, released := make(chan struct{}), make(chan struct{})
	var taken atomic.Bool
	w.store.SetFault(storetest.Only("Commit", func(_ string, run func() error) error {
		if taken.Swap(true) {
			return run()
		}
		close(waiting)
		<-released
		return storetest.ErrFault
	}))
	return waiting, func() { close(released) }
}

// committed returns the stored position of an address; nil if there is none.
func (w *world) committed(address string) *store.Position {
	w.t.Helper()
	list, err := w.store.PositionsOf(w.t.Context(), address)
	if err != nil {
		w.t.Fatal(err)
	}
	for _, p := range list {
		if p.Address == address {
			return &p
		}
	}
	return nil
}

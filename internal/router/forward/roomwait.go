package forward

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// RoomWait describes a route that waits for room in the storage quota of a workspace.
type RoomWait struct {
	Route, Workspace string
	// OldestMS is when its oldest waiting message was sent.
	OldestMS int64
}

// roomWaits has the waits of a forwarder's readers. It is safe for concurrent use.
type roomWaits struct {
	mu       sync.Mutex
	byReader map[*reader][]RoomWait
	warnings loglimit.Limiter
}

// note replaces the waits of a reader with those that the errors of its last batch show.
func (w *roomWaits) note(r *reader, list []match, errs []*wireerr.Error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.byReader == nil {
		w.byReader = map[*reader][]RoomWait{}
	}
	delete(w.byReader, r)
	for i, err := range errs {
		shortage := quota.ShortageOf(err)
		if shortage == nil {
			continue
		}
		route := r.f.o.Routes[list[i].route].Name
		w.byReader[r] = append(w.byReader[r], RoomWait{route, shortage.Workspace, list[i].view.TimestampMS})
		if _, due := w.warnings.Allow(loglimit.Rate{Every: time.Minute}, time.Now(), route); due {
			r.f.o.Logger.Warn("a route waits for room in the storage quota", "route", route, "workspace", shortage.Workspace)
		}
	}
}

// HasRoutes reports whether this gateway's configuration has a route.
func (f *Forwarder) HasRoutes() bool { return len(f.o.Routes) > 0 }

// RoomWaits returns the routes that wait for room, by name. Only the gateway that forwards has any.
func (f *Forwarder) RoomWaits() []RoomWait {
	f.waits.mu.Lock()
	defer f.waits.mu.Unlock()
	all := slices.Concat(slices.Collect(maps.Values(f.waits.byReader))...)
	slices.SortFunc(all, func(a, b RoomWait) int {
		return cmp.Or(cmp.Compare(a.Route, b.Route), cmp.Compare(a.OldestMS, b.OldestMS))
	})
	return slices.CompactFunc(all, func(a, b RoomWait) bool { return a.Route == b.Route })
}

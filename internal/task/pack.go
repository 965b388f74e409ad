package task

import (
	"context"
	"slices"
	"sync"
	"time"
)

const (
	// packEvery is the interval of packing. A turn waits for one to two of them, so that its last writes and
	// its readers are done.
	packEvery = 5 * time.Second
	// packPage is the number of calls in one request to the store.
	packPage = 500
	// maxUnpacked bounds the calls that wait. Further ones are left to packMissed.
	maxUnpacked = 100_000
	// missedAfter is the interval of packMissed, and the age of the output that it takes.
	missedAfter = time.Minute
)

// unpacked holds the tasks that have ended or asked a question at this gateway.
type unpacked struct {
	mu     sync.Mutex
	recent []string
	due    []string // only packOutput uses it
	cursor string   // only packMissed uses it
}

func (u *unpacked) add(id string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if len(u.recent) < maxUnpacked {
		u.recent = append(u.recent, id)
	}
}

func (s *Service) packOutput(ctx context.Context) error {
	u := &s.ended.unpacked
	for page := range slices.Chunk(u.due, packPage) {
		if err := s.o.Store.PackOutput(ctx, page); err != nil {
			return err // the next run repeats the page
		}
		u.due = u.due[len(page):]
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	u.due, u.recent = u.recent, nil
	return nil
}

// packMissed packs the output of ended calls that is still stored unpacked, for example because its gateway has
// stopped. Each run searches the next part of the store.
func (s *Service) packMissed(ctx context.Context) error {
	u := &s.ended.unpacked
	for range maxPages {
		ids, next, err := s.o.Store.UnpackedTasks(ctx, u.cursor, s.o.Now().Add(-missedAfter))
		if err != nil {
			return err
		}
		u.cursor = next
		if err := s.o.Store.PackOutput(ctx, ids); err != nil || next == "" {
			return err
		}
	}
	return nil
}

// maxPages bounds the pages that one run of packMissed reads.
const maxPages = 20

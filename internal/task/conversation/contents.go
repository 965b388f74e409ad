package conversation

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

// readAhead bounds the stored size of the calls that one request holds at once.
const readAhead = 2 * maxPageBytes

// contents reads the requests and events of a list of calls, many at a time.
type contents struct {
	s    *Service
	read map[string]store.CallContent
	// forWorker shortens a call that does not fit. A caller can attach to read the rest, but a worker cannot.
	forWorker bool
}

// first returns the content of the first of some calls, which are ordered newest first. It reads the others ahead.
func (c *contents) first(ctx context.Context, calls []store.Task) (content store.CallContent, err error) {
	id := calls[0].ID
	if _, ok := c.read[id]; !ok {
		ids := make([]string, len(calls))
		for i := range calls {
			ids[i] = calls[i].ID
		}
		if c.read, err = c.s.o.Store.CallContents(ctx, ids, readAhead); err != nil {
			return content, err
		}
	}
	if content, ok := c.read[id]; ok {
		return content, nil
	}
	// The call is too large to hold at once, or has been removed.
	payload, err := c.s.o.Store.TaskPayload(ctx, id)
	return store.CallContent{Payload: payload, Events: c.s.o.Events.Source(ctx, id)}, err
}

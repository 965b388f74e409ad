package client

import (
	"context"

	"google.golang.org/protobuf/proto"
)

const (
	// A request takes one unit of the room, and another for each unitBytes of its size. So the room leaves a quarter
	// of the gateway's bounds, 128 queued requests with 4 MiB, to the session's other requests.
	roomUnits = 96
	unitBytes = 32 << 10
)

// unitsOf returns the share of a request in the room. A request that is too large for the room gets all of it.
func unitsOf(request proto.Message) int {
	return min(1+proto.Size(request)/unitBytes, roomUnits)
}

// requestRoom admits only as many requests about keys, checkpoints, grants and tasks as the gateway queues. Further
// ones block, in the order of their arrival. It is safe for concurrent use.
type requestRoom struct {
	head chan struct{} // capacity 1; only its holder adds units, so that two requests never wait for each other's units
	used chan struct{} // an element for each unit
}

func newRequestRoom() requestRoom {
	return requestRoom{head: make(chan struct{}, 1), used: make(chan struct{}, roomUnits)}
}

// enter waits for units, and returns how many it has taken for leave. These are fewer only if ctx has ended.
func (r requestRoom) enter(ctx context.Context, units int) (taken int) {
	if units == 0 {
		return 0
	}
	select {
	case r.head <- struct{}{}:
		defer func() { <-r.head }()
	case <-ctx.Done():
		return 0
	}
	for ; taken < units; taken++ {
		select {
		case r.used <- struct{}{}:
		case <-ctx.Done():
			return taken
		}
	}
	return taken
}

func (r requestRoom) leave(taken int) {
	for range taken {
		<-r.used
	}
}

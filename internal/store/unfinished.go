package store

import (
	"context"
)

// Outstanding is what keeps messages unfinished beside the segments, as of one moment.
type Outstanding struct {
	// Retries has the positions of each address's retries, without the rows that mark a message as done.
	Retries map[string][]int64
	// Pools are those that have members, with only Address and Members.
	Pools []PoolState
}

// Unfinished finds the messages that a consumer still waits for.
type Unfinished interface {
	// SegmentsIn returns about limit segments and listings of a partition that overlap a range. They are ordered by
	// First and Address, and follow after. It omits the events that no engine has ever read (see [Sessions.KeepUnread]),
	// and the second list of events for the engine of all workspaces.
	SegmentsIn(ctx context.Context, partition int, r Range, after Segment, limit int) ([]Segment, error)
	// SegmentsOf returns the first limit segments and listings of an address that may overlap a range, ordered by Last.
	SegmentsOf(ctx context.Context, address string, r Range, limit int) ([]Segment, error)
	// SetSizes replaces the Sizes of segments and listings. It skips those that are being deleted. It may return [ErrOtherLog].
	SetSizes(ctx context.Context, log LogRef, list []Segment) error
	// Consumed returns the consumed position of each address or forwarder of a partition that has one. For an event
	// address, that is the higher one of the two kinds of engine.
	Consumed(ctx context.Context, partition int, addresses []string) (map[string]int64, error)
	// Outstanding returns a page of whole addresses between first and last. next is the first address of the next
	// page, or empty.
	Outstanding(ctx context.Context, first, last string) (page Outstanding, next string, err error)
	// Ranges returns the replayed ranges by address. It omits the same events as SegmentsIn.
	Ranges(ctx context.Context) (map[string]Range, error)
}

// Forwarder is a route or a trigger in one partition.
type Forwarder struct {
	// Key is the address of its listings and copies.
	Key       string
	Partition int
	// Identity and PositionKey name its committed position.
	Identity, PositionKey string
	// Definition identifies the filter that has made its listings.
	Definition string
	// ListedUpTo is the end of its last listing, or -1. SeenMS is when a gateway last announced it. The store sets both.
	ListedUpTo, SeenMS int64
}

// Listings stores the results of scans of the log, for the backlogs that the index does not list: replayed
// ranges, and the matches of lagging forwarders. A listing is a [Segment] whose First and Last bound the scan.
// Its messages outside these bounds do not count.
type Listings interface {
	// AddListing stores a listing. One without messages extends the listing before it. It returns [ErrMarkMoved]
	// if the listing overlaps another one, and may return [ErrOtherLog].
	AddListing(ctx context.Context, log LogRef, s Segment) error
	// Unlisted returns the parts of a range that no listing of an address covers, in order.
	Unlisted(ctx context.Context, address string, r Range) ([]Range, error)

	// AnnounceForwarders records that a gateway's configuration has some forwarders. It changes no definition.
	AnnounceForwarders(ctx context.Context, list []Forwarder) error
	// Forwarders returns all forwarders.
	Forwarders(ctx context.Context) ([]Forwarder, error)
	// DefineForwarder stores a definition, and cuts the forwarder's listings off before a position.
	DefineForwarder(ctx context.Context, f Forwarder, from int64) error
	// RenameForwarder moves listings and copies to another key. It may be repeated.
	RenameForwarder(ctx context.Context, from, to string) error
	// RemoveForwarder deletes a forwarder with its listings and copies.
	RemoveForwarder(ctx context.Context, key string) error
}

package inspect

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// maxFound bounds the results for one message id, which many senders may use.
	maxFound = 100
	// idSlack is how far a message's timestamp may be from the time in its generated id.
	idSlack = 30 * time.Second
)

// Found is a message that a search by id has found.
type Found struct {
	MessageID, Source, Topic, Workspace string
	Position                            uint64
	// Key is [envelope.View.Key].
	Subject, Key string
	// TimestampMS is when it was accepted, and ExpiresAtMS when it expires; 0 means never.
	TimestampMS, ExpiresAtMS int64
	// Origin and Seq identify it among gateways.
	Origin, Seq uint64
	// Obsolete reports that it is no longer delivered: its workspace was deleted, or its receiver was
	// removed from that.
	Obsolete bool
	// Withheld reports that it is not delivered until its receiver is a member again.
	Withheld bool `json:"-"`
	// NoConsumers reports that its pool did not keep it.
	NoConsumers bool
	// UnreadableType reports a hook's event that has no type, and whose body is not valid JSON.
	UnreadableType bool `json:",omitempty"`
}

// FindRecent searches the cached entries of every partition for a message id. Searches run one at a
// time, because any client may start one.
func (x *Inspector) FindRecent(id string) (list []Found) {
	x.finding.Lock()
	defer x.finding.Unlock()
	for _, p := range x.o.Partitions {
		for _, e := range p.Log.Recent(math.MaxInt) {
			if len(list) >= maxFound {
				return list
			}
			if !bytes.Contains(e.Data, []byte(id)) { // faster than parsing the envelopes
				continue
			}
			history.ScanEntry(e, 0, func(v *envelope.View, position int64) bool {
				list = x.appendMatch(list, id, p, v, position)
				return true
			})
		}
	}
	return list
}

// FindStored searches the log for a message id, from a time on if that is not zero. complete is false
// if a scan ended early, or if the index lacks the ids of a part and no time limits the scan of that.
func (x *Inspector) FindStored(ctx context.Context, id string, since time.Time) (list []Found, complete bool, err error) {
	searches := make([]search, len(x.o.Partitions))
	var all sync.WaitGroup
	for i, p := range x.o.Partitions { // the log limits how many scans run at once
		searches[i] = search{x: x, p: p, id: id, since: since}
		all.Go(func() { searches[i].run(ctx) })
	}
	all.Wait()
	complete = true
	for _, s := range searches {
		if s.err != nil && !errors.Is(s.err, history.ErrIdle) {
			return nil, false, s.err
		}
		list, complete = append(list, s.found...), complete && s.complete
	}
	return list[:min(len(list), maxFound)], complete, nil
}

// Scan is [history.Log.Scan] of the partition that has an address.
func (x *Inspector) Scan(ctx context.Context, topic string, from int64, visit history.Visitor) (complete bool, err error) {
	return x.partitionOf(topic).Log.Scan(ctx, from, visit)
}

// search looks for a message id in one partition.
type search struct {
	x     *Inspector
	p     *Partition
	id    string
	since time.Time

	found    []Found
	complete bool
	err      error
}

func (s *search) run(ctx context.Context) {
	ranges, err := s.p.Index.FindID(ctx, s.id, s.since)
	if err != nil { // the log can answer without the store
		ranges = []store.IDRange{{Last: math.MaxInt64, Unknown: true}}
	}
	s.complete = true
	for _, r := range ranges {
		if s.err == nil && len(s.found) < maxFound {
			var complete bool
			complete, s.err = s.scan(ctx, r)
			s.complete = s.complete && complete
		}
	}
	if s.p.Keeper != nil && s.err == nil && s.addCopies(ctx) != nil {
		s.complete = false
	}
}

// addCopies adds the messages that exist only as copies. The index forgets their ids when the log removes them.
func (s *search) addCopies(ctx context.Context) error {
	positions, err := s.p.Keeper.Find(ctx, s.id, maxFound)
	for _, position := range positions {
		if slices.ContainsFunc(s.found, func(f Found) bool { return f.Position == uint64(position) }) {
			continue
		}
		v, err := s.p.Log.Fetch(uint64(position))
		if err != nil && !errors.Is(err, history.ErrGone) {
			return err
		}
		if err == nil && v.TimestampMS >= s.since.UnixMilli() {
			s.found = s.x.appendMatch(s.found, s.id, s.p, &v, position)
		}
	}
	return err
}

// scan reads a range. A range with unknown ids may be the whole log, so scan reads that only from
// the search's time on, or around the time in a generated id.
func (s *search) scan(ctx context.Context, r store.IDRange) (complete bool, err error) {
	since, until := s.since, int64(math.MaxInt64)
	visit := func(v *envelope.View, position int64) bool {
		if position >= r.First && position <= r.Last {
			s.found = s.x.appendMatch(s.found, s.id, s.p, v, position)
		}
		return len(s.found) < maxFound && position < r.Last && v.TimestampMS <= until
	}
	if !r.Unknown {
		return s.p.Log.Scan(ctx, r.First, visit)
	}
	if since.IsZero() {
		at, ok := generatedAt(s.id)
		if !ok {
			return false, nil
		}
		since, until = at.Add(-idSlack), at.Add(2*idSlack).UnixMilli()
	}
	return s.p.Log.ScanSince(ctx, since, visit)
}

func (x *Inspector) appendMatch(list []Found, id string, p *Partition, v *envelope.View, position int64) []Found {
	if string(v.MessageID) != id || p.duplicate(position) {
		return list
	}
	obsolete := x.o.Workspaces.Obsolete(string(v.Topic))
	return append(list, Found{
		MessageID: id, Source: string(v.Source), Topic: string(v.Topic), Workspace: string(v.Workspace), Position: uint64(position),
		Subject: string(v.Subject), Key: v.Key(), NoConsumers: v.NoConsumers, Withheld: x.o.Workspaces.Members().Withholds(v),
		TimestampMS: v.TimestampMS, ExpiresAtMS: v.ExpiresAtMS, Origin: v.Origin, Seq: v.Seq, Obsolete: obsolete != nil && obsolete(v),
		UnreadableType: string(v.Source) == topology.HookSource+string(v.Subject) && !json.Valid(v.Payload),
	})
}

// generatedAt returns the time in a message id that a gateway generated.
func generatedAt(id string) (time.Time, bool) {
	u, err := uuid.Parse(id)
	if err != nil || u.Version() != 7 {
		return time.Time{}, false
	}
	return time.Unix(u.Time().UnixTime()), true
}

package inspect

import (
	"bytes"
	"context"
	"errors"
	"math"
	"sync"
	"time"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/router/history"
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
	// TimestampMS is when it was accepted, and ExpiresAtMS when it expires; 0 means never.
	TimestampMS, ExpiresAtMS int64
	// Origin and Seq identify it among gateways.
	Origin, Seq uint64
	// Obsolete reports that it is no longer delivered: its workspace was deleted, or its receiver was
	// removed from that.
	Obsolete bool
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

// FindStored searches the log for a message id, from a time on. Without a time, it searches around
// the time in a generated id. complete is false if there is neither, or if a scan ended early.
func (x *Inspector) FindStored(ctx context.Context, id string, since time.Time) (list []Found, complete bool, err error) {
	until := int64(0)
	if since.IsZero() {
		at, ok := generatedAt(id)
		if !ok {
			return nil, false, nil
		}
		since, until = at.Add(-idSlack), at.Add(2*idSlack).UnixMilli()
	}
	scans := make([]struct {
		list     []Found
		complete bool
		err      error
	}, len(x.o.Partitions))
	var all sync.WaitGroup
	for i, p := range x.o.Partitions { // the log limits how many scans run at once
		s := &scans[i]
		all.Go(func() {
			s.complete, s.err = p.Log.ScanSince(ctx, since, func(v *envelope.View, position int64) bool {
				s.list = x.appendMatch(s.list, id, p, v, position)
				return len(s.list) < maxFound && (until == 0 || v.TimestampMS <= until)
			})
		})
	}
	all.Wait()
	complete = true
	for _, s := range scans {
		if s.err != nil && !errors.Is(s.err, history.ErrIdle) {
			return nil, false, s.err
		}
		list, complete = append(list, s.list...), complete && s.complete
	}
	return list[:min(len(list), maxFound)], complete, nil
}

func (x *Inspector) appendMatch(list []Found, id string, p *Partition, v *envelope.View, position int64) []Found {
	if string(v.MessageID) != id || p.duplicate(position) {
		return list
	}
	obsolete := x.o.Workspaces.Obsolete(string(v.Topic))
	return append(list, Found{
		MessageID: id, Source: string(v.Source), Topic: string(v.Topic), Workspace: string(v.Workspace), Position: uint64(position),
		TimestampMS: v.TimestampMS, ExpiresAtMS: v.ExpiresAtMS, Origin: v.Origin, Seq: v.Seq, Obsolete: obsolete != nil && obsolete(v),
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

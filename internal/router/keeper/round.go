package keeper

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// writeCopies and writeBytes bound one transaction, apart from its last copy.
const writeCopies, writeBytes = 500, 1 << 20

// round copies the unfinished messages of a part of the log. It is idempotent.
type round struct {
	p   *Partition
	at  moment
	log store.LogRef
	// room is what each workspace may still add to its copies. Without a quota, all share the empty name.
	room    map[string]int64
	refused int

	unwritten      []store.Copy
	unwrittenBytes int
}

// copyUpTo runs a round. It copies the lists that begin at or before a position, and the retries and claims up to it.
// complete is false if a replayed range still lacks its listing, whose messages the round has therefore missed.
func (p *Partition) copyUpTo(ctx context.Context, generation, last int64) (complete bool, err error) {
	_, err = p.Log.FindFirst(ctx)
	if err != nil {
		return false, err
	}
	// If this fails, the round still copies all other messages.
	complete, listErr := p.awaitReplays(ctx, time.Now().Add(replayWait))
	r := &round{p: p, at: p.now(), log: store.LogRef{Partition: p.id, Generation: generation}, room: map[string]int64{}}
	due := store.Range{First: r.at.first, Last: last}
	err = p.eachGroup(ctx, due, func(group []*list) error { return r.copyLists(ctx, group) })
	if err == nil {
		err = r.copyOutstanding(ctx, due) // last (rule U3)
	}
	if r.refused > 0 {
		if _, due := p.k.warnings.Allow(loglimit.Rate{Every: time.Minute}, r.p.k.o.Now(), "refused"); due {
			p.k.o.Logger.Warn("the copies of unread messages have reached their limit, so retention will remove the others",
				"partition", p.id, "messages", r.refused, "setting", "limits.stored_bytes_per_workspace")
		}
	}
	return complete, errors.Join(listErr, err)
}

// copyLists copies the unfinished messages of some lists. If a list has a message's size, the round decides whether
// there is room before it reads the log.
func (r *round) copyLists(ctx context.Context, group []*list) error {
	var needs []need
	for _, l := range group {
		for m := range l.each {
			if m.Copied || m.Position < r.at.first || !r.at.waits(l.consumer, m) {
				continue
			}
			if m.Bytes > 0 {
				admitted, err := r.admit(ctx, l.consumer, m)
				if err != nil {
					return err
				}
				if !admitted {
					continue
				}
			}
			needs = append(needs, need{l, m})
		}
	}
	err := r.copy(ctx, needs)
	if err != nil {
		return err
	}
	return r.p.storeSizes(ctx, r.log, group) // after the copies (rule U2)
}

func (r *round) copyOutstanding(ctx context.Context, due store.Range) error {
	all, err := r.p.uncopiedOutstanding(ctx, due)
	if err != nil {
		return err
	}
	for page := range slices.Chunk(all, segmentPage) {
		needs := make([]need, len(page))
		for i, o := range page {
			needs[i] = need{&list{consumer: o.consumer}, &backlog.Sized{Message: backlog.Message{Position: o.position}}}
		}
		err := r.copy(ctx, needs)
		if err != nil {
			return err
		}
	}
	return nil
}

// copy reads messages from the log, and stores their copies. The caller has admitted those whose size it knew, and copy
// admits the others once it has measured them.
func (r *round) copy(ctx context.Context, needs []need) error {
	err := r.p.read(ctx, needs, func(n need, v *envelope.View) error {
		if n.message.Bytes == 0 {
			n.measure(v)
			admitted, err := r.admit(ctx, n.list.consumer, n.message)
			if err != nil || !admitted {
				return err
			}
		}
		n.message.Copied, n.list.changed = true, true
		r.unwritten = append(r.unwritten, r.copyOf(n, v))
		r.unwrittenBytes += n.message.Bytes
		if len(r.unwritten) < writeCopies && r.unwrittenBytes < writeBytes {
			return nil
		}
		return r.write(ctx)
	})
	if err != nil {
		return err
	}
	return r.write(ctx)
}

// write stores a page of copies. Each page shows the embedded log that the copier is worth waiting for.
func (r *round) write(ctx context.Context) error {
	page := r.unwritten
	if len(page) == 0 {
		return nil
	}
	r.unwritten, r.unwrittenBytes = nil, 0
	err := r.p.k.o.Store.AddCopies(ctx, r.log, page)
	if err == nil {
		r.p.progressAt.Store(r.p.Index.Grown())
	}
	return err
}

// copyOf returns a message's copy. That of an erased user's message has no content, and only keeps its reader from
// reporting a gap.
func (r *round) copyOf(n need, v *envelope.View) store.Copy {
	c := store.Copy{
		Address: string(v.Topic), Position: n.message.Position, Workspace: n.message.Workspace,
		MessageID: string(v.MessageID), SentMS: v.TimestampMS, ExpiresMS: v.ExpiresAtMS,
	}
	if n.list.forwards {
		c.Address = n.list.key
	}
	if !r.p.k.o.Workspaces.Erased(v) {
		c.Sender, c.Receiver, c.Envelope = userOf(v.Source), userOf(v.Topic), bytes.Clone(v.Raw())
	}
	return c
}

// userOf returns the user of a window's address, or "".
func userOf(name []byte) string {
	rest, isWindow := bytes.CutPrefix(name, []byte("us::"))
	if !isWindow {
		return ""
	}
	user, _, _ := bytes.Cut(rest, []byte("::"))
	return string(user)
}

// admit reserves the room for a copy, and reports whether the message gets one.
func (r *round) admit(ctx context.Context, c *consumer, m *backlog.Sized) (bool, error) {
	k := r.p.k
	// Most closed windows never return. Without an age limit, their copies would stay for ever.
	if r.at.aged(&m.Message) || k.o.MaxAge == 0 && k.isClosedWindow(c) {
		return false, nil
	}
	account := m.Workspace
	if k.o.Quota <= 0 {
		account = ""
	}
	if _, known := r.room[account]; !known {
		room, err := k.roomOf(ctx, account)
		if err != nil {
			return false, err
		}
		r.room[account] = room
	}
	r.room[account] -= int64(m.Bytes)
	if r.room[account] < 0 {
		r.refused++
	}
	return r.room[account] >= 0, nil
}

func (k *Keeper) isClosedWindow(c *consumer) bool { return c.user != "" && !k.o.Online(c.key) }

// roomOf returns the bytes that a workspace may add to its copies. The quota normally stops a workspace's senders long
// before this limit. The limit is still needed, because the quota does not count the copies during a [Fallback], and
// never rejects a replay.
func (k *Keeper) roomOf(ctx context.Context, account string) (int64, error) {
	if k.o.Quota <= 0 {
		used, err := k.o.Store.CopyBytes(ctx)
		return k.o.MaxBytes - used, err
	}
	limit := k.o.MaxBytes
	if account != "" {
		forwarders, err := k.o.Store.Forwarders(ctx)
		if err != nil {
			return 0, err
		}
		limit += k.o.Quota * int64(2+len(forwarders)) // each forwarder has its own copy of a message
	}
	used, err := k.o.Store.CopyBytesOf(ctx, account)
	return limit - used, err
}

package agent

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// A repeat can be thousands of messages behind its request, but each commit would write all keys of the record again.
// So before a full record drops a key that is still needed, the agent copies all its saved replies to a further stored
// key, a batch. It keeps an index of its batches in memory, so a new request costs no read.
//
// The batches are in the record's scope, which an export, an erasure and a purge cover. The record does not name them,
// because an SDK that does not know them would drop that member.

// repeatWindow is how long after a request's handling its repeat can be stored, however long that then waits.
const repeatWindow = 10 * time.Minute

// archive is the index of an agent's batches.
type archive struct {
	batches []*batch // oldest first
	byKey   map[string]*batch
}

type batch struct {
	name   string
	newest int64 // the time of its last reply
	keys   []string
}

func (a *archive) add(name string, replies []savedReply) {
	b := &batch{name: name, newest: replies[len(replies)-1].At}
	for _, saved := range replies {
		key := string(saved.Key)
		b.keys, a.byKey[key] = append(b.keys, key), b
	}
	a.batches = append(a.batches, b)
}

func (a *archive) removeOldest() {
	for _, key := range a.batches[0].keys {
		if a.byKey[key] == a.batches[0] {
			delete(a.byKey, key)
		}
	}
	a.batches = slices.Delete(a.batches, 0, 1)
}

// batchPrefix begins the names of an agent's batches. It has a digest, because one address can begin with another.
func batchPrefix(address string) string {
	sum := sha256.Sum256([]byte(address))
	return fmt.Sprintf("aether.replies/%x/", sum[:replyKeySize])
}

// isNeeded reports whether a message is promised to find a key, given when the key was saved and the message was stored.
func isNeeded(savedAt int64, stored time.Time) bool {
	return stored.Sub(time.UnixMilli(savedAt)) <= repeatWindow
}

// overflows reports whether the record's next key displaces one that is needed. Otherwise no batch is needed either.
func (r *record) overflows(stored time.Time) bool {
	return len(r.Replies) >= maxReplies && isNeeded(r.Replies[0].At, stored)
}

// savedReplyTo returns the reply to an earlier request with the same key. If there is none, it makes room for the key.
func (cm *committer) savedReplyTo(ctx context.Context, m *client.Message) (*savedReply, error) {
	key := replyKeyOf(m)
	if key == nil {
		return nil, nil
	}
	stored := m.Time
	if now := time.Now(); now.Before(stored) { // the keys have the times of this machine's clock
		stored = now
	}
	saved := findReply(cm.record.Replies, key)
	if saved != nil || !cm.record.overflows(stored) {
		return saved, nil
	}
	err := cm.persist(ctx, "reading the older request keys", func() (err error) {
		saved, err = cm.archivedReply(ctx, key)
		return err
	})
	if saved != nil || err != nil {
		return saved, err
	}
	return nil, cm.makeRoom(ctx, stored)
}

func (cm *committer) archivedReply(ctx context.Context, key []byte) (*savedReply, error) {
	if cm.archive == nil {
		index := &archive{byKey: map[string]*batch{}}
		for entry, err := range cm.keys.List(ctx, batchPrefix(cm.client.Address())) {
			if err != nil {
				return nil, err
			}
			replies := parts[[]savedReply](entry.Value)
			if len(replies) == 0 {
				return nil, invalid("the stored key %q, which has request keys of the state, is damaged", entry.Key)
			}
			index.add(entry.Key, replies)
		}
		cm.archive = index
	}
	b := cm.archive.byKey[string(key)]
	if b == nil {
		return nil, nil
	}
	stored, err := cm.keys.Get(ctx, b.name)
	return findReply(parts[[]savedReply](stored), key), err
}

// makeRoom lets the record drop its oldest key, for a message that was stored at that time.
func (cm *committer) makeRoom(ctx context.Context, stored time.Time) error {
	index, retrying := cm.archive, false
	return cm.persist(ctx, "storing the older request keys", func() error {
		if retrying { // the record may have been erased meanwhile
			if err := cm.load(ctx); err != nil {
				return err
			}
			if cm.archive != index {
				return errConflict
			}
		}
		retrying = true
		err := cm.rotateBatches(ctx, stored)
		if atQuota(err) { // the batches that wait for this message may be what fills the quota
			stored = time.Now()
		}
		return err
	})
}

// rotateBatches deletes a batch that is not needed, and stores one if none has the record's oldest key.
func (cm *committer) rotateBatches(ctx context.Context, stored time.Time) error {
	a, replies := cm.archive, cm.record.Replies
	if len(a.batches) > 0 && !isNeeded(a.batches[0].newest, stored) {
		if err := cm.keys.Delete(ctx, a.batches[0].name); err != nil {
			return err
		}
		a.removeOldest()
	}
	// An older batch can have the same key, if its sender has used it again after the window.
	b := a.byKey[string(replies[0].Key)]
	if b != nil && b.newest >= replies[0].At || !cm.record.overflows(stored) {
		return nil
	}
	name, err := cm.putBatch(ctx, replies)
	if err == nil {
		a.add(name, replies)
	}
	return err
}

// archiveAgain follows a write that has met a restore. The restore may have undone the batch that made room for that
// write, so it stores the replies of the replaced record again, and forgets the index.
func (cm *committer) archiveAgain(ctx context.Context, replies []savedReply) error {
	cm.archive = nil
	if len(replies) < maxReplies {
		return nil
	}
	return cm.persist(ctx, "storing the older request keys", func() error {
		_, err := cm.putBatch(ctx, replies)
		return err
	})
}

// putBatch stores a batch. The same replies get the same name.
func (cm *committer) putBatch(ctx context.Context, replies []savedReply) (name string, _ error) {
	newest := replies[len(replies)-1]
	name = fmt.Sprintf("%s%013d-%x", batchPrefix(cm.client.Address()), newest.At, newest.Key)
	return name, cm.keys.Put(ctx, name, assemble(replies), replyLifetime)
}

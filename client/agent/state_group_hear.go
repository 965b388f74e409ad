package agent

import (
	"context"
	"strings"
	"sync"

	"github.com/aether-gateway/gateway/client"
)

// endsAtOnce bounds the writes of ends in flight, which the gateway commits together.
const endsAtOnce = 32

// groupEndOf reports whether a message is the gateway's about a task of a group. No other client can send as the agent.
func groupEndOf(m *client.Message) (_ position, ok bool) {
	if !strings.HasPrefix(m.Subject, "task.") || m.Source != m.Client().Address() {
		return position{}, false
	}
	return parsePosition(parts[endNotice](m.Payload).Key, taskKeyPrefix)
}

// handleEnd ignores a repeated end, and one of a group that is no longer open.
func (cm *committer) handleEnd(ctx context.Context, m *client.Message, p position) error {
	defer count(&cm.quota.resumable)()
	return cm.transactAndJoin(ctx, nil, m.Time, func() error {
		if !cm.awaitsEnd(p) {
			return nil
		}
		t := cm.tallies[p.group]
		if t.storedEarly[p.index] {
			t.hear(p.index, nil)
			return nil
		}
		defer cm.storeFollowingEnds(ctx, m, p)()
		return cm.persist(ctx, "storing the end of a task", func() error {
			err := cm.storeEnd(ctx, p, m.Payload)
			if atQuota(err) { // the earlier ends may be what fills it, and only the join deletes them
				t.hear(p.index, m.Payload)
				return nil
			}
			return err
		})
	})
}

func (cm *committer) awaitsEnd(p position) bool {
	return cm.record.has(p) && !cm.tallies[p.group].hasHeard(p.index)
}

func (cm *committer) storeEnd(ctx context.Context, p position, notice []byte) error {
	err := cm.keys.Put(ctx, p.endKey(), notice, 0)
	if err == nil {
		cm.tallies[p.group].hear(p.index, nil)
	}
	return err
}

// storeFollowingEnds begins to write the ends that wait directly behind the end of a task, so that they share its commit.
// It passes no other message, which a join could otherwise overtake after a crash. A failed write is left to the turn
// of its message.
func (cm *committer) storeFollowingEnds(ctx context.Context, m *client.Message, first position) (wait func()) {
	var writes sync.WaitGroup
	begun, stored := map[position]bool{first: true}, make(chan position, endsAtOnce)
	for _, following := range m.Following(endsAtOnce - 1) {
		p, isEnd := groupEndOf(following)
		if !isEnd {
			break
		}
		if begun[p] || !cm.awaitsEnd(p) || cm.tallies[p.group].storedEarly[p.index] {
			continue
		}
		begun[p] = true
		writes.Go(func() {
			if cm.keys.Put(ctx, p.endKey(), following.Payload, 0) == nil {
				stored <- p
			}
		})
	}
	return func() {
		writes.Wait()
		close(stored)
		for p := range stored {
			cm.tallies[p.group].storedEarly[p.index] = true
		}
	}
}

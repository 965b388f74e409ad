package agent

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/internal/taskkey"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

// Each handler of a State runs in these steps, under the committer's lock:
//
//  1. Read the record if the session is new, and send what remains of its outbox.
//  2. Run the handler on a draft, unless the record has the message's digest.
//  3. Create a task for the earliest timer, if the record's task is too late for it.
//  4. Commit the draft with one compare-and-swap.
//  5. Send the outbox. Only then is the message acknowledged, or the timer's task completed.
//
// A crash before step 4 leaves at most a surplus task. After a later crash, the open message or task launches the
// agent again, and step 1 finishes the work. The compare-and-swap stops a process that has been superseded.

// stateKey is the stored key. In a user's scope, a slash and the agent's address follow.
const stateKey = "aether.state"

var (
	errConflict     = errors.New("another process has changed the stored state")
	errSessionEnded = errors.New("the message's session has ended, so another process may have handled it")

	retryBackoff = delay.Exponential{First: 100 * time.Millisecond, Max: 10 * time.Second, Jitter: 0.5}
)

// committer runs the handlers of one client, and commits their drafts to its record. Its fields below turn, and the
// methods that do not lock, need the lock.
type committer struct {
	client *client.Client
	config *stateConfig
	quiet  *time.Timer // fires when the outbox should be cleared
	quota  quotaWait
	// hastened has room for one signal, which says that a commit has brought the earliest timer forward.
	hastened chan struct{}
	// grown is such a signal for a commit that has taken the state's size past a multiple of growthStep.
	grown chan struct{}

	turn    chan struct{} // the lock; a wait for it can be cancelled
	session string        // in which the record was read; "" if it must be read again
	place                 // of the record, once it has been read
	history string        // of the gateway's store, in which unsent is true
	stored  []byte        // the record as the gateway has it
	record  record
	archive *archive // nil until this record has needed it
	unsent  []*outgoing
	rate    messageRate
	// openTask is the timer task that this session has created, or has found to be open.
	openTask string

	tallies map[string]*tally // of each group of the record, by its id
	// closedByCommit has the ids of the groups that the running commit removes from the record.
	closedByCommit []string
	// groupsAllowedIn is the last session whose gateway has allowed groups.
	groupsAllowedIn string
}

func newCommitter(c *client.Client, config *stateConfig) *committer {
	cm := &committer{client: c, config: config, quiet: time.NewTimer(quietSpell), turn: make(chan struct{}, 1)}
	cm.hastened, cm.grown = make(chan struct{}, 1), make(chan struct{}, 1)
	cm.quiet.Stop()
	return cm
}

// locked runs a function under the lock.
func (cm *committer) locked(ctx context.Context, run func() error) error {
	select {
	case cm.turn <- struct{}{}:
		defer func() { <-cm.turn }()
		return run()
	case <-ctx.Done():
		return ctx.Err()
	}
}

// transact runs a function on the current record, whose outbox has been sent. It starts again after a conflict.
func (cm *committer) transact(ctx context.Context, run func() error) error {
	return cm.locked(ctx, func() error {
		for {
			if err := cm.load(ctx); err != nil {
				return err
			}
			if err := cm.flush(ctx); err != nil {
				return err
			}
			if err := cm.compareGroups(ctx); err != nil {
				return err
			}
			err := run()
			if !errors.Is(err, errConflict) {
				return err
			}
		}
	})
}

// resume finishes what an earlier process has left, even if no message arrives. ctx is that of a new session.
func (cm *committer) resume(ctx context.Context) {
	hasEndedGroups := false
	err := cm.transact(ctx, func() error {
		hasEndedGroups = len(cm.endedGroups(anyTally)) > 0
		return cm.reschedule(ctx, nil)
	})
	if err == nil && hasEndedGroups {
		err = cm.resumeJoins(ctx)
	}
	if err != nil && ctx.Err() == nil && !cm.closing() {
		cm.client.Logger().Error("the agent cannot resume its stored state", "identity", cm.client.Address(), "error", err)
	}
}

// handleMessage returns the message's result.
func (cm *committer) handleMessage(ctx context.Context, m *client.Message, handler draftHandler) error {
	redeliverable := !ParseAddress(m.Topic).isBroadcast()
	var heardUntil time.Time
	if redeliverable {
		heardUntil = m.Time
		defer count(&cm.quota.resumable)()
	}
	return cm.transactAndJoin(ctx, nil, heardUntil, func() error {
		switch {
		case m.SessionEnded() && redeliverable:
			// A successor may have handled it, and so many later messages that its digest has gone.
			return client.Postpone(errSessionEnded)
		case cm.record.remembers(handled, m.Key()):
			return nil
		case cm.record.remembers(dropped, m.Key()):
			return client.Drop(errors.New("the handler has dropped this message before"))
		}
		saved, err := cm.savedReplyTo(ctx, m)
		if err != nil {
			return err
		}
		d := &draft{committer: cm, message: m, key: m.Key(), next: cm.record.successor(), trace: client.WithTraceOf(ctx)}
		handle := handler
		if saved != nil {
			handle = saved.repeat
		}
		run := taskkey.BeginAgain(ctx, m) // a conflict repeats the handler within one delivery
		defer run.End()
		err = handle(run, d)
		switch {
		case err == nil:
			return cm.finishMessage(ctx, d)
		case client.IsDrop(err) && !d.readOnly:
			if failure := cm.commitMessage(ctx, cm.record.successor(), dropped, m); failure != nil {
				return failure
			}
		}
		return err
	})
}

// finishMessage stores and sends the draft of a handler that has succeeded.
func (cm *committer) finishMessage(ctx context.Context, d *draft) error {
	if err := d.check(); err != nil {
		// An encoder's error can quote the state. tasks.hide_errors hides a DeadLetter that is wrapped.
		return fmt.Errorf("nothing is stored: %w", client.DeadLetter(err))
	}
	if d.readOnly {
		cm.unsent = d.next.Outbox
	} else if err := cm.commitMessage(ctx, d.next, handled, d.message); err != nil {
		return err
	}
	if err := cm.flush(ctx); err != nil {
		return err
	}
	if d.reply != nil && d.reply.denial != nil {
		return fmt.Errorf("the request is handled, but the reply cannot be sent: %w", client.DeadLetter(d.reply.denial))
	}
	return nil
}

func (cm *committer) commitMessage(ctx context.Context, next record, o outcome, m *client.Message) error {
	if m.ID != "" { // messages without an id cannot be told apart
		next.remember(o, m.Key(), cm.rate.digestLimit(time.Now()))
	}
	return cm.commit(ctx, next, nil)
}

// load reads the record, unless the copy in memory is current. A user's record can be erased at any time.
func (cm *committer) load(ctx context.Context) error {
	current := cm.client.Session()
	session := current.ID
	if session == cm.session && cm.user == "" {
		return nil
	}
	read := cm.read
	if session != cm.session {
		cm.session, cm.openTask, read = "", "", cm.locate
	}
	var stored []byte
	err := cm.persist(ctx, "reading the state", func() (err error) {
		stored, err = read(ctx)
		return err
	})
	if err != nil {
		return err
	}
	// A restore can keep the record, and undo the sends of its outbox.
	if !bytes.Equal(stored, cm.stored) || current.History != cm.history {
		if err := cm.adopt(stored); err != nil {
			return err
		}
		cm.session, cm.history = "", current.History
	}
	if cm.session == "" {
		if err := cm.readTallies(ctx); err != nil {
			return err
		}
	}
	cm.session = session
	return nil
}

// adopt replaces the record with one that this process has not written. If that lacks a group, for example after an
// erasure, this process may have created its tasks or stored its ends since, so it cleans up after the group.
func (cm *committer) adopt(stored []byte) error {
	r, err := parseRecord(stored)
	if err != nil {
		return err
	}
	var cleanUps []*outgoing
	for _, id := range cm.record.groupsNotIn(&r) {
		cleanUps = append(cleanUps, &outgoing{Tasks: &taskOrder{Group: id, Cancel: true}})
	}
	cm.stored, cm.record, cm.unsent, cm.archive = stored, r, slices.Concat(cleanUps, r.Outbox), nil
	cm.rate = messageRate{began: time.Now(), inherited: len(r.Digests) / digestSize}
	return nil
}

// commit stores the next record with a task for its timers. run is the timer task that makes the commit, or nil.
func (cm *committer) commit(ctx context.Context, next record, run *timerRun) error {
	cm.closedByCommit = cm.record.groupsNotIn(&next)
	defer func() { cm.closedByCommit = nil }()
	if err := cm.scheduleTask(ctx, &next, run); err != nil {
		return err
	}
	return cm.store(ctx, next, run)
}

// store stores a record whose task is scheduled, and cancels the task that is surplus afterwards.
func (cm *committer) store(ctx context.Context, next record, run *timerRun) error {
	former := cm.record.Task
	_, formerlyDue := cm.record.earliestTimer()
	mayBeStored, err := cm.swap(ctx, next)
	switch {
	case next.Task == former:
		if _, due := next.earliestTimer(); due < formerlyDue {
			notify(cm.hastened)
		}
	case !mayBeStored:
		cm.cancelTask(ctx, next.Task.ID)
	case err == nil && !run.is(former): // the running task must stay open until the outbox is sent
		cm.cancelTask(ctx, former.ID)
	}
	return err
}

// swap replaces the record. It repeats a write whose outcome is unknown, and recognises its own bytes.
func (cm *committer) swap(ctx context.Context, next record) (mayBeStored bool, _ error) {
	next.trimReplies()
	next.Version = next.neededVersion()
	value, err := json.Marshal(next)
	if err != nil {
		return false, err
	}
	err = cm.persist(ctx, "storing the state", func() error {
		swapped, found, err := cm.keys.Swap(ctx, cm.key, cm.stored, value, next.ttl())
		if err == nil && !swapped && !bytes.Equal(found, value) {
			return errConflict
		}
		mayBeStored = mayBeStored || err == nil || temporary(err) && !atQuota(err)
		return err
	})
	if err != nil {
		cm.session = ""
		return mayBeStored, err
	}
	if len(next.State)/growthStep > len(cm.record.State)/growthStep {
		notify(cm.grown)
	}
	former := cm.record
	cm.stored, cm.record, cm.unsent = value, next, next.Outbox
	cm.updateTallies(&former)
	// The write may have replaced a restored record. That restore has undone the sends of its outbox, and any later batch.
	if history := cm.client.Session().History; history != cm.history {
		cm.history, cm.unsent = history, slices.Concat(former.Outbox, next.Outbox)
		return true, cm.archiveAgain(ctx, former.Replies)
	}
	return true, nil
}

// persist waits out the temporary failures of a request, such as an outage or a full workspace. If ctx ends or the
// client closes first, its error costs the message no try.
func (cm *committer) persist(ctx context.Context, what string, request func() error) error {
	defer cm.quota.blocked.Store(false)
	for failures := 0; ; failures++ {
		err := request()
		cm.quota.blocked.Store(atQuota(err))
		if err == nil {
			return nil
		}
		err = fmt.Errorf("%s: %w", what, err)
		switch {
		case ctx.Err() != nil || hasEnded(cm.client):
			return client.Postpone(err)
		case !temporary(err):
			return err
		case atQuota(err):
			cm.releaseEnds(ctx)
		}
		cm.client.Logger().Warn("the agent waits, and retries a request", "identity", cm.client.Address(), "error", err)
		if !cm.sleep(ctx, retryBackoff.Delay(failures), nil) {
			return client.Postpone(cm.quota.giveUp(err))
		}
	}
}

// temporary reports whether the same request may succeed later.
func temporary(err error) bool {
	e, ok := errors.AsType[*client.Error](err)
	if !ok {
		return false
	}
	switch e.Code {
	case client.CodeUnknownOutcome, client.CodeNotSent, client.CodeUnavailable, client.CodePublishFailed, client.CodeInternal, client.CodeQuotaExceeded:
		return true
	}
	return e.Retryable
}

// sleep waits for d, or for a signal of wake, which may be nil. It reports false if ctx ends or the client closes first.
func (cm *committer) sleep(ctx context.Context, d time.Duration, wake <-chan struct{}) bool {
	if d <= 0 {
		return true
	}
	select {
	case <-time.After(d):
		return true
	case <-wake:
		return true
	case <-ctx.Done():
	case <-cm.client.Closing():
	}
	return false
}

func (cm *committer) closing() bool { return isClosed(cm.client.Closing()) }

// hasEnded reports whether a client has ended. Its requests then fail with the cause of that end, whatever its code.
func hasEnded(c *client.Client) bool { return c.Err() != nil || isClosed(c.Done()) }

func isClosed(signal <-chan struct{}) bool {
	select {
	case <-signal:
		return true
	default:
		return false
	}
}

// notify does nothing if a signal is already waiting.
func notify(signal chan<- struct{}) {
	select {
	case signal <- struct{}{}:
	default:
	}
}

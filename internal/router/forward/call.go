package forward

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxCalling bounds the calls that a trigger creates at once. They share the store's commits.
const maxCalling = 64

// pending is an event of a batch.
type pending struct {
	Event
	by       *topology.Trigger // the definition that makes its call
	position int64
	invalid  *wireerr.Error // why it has no key
}

// idempotencyKey returns that of an event's call, from the event's [envelope.View.Key].
func (t *Trigger) idempotencyKey(messageKey string) string {
	sum := sha256.Sum256([]byte(messageKey))
	return fmt.Sprintf("trigger:%s:%x", t.ID(), sum[:16])
}

func (t *Trigger) pendingOf(by *topology.Trigger, v *envelope.View, position int64) pending {
	p := pending{Event: Event{View: v, IdempotencyKey: t.idempotencyKey(v.Key())}, by: by, position: position}
	var err error
	p.ContextID, err = by.Key.Of(string(v.Subject), v.Payload)
	if err != nil {
		p.invalid = wireerr.New(wireerr.InvalidArgument, "%v", err)
	}
	t.warnOfFloatKey(p.ContextID, v.MessageID)
	return p
}

// byKey groups the matches of a batch into the sequences that must keep their order. Of an event and its repeats, it keeps the first.
// A repeat with another subject follows the first, so that it finds that call and causes a warning.
func (t *Trigger) byKey(list []match) (sequences [][]pending) {
	seen, indexes := map[string]*pending{}, map[string]int{}
	definitions := t.known.Load()
	for i := range list {
		by := t.choose(definitions, &list[i].view)
		if by == nil {
			continue
		}
		p := t.pendingOf(by, &list[i].view, list[i].position)
		first := cmp.Or(seen[p.IdempotencyKey], &p)
		if first != &p && string(first.Subject) == string(p.Subject) || t.obsolete(p.View) {
			continue
		}
		seen[p.IdempotencyKey] = first
		key := cmp.Or(first.ContextID, p.IdempotencyKey)
		if _, known := indexes[key]; !known {
			indexes[key] = len(sequences)
			sequences = append(sequences, nil)
		}
		sequences[indexes[key]] = append(sequences[indexes[key]], p)
	}
	return sequences
}

// callAll makes a call or a dead letter of each event. After a failure, it waits and continues with the
// events that are left. It reports false if ctx ends or the lease is lost first.
func (t *Trigger) callAll(ctx context.Context, r *reader, list []match) bool {
	for n := 0; ; n++ {
		var err *wireerr.Error
		list, err = t.callUntilFailure(ctx, r, list)
		t.noteWait(r, err)
		if err != nil {
			t.noteError(ctx, err)
		}
		if len(list) == 0 {
			return true
		}
		if r.lease.Lost() || !delay.Sleep(ctx, backoff.Delay(n)) {
			return false
		}
	}
}

// callUntilFailure returns the events that are left, in order. It chooses their definitions each time, so that a
// faulty one delays the trigger only until it is replaced.
func (t *Trigger) callUntilFailure(ctx context.Context, r *reader, list []match) (left []match, failure *wireerr.Error) {
	if !t.known.Load().fresh() {
		if _, err := t.Record(ctx); err != nil {
			return list, wireerr.New(wireerr.Unavailable, "reading the trigger's definitions failed: %v", err)
		}
	}
	sequences := t.byKey(list)
	group, unfailed := errgroup.WithContext(ctx)
	group.SetLimit(maxCalling)
	for i := range sequences {
		group.Go(func() error {
			for ; len(sequences[i]) > 0 && unfailed.Err() == nil && !r.lease.Lost(); sequences[i] = sequences[i][1:] {
				if err := t.settle(ctx, &sequences[i][0]); err != nil {
					return err
				}
			}
			return nil
		})
	}
	failure, _ = errors.AsType[*wireerr.Error](group.Wait())
	for _, p := range slices.Concat(sequences...) {
		left = append(left, match{view: *p.View, position: p.position})
	}
	slices.SortFunc(left, func(a, b match) int { return cmp.Compare(a.position, b.position) })
	return left, failure
}

// settle makes a call of an event, or a dead letter if the fault lies in the event. Any other error would meet
// the next events too, so it only delays the trigger.
func (t *Trigger) settle(ctx context.Context, p *pending) *wireerr.Error {
	if t.obsolete(p.View) {
		return nil
	}
	_, err := t.call(ctx, p)
	switch {
	case err == nil:
		t.stats.Forwarded.Add(1)
	case liesInEvent(err):
		t.noteError(ctx, err)
		return t.deadLetter(ctx, p, err)
	}
	return err
}

func (t *Trigger) call(ctx context.Context, p *pending) (id string, rejected *wireerr.Error) {
	if err := cmp.Or(t.mayObserve(new(p.by.Sender()), p.View), p.invalid); err != nil {
		return "", err
	}
	// The store recognises a repeat only for the same principal and workspace.
	if id, err := t.findCall(ctx, p.by.From.String(), p.IdempotencyKey, p.by); id != "" || err != nil {
		return id, err
	}
	id, rejected = t.calls.Call(ctx, p.by, p.Event)
	if rejected == nil {
		t.unsavedCalls.Add(1)
	}
	return id, rejected
}

// findCall returns the id of the call that any definition has made of an event, or "". It omits the
// definitions that share their keys with one of searched.
func (t *Trigger) findCall(ctx context.Context, topic, idempotencyKey string, searched ...*topology.Trigger) (string, *wireerr.Error) {
	for _, d := range t.Definitions() {
		if !d.From.Takes(topic) || slices.ContainsFunc(searched, d.SharesKeys) {
			continue
		}
		searched = append(searched, &d.Trigger)
		if id, err := t.calls.Find(ctx, &d.Trigger, idempotencyKey); id != "" || err != nil {
			return id, err
		}
	}
	return "", nil
}

// liesInEvent reports whether an event itself is the reason why it has no call.
func liesInEvent(err *wireerr.Error) bool {
	return err.Code == wireerr.InvalidArgument || err.Code == wireerr.PayloadTooLarge || err.Code == wireerr.CallLimit
}

// deadLetter returns once the queue has an event.
func (t *Trigger) deadLetter(ctx context.Context, p *pending, cause *wireerr.Error) *wireerr.Error {
	failure := deadletter.Failure{Reason: deadletter.Trigger, Original: uint64(p.position), Attempts: 1, LastError: cause.Message, FailedBy: t.ID()}
	outcome := make(chan error, 1)
	err := t.o.Router.DeadLetters().Append(p.View, failure, func(err error) { outcome <- err })
	if err == nil {
		select {
		case err = <-outcome:
		case <-ctx.Done():
			err = ctx.Err()
		}
	}
	if err != nil {
		return wireerr.New(wireerr.Unavailable, "the dead-letter queue is unavailable")
	}
	t.stats.Rejected.Add(1)
	t.o.Router.Stats().DeadLetters.Add(1)
	return nil
}

// Replay makes the call of one of the trigger's dead letters, on any gateway, and returns its id.
func (t *Trigger) Replay(ctx context.Context, v *envelope.View) (id string, rejected *wireerr.Error) {
	unfiltered := t.Trigger // the operator has chosen the event, but the name may now be that of another workspace's trigger
	unfiltered.Filter = nil
	if why := unfiltered.WhyNot(v.Topic, v.Source, v.Subject); why != "" {
		return "", wireerr.New(wireerr.PermissionDenied, "the trigger %s has changed: %s", t.Name, why)
	}
	p := t.pendingOf(&t.Trigger, v, 0)
	return t.call(ctx, &p)
}

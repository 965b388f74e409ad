package main

import (
	"errors"
	"fmt"
	"sync"
	"time"
)

// inFlight is how many sends of a workload may be without a receipt.
const inFlight = 512

// stopwatch runs the measured part of a workload and returns its duration.
type stopwatch func(measured func() error) (time.Duration, error)

// wallClock is the plain stopwatch.
func wallClock(measured func() error) (time.Duration, error) {
	began := time.Now()
	err := measured()
	return time.Since(began), err
}

// workload is the same program for every SDK. The outcome has Messages and Took.
type workload func(t *team, timed stopwatch) (outcome, error)

// membersNamed returns n new members.
func membersNamed(prefix string, n int) []*member {
	members := make([]*member, n)
	for i := range members {
		members[i] = newMember(fmt.Sprintf("%s-%d", prefix, i))
	}
	return members
}

// betweenPair is a workload in which one agent sends messages to another. It measures from the start of
// the function that prepare returns until the last receipt and the last delivery.
func betweenPair(messages int, prepare func(t *team, sender, receiver *member) (sendAll func() error, err error)) workload {
	return func(t *team, timed stopwatch) (o outcome, err error) {
		sender, receiver := newMember("sender"), newMember("receiver")
		if err := t.join(sender, receiver); err != nil {
			return o, err
		}
		sendAll, err := prepare(t, sender, receiver)
		if err != nil {
			return o, err
		}
		o.Took, err = timed(func() error {
			if err := sendAll(); err != nil {
				return err
			}
			return t.await(receiver, uint64(messages))
		})
		o.Messages = receiver.handled.Load()
		return o, err
	}
}

// onePair streams messages from one agent to another, with inFlight sends at a time.
func onePair(messages int) workload {
	return betweenPair(messages, func(t *team, sender, receiver *member) (func() error, error) {
		return func() error {
			_, err := t.stream(sender, inFlight, func(i int) *member {
				if i == messages {
					return nil
				}
				return receiver
			})
			return err
		}, nil
	})
}

// oneAtATime sends messages from one agent to another, each after the receipt of the previous one.
func oneAtATime(messages int) workload {
	return betweenPair(messages, func(t *team, sender, receiver *member) (func() error, error) {
		send := t.speaker(sender, receiver)
		return func() error {
			for range messages {
				if err := send(); err != nil {
					return err
				}
			}
			return nil
		}, nil
	})
}

// awaitingSenders is a service with several senders on one connection, such as the handlers of a web server. Each
// sends its next message when it has the receipt of its last one. messages is a multiple of senders.
func awaitingSenders(senders, messages int) workload {
	return betweenPair(messages, func(t *team, service, receiver *member) (func() error, error) {
		var numbering sync.Mutex // the receiver checks the order, so the messages must leave in that of their numbers
		sendShare := func() error {
			var payload []byte
			for range messages / senders {
				numbering.Lock()
				payload = t.payloadFor(receiver, payload)
				wait, err := service.agent.sendAsync(t.ctx, receiver.name, payload)
				numbering.Unlock()
				if err == nil {
					err = wait()
				}
				if err != nil {
					return err
				}
			}
			return nil
		}
		return func() error {
			errs := make([]error, senders)
			var all sync.WaitGroup
			for i := range errs {
				all.Go(func() { errs[i] = sendShare() })
			}
			all.Wait()
			return errors.Join(errs...)
		}, nil
	})
}

// connectedSenders is [awaitingSenders] with a connection for each sender, as in separate processes.
func connectedSenders(senders, each int) workload {
	return func(t *team, timed stopwatch) (o outcome, err error) {
		members := membersNamed("sender", senders)
		if err := t.join(members...); err != nil {
			return o, err
		}
		shares, err := t.joinShared("receiver", senders)
		if err != nil {
			return o, err
		}
		sendShare := func(i int) error {
			var payload []byte
			for range each {
				payload = t.payloadFor(shares[i], payload)
				payload[0] = byte(i)
				if err := members[i].agent.send(t.ctx, shares[i].name, payload); err != nil {
					return err
				}
			}
			return t.await(shares[i], uint64(each))
		}
		o.Messages = uint64(senders * each)
		o.Took, err = timed(func() error {
			errs := make([]error, senders)
			var all sync.WaitGroup
			for i := range errs {
				all.Go(func() { errs[i] = sendShare(i) })
			}
			all.Wait()
			return errors.Join(errs...)
		})
		return o, err
	}
}

// dialogues lets pairs of agents take turns, all pairs at once. A turn is one
// message. Its sender awaits the receipt, and then acknowledges the message that it
// answered. turns is even. The agents are new connections, and their first sends are timed too.
func dialogues(pairs, turns int) workload {
	return func(t *team, timed stopwatch) (o outcome, err error) {
		askers, answerers := membersNamed("asker", pairs), membersNamed("answerer", pairs)
		each := uint64(turns / 2)
		openers := make([]func() error, pairs)
		var began time.Time
		o.First = make([]time.Duration, pairs)
		for i, asker := range askers {
			ask, answer := t.speaker(asker, answerers[i]), t.speaker(answerers[i], asker)
			openers[i] = ask
			answerers[i].react = func(number uint64) error {
				err := answer()
				if number == 1 {
					o.First[i] = time.Since(began)
				}
				return err
			}
			asker.react = func(number uint64) error {
				if number >= each {
					return nil
				}
				return ask()
			}
			if err := t.join(asker, answerers[i]); err != nil {
				return o, err
			}
		}
		o.Messages = uint64(pairs) * 2 * each
		o.Took, err = timed(func() error {
			began = time.Now()
			errs := make([]error, pairs)
			var all sync.WaitGroup
			for i, open := range openers {
				all.Go(func() {
					errs[i] = open()
					if errs[i] == nil {
						errs[i] = errors.Join(t.await(askers[i], each), t.await(answerers[i], each))
					}
				})
			}
			all.Wait()
			return errors.Join(errs...)
		})
		return o, err
	}
}

// speaker returns a function that takes one turn. A turn starts only when the
// agent has the receipt of its previous turn.
func (t *team) speaker(from, to *member) func() error {
	var turn sync.Mutex
	var payload []byte
	return func() error {
		turn.Lock()
		defer turn.Unlock()
		payload = t.payloadFor(to, payload)
		return from.agent.send(t.ctx, to.name, payload)
	}
}

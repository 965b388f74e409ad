package quota

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

const (
	// storeInterval is how often a meter reads the counts of all workspaces, and deadLetterInterval
	// how often it reads the new dead letters.
	storeInterval      = time.Second
	deadLetterInterval = 30 * time.Second
	// idleFactor lengthens an interval to a multiple of the last poll's duration, so that polls take
	// a small part of the store's time with any number of workspaces.
	idleFactor  = 50
	pollTimeout = 5 * time.Second
	maxInterval = time.Minute
)

// Start reads the counts and keeps them current. Without a limit it reads nothing.
func (m *Meter) Start(log LogUsage) {
	ctx, stop := context.WithCancel(context.Background())
	m.log, m.stop = log, stop
	if m.o.Limit <= 0 {
		return
	}
	_ = m.pollStore(ctx) // the next poll reports a lasting failure
	m.wg.Go(func() { m.repeat(ctx, storeInterval, m.pollStore) })
	m.wg.Go(func() { m.repeat(ctx, deadLetterInterval, m.pollDeadLetters) })
}

// Close stops the polls and waits for them.
func (m *Meter) Close() {
	m.stop()
	m.wg.Wait()
}

func (m *Meter) repeat(ctx context.Context, interval time.Duration, poll func(context.Context) error) {
	for pause, failing := interval, false; delay.Sleep(ctx, pause); {
		began := time.Now()
		err := poll(ctx)
		if pause = interval; err == nil {
			pause = min(max(interval, idleFactor*time.Since(began)), maxInterval)
		} else if !failing && ctx.Err() == nil {
			m.o.Logger.Warn("reading workspace storage usage failed; retrying", "error", err)
		}
		failing = err != nil
	}
}

// pollStore updates all accounts, and drops those without bytes or writes.
func (m *Meter) pollStore(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, pollTimeout)
	defer cancel()
	m.mu.Lock()
	m.reads++
	read := m.reads
	for _, a := range m.accounts {
		a.polling = a.settled
	}
	m.mu.Unlock()
	all, err := m.o.Store.AllUsage(ctx)
	if err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	for workspace := range all {
		m.account(workspace)
	}
	for workspace, a := range m.accounts {
		a.update(read, all[workspace].Total(), a.polling)
		if a.stored == 0 && a.unseen() == 0 && a.waiters == 0 {
			delete(m.accounts, workspace)
		}
	}
	m.polled = read
	return nil
}

func (m *Meter) pollDeadLetters(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, pollTimeout)
	defer cancel()
	bytes, err := m.log.DeadLetterBytes(ctx)
	if err == nil {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.deadLetters = bytes
	}
	return err
}

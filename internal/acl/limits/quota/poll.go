package quota

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
)

const (
	// storeInterval is how often a meter reads the counts of all workspaces.
	storeInterval = time.Second
	// idleFactor lengthens an interval to a multiple of the last poll's duration, so that polls take
	// a small part of the store's time with any number of workspaces.
	idleFactor  = 50
	pollTimeout = 5 * time.Second
	maxInterval = time.Minute
)

// Start reads the counts, and returns the jobs that keep them current. Without a limit it reads
// nothing.
func (m *Meter) Start(log LogUsage) []maintenance.Job {
	m.log = log
	if m.o.Limit <= 0 {
		return nil
	}
	_ = m.pollStore(context.Background()) // the next poll reports a lasting failure
	return []maintenance.Job{{Name: "read the storage usage", Every: storeInterval, Run: paced(m.pollStore)}}
}

// paced skips the polls that are due within idleFactor times the duration of the last good one.
func paced(poll func(context.Context) error) func(context.Context) error {
	var next time.Time
	return func(ctx context.Context) error {
		began := time.Now()
		if began.Before(next) {
			return nil
		}
		err := poll(ctx)
		if err == nil {
			next = began.Add(min(idleFactor*time.Since(began), maxInterval))
		}
		return err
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

package task

import (
	"context"
	"math"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/task/cascade"
	"github.com/aether-gateway/gateway/internal/task/roomwait"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// repairEvery is the interval of the jobs that make up for lost notices and dead gateways.
const repairEvery = 3 * time.Second

// jobs returns the periodic work of the service.
func (s *Service) jobs() []maintenance.Job {
	jobs := []maintenance.Job{
		{Name: "store task heartbeats", Every: time.Second, Run: s.flush},
		{Name: "announce the calls that wait for room", Every: roomwait.AnnounceEvery, Run: s.RoomWaits.Announce},
		{Name: "fail overdue calls", Every: time.Second, Elected: true, Run: s.Cascades.SweepDeadlines},
		{Name: "cancel the children of ended calls", Every: time.Second, Elected: true, Run: s.Cascades.SweepParents},
		{Name: "repeat the notices to creators", Every: repairEvery, Elected: true, Run: s.Notices.RenotifyAll},
		{Name: "repeat the notices to workers", Every: repairEvery, Run: s.Notices.RepeatStops},
		{Name: "admit blocked calls", Every: repairEvery, Elected: true, Run: s.conversations.Sweep},
		{Name: "cancel the work of removed users", Every: time.Second, Elected: true, Run: s.Cascades.CancelWorkOfRemoved},
		{Name: "enforce budgets", Every: cascade.BudgetsEvery, Elected: true, Run: s.Cascades.SweepBudgets},
		{Name: "settle the charges of removed budgets", Every: time.Minute, Elected: true, Run: s.Cascades.SettleCharges},
	}
	for i := range jobs {
		jobs[i].Timeout = writer.StoreTimeout
	}
	jobs = append(jobs, s.dispatcher.Jobs()...)
	jobs = append(jobs, s.index.Jobs()...)
	// These work in short transactions until they are done. A limit on a run would let them fall behind the writers.
	return append(jobs,
		maintenance.Job{Name: "wake the calls of changed budgets", Every: time.Second, AtStart: true, Run: s.Cascades.SweepChangedBudgets},
		maintenance.Job{Name: "pack output", Every: packEvery, Run: s.packOutput},
		maintenance.Job{Name: "pack missed output", Every: missedAfter, Elected: true, Run: s.packMissed},
		maintenance.Job{Name: "expire tasks", Every: time.Minute, AtStart: true, Elected: true, Run: s.expireTasks},
		maintenance.Job{Name: "delete the events of deleted tasks", Every: repairEvery, Elected: true, Run: s.purgeEvents},
	)
}

// flush writes and publishes what the last second has buffered.
func (s *Service) flush(ctx context.Context) error {
	s.Notices.PublishReports()
	s.Turns.WriteHeartbeats(ctx)
	s.Notices.WriteNotified(ctx)
	s.Notices.DeleteSettledEnds(ctx)
	return nil
}

func (s *Service) purgeEvents(ctx context.Context) error {
	_, err := s.o.Store.PurgeTaskEvents(ctx, math.MaxInt64)
	return err
}

func (s *Service) expireTasks(ctx context.Context) error {
	keep, err := s.o.Keep(ctx)
	if err != nil {
		return err
	}
	_, err = s.o.Store.ExpireTasks(ctx, s.o.Now(), keep)
	return err
}

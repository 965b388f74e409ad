package task

import (
	"context"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/task/chore"
)

// The names of some periodic jobs.
const (
	reconcileJob = "reconcile the tasks of this gateway"
	deadlinesJob = "handle task deadlines"
	dispatchJob  = "dispatch queued tasks"
)

// runJobs runs periodic jobs once, and waits for their chores.
func runJobs(t *testing.T, s *Service, names ...string) {
	t.Helper()
	jobs := s.jobs()
	for _, name := range names {
		job := jobs[slices.IndexFunc(jobs, func(job maintenance.Job) bool { return job.Name == name })]
		if err := job.Run(t.Context()); err != nil {
			t.Fatal(err)
		}
		s.chores.Wait()
	}
}

// holdChores keeps all later chores waiting until the caller calls resume.
func holdChores(s *Service) (resume func()) {
	resumed := make(chan struct{})
	block := chore.Define(s.chores, func(context.Context, int) { <-resumed })
	for i := range 100 {
		block(i)
	}
	return func() { close(resumed) }
}

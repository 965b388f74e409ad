package admin

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/admin/census"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/store"
)

// totalsTimeout bounds the wait for the totals, so that one failed dependency does not hide the other counts.
const totalsTimeout = 10 * time.Second

// maxNamed bounds the addresses that a summary names for each kind of failure.
const maxNamed = 5

// Totals implements the service.
func (s *Service) Totals(ctx context.Context, request *adminv1.TotalsRequest) (*adminv1.TotalsResponse, error) {
	ctx, cancel := partialTime(ctx, totalsTimeout)
	defer cancel()
	var (
		near                                        []census.NearLimit
		endpoints                                   []store.WebhookCount
		failing                                     census.Failures
		routes                                      []*adminv1.RouteWait
		lost                                        []store.Loss
		unserved                                    []census.Unserved
		limits, webhooks, failures, losses, workers census.Total
		inPlace                                     map[string]bool
		warnings                                    sync.WaitGroup
	)
	if request.GetWithWarnings() {
		warnings.Go(func() { routes = s.routeWaits(ctx) })
		warnings.Go(func() { inPlace = s.o.Finder.RetriedInPlace(ctx) })
		warnings.Go(func() { near, limits.At, limits.Err = s.o.Census.NearLimits(ctx) })
		warnings.Go(func() { endpoints, webhooks.At, webhooks.Err = s.o.Census.Webhooks(ctx) })
		warnings.Go(func() { failing, failures.At, failures.Err = s.o.Census.Failures(ctx) })
		warnings.Go(func() { lost, losses.At, losses.Err = s.o.Census.Losses(ctx) })
		warnings.Go(func() { unserved, workers.At, workers.Err = s.o.Census.Unserved(ctx) })
	}
	t := s.o.Census.Totals(ctx)
	warnings.Wait()
	r := &adminv1.TotalsResponse{
		BacklogMessages: t.Backlog.Items, BacklogAddresses: t.Backlog.Queues, OldestMessageMs: t.Backlog.OldestMS,
		QueuedTasks: t.Tasks.Items, OldestQueuedTaskMs: t.Tasks.OldestMS, DeadLetters: t.DeadLetters.Items, RouteWaits: routes,
		ClosedWindowMessages: t.ClosedWindows.Items, OldestAwaitedMessageMs: &t.Awaited.OldestMS,
	}
	note := func(name string, total census.Total) {
		if total.Err != nil {
			s.o.Logger.Warn("a count failed", "what", name, "error", total.Err)
			r.Unavailable = append(r.Unavailable, name)
		} else if at := total.At.UnixMilli(); r.GetCountedAtMs() == 0 || at < r.GetCountedAtMs() {
			r.CountedAtMs = at
		}
	}
	if t.Calls != nil {
		r.Calls = callCounts(*t.Calls)
	}
	note("backlog", t.Backlog)
	note("tasks", t.Tasks)
	note("dead_letters", t.DeadLetters)
	if request.GetWithWarnings() {
		r.BlockingTasks = s.blockingTasks()
		if s.o.Tasks != nil {
			r.CallsWaitingForRoom = int64(s.o.Tasks.RoomWaits.Count())
		}
		if s.o.Storage.Limit() > 0 {
			r.QuotaFallback = s.o.Router.QuotaFallback()
		}
		note("limits", limits)
		note("webhooks", webhooks)
		note("failures", failures)
		note("losses", losses)
		if t.Backlog.Err == nil && t.Tasks.Err == nil { // it needs these two counts
			note("unserved", workers)
		}
		if failures.Err == nil {
			r.Failures, r.Tasks = failureCounts(failing, inPlace), callCounts(failing.AllTasks)
		}
	}
	for _, u := range unserved {
		if s.o.Now().Sub(time.UnixMilli(u.OldestMS)) <= census.UnservedAfter {
			continue
		}
		r.UnservedCount++
		if len(r.GetUnserved()) < maxNamed {
			r.Unserved = append(r.Unserved, &adminv1.UnservedAddress{Address: u.Address, OldestMs: u.OldestMS})
		}
	}
	for _, n := range near {
		r.NearLimits = append(r.NearLimits, &adminv1.NearLimit{Workspace: n.Workspace, Holder: n.Holder, Key: n.Key, Used: n.Used, Limit: n.Limit})
	}
	for _, loss := range census.RecentLosses(lost, s.o.Now()) {
		r.MessageLosses = append(r.MessageLosses, &adminv1.MessageLoss{Kind: string(loss.Kind), Workspace: loss.Workspace, Messages: loss.Messages, FoundAtMs: loss.FoundMS})
	}
	for _, loss := range s.o.Inspector.Losses() {
		r.LogLosses = append(r.LogLosses, &adminv1.LogLoss{Partition: int32(loss.Partition), FoundAtMs: loss.FoundAt.UnixMilli(), Damaged: loss.Damaged})
	}
	for _, e := range endpoints {
		r.Webhooks = append(r.Webhooks, &adminv1.WebhookBacklog{
			Endpoint: e.Endpoint, Events: e.Deliveries, OldestMs: e.OldestMS, Unconfigured: !s.o.HasEndpoint(e.Endpoint),
		})
	}
	return r, nil
}

const maxBlockingTasks = 100

func (s *Service) blockingTasks() (tasks []*adminv1.BlockingTask) {
	if s.o.Demand == nil {
		return nil
	}
	for _, l := range s.o.Demand.Launchers("") {
		for _, t := range l.Blocking {
			tasks = append(tasks, &adminv1.BlockingTask{Pattern: l.Address, Agent: t.Agent, TaskId: t.ID})
		}
	}
	return tasks[:min(len(tasks), maxBlockingTasks)]
}

// withRetriedInPlace appends the addresses that have no stored retry, but whose consumer retries a message in place.
func withRetriedInPlace(stored []store.RetryCount, inPlace map[string]bool) []store.RetryCount {
	others, all := maps.Clone(inPlace), slices.Clone(stored)
	for _, r := range stored {
		delete(others, r.Address)
	}
	for _, address := range slices.Sorted(maps.Keys(others)) {
		all = append(all, store.RetryCount{Address: address, Retries: 1})
	}
	return all
}

func failureCounts(f census.Failures, inPlace map[string]bool) *adminv1.FailureCounts {
	counts := &adminv1.FailureCounts{FailingLaunches: int64(len(f.Launches)), FailedTasks: f.AllTasks.Failed, SilentTasks: f.SilentTasks}
	for _, t := range f.Silent {
		counts.Silent = append(counts.Silent, &adminv1.SilentTask{TaskId: t.ID, Worker: t.Worker, SinceMs: t.SinceMS})
	}
	for _, l := range f.Launches[:min(len(f.Launches), maxNamed)] {
		counts.Launches = append(counts.Launches, &adminv1.FailingLaunch{Address: l.Target, TaskId: l.TaskID})
	}
	for i, r := range withRetriedInPlace(f.Retried, inPlace) {
		counts.RetriedMessages += r.Retries
		counts.RetriedAddresses++
		if i < maxNamed {
			counts.Retried = append(counts.Retried, &adminv1.RetriedAddress{Address: r.Address, Messages: r.Retries})
		}
	}
	return counts
}

// ListBacklogs implements the service.
func (s *Service) ListBacklogs(ctx context.Context, r *adminv1.ListBacklogsRequest) (*adminv1.ListBacklogsResponse, error) {
	order := cmp.Or(r.GetOrder(), "size")
	if order != "size" && order != "age" {
		return nil, status.Errorf(codes.InvalidArgument, "unknown order %.32q; expected size or age", order)
	}
	ranking, at, err := s.o.Census.Backlogs(ctx)
	if errors.Is(err, inspect.ErrIndexIncomplete) {
		return nil, status.Errorf(codes.FailedPrecondition, "cannot rank the backlogs: %v; the list of addresses still shows their backlogs", err)
	} else if err != nil {
		return nil, s.storeError("count the backlogs", err)
	}
	all, compare := ranking.BySize, census.LargestFirst
	if order == "age" {
		all, compare = ranking.ByAge, census.OldestFirst
	}
	page := &adminv1.ListBacklogsResponse{CountedAtMs: at.UnixMilli(), Incomplete: ranking.Incomplete}
	var matching []*census.Backlog
	for _, b := range all {
		if strings.HasPrefix(b.Address, r.GetPrefix()) {
			matching = append(matching, b)
			page.TotalAddresses, page.TotalMessages = page.GetTotalAddresses()+1, page.GetTotalMessages()+b.Messages
		}
	}
	if r.GetPrefix() == "" {
		page.TotalAddresses, page.TotalMessages = ranking.Total.Queues, ranking.Total.Items
	}
	matching, page.NextPageToken, err = pageOf(matching, compare, r.GetPageToken(), r.GetPageSize())
	if err != nil {
		return nil, err
	}
	inPlace := s.o.Finder.RetriedInPlace(ctx)
	for _, b := range matching {
		_, held := s.o.Leases.Holder(b.Address)
		retrying := b.Retrying
		if inPlace[b.Address] {
			retrying = max(retrying, 1) // an earlier session may have left a stored retry of the same message
		}
		page.Backlogs = append(page.Backlogs, &adminv1.Backlog{
			Address: b.Address, Messages: b.Messages, Retrying: retrying, OldestMs: b.OldestMS, Connected: held || b.HasWorkers,
		})
	}
	return page, nil
}

// ListTaskQueues implements the service.
func (s *Service) ListTaskQueues(ctx context.Context, r *adminv1.ListTaskQueuesRequest) (*adminv1.ListTaskQueuesResponse, error) {
	all, at, err := s.o.Census.TaskQueues(ctx)
	if err != nil {
		return nil, s.storeError("count the queued tasks", err)
	}
	page := &adminv1.ListTaskQueuesResponse{CountedAtMs: at.UnixMilli()}
	var matching []*store.TaskQueue
	for i := range all {
		if q := &all[i]; r.GetWorkspace() == "" || q.Workspace == r.GetWorkspace() {
			matching = append(matching, q)
			page.TotalQueues, page.TotalTasks = page.GetTotalQueues()+1, page.GetTotalTasks()+q.Tasks
		}
	}
	compare := func(a, b *store.TaskQueue) int { return census.LongestFirst(*a, *b) }
	matching, page.NextPageToken, err = pageOf(matching, compare, r.GetPageToken(), r.GetPageSize())
	if err != nil {
		return nil, err
	}
	for _, q := range matching {
		page.Queues = append(page.Queues, &adminv1.TaskQueue{
			Workspace: q.Workspace, Mode: string(q.Mode), Target: q.Target, Implementation: q.Implementation, Tasks: q.Tasks, OldestMs: q.OldestMS,
		})
	}
	return page, nil
}

// pageOf returns a page of a sorted list. A token is the last row of a page, so it stays valid for
// a later count and on another gateway.
func pageOf[T any](sorted []*T, compare func(a, b *T) int, token string, size int32) (page []*T, next string, err error) {
	if token != "" {
		after := new(T)
		text, err := base64.RawURLEncoding.DecodeString(token)
		if err != nil || json.Unmarshal(text, after) != nil {
			return nil, "", status.Error(codes.InvalidArgument, "invalid page_token")
		}
		for len(sorted) > 0 && compare(sorted[0], after) <= 0 {
			sorted = sorted[1:]
		}
	}
	n := pageSize(size)
	if len(sorted) <= n {
		return sorted, "", nil
	}
	text, err := json.Marshal(sorted[n-1])
	return sorted[:n], base64.RawURLEncoding.EncodeToString(text), err
}

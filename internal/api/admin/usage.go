package admin

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	usageRetention = 400 * 24 * time.Hour
	maxUsagePage   = 5000
)

// Jobs returns the periodic work of the service.
func (s *Service) Jobs() []maintenance.Job {
	return []maintenance.Job{s.watchFormerTargets(), {Name: "expire daily usage", Every: time.Hour, Timeout: time.Minute, Elected: true, Run: func(ctx context.Context) error {
		_, err := s.o.Store.ExpireCallTotals(ctx, s.o.Now().Add(-usageRetention))
		return err
	}}}
}

// ListUsage implements the service. A page covers at most one day.
func (s *Service) ListUsage(ctx context.Context, r *adminv1.ListUsageRequest) (*adminv1.ListUsageResponse, error) {
	if !isViewer(ctx) {
		return s.usageOfDay(ctx, r)
	}
	workspaces, err := visibleWorkspaces(ctx, r.GetWorkspace())
	if err != nil {
		return nil, err
	}
	if len(workspaces) != 1 {
		return nil, status.Errorf(codes.InvalidArgument, "name one of the viewer's workspaces %q", workspaces)
	}
	r.Workspace = workspaces[0]
	for { // an empty page would reveal a day on which another workspace had calls
		page, err := s.usageOfDay(ctx, r)
		if r.PageToken = page.GetNextPageToken(); r.PageToken == "" || len(page.GetUsage()) > 0 {
			return page, err
		}
	}
}

func (s *Service) usageOfDay(ctx context.Context, r *adminv1.ListUsageRequest) (*adminv1.ListUsageResponse, error) {
	q := store.TotalsQuery{Day: store.DayOf(max(r.GetSinceMs(), 0)), By: r.GetBy(), Workspace: r.GetWorkspace(), Limit: maxUsagePage}
	if !slices.Contains([]string{"workspace", "user", "agent", "model"}, q.By) {
		return nil, status.Errorf(codes.InvalidArgument, "unknown grouping %.32q; expected workspace, user, agent or model", q.By)
	}
	if n := int(r.GetPageSize()); n > 0 {
		q.Limit = min(n, q.Limit)
	}
	if token := r.GetPageToken(); token != "" {
		text, after, _ := strings.Cut(token, " ")
		day, err := strconv.ParseUint(text, 10, 32)
		if err != nil {
			return nil, status.Error(codes.InvalidArgument, "invalid page_token")
		}
		q.Day, q.After = store.Day(day), after
	}
	page := &adminv1.ListUsageResponse{}
	var err error
	if q.Day, err = s.o.Store.NextDayWithCalls(ctx, q.Day); err != nil {
		return nil, s.storeError("read the usage", err)
	}
	if q.Day < 0 || r.GetUntilMs() != 0 && q.Day > store.DayOf(r.GetUntilMs()) {
		return page, nil
	}
	select {
	case s.summing <- struct{}{}:
		defer func() { <-s.summing }()
	case <-ctx.Done():
		return nil, status.FromContextError(ctx.Err()).Err()
	}
	totals, err := s.o.Store.CallTotals(ctx, q)
	if err != nil {
		return nil, s.storeError("read the usage", err)
	}
	for _, t := range totals {
		page.Usage = append(page.Usage, &adminv1.Usage{
			Day: q.Day.Start().Format(time.DateOnly), Name: callerName(t.Name), Calls: t.Calls, StoredBytes: t.Bytes, InputTokens: t.Input, OutputTokens: t.Output,
		})
	}
	page.NextPageToken = fmt.Sprint(q.Day + 1)
	if len(totals) == q.Limit {
		page.NextPageToken = fmt.Sprintf("%d %s", q.Day, totals[len(totals)-1].Name)
	}
	return page, nil
}

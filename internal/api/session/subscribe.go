package session

import (
	"context"
	"errors"
	"slices"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/filter"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// startReading subscribes a new session to its addresses. The error is the status
// of the stream.
func (m *Manager) startReading(ctx context.Context, s *Session, init *aetherv1.InitConnection, filters *filter.Set, lease presence.ClaimResult) error {
	reads := subscriptions(&s.principal, s.claimedID)
	s.addresses = slices.Concat(reads.Exclusive, reads.Shared)
	if reads.Workers != "" {
		s.addresses = append(s.addresses, reads.Workers)
	}
	s.events = reads.Events
	if s.kind == acl.MetricsBridge && s.principal.Confined() {
		reads.Metrics = s.principal.Workspaces
	}
	reads.Identity, reads.Lease, reads.Echo = address.LeaseName(s.identity, s.home), s.lease, init.GetDelivery().GetEcho()
	reads.Filters, reads.Observer = filters, s.principal
	reads.Workspace = s.principal.Workspace
	if !s.kind.WorkspaceScoped() {
		reads.Covers = s.receivesProgressOf
	}
	reads.Watermark, reads.Exact = lease.Watermark, lease.Exact
	reads.Resumed, reads.Durable = s.resumed, init.GetDelivery().GetDurable()
	if reads.Durable && reads.Workers == "" {
		return status.Error(codes.InvalidArgument, "delivery.durable is only for pool workers, which are non-unique tasks")
	}
	if s.negotiated(extensionJobs) {
		reads.Instance, reads.Prefetch, reads.DeadLetters = s.instance, prefetchOf(init.GetDelivery().GetPrefetch()), true
		reads.DurableOnceTaking = reads.Prefetch != nil && !init.GetDelivery().GetNotDurable()
	}
	err := s.prepareRecovery(ctx, init.GetRecovery(), &reads)
	if err != nil {
		return err
	}
	switch s.sub, err = m.subscribe(ctx, s, reads); {
	case err == nil:
		s.recovery.begin()
		return nil
	case errors.Is(err, pool.ErrNotDurable):
		return status.Errorf(codes.FailedPrecondition, "pool %s is declared with durable: false; connect without the durable option", reads.Workers)
	case errors.Is(err, router.ErrPoolQuota):
		return status.Errorf(codes.ResourceExhausted, "pool %s cannot become durable: the workspace has reached limits.addresses_per_workspace", reads.Workers)
	}
	m.o.Logger.Error("a session could not be subscribed", "identity", s.identity, "error", err)
	return unavailable(time.Second, "the subscriptions could not be created; reconnect")
}

// receivesProgressOf implements [router.Reads.Covers]. It follows the renewals of the credential.
func (s *Session) receivesProgressOf(workspace string) bool {
	p := acl.Principal{Kind: s.kind, Workspaces: s.lifetime.held.Load().credential.Scope()}
	return !p.Confined() || p.Workspaces.Covers(workspace)
}

// retryEnd classifies the end of the session for its unacknowledged messages. Only a client
// that disappears can have crashed.
func (s *Session) retryEnd(why cause) retry.End {
	switch {
	case why.closed || s.closing.Load():
		return retry.Closed
	case why.lost && s.lossIndicatesCrash() && !s.m.isDraining():
		return retry.Lost
	}
	return retry.Interrupted
}

// lossIndicatesCrash reports whether a lost connection may count as a crash against the session's
// messages. Users close windows at any time. A client in AUTO mode does not report which messages
// it has finished. A gRPC-Web client without the jobs extension cannot announce a close.
func (s *Session) lossIndicatesCrash() bool {
	return s.kind != acl.User && s.box.Mode() == delivery.Client && (s.downlink == nil || s.negotiated(extensionJobs))
}

// subscriptions returns the addresses that a principal reads.
func subscriptions(p *acl.Principal, id auth.Identity) router.Reads {
	var reads router.Reads
	if !p.Address.IsZero() {
		reads.Exclusive = []string{p.Address.String()}
	}
	share := func(a address.Address, err error) {
		if err == nil {
			reads.Shared = append(reads.Shared, a.String())
		}
	}
	switch p.Kind {
	case acl.Agent:
		share(address.AllAgents(p.Workspace))
		share(address.Progress(p.Workspace))
	case acl.Task:
		if a, err := address.TaskBroadcast(p.Workspace, id.Implementation); err == nil {
			reads.Workers = a.String()
		}
	case acl.User:
		if p.Workspace != "" {
			share(address.AllUsers(p.Workspace))
			share(address.UserWorkspace(id.UserID, p.Workspace))
			share(address.Progress(p.Workspace))
		}
	case acl.WorkflowEngine:
		reads.Events = p.Workspaces
	case acl.MetricsBridge:
		reads.Shared = []string{address.MetricReceiver().String()}
	}
	return reads
}

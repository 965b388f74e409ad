package router

import (
	"context"
	"strconv"

	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/acl/limits/usage"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// quotas bound a workspace's bytes in the log and its addresses in the store. A client can invent
// any number of addresses.
type quotas struct {
	usage     *usage.Usage // nil: bytes are not counted
	addresses addressQuota
}

// openQuotas loads the stored byte counts.
func (r *Router) openQuotas(o Options) {
	r.quotas.addresses.limit = int64(o.AddressQuota)
	if o.ByteQuota <= 0 && o.Stored == nil && o.Keeping.Store == nil {
		return
	}
	r.quotas.usage = usage.New(usage.Options{
		Partitions: o.Placement.Count(), Keep: o.Retention, Store: o.Stored, Now: r.now,
		First: func(ctx context.Context, partition int) (uint64, error) {
			e, err := r.opts.Driver.First(ctx, partition)
			return e.Offset, err
		},
	})
	if err := r.quotas.usage.Load(r.ctx); err != nil {
		r.log.Warn("loading workspace storage usage failed; counting from now", "error", err)
	}
}

// The parts of the quota's headroom that the messages of accepted work may use, as divisors.
const (
	// Any client can claim to reply, so messages leave half of the headroom to the results of calls.
	messageHeadroomShare = 2
	// A task can report without limit, so its reports leave room for the message about its end.
	reportHeadroomShare = 4
)

// OnShortage sets the function that gets the id of each message of a call that must wait for room. The function
// runs with a partition's lock held, and must not block. Call OnShortage before the first send.
func (s *Sender) OnShortage(f func(messageID string, shortage *quota.Shortage)) { s.onShortage = f }

// checkMessageQuota applies the storage quota to a message. A call's message that does not fit gets the error of an
// outage, so that the call waits.
func (s *Sender) checkMessageQuota(d *draft) *wireerr.Error {
	e, ofSession := &d.envelope, s.onResult == nil
	ofCall := ofSession && e.AgentScoped && e.Hops > 0 // only call.send counts hops
	isReply := ofSession && e.Metadata[correlationKey] != "" && e.Metadata[replyToKey] == ""
	var headroom int64
	if ofCall || isReply || s.emits {
		headroom = quota.Headroom(s.r.opts.ByteQuota) / messageHeadroomShare
	}
	if headroom > 0 || s.forwards { // a backlog must not block the work that ends it
		headroom += s.r.ForwardedBytes(e.Workspace)
	}
	err := s.r.checkQuota(e.Workspace, int64(d.size()), headroom)
	shortage := quota.ShortageOf(err)
	if shortage == nil || !ofCall {
		return err
	}
	if s.onShortage != nil {
		s.onShortage(e.MessageID, shortage)
	}
	return shortage.AsOutage()
}

// checkReportQuota applies the storage quota to a progress report. taskID is empty, or names a task of the sender.
func (r *Router) checkReportQuota(workspace, taskID string, size int) *wireerr.Error {
	var headroom int64
	if taskID != "" {
		headroom = quota.Headroom(r.opts.ByteQuota)/reportHeadroomShare + r.ForwardedBytes(workspace)
	}
	return r.checkQuota(workspace, int64(size), headroom)
}

// checkQuota rejects a send of a size that would exceed its workspace's storage quota by more than headroom.
func (r *Router) checkQuota(workspace string, size, headroom int64) *wireerr.Error {
	limit := r.opts.ByteQuota
	if limit <= 0 || workspace == "" || r.hasRoom(workspace, size-headroom) {
		return nil
	}
	err := wireerr.New(wireerr.QuotaExceeded, "the workspace %s has no room for the message in its storage quota of %d bytes; the message is not stored", workspace, limit).
		With("limit", strconv.FormatInt(limit, 10)).With("unit", "bytes")
	if size > limit {
		return err
	}
	return quota.WithFallback(err, r.QuotaFallback()).Because(&quota.Shortage{Workspace: workspace, Over: func() bool { return r.hasRoom(workspace, size-headroom) }})
}

func (r *Router) hasRoom(workspace string, size int64) bool {
	fits := r.MessageBytes(workspace)+r.opts.BesideMessages(workspace)+size <= r.opts.ByteQuota
	if !fits && r.keeper != nil {
		r.keeper.LacksRoom(workspace)
	}
	return fits
}

// MessageBytes implements [quota.LogUsage], as do the next methods. The router counts messages if it has
// [Options.ByteQuota] or [Options.Stored]. Without a keeper, it counts all that the log has.
func (r *Router) MessageBytes(workspace string) int64 {
	if r.keeper == nil {
		return r.quotas.usage.Of(workspace)
	}
	return r.keeper.Bytes(workspace)
}

// AllMessageBytes is [Router.MessageBytes] for all workspaces.
func (r *Router) AllMessageBytes() map[string]int64 {
	if r.keeper == nil {
		return r.quotas.usage.All()
	}
	return r.keeper.AllBytes()
}

// ForwardedBytes is [keeper.Keeper.ForwardedBytes].
func (r *Router) ForwardedBytes(workspace string) int64 {
	if r.keeper == nil {
		return 0
	}
	return r.keeper.ForwardedBytes(workspace)
}

// QuotaFallback is [keeper.Keeper.Fallback].
func (r *Router) QuotaFallback() string {
	if r.keeper == nil {
		return ""
	}
	return string(r.keeper.Fallback())
}

// RecountMessages is [keeper.Keeper.Refresh].
func (r *Router) RecountMessages(ctx context.Context) {
	if r.keeper != nil {
		r.keeper.Refresh(ctx)
	}
}

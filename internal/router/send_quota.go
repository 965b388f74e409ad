package router

import (
	"context"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/acl/limits/usage"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// recountInterval is how often the router counts the addresses of each workspace.
const recountInterval = 30 * time.Second

// quotas bound a workspace's bytes in the log and its addresses in the store. A client can invent
// any number of addresses.
type quotas struct {
	usage     *usage.Usage // nil: bytes are not counted
	addresses int          // backlogs, sessions and durable pools of a workspace; 0: no limit
	// full holds the workspaces that have reached their address quota.
	full atomic.Pointer[map[string]struct{}]
}

func (q *quotas) isFull(workspace string) bool {
	full := q.full.Load()
	if full == nil {
		return false
	}
	_, is := (*full)[workspace]
	return is
}

// openQuotas loads the stored byte counts.
func (r *Router) openQuotas(o Options) {
	r.quotas.addresses = o.AddressQuota
	if o.ByteQuota <= 0 && o.Stored == nil {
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
		headroom = quota.Headroom(r.opts.ByteQuota) / reportHeadroomShare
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
	return err.Because(&quota.Shortage{Workspace: workspace, Over: func() bool { return r.hasRoom(workspace, size-headroom) }})
}

func (r *Router) hasRoom(workspace string, size int64) bool {
	bytes := r.MessageBytes(workspace) + size
	if r.opts.BesideMessages != nil {
		bytes += r.opts.BesideMessages(workspace)
	}
	return bytes <= r.opts.ByteQuota
}

// MessageBytes returns the size of a workspace's messages in the log. The router counts them if it
// has [Options.ByteQuota] or [Options.Stored].
func (r *Router) MessageBytes(workspace string) int64 { return r.quotas.usage.Of(workspace) }

// AllMessageBytes is [Router.MessageBytes] for all workspaces.
func (r *Router) AllMessageBytes() map[string]int64 { return r.quotas.usage.All() }

// DeadLetterBytes returns the size of each workspace's dead letters.
func (r *Router) DeadLetterBytes(ctx context.Context) (map[string]int64, error) {
	return r.dead.Bytes(ctx)
}

// checkAddressQuota rejects a send to an offline address if the workspace has reached its address
// quota. The lock is held.
func (p *partition) checkAddressQuota(topic, workspace string) *wireerr.Error {
	if !p.r.quotas.isFull(workspace) || p.findString(topic) != nil || !isExclusive(topic) || p.r.heldElsewhere(topic) {
		return nil
	}
	return wireerr.New(wireerr.QuotaExceeded, "the address is offline, and the workspace has reached its address limit; the message is not stored").
		With("limit", strconv.Itoa(p.r.quotas.addresses)).With("unit", "addresses")
}

// recountAddresses updates quotas.full. No workspace is limited before the first count.
func (r *Router) recountAddresses(ctx context.Context) error {
	bounded, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	backlogs, err := r.store.CountBacklogs(bounded)
	if err != nil {
		return err
	}
	sessions, err := r.store.CountSessions(bounded)
	if err != nil {
		return err
	}
	pools, err := r.store.CountDurablePools(bounded)
	if err != nil {
		return err
	}
	full := map[string]struct{}{}
	for _, counts := range []map[string]int64{backlogs, sessions, pools} {
		for workspace := range counts {
			if backlogs[workspace]+sessions[workspace]+pools[workspace] >= int64(r.quotas.addresses) {
				full[workspace] = struct{}{}
			}
		}
	}
	if len(full) == 0 {
		r.quotas.full.Store(nil)
		return nil
	}
	r.quotas.full.Store(&full)
	return nil
}

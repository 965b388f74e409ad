package admin

import (
	"context"
	"maps"
	"slices"
	"strings"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// defaultTopics is the size of a page of addresses if the request names none.
const defaultTopics = 100

// ListTopics implements the service. It writes nothing, because the console polls it.
func (s *Service) ListTopics(ctx context.Context, r *adminv1.ListTopicsRequest) (*adminv1.ListTopicsResponse, error) {
	n := defaultTopics
	if r.GetPageSize() > 0 {
		n = pageSize(r.GetPageSize())
	}
	s.o.Inspector.AwaitOwn(ctx) // a receipt may precede the tail
	// Memory comes first: the indexer may move an address from there to the store meanwhile.
	rates := s.o.Inspector.Rates()
	names := slices.DeleteFunc(slices.AppendSeq(s.o.Inspector.Unstored(), maps.Keys(rates)), func(name string) bool {
		return !strings.HasPrefix(name, r.GetPrefix()) || name <= r.GetPageToken()
	})
	stored, err := s.o.Mailboxes.MailAddresses(ctx, r.GetPrefix(), r.GetPageToken(), n+1)
	if err != nil {
		return nil, s.storeError("list the mailboxes", err)
	}
	names = append(names, stored...)
	slices.Sort(names)
	names = slices.Compact(names)
	page := &adminv1.ListTopicsResponse{}
	if len(names) > n {
		names = names[:n]
		page.NextPageToken = names[n-1]
	}
	var exclusive []address.Address
	pools := map[string]*adminv1.Topic{}
	for _, name := range names {
		a, err := address.Parse(name)
		if err != nil {
			continue // the keys of engines that read every event address
		}
		x := &adminv1.Topic{Topic: name, Rate: rates[name], BacklogExact: true}
		switch {
		case a.Prefix().Mode() == address.Exclusive:
			exclusive = append(exclusive, a)
			_, x.Connected = s.o.Leases.Holder(name)
			if end, known := s.o.Inspector.End(a); known {
				x.EndPosition = &end
			}
		case a.Prefix() == address.PrefixTaskBroadcast:
			pools[name] = x
		}
		page.Topics = append(page.Topics, x)
	}
	backlogs, err := s.o.Inspector.AdjacentBacklogs(ctx, s.o.Mailboxes, exclusive)
	if err != nil {
		return nil, s.storeError("read the backlog", err)
	}
	for _, x := range page.GetTopics() {
		if b, ok := backlogs[x.GetTopic()]; ok {
			x.Backlog, x.BacklogExact = b.Count, b.Exact
			if !b.Oldest.IsZero() {
				x.OldestUnreadMs = b.Oldest.UnixMilli()
			}
		}
	}
	if err := s.describePools(ctx, pools); err != nil {
		return nil, s.storeError("list the pools", err)
	}
	return page, nil
}

// describePools sets the backlog of topics that are pools, and whether they have a worker.
func (s *Service) describePools(ctx context.Context, topics map[string]*adminv1.Topic) error {
	for name, x := range topics {
		pools, err := s.o.Inspector.Pools(ctx, name, "", 1)
		if err != nil {
			return err
		}
		if len(pools) > 0 && pools[0].Address == name {
			x.Backlog, x.BacklogExact, x.Connected = uint64(pools[0].Backlog), pools[0].Exact, pools[0].Workers > 0
		}
	}
	return nil
}

package webhook

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// maxInFlight bounds the open requests of a gateway to one endpoint. Further deliveries wait in the store.
	maxInFlight = 32
	tryTimeout  = 15 * time.Second
	// lease is how long after its claim a delivery is due again if its gateway has stopped.
	lease = 2 * tryTimeout
	// maxResponse bounds the header of a response, and the part of its body that is read.
	maxResponse = 64 << 10
	// warnEvery limits the warnings about the failed tries of an endpoint.
	warnEvery = time.Minute
)

// backoff has the delays after the failed tries of a delivery, about three days in all.
var backoff = []time.Duration{
	5 * time.Second, 30 * time.Second, 2 * time.Minute, 5 * time.Minute, 15 * time.Minute, 30 * time.Minute,
	time.Hour, 2 * time.Hour, 4 * time.Hour, 8 * time.Hour, 12 * time.Hour, 20 * time.Hour, 24 * time.Hour,
}

// errWithheld fails the try of a delivery that an earlier definition of the endpoint has stored. It stays in the
// backlog, so that a rollback of the configuration still sends it.
var errWithheld = errors.New("it was not sent, because the endpoint no longer has the workspace")

// sender sends the deliveries of one endpoint.
type sender struct {
	Endpoint
	s *Service
	// oldestMS is when its oldest delivery was stored, as of the last poll, or 0.
	oldestMS atomic.Int64
	warnings loglimit.Limiter
}

// sendDue sends batches until nothing is due, or the endpoint accepts none of a batch.
func (x *sender) sendDue(ctx context.Context) error {
	outbox := x.s.o.Store
	for {
		oldestMS, dueMS, err := outbox.WebhookBacklog(ctx, x.Name)
		if err != nil {
			return err
		}
		x.oldestMS.Store(oldestMS)
		now := x.s.o.Now()
		if dueMS == 0 || dueMS > now.UnixMilli() {
			return nil
		}
		claimed, err := outbox.ClaimWebhooks(ctx, x.Name, now, lease, maxInFlight)
		if err != nil {
			return err
		}
		failures := x.tryAll(ctx, claimed)
		if ctx.Err() != nil {
			return ctx.Err() // another gateway sends them after the lease
		}
		for i := range claimed {
			x.settle(&claimed[i], failures[i])
		}
		err = outbox.SettleWebhooks(ctx, claimed)
		goesOn := func(failure error) bool { return failure == nil || errors.Is(failure, errWithheld) }
		if err != nil || !slices.ContainsFunc(failures, goesOn) {
			return err
		}
	}
}

// tryAll sends deliveries concurrently, and returns the result of each.
func (x *sender) tryAll(ctx context.Context, deliveries []store.WebhookDelivery) []error {
	ctx, cancel := context.WithTimeout(ctx, tryTimeout)
	defer cancel()
	failures := make([]error, len(deliveries))
	var tries sync.WaitGroup
	for i := range deliveries {
		tries.Go(func() { failures[i] = x.try(ctx, &deliveries[i]) })
	}
	tries.Wait()
	return failures
}

// try sends a delivery, and sets its DueMS to the time of the response's Retry-After, or to 0.
func (x *sender) try(ctx context.Context, d *store.WebhookDelivery) error {
	d.DueMS = 0
	if workspace := dataOf(d).Workspace; !x.covers(workspace) {
		return fmt.Errorf("%w %q", errWithheld, workspace)
	}
	request, err := x.request(ctx, d, x.s.o.Now())
	if err != nil {
		return err
	}
	response, err := x.s.client.Do(request)
	if err != nil {
		return cmp.Or(errors.Unwrap(err), err) // without the URL, which may have a secret
	}
	defer response.Body.Close()
	_, _ = io.CopyN(io.Discard, response.Body, maxResponse) // so that the connection can be used again
	after := response.Header.Get("Retry-After")
	if delay, err := time.ParseDuration(after + "s"); err == nil {
		d.DueMS = x.s.o.Now().Add(delay).UnixMilli()
	} else if at, err := http.ParseTime(after); err == nil {
		d.DueMS = at.UnixMilli()
	}
	if response.StatusCode/100 != 2 {
		return fmt.Errorf("the endpoint responded with the status %d", response.StatusCode)
	}
	return nil
}

// dataOf returns the data of a delivery's event. That of an unreadable one is empty.
func dataOf(d *store.WebhookDelivery) eventData {
	var stored event
	_ = json.Unmarshal([]byte(d.Body), &stored)
	return stored.Data
}

// settle counts the result of a try, and sets when the delivery is due again, if ever.
func (x *sender) settle(d *store.WebhookDelivery, failure error) {
	asked := time.UnixMilli(d.DueMS)
	d.DueMS = 0
	if failure == nil {
		x.s.Delivered.Add(1)
		return
	}
	x.s.Failed.Add(1)
	if d.Tries > int64(len(backoff)) {
		x.s.Dropped.Add(1)
		x.s.o.Logger.Warn("dropped a webhook after its last try", "endpoint", x.Name, "id", d.ID, "call", dataOf(d).CallID, "error", failure)
		return
	}
	now := x.s.o.Now()
	d.DueMS = now.Add(min(max(backoff[d.Tries-1], asked.Sub(now)), slices.Max(backoff))).UnixMilli()
	_, due := x.warnings.Allow(loglimit.Rate{Every: warnEvery}, now)
	if due {
		x.s.o.Logger.Warn("a webhook failed; retrying", "endpoint", x.Name, "call", dataOf(d).CallID, "error", failure)
	}
}

func (x *sender) trim(ctx context.Context) error {
	if x.oldestMS.Load() == 0 {
		return nil
	}
	dropped, err := x.s.o.Store.TrimWebhooks(ctx, x.Name, maxBacklog)
	if dropped > 0 {
		x.s.Dropped.Add(uint64(dropped))
		x.s.o.Logger.Warn("dropped the oldest webhooks of a full backlog", "endpoint", x.Name, "count", dropped)
	}
	return err
}

package router

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Every barrier record carries the fingerprint of its gateway's placement (delivery rules M1, C9).
// A starting gateway compares its own with the oldest one that it finds, and does not become ready
// if they differ. A running gateway only logs a mismatch: it comes from a newcomer that is about to
// stop.

// placementKey is the metadata key of the fingerprint.
const placementKey = "aether-placement"

const (
	// placementInterval is the longest time between a gateway's barrier records in a partition, so
	// that every lookback finds one.
	placementInterval = 5 * time.Minute
	// firstBarrierTimeout bounds the search for the log's first barrier record. That is the first
	// entry, unless retention has removed it.
	firstBarrierTimeout = 3 * time.Second
)

// PlacementError reports that the log was written with another placement, so this gateway would
// read the wrong partitions. Both fields are fingerprints.
type PlacementError struct{ Log, Own string }

func (e *PlacementError) Error() string {
	return fmt.Sprintf("router: the log was written with placement %s, this gateway has %s", e.Log, e.Own)
}

// checkPlacement checks a barrier record of another process. The lock is held.
func (p *partition) checkPlacement(v *envelope.View) {
	fingerprint, ok := v.Meta(placementKey)
	if !ok {
		return
	}
	first := !p.sawForeignBarrier && !p.ready
	p.sawForeignBarrier = true
	switch {
	case string(fingerprint) == p.r.readiness.fingerprint:
	case first:
		p.r.failPlacement(string(fingerprint))
	case p.foreignPlacement != string(fingerprint):
		p.foreignPlacement = string(fingerprint)
		p.r.log.Error("a gateway with another placement wrote to the log; stop that gateway",
			"partition", p.id, "placement", p.foreignPlacement, "own", p.r.readiness.fingerprint)
	}
}

// checkFirstBarrier checks the log's first barrier record. After a long downtime, the lookback
// finds no other. Every placement has partition 0.
func (r *Router) checkFirstBarrier(ctx context.Context) {
	writableSince := time.Now()
	for failures := 1; ; failures++ {
		if r.parts[0].writer.Health() != nil {
			writableSince = time.Now()
		}
		// If the partition works otherwise, its beginning is damaged, and further attempts would not help.
		lastAttempt := time.Since(writableSince) > lookbackTime && r.CheckPartition(0) == nil
		fingerprint, err := r.firstFingerprint(ctx)
		if err != nil && lastAttempt {
			r.log.Error("cannot read the oldest entries of the log; run `gateway doctor`", "partition", 0, "error", err)
			r.readiness.done()
			return
		}
		if err == nil {
			if fingerprint == "" || fingerprint == r.readiness.fingerprint {
				r.readiness.done()
			} else {
				r.failPlacement(fingerprint)
			}
			return
		}
		if !delay.Sleep(ctx, delay.Backoff(failures)) {
			return
		}
	}
}

// firstFingerprint returns the fingerprint in the first barrier record, or "" if it finds none in
// time.
func (r *Router) firstFingerprint(ctx context.Context) (fingerprint string, err error) {
	var deadline time.Time
	reading := streams.Reading{Driver: r.opts.Driver, From: streams.First(), Idle: firstBarrierTimeout}
	reading.Opened = func() error {
		deadline = time.Now().Add(firstBarrierTimeout)
		return nil
	}
	err = reading.Each(ctx, func(e streams.Entry) bool {
		var v envelope.View
		for it := streams.Open(e.Data); it.Next(); {
			if v.Parse(it.Bytes()) != nil || v.Kind != envelope.Marker {
				continue
			}
			if found, ok := v.Meta(placementKey); ok {
				fingerprint = string(found)
				return false
			}
		}
		return time.Now().Before(deadline)
	})
	if errors.Is(err, streams.ErrIdle) {
		return "", nil
	}
	return fingerprint, err
}

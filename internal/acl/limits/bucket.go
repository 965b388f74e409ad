package limits

import (
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// meter is the token bucket for one unit: messages or bytes.
type meter struct {
	rate, burst    float64 // for all gateways together; 0 is no limit
	share          float64 // this gateway's fraction of rate and burst
	tokens         float64 // negative after a send that was larger than the burst
	used, reported float64 // running totals; see [presence.Measure]
	attempted      float64 // the cost of all sends since the last report, throttled or not
	demand         float64 // the demand in the last report, per second
}

// cost is the size of a send in each unit.
type cost [units]float64

// bucket is this gateway's state for one identity, source or workspace. The caller of each of its
// methods holds mu.
type bucket struct {
	scope Scope
	name  string // of the identity, source or workspace
	key   string // in [presence.Counters]

	// Limiter.mu guards these four fields.
	refs           int  // accounts that use the bucket
	sessions       int  // those of refs that count towards the session limit
	leaving        bool // refs is 0, and the last report to the other gateways is still due
	renewableIndex int  // in Limiter.renewable, or -1

	mu            sync.Mutex
	at            time.Time // when the meters were last refilled
	meters        [units]meter
	queued        bool // the bucket is in Limiter.queue
	reportSoon    bool // the next round must report it
	reportedAt    time.Time
	otherSessions int // sessions on other gateways
	otherGateways int // other gateways that use the key
}

// refill adds the tokens for the elapsed time.
func (b *bucket) refill(now time.Time) {
	elapsed := now.Sub(b.at).Seconds()
	if elapsed <= 0 {
		return
	}
	b.at = now
	for i := range b.meters {
		if m := &b.meters[i]; m.rate > 0 {
			m.tokens = min(m.burst*m.share, m.tokens+m.rate*m.share*elapsed)
		}
	}
}

// take charges one send, or returns the limit that throttles it. A send that is larger than the
// burst passes when the bucket is full, and leaves a debt.
func (b *bucket) take(now time.Time, c *cost) Verdict {
	b.refill(now)
	for i := range b.meters {
		m := &b.meters[i]
		if m.rate <= 0 {
			continue
		}
		if deficit := min(c[i], m.burst*m.share) - m.tokens; deficit > 0 {
			for j := range b.meters {
				b.meters[j].attempted += c[j]
			}
			return Verdict{Throttled: true, Scope: b.scope, Unit: Unit(i), Limit: m.rate, RetryAfter: m.retryAfter(deficit)}
		}
	}
	for i := range b.meters {
		m := &b.meters[i]
		m.attempted += c[i]
		m.used += c[i]
		if m.rate > 0 {
			m.tokens -= c[i]
		}
	}
	return Verdict{}
}

// shareWait estimates how long the rounds take to raise the share of a gateway whose demand has
// grown.
const shareWait = 250 * time.Millisecond

// retryAfter estimates when the missing tokens will be available: at the current share, or at the whole
// rate after shareWait, whichever is sooner.
func (m *meter) retryAfter(deficit float64) time.Duration {
	whole := clampWait(deficit / m.rate)
	if m.share >= 1 {
		return whole
	}
	if part := deficit / (m.rate * max(m.share, 1e-6)); part < (whole + shareWait).Seconds() {
		return clampWait(part)
	}
	return whole + shareWait
}

// maxWait bounds [Verdict.RetryAfter].
const maxWait = time.Minute

// clampWait converts seconds to a retry delay of a millisecond to maxWait.
func clampWait(s float64) time.Duration {
	return min(max(time.Duration(min(s, maxWait.Seconds())*float64(time.Second)), time.Millisecond), maxWait)
}

// refund reverses take, for a send that a later bucket throttled.
func (b *bucket) refund(c *cost) {
	for i := range b.meters {
		m := &b.meters[i]
		m.used -= c[i]
		m.attempted -= c[i]
		if m.rate > 0 {
			m.tokens += c[i]
		}
	}
}

// full reports whether the bucket equals a new one, so that it can be dropped.
func (b *bucket) full(now time.Time) bool {
	b.refill(now)
	for i := range b.meters {
		if m := &b.meters[i]; m.rate > 0 && m.tokens < m.burst*m.share {
			return false
		}
	}
	return true
}

// needsEarlyReport reports whether this gateway shares the rate with others and has used half of
// its tokens, or has used a quarter of the whole burst since its last report.
func (b *bucket) needsEarlyReport() bool {
	for i := range b.meters {
		m := &b.meters[i]
		if m.rate <= 0 {
			continue
		}
		if b.otherGateways > 0 && m.share < 1 && m.tokens < m.burst*m.share/2 || m.used-m.reported >= m.burst/4 {
			return true
		}
	}
	return false
}

// reportDue reports whether a round should report the bucket: on request, after maxReportDelay, or when
// usage or demand has changed by reportFraction of the rate.
func (b *bucket) reportDue(now time.Time) bool {
	elapsed := max(now.Sub(b.reportedAt), roundInterval)
	if b.reportSoon || b.reportedAt.IsZero() || elapsed >= maxReportDelay {
		return true
	}
	for i := range b.meters {
		m := &b.meters[i]
		if m.rate <= 0 {
			continue
		}
		if m.used-m.reported >= m.rate*reportFraction {
			return true
		}
		if d := m.attempted/elapsed.Seconds() - m.demand; d > m.rate*reportFraction || -d > m.rate*reportFraction {
			return true
		}
	}
	return false
}

// fillReport fills u with the bucket's usage and demand, and starts a new reporting interval.
func (b *bucket) fillReport(now time.Time, u *presence.Usage) {
	elapsed := now.Sub(b.reportedAt).Seconds()
	if b.reportedAt.IsZero() || elapsed > maxReportDelay.Seconds() {
		elapsed = maxReportDelay.Seconds()
	}
	elapsed = max(elapsed, minRoundInterval.Seconds())
	u.Key = b.key
	for i := range b.meters {
		m := &b.meters[i]
		rate := m.attempted / elapsed
		if half := m.demand / 2; rate < half && half > m.rate*reportFraction {
			rate = half // demand decays, so a pause between bursts does not give up the share
		}
		m.demand, m.attempted = min(rate, m.rate), 0
		u.Measures[i] = presence.Measure{Rate: m.rate, Burst: m.burst, Used: m.used, Reported: m.reported, Wanted: m.demand}
	}
	b.reportedAt, b.reportSoon = now, false
}

// applyResponse updates the share and the tokens from the response to a report. It subtracts the usage
// since that report.
func (b *bucket) applyResponse(now time.Time, u *presence.Usage) {
	b.refill(now)
	b.otherSessions, b.otherGateways = 0, len(u.Others)
	for _, o := range u.Others {
		b.otherSessions += o.Holders
	}
	for i := range b.meters {
		m, response := &b.meters[i], &u.Measures[i]
		m.reported = response.Used
		if m.rate <= 0 {
			continue
		}
		m.share = share(m.rate, response.Wanted, u.Others, Unit(i))
		m.reconcile(response.Left*m.share - (m.used - response.Used))
	}
}

// reconcile moves the tokens to this gateway's share of what all gateways have left. A small
// difference comes from usage that is not reported yet, so reconcile corrects only a quarter of it.
// A full correction would penalise the gateway that reports last.
func (m *meter) reconcile(left float64) {
	if d := left - m.tokens; d < m.rate*smallDifference && -d < m.rate*smallDifference {
		left = m.tokens + d/4
	}
	m.tokens = min(m.burst*m.share, left)
}

// smallDifference is the largest difference that reconcile treats as small, in seconds of the rate.
const smallDifference = 0.2

// quiet reports whether the bucket has no demand and no unreported usage.
func (b *bucket) quiet() bool {
	for i := range b.meters {
		m := &b.meters[i]
		if m.attempted > 0 || m.demand > 0 || m.used != m.reported {
			return false
		}
	}
	return true
}

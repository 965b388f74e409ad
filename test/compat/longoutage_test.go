//go:build release

package compat

import (
	"syscall"
	"testing"
	"time"
)

func TestSendsAcrossLongOutagesOfTheBroker(t *testing.T) {
	slow(t)
	const lasts = 15 * time.Second
	r := startOutageRun(t)
	t.Run("frozen", func(t *testing.T) { r.receiving.tickThrough(t, r.tickers, r.broker.Stop, r.broker.Cont, lasts) })
	t.Run("killed", func(t *testing.T) { r.receiving.tickThrough(t, r.tickers, r.broker.Kill, r.broker.Start, lasts) })
	t.Run("moved", func(t *testing.T) {
		moveAndContinue := func() {
			defer r.broker.Cont()
			t.Log("the senders' gateway has stopped:", r.sending.Stop(syscall.SIGTERM))
			<-time.After(lasts / 2) // the senders meet the outage on the other gateway too
		}
		r.receiving.tickThrough(t, r.tickers, r.broker.Stop, moveAndContinue, 0)
	})
}

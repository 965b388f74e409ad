package inspect

import (
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
)

// Losses returns the [backlog.RecentLoss] of each partition that has one. It does no I/O.
func (x *Inspector) Losses() (losses []backlog.Loss) {
	for _, p := range x.o.Partitions {
		mark, _ := p.Index.Mark() // the loss of an outdated mark has still happened
		if loss, found := backlog.RecentLoss(mark, x.o.LogReplacement, time.Now()); found {
			losses = append(losses, loss)
		}
	}
	return losses
}

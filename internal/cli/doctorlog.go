package cli

import (
	"context"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams/rabbitmq"
)

const (
	// lossProblemTime is how long a loss is a problem, and not only a warning. The alert lasts as long.
	lossProblemTime = 24 * time.Hour
	// scanTimeout bounds a check that reads all stored data, so that the other checks have time.
	scanTimeout = 20 * time.Second
)

// describeLoss words the warning of status and doctor about a loss in the log.
func describeLoss(loss backlog.Loss) (text, fix string) {
	what := "has lost its end or was recreated"
	if loss.Damaged {
		what = "has corrupt entries"
	}
	text = fmt.Sprintf("partition %d of the log %s, so confirmed messages may be lost; a gateway found that at %s",
		loss.Partition, what, loss.FoundAt.UTC().Format(time.RFC3339))
	return text, "unless you have replaced the log on purpose, check its disk, and have the senders resend their messages under the same ids; see docs/failures.md"
}

// examineLosses reports the losses that the gateways have recorded.
func examineLosses(ctx context.Context, r *report, cfg *config.Config, s store.Backlogs) {
	replacement, err := app.ReadReplacement(ctx, cfg)
	if r.failed(err) {
		return
	}
	for partition := range gateway.Placement(cfg).Count() {
		mark, err := s.IndexMark(ctx, partition)
		if r.failed(err) {
			return
		}
		loss, found := backlog.RecentLoss(mark, replacement, time.Now())
		if !found {
			continue
		}
		level := levelWarning
		if time.Since(loss.FoundAt) < lossProblemTime {
			level = levelProblem
		}
		text, fix := describeLoss(loss)
		r.add(level, text, fix)
	}
}

// examineStreams reads each stream of the broker.
func examineStreams(ctx context.Context, r *report, o rabbitmq.Options) {
	ctx, cancel := context.WithTimeout(ctx, scanTimeout)
	defer cancel()
	scans, err := rabbitmq.ScanStreams(ctx, o)
	if r.failed(err) {
		return
	}
	complete := 0
	for _, scan := range scans {
		switch {
		case scan.Err != nil:
			r.add(levelProblem, fmt.Sprintf("cannot read the stream %s at offset %d: %v", scan.Stream, scan.Offset, scan.Err),
				"if the broker is healthy and a second run names the same offset, see docs/operate/troubleshooting.md#repairing-a-stream")
		case scan.TimedOut:
			r.add(levelWarning, fmt.Sprintf("doctor could check only the newest %d entries of the stream %s in %s", scan.Checked, scan.Stream, scanTimeout), "")
		default:
			complete++
		}
	}
	if complete == len(scans) {
		r.ok("read each stream to its end")
	}
}

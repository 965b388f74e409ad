package cli

import (
	"fmt"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/store"
)

// describeLostMessages words the warning of status and doctor about what retention has removed.
func describeLostMessages(loss store.Loss) (text, fix string) {
	what := "unread messages"
	fix = "have the senders resend them; the gateway's log names an address, and docs/guarantees.md#unread-messages lists the causes"
	switch loss.Kind {
	case store.LostDeadLetter:
		what, fix = "dead letters", "replay or purge dead letters sooner, or raise streams.retention.max_bytes"
	case store.LostUnlisted:
		what = "unread parts of the log"
		fix = "have the senders resend their messages; docs/guarantees.md#unread-messages lists the causes"
	}
	if loss.Workspace != "" {
		what += " of workspace " + printable(loss.Workspace)
	}
	return fmt.Sprintf("retention has removed %s: %d in total, the latest at %s", what, loss.Messages, time.UnixMilli(loss.FoundMS).UTC().Format(time.RFC3339)), fix
}

// describeFallback words why finished messages count. fix is empty if the operator need not act.
func describeFallback(reason keeper.Fallback) (text, fix string) {
	switch reason {
	case keeper.Unlimited:
		fix = "set streams.retention.max_bytes to a size that the disk can hold for each stream"
	case keeper.FewSegments:
		fix = "raise streams.retention.max_bytes; see docs/operate/servers.md#changing-the-retention"
	case keeper.SmallDisk:
		fix = "lower streams.retention.max_bytes or enlarge the disk, and restart the gateway; `gateway doctor` prints both sizes"
	case keeper.CopyingIsLate:
		fix = "check the database, before the streams' size limit removes unread messages; the gateway's log has the error"
	}
	return "finished messages count against the storage quota, because " + string(reason), fix
}

// describeLogSize words the disk space that messages need. copies is the size of their copies in the database.
func describeLogSize(cfg *config.Config, copies int64) (ofLog, ofCopies string) {
	ofCopies = fmt.Sprintf("the copies of unread messages take %s of the database", byteSize(copies))
	stream, quota := int64(cfg.Streams.Retention.MaxBytes), int64(cfg.Limits.StoredBytesPerWorkspace)
	switch {
	case stream == 0:
		return "the log has no size limit, because streams.retention.max_bytes is 0", ofCopies
	case quota == 0:
		ofCopies += ", and can grow to " + byteSize(stream)
	default:
		ofCopies += ", and can grow to about " + byteSize(quota) + " for each workspace"
	}
	where := "on each RabbitMQ node"
	if cfg.EmbeddedLog() {
		where = "on its disk"
	}
	return fmt.Sprintf("the log can grow to %s %s: %d streams of %s (streams.retention.max_bytes)",
		byteSize(app.Streams(cfg)*stream), where, app.Streams(cfg), byteSize(stream)), ofCopies
}

// warnOfRetention prints the lost messages, and why finished ones count against the quota.
func warnOfRetention(p *program, t *adminv1.TotalsResponse) {
	var ofWindows int64
	for _, l := range t.GetMessageLosses() {
		loss := store.Loss{Kind: store.LossKind(l.GetKind()), Workspace: l.GetWorkspace(), Messages: l.GetMessages(), FoundMS: l.GetFoundAtMs()}
		if loss.Kind == store.LostClosedWindow {
			ofWindows += loss.Messages
			continue
		}
		text, fix := describeLostMessages(loss)
		fmt.Fprintf(p.stdout, "\nwarning: %s\n    fix: %s\n", text, fix)
	}
	if ofWindows > 0 {
		fmt.Fprintf(p.stdout, "\nnote: retention has removed messages of closed windows: %d in total\n", ofWindows)
	}
	switch text, fix := describeFallback(keeper.Fallback(t.GetQuotaFallback())); {
	case fix != "":
		fmt.Fprintf(p.stdout, "\nwarning: %s\n    fix: %s\n", text, fix)
	case t.GetQuotaFallback() != "":
		fmt.Fprintf(p.stdout, "\nnote: %s\n", lines(text))
	}
}

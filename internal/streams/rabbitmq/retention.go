package rabbitmq

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/stream"
)

// declareStream creates a stream that does not exist. other reports that it exists with another
// retention or segment size.
func (d *Driver) declareStream(env *environment, name string) (other bool, err error) {
	err = env.DeclareStream(name, stream.NewStreamOptions().
		SetMaxAge(d.opts.MaxAge).
		SetMaxLengthBytes(stream.ByteCapacity{}.B(d.opts.MaxBytes)).
		SetMaxSegmentSizeBytes(stream.ByteCapacity{}.B(d.opts.SegmentBytes))) // an equal one is no error
	if errors.Is(err, stream.PreconditionFailed) {
		if exists, lookup := env.StreamExists(name); lookup == nil && exists {
			return true, nil
		}
	}
	return false, wrapError("declare stream "+name, env.endpoint.address(), err)
}

// SegmentBytes implements [streams.Segmented]. The stream protocol does not show a policy, so the driver relies on
// [Options].RetentionByPolicy.
func (d *Driver) SegmentBytes(n int) (bytes int64, known bool) {
	return d.opts.SegmentBytes, d.opts.RetentionByPolicy || !d.parts[n].declaredOtherwise.Load()
}

// policyCommand returns the shell command that gives the streams the configured retention. The
// stream protocol cannot change it.
func (d *Driver) policyCommand() string { return d.policyCommandFor(fmt.Sprint(d.opts.MaxBytes)) }

// alarmHint says how to end an alarm. Only the operator knows the size that the broker's disk can hold.
func (d *Driver) alarmHint() string {
	return "do not restart the gateways, because calls would then stop too; rabbitmq-diagnostics alarms names the resource; " +
		"add disk space, or shrink each stream to BYTES, which can remove unread messages: " + d.policyCommandFor("BYTES") +
		"; after the alarm, set streams.retention.max_bytes to the same size"
}

func (d *Driver) policyCommandFor(maxBytes string) string {
	names := make([]string, len(d.parts))
	for i, p := range d.parts {
		names[i] = regexp.QuoteMeta(p.name)
	}
	return fmt.Sprintf(`rabbitmqctl set_policy --vhost %s --apply-to queues aether-retention %s '{"max-age":"%ds","max-length-bytes":%s}'`,
		shellQuote(d.endpoints[0].vhost), shellQuote("^("+strings.Join(names, "|")+")$"), d.opts.MaxAge/time.Second, maxBytes)
}

func shellQuote(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }

// reportRetention logs that streams do not have the configured retention, unless a policy sets it.
func (d *Driver) reportRetention(streams []string) {
	if len(streams) > 0 && !d.opts.RetentionByPolicy {
		d.log.Error("streams.retention is not in force: the streams exist with another retention or segment size; "+
			"run the command on a RabbitMQ node, then set rabbitmq.retention_by_policy",
			"streams", strings.Join(streams, ","), "command", d.policyCommand())
	}
}

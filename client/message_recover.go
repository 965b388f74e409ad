package client

import (
	"maps"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// recovery is the cursor of [Options.Recover], and nil in a client that does not recover. A broadcast counts as received
// when it arrives, because the receiver keeps it across a reconnect. Only the goroutine that connects and
// reads uses it.
type recovery struct {
	ticket    []byte
	positions map[string]uint64
}

// introduce adds the cursor to the first frame of a stream.
func (r *recovery) introduce(init *aetherv1.InitConnection) {
	if r != nil && len(r.ticket) > 0 {
		init.Recovery = &aetherv1.RecoveryCursor{Ticket: r.ticket, Positions: maps.Clone(r.positions)}
	}
}

// begin takes the ticket of a new session. After a reconnect that the gateway cannot recover, it reports the
// gaps itself.
func (r *recovery) begin(l *link, reconnected bool) {
	if r == nil {
		return
	}
	if reconnected && len(r.ticket) == 0 {
		clear(r.positions)
		for _, address := range l.sharedAddresses() {
			l.c.notices.put(Gap{Topic: address, Reason: gapReason(aetherv1.HistoryGap_REASON_RECONNECTED)})
		}
	}
	r.ticket = l.accepted.GetRecoveryTicket()
}

// observe moves the cursor past a frame.
func (r *recovery) observe(frame *aetherv1.DownstreamMessage) {
	switch f := frame.GetPayload().(type) {
	case *aetherv1.DownstreamMessage_Msg:
		prefix, _, _ := strings.Cut(f.Msg.GetTopic(), "::")
		if f.Msg.Position != nil && (prefix == "uw" || prefix == "gu" || prefix == "ga") {
			r.positions[f.Msg.GetTopic()] = f.Msg.GetPosition()
		}
	case *aetherv1.DownstreamMessage_Heartbeat:
		if ticket := f.Heartbeat.GetRecoveryTicket(); len(ticket) > 0 {
			r.ticket = ticket
		}
	case *aetherv1.DownstreamMessage_WorkspaceSwitched:
		r.ticket = f.WorkspaceSwitched.GetRecoveryTicket()
		clear(r.positions)
	case *aetherv1.DownstreamMessage_Gap:
		if reason := f.Gap.GetReason(); reason == aetherv1.HistoryGap_REASON_RECONNECTED || reason == aetherv1.HistoryGap_REASON_RECREATED {
			delete(r.positions, f.Gap.GetTopic())
		}
	}
}

// sharedAddresses returns the addresses whose broadcasts a new session receives. If a user's workspace is
// unknown, one empty address stands for them.
func (l *link) sharedAddresses() []string {
	id, workspace := l.c.opts.Identity, l.c.Workspace()
	if workspace == "" {
		workspace = l.accepted.GetWorkspace()
	}
	switch {
	case id.kind == kindAgent:
		return []string{"ga::" + workspace}
	case id.kind == kindMetricsBridge:
		return []string{"metric::receiver0"}
	case id.kind != kindUser:
		return nil
	case workspace == "":
		return []string{""}
	}
	return []string{"gu::" + workspace, "uw::" + id.impl + "::" + workspace}
}

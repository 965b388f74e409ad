package router

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Audience limits who gets a report that names no recipient. The zero value means all listeners.
type Audience struct {
	// Caller is set for a report on a call; see [broadcast.CallerKey].
	Caller string
	// Viewer is the user id of a task's viewer. If it is set, only her windows and the identity Creator get the report.
	// Otherwise Creator gets it in addition to the listeners.
	Viewer, Creator string
	// OtherCreators are further identities that count as Creator, separated by spaces.
	OtherCreators string
	// Private keeps a report on a task without a viewer from all users but Creator.
	Private bool
}

// metadata returns the audience as the metadata of an envelope.
func (a Audience) metadata() map[string]string {
	creators := a.Creator
	if a.OtherCreators != "" {
		creators += " " + a.OtherCreators
	}
	switch viewer := "us::" + a.Viewer; {
	case a.Caller != "":
		return map[string]string{broadcast.CallerKey: a.Caller}
	case a.Viewer == "" && a.Private:
		return map[string]string{broadcast.CallerKey: a.Creator, broadcast.CreatorKey: creators}
	case a.Viewer == "" && a.Creator == "":
		return nil
	case a.Viewer == "":
		return map[string]string{broadcast.CreatorKey: creators}
	case strings.HasPrefix(a.Creator, viewer+"::"):
		return map[string]string{broadcast.ViewerKey: viewer}
	default:
		return map[string]string{broadcast.ViewerKey: viewer, broadcast.CreatorKey: creators}
	}
}

// Report publishes a progress report that has passed [validate.Report]. An empty workspace means
// the one that the sender or the recipient implies. Report returns before the update is stored, and
// only a failure is answered. If it returns an error, the report had no effect.
func (s *Sender) Report(p *aetherv1.ProgressReport, workspace string, audience Audience) *wireerr.Error {
	s.r.stats.Reports.Add(1)
	err := s.report(p, workspace, audience)
	if err != nil {
		s.r.stats.Rejected.Add(1)
	}
	return err
}

func (s *Sender) report(p *aetherv1.ProgressReport, workspace string, audience Audience) *wireerr.Error {
	if !s.principal.Kind.Reports() {
		return wireerr.New(wireerr.PermissionDenied, "only agents, tasks and services report progress")
	}
	recipient, err := parseRecipient(p.GetRecipient())
	if err != nil {
		return err
	}
	if workspace, err = s.reportsIn(workspace, recipient); err != nil {
		return err
	}
	to, bad := address.Progress(workspace)
	if bad != nil {
		return wireerr.New(wireerr.InvalidArgument, "the workspace of the progress: %v", bad)
	}
	if d := acl.DecideProgress(s.principal, to, s.r.rules); !d.Allowed {
		return wireerr.New(wireerr.PermissionDenied, "%s", d.Message(s.principal, to))
	}
	if p.GetRecipient() == "" {
		recipient.user = audience.Viewer
	}
	denied := s.decideRecipient(recipient, workspace)
	if denied != nil && !errors.Is(denied, acl.ErrMembershipExpired) {
		return denied
	}
	e, err := s.r.progressEnvelope(to, &aetherv1.ProgressUpdate{
		Source: s.source, TaskId: p.GetTaskId(), State: p.GetState(), Completion: p.GetCompletion(), Summary: p.GetSummary(),
		Step: p.GetStep(), TimestampMs: s.r.nowMS(), Workspace: workspace, RequestId: p.GetRequestId(), Metadata: p.GetMetadata(),
		Recipient: p.GetRecipient(), Kind: p.GetKind(), MessageId: newID(s.r.nowMS()),
	})
	if err != nil {
		return err
	}
	if err := s.r.checkReportQuota(workspace, p.GetTaskId(), len(e.Payload)); err != nil {
		return err
	}
	// This follows the quota, because the session still stores such a report with its task. A report that names
	// no recipient goes on to the task's creator.
	if denied != nil && p.GetRecipient() != "" {
		return denied
	}
	if err := s.checkRates(e); err != nil {
		return err
	}
	e.Source, e.Metadata = s.source, audience.metadata()
	d := draft{envelope: *e, requestID: p.GetRequestId(), silent: true}
	part := s.r.partitionOf(e.Topic)
	part.mu.Lock()
	defer part.mu.Unlock()
	return part.submit(s, &d)
}

// reportsIn returns the workspace of a report.
func (s *Sender) reportsIn(named string, r recipient) (string, *wireerr.Error) {
	switch only, one := s.principal.Workspaces.Only(); {
	case s.principal.Kind.WorkspaceScoped():
		if named != "" && named != s.principal.Workspace {
			return "", wireerr.New(wireerr.PermissionDenied, "the task is in another workspace")
		}
		return s.principal.Workspace, nil
	case named != "":
		return named, nil
	case r.to.Workspace() != "":
		return r.to.Workspace(), nil
	case one:
		return only, nil
	}
	return "", wireerr.New(wireerr.InvalidArgument,
		"cannot determine the workspace of the progress report: neither a task nor a recipient gives one, and the credential covers several")
}

// recipient is the only receiver of a report. The zero value means all listeners.
type recipient struct {
	to   address.Address // one identity
	user string          // all windows of a user
}

// parseRecipient reads an identity, or us::{user}.
func parseRecipient(text string) (recipient, *wireerr.Error) {
	if text == "" {
		return recipient{}, nil
	}
	if a, err := address.Parse(text); err == nil {
		switch a.Prefix() {
		case address.PrefixAgent, address.PrefixUniqueTask, address.PrefixTask, address.PrefixUser:
			return recipient{to: a}, nil
		}
	} else if user, ok := address.ParseUser(text); ok {
		return recipient{user: user}, nil
	}
	return recipient{}, wireerr.New(wireerr.InvalidArgument,
		"recipient must be the identity of an agent, a task or a user's window, or us::{user} for all windows of a user")
}

// decideRecipient denies a recipient that is outside the workspace, or that the sender may not send
// to.
func (s *Sender) decideRecipient(r recipient, workspace string) *wireerr.Error {
	to := r.to
	if r.user != "" {
		var err error
		if to, err = address.UserWorkspace(r.user, workspace); err != nil {
			return wireerr.New(wireerr.InvalidArgument, "recipient: %v", err)
		}
	}
	if to.IsZero() {
		return nil
	}
	d := acl.DecideRecipient(s.principal, to, workspace, s.r.workspaces.Members(), s.r.rules)
	if d.Allowed {
		return nil
	}
	denied := wireerr.New(wireerr.PermissionDenied, "recipient: %s", d.Message(s.principal, to))
	if d.Reason == acl.ReasonExpired {
		return denied.Because(acl.ErrMembershipExpired)
	}
	return denied
}

// Notify publishes a progress update of the gateway itself. It fills in a missing time and message
// id. The recipient, an identity or us::{user}, gets the update even if it is the update's source.
//
// Notify does not wait. It calls stored, if that is set, once the update is stored. An error means
// that it is not stored. A later failure is not reported.
func (r *Router) Notify(u *aetherv1.ProgressUpdate, stored func()) error {
	to, err := address.Progress(u.GetWorkspace())
	if err != nil {
		return fmt.Errorf("router: a notice: %w", err)
	}
	u = proto.CloneOf(u)
	if u.TimestampMs == 0 {
		u.TimestampMs = r.nowMS()
	}
	if u.MessageId == "" {
		u.MessageId = newID(u.TimestampMs)
	}
	e, rejected := r.progressEnvelope(to, u)
	if rejected != nil {
		return rejected
	}
	err = r.appendRecord(e, stored)
	if err == nil {
		r.stats.Notices.Add(1)
	}
	return err
}

// appendRecord numbers an envelope of the gateway itself, and appends it to the log of its address. stored may be nil.
func (r *Router) appendRecord(e *envelope.Envelope, stored func()) error {
	p := r.partitionOf(e.Topic)
	p.mu.Lock()
	defer p.mu.Unlock()
	e.Seq = p.seq + 1
	p.scratch = e.Append(p.scratch[:0])
	if err := p.writer.Append(p.scratch, pending{seq: e.Seq, stored: stored}); err != nil {
		return appendError(err)
	}
	p.seq = e.Seq
	return nil
}

// progressEnvelope returns the envelope of an update, without a sequence number.
func (r *Router) progressEnvelope(to address.Address, u *aetherv1.ProgressUpdate) (*envelope.Envelope, *wireerr.Error) {
	e := &envelope.Envelope{
		TimestampMS: u.GetTimestampMs(), Workspace: u.GetWorkspace(), MessageID: u.GetMessageId(), Drawn: true,
		Topic: to.String(), Origin: r.origin, Kind: envelope.Progress,
	}
	if err := r.stampGeneration(to, e); err != nil {
		return nil, err
	}
	payload, err := proto.Marshal(u)
	if err != nil {
		return nil, wireerr.New(wireerr.InvalidArgument, "the progress cannot be encoded").Because(err)
	}
	if n := len(payload); n > r.MaxPayload() {
		return nil, wireerr.New(wireerr.PayloadTooLarge, "the progress has %d bytes; the limit is %d", n, r.MaxPayload()).
			With("size", strconv.Itoa(n)).With("limit", strconv.Itoa(r.MaxPayload()))
	}
	e.Payload = payload
	return e, nil
}

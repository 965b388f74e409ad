package router

import (
	"cmp"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/router/validate"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// ownEvents is how a sender addresses the events of its workspace.
const ownEvents = "event::*"

// taskSubjects begins the subject of the gateway's message about the end of a task. A handler of "task.*" would read
// any subject with this prefix as an end, so users may send none where the gateway lists their agents. Elsewhere
// they reach every agent with any message, and the agent checks its senders.
const taskSubjects = "task."

// target returns the address of a send. It resolves ownEvents first, so that the permissions and
// the rules see the real address.
func (s *Sender) target(msg *aetherv1.SendMessage) (address.Address, *wireerr.Error) {
	topic := msg.GetTargetTopic()
	if topic == ownEvents {
		only, _ := s.principal.Workspaces.Only()
		ws := cmp.Or(s.principal.Workspace, msg.GetAppWorkspace(), only)
		if ws == "" {
			return address.Address{}, wireerr.New(wireerr.InvalidTopic, "%s needs app_workspace: the sender has no single workspace", ownEvents)
		}
		topic = "event::" + ws
	}
	to, bad := address.Parse(topic)
	if bad != nil {
		return to, wireerr.New(wireerr.InvalidTopic, "%v", bad)
	}
	return to, nil
}

// admit makes the send checks and stamps the envelope with its workspace generation and its age
// limit. Every message passes it: a client's, a forwarded one and a replayed one. msg is the
// client's frame, or nil for a message that the gateway republishes. The order of the checks decides
// which error a client sees. admit returns the grant lookup that the send must wait for, if any.
func (s *Sender) admit(to address.Address, e *envelope.Envelope, msg *aetherv1.SendMessage) (grant *pendingGrant, err *wireerr.Error) {
	if d := s.r.Decide(s.principal, to); !d.Allowed {
		return nil, wireerr.New(wireerr.PermissionDenied, "%s", d.Message(s.principal, to))
	}
	if msg != nil {
		if grant, err = s.checkFrame(to, e, msg); err != nil {
			return nil, err
		}
		if err := s.checkRates(e); err != nil {
			return nil, err
		}
		if err := validate.Contents(msg, to, e, s.r.MaxPayload()); err != nil {
			return nil, err
		}
	}
	e.AwaitedWorkspaces = s.r.AwaitedWorkspaces(s.principal, to, e.Workspace)
	return grant, s.r.stamp(to, e)
}

// stamp gives an envelope its age limit and the generation of its workspace.
func (r *Router) stamp(to address.Address, e *envelope.Envelope) *wireerr.Error {
	if age := r.opts.Topics.MaxAge(to).Milliseconds(); age > 0 && (e.ExpiresAtMS == 0 || e.TimestampMS+age < e.ExpiresAtMS) {
		e.ExpiresAtMS, e.ByRetention = e.TimestampMS+age, true
	}
	return r.stampGeneration(to, e)
}

// checkFrame checks the workspace, the reply address, the subject, the grant and the sizes in a client's frame. It stamps a user's roles.
func (s *Sender) checkFrame(to address.Address, e *envelope.Envelope, msg *aetherv1.SendMessage) (grant *pendingGrant, err *wireerr.Error) {
	e.Workspace, err = s.workspace(msg, to)
	if err != nil {
		return nil, err
	}
	if roles := s.principal.Roles; roles != nil && !acl.ReachesUsers(to) {
		e.Roles = roles.Kept(cmp.Or(to.Workspace(), e.Workspace), to, s.r.rules)
	}
	if err := s.decideMetrics(to, e.Workspace); err != nil {
		return nil, err
	}
	// The receiver replies with its own permissions, which the sender must not borrow.
	if replyTo := msg.GetMetadata()[replyToKey]; replyTo != "" && replyTo != s.source {
		return nil, wireerr.New(wireerr.PermissionDenied, "the metadata %s must be the sender's own address, %s", replyToKey, s.source)
	}
	if msg.GetAwaitReply() {
		if err := s.checkReplyAllowed(to); err != nil {
			return nil, err
		}
	}
	restricted := s.principal.Kind == acl.User && s.r.opts.UserAgents != nil
	if restricted && strings.HasPrefix(msg.GetSubject(), taskSubjects) && !acl.ReachesUsers(to) {
		return nil, wireerr.New(wireerr.PermissionDenied, "a user cannot send a subject that begins with %q, because those report the end of a task", taskSubjects)
	}
	if e.AgentScoped {
		e.OwnerScoped = s.principal.Kind == acl.Service || s.principal.Kind == acl.User
	}
	if grant, err = s.authorize(msg, to, e); err != nil {
		return nil, err
	}
	return grant, validate.Sizes(msg, s.r.MaxPayload())
}

// checkReplyAllowed rejects a request that would take effect, although its sender could never learn the result.
func (s *Sender) checkReplyAllowed(to address.Address) *wireerr.Error {
	receiver, known := acl.ReceiverAt(to)
	if !known {
		return nil
	}
	d := s.r.Decide(&receiver, s.principal.Address)
	if d.Allowed {
		return nil
	}
	return wireerr.New(wireerr.PermissionDenied, "the request is not sent, because %s may not reply to it: %s", to, d.Message(&receiver, s.principal.Address))
}

// stampGeneration records the generation of a message's workspace, which must exist.
func (r *Router) stampGeneration(to address.Address, e *envelope.Envelope) *wireerr.Error {
	generation, name, exists := r.workspaces.Stamp(to, e.Workspace)
	if !exists {
		return wireerr.New(wireerr.NotFound, "%s", workspace.NotFoundText(name))
	}
	e.Era = generation
	return nil
}

// workspace returns the workspace to stamp: the sender's, or the target's if the sender has no
// single one.
func (s *Sender) workspace(msg *aetherv1.SendMessage, to address.Address) (string, *wireerr.Error) {
	if s.principal.Workspace != "" {
		if app := msg.GetAppWorkspace(); app != "" && app != s.principal.Workspace {
			return "", wireerr.New(wireerr.PermissionDenied, "app_workspace is not the workspace of the sender")
		}
		return s.principal.Workspace, nil
	}
	if ws := to.Workspace(); ws != "" {
		return ws, nil
	}
	app := msg.GetAppWorkspace()
	if app == "" {
		if to.Prefix() == address.PrefixMetric {
			return "", wireerr.New(wireerr.InvalidArgument, "app_workspace is missing: the sender has no single workspace")
		}
		return "", nil
	}
	if err := address.ValidWorkspace(app); err != nil {
		return "", wireerr.New(wireerr.InvalidArgument, "app_workspace: %v", err)
	}
	if !acl.CoversWorkspace(s.principal, app) {
		return "", wireerr.New(wireerr.PermissionDenied, "app_workspace is not covered by the credential")
	}
	return app, nil
}

// decideMetrics checks the rules for a metric whose workspace comes from the frame.
func (s *Sender) decideMetrics(to address.Address, workspace string) *wireerr.Error {
	if to.Prefix() != address.PrefixMetric || to.Workspace() != "" || s.principal.Workspace != "" {
		return nil // Decide has seen its workspace
	}
	if d := acl.DecideMetrics(s.principal, workspace, s.r.rules); !d.Allowed {
		return wireerr.New(wireerr.PermissionDenied, "%s", d.Message(s.principal, to))
	}
	return nil
}

// Decide reports whether p may send to an address, by the default matrix, the memberships and the
// rules.
func (r *Router) Decide(p *acl.Principal, to address.Address) acl.Decision {
	return acl.DecideWith(p, to, r.workspaces.Members(), r.rules)
}

// AwaitedWorkspaces returns the [envelope.Envelope.AwaitedWorkspaces] of a send that [Router.Decide] has allowed. It is
// nil unless only the receiver's grace allows the send. own is the message's workspace, or "".
func (r *Router) AwaitedWorkspaces(p *acl.Principal, to address.Address, own string) []string {
	members := r.workspaces.Members()
	if to.Prefix() != address.PrefixUser || p.Exempt() || members.InWorkspace(to.UserID(), own) || r.rules.Effect(p, acl.ActionSend, to) == acl.Allow {
		return nil
	}
	reach := p.Workspaces
	if p.Kind.WorkspaceScoped() {
		reach = acl.Workspaces(p.Workspace)
	}
	return members.Awaited(to.UserID(), reach, own)
}

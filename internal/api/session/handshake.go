package session

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/google/uuid"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Serve serves one connection from its first frame to its end. The error is
// the status of the stream.
func (m *Manager) Serve(st Stream) error {
	var s *Session
	var err error
	// The handshake runs on its own goroutine, because it needs twice the stack of a running
	// session. The stream's goroutine would keep that stack for as long as the session lives.
	begun := make(chan struct{})
	m.wg.Go(func() {
		defer close(begun)
		s, err = m.begin(st)
	})
	if <-begun; err != nil {
		return err
	}
	err = s.run()
	m.auditDisconnect(s, err)
	m.o.Logger.Info("disconnected", "identity", s.identity, "session", s.id, "code", status.Code(err).String(), "reason", status.Convert(err).Message())
	return err
}

// begin runs the handshake and returns a session that is ready to run.
func (m *Manager) begin(st Stream) (*Session, error) {
	if m.isDraining() {
		return nil, errDraining()
	}
	if err := m.checkThrottle(st); err != nil {
		return nil, err
	}
	init, err := m.admit(st)
	if err == nil && m.isDraining() {
		err = errDraining()
	}
	var s *Session
	if err == nil {
		s, err = m.open(st, init)
	}
	if _, over := errors.AsType[overAdmission](err); over {
		m.stats.OverAdmission.Add(1)
		m.auditOverAdmission()
		return nil, err
	}
	if err != nil {
		m.stats.Refused.Add(1)
		m.auditRejected(st, init, err)
		level := slog.LevelInfo
		if status.Code(err) == codes.ResourceExhausted { // a throttled address could flood the log
			level = slog.LevelDebug
		}
		m.o.Logger.Log(st.Context(), level, "connection refused", "peer", st.Peer(), "code", status.Code(err).String(), "reason", status.Convert(err).Message())
		return nil, err
	}
	m.stats.Connects.Add(1)
	if s.resumed {
		m.stats.Resumed.Add(1)
	}
	m.o.Logger.Info("connected", "identity", s.identity, "session", s.id, "peer", st.Peer())
	m.auditConnect(s)
	return s, nil
}

// admit reads the first frame, and applies the admission rate. A stream that names no identity counts
// as a user's, so that it takes nothing from the workers.
func (m *Manager) admit(st Stream) (*aetherv1.InitConnection, error) {
	done, err := m.admission.expectInit(m.o.InitTimeout)
	if err != nil {
		return nil, err
	}
	defer done()
	init, err := m.receiveInit(st)
	kind := acl.User
	if id, invalid := claimedIdentity(init); invalid == nil {
		kind = id.Kind
	}
	return init, cmp.Or(m.admission.admit(kind), err)
}

type received struct {
	frame *aetherv1.UpstreamMessage
	err   error
}

// receiveInit waits for the first frame, which must be an init.
func (m *Manager) receiveInit(st Stream) (*aetherv1.InitConnection, error) {
	first := make(chan received, 1)
	m.wg.Go(func() {
		frame, err := st.Recv()
		first <- received{frame, err}
	})
	timeout := time.NewTimer(m.o.InitTimeout)
	defer timeout.Stop()
	select {
	case r := <-first:
		if r.err != nil {
			if _, malformed := errors.AsType[*MalformedError](r.err); malformed {
				return nil, status.Error(codes.InvalidArgument, "the first frame is malformed")
			}
			if status.Code(r.err) == codes.Unknown {
				return nil, status.Error(codes.InvalidArgument, "the stream ended before its first frame")
			}
			return nil, r.err
		}
		init := r.frame.GetInit()
		if init == nil {
			return nil, status.Error(codes.InvalidArgument, "the first frame must be init")
		}
		return init, nil
	case <-timeout.C:
		return nil, status.Errorf(codes.DeadlineExceeded, "no init within %s", m.o.InitTimeout)
	case <-st.Context().Done():
		return nil, status.FromContextError(st.Context().Err()).Err()
	}
}

// defaultInstance is the instance id of a workflow engine or metrics bridge that names none.
const defaultInstance = "default"

// claimedIdentity returns the identity that an init frame claims.
func claimedIdentity(init *aetherv1.InitConnection) (auth.Identity, error) {
	switch id := init.GetIdentity().(type) {
	case *aetherv1.InitConnection_Agent:
		return auth.Identity{Kind: acl.Agent, Workspace: id.Agent.GetWorkspace(), Implementation: id.Agent.GetImplementation(), Specifier: id.Agent.GetSpecifier()}, nil
	case *aetherv1.InitConnection_Task:
		task := auth.Identity{Kind: acl.UniqueTask, Workspace: id.Task.GetWorkspace(), Implementation: id.Task.GetImplementation(), Specifier: id.Task.GetUniqueSpecifier()}
		if task.Specifier == "" {
			task.Kind, task.Replica = acl.Task, declares(init, extensionApps)
		}
		return task, nil
	case *aetherv1.InitConnection_User:
		return auth.Identity{Kind: acl.User, UserID: id.User.GetUserId(), Window: id.User.GetWindowId(), Workspace: init.GetWorkspace()}, nil
	case *aetherv1.InitConnection_Orchestrator:
		return auth.Identity{Kind: acl.Orchestrator, Implementation: id.Orchestrator.GetImplementation(), Specifier: id.Orchestrator.GetSpecifier()}, nil
	case *aetherv1.InitConnection_WorkflowEngine:
		return auth.Identity{Kind: acl.WorkflowEngine, Specifier: cmp.Or(id.WorkflowEngine.GetInstanceId(), defaultInstance)}, nil
	case *aetherv1.InitConnection_MetricsBridge:
		return auth.Identity{Kind: acl.MetricsBridge, Specifier: cmp.Or(id.MetricsBridge.GetInstanceId(), defaultInstance)}, nil
	case *aetherv1.InitConnection_Bridge:
		return auth.Identity{Kind: acl.Bridge, Implementation: id.Bridge.GetImplementation(), Specifier: id.Bridge.GetSpecifier()}, nil
	case *aetherv1.InitConnection_Service:
		if id.Service.GetReplica() && !declares(init, extensionApps) {
			return auth.Identity{}, status.Errorf(codes.InvalidArgument, "a replica of a service needs the extension %s", extensionApps)
		}
		return auth.Identity{Kind: acl.Service, Implementation: id.Service.GetImplementation(), Specifier: id.Service.GetSpecifier(), Replica: id.Service.GetReplica()}, nil
	}
	return auth.Identity{}, status.Error(codes.InvalidArgument, "init names no identity")
}

// open authenticates the client, takes the lease and subscribes. On an error it undoes those steps.
// The error is the status of the stream.
func (m *Manager) open(st Stream, init *aetherv1.InitConnection) (*Session, error) {
	ctx := st.Context()
	id, err := claimedIdentity(init)
	if err != nil {
		return nil, err
	}
	principal, credential, err := m.loginWithOverride(ctx, st, init, id)
	if err != nil {
		return nil, err
	}
	extensions, err := negotiate(init.GetExtensions())
	if err != nil {
		return nil, err
	}
	if err := checkInstance(init); err != nil {
		return nil, err
	}
	mailbox, err := m.mailboxOptions(init.GetDelivery())
	if err == nil {
		err = checkProfiles(init)
	}
	if err != nil {
		return nil, err
	}
	filters, err := parseFilters(init.GetDelivery())
	if err != nil {
		return nil, err
	}
	downlink, isDownlink := st.(Downlink)
	if isDownlink {
		if mailbox.Mode != delivery.Client {
			return nil, status.Error(codes.InvalidArgument, "a browser must acknowledge its messages: set delivery.ack_mode in init to CLIENT")
		}
		if err := downlink.Enter(id); err != nil {
			m.stats.OverSessionLimit.Add(1)
			return nil, err
		}
	}
	select {
	case <-m.o.Router.Serving():
	default:
		return nil, status.Error(codes.Unavailable, "the gateway is starting; reconnect in a moment")
	}
	leave, err := m.admission.enter(ctx, id.Kind)
	if err != nil {
		return nil, err
	}
	defer leave()
	if err := m.ensureWorkspace(ctx, &principal, credential); err != nil {
		return nil, err
	}
	s := &Session{
		m: m, st: st, id: uuid.NewString(), principal: principal,
		hasDeliveryOptions: init.GetDelivery() != nil, connectedAt: m.o.Now(), extensions: extensions, instance: init.GetClientInstance(),
		ended: make(chan struct{}), flush: make(chan struct{}), pumpDone: make(chan struct{}), park: make(chan struct{}), idle: make(chan struct{}, 1), tornDown: make(chan struct{}),
	}
	if isDownlink {
		s.downlink, s.uploads = downlink, newUploads()
	}
	if b, ok := st.(Batching); ok && init.GetDelivery().GetBatch() {
		b.TakeBatches()
		s.batches = b
	}
	resume := resumeID(init)
	if id.Kind == acl.Task && id.Specifier == "" {
		if id, err = m.assignTaskID(ctx, s, id, init, credential); err != nil {
			return nil, err
		}
	}
	s.identity, s.kind, s.claimedID = id.String(), id.Kind, id
	if err := filterStatus(m.o.Router.MayFilter(&s.principal, filters)); err != nil {
		return nil, err
	}
	generation, _ := m.o.Router.Workspaces().Check(principal.Workspace)
	s.location.Store(&location{principal.Workspace, generation})
	s.lifetime.held.Store(newHeldCredential(credential, m.o.Now()))
	lease, err := m.claimLease(ctx, s, resume)
	if err != nil {
		return nil, err
	}
	s.account, err = m.openAccount(ctx, s, credential)
	if err != nil {
		m.release(s)
		return nil, err
	}
	s.claimMemory(credential.Source(&s.principal))
	mailbox.Lagged, mailbox.Shares = s.endLagging, s.unread.mailbox
	s.box = delivery.NewMailbox(mailbox)
	s.sender = m.o.Router.NewSender(&s.principal, s.identity, s.lease, s.box, s.endSlowReader)
	s.sender.Limit(s.account)
	if s.negotiated(extensionOutages) {
		s.sender.ThrottleOutages()
	}
	s.sender.OnDenied(func(target string, err *wireerr.Error) { s.auditRejection("send", target, err) }) // the router counts it
	if tasks := m.o.Tasks; tasks != nil {
		s.sender.OnShortage(func(messageID string, shortage *quota.Shortage) {
			tasks.RoomWaits.NoteMessage(s.id, messageID, shortage)
		})
	}
	if err := m.checkMembership(ctx, &principal, id, credential.ExpiresAt); err != nil {
		m.release(s)
		return nil, err
	}
	if err := m.announceCard(ctx, s, init.GetCard()); err != nil {
		m.release(s)
		return nil, err
	}
	// Read the keys concurrently with the subscription, because both wait for the store.
	s.config = make(chan *aetherv1.ConfigSnapshot, 1)
	m.wg.Go(func() {
		defer close(s.config)
		s.guard(func() { s.config <- s.configSnapshot(credential.Run) })
	})
	if err := m.startReading(ctx, s, init, filters, lease); err != nil {
		s.box.Close() // returns its buffers to the budget
		m.release(s)
		return nil, err
	}
	s.attachHTTP()
	s.worker = s.newWorker(init)
	if err := s.admitWorker(ctx, credential.Run); err != nil {
		s.tearDown(cause{})
		return nil, err
	}
	s.negotiateLiveness(init.GetLiveness())
	if err := m.add(s); err != nil {
		s.tearDown(cause{})
		return nil, err
	}
	if s.endIfLeaseLost() || s.endIfRevoked() || s.endIfWorkspaceLost() { // the manager could not end the session before it was added
		s.tearDown(cause{})
		return nil, s.why.err
	}
	if s.worker != nil {
		m.o.Tasks.Dispatcher().Join(s.worker)
	}
	return s, nil
}

// verifyRenewal verifies the credential of a renewal, and binds the identity to it. Unlike
// [Manager.login], it counts no failure. Its errors are those of package auth.
func (m *Manager) verifyRenewal(ctx context.Context, presented auth.Presented, id auth.Identity) (acl.Principal, *auth.Credential, error) {
	credential, err := m.o.Verifier.Verify(ctx, presented.Token())
	if err != nil {
		return acl.Principal{}, nil, err
	}
	principal, err := credential.Bind(id)
	if err != nil {
		return acl.Principal{}, nil, err
	}
	return principal, credential, m.revoked(credential, id.String())
}

// revoked returns an error if a credential is revoked, or its signing key withdrawn.
func (m *Manager) revoked(c *auth.Credential, identity string) error {
	if c.Withdrawn() {
		return auth.ErrRevoked
	}
	if m.o.Revocations == nil {
		return nil
	}
	return m.o.Revocations.Revoked(c, identity)
}

// checkMembership records the memberships in a user's credential, and then rejects a user who is
// not a member of the initial workspace. An operator's override can exclude a user whose credential
// covers it.
func (m *Manager) checkMembership(ctx context.Context, p *acl.Principal, id auth.Identity, until time.Time) error {
	if err := m.recordMembership(ctx, p, id, until); err != nil {
		return status.Error(codes.Unavailable, "the membership could not be stored; reconnect")
	}
	if id.Kind == acl.User && p.Workspace != "" && !m.o.Router.Members().InWorkspace(id.UserID, p.Workspace) {
		return status.Errorf(codes.PermissionDenied, "the user has "+wireerr.PhraseNoMembership+" in workspace %q", p.Workspace)
	}
	return nil
}

// recordMembership stores the workspaces of a user's verified credential as memberships.
func (m *Manager) recordMembership(ctx context.Context, p *acl.Principal, id auth.Identity, until time.Time) error {
	if id.Kind != acl.User {
		return nil
	}
	err := m.o.Router.Members().Learn(ctx, id.UserID, p.Workspaces.Names(), until)
	if err != nil {
		m.o.Logger.Warn("a membership could not be stored", "user", id.UserID, "error", err)
	}
	return err
}

func (m *Manager) mailboxOptions(d *aetherv1.DeliveryOptions) (delivery.Options, error) {
	o := delivery.Options{MaxUnacked: m.o.MaxUnacked, QueueBytes: m.o.QueueBytes, Budget: m.o.Budget}
	switch d.GetAckMode() {
	case aetherv1.AckMode_ACK_MODE_UNSPECIFIED, aetherv1.AckMode_ACK_MODE_AUTO:
	case aetherv1.AckMode_ACK_MODE_CLIENT:
		o.Mode = delivery.Client
	default:
		return o, status.Errorf(codes.InvalidArgument, "ack_mode %d is unknown", d.GetAckMode())
	}
	if n := d.GetMaxUnacked(); n > 0 {
		o.MaxUnacked = int(min(n, uint32(m.o.MaxWindow)))
	}
	return o, nil
}

package session

import (
	"context"
	"errors"
	"net/netip"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/proxy"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/local"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
	"github.com/aether-gateway/gateway/internal/testutil/testkey"
)

// A rig is a manager on a real router, in virtual time. Its sessions have passed the handshake, but do not run. So a
// test can make one check of access at a time, and no later check hides a missing one.
type rig struct {
	*Manager
	t   *testing.T
	key auth.Key
	// ahead moves the clock of credentials, without running any timer.
	ahead time.Duration
	// revokedID is the id of the one revoked credential.
	revokedID string
	// midHandshake runs once, after the login of the first session that has the recovery extension.
	midHandshake func()
	lookUp       func() (presence.SessionInfo, error) // replaces the lookup of sessions, unless it is nil
	lastLease    presence.Lease
}

// withRig runs a test on a gateway with the workspaces w and v.
func withRig(t *testing.T, test func(*testing.T, *rig)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		r := &rig{t: t, midHandshake: func() {}}
		var err error
		r.key, err = auth.NewKey("test", []byte(testkey.Of(t)))
		r.must(err)
		keys, err := auth.NewKeys(r.key)
		r.must(err)
		verifier, err := auth.NewVerifier(auth.Options{Keys: keys, Clock: r.now})
		r.must(err)
		database := sqlitetest.Open(t, filepath.Join(t.TempDir(), "test.db"))
		db, err := sqlite.Open(t.Context(), database, sqlite.Options{})
		r.must(err)
		leases, driver := local.New(nil), streamstest.NewMemory(1).Driver()
		routes := router.New(router.Options{Driver: driver, Placement: streams.Placement{Partitions: 1}, Store: db, Members: db, Workspaces: db, Rules: db, Feed: db})
		peers := rpc.NewPeers(leases, nil)
		relay := proxy.New(proxy.Options{Network: leases, Peers: peers})
		r.Manager = NewManager(Options{
			Router: routes, Presence: rigPresence{leases, r}, Verifier: verifier, Proxy: relay, Peers: peers,
			Revocations: r, Shares: db.Shares(), Now: r.now,
			History: db.History,
			SharedSecret: func(context.Context) (string, error) {
				r.midHandshake()
				return "secret", nil
			},
		})
		defer func() {
			for _, s := range r.all() {
				s.end(cause{})
				s.tearDown(cause{})
			}
			r.must(r.Close(t.Context()))
			relay.Close()
			peers.Close()
			r.must(errors.Join(routes.Close(t.Context()), leases.Close(t.Context()), driver.Close(), db.Close(), database.Close()))
		}()
		r.must(leases.Start(t.Context(), r.Manager))
		<-routes.Ready()
		for _, name := range []string{"w", "v"} {
			_, _, err = routes.Workspaces().Create(t.Context(), name, "test")
			r.must(err)
		}
		test(t, r)
	})
}

type rigPresence struct {
	presence.Gateway
	r *rig
}

func (p rigPresence) Claim(ctx context.Context, c presence.Claim) (presence.ClaimResult, error) {
	result, err := p.Gateway.Claim(ctx, c)
	p.r.lastLease = result.Lease
	return result, err
}

func (p rigPresence) Find(ctx context.Context, id string) (presence.SessionInfo, error) {
	if p.r.lookUp != nil {
		return p.r.lookUp()
	}
	return p.Gateway.Find(ctx, id)
}

func (r *rig) now() time.Time { return time.Now().Add(r.ahead) }

func (r *rig) Revoked(c *auth.Credential, _ string) error {
	if c.ID != "" && c.ID == r.revokedID {
		return auth.ErrRevoked
	}
	return nil
}

func (r *rig) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r *rig) wantCode(what string, err error, want codes.Code) {
	r.t.Helper()
	if status.Code(err) != want {
		r.t.Errorf("%s: %v, want %s", what, err, want)
	}
}

func (r *rig) expire()    { r.ahead += 2 * time.Hour }
func (r *rig) revokeAnn() { r.revokedID = "ann" }
func (r *rig) loseLease() { r.must(r.o.Presence.Release(r.t.Context(), r.lastLease)) }

func (r *rig) removeAnnFrom(workspace string) {
	r.must(r.o.Router.Workspaces().SetOverride(r.t.Context(), workspace, "ann", store.OverrideOut))
	r.must(r.o.Router.Members().Refresh(r.t.Context()))
}

// A rigClient is a credential and the identity that it claims.
type rigClient struct {
	claims auth.Claims
	init   *aetherv1.InitConnection
}

// userOf returns a user who begins in the first of her workspaces. Her credential's id is her name.
func userOf(name string, workspaces ...string) rigClient {
	return rigClient{auth.Claims{Kind: auth.KindUser, User: name, ID: name, Workspaces: workspaces}, &aetherv1.InitConnection{
		Identity:  &aetherv1.InitConnection_User{User: &aetherv1.UserIdentity{UserId: name, WindowId: "1"}},
		Workspace: workspaces[0], Delivery: &aetherv1.DeliveryOptions{},
		Extensions: []*aetherv1.ExtensionDeclaration{{Uri: extensionRecovery}},
	}}
}

func serviceOf(workspaces ...string) rigClient {
	return rigClient{auth.Claims{Kind: auth.KindService, Impl: "web", Spec: "*", Workspaces: workspaces}, &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_Service{Service: &aetherv1.ServiceIdentity{Implementation: "web", Specifier: "1"}},
	}}
}

func engineOf(workspaces ...string) rigClient {
	return rigClient{auth.Claims{Kind: auth.KindWorkflowEngine, Spec: "*", Workspaces: workspaces}, &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_WorkflowEngine{WorkflowEngine: &aetherv1.WorkflowEngineIdentity{InstanceId: "1"}},
	}}
}

func metricsBridgeOf(instance string, workspaces ...string) rigClient {
	return rigClient{auth.Claims{Kind: auth.KindMetricsBridge, Spec: "*", Workspaces: workspaces}, &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_MetricsBridge{MetricsBridge: &aetherv1.MetricsBridgeIdentity{InstanceId: instance}},
	}}
}

// requester returns a request with a token that is valid for an hour.
func (r *rig) requester(c rigClient) Requester {
	c.claims.ExpiresAt = r.now().Add(time.Hour)
	token, err := auth.Mint(r.key, c.claims)
	r.must(err)
	return Requester{Authorization: []string{"Bearer " + token}, Transport: auth.Transport{Peer: netip.IPv6Loopback()}}
}

type rigStream struct {
	stillStream
	from Requester
	sent int
}

func (s *rigStream) Authorization() []string   { return s.from.Authorization }
func (s *rigStream) Transport() auth.Transport { return s.from.Transport }
func (s *rigStream) Peer() string              { return "test" }
func (s *rigStream) Lost() bool                { return false }

func (s *rigStream) Send([]byte) error {
	s.sent++
	return nil
}

func (r *rig) dial(c rigClient) (*Session, error) {
	defer synctest.Wait()
	return r.open(&rigStream{stillStream: stillStream{ctx: r.t.Context()}, from: r.requester(c)}, c.init)
}

func (r *rig) connect(c rigClient) *frameHandler {
	r.t.Helper()
	s, err := r.dial(c)
	r.must(err)
	return &frameHandler{Session: s}
}

// takeFrames empties a session's mailbox, and returns the number of frames.
func takeFrames(s *frameHandler) int {
	synctest.Wait()
	var batch delivery.Batch
	s.box.Take(&batch)
	return len(batch.Frames)
}

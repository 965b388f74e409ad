package grants

import (
	"context"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// world fakes the service's dependencies: members, sessions, revocations and the clock.
type world struct {
	mu       sync.Mutex
	out      map[[2]string]bool // pairs of user and workspace without membership
	sessions map[string]string  // identities by session
	now      time.Time
	void     map[string]bool // revoked proofs, by id
}

func newWorld() *world {
	return &world{out: map[[2]string]bool{}, sessions: map[string]string{}, void: map[string]bool{}, now: time.Now().Truncate(time.Second)}
}

func (w *world) InWorkspace(user, ws string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return !w.out[[2]string{user, ws}]
}
func (w *world) Lapse(_, _ string) acl.Lapse { return acl.NoLapse }

func (w *world) LapseInAny(string, acl.WorkspaceSet) acl.Lapse { return acl.NoLapse }

func (w *world) InAny(string, acl.WorkspaceSet) bool { return true }
func (w *world) Barred(string, string) bool          { return false }

func (w *world) Held(name string) (held, certain bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, identity := range w.sessions {
		held = held || identity == name
	}
	return held, true
}

func (w *world) Find(_ context.Context, id string) (presence.SessionInfo, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	identity, ok := w.sessions[id]
	if !ok {
		return presence.SessionInfo{}, presence.ErrNotFound
	}
	return presence.SessionInfo{SessionID: id, Names: []string{identity}}, nil
}

func (w *world) clock() time.Time {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.now
}

func (w *world) advance(d time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.now = w.now.Add(d)
}

func (w *world) decide(p *acl.Principal, to address.Address) acl.Decision {
	return acl.DecideWith(p, to, w, nil)
}

func (w *world) revoked(p *Proof, _ string) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.void[p.ID]
}

func (w *world) options() Options {
	return Options{Decide: w.decide, Members: w, Presence: w, Now: w.clock, Revoked: w.revoked}
}

// service starts a Service on a new store. change may be nil.
func (w *world) service(t *testing.T, change func(*Options)) *Service {
	t.Helper()
	ctx := context.Background()
	file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "test.db"))
	t.Cleanup(func() { _ = file.Close() })
	s, err := sqlite.Open(ctx, file, sqlite.Options{Now: w.clock})
	if err != nil {
		t.Fatal(err)
	}
	o := w.options()
	o.Store, o.Feed = s, s
	if change != nil {
		change(&o)
	}
	g := New(o)
	t.Cleanup(g.Close)
	<-g.Known()
	return g
}

// caller connects an identity, in a session named after it.
func (w *world) caller(t testing.TB, identity string, workspaces ...string) *Caller {
	t.Helper()
	p, err := policy.PrincipalOf(identity, workspaces...)
	if err != nil {
		t.Fatal(err)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.sessions["session of "+identity] = identity
	return &Caller{Principal: p, Session: "session of " + identity, Proof: &Proof{ID: "proof of " + identity}}
}

func (s *Service) mustOperate(t *testing.T, c *Caller, op *aetherv1.AuthorityGrantOperation) *aetherv1.AuthorityGrantResponse {
	t.Helper()
	response, err := s.Operate(context.Background(), c, op)
	if (err == nil) != response.GetSuccess() || err != nil && response.GetError() != string(err.Code) {
		t.Fatalf("%v: %v and %v", op, response, err)
	}
	return response
}

func (s *Service) mustGrant(t *testing.T, c *Caller, op *aetherv1.AuthorityGrantOperation) *aetherv1.ACLAuthorityGrantInfo {
	t.Helper()
	response := s.mustOperate(t, c, op)
	if !response.GetSuccess() {
		t.Fatalf("%v: %v", op, response)
	}
	return response.GetGrant()
}

func exchangeOp(change func(*aetherv1.AuthorityGrantExchangeRequest)) *aetherv1.AuthorityGrantOperation {
	r := &aetherv1.AuthorityGrantExchangeRequest{AudienceType: "agent", AudienceId: agentA, MayDelegate: true, RemainingHops: 3}
	if change != nil {
		change(r)
	}
	return &aetherv1.AuthorityGrantOperation{Op: aetherv1.AuthorityGrantOperation_OP_TYPE_EXCHANGE, ExchangeRequest: r}
}

func deriveOp(parent, delegate string, change func(*aetherv1.AuthorityGrantDeriveRequest)) *aetherv1.AuthorityGrantOperation {
	r := &aetherv1.AuthorityGrantDeriveRequest{ParentGrantId: parent}
	if delegate != "" {
		r.Delegate = &aetherv1.PrincipalRef{PrincipalType: "agent", PrincipalId: delegate}
	}
	if change != nil {
		change(r)
	}
	return &aetherv1.AuthorityGrantOperation{Op: aetherv1.AuthorityGrantOperation_OP_TYPE_DERIVE, DeriveRequest: r}
}

const (
	userU  = "us::u::w1"
	agentA = "ag::w::i::a"
	agentB = "ag::w::i::b"
	agentC = "ag::w::i::c"
)

// trySend authorises a send under a grant and returns the error code, or "".
func (s *Service) trySend(t *testing.T, c *Caller, grant, to, workspace string) string {
	t.Helper()
	a, err := address.Parse(to)
	if err != nil {
		t.Fatal(err)
	}
	onBehalf, _, denied := s.Authorize(c.Principal, c.Session, &aetherv1.AuthorizationContext{GrantId: grant}, a, workspace)
	if denied != nil {
		return string(denied.Code)
	}
	if len(onBehalf) == 0 {
		t.Errorf("the send has no subject")
	}
	return ""
}

//go:build integration

package kv_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis/redistest"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
)

// snapshotOf connects an agent and returns its second frame.
func snapshotOf(t *testing.T, g *gatewaytest.Gateway, spec string) (*gatewaytest.Peer, *aetherv1.ConfigSnapshot) {
	t.Helper()
	p := gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "i"), gatewaytest.AgentInit("w", "i", spec))
	m, err := p.Recv()
	if err != nil || m.GetConfig() == nil {
		t.Fatalf("the second frame is %v, %v", m, err)
	}
	return p, m.GetConfig()
}

// An agent's snapshot at connect contains the keys that another agent wrote. Users have no keys and
// get no snapshot. Responses, including errors, come in request order.
func TestKeysOfAgents(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	a, first := snapshotOf(t, g, "1")
	if len(first.GetWorkspaceExclusiveKv())+len(first.GetGlobalExclusiveKv()) != 0 || first.GetTruncated() {
		t.Errorf("the first snapshot is %v", first)
	}
	for _, op := range []*aetherv1.KVOperation{gatewaytest.KVPut("k", "v"), {Op: aetherv1.KVOperation_OP_TYPE_PUT, Scope: aetherv1.KVOperation_SCOPE_GLOBAL, Key: "g", Value: []byte("w")}} {
		if _, err := gatewaytest.KVRequest(t, a, op); err != nil {
			t.Fatal(err)
		}
	}
	if r, err := gatewaytest.KVRequest(t, a, &aetherv1.KVOperation{Key: "missing", RequestId: "r"}); err != nil || len(r.GetValue()) != 0 {
		t.Errorf("a missing key: %v, %v", r, err)
	}
	_, s := snapshotOf(t, g, "2")
	if string(s.GetWorkspaceExclusiveKv()["k"]) != "v" || string(s.GetGlobalExclusiveKv()["g"]) != "w" {
		t.Errorf("the snapshot is %v", s)
	}
	// Pipelined, with rejected requests in between.
	for i := range 30 {
		op := gatewaytest.KVPut("k", fmt.Sprint(i))
		op.RequestId = fmt.Sprint(i)
		if i%3 == 1 {
			op.Ttl = -1
		}
		a.Up(gatewaytest.KVFrame(op))
	}
	for i := range 30 {
		r := a.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetKv() != nil }).GetKv()
		if r.GetRequestId() != fmt.Sprint(i) || r.GetSuccess() != (i%3 != 1) {
			t.Fatalf("answer %d is %v", i, r)
		}
	}
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	if _, err := gatewaytest.KVRequest(t, user, gatewaytest.KVPut("k", "v")); err.GetDetails()["code"] != "ERR_INVALID_PRINCIPAL" || err.GetRetryable() {
		t.Errorf("a user: %v", err)
	}
	if _, err := gatewaytest.KVRequest(t, a, &aetherv1.KVOperation{Key: "k", RequestId: strings.Repeat("r", 128)}); err != nil {
		t.Error(err)
	}
	a.Up(gatewaytest.KVFrame(&aetherv1.KVOperation{Key: "k", RequestId: strings.Repeat("r", 129)}))
	if e := a.Error(); e.GetCode() != "KV_ERROR" || e.GetRequestId() != "" {
		t.Errorf("a long request id: %v", e)
	}
}

func checkpointFrame(op *aetherv1.CheckpointOperation) *aetherv1.UpstreamMessage {
	return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CheckpointOp{CheckpointOp: op}}
}

// A checkpoint survives the session and the gateway. A failure is reported only in the typed
// response.
func TestCheckpointsOutliveTheGateway(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	ask := func(p *gatewaytest.Peer, op *aetherv1.CheckpointOperation) *aetherv1.CheckpointResponse {
		p.Up(checkpointFrame(op))
		return p.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetCheckpoint() != nil }).GetCheckpoint()
	}
	g := gatewaytest.StartIn(t, dir)
	a, _ := snapshotOf(t, g, "1")
	if r := ask(a, &aetherv1.CheckpointOperation{Op: aetherv1.CheckpointOperation_OP_TYPE_SAVE, Key: "k", Data: []byte("state"), Ttl: -1, RequestId: "1"}); !r.GetSuccess() || r.GetRequestId() != "1" {
		t.Fatalf("saved: %v", r)
	}
	if r := ask(a, &aetherv1.CheckpointOperation{Key: "k", Ttl: -2, RequestId: "2"}); r.GetSuccess() || !strings.HasPrefix(r.GetError(), "ERR_INVALID_ARGUMENT: ttl") || r.GetRequestId() != "2" {
		t.Errorf("refused: %v", r)
	}
	g.Stop()
	g = gatewaytest.StartIn(t, dir)
	a, _ = snapshotOf(t, g, "1")
	if r := ask(a, &aetherv1.CheckpointOperation{Op: aetherv1.CheckpointOperation_OP_TYPE_LOAD, Key: "k", RequestId: "3"}); string(r.GetData()) != "state" || r.GetSavedAt() == 0 {
		t.Errorf("loaded: %v", r)
	}
}

// A client that sends requests and half-closes gets all its responses.
func TestKeysBeforeTheEnd(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	a, _ := snapshotOf(t, g, "1")
	const n = 50
	for i := range n {
		a.Up(gatewaytest.KVFrame(gatewaytest.KVPut(fmt.Sprint(i), "v")))
	}
	a.CloseSend()
	answered := 0
	if err := a.Ended(func(m *aetherv1.DownstreamMessage) {
		if m.GetKv().GetSuccess() {
			answered++
		}
	}); err == nil || answered != n {
		t.Errorf("%d answers, %v", answered, err)
	}
}

// Fifty concurrent clients on two gateways with PostgreSQL: a bounded counter stops at its bound, a
// set has each member once, and only one client creates a key.
func TestKeysAreAtomicOnTwoGateways(t *testing.T) {
	t.Parallel()
	redis, shared := redistest.Aged(t), gatewaytest.Shared(t)
	database := gatewaytest.OnPostgres(t)
	pg := func(o *gateway.Options) { database(o, nil) }
	var gateways [2]*gatewaytest.Gateway
	var starting sync.WaitGroup
	for i := range gateways {
		starting.Go(func() {
			gateways[i] = gatewaytest.Start(t, shared, gatewaytest.WithRedis(t, redis.URL()), pg)
		})
	}
	starting.Wait()
	const each, guard = 25, 37
	var applied, made, added atomic.Int32
	var clients sync.WaitGroup
	for i := range 2 * each {
		g := gateways[i%2]
		p := gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "i"), gatewaytest.AgentInit("w", "i", fmt.Sprint(i)))
		clients.Go(func() {
			for _, c := range []struct {
				op    *aetherv1.KVOperation
				count *atomic.Int32
			}{
				{&aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_INCREMENT_IF, Key: "n", GuardValue: guard}, &applied},
				{&aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_SET_NX, Key: "lock", Value: []byte(fmt.Sprint(i))}, &made},
				{&aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_SET_ADD, Key: "s", Value: []byte(fmt.Sprint(i / 2))}, &added},
			} {
				r, err := gatewaytest.KVRequest(t, p, c.op)
				if err != nil {
					t.Errorf("client %d: %v", i, err)
				}
				if r.GetApplied() {
					c.count.Add(1)
				}
			}
		})
	}
	clients.Wait()
	if applied.Load() != guard || made.Load() != 1 || added.Load() != each {
		t.Errorf("%d counted, %d made, %d added", applied.Load(), made.Load(), added.Load())
	}
	p, s := snapshotOf(t, gateways[1], "last")
	if got := string(s.GetWorkspaceExclusiveKv()["n"]); got != fmt.Sprint(guard) {
		t.Errorf("the counter is at %s", got)
	}
	if r, err := gatewaytest.KVRequest(t, p, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_SET_CARD, Key: "s"}); err != nil || r.GetCounterValue() != each {
		t.Errorf("the set has %v, %v", r, err)
	}
}

// slowKeys is a store whose key changes block until the test releases them.
type slowKeys struct {
	store.Store
	begun   chan struct{} // closed when the first change blocks
	once    sync.Once
	release chan struct{}
}

func (s *slowKeys) ChangeKV(ctx context.Context, _ store.KVSpace, _ string, _ store.KVAccount, change func(time.Time, *store.KVRow) (store.KVChange, error)) error {
	s.once.Do(func() { close(s.begun) })
	select {
	case <-s.release:
		_, err := change(time.Now(), nil)
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// A slow key-value request does not delay sends. Later requests queue behind it, up to a bound.
func TestSlowKeysDelayNoSends(t *testing.T) {
	t.Parallel()
	slow := &slowKeys{begun: make(chan struct{}), release: make(chan struct{})}
	g := gatewaytest.Start(t, gatewaytest.Shared(t), func(o *gateway.Options) { slow.Store, o.Store = o.Store, slow })
	token := g.Token(auth.Claims{Kind: auth.KindAgent, Workspaces: []string{"w"}, Impl: "i", Spec: "*"})
	a := gatewaytest.MustDial(t, g.Addr, token, gatewaytest.AgentInit("w", "i", "1"))
	a.Up(gatewaytest.KVFrame(gatewaytest.KVPut("k", "v")))
	<-slow.begun
	const more = 200
	for i := range more {
		a.Up(gatewaytest.KVFrame(gatewaytest.KVPut(fmt.Sprint(i), "v")))
	}
	a.Send(gatewaytest.Chat("ag::w::i::other", "r", "text"))
	refused := 0
	a.Until(func(m *aetherv1.DownstreamMessage) bool {
		if e := m.GetError(); e != nil {
			if e.GetCode() != "KV_ERROR" || e.GetDetails()["code"] != "ERR_RATE_LIMITED" || !e.GetRetryable() || e.GetRetryAfterMs() <= 0 {
				t.Errorf("refused by %v", e)
			}
			refused++
		}
		return m.GetReceipt() != nil
	})
	if refused == 0 || refused >= more {
		t.Errorf("%d of %d were refused", refused, more)
	}
	close(slow.release)
}

// A rule denies access to keys by name, also for connected sessions.
func TestRuleDeniesKeys(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	a, _ := snapshotOf(t, g, "1")
	for _, key := range []string{"open", "secret/1"} {
		if _, err := gatewaytest.KVRequest(t, a, gatewaytest.KVPut(key, "v")); err != nil {
			t.Fatal(err)
		}
	}
	for _, r := range []store.Rule{
		{Effect: "deny", Principal: "ag::w::*::*", Action: "kv:read", Address: "workspace::w::i::secret/1", Grammar: "strict"},
		{Effect: "deny", Principal: "ag::w::i::*", Action: "kv:write", Address: "workspace::w::i::*", Grammar: "subtree"},
	} {
		if _, err := g.Router.Rules().Add(t.Context(), r); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := gatewaytest.KVRequest(t, a, &aetherv1.KVOperation{Key: "secret/1"}); err.GetDetails()["code"] != "ERR_PERMISSION_DENIED" {
		t.Errorf("read: %v", err)
	}
	if _, err := gatewaytest.KVRequest(t, a, gatewaytest.KVPut("open", "w")); err.GetDetails()["code"] != "ERR_PERMISSION_DENIED" {
		t.Errorf("written: %v", err)
	}
	if r, err := gatewaytest.KVRequest(t, a, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_LIST}); err != nil || len(r.GetKeys()) != 1 || string(r.GetKvMap()["open"]) != "v" {
		t.Errorf("listed: %v, %v", r, err)
	}
	if _, s := snapshotOf(t, g, "2"); len(s.GetWorkspaceExclusiveKv()) != 1 {
		t.Errorf("a snapshot has %v", s)
	}
}

// meetingStore holds each change of the keys "meet..." until all of them have begun.
type meetingStore struct {
	store.Store
	absent *atomic.Int32
	met    chan struct{}
}

func (s meetingStore) ChangeKV(ctx context.Context, space store.KVSpace, key string, account store.KVAccount,
	change func(time.Time, *store.KVRow) (store.KVChange, error),
) error {
	if strings.HasPrefix(key, "meet") {
		if s.absent.Add(-1) == 0 {
			close(s.met)
		}
		select {
		case <-s.met:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return s.Store.ChangeKV(ctx, space, key, account, change)
}

// One client's writes of different keys run at once. Those of one key, a read and all responses keep their order.
func TestWritesOfDifferentKeysRunAtOnce(t *testing.T) {
	t.Parallel()
	meeting := meetingStore{absent: new(atomic.Int32), met: make(chan struct{})}
	meeting.absent.Store(3)
	g := gatewaytest.Start(t, gatewaytest.Shared(t), func(o *gateway.Options) {
		meeting.Store = o.Store
		o.Store = meeting
	})
	a, _ := snapshotOf(t, g, "1")
	ops := []*aetherv1.KVOperation{gatewaytest.KVPut("meet1", "v"), gatewaytest.KVPut("meet2", "v"), gatewaytest.KVPut("meet3", "v")}
	for i := range 40 {
		ops = append(ops, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_INCREMENT, Key: fmt.Sprint("counter", i%2)})
	}
	ops = append(ops, &aetherv1.KVOperation{Key: "counter1"})
	for i, op := range ops {
		op.RequestId = fmt.Sprint(i)
		a.Up(gatewaytest.KVFrame(op))
	}
	counts := map[string]int64{}
	for _, op := range ops {
		r := a.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetKv() != nil }).GetKv()
		if op.GetOp() == aetherv1.KVOperation_OP_TYPE_INCREMENT {
			counts[op.GetKey()]++
		}
		inOrder := r.GetCounterValue() == counts[op.GetKey()]
		if op.GetOp() == aetherv1.KVOperation_OP_TYPE_GET {
			inOrder = string(r.GetValue()) == "20"
		}
		if r.GetRequestId() != op.GetRequestId() || !r.GetSuccess() || !inOrder {
			t.Fatalf("the response to %v is %v", op, r)
		}
	}
	if absent := meeting.absent.Load(); absent != 0 {
		t.Errorf("%d writes have not met the others", absent)
	}
}

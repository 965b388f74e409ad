package client

import (
	"cmp"
	"context"
	"iter"
	"math"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Scope selects which principals share a key.
type Scope int32

// The scopes. Agents and tasks use their own workspace. Other kinds must name one,
// unless their credential covers only one.
const (
	ScopeWorkspace           = Scope(aetherv1.KVOperation_SCOPE_WORKSPACE)             // one implementation in one workspace
	ScopeGlobal              = Scope(aetherv1.KVOperation_SCOPE_GLOBAL)                // one implementation in all workspaces
	ScopeUser                = Scope(aetherv1.KVOperation_SCOPE_USER)                  // one implementation and one user
	ScopeUserWorkspace       = Scope(aetherv1.KVOperation_SCOPE_USER_WORKSPACE)        // one implementation and one user in one workspace
	ScopeExclusive           = Scope(aetherv1.KVOperation_SCOPE_GLOBAL_EXCLUSIVE)      // this identity
	ScopeWorkspaceExclusive  = Scope(aetherv1.KVOperation_SCOPE_WORKSPACE_EXCLUSIVE)   // this identity in one workspace
	ScopeUserShared          = Scope(aetherv1.KVOperation_SCOPE_USER_SHARED)           // one user, across implementations
	ScopeUserWorkspaceShared = Scope(aetherv1.KVOperation_SCOPE_USER_WORKSPACE_SHARED) // one user in one workspace, across implementations
	ScopeWorkspaceShared     = Scope(aetherv1.KVOperation_SCOPE_WORKSPACE_SHARED)      // one workspace, across implementations
)

var userScopes = []Scope{ScopeUser, ScopeUserWorkspace, ScopeUserShared, ScopeUserWorkspaceShared}

// KeySpace selects a namespace of keys. The zero value is the caller's implementation
// in its workspace.
type KeySpace struct {
	Scope Scope // 0 is ScopeWorkspace
	// Workspace is for principals that have no workspace, such as services.
	Workspace string
	// User needs one of the scopes of one user. With any other, each operation fails with CodeInvalidArgument.
	User string
	// Grant accesses the keys on behalf of the grant's subject, which must also have
	// access to them. Empty means no grant.
	Grant string
}

// Keys is a handle on a key space; get it with [Client.Keys]. All methods are safe for
// concurrent use, and the gateway serves their requests in sequence.
//
// A key has 1 to 512 bytes, a value up to 1 MiB. A ttl is rounded up to whole seconds,
// and 0 means no expiry. An expired key does not exist. An error is an *Error.
// CodeUnknownOutcome means that a write may or may not have taken effect; Details has
// "outcome": "unknown" if the gateway itself does not know.
//
// While the client reconnects, every call waits until its context ends. The client
// also retries reads after a lost connection, a store outage or throttling. It never
// retries a write that may have reached the gateway.
type Keys struct {
	c     *Client
	space KeySpace
}

// Keys returns the keys of a space. Agents, tasks, services, workflow engines
// and metrics bridges have keys.
func (c *Client) Keys(space KeySpace) *Keys {
	return &Keys{c: c, space: space}
}

func seconds(ttl time.Duration) (int64, *Error) {
	if ttl < 0 {
		return 0, refused(CodeInvalidArgument, "the TTL is negative; 0 means no expiry")
	}
	s := int64(ttl / time.Second)
	if ttl%time.Second > 0 {
		s++
	}
	return s, nil
}

func (k *Keys) do(ctx context.Context, op *aetherv1.KVOperation, ttl time.Duration) (*aetherv1.KVResponse, error) {
	if k.space.User != "" && !slices.Contains(userScopes, k.space.Scope) {
		return nil, refused(CodeInvalidArgument, "all users share the keys of this scope, so it takes no User; set Scope to ScopeUserWorkspace, or omit User")
	}
	var e *Error
	op.Ttl, e = seconds(ttl)
	if e != nil {
		return nil, e
	}
	op.Scope, op.Workspace, op.UserId = aetherv1.KVOperation_Scope(k.space.Scope), k.space.Workspace, k.space.User
	if k.space.Grant != "" {
		op.Authorization = onBehalf(k.space.Grant)
	}
	if e := cmp.Or(
		checkKey(op.GetKey()), checkSize("the value", len(op.GetValue()), maxValue), checkSize("the old value", len(op.GetExpectedValue()), maxValue),
		checkText("Workspace", k.space.Workspace, maxAddress), checkText("User", k.space.User, maxAddress),
		checkText("Grant", k.space.Grant, maxID), checkText("the identity", op.GetTargetIdentity(), maxAddress),
	); e != nil {
		return nil, e
	}
	q := query{
		units: unitsOf(op),
		frame: func(id string) *aetherv1.UpstreamMessage {
			op := proto.CloneOf(op)
			op.RequestId = id
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_KvOp{KvOp: op}}
		},
		failed: func(f *aetherv1.DownstreamMessage) bool { return !f.GetKv().GetSuccess() },
	}
	switch op.GetOp() {
	case aetherv1.KVOperation_OP_TYPE_GET, aetherv1.KVOperation_OP_TYPE_LIST, aetherv1.KVOperation_OP_TYPE_SET_CARD, aetherv1.KVOperation_OP_TYPE_DELETE_ENDS:
		q.idempotent = true
	}
	frame, err := k.c.persist(ctx, q)
	if err != nil {
		return nil, err
	}
	return frame.GetKv(), nil
}

// Get returns a value; nil or empty if there is no such key. A counter is its
// number in decimal.
func (k *Keys) Get(ctx context.Context, key string) ([]byte, error) {
	r, err := k.do(ctx, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_GET, Key: key}, 0)
	return r.GetValue(), err
}

// Put stores a value, replacing any existing one.
func (k *Keys) Put(ctx context.Context, key string, value []byte, ttl time.Duration) error {
	_, err := k.do(ctx, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_PUT, Key: key, Value: value}, ttl)
	return err
}

// PutNew is put-if-absent: it stores a value only if the key does not exist, and
// reports whether it did.
func (k *Keys) PutNew(ctx context.Context, key string, value []byte, ttl time.Duration) (made bool, err error) {
	r, err := k.do(ctx, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_SET_NX, Key: key, Value: value}, ttl)
	return r.GetApplied(), err
}

// Delete removes a key. A missing key is not an error.
func (k *Keys) Delete(ctx context.Context, key string) error {
	_, err := k.do(ctx, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_DELETE, Key: key}, 0)
	return err
}

// DeleteEnds removes the keys with the prefix "aether.ends/GROUP/", in which the state of package agent keeps the ends of a
// group's tasks. The gateway rejects it before `gateway migrate finalize`.
func (k *Keys) DeleteEnds(ctx context.Context, prefix string) error {
	_, err := k.do(ctx, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_DELETE_ENDS, Key: prefix}, 0)
	return err
}

// Swap is compare-and-swap: it stores a value only if the key holds old, and reports
// whether it did. If not, stored is the current value. A missing key equals an empty
// value.
func (k *Keys) Swap(ctx context.Context, key string, old, value []byte, ttl time.Duration) (swapped bool, stored []byte, err error) {
	r, err := k.do(ctx, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_COMPARE_AND_SET, Key: key, ExpectedValue: old, Value: value}, ttl)
	return r.GetApplied(), r.GetValue(), err
}

// DeleteIf is compare-and-delete: it removes a key only if it holds old, compared as
// in [Keys.Swap].
func (k *Keys) DeleteIf(ctx context.Context, key string, old []byte) (deleted bool, stored []byte, err error) {
	r, err := k.do(ctx, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_COMPARE_AND_DELETE, Key: key, ExpectedValue: old}, 0)
	return r.GetApplied(), r.GetValue(), err
}

// Add adds delta, which may be negative, to a counter and returns the new value. A
// missing key starts at 0 and gets the ttl; an existing key keeps its expiry. Add
// fails on a 64-bit overflow or if the key holds no number.
func (k *Keys) Add(ctx context.Context, key string, delta int64, ttl time.Duration) (int64, error) {
	r, err := k.add(ctx, key, delta, aetherv1.KVOperation_OP_TYPE_INCREMENT, aetherv1.KVOperation_OP_TYPE_DECREMENT, 0, ttl)
	return r.GetCounterValue(), err
}

// AddWithin is a bounded increment: it adds delta only if the sum is at most limit or,
// for a negative delta, at least limit. Otherwise n is the unchanged value.
func (k *Keys) AddWithin(ctx context.Context, key string, delta, limit int64, ttl time.Duration) (n int64, added bool, err error) {
	r, err := k.add(ctx, key, delta, aetherv1.KVOperation_OP_TYPE_INCREMENT_IF, aetherv1.KVOperation_OP_TYPE_DECREMENT_IF, limit, ttl)
	return r.GetCounterValue(), r.GetApplied(), err
}

func (k *Keys) add(ctx context.Context, key string, delta int64, up, down aetherv1.KVOperation_OpType, limit int64, ttl time.Duration) (*aetherv1.KVResponse, error) {
	op := &aetherv1.KVOperation{Op: up, Key: key, DeltaValue: delta, GuardValue: limit}
	switch {
	case delta == 0 || delta == math.MinInt64:
		return nil, refused(CodeInvalidArgument, "a counter cannot be changed by %d", delta)
	case delta < 0:
		op.Op, op.DeltaValue = down, -delta
	}
	return k.do(ctx, op, ttl)
}

// AddMember adds a member to a set. It reports whether the member is new, and the size
// of the set. A new set gets the ttl; an existing set keeps its expiry. A set has up
// to 10,000 members, which can be counted but not read.
func (k *Keys) AddMember(ctx context.Context, key string, member []byte, ttl time.Duration) (added bool, count int64, err error) {
	r, err := k.do(ctx, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_SET_ADD, Key: key, Value: member}, ttl)
	return r.GetApplied(), r.GetCounterValue(), err
}

// CountMembers returns how many members a set has; 0 if there is none.
func (k *Keys) CountMembers(ctx context.Context, key string) (int64, error) {
	r, err := k.do(ctx, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_SET_CARD, Key: key}, 0)
	return r.GetCounterValue(), err
}

// List ranges over the keys that begin with prefix and their values, in byte order; a
// set has no value. It reads a page at a time, so it may or may not see concurrent
// changes. An error ends the iteration.
//
//	for kv, err := range keys.List(ctx, "job/") {
//		if err != nil {
//			return err
//		}
//		use(kv.Key, kv.Value)
//	}
func (k *Keys) List(ctx context.Context, prefix string) iter.Seq2[KeyValue, error] {
	return func(yield func(KeyValue, error) bool) {
		for page, err := range k.pages(ctx, prefix) {
			if err != nil {
				yield(KeyValue{}, err)
				return
			}
			for _, key := range page.GetKeys() {
				if !yield(KeyValue{Key: key, Value: page.GetKvMap()[key]}, nil) {
					return
				}
			}
		}
	}
}

// pages ranges over the responses of a listing. An error is the last item.
func (k *Keys) pages(ctx context.Context, prefix string) iter.Seq2[*aetherv1.KVResponse, error] {
	return func(yield func(*aetherv1.KVResponse, error) bool) {
		for cursor := ""; ; {
			page, err := k.do(ctx, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_LIST, Key: prefix, Cursor: cursor}, 0)
			cursor = page.GetNextCursor()
			if !yield(page, err) || !page.GetHasMore() || cursor == "" {
				return
			}
		}
	}
}

// KeyValue is a key and its value.
type KeyValue struct {
	Key   string
	Value []byte
}

// PurgeIdentity deletes all keys and checkpoints that are private to an identity, and
// returns their number. "" means the caller; another identity requires a rule.
func (c *Client) PurgeIdentity(ctx context.Context, identity string) (int64, error) {
	k := Keys{c: c}
	r, err := k.do(ctx, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_PURGE_IDENTITY, TargetIdentity: identity}, 0)
	return r.GetCounterValue(), err
}

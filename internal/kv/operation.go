package kv

import (
	"bytes"
	"context"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// MaxKey and MaxValue are the maximum sizes of a key and a value, in bytes.
	MaxKey   = 512
	MaxValue = 1 << 20
	// maxTTL is a hundred years, in seconds.
	maxTTL = 100 * 365 * 24 * 3600
)

// The stored types of values.
const (
	formValue uint8 = iota
	formSet
)

// Operation is a validated request that has not run yet.
type Operation struct {
	s      *Service
	caller *Caller
	op     *aetherv1.KVOperation
	place  place
	// name identifies the key in access rules. onBehalf means that the request names a grant.
	name     string
	onBehalf bool
	// target is the identity whose keys a purge removes.
	target string
	// after is the key after which a listing continues.
	after string
}

// Prepare validates a request without blocking. The operation takes ownership of c and op.
// [Failure] converts the error for the client.
func (s *Service) Prepare(c *Caller, op *aetherv1.KVOperation) (o *Operation, err *wireerr.Error) {
	if o, err = s.prepare(c, op); err != nil {
		s.stats.count(nil, err)
	}
	return o, err
}

func (s *Service) prepare(c *Caller, op *aetherv1.KVOperation) (*Operation, *wireerr.Error) {
	o := &Operation{s: s, caller: c, op: op}
	if err := o.checkFields(); err != nil {
		return nil, err
	}
	if err := o.checkAuthorization(); err != nil {
		return nil, err
	}
	if op.GetOp() == aetherv1.KVOperation_OP_TYPE_PURGE_IDENTITY {
		return o, o.preparePurge()
	}
	var err *wireerr.Error
	o.place, err = s.place(c, op.GetScope(), op.GetWorkspace(), op.GetUserId())
	if err != nil {
		return nil, err
	}
	o.name = o.place.name
	if op.GetOp() != aetherv1.KVOperation_OP_TYPE_LIST {
		o.name += "::" + op.GetKey()
	} else {
		o.after, err = parseCursor(op.GetCursor(), o.listing(), op.GetKey())
		if err != nil {
			return nil, err
		}
	}
	return o, s.permitted(c, o.name, requiredActions[op.GetOp()]...)
}

// requiredActions lists the actions of each operation, which rules may deny. A write that
// reveals the stored value also needs kv:read.
var requiredActions = map[aetherv1.KVOperation_OpType][]acl.Action{
	aetherv1.KVOperation_OP_TYPE_GET:                {acl.ActionKVRead},
	aetherv1.KVOperation_OP_TYPE_LIST:               {acl.ActionKVRead},
	aetherv1.KVOperation_OP_TYPE_SET_CARD:           {acl.ActionKVRead},
	aetherv1.KVOperation_OP_TYPE_PUT:                {acl.ActionKVWrite},
	aetherv1.KVOperation_OP_TYPE_DELETE:             {acl.ActionKVWrite},
	aetherv1.KVOperation_OP_TYPE_DELETE_ENDS:        {acl.ActionKVWrite},
	aetherv1.KVOperation_OP_TYPE_PURGE_IDENTITY:     {acl.ActionKVWrite},
	aetherv1.KVOperation_OP_TYPE_INCREMENT:          {acl.ActionKVWrite, acl.ActionKVRead},
	aetherv1.KVOperation_OP_TYPE_DECREMENT:          {acl.ActionKVWrite, acl.ActionKVRead},
	aetherv1.KVOperation_OP_TYPE_INCREMENT_IF:       {acl.ActionKVWrite, acl.ActionKVRead},
	aetherv1.KVOperation_OP_TYPE_DECREMENT_IF:       {acl.ActionKVWrite, acl.ActionKVRead},
	aetherv1.KVOperation_OP_TYPE_SET_NX:             {acl.ActionKVWrite, acl.ActionKVRead},
	aetherv1.KVOperation_OP_TYPE_COMPARE_AND_SET:    {acl.ActionKVWrite, acl.ActionKVRead},
	aetherv1.KVOperation_OP_TYPE_COMPARE_AND_DELETE: {acl.ActionKVWrite, acl.ActionKVRead},
	aetherv1.KVOperation_OP_TYPE_SET_ADD:            {acl.ActionKVWrite, acl.ActionKVRead},
}

// checkFields validates the fields of the request.
func (o *Operation) checkFields() *wireerr.Error {
	op := o.op
	if _, known := requiredActions[op.GetOp()]; !known {
		return wireerr.New(wireerr.InvalidArgument, "op %d is unknown", op.GetOp())
	}
	needsKey := op.GetOp() != aetherv1.KVOperation_OP_TYPE_LIST && op.GetOp() != aetherv1.KVOperation_OP_TYPE_PURGE_IDENTITY
	if err := checkKey(op.GetKey(), needsKey); err != nil {
		return err
	}
	for field, value := range map[string][]byte{"value": op.GetValue(), "expected_value": op.GetExpectedValue()} {
		if n := len(value); n > MaxValue {
			return tooLarge(field, n, MaxValue)
		}
	}
	switch {
	case op.GetTtl() < 0:
		return wireerr.New(wireerr.InvalidArgument, "ttl is negative; 0 means no expiry")
	case op.GetTtl() > maxTTL:
		return wireerr.New(wireerr.InvalidArgument, "ttl exceeds a hundred years; 0 means no expiry")
	case op.GetDeltaValue() < 0:
		return wireerr.New(wireerr.InvalidArgument, "delta_value is negative; use the opposite operation instead")
	case op.GetLimit() < 0:
		return wireerr.New(wireerr.InvalidArgument, "limit is negative")
	case op.GetOp() == aetherv1.KVOperation_OP_TYPE_SET_ADD && len(op.GetValue()) == 0:
		return wireerr.New(wireerr.InvalidArgument, "value is missing: it is the member to add to the set")
	case op.GetOp() == aetherv1.KVOperation_OP_TYPE_DELETE_ENDS && !isEndsPrefix(op.GetKey()):
		return wireerr.New(wireerr.InvalidArgument, "key must have the form %sGROUP/", store.KVEndsPrefix)
	case op.GetOp() != aetherv1.KVOperation_OP_TYPE_PURGE_IDENTITY && op.GetTargetIdentity() != "" && op.GetTargetIdentity() != o.caller.Identity:
		return wireerr.New(wireerr.PermissionDenied, "the keys of another identity are not accessible")
	}
	return nil
}

func checkKey(key string, required bool) *wireerr.Error {
	switch {
	case key == "" && required:
		return wireerr.New(wireerr.InvalidArgument, "key is missing")
	case len(key) > MaxKey:
		return tooLarge("key", len(key), MaxKey)
	case strings.IndexByte(key, 0) >= 0:
		return wireerr.New(wireerr.InvalidArgument, "key has a zero byte")
	}
	return nil
}

// tooLarge returns the same error as for an oversized payload, with the size and the limit.
func tooLarge(field string, size, limit int) *wireerr.Error {
	return wireerr.New(wireerr.PayloadTooLarge, "%s has %d bytes; the limit is %d", field, size, limit).
		With("limit", itoa(int64(limit))).With("size", itoa(int64(size)))
}

// Size returns the approximate memory of a request, in bytes.
func Size(op *aetherv1.KVOperation) int {
	return 256 + len(op.GetKey()) + len(op.GetValue()) + len(op.GetExpectedValue()) + len(op.GetCursor())
}

// Name identifies the operation's keyspace, for the audit log.
func (o *Operation) Name() string { return o.place.name }

// KeyName identifies the operation's key among those of all keyspaces.
func (o *Operation) KeyName() string { return o.name }

// IsPlainWrite reports whether the operation writes one key, and its response has no value. Many such operations can
// run at once without filling the client's memory with responses.
func (o *Operation) IsPlainWrite() bool {
	switch o.op.GetOp() {
	case aetherv1.KVOperation_OP_TYPE_PUT, aetherv1.KVOperation_OP_TYPE_DELETE, aetherv1.KVOperation_OP_TYPE_SET_NX, aetherv1.KVOperation_OP_TYPE_SET_ADD,
		aetherv1.KVOperation_OP_TYPE_INCREMENT, aetherv1.KVOperation_OP_TYPE_INCREMENT_IF,
		aetherv1.KVOperation_OP_TYPE_DECREMENT, aetherv1.KVOperation_OP_TYPE_DECREMENT_IF:
		return true
	}
	return false
}

// Run executes the operation. The response has no request id.
func (o *Operation) Run(ctx context.Context) (answer *aetherv1.KVResponse, err *wireerr.Error) {
	answer, err = o.run(ctx)
	o.s.stats.count(o.s.stats.of(o.op.GetOp()), err)
	return answer, err
}

func (o *Operation) run(ctx context.Context) (*aetherv1.KVResponse, *wireerr.Error) {
	if err := o.authorize(ctx); err != nil {
		return nil, err
	}
	switch o.op.GetOp() {
	case aetherv1.KVOperation_OP_TYPE_GET, aetherv1.KVOperation_OP_TYPE_SET_CARD:
		return o.read(ctx)
	case aetherv1.KVOperation_OP_TYPE_LIST:
		return o.list(ctx)
	case aetherv1.KVOperation_OP_TYPE_PURGE_IDENTITY:
		return o.purge(ctx)
	case aetherv1.KVOperation_OP_TYPE_DELETE_ENDS:
		return o.deleteEnds(ctx)
	}
	var answer *aetherv1.KVResponse
	account := o.account()
	if o.op.GetOp() == aetherv1.KVOperation_OP_TYPE_COMPARE_AND_SET {
		swapped, err := o.s.o.Store.SwapKV(ctx, store.KVSwap{
			Space: o.place.space, Key: o.op.GetKey(), Account: account,
			Expected: o.op.GetExpectedValue(), Value: o.op.GetValue(), TTL: time.Duration(o.op.GetTtl()) * time.Second,
		})
		if err != nil {
			return nil, o.s.storeError(o.op.GetOp().String(), err, false)
		}
		if swapped {
			return &aetherv1.KVResponse{Success: true, Applied: true}, nil
		}
	}
	err := o.s.o.Store.ChangeKV(ctx, o.place.space, o.op.GetKey(), account, func(now time.Time, row *store.KVRow) (store.KVChange, error) {
		answer = &aetherv1.KVResponse{Success: true}
		c, rejected := o.change(now, row, answer)
		if rejected != nil {
			return c, rejected
		}
		return c, nil
	})
	if err != nil {
		return nil, o.s.storeError(o.op.GetOp().String(), err, o.idempotent())
	}
	return answer, nil
}

func (o *Operation) idempotent() bool {
	switch o.op.GetOp() {
	case aetherv1.KVOperation_OP_TYPE_PUT, aetherv1.KVOperation_OP_TYPE_DELETE, aetherv1.KVOperation_OP_TYPE_PURGE_IDENTITY:
		return true
	}
	return false
}

// read runs GET and SET_CARD.
func (o *Operation) read(ctx context.Context) (*aetherv1.KVResponse, *wireerr.Error) {
	row, found, err := o.s.o.Store.GetKV(ctx, o.place.space, o.op.GetKey())
	if err != nil {
		return nil, o.s.storeError(o.op.GetOp().String(), err, true)
	}
	answer := &aetherv1.KVResponse{Success: true}
	set := o.op.GetOp() == aetherv1.KVOperation_OP_TYPE_SET_CARD
	if found {
		if err := checkForm(&row, set); err != nil {
			return nil, err
		}
	}
	if set {
		answer.CounterValue = members(row.Value)
	} else {
		answer.Value = row.Value
	}
	return answer, nil
}

// checkForm rejects a set where a value is expected, and the reverse.
func checkForm(row *store.KVRow, set bool) *wireerr.Error {
	switch {
	case row == nil || set == (row.Form == formSet):
		return nil
	case set:
		return wireerr.New(wireerr.InvalidArgument, "the key holds a value, not a set")
	}
	return wireerr.New(wireerr.InvalidArgument, "the key holds a set, not a value")
}

// change computes the key's new state and fills in the response. The store may call it again,
// so it keeps no state.
func (o *Operation) change(now time.Time, row *store.KVRow, answer *aetherv1.KVResponse) (store.KVChange, *wireerr.Error) {
	switch op := o.op; op.GetOp() {
	case aetherv1.KVOperation_OP_TYPE_PUT:
		return o.put(now, op.GetValue()), nil
	case aetherv1.KVOperation_OP_TYPE_DELETE:
		answer.Applied = row != nil
		return store.KVChange{Verb: store.KVDelete}, nil
	case aetherv1.KVOperation_OP_TYPE_SET_NX:
		answer.Applied = row == nil
		if answer.Applied {
			return o.put(now, op.GetValue()), nil
		}
		return store.KVChange{}, nil
	case aetherv1.KVOperation_OP_TYPE_COMPARE_AND_SET, aetherv1.KVOperation_OP_TYPE_COMPARE_AND_DELETE:
		return o.compare(now, row, answer)
	case aetherv1.KVOperation_OP_TYPE_SET_ADD:
		return o.addMember(now, row, answer)
	}
	return o.count(now, row, answer)
}

// put stores a value with the request's ttl.
func (o *Operation) put(now time.Time, value []byte) store.KVChange {
	if value == nil {
		value = []byte{}
	}
	return store.KVChange{Verb: store.KVPut, Value: value, ExpiresAt: expiry(now, o.op.GetTtl())}
}

// update stores a value and keeps the key's expiry. A new key gets the request's ttl.
func (o *Operation) update(now time.Time, row *store.KVRow, value []byte) store.KVChange {
	c := o.put(now, value)
	if row != nil {
		c.ExpiresAt, c.Form = row.ExpiresAt, row.Form
	}
	return c
}

func expiry(now time.Time, seconds int64) time.Time {
	if seconds <= 0 {
		return time.Time{}
	}
	return now.Add(time.Duration(seconds) * time.Second)
}

// compare runs COMPARE_AND_SET and COMPARE_AND_DELETE. For the former, a missing key matches
// an empty expected value, because GET cannot distinguish the two.
func (o *Operation) compare(now time.Time, row *store.KVRow, answer *aetherv1.KVResponse) (store.KVChange, *wireerr.Error) {
	if err := checkForm(row, false); err != nil {
		return store.KVChange{}, err
	}
	var stored []byte
	if row != nil {
		stored = row.Value
	}
	deletes := o.op.GetOp() == aetherv1.KVOperation_OP_TYPE_COMPARE_AND_DELETE
	if !bytes.Equal(stored, o.op.GetExpectedValue()) || deletes && row == nil {
		answer.Value = stored
		return store.KVChange{}, nil
	}
	answer.Applied = true
	if deletes {
		return store.KVChange{Verb: store.KVDelete}, nil
	}
	return o.put(now, o.op.GetValue()), nil
}

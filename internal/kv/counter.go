package kv

import (
	"math"
	"strconv"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// A counter is stored as a decimal value, so PUT and GET work on it too.

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

// parseCounter accepts only canonical decimals, without "+" or leading zeros.
func parseCounter(value []byte) (int64, bool) {
	if len(value) > len("-9223372036854775808") {
		return 0, false
	}
	text := string(value)
	n, err := strconv.ParseInt(text, 10, 64)
	return n, err == nil && itoa(n) == text
}

// add returns n + delta. ok is false on overflow.
func add(n, delta int64) (sum int64, ok bool) {
	if delta > 0 && n > math.MaxInt64-delta || delta < 0 && n < math.MinInt64-delta {
		return 0, false
	}
	return n + delta, true
}

// count runs the four counter operations. A missing key counts as 0.
func (o *Operation) count(now time.Time, row *store.KVRow, answer *aetherv1.KVResponse) (store.KVChange, *wireerr.Error) {
	if err := checkForm(row, false); err != nil {
		return store.KVChange{}, err
	}
	n := int64(0)
	if row != nil {
		var ok bool
		if n, ok = parseCounter(row.Value); !ok {
			return store.KVChange{}, wireerr.New(wireerr.InvalidArgument, "the key does not hold a number")
		}
	}
	delta := max(o.op.GetDeltaValue(), 1) // 0 means 1; Prepare has rejected negative values
	guard, guarded, down := o.op.GetGuardValue(), false, false
	switch o.op.GetOp() {
	case aetherv1.KVOperation_OP_TYPE_INCREMENT_IF:
		guarded = true
	case aetherv1.KVOperation_OP_TYPE_DECREMENT:
		down = true
	case aetherv1.KVOperation_OP_TYPE_DECREMENT_IF:
		guarded, down = true, true
	}
	if down {
		delta = -delta
	}
	sum, ok := add(n, delta)
	switch {
	case guarded && (!ok || down && sum < guard || !down && sum > guard):
		answer.CounterValue = n
		return store.KVChange{}, nil
	case !ok:
		return store.KVChange{}, wireerr.New(wireerr.InvalidArgument, "the counter is at %d: the sum overflows 64 bits", n)
	}
	answer.CounterValue, answer.Applied = sum, true
	return o.update(now, row, []byte(itoa(sum))), nil
}

package kv

import (
	"bytes"
	"crypto/sha256"
	"sort"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// A set is stored as the sorted, concatenated digests of its members. Members can be added and
// counted, but not read.

const (
	digestSize = 16
	// maxMembers limits a set, because each change rewrites all of it.
	maxMembers = 10_000
)

func digest(member []byte) []byte {
	sum := sha256.Sum256(member)
	return sum[:digestSize]
}

func members(value []byte) int64 { return int64(len(value) / digestSize) }

// withMember returns the set with the member. added is false if it was already there.
func withMember(set, member []byte) (with []byte, added bool) {
	d := digest(member)
	n := len(set) / digestSize
	i := sort.Search(n, func(i int) bool { return bytes.Compare(set[i*digestSize:(i+1)*digestSize], d) >= 0 })
	at := i * digestSize
	if i < n && bytes.Equal(set[at:at+digestSize], d) {
		return set, false
	}
	with = make([]byte, 0, len(set)+digestSize)
	with = append(append(with, set[:at]...), d...)
	return append(with, set[at:]...), true
}

// addMember runs SET_ADD.
func (o *Operation) addMember(now time.Time, row *store.KVRow, answer *aetherv1.KVResponse) (store.KVChange, *wireerr.Error) {
	if err := checkForm(row, true); err != nil {
		return store.KVChange{}, err
	}
	var set []byte
	if row != nil {
		set = row.Value
	}
	with, added := withMember(set, o.op.GetValue())
	answer.CounterValue, answer.Applied = members(with), added
	switch {
	case !added:
		return store.KVChange{}, nil
	case members(with) > maxMembers:
		return store.KVChange{}, wireerr.New(wireerr.QuotaExceeded, "the set has reached its limit of %d members", maxMembers)
	}
	c := o.update(now, row, with)
	c.Form = formSet
	return c, nil
}

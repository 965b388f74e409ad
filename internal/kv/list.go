package kv

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// A page has defaultPage keys by default and maxPage at most. Its keys and values fit in
	// pageBytes, unless it has only one key, because clients accept frames of up to 4 MiB.
	defaultPage = 1000
	maxPage     = 10_000
	pageBytes   = 1 << 20
)

// A cursor is a hash of the listing's parameters, followed by the last key of the page. The
// hash keeps clients from mixing up listings. It need not be secret, because each page checks
// permissions again.
const listingHashSize = 8

// listing returns the parameters that all pages of a listing share.
func (o *Operation) listing() string {
	sp := o.place.space
	return strings.Join([]string{itoa(int64(sp.Scope)), sp.Workspace, sp.Implementation, sp.Owner, o.op.GetKey()}, "\x00")
}

func listingHash(listing string) []byte {
	sum := sha256.Sum256([]byte(listing))
	return sum[:listingHashSize]
}

func cursorOf(listing, key string) string {
	return base64.RawURLEncoding.EncodeToString(append(listingHash(listing), key...))
}

// parseCursor returns the key after which the page starts.
func parseCursor(cursor, listing, prefix string) (after string, _ *wireerr.Error) {
	if cursor == "" {
		return "", nil
	}
	if len(cursor) <= base64.RawURLEncoding.EncodedLen(listingHashSize+MaxKey) {
		b, err := base64.RawURLEncoding.Strict().DecodeString(cursor)
		if err == nil && len(b) > listingHashSize && string(b[:listingHashSize]) == string(listingHash(listing)) && strings.HasPrefix(string(b[listingHashSize:]), prefix) {
			after = string(b[listingHashSize:])
			if checkKey(after, true) == nil && strings.ToValidUTF8(after, "") == after {
				return after, nil
			}
		}
	}
	return "", wireerr.New(wireerr.InvalidArgument, "cursor belongs to another listing: use it with the same scope, owner and prefix")
}

// list runs LIST. It omits the keys that a rule denies.
func (o *Operation) list(ctx context.Context) (*aetherv1.KVResponse, *wireerr.Error) {
	limit := int(min(o.op.GetLimit(), maxPage))
	if limit == 0 {
		limit = defaultPage
	}
	rows, more, err := o.s.o.Store.ListKV(ctx, o.place.space, o.op.GetKey(), o.after, limit, pageBytes)
	if err != nil {
		return nil, o.s.storeError("LIST", err, true)
	}
	answer := &aetherv1.KVResponse{Success: true, HasMore: more, KvMap: make(map[string][]byte, len(rows))}
	for i := range rows {
		r := &rows[i]
		if o.s.denied(o.caller, acl.ActionKVRead, o.place.name+"::"+r.Key) {
			continue
		}
		answer.Keys = append(answer.Keys, r.Key)
		if r.Form == formValue {
			answer.KvMap[r.Key] = r.Value
		}
	}
	if more {
		answer.NextCursor = cursorOf(o.listing(), rows[len(rows)-1].Key)
	}
	return answer, nil
}

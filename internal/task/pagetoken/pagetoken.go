// Package pagetoken encodes positions in lists of tasks for clients. A token grants no access.
package pagetoken

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// keyBytes is the length of the filter's hash in a page token.
const keyBytes = 8

// maxLength bounds a token.
const maxLength = 256

// Key identifies a list.
type Key [keyBytes]byte

// KeyOf hashes a filter, so that a page token is valid only for the list that it came from.
func KeyOf(f *store.TaskFilter) Key {
	encoded, _ := json.Marshal(f) // it has only strings, numbers and times
	sum := sha256.Sum256(encoded)
	return Key(sum[:keyBytes])
}

// Encode returns the token of a position in a list.
func Encode(p store.TaskPage, key Key) string {
	b := binary.BigEndian.AppendUint64(key[:], uint64(p.CreatedAt.UnixMilli()))
	return base64.RawURLEncoding.EncodeToString(append(b, p.ID...))
}

// Decode parses a page token. An empty token means the first page.
func Decode(token string, key Key) (store.TaskPage, *wireerr.Error) {
	if token == "" {
		return store.TaskPage{}, nil
	}
	b, err := base64.RawURLEncoding.DecodeString(token)
	if err != nil || len(token) > maxLength || len(b) <= keyBytes+8 {
		return store.TaskPage{}, wireerr.New(wireerr.InvalidArgument, "invalid page_token")
	}
	if Key(b[:keyBytes]) != key {
		return store.TaskPage{}, wireerr.New(wireerr.InvalidArgument, "page_token belongs to another list")
	}
	ms := binary.BigEndian.Uint64(b[keyBytes:])
	if ms > 1<<60 {
		return store.TaskPage{}, wireerr.New(wireerr.InvalidArgument, "invalid page_token")
	}
	return store.TaskPage{CreatedAt: time.UnixMilli(int64(ms)), ID: strings.ToValidUTF8(string(b[keyBytes+8:]), "?")}, nil
}

package client

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"math/rand/v2"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"github.com/google/uuid"
)

// lastIDTime is the time of the newest message id, in 4096ths of a millisecond.
var lastIDTime atomic.Uint64

// newMessageID returns a version 7 UUID. The ids of a process rise. They are unique but
// not secret, so they need no system call for their random bits.
func newMessageID() string {
	now := uint64(time.Now().UnixMilli()) << 12
	var at uint64
	for {
		last := lastIDTime.Load()
		if at = max(now, last+1); lastIDTime.CompareAndSwap(last, at) {
			break
		}
	}
	var id uuid.UUID
	binary.BigEndian.PutUint64(id[:8], at>>12<<16|7<<12|at&0xfff)
	binary.BigEndian.PutUint64(id[8:], 1<<63|rand.Uint64()>>2)
	return id.String()
}

// fitMessageID hashes an id that is too long for the gateway, as all SDKs do. An invalid id stays invalid.
func fitMessageID(id string) string {
	if len(id) <= maxMessageID || !utf8.ValidString(id) {
		return id
	}
	digest := sha256.Sum256([]byte(id))
	return hex.EncodeToString(digest[:])
}

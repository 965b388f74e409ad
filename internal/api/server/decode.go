package server

import (
	"errors"
	"sync"

	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/internal/wire/budget"
)

// Bounds on the memory of a decoded request beyond its encoded size, in bytes. A list element of two
// bytes can take two hundred.
const (
	// maxOverhead holds the nacks for the largest window.
	maxOverhead = 16 << 20
	// maxFirstOverhead applies to the first frame of a stream, whose sender is not authenticated yet.
	maxFirstOverhead = 2 << 20
	// heavyOverhead is the size from which requests are decoded one at a time.
	heavyOverhead = 256 << 10
)

var errTooManyElements = errors.New("the request has too many list elements or map entries")

// heavy bounds the memory of the requests that the process is decoding.
var heavy sync.Mutex

// unmarshal decodes a request of any RPC, unless its overhead exceeds limit. It returns the memory of
// the result.
func unmarshal(b []byte, m proto.Message, limit int64) (size int, err error) {
	overhead := budget.Proto(m.ProtoReflect().Descriptor(), b)
	if overhead > limit {
		return 0, errTooManyElements
	}
	if overhead > heavyOverhead {
		heavy.Lock()
		defer heavy.Unlock()
	}
	return len(b) + int(overhead), proto.Unmarshal(b, m)
}

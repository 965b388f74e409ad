//go:build !race

package rabbitmq

import "github.com/aether-gateway/gateway/internal/base/bufpool"

// recycle frees the buffer of a confirmed message, which the library has written whole.
func (m *outgoing) recycle() { bufpool.Frames.Put(new(m.encoded)) }

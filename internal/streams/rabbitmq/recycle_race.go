//go:build race

package rabbitmq

// recycle leaves the buffer to the garbage collector. The race detector records that a system call has read a buffer
// only once that call has returned. The broker's confirm can come earlier, so the detector would report the next use.
func (m *outgoing) recycle() {}

// Package socket lowers the cost of reads and writes on a busy TCP connection.
//
// Package net treats each read and write as a system call that may block. If one takes longer than
// 20 µs, as a loopback write or a large read does, the runtime hands the processor to another thread,
// and the caller must then wait for one. A Go socket never blocks, so on Linux this package makes
// the calls without that hand-over. Waiting for the socket, deadlines and Close work as in net.
package socket

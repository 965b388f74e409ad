package rabbitmq

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"

	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/logs"
)

// libraryLog receives the client library's messages. The library has one logger per process, so the
// driver that was opened last sets it.
var libraryLog atomic.Pointer[slog.Logger]

func init() {
	// The library's logger has no lock, so set it before any of its goroutines run.
	logs.SetLogger(logAdapter{})
}

// logAdapter passes the library's messages to slog at debug level. The library's errors are often
// responses that the driver handles, and its warnings are about late heartbeats. The driver logs
// the important events itself.
type logAdapter struct{}

func (logAdapter) Warn(message string, v ...any) { logDebug(message, v) }
func (logAdapter) Info(message string, v ...any) { logDebug(message, v) }

// Error inspects one message: the only sign that the library is redialling, without end, a node that is down.
func (logAdapter) Error(message string, v ...any) {
	logDebug(message, v)
	if strings.HasPrefix(message, "Can't connect the locator client") {
		endIfAbandoned()
	}
}

// Debug discards its messages, because some occur for each confirm. It inspects one: the only sign
// that the library is redialling, without end, a node that advertises another name.
func (logAdapter) Debug(message string, v ...any) {
	if len(v) >= 3 && strings.HasPrefix(message, "connectionProperties host ") {
		recordMismatch(fmt.Sprintf("the node there advertises itself as %v, but the stream is at %v:%v", v[0], v[1], v[2]))
	}
}

func logDebug(message string, v []any) {
	l := libraryLog.Load()
	if l == nil || !l.Enabled(context.Background(), slog.LevelDebug) {
		return
	}
	text := strings.TrimSpace(fmt.Sprintf(strings.ReplaceAll(message, "%w", "%v"), v...))
	l.Debug("stream client: " + text)
}

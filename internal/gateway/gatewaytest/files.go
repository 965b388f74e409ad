package gatewaytest

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store/blob"
)

// WithFiles gives the gateways that get the option one file store.
func WithFiles(tb testing.TB) Option {
	tb.Helper()
	files, err := blob.OpenDirectory(tb.TempDir())
	check(tb, err)
	return func(o *gateway.Options) { o.FileStore = files }
}

package storetest

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// memoryEngine adds the methods that the suite needs beside those of a [Memory].
type memoryEngine struct {
	*Memory
	otherMethods
}

// otherMethods panic when they are called.
type otherMethods struct{ store.Store }

func (memoryEngine) Ping(ctx context.Context) error { return ctx.Err() }
func (memoryEngine) Close() error                   { return nil }

func (m memoryEngine) WaitingAddresses(_ context.Context, prefix, _ string, _ int) (list []string, _ error) {
	add := func(address string, rows int) {
		if rows > 0 && strings.HasPrefix(address, prefix) {
			list = append(list, address)
		}
	}
	for address, rows := range m.segments {
		add(address, len(rows))
	}
	for address, rows := range m.retries {
		add(address, len(rows))
	}
	return list, nil
}

func TestMemory(t *testing.T) {
	t.Parallel()
	runTests(t, slices.Concat(positionTests, backlogTests, copyTests, deadLetterTests, sessionTests, poolTests), Engine{New: func(_ *testing.T, now func() time.Time) func() store.Store {
		m := memoryEngine{Memory: NewMemory(now)}
		return func() store.Store { return m }
	}})
}

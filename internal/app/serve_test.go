//go:build integration

package app

import (
	"errors"
	"io"
	"os"
	"syscall"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/config"
)

func TestSecondSignalExitsAtOnce(t *testing.T) {
	before := goleak.IgnoreCurrent()
	cfg, err := config.Load(config.Options{Mode: config.Dev, Environ: []string{
		"AETHER_GRPC_ADDR=127.0.0.1:0", "AETHER_HTTP_ADDR=127.0.0.1:0", "AETHER_OPS_ADDR=off", "AETHER_DATA_DIR=" + t.TempDir(),
	}})
	if err != nil {
		t.Fatal(err)
	}
	release, opening := make(chan struct{}), make(chan struct{})
	signals := make(chan os.Signal)
	result := make(chan error, 1)
	log := NewLogger(io.Discard, "info", "json")
	go func() {
		result <- Serve(Options{Config: cfg, Logger: log, Stdout: io.Discard, Signals: signals, OnDevKey: func(auth.Key, *auth.Verifier) error {
			close(opening)
			<-release // a start that the first signal cannot interrupt
			return errors.New("released")
		}})
	}()
	select {
	case <-opening:
	case err := <-result:
		t.Fatalf("it has ended before any signal: %v", err)
	}
	for n := 1; ; n++ {
		select {
		case signals <- syscall.SIGTERM:
			continue
		case err := <-result:
			if !errors.Is(err, errSecondSignal) || n < 3 {
				t.Errorf("after %d signals: %v", n, err)
			}
		}
		break
	}
	close(release)
	// The abandoned start must close its database before the directory is removed.
	for deadline := time.Now().Add(time.Minute); goleak.Find(before) != nil; {
		if time.Now().After(deadline) {
			t.Fatal("the abandoned start has not ended")
		}
	}
}

package main

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"sync"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

var restateProgram = sync.OnceValues(func() (string, error) {
	root, err := productDir(context.Background())
	if err != nil {
		return "", err
	}
	return goOutput(exec.Command(filepath.Join(root, "scripts", "restate.sh")))
})

// startRestate starts a Restate server with its default durability, on loopback and without telemetry.
// The child's address lists the ingress, the admin API and a free port for the service, separated by commas.
// python/with_restate.py waits until the server is ready.
func (s *site) startRestate(ctx context.Context) error {
	program, err := restateProgram()
	if err != nil {
		return fmt.Errorf("install Restate: %w", err)
	}
	var node, ingress, admin, service string
	err = caught(func() {
		for _, addr := range []*string{&node, &ingress, &admin, &service} {
			*addr = testservices.FreeAddr(&s.broker.host)
		}
	})
	if err != nil {
		return err
	}
	environ := []string{
		"RESTATE_DISABLE_TELEMETRY=true", "DO_NOT_TRACK=1", "RESTATE_INGRESS__BIND_ADDRESS=" + ingress, "RESTATE_ADMIN__BIND_ADDRESS=" + admin,
	}
	setAddress := func(_ context.Context, c *child) error {
		c.addr = ingress + "," + admin + "," + service
		return nil
	}
	_, err = s.childUntil(ctx, setAddress, nameRestate, environ, program, "--no-logo", "--log-filter", "warn", "--base-dir", s.dir,
		"--listen-mode", "tcp", "--bind-ip", "127.0.0.1", "--advertised-host", "127.0.0.1", "--bind-address", node, "--advertised-address", "http://"+node)
	return err
}

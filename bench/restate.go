package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"time"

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
	command, err := withoutGitHub(ctx, s.dir, program, "--no-logo", "--log-filter", "warn", "--base-dir", s.dir,
		"--listen-mode", "tcp", "--bind-ip", "127.0.0.1", "--advertised-host", "127.0.0.1", "--bind-address", node, "--advertised-address", "http://"+node)
	if err != nil {
		return fmt.Errorf("keep Restate's look-up of its latest release on this machine: %w", err)
	}
	_, err = s.childUntil(ctx, setAddress, nameRestate, environ, command[0], command[1:]...)
	return err
}

// withoutGitHub wraps a command, so that it cannot reach GitHub's API. Restate asks there for its latest release at each
// start, and has no setting against that. The command keeps its pid, and gets a hosts file of its own, in which the
// API has the broadcast address. The kernel refuses a TCP connection to that address without sending a packet.
func withoutGitHub(ctx context.Context, dir string, command ...string) ([]string, error) {
	hosts := filepath.Join(dir, "hosts")
	err := os.WriteFile(hosts, []byte("127.0.0.1 localhost\n255.255.255.255 api.github.com\n"), 0o600)
	if err != nil {
		return nil, err
	}
	wrapper := []string{"unshare", "--map-root-user", "--mount", "sh", "-c", `mount --bind "$0" /etc/hosts && exec "$@"`, hosts}
	output, err := exec.CommandContext(ctx, wrapper[0], append(wrapper[1:], "true")...).CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("that needs unshare and user namespaces: %w: %s", err, output)
	}
	return append(wrapper, command...), nil
}

var restateObjectProgram = sync.OnceValues(func() (string, error) { return buildAgent("restateobject") })

// restateInvoker calls a handler by its path at the ingress, and decodes its result.
type restateInvoker func(ctx context.Context, path, body string, result any) error

func (invoke restateInvoker) add(ctx context.Context, name string) (count int, err error) {
	err = invoke(ctx, "/Counter/"+name+"/add", "", &count)
	return count, err
}

func restateCounters(ctx context.Context, d *deployment) (counters, error) {
	invoke, err := restateServices(ctx, d)
	return invoke.add, err
}

// restateServices starts the program restateobject, and waits until each of the server's partitions answers.
func restateServices(ctx context.Context, d *deployment) (restateInvoker, error) {
	program, err := restateObjectProgram()
	if err != nil {
		return nil, err
	}
	addrs := strings.Split(d.children[0].addr, ",")
	ingress, admin, service := addrs[0], addrs[1], addrs[2]
	object, err := d.childUntil(ctx, awaitLine("running "), "restateobject", nil, program, service)
	if err != nil {
		return nil, err
	}
	transport := &http.Transport{MaxIdleConnsPerHost: 64}
	d.cleanups = append(d.cleanups, object.kill, transport.CloseIdleConnections)
	post := func(ctx context.Context, url, body string, result any) error {
		request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, strings.NewReader(body))
		if err != nil {
			return err
		}
		if body != "" {
			request.Header.Set("Content-Type", "application/json")
		}
		response, err := transport.RoundTrip(request)
		if err != nil {
			return err
		}
		defer response.Body.Close()
		text, err := io.ReadAll(response.Body)
		if err != nil || response.StatusCode >= http.StatusMultipleChoices {
			return errors.Join(err, fmt.Errorf("%s: %s: %s", url, response.Status, text))
		}
		return json.Unmarshal(text, result)
	}
	var invoke restateInvoker = func(ctx context.Context, path, body string, result any) error {
		return post(ctx, "http://"+ingress+path, body, result)
	}
	err = untilAccepted(ctx, func() error {
		return post(ctx, "http://"+admin+"/deployments", `{"uri":"http://`+service+`"}`, new(any))
	})
	for i := 0; i < restateWarmKeys && err == nil; i++ {
		err = untilAccepted(ctx, func() error {
			_, err := invoke.add(ctx, fmt.Sprint("warm", i))
			return err
		})
	}
	return invoke, err
}

// restateWarmKeys is enough to reach each partition.
const restateWarmKeys = 256

func untilAccepted(ctx context.Context, request func() error) error {
	for began := time.Now(); ; time.Sleep(200 * time.Millisecond) {
		if err := request(); err == nil || ctx.Err() != nil || time.Since(began) > hostPatience {
			return err
		}
	}
}

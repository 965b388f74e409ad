package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

// keepAll is the retention of `gateway serve`. Some workloads store more than the
// 1 GiB that `gateway dev` keeps by default.
const keepAll = "AETHER_STREAMS_RETENTION_MAX_BYTES=20GiB"

// deployment is one system with empty storage, so that no earlier run affects a
// measurement. All its servers are new, except the broker. It must be closed.
type deployment struct {
	*site
	system string
	sdk    messaging
	// withFeature is set for the system nameFeature, which otherwise is nameRabbitMQ.
	withFeature bool
	// tree holds the gateway and the Python SDK of another commit, if it is set.
	tree string
	// userToken makes the Python caller a user, if it is set.
	userToken string
	// cleanups end the workload's clients, the last first.
	cleanups []func()
}

// deploy starts a system. A gateway has no rate limits, the given settings, and
// otherwise its defaults.
func (s *site) deploy(ctx context.Context, system string, settings ...string) (_ *deployment, err error) {
	dir, err := os.MkdirTemp(s.dir, "") // short, because data_dir has at most 80 bytes
	if err != nil {
		return nil, err
	}
	withFeature, tree := system == nameFeature, s.trees[system]
	if withFeature || tree != "" {
		system = nameRabbitMQ
	}
	d := &deployment{site: newSite(dir, s.options), system: system, withFeature: withFeature, tree: tree}
	d.self, d.token, d.key, d.binary, d.broker = s.self, s.token, s.key, s.binary, s.broker
	if tree != "" {
		d.binary, d.options.profile = filepath.Join(tree, "bin", "gateway"), ""
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, d.close())
		}
	}()
	switch system {
	case nameJetStream, nameJetStreamSync:
		if s.broker.replicated {
			d.sdk, err = d.startJetStreamCluster(ctx)
		} else {
			d.sdk, err = d.startJetStream(ctx, system == nameJetStreamSync)
		}
		return d, err
	case nameRelayStream, nameRelaySQLite:
		d.sdk, err = d.startLimit(ctx)
		return d, err
	case nameLimit, nameClaim, nameGraph: // the workload starts all processes
		return d, nil
	case nameRestate:
		return d, d.startRestate(ctx)
	case nameDBOS, nameCheckpointer, nameRiver:
		d.services, err = startDurableServices(s.broker)
		return d, err
	case nameRabbitMQ:
		d.services, err = startDurableServices(s.broker)
		if err != nil {
			return nil, err
		}
	}
	d.setCommands(slices.Concat(noRateLimits, settings))
	if err := d.gateway(ctx, system); err != nil {
		return nil, err
	}
	d.sdk = aether{addr: d.gateways[system].addr, token: d.token}
	return d, nil
}

// close ends the deployment's clients and servers, and removes their data.
func (d *deployment) close() error {
	for _, cleanup := range slices.Backward(d.cleanups) {
		cleanup()
	}
	return errors.Join(d.stopServers(), os.RemoveAll(d.dir))
}

// startDurableServices starts the services with PostgreSQL's fsync on, which
// package testservices turns off by default.
func startDurableServices(b *broker) (*services, error) {
	const fsync = "AETHER_TEST_FSYNC"
	before := os.Getenv(fsync)
	if err := os.Setenv(fsync, "1"); err != nil {
		return nil, err
	}
	defer os.Setenv(fsync, before) //nolint:errcheck // the call above has succeeded
	return startServices(b)
}

// isolated completes a cell that measures each round of each system on a
// deployment of its own.
func isolated(c cell, measure func(context.Context, *deployment) (outcome, error), settings ...string) cell {
	c.Isolated = true
	c.open = func(_ context.Context, s *site, _ cell, _ int) (stage, error) {
		return stageFunc(func(ctx context.Context, system string) (outcome, error) {
			d, err := s.deploy(ctx, system, settings...)
			if err != nil {
				return outcome{}, err
			}
			o, err := measure(ctx, d)
			if err != nil {
				err = fmt.Errorf("%s: %w", system, err)
			}
			return o, errors.Join(err, d.close())
		}), nil
	}
	return c
}

// stageFunc is a stage without state.
type stageFunc func(ctx context.Context, system string) (outcome, error)

func (f stageFunc) run(ctx context.Context, system string, _ int) (outcome, error) {
	return f(ctx, system)
}

func (f stageFunc) close() error { return nil }

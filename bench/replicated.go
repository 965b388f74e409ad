package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

const (
	// replicas is the number of nodes of a replicated system. Each has a copy of every stream.
	replicas = 3
	// clusterTime is about the time in which a RabbitMQ cluster starts and stops.
	clusterTime = 15 * time.Second
)

// replicated makes an isolated cell deploy the gateway on a RabbitMQ cluster, and JetStream as a cluster.
func replicated(c cell) cell {
	c.setup += clusterTime
	return onOwnBroker(c, &broker{replicated: true})
}

// onOwnBroker gives an isolated cell a broker that ends with the cell, so that it does not compete with later ones.
func onOwnBroker(c cell, b *broker) cell {
	open := c.open
	c.open = func(ctx context.Context, s *site, c cell, rounds int) (stage, error) {
		own := *s
		own.broker = b
		st, err := open(ctx, &own, c, rounds)
		return ownBrokerStage{st, own.broker}, err
	}
	return c
}

type ownBrokerStage struct {
	stage
	broker *broker
}

func (st ownBrokerStage) close() error {
	defer st.broker.close()
	return st.stage.close()
}

// startJetStreamCluster starts a cluster of NATS servers. The clients connect to the first.
func (d *deployment) startJetStreamCluster(ctx context.Context) (*jetStream, error) {
	var ports host
	d.cleanups = append(d.cleanups, ports.close)
	addrs, routes := make([]string, replicas), make([]string, replicas)
	err := caught(func() {
		for i := range addrs {
			addrs[i] = testservices.FreeAddr(&ports)
			routes[i] = fmt.Sprintf("%q", "nats://"+addrs[i])
		}
	})
	if err != nil {
		return nil, err
	}
	for i, addr := range addrs {
		name := fmt.Sprint(nameJetStream, "-", i)
		cluster := fmt.Sprintf("server_name: %s\ncluster {name: bench, listen: %q, routes: [%s]}\n", name, addr, strings.Join(routes, ", "))
		if _, err := d.startNATS(ctx, name, "", cluster); err != nil {
			return nil, err
		}
	}
	// The creation of a stream fails or gets no response until the servers have elected a leader.
	for began := time.Now(); ; time.Sleep(10 * pollEvery) {
		attempt, cancel := context.WithTimeout(ctx, time.Second)
		j, err := newJetStream(attempt, d.children[0].addr, replicas)
		cancel()
		if err == nil || ctx.Err() != nil || time.Since(began) > childStart {
			return j, errors.Join(err, context.Cause(ctx))
		}
	}
}

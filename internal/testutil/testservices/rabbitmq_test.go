//go:build integration

package testservices

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/amqp"
	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/stream"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// publish stores one message and waits for its confirm. It retries for a while, because the streams
// of a restarted node get their leaders one at a time.
func publish(t *testing.T, b *Broker, name string) {
	t.Helper()
	if err := poll(testtier.HangGuard, nil, func() error { return tryPublish(b.URL(), name) }); err != nil {
		t.Fatal(err)
	}
}

func tryPublish(url, name string) error {
	env, err := stream.NewEnvironment(stream.NewEnvironmentOptions().SetUri(url))
	if err != nil {
		return fmt.Errorf("connect: %w", err)
	}
	defer env.Close()
	exists, err := env.StreamExists(name)
	if err != nil {
		return fmt.Errorf("look for the stream: %w", err)
	}
	if !exists {
		if err := env.DeclareStream(name, stream.NewStreamOptions()); err != nil {
			return fmt.Errorf("declare: %w", err)
		}
	}
	p, err := env.NewProducer(name, stream.NewProducerOptions())
	if err != nil {
		return fmt.Errorf("producer: %w", err)
	}
	defer p.Close()
	confirms := p.NotifyPublishConfirmation()
	if err := p.Send(amqp.NewMessage([]byte("hello"))); err != nil {
		return fmt.Errorf("send: %w", err)
	}
	select {
	case got := <-confirms:
		if !got[0].IsConfirmed() {
			return errors.New("not confirmed")
		}
		return nil
	case <-time.After(testtier.HangGuard):
		return errors.New("no confirm")
	}
}

func TestRabbitMQ(t *testing.T) {
	t.Parallel()
	began := time.Now()
	b := RabbitMQ(t)
	t.Logf("up after %v", time.Since(began))
	if RabbitMQ(t) != b {
		t.Error("a second call started a second node")
	}
	publish(t, b, t.Name())
}

func TestVirtualHostsAreSeparate(t *testing.T) {
	t.Parallel()
	one, other := NewVirtualHost(t), NewVirtualHost(t)
	one.CreateStream("s")
	for v, want := range map[*VirtualHost]bool{one: true, other: false} {
		env, err := stream.NewEnvironment(stream.NewEnvironmentOptions().SetUri(v.URL()))
		if err != nil {
			t.Fatal(err)
		}
		if exists, err := env.StreamExists("s"); err != nil || exists != want {
			t.Errorf("%s: the stream exists: %v, %v; want %v", v.name, exists, err, want)
		}
		env.Close()
	}
}

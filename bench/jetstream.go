package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/nats-io/nuid"
)

const (
	jetStreamName   = "agents"
	jetStreamPrefix = "agents." // of an agent's subject
	// jetStreamConsumers replaces the server's default limit, which is too low for the largest cell.
	jetStreamConsumers = 2000
)

// jetStream is NATS JetStream, used through its Go SDK: one file stream, and a
// durable filtered consumer with explicit acks for each agent. All other settings
// are the defaults.
type jetStream struct {
	url   string
	known sync.Map // the names of the agents that have a consumer
}

var _ messaging = (*jetStream)(nil)

// newJetStream creates the stream on an empty server or cluster. Its consumers have as many copies as it has.
func newJetStream(ctx context.Context, addr string, copies int) (*jetStream, error) {
	j := &jetStream{url: "nats://" + addr}
	js, err := j.dial()
	if err != nil {
		return nil, err
	}
	defer js.Conn().Close()
	_, err = js.CreateStream(ctx, jetstream.StreamConfig{
		Name: jetStreamName, Subjects: []string{jetStreamPrefix + "*"}, Storage: jetstream.FileStorage, Replicas: copies,
		MaxConsumers: jetStreamConsumers,
	})
	return j, err
}

func (j *jetStream) dial() (jetstream.JetStream, error) {
	conn, err := nats.Connect(j.url)
	if err != nil {
		return nil, err
	}
	js, err := jetstream.New(conn)
	if err != nil {
		conn.Close()
	}
	return js, err
}

// consumer creates an agent's consumer on the first call, and looks it up later.
func (j *jetStream) consumer(ctx context.Context, js jetstream.JetStream, name string) (jetstream.Consumer, error) {
	if _, known := j.known.LoadOrStore(name, true); known {
		return js.Consumer(ctx, jetStreamName, name)
	}
	return js.CreateConsumer(ctx, jetStreamName, jetstream.ConsumerConfig{
		Durable: name, FilterSubject: jetStreamPrefix + name, AckPolicy: jetstream.AckExplicitPolicy,
	})
}

func (j *jetStream) connect(ctx context.Context, name string, handle func([]byte)) (_ agent, err error) {
	js, err := j.dial()
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			js.Conn().Close()
		}
	}()
	consumer, err := j.consumer(ctx, js, name)
	if err != nil {
		return nil, err
	}
	consuming, err := consumer.Consume(func(m jetstream.Msg) {
		handle(m.Data())
		_ = m.Ack() // the audit finds a lost acknowledgement
	})
	if err != nil {
		return nil, err
	}
	return &jetStreamAgent{js: js, consuming: consuming}, nil
}

// audit reads the state of each consumer. The server applies acknowledgements
// asynchronously, so it polls.
func (j *jetStream) audit(ctx context.Context, names []string) error {
	js, err := j.dial()
	if err != nil {
		return err
	}
	defer js.Conn().Close()
	for _, name := range names {
		for began := time.Now(); ; time.Sleep(pollEvery) {
			consumer, err := js.Consumer(ctx, jetStreamName, name)
			if err != nil {
				return err
			}
			info := consumer.CachedInfo()
			if info.NumPending > 0 || info.NumAckPending > 0 && time.Since(began) > drainTimeout {
				return fmt.Errorf("%s: %w", name, errUnacknowledged)
			}
			if info.NumAckPending == 0 {
				break
			}
		}
	}
	return nil
}

type jetStreamAgent struct {
	js        jetstream.JetStream
	consuming jetstream.ConsumeContext
}

func (a *jetStreamAgent) send(ctx context.Context, to string, payload []byte) error {
	ack, err := a.js.Publish(ctx, jetStreamPrefix+to, payload, jetstream.WithMsgID(nuid.Next()))
	if err != nil {
		return err
	}
	return publishedOnce(ack)
}

func (a *jetStreamAgent) sendAsync(ctx context.Context, to string, payload []byte) (func() error, error) {
	future, err := a.js.PublishAsync(jetStreamPrefix+to, payload, jetstream.WithMsgID(nuid.Next()))
	if err != nil {
		return nil, err
	}
	return func() error {
		select {
		case ack := <-future.Ok():
			return publishedOnce(ack)
		case err := <-future.Err():
			return err
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}, nil
}

func (a *jetStreamAgent) close(ctx context.Context) error {
	defer a.js.Conn().Close()
	closed := a.consuming.Closed()
	a.consuming.Stop()
	select {
	case <-closed:
		return a.js.Conn().Flush()
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// publishedOnce fails unless the acknowledgement confirms a new message.
func publishedOnce(ack *jetstream.PubAck) error {
	if ack.Duplicate {
		return errors.New("JetStream reported a new message as a duplicate")
	}
	return nil
}

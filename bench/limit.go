package main

import (
	"bytes"
	"context"
	"errors"
	"net"
	"os"
	"path/filepath"
	"sync"

	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/amqp"
	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/stream"
	"google.golang.org/grpc"
	"google.golang.org/grpc/experimental"

	"github.com/aether-gateway/gateway/internal/base/bufpool"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// The limit of a workload is its time on gRPC and a log alone. A client's first frame is its name.
// Each later frame is a receiver's name, a zero byte, and payloads with their lengths. The relay
// answers each frame with an empty one.
const (
	nameRelayStream = "relay-stream"
	nameRelaySQLite = "relay-sqlite"
	roleLimit       = "limit"
	// limitStreamURL names the variable that selects RabbitMQ as the relay's log.
	limitStreamURL = "BENCH_STREAM_URL"
	// limitWindow and limitBuffer are gRPC's flow control window and I/O buffers, in bytes.
	limitWindow = 4 << 20
	limitBuffer = 128 << 10
)

// limits names the limit of each gateway.
var limits = map[string]string{nameRabbitMQ: nameRelayStream, nameEmbedded: nameRelaySQLite}

func (d *deployment) startLimit(ctx context.Context) (messaging, error) {
	var environ []string
	if d.system == nameRelayStream {
		d.services = new(services)
		if err := caught(func() { d.services.addStreams(d.broker) }); err != nil {
			return nil, err
		}
		environ = []string{limitStreamURL + "=" + d.services.streams.URL()}
	}
	c, err := d.child(ctx, d.system, environ, d.self, "-role", roleLimit)
	if err != nil {
		return nil, err
	}
	return limitClient{c.addr}, nil
}

// bareLog stores a frame, and later calls done. Frames complete in their order.
type bareLog func(data []byte, done func(error)) error

// serveLimit is a child's main. The end of the process closes the log.
func serveLimit(ctx context.Context, l net.Listener) (err error) {
	var log bareLog
	if url := os.Getenv(limitStreamURL); url != "" {
		log, err = streamLog(url)
	} else {
		log, err = sqliteLog(ctx)
	}
	if err != nil {
		return err
	}
	return serveGRPC(ctx, l, newLimit(log))
}

// sqliteLog inserts a row for each frame, with the settings and the group commit of `dev`.
func sqliteLog(ctx context.Context) (bareLog, error) {
	file, err := sqlitefile.Open(filepath.Join(os.TempDir(), "limit.db"))
	if err != nil {
		return nil, err
	}
	exec := func(statement string, args ...any) func(*sqlitefile.Tx) error {
		return func(tx *sqlitefile.Tx) error {
			_, err := tx.Exec(statement, args...)
			return err
		}
	}
	return func(data []byte, done func(error)) error {
		return file.Submit(exec("insert into log values ($1)", data), done)
	}, file.Write(ctx, exec("create table log (data blob)"))
}

// streamLog publishes each frame to one stream.
func streamLog(url string) (bareLog, error) {
	env, err := (&raw{url: url}).environment()
	if err != nil {
		return nil, err
	}
	if err := declareRaw(env, rawStream); err != nil {
		return nil, err
	}
	producer, err := env.NewProducer(rawStream, stream.NewProducerOptions().SetQueueSize(rawQueue).SetBatchSize(rawQueue))
	if err != nil {
		return nil, err
	}
	confirms, waiting := producer.NotifyPublishConfirmation(), make(chan func(error), rawWindow)
	go func() {
		for list := range confirms {
			for _, c := range list {
				if done := <-waiting; c.IsConfirmed() {
					done(nil)
				} else {
					done(errors.New("the broker did not confirm a frame"))
				}
			}
		}
	}()
	var sending sync.Mutex
	return func(data []byte, done func(error)) error {
		sending.Lock()
		defer sending.Unlock()
		waiting <- done
		return producer.Send(amqp.NewMessage(data))
	}, nil
}

// limitRelay forwards each frame while its log stores it. A failure of the log stops the server.
type limitRelay struct {
	server *grpc.Server
	log    bareLog
	peers  sync.Map // of func([]byte) error, by name
}

func newLimit(log bareLog) *grpc.Server {
	r := &limitRelay{log: log}
	r.server = grpc.NewServer(
		grpc.UnknownServiceHandler(r.serve), grpc.ForceServerCodecV2(bytesCodec{}), experimental.BufferPool(bufpool.Frames),
		grpc.StaticStreamWindowSize(limitWindow), grpc.StaticConnWindowSize(limitWindow),
		grpc.ReadBufferSize(limitBuffer), grpc.WriteBufferSize(limitBuffer))
	return r.server
}

func (r *limitRelay) serve(_ any, st grpc.ServerStream) error {
	var sending sync.Mutex
	send := func(data []byte) error {
		sending.Lock()
		defer sending.Unlock()
		return st.SendMsg(data)
	}
	confirm := func(err error) {
		if err != nil {
			r.server.Stop()
			return
		}
		_ = send(nil) // the receive loop gets the error too
	}
	var data []byte
	if err := st.RecvMsg(&data); err != nil {
		return err
	}
	r.peers.Store(string(data), send)
	confirm(nil)
	for {
		if err := st.RecvMsg(&data); err != nil {
			return err
		}
		name, payloads, _ := bytes.Cut(data, []byte{0})
		to, ok := r.peers.Load(string(name))
		if !ok {
			return errors.New("the receiver is not connected")
		}
		if err := errors.Join(to.(func([]byte) error)(payloads), r.log(data, confirm)); err != nil {
			return err
		}
	}
}

package rabbitmq

import (
	"context"
	"errors"
	"sync"

	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/stream"
	"go.opentelemetry.io/otel/metric/noop"

	"github.com/aether-gateway/gateway/internal/streams"
)

// environment is the library's Environment, with its endpoint for error messages.
type environment struct {
	*stream.Environment
	endpoint endpoint
}

// connect checks the login at one endpoint and returns an environment for it. The environment
// reconnects on each use, and retries until its call is abandoned. The caller must therefore use it
// at once, while the broker is known to be reachable.
func (d *Driver) connect(e endpoint) (*environment, error) {
	o := stream.NewEnvironmentOptions()
	o.ConnectionParameters = []*stream.Broker{e.broker()}
	o.SetReadBuffer(0).SetWriteBuffer(0) // the kernel's sizes; the library's defaults allow 300 msg/s on loopback
	o.SetRequestedMaxFrameSize(frameMax)
	o.SetRPCTimeout(rpcTimeout)
	o.SetMeterProvider(noop.NewMeterProvider())
	o.SetRequestedHeartbeat(3 * heartbeat)
	o.SetMaxProducersPerClient(1)
	o.SetMaxConsumersPerClient(2) // a consumer, and the probe from startSpec
	if d.tls != nil {
		o.SetTLSConfig(d.tlsFor(e))
	}
	if len(d.endpoints) == 1 {
		o.SetAddressResolver(e.resolver())
	}
	env, err := stream.NewEnvironment(o)
	if err != nil {
		return nil, wrapError("log in", e.address(), err)
	}
	// NewEnvironment rejects a heartbeat below three seconds, but later connections accept it.
	o.SetRequestedHeartbeat(heartbeat)
	return &environment{Environment: env, endpoint: e}, nil
}

// release closes the environment with its producers, consumers and connections.
func (e *environment) release() {
	if e == nil || e.Environment == nil {
		return
	}
	_ = protect(func() (struct{}, error) { return struct{}{}, e.Close() }).err
}

// maxLogins bounds the concurrent calls of onAnyEndpoint.
const maxLogins = 4

// onAnyEndpoint runs f on one endpoint after another until it succeeds. It starts with the endpoint
// that answered last. If f succeeds, f owns the environment.
//
// At most maxLogins calls run at a time, because a login is the broker's main cost in opening a
// producer or consumer. After a restart a gateway opens all of them at once. Without the bound they
// would all time out together, on every attempt.
func onAnyEndpoint[T any](ctx context.Context, d *Driver, f func(*environment) (T, error)) (T, error) {
	var none T
	var failed error
	select {
	case d.logins <- struct{}{}:
	case <-ctx.Done():
		return none, &Error{Op: "log in", Host: d.endpoints[d.first.Load()].address(), Kind: ErrUnreachable, Err: context.Cause(ctx)}
	case <-d.ctx.Done():
		return none, streams.ErrClosed
	}
	// An abandoned call may hang forever, so it frees its slot when ctx ends.
	freeSlot := sync.OnceFunc(func() { <-d.logins })
	defer freeSlot()
	defer context.AfterFunc(ctx, freeSlot)()
	order, healthy := d.suspects.order(int(d.first.Load()), len(d.endpoints))
	answered := false
	for i, n := range order {
		if i >= healthy && answered {
			break
		}
		// An endpoint that drops packets, such as a machine that is off, uses up the caller's time.
		// The next attempt must then start at another endpoint.
		stopRotation := context.AfterFunc(ctx, func() {
			d.first.CompareAndSwap(uint32(n), uint32((n+1)%len(d.endpoints)))
		})
		env, err := d.connect(d.endpoints[n])
		stopRotation()
		d.suspects.record(n, err)
		if err == nil {
			answered = true
			d.first.Store(uint32(n))
			r := protect(func() (T, error) { return f(env) })
			if err = r.err; err == nil {
				return r.value, nil
			}
			env.release()
		}
		if failed == nil || errors.Is(failed, ErrUnreachable) {
			failed = err
		}
		if permanent(err) || ctx.Err() != nil {
			break
		}
	}
	return none, failed
}

// Ping checks that the driver can log in to a broker. It opens its own connection, which costs the
// broker a few milliseconds.
func (d *Driver) Ping(ctx context.Context) error {
	_, err := call(ctx, d, "ping", func() (struct{}, error) {
		return onAnyEndpoint(ctx, d, func(env *environment) (struct{}, error) {
			env.release()
			return struct{}{}, nil
		})
	}, nil)
	return err
}

// leaderTries is the number of attempts that Open makes at a leader's advertised address.
const leaderTries = 3

// declare creates the streams. In a cluster it also checks that their leaders are reachable at
// their advertised addresses.
func (d *Driver) declare(ctx context.Context) error {
	const op = "declare streams"
	leaders, err := call(ctx, d, op, func() ([]endpoint, error) {
		return onAnyEndpoint(ctx, d, func(env *environment) ([]endpoint, error) {
			leaders, err := d.declareOn(ctx, env)
			if err == nil {
				env.release()
			}
			return leaders, err
		})
	}, nil)
	for _, leader := range leaders {
		for try := 1; err == nil; try++ {
			_, err = call(ctx, d, op, func() (struct{}, error) {
				env, err := d.connect(leader)
				env.release()
				return struct{}{}, err
			}, nil)
			if err == nil {
				break
			}
			if try < leaderTries && !permanent(err) && ctx.Err() == nil {
				err = nil
				continue
			}
			err = asAdvertisedHostError(err)
		}
	}
	return err
}

// asAdvertisedHostError changes the kind of an [ErrUnreachable] to [ErrAdvertisedHost], whose hint
// names the setting.
func asAdvertisedHostError(err error) error {
	var e *Error
	if errors.As(err, &e) && errors.Is(e.Kind, ErrUnreachable) {
		return &Error{Op: e.Op, Host: e.Host, Kind: ErrAdvertisedHost, Err: e.Err}
	}
	return err
}

// declareOn declares every stream and returns, for a cluster, the endpoints of
// the leaders.
func (d *Driver) declareOn(ctx context.Context, env *environment) ([]endpoint, error) {
	var others []string
	var leaders []endpoint
	known := make(map[string]bool)
	for _, p := range d.parts {
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		other, err := d.declareStream(env, p.name)
		if err != nil {
			return nil, err
		}
		p.declaredOtherwise.Store(other)
		if other {
			others = append(others, p.name)
		}
		if len(d.endpoints) == 1 {
			continue
		}
		leader, err := d.leader(env, p)
		if err != nil {
			return nil, err
		}
		if !known[leader.address()] {
			known[leader.address()] = true
			leaders = append(leaders, leader)
		}
	}
	d.reportRetention(others)
	return leaders, nil
}

// leader returns the endpoint of a stream's leader.
func (d *Driver) leader(env *environment, p *partition) (endpoint, error) {
	meta, err := env.StreamMetaData(p.name)
	if err != nil {
		return endpoint{}, wrapError("find the leader of stream "+p.name, env.endpoint.address(), err)
	}
	return env.endpoint.at(meta.Leader.Host, meta.Leader.Port), nil
}

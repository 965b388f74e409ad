package client

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/google/uuid"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/experimental"

	"github.com/aether-gateway/gateway/internal/base/bufpool"
	"github.com/aether-gateway/gateway/internal/base/socket"
)

// The defaults of Options.
const (
	DefaultMaxUnacked     = 256
	DefaultMaxTasks       = 16
	DefaultSharedBuffer   = 1024
	DefaultDedupeWindow   = 65_536
	DefaultMaxPending     = 1024
	DefaultPendingBytes   = 16 << 20
	DefaultConnectTimeout = 10 * time.Second
	DefaultCloseTimeout   = 30 * time.Second
	DefaultMinBackoff     = 200 * time.Millisecond
	DefaultMaxBackoff     = 10 * time.Second
)

const (
	// The gateway remembers this many ids of one sender and address; more sends in flight could not
	// all be retried safely.
	maxMaxPending = 4096
	maxConcurrent = 1024
	maxMaxUnacked = 1 << 20
	// heldFor is how long an identity may stay taken after a break, because the
	// gateway has not yet noticed that the old connection is dead.
	heldFor = time.Minute
	// ioBuffer is the most that one system call reads or writes. It holds a chunk of an HTTP body with
	// its framing.
	ioBuffer = 288 << 10
	// userIOBuffer replaces it for users and for shared connections, of which one process may have many. In a burst,
	// each connection takes a buffer, and large ones would keep the garbage collector busy for seconds.
	userIOBuffer = 32 << 10
	// receiveWindow bounds the bytes that the gateway may send ahead of the receive loop. A
	// fixed window also turns off gRPC's bandwidth probe, which answers each lone frame with
	// a ping.
	receiveWindow = 4 << 20
)

// A TokenSource returns a JWT that will stay valid for some time. The client calls it
// at the start of each session, and during a session when the gateway announces that
// the token is about to expire. Calls are never concurrent.
//
// A source that caches tokens must not return one that has expired or is about to: the
// client stops after three rejected tokens in a row.
type TokenSource func(ctx context.Context) (string, error)

// A Handler processes one message. Returning nil acknowledges it. An error or a panic
// is a [Message.Nack]: the gateway retries the message with backoff and finally
// dead-letters it. [RetryAfter] sets the delay, and [DeadLetter] or [Drop] prevents a retry. A handler
// may run for hours. Its context ends when the client ends, not when the connection
// breaks; a handler that [Client.Close] cuts off costs no attempt.
type Handler func(ctx context.Context, m *Message) error

// Options configure a client. Identity is required, except under `gateway run`, which
// sets AETHER_IDENTITY. Every other field has a usable default.
//
// If Addr is empty, the environment provides the address, and the credential and TLS unless they are set; see
// [Options.ReadEnvironment].
type Options struct {
	// Addr is the gateway's gRPC address, "host:port", without a scheme such as
	// "http://". A gRPC target such as "dns:///host:port" or "unix:///path" works
	// as well.
	Addr string
	// Others are failover addresses: further gateways of the same deployment, in the
	// format of Addr. After a lost connection or a failed attempt, the client tries the
	// next address, cycling through Addr and Others. The session resumes on any of them.
	Others []string
	// Identity is the principal to connect as.
	Identity Identity
	// Workspace is a user's first workspace; other kinds leave it empty. If it is empty,
	// a user starts in the credential's only workspace, or in none.
	Workspace string

	// Set at most one credential: a JWT, a source of JWTs, an API key, or the token from
	// a task assignment. The gateway ends the session when the credential expires; only a
	// client with a TokenSource continues, with a new token. A TaskToken is valid until
	// its task ends.
	Token       string
	TokenSource TokenSource
	APIKey      string
	TaskToken   string

	// TLS is the configuration for an encrypted connection. Nil means plaintext to
	// loopback addresses and Unix sockets and TLS with the system's roots to all
	// others.
	TLS *tls.Config
	// AllowPlaintext permits sending the credential and all messages unencrypted to a
	// remote host.
	AllowPlaintext bool
	// DialOptions are added to those of this package, for interceptors or a custom
	// dialer. Transport credentials given here replace TLS and AllowPlaintext.
	DialOptions []grpc.DialOption
	// Connections lets the client share its connection with other clients of this process. If it is nil, each
	// session has a connection of its own.
	Connections *Connections

	// Handler processes the messages. If it is nil, use Receive or Messages.
	Handler Handler
	// TaskHandler runs the tasks that are assigned to this client, including those that it creates for itself.
	// The client claims each task, runs up to MaxTasks handlers at once, and gives no [TaskAssigned] or
	// [TaskInherited] notice. Returning nil completes the task. An error or a panic fails the attempt;
	// [RetryAfter] sets the delay before the next one, and [Drop] prevents it. The client keeps a result across
	// reconnects.
	//
	// The context ends if the task is cancelled, paused, timed out or lost, and the result is then ignored. A
	// resumed task runs again once its former run has returned. A task that was running in an earlier process of
	// this identity fails its attempt.
	//
	// If a launched agent creates tasks for itself, set its task handler first. Such a task then launches the agent
	// again after a crash, if it has an attempt left.
	TaskHandler func(ctx context.Context, task *TaskRun) error
	// HTTPHandler serves the HTTP calls to this service, agent or unique task, each in a
	// goroutine of its own. [HTTPCallerHeader] names the caller. A request's context ends
	// when the caller cancels or the connection breaks. Nil refuses all HTTP calls.
	HTTPHandler http.Handler
	// Concurrency is the number of handlers that run at once. 0 and 1 mean one, in
	// arrival order. With more, each sender's messages still run in order, and different
	// senders run in parallel.
	Concurrency int
	// Unordered lets the handlers run the messages of one sender in parallel. It
	// has no effect unless Concurrency is above 1.
	Unordered bool
	// InOrder keeps the order of messages across a retry. The client retries a failed message itself, with backoff,
	// and handles no later one meanwhile. After 20 tries the message becomes a dead letter. A try during an outage of
	// the gateway does not count, and broadcasts are not retried. Close does not wait for a backoff; the next process
	// begins with that message. InOrder needs a Handler, and is rejected for a pool's worker, with ExplicitAcks, and
	// with a Concurrency above 1.
	InOrder bool
	// Durable makes the pool of this [Task] durable at the connect, which fails if the pool's declaration or a quota
	// forbids that. Otherwise the pool becomes durable when the worker first asks for a job. A durable pool keeps
	// its jobs while it has no worker. Other identities must leave it false; their addresses are always durable.
	Durable bool
	// ExplicitAcks disables the automatic acknowledgement when a handler returns nil; the
	// program must call Ack or Nack. An error still nacks the message.
	ExplicitAcks bool
	// MaxUnacked is the maximum number of unacknowledged messages in flight to this
	// client; 0 means DefaultMaxUnacked. It bounds the memory for messages to this
	// principal. A pool worker adapts its prefetch to the speed of its handlers, up to
	// this bound.
	MaxUnacked int
	// MaxTasks is the number of tasks that the gateway assigns to this worker at
	// once, at most 1024; 0 means DefaultMaxTasks. Further tasks stay queued for the
	// first worker that has room.
	MaxTasks int
	// Card is announced at each connect, if it is not nil. Only agents and tasks have one.
	// It must not be changed afterwards.
	Card *Card
	// SharedBuffer is the number of broadcasts and other unacknowledged shared messages
	// buffered for the handler; 0 means DefaultSharedBuffer. A full buffer drops its
	// oldest messages (with [Filter.Fair], those of the busiest sender) and reports a
	// Gap.
	SharedBuffer int
	// Filters select broadcasts, events and metrics; no filters means all.
	// [Client.SetFilters] changes them.
	Filters []Filter
	// Echo: also deliver this client's own broadcasts.
	Echo bool
	// Recover asks, after each reconnect, for the `uw`, `gu`, `ga` and `metric` messages that the client
	// has missed. They arrive once and in order for each address. If the gateway cannot supply
	// them all, OnNotice gets a [Gap] with the reason "reconnected" instead. The client of a user, an agent or a
	// metrics bridge always does so, and no other client receives these messages.
	Recover bool
	// DedupeWindow is the number of processed messages that the client remembers for
	// deduplication, at about 50 bytes each. Acknowledged and shared messages each have a
	// window. After a gateway crash or a broken connection, the gateway may redeliver
	// about the last second of acknowledged messages, so the window should exceed two
	// seconds of this client's traffic. 0 means DefaultDedupeWindow, or more if
	// MaxUnacked requires it; a negative value disables deduplication.
	DedupeWindow int

	// MaxPending and PendingBytes limit the sends in flight, in messages (at most 4096)
	// and in bytes of payload and metadata. At either limit, further sends block
	// (backpressure). 0 means DefaultMaxPending and DefaultPendingBytes.
	//
	// If MaxPending is 0, only PendingBytes blocks a [Client.Post] while the gateway reports that its
	// log is unavailable. The further posts wait in memory, in order.
	MaxPending   int
	PendingBytes int

	// ConnectTimeout limits one connection attempt. If the context of Connect has no
	// deadline, it also limits Connect with all its retries. 0 means
	// DefaultConnectTimeout.
	ConnectTimeout time.Duration
	// CloseTimeout is how long [Run] waits for running work after a signal. Keep it below the time after
	// which your platform kills the process. 0 means DefaultCloseTimeout. [Client.Close] uses its context instead.
	CloseTimeout time.Duration
	// WaitForIdentity is how long Connect waits for an identity that another session
	// holds; 0 fails at once. Set it in a process that restarts after a crash, because
	// its old session holds the identity until the gateway detects the crash. It extends
	// the timeout of Connect if the context has no deadline. A reconnecting client waits
	// one minute for its identity, or this time if it is longer.
	WaitForIdentity time.Duration
	// MinBackoff and MaxBackoff bound the exponential backoff between connection
	// attempts. Each delay is random between 0 and a limit that doubles with each
	// failure. 0 means DefaultMinBackoff and DefaultMaxBackoff.
	MinBackoff, MaxBackoff time.Duration

	// OnNotice receives events other than messages: connects, disconnects, gaps, rejected
	// Posts and other frames. One goroutine calls it, in order. It may use the client.
	// While it runs, the client queues up to 1024 notices, then drops the oldest and
	// reports [Missed]. A panic in it goes to Logger or else to [slog.Default], and the
	// next notice follows.
	OnNotice func(Notice)
	// OnSession runs in a goroutine of its own when a session begins, also after each reconnect. Handlers do not
	// wait for it. Its context ends with the session.
	OnSession func(ctx context.Context, c *Client)
	// OnClose runs during [Client.Close], after the last handler has returned, while the client can still send. It
	// gets the context of Close. It does not run if that context or the client ends first.
	OnClose func(ctx context.Context, c *Client)
	// FailFast makes every throttled send fail at once; see [WithFailFast]. By default
	// the client waits and retries in order.
	FailFast bool
	// WaitForLog makes sends, requests and replies wait while the gateway's log is unavailable, as a
	// [Client.Post] always does. They keep their order, and are stored once. The wait ends with the
	// context, or after two minutes if that has no deadline. Otherwise, or with fail-fast, a send fails
	// within 6 s. It is the default of a client that has a handler of messages, tasks or calls, unless it is a user's.
	WaitForLog bool
	// NoWaitForLog turns that default off.
	NoWaitForLog bool

	// Logger receives lost connections, connection attempts and failures. If it is nil, the failures that
	// no function returns, such as a handler's panic or error, go to [slog.Default], and the rest is not
	// logged. Use [slog.DiscardHandler] for silence. No payload and no credential is logged.
	Logger *slog.Logger
	// Name is shown to operators of the gateway beside the SDK's name, for example
	// "billing-agent/1.4".
	Name string
}

// fill validates the options, reports all problems together, and applies the defaults.
func (o *Options) fill() error {
	if err := o.adoptEnvironment(os.Getenv); err != nil {
		return err
	}
	var errs []error
	bad := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	number := func(name string, v *int, def, most int) {
		switch {
		case *v < 0 || *v > most:
			bad("%s is %d, not in 0..%d", name, *v, most)
		case *v == 0:
			*v = def
		}
	}
	duration := func(name string, v *time.Duration, def time.Duration) {
		switch {
		case *v < 0:
			bad("%s is negative", name)
		case *v == 0:
			*v = def
		}
	}
	for _, addr := range o.addrs() {
		if err := checkAddr(addr, len(o.DialOptions) > 0); err != nil {
			errs = append(errs, err)
		}
	}
	if o.Identity.replica {
		o.Identity.spec = uuid.NewString()
	}
	if err := o.Identity.check(); err != nil {
		errs = append(errs, err)
	}
	given := 0
	for _, set := range []bool{o.Token != "", o.TokenSource != nil, o.APIKey != "", o.TaskToken != ""} {
		if set {
			given++
		}
	}
	if given > 1 {
		bad("more than one of Token, TokenSource, APIKey and TaskToken is set")
	}
	for name, s := range map[string]string{
		"Workspace": o.Workspace, "Token": o.Token, "APIKey": o.APIKey, "TaskToken": o.TaskToken, "Name": o.Name,
	} {
		if !utf8.ValidString(s) {
			bad("%s is not valid UTF-8", name)
		}
	}
	if o.Workspace != "" && o.Identity.kind != kindUser && o.Identity.kind != kindNone {
		bad("Workspace is for users; the workspace of %s is part of its Identity", o.Identity)
	}
	if err := checkFilters(o.Filters); err != nil {
		errs = append(errs, err)
	}
	if o.Durable && o.Identity.kind != kindTask && o.Identity.kind != kindNone {
		bad("Durable is for pool workers (client.Task), not for %s", o.Identity)
	}
	if o.TaskHandler != nil && o.Identity.kind == kindOrchestrator {
		bad("TaskHandler is for workers; an orchestrator gets its launches as Assigned notices")
	}
	if o.WaitForLog && o.NoWaitForLog {
		bad("both WaitForLog and NoWaitForLog are set")
	}
	if o.ExplicitAcks && o.Handler == nil {
		bad("ExplicitAcks needs a Handler; without one acks are always explicit")
	}
	if o.InOrder && o.Identity.kind == kindTask {
		bad("InOrder is not for pool workers (client.Task), because the workers of a pool share its jobs")
	}
	if o.InOrder && (o.Handler == nil || o.ExplicitAcks) {
		bad("InOrder needs a Handler without ExplicitAcks, because the handler's result decides when the next message starts")
	}
	if o.InOrder && o.Concurrency > 1 {
		bad("InOrder handles one message at a time, but Concurrency is %d", o.Concurrency)
	}
	number("Concurrency", &o.Concurrency, 1, maxConcurrent)
	number("MaxUnacked", &o.MaxUnacked, DefaultMaxUnacked, maxMaxUnacked)
	number("MaxTasks", &o.MaxTasks, DefaultMaxTasks, maxConcurrent)
	number("SharedBuffer", &o.SharedBuffer, DefaultSharedBuffer, 1<<20)
	number("MaxPending", &o.MaxPending, DefaultMaxPending, maxMaxPending)
	number("PendingBytes", &o.PendingBytes, DefaultPendingBytes, 1<<31-1)
	duration("ConnectTimeout", &o.ConnectTimeout, DefaultConnectTimeout)
	duration("CloseTimeout", &o.CloseTimeout, DefaultCloseTimeout)
	duration("MinBackoff", &o.MinBackoff, DefaultMinBackoff)
	duration("MaxBackoff", &o.MaxBackoff, max(DefaultMaxBackoff, o.MinBackoff))
	duration("WaitForIdentity", &o.WaitForIdentity, 0)
	if o.MinBackoff > o.MaxBackoff {
		bad("MinBackoff is above MaxBackoff")
	}
	if o.DedupeWindow == 0 {
		// After a break the gateway may redeliver the unacknowledged messages, and those acknowledged
		// beyond an open one (delivery rule S6).
		o.DedupeWindow = max(DefaultDedupeWindow, 17*o.MaxUnacked)
	}
	o.Recover = o.Recover || o.Identity.kind == kindUser || o.Identity.kind == kindAgent || o.Identity.kind == kindMetricsBridge
	if o.Logger == nil {
		o.Logger = noLogger
	}
	if len(errs) > 0 {
		return &Error{Code: CodeInvalidArgument, Message: errors.Join(errs...).Error(), terminal: true}
	}
	return nil
}

// addrs are all gateways, in the order in which they are tried.
func (o *Options) addrs() []string { return append([]string{o.Addr}, o.Others...) }

// observed reports whether an interceptor may keep frames. The client then reuses none.
func (o *Options) observed() bool { return len(o.DialOptions) > 0 }

// dialOptions are those of a connection to addr.
func (o *Options) dialOptions(addr string) []grpc.DialOption {
	buffer := ioBuffer
	if o.Identity.kind == kindUser || o.Connections != nil {
		buffer = userIOBuffer
	}
	own := []grpc.DialOption{
		grpc.WithTransportCredentials(onSocket{Transport(addr, o.TLS, o.AllowPlaintext)}),
		grpc.WithUserAgent("aether-go"),
		grpc.WithDisableServiceConfig(),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(maxFrame), grpc.MaxCallSendMsgSize(maxFrame)),
		experimental.WithBufferPool(bufpool.Frames),
		grpc.WithWriteBufferSize(buffer),
		grpc.WithReadBufferSize(buffer),
		grpc.WithStaticStreamWindowSize(receiveWindow),
		grpc.WithStaticConnWindowSize(receiveWindow),
	}
	return append(own, o.DialOptions...)
}

// onSocket runs a transport on a connection of package socket. A dialer of our own would turn off
// gRPC's support for HTTPS_PROXY.
type onSocket struct {
	credentials.TransportCredentials
}

// ClientHandshake implements [credentials.TransportCredentials].
func (s onSocket) ClientHandshake(ctx context.Context, authority string, raw net.Conn) (net.Conn, credentials.AuthInfo, error) {
	return s.TransportCredentials.ClientHandshake(ctx, authority, socket.Wrap(raw))
}

// Transport returns the transport credentials for addr, by the rules of [Options]: TLS
// with config if it is not nil; otherwise plaintext for a local address or if
// plaintext is allowed, and TLS with the system's roots for all others. It is for
// programs that call other services of a gateway.
func Transport(addr string, config *tls.Config, allowPlaintext bool) credentials.TransportCredentials {
	switch {
	case config != nil:
		return credentials.NewTLS(config)
	case allowPlaintext || loopback(addr):
		return insecure.NewCredentials()
	}
	return credentials.NewTLS(&tls.Config{MinVersion: tls.VersionTLS12})
}

// loopback reports whether a target surely stays on this machine.
func loopback(target string) bool {
	if strings.HasPrefix(target, "unix:") || strings.HasPrefix(target, "unix-abstract:") {
		return true
	}
	for _, scheme := range []string{"dns:///", "passthrough:///"} {
		target = strings.TrimPrefix(target, scheme)
	}
	host, _, err := net.SplitHostPort(target)
	if err != nil {
		host = target
	}
	if host == "localhost" {
		return true
	}
	ip := net.ParseIP(strings.Trim(host, "[]"))
	return ip != nil && ip.IsLoopback()
}

// noLogger stands for a nil Logger.
var noLogger = slog.New(slog.DiscardHandler)

// failureLog returns the logger for the failures of which the program would otherwise not learn.
func (o *Options) failureLog() *slog.Logger {
	if o.Logger == noLogger {
		return slog.Default()
	}
	return o.Logger
}

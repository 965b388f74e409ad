package testservices

import (
	"bytes"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// brokerStartLimit is generous. A node starts in about 5 s on an idle machine, but needs several
// minutes on one that is overloaded tenfold.
const brokerStartLimit = 10 * time.Minute

// Broker is a private RabbitMQ node with the stream plugin. Its methods fail the test that created
// it on error, so call them only from that test's goroutine.
type Broker struct {
	tb     testing.TB // nil: shared
	dir    string
	node   string
	script string
	epmd   string
	cookie string

	streamPort, amqpPort, distPort, epmdPort int
	advertisedPort                           int // 0: streamPort

	cluster *RabbitCluster // nil: standalone node

	mu     sync.Mutex
	names  *process // epmd, the name server that every node needs
	beam   *process
	booted int64 // length of the log when the node was last started
}

var sharedBroker struct {
	once   sync.Once
	broker *Broker
	err    error
}

// RabbitMQ returns the node that all tests of this binary share. The first call starts it. Each
// test must use its own stream names.
func RabbitMQ(tb testing.TB) *Broker {
	tb.Helper()
	testtier.NeedIntegration(tb)
	needMain(tb)
	needRabbitMQ(tb)
	sharedBroker.once.Do(func() {
		sharedBroker.broker, sharedBroker.err = newBroker()
		if sharedBroker.err == nil {
			onMainEnd(sharedBroker.broker.end)
		}
	})
	if sharedBroker.err != nil {
		tb.Fatalf("testservices: RabbitMQ: %v", sharedBroker.err)
	}
	return sharedBroker.broker
}

// NewBroker starts a private node, with settings as extra lines of its rabbitmq.conf. The test may
// kill, stop and restart it. The node ends with the test.
func NewBroker(tb testing.TB, settings ...string) *Broker {
	tb.Helper()
	testtier.NeedIntegration(tb)
	needRabbitMQ(tb)
	b, err := newBroker(settings...)
	if err != nil {
		tb.Fatalf("testservices: RabbitMQ: %v", err)
	}
	b.tb = tb
	tb.Cleanup(func() {
		b.end()
		if said := b.said(); tb.Failed() && said != "" {
			tb.Logf("testservices: RabbitMQ said:\n%s", said)
		}
		if err := os.RemoveAll(b.dir); err != nil {
			tb.Errorf("testservices: RabbitMQ: %v", err)
		}
	})
	if err := b.beam.await(brokerStartLimit, b.settled); err != nil {
		tb.Fatalf("testservices: RabbitMQ: %v", err)
	}
	return b
}

// upMark is part of the last line of a node's startup output, which reports the number of plugins.
const upMark = "completed with"

// said returns the end of the node's log since it last finished starting.
func (b *Broker) said() string {
	log, err := os.ReadFile(b.path("console.log"))
	if err != nil {
		return err.Error()
	}
	i := bytes.LastIndex(log, []byte(upMark))
	if i < 0 {
		return tail(log)
	}
	_, after, _ := bytes.Cut(log[i:], []byte("\n"))
	return tail(after)
}

// settled returns nil if the node would survive a kill. For a second after the first stream is
// declared, the stream coordinator's name exists only in memory. A node that restarts without it
// never serves a stream again.
func (b *Broker) settled() error {
	files, err := filepath.Glob(b.path("mnesia/*/coordination/*/names.dets"))
	if err != nil {
		return err
	}
	for _, file := range files {
		names, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		if bytes.Contains(names, []byte("rabbit_stream_coordinator")) {
			return nil
		}
	}
	return errors.New("the coordinator of streams is not on disk")
}

// URL returns the address for a stream client.
func (b *Broker) URL() string {
	return fmt.Sprintf("rabbitmq-stream://guest:guest@%s/%%2f", loopback(b.streamPort))
}

// StreamPort returns the port of the stream protocol on 127.0.0.1.
func (b *Broker) StreamPort() int { return b.streamPort }

// PID returns the process id of the Erlang VM; it changes with Start.
func (b *Broker) PID() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.beam.pid
}

// Holds reports whether a segment file of the node contains a text. It distinguishes a message that
// the broker has lost from one that a reader has skipped.
func (b *Broker) Holds(text string) (bool, error) {
	files, err := filepath.Glob(b.path("mnesia/*/stream/*/*.segment"))
	if err != nil {
		return false, err
	}
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil || bytes.Contains(data, []byte(text)) {
			return err == nil, err
		}
	}
	return false, nil
}

// Kill ends the node with SIGKILL and waits for it to exit. The data is kept.
func (b *Broker) Kill() {
	b.own().Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	b.beam.kill()
}

// Stop freezes the node with SIGSTOP. Connections stay open, and requests hang.
func (b *Broker) Stop() { b.own().Helper(); b.signal(syscall.SIGSTOP) }

// Cont resumes a stopped node.
func (b *Broker) Cont() { b.own().Helper(); b.signal(syscall.SIGCONT) }

func (b *Broker) signal(s syscall.Signal) {
	b.tb.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	if err := b.beam.signal(s); err != nil {
		b.tb.Fatalf("testservices: RabbitMQ: %v: %v", s, err)
	}
}

// Start restarts a killed node with the same data and ports, and waits until it serves one stream.
// Other streams may be unavailable or leaderless for a moment longer. A test that measures recovery
// should also call [Broker.AwaitStreams].
func (b *Broker) Start() {
	b.own().Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.beam.exited() {
		b.tb.Fatal("testservices: RabbitMQ: Start: the node is running")
	}
	if err := b.boot(); err != nil {
		b.tb.Fatalf("testservices: RabbitMQ: start again: %v", err)
	}
}

// own returns the test that the node belongs to.
func (b *Broker) own() testing.TB {
	if b.tb == nil {
		panic("testservices: the shared RabbitMQ is not to be killed or stopped: use NewBroker")
	}
	return b.tb
}

func newBroker(settings ...string) (*Broker, error) {
	script, epmd, err := findRabbitMQ()
	if err != nil {
		return nil, err
	}
	for try := 1; ; try++ {
		b := &Broker{script: script, epmd: epmd}
		err := b.create(settings)
		if err == nil {
			return b, nil
		}
		b.end()
		os.RemoveAll(b.dir)
		if !errors.Is(err, errExited) || try == attempts {
			return nil, err
		}
	}
}

// rabbitMQVariable names the script rabbitmq-server of another installation than the machine's. The Erlang of that
// installation must come first on the PATH.
const rabbitMQVariable = "AETHER_TEST_RABBITMQ"

func findRabbitMQ() (script, epmd string, err error) {
	patterns := []string{
		"/usr/lib/rabbitmq/bin/rabbitmq-server", // Debian
		"/usr/lib/rabbitmq/lib/*/sbin/rabbitmq-server",
		"/opt/rabbitmq/sbin/rabbitmq-server",
	}
	if chosen := os.Getenv(rabbitMQVariable); chosen != "" {
		patterns = []string{chosen}
	}
	for _, pattern := range patterns {
		if found, _ := filepath.Glob(pattern); len(found) > 0 {
			script = found[len(found)-1]
			break
		}
	}
	if script == "" {
		return "", "", missing("rabbitmq-server")
	}
	if epmd, err = exec.LookPath("epmd"); err != nil {
		return "", "", missing("epmd (Erlang)")
	}
	return script, epmd, nil
}

// create writes the directory and the configuration, and starts epmd and the node.
func (b *Broker) create(settings []string) error {
	dir, err := newDir("rabbitmq")
	if err != nil {
		return err
	}
	b.dir = dir
	if err := freePorts(&b.streamPort, &b.amqpPort, &b.distPort, &b.epmdPort); err != nil {
		return err
	}
	b.node = fmt.Sprintf("test%d@localhost", b.epmdPort)
	if err := b.configure("testservices"+filepath.Base(b.dir), settings...); err != nil {
		return err
	}
	if err := b.startNames(); err != nil {
		return err
	}
	return b.boot()
}

// startNames starts epmd. Otherwise the node would start one as a daemon, which would outlive the
// test.
func (b *Broker) startNames() error {
	var err error
	b.names, err = start(command{
		path: b.epmd,
		args: []string{"-port", fmt.Sprint(b.epmdPort), "-address", "127.0.0.1"},
		env:  b.env(),
		dir:  b.dir,
		log:  b.path("epmd.log"),
	})
	if err != nil {
		return err
	}
	err = b.names.await(testtier.HangGuard, func() error { return dial(b.epmdPort) })
	if err != nil {
		return fmt.Errorf("epmd: %w\n%s", err, logTail(b.path("epmd.log")))
	}
	return nil
}

func (b *Broker) path(name string) string { return filepath.Join(b.dir, name) }

// configure writes the node's files, with more as extra configuration lines. The nodes of a cluster
// share a cookie.
func (b *Broker) configure(cookie string, more ...string) error {
	b.cookie = cookie
	if b.advertisedPort == 0 {
		b.advertisedPort = b.streamPort
	}
	home := b.path("home")
	if err := os.Mkdir(home, 0o700); err != nil {
		return err
	}
	for _, d := range []string{"mnesia", "log", "config", "apps", "plugins"} {
		if err := os.Mkdir(b.path(d), 0o700); err != nil {
			return err
		}
	}
	if err := writeLazyApps(b.path("apps")); err != nil {
		return err
	}
	if err := linkPlugins(b.path("plugins"), b.script); err != nil {
		return err
	}
	conf := []string{
		"listeners.tcp.1 = " + loopback(b.amqpPort),
		"stream.listeners.tcp.1 = " + loopback(b.streamPort),
		"stream.advertised_host = 127.0.0.1",
		fmt.Sprintf("stream.advertised_port = %d", b.advertisedPort),
		"log.console = true",
		"log.console.level = error",
		"log.file = false",
		"vm_memory_high_watermark.absolute = 1GB",
		"disk_free_limit.absolute = 50MB",
	}
	conf = append(conf, more...)
	files := []struct {
		path, text string
		mode       os.FileMode
	}{
		{filepath.Join(home, ".erlang.cookie"), cookie, 0o400},
		{b.path("rabbitmq.conf"), strings.Join(conf, "\n") + "\n", 0o644},
		{b.path("rabbitmq-env.conf"), "", 0o644}, // instead of the machine's
		{b.path("enabled_plugins"), "[rabbitmq_stream].\n", 0o644},
	}
	for _, f := range files {
		if err := os.WriteFile(f.path, []byte(f.text), f.mode); err != nil {
			return err
		}
	}
	return nil
}

func (b *Broker) env() []string {
	return []string{
		"PATH=" + os.Getenv("PATH"),
		"LANG=C.UTF-8",
		"HOME=" + b.path("home"),
		fmt.Sprintf("ERL_EPMD_PORT=%d", b.epmdPort),
		"ERL_EPMD_ADDRESS=127.0.0.1",
		"RABBITMQ_NODENAME=" + b.node,
		"RABBITMQ_NODE_IP_ADDRESS=127.0.0.1",
		fmt.Sprintf("RABBITMQ_NODE_PORT=%d", b.amqpPort),
		fmt.Sprintf("RABBITMQ_DIST_PORT=%d", b.distPort),
		"RABBITMQ_MNESIA_BASE=" + b.path("mnesia"),
		"RABBITMQ_LOG_BASE=" + b.path("log"),
		"RABBITMQ_PID_FILE=" + b.path("pid"),
		"RABBITMQ_CONF_ENV_FILE=" + b.path("rabbitmq-env.conf"),
		"RABBITMQ_CONFIG_FILE=" + b.path("rabbitmq"), // 3.x wants it without .conf
		"RABBITMQ_ADVANCED_CONFIG_FILE=" + b.path("advanced.config"),
		"RABBITMQ_GENERATED_CONFIG_DIR=" + b.path("config"),
		"RABBITMQ_PLUGINS_DIR=" + b.path("plugins"),
		"RABBITMQ_ENABLED_PLUGINS_FILE=" + b.path("enabled_plugins"),
		// Make the script exec the VM instead of supervising it. The child is then the VM itself,
		// not a shell whose children outlive it.
		"RABBITMQ_ALLOW_INPUT=1",
		"RABBITMQ_SERVER_START_ARGS=-noinput +B i " + tuning(),
		// Keep Erlang distribution closed to other machines. Limit segments as docker-compose.yml
		// does.
		"RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=-kernel inet_dist_use_interface {127,0,0,1} -osiris max_segment_size_chunks 8192 -pa " + b.path("apps"),
	}
}

// boot starts the VM and waits until it serves streams.
func (b *Broker) boot() error {
	logFile := b.path("console.log")
	b.booted = 0
	if info, err := os.Stat(logFile); err == nil {
		b.booted = info.Size()
	}
	var err error
	b.beam, err = start(command{
		path: "/bin/sh",
		// The VM iterates over all possible descriptors at every fork. That takes minutes in a
		// container that allows a billion of them.
		args: []string{"-c", `n=$(ulimit -n); if [ "$n" = unlimited ] || [ "$n" -gt 65536 ]; then ulimit -n 65536; fi; exec "$0"`, b.script},
		env:  append(b.env(), "ERL_AFLAGS="+preload),
		dir:  b.dir,
		log:  logFile,
	})
	if err != nil {
		return err
	}
	if err := b.beam.await(brokerStartLimit, b.ready); err != nil {
		return fmt.Errorf("%w\n%s", err, logTail(logFile))
	}
	return nil
}

// ready returns nil if the node has logged that it is up and serves a stream. The node logs that
// after the plugins' listeners have started.
func (b *Broker) ready() error {
	log, err := os.ReadFile(b.path("console.log"))
	if err != nil {
		return err
	}
	if int64(len(log)) < b.booted || !bytes.Contains(log[b.booted:], []byte(upMark)) {
		return errors.New("the broker has not completed its start")
	}
	if b.cluster != nil {
		return b.cluster.joined(b)
	}
	return probe(b.streamPort)
}

// end kills the node and its epmd.
func (b *Broker) end() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.beam != nil {
		b.beam.kill()
	}
	if b.names != nil {
		b.names.kill()
	}
}

func dial(port int) error {
	c, err := net.DialTimeout("tcp4", loopback(port), time.Second)
	if err != nil {
		return err
	}
	return c.Close()
}

package testservices

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const postgresStartLimit = 3 * time.Minute

// Database is one database of a private PostgreSQL server. Its methods fail the test that created
// it on error, so call them only from that test's goroutine.
type Database struct {
	tb      testing.TB
	cluster *cluster
	name    string
	own     bool // this test owns the cluster
}

// cluster is one PostgreSQL server.
type cluster struct {
	dir  string
	bin  string
	port int
	cred *syscall.Credential // the server's user; nil: the user that runs the tests

	mu     sync.Mutex
	server *process
	serial atomic.Int64 // numbers the databases

	prepare    sync.Once // see PostgresLike
	unprepared error
	naptime    string // replaces autovacuumEvery if it is set
}

var sharedCluster struct {
	once    sync.Once
	cluster *cluster
	err     error
}

// Postgres returns a new, empty database on the server that all tests of this binary share. The
// first call starts the server. The database is dropped when the test ends, even if clients are
// still connected.
func Postgres(tb testing.TB) *Database {
	tb.Helper()
	return sharedDatabase(tb, sharedServer(tb), "template1")
}

// PostgresLike is like [Postgres], but copies the database from a template. Only the first call
// runs prepare, with the URL of the empty template, so all calls in a test binary must pass the
// same function. prepare must close all its connections.
func PostgresLike(tb testing.TB, prepare func(url string) error) *Database {
	tb.Helper()
	c := sharedServer(tb)
	const name = "prepared"
	c.prepare.Do(func() {
		c.unprepared = c.exec("CREATE DATABASE " + name)
		if c.unprepared == nil {
			c.unprepared = prepare(c.url(name))
		}
	})
	if c.unprepared != nil {
		tb.Fatalf("testservices: PostgreSQL: preparing a database: %v", c.unprepared)
	}
	return sharedDatabase(tb, c, name)
}

// sharedServer returns the server of all tests of this binary.
func sharedServer(tb testing.TB) *cluster {
	tb.Helper()
	testtier.NeedIntegration(tb)
	needMain(tb)
	needPostgres(tb)
	sharedCluster.once.Do(func() {
		sharedCluster.cluster, sharedCluster.err = newCluster()
		if sharedCluster.err == nil {
			onMainEnd(sharedCluster.cluster.end)
		}
	})
	if sharedCluster.err != nil {
		tb.Fatalf("testservices: PostgreSQL: %v", sharedCluster.err)
	}
	return sharedCluster.cluster
}

func sharedDatabase(tb testing.TB, c *cluster, template string) *Database {
	tb.Helper()
	d := newDatabase(tb, c, false, template)
	tb.Cleanup(func() {
		if err := d.cluster.exec("DROP DATABASE IF EXISTS " + d.name + " WITH (FORCE)"); err != nil {
			tb.Errorf("testservices: PostgreSQL: %v", err)
		}
	})
	return d
}

// NewPostgres starts a private server with one empty database. The test may kill, stop and restart
// it. The server ends with the test.
func NewPostgres(tb testing.TB) *Database {
	tb.Helper()
	testtier.NeedIntegration(tb)
	needPostgres(tb)
	c, err := newCluster()
	if err != nil {
		tb.Fatalf("testservices: PostgreSQL: %v", err)
	}
	tb.Cleanup(func() {
		c.end()
		if tb.Failed() {
			tb.Logf("testservices: PostgreSQL said:\n%s", logTail(c.logFile()))
		}
		if err := os.RemoveAll(c.dir); err != nil {
			tb.Errorf("testservices: PostgreSQL: %v", err)
		}
	})
	return newDatabase(tb, c, true, "template1")
}

func newDatabase(tb testing.TB, c *cluster, own bool, template string) *Database {
	tb.Helper()
	d := &Database{tb: tb, cluster: c, own: own, name: fmt.Sprintf("test%d", c.serial.Add(1))}
	if err := c.exec("CREATE DATABASE " + d.name + " TEMPLATE " + template); err != nil {
		tb.Fatalf("testservices: PostgreSQL: %v", err)
	}
	return d
}

// URL returns the address of the database for pgx.
func (d *Database) URL() string { return d.cluster.url(d.name) }

// Port returns the server's port on 127.0.0.1.
func (d *Database) Port() int { return d.cluster.port }

// PIDs returns the server's current processes.
func (d *Database) PIDs() []int {
	c := d.ownCluster()
	defer c.mu.Unlock()
	return append(children(c.server.pid), c.server.pid)
}

// Kill ends the server and its child processes with SIGKILL. The data is kept.
func (d *Database) Kill() {
	d.tb.Helper()
	c := d.ownCluster()
	defer c.mu.Unlock()
	if err := c.server.killTree(); err != nil {
		d.tb.Fatalf("testservices: PostgreSQL: %v", err)
	}
}

// Stop freezes the server and its child processes with SIGSTOP. Connections stay open, and queries
// hang.
func (d *Database) Stop() { d.tb.Helper(); d.signal(syscall.SIGSTOP) }

// Cont resumes a stopped server.
func (d *Database) Cont() { d.tb.Helper(); d.signal(syscall.SIGCONT) }

func (d *Database) signal(s syscall.Signal) {
	d.tb.Helper()
	c := d.ownCluster()
	defer c.mu.Unlock()
	if err := c.server.signalTree(s); err != nil {
		d.tb.Fatalf("testservices: PostgreSQL: %v: %v", s, err)
	}
}

// Start restarts a killed server with the same data and port, and waits until it responds.
func (d *Database) Start() {
	d.tb.Helper()
	c := d.ownCluster()
	defer c.mu.Unlock()
	if !c.server.exited() {
		d.tb.Fatal("testservices: PostgreSQL: Start: the server is running")
	}
	if err := c.boot(); err != nil {
		d.tb.Fatalf("testservices: PostgreSQL: start again: %v", err)
	}
}

// ownCluster returns the cluster, locked.
func (d *Database) ownCluster() *cluster {
	if !d.own {
		panic("testservices: the shared PostgreSQL is not to be killed or stopped: use NewPostgres")
	}
	d.cluster.mu.Lock()
	return d.cluster
}

func newCluster() (*cluster, error) {
	bin, err := findPostgres()
	if err != nil {
		return nil, err
	}
	cred, err := postgresUser()
	if err != nil {
		return nil, err
	}
	for try := 1; ; try++ {
		c := &cluster{bin: bin, cred: cred}
		err := c.create()
		if err == nil {
			return c, nil
		}
		c.end()
		os.RemoveAll(c.dir)
		if !errors.Is(err, errExited) || try == attempts {
			return nil, err
		}
	}
}

// postgresVariable names the directory of initdb in another installation than the machine's.
const postgresVariable = "AETHER_TEST_POSTGRES"

// findPostgres returns the directory of the programs of the chosen server, or else of the newest installed one.
func findPostgres() (string, error) {
	if chosen := os.Getenv(postgresVariable); chosen != "" {
		return chosen, nil
	}
	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	newest, bin := -1, ""
	for _, path := range found {
		dir := filepath.Dir(path)
		if v, err := strconv.Atoi(filepath.Base(filepath.Dir(dir))); err == nil && v > newest {
			newest, bin = v, dir
		}
	}
	if bin != "" {
		return bin, nil
	}
	path, err := exec.LookPath("initdb")
	if err != nil {
		return "", missing("postgresql")
	}
	return filepath.Dir(path), nil
}

// postgresUser returns the user that the server runs as. PostgreSQL does not run as root.
func postgresUser() (*syscall.Credential, error) {
	if os.Geteuid() != 0 {
		return nil, nil
	}
	u, err := user.Lookup("postgres")
	if err != nil {
		return nil, missing("postgresql (its user postgres)")
	}
	uid, err := strconv.ParseUint(u.Uid, 10, 32)
	if err != nil {
		return nil, err
	}
	gid, err := strconv.ParseUint(u.Gid, 10, 32)
	if err != nil {
		return nil, err
	}
	return &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}, nil
}

func (c *cluster) create() error {
	dir, err := c.newDir("postgres")
	if err != nil {
		return err
	}
	c.dir = dir
	if err := freePorts(&c.port); err != nil {
		return err
	}
	if err := c.initialise(); err != nil {
		return err
	}
	return c.boot()
}

func (c *cluster) data() string    { return filepath.Join(c.dir, "data") }
func (c *cluster) logFile() string { return filepath.Join(c.dir, "log") }

func (c *cluster) env() []string {
	return []string{"PATH=" + os.Getenv("PATH"), "LANG=C.UTF-8", "HOME=" + c.dir}
}

// fsync returns PostgreSQL's setting of that name. Tests kill servers, not
// machines, so it is off; a benchmark turns it on with AETHER_TEST_FSYNC=1.
func fsync() string {
	if os.Getenv("AETHER_TEST_FSYNC") != "" {
		return "on"
	}
	return "off"
}

// StartAutovacuum restarts a private server, which then looks for tables to vacuum every three seconds.
func (d *Database) StartAutovacuum() {
	d.tb.Helper()
	d.Kill()
	d.cluster.naptime = "3s"
	d.Start()
}

// autovacuumEvery keeps autovacuum out of tests. AETHER_TEST_AUTOVACUUM=1 selects PostgreSQL's default.
func autovacuumEvery() string {
	if os.Getenv("AETHER_TEST_AUTOVACUUM") != "" {
		return "1min"
	}
	return "10min"
}

// boot starts the server and waits until it answers.
func (c *cluster) boot() error {
	var err error
	c.server, err = start(command{
		path: filepath.Join(c.bin, "postgres"),
		args: []string{
			"-D", c.data(), "-p", strconv.Itoa(c.port),
			"-c", "listen_addresses=127.0.0.1",
			"-c", "unix_socket_directories=", // a temporary path may be too long for a socket
			"-c", "fsync=" + fsync(),
			"-c", "dynamic_shared_memory_type=mmap", // leaves nothing outside the directory
			"-c", "max_connections=250",
			"-c", "shared_buffers=16MB",
			"-c", "autovacuum_naptime=" + cmp.Or(c.naptime, autovacuumEvery()),
		},
		env:  c.env(),
		dir:  c.dir,
		log:  c.logFile(),
		cred: c.cred,
	})
	if err != nil {
		return err
	}
	err = c.server.await(postgresStartLimit, func() error { return c.exec("SELECT 1") })
	if err != nil {
		return fmt.Errorf("%w\n%s", err, logTail(c.logFile()))
	}
	return nil
}

func (c *cluster) url(database string) string {
	return fmt.Sprintf("postgres://postgres@%s/%s?sslmode=disable", loopback(c.port), database)
}

// exec runs one statement on a connection of its own.
func (c *cluster) exec(statement string) error {
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	conn, err := pgx.Connect(ctx, c.url("postgres"))
	if err != nil {
		return err
	}
	defer conn.Close(ctx)
	_, err = conn.Exec(ctx, statement)
	return err
}

// end stops the server in the way that frees its shared memory.
func (c *cluster) end() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.server == nil {
		return
	}
	_ = c.server.signalTree(syscall.SIGCONT) // it may be stopped
	c.server.terminate(syscall.SIGQUIT, 10*time.Second)
	releaseSharedMemory(c.data())
}

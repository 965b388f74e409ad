package testservices

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
)

// Dump saves the database with pg_dump. The result replaces the database's tables with the dump.
func (d *Database) Dump() (restore func()) {
	d.tb.Helper()
	file := filepath.Join(d.tb.TempDir(), "dump")
	run := func(program string, args ...string) {
		d.tb.Helper()
		if out, err := exec.Command(filepath.Join(d.cluster.bin, program), append(args, "--dbname", d.URL())...).CombinedOutput(); err != nil {
			d.tb.Fatalf("testservices: %s: %v\n%s", program, err, out)
		}
	}
	run("pg_dump", "--format=custom", "--no-sync", "--file", file)
	return func() { d.tb.Helper(); run("pg_restore", "--clean", "--single-transaction", file) }
}

// LaggingReplica creates a standby of a server from [NewPostgres] that receives no later commit.
// The result kills the server, and promotes the standby on the same port.
func (d *Database) LaggingReplica() (failOver func()) {
	d.tb.Helper()
	c := d.ownCluster()
	defer c.mu.Unlock()
	standby := filepath.Join(c.dir, "standby"+strconv.FormatInt(c.serial.Add(1), 10))
	d.must(c.backUp(standby))
	d.must(os.WriteFile(filepath.Join(standby, "standby.signal"), nil, 0o644))
	return func() {
		d.tb.Helper()
		d.Kill()
		c.mu.Lock()
		defer c.mu.Unlock()
		releaseSharedMemory(c.data())
		d.must(os.RemoveAll(c.data()))
		d.must(os.Rename(standby, c.data()))
		d.must(c.boot())
		d.must(c.exec("SELECT pg_promote()"))
	}
}

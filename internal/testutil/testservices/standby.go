package testservices

import (
	"fmt"
	"os"
	"path/filepath"
)

// Standby starts a streaming replica of a server from [NewPostgres], on a port of its own.
func (d *Database) Standby() *Database {
	d.tb.Helper()
	primary := d.cluster
	c := &cluster{bin: primary.bin, cred: primary.cred}
	var err error
	c.dir, err = c.newDir("standby")
	d.must(err)
	d.tb.Cleanup(func() {
		c.end()
		d.must(os.RemoveAll(c.dir))
	})
	d.must(freePorts(&c.port))
	d.must(primary.backUp(c.data(), "--write-recovery-conf"))
	d.must(c.boot())
	return &Database{tb: d.tb, cluster: c, name: d.name, own: true}
}

// Promote makes a standby the primary.
func (d *Database) Promote() { d.tb.Helper(); d.must(d.cluster.exec("SELECT pg_promote()")) }

// Set changes a setting of a server from [NewPostgres]. Connections see it a moment later.
func (d *Database) Set(name, value string) {
	d.tb.Helper()
	c := d.ownCluster()
	defer c.mu.Unlock()
	d.must(c.exec(fmt.Sprintf("ALTER SYSTEM SET %s = '%s'", name, value)))
	d.must(c.exec("SELECT pg_reload_conf()"))
}

// Name returns the name of the database.
func (d *Database) Name() string { return d.name }

func (d *Database) must(err error) {
	d.tb.Helper()
	if err != nil {
		d.tb.Fatalf("testservices: PostgreSQL: %v", err)
	}
}

// backUp copies the running server into a new data directory.
func (c *cluster) backUp(dir string, args ...string) error {
	args = append(args, "--dbname", c.url("postgres"), "--pgdata", dir, "--checkpoint=fast", "--no-sync", "--no-manifest")
	return c.runTool(filepath.Join(c.bin, "pg_basebackup"), args...)
}

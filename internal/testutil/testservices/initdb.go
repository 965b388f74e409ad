package testservices

import (
	"fmt"
	"os"
	"path/filepath"
	"sync"
)

// pristine is a data directory that no server has used. Copying it takes a tenth of the time of
// initdb. It lies below the root, and is removed with it.
var pristine struct {
	sync.Mutex
	data string
}

// initialise creates the server's data directory.
func (c *cluster) initialise() error {
	pristine.Lock()
	defer pristine.Unlock()
	if _, err := os.Stat(pristine.data); err != nil {
		dir, err := c.newDir("initdb")
		if err != nil {
			return err
		}
		data := filepath.Join(dir, "data")
		err = c.runTool(filepath.Join(c.bin, "initdb"), "-D", data, "-A", "trust", "-U", "postgres", "-E", "UTF8", "--locale=C", "--no-sync")
		if err != nil {
			return err
		}
		pristine.data = data
	}
	return c.runTool("cp", "-Rp", pristine.data, c.data())
}

// newDir makes a directory that belongs to the server's user.
func (c *cluster) newDir(name string) (string, error) {
	dir, err := newDir(name)
	if err == nil && c.cred != nil {
		err = os.Chown(dir, int(c.cred.Uid), int(c.cred.Gid))
	}
	return dir, err
}

// runTool runs a program to its end, as the server's user.
func (c *cluster) runTool(path string, args ...string) error {
	tool, err := start(command{path: path, args: args, env: c.env(), dir: c.dir, log: c.logFile(), cred: c.cred})
	if err != nil {
		return err
	}
	if <-tool.done; tool.err != nil {
		return fmt.Errorf("%s: %w\n%s", filepath.Base(path), tool.err, logTail(c.logFile()))
	}
	return nil
}

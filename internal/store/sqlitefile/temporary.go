package sqlitefile

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"slices"
	"strings"
	"sync"

	"modernc.org/sqlite"
)

// SQLite writes temporary files for a vacuum, a large sort or a migration. By default they go to /tmp, which a
// container may lack, and which may be smaller or less private than the data directory. The setting for them belongs
// to the whole process. So they go to the directory of the oldest open pool, which is a gateway's data directory.
var temporary struct {
	sync.Mutex
	pools []*pool // the open ones, oldest first
}

// pool is the connector of a [sql.DB], with a directory for temporary files.
type pool struct {
	driver.Connector
	dir string
}

// openPool is [sql.OpenDB]. Until the result is closed, SQLite may use dir for temporary files.
func openPool(c driver.Connector, dir string) *sql.DB {
	p := &pool{c, dir}
	temporary.Lock()
	defer temporary.Unlock()
	temporary.pools = append(temporary.pools, p)
	chooseTemporaryDirectory()
	return sql.OpenDB(p)
}

// Close withdraws the directory. [sql.DB.Close] calls it.
func (p *pool) Close() error {
	temporary.Lock()
	defer temporary.Unlock()
	temporary.pools = slices.DeleteFunc(temporary.pools, func(other *pool) bool { return other == p })
	chooseTemporaryDirectory()
	return nil
}

// chooseTemporaryDirectory takes the first writable directory. Without one, as for a reader of another user's
// data, SQLite uses the system's. The lock is held.
func chooseTemporaryDirectory() {
	for _, p := range temporary.pools {
		if setTemporaryDirectory(p.dir) == nil {
			return
		}
	}
	_ = setTemporaryDirectory("") // SQLite also skips a directory that is gone
}

// setTemporaryDirectory fails if dir is not writable.
func setTemporaryDirectory(dir string) error {
	memory, err := sqlite.NewConnector(":memory:")
	if err != nil {
		return err
	}
	db := sql.OpenDB(memory)
	defer db.Close()
	_, err = db.ExecContext(context.Background(), "pragma temp_store_directory = '"+strings.ReplaceAll(dir, "'", "''")+"'")
	return err
}

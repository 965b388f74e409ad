package backup

import (
	"context"
	"database/sql"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/aether-gateway/gateway/internal/store/binding"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// storedFiles returns the members for the files that a snapshot knows. The directory may have later ones,
// which a restored gateway would never delete. If the store is in PostgreSQL, it returns all files.
func (d Directory) storedFiles(ctx context.Context, snapshot string) (names []string, err error) {
	var ids []string
	err = sqlitefile.Inspect(ctx, snapshot, func(c *sql.Conn) error {
		record, err := binding.Read(ctx, migrate.SQLite, c)
		if err != nil {
			return err
		}
		if record.Store != "" {
			ids, err = d.allFiles()
			return err
		}
		var migrated bool
		if err := c.QueryRowContext(ctx, `select count(*) from sqlite_schema where name = 'files'`).Scan(&migrated); err != nil || !migrated {
			return err
		}
		var list string
		err = c.QueryRowContext(ctx, `select coalesce(group_concat(id, ' '), '') from files where state = 'stored'`).Scan(&list)
		ids = strings.Fields(list)
		return err
	})
	for _, id := range ids {
		if name := d.Files + "/" + id; d.isFile(name) {
			names = append(names, name)
		}
	}
	return names, err
}

// allFiles lists the subdirectory of the files, which is missing if they are kept elsewhere.
func (d Directory) allFiles() ([]string, error) {
	dir, err := os.Open(filepath.Join(d.Path, d.Files))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer dir.Close()
	return dir.Readdirnames(0)
}

// isFile reports whether a member is the file of a call.
func (d Directory) isFile(name string) bool {
	id, ok := strings.CutPrefix(name, d.Files+"/")
	return ok && d.Files != "" && id != "" && strings.Trim(id, "0123456789abcdef") == ""
}

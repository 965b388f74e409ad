package backup

import (
	"context"
	"database/sql"
	"strings"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// storedFiles returns the members for the files that a snapshot knows. The directory may have later ones,
// which a restored gateway would never delete.
func (d Directory) storedFiles(ctx context.Context, snapshot string) (names []string, err error) {
	var ids string
	err = sqlitefile.Inspect(ctx, snapshot, func(c *sql.Conn) error {
		var migrated bool
		if err := c.QueryRowContext(ctx, `select count(*) from sqlite_schema where name = 'files'`).Scan(&migrated); err != nil || !migrated {
			return err
		}
		return c.QueryRowContext(ctx, `select coalesce(group_concat(id, ' '), '') from files where state = 'stored'`).Scan(&ids)
	})
	for id := range strings.FieldsSeq(ids) {
		if name := d.Files + "/" + id; d.isFile(name) {
			names = append(names, name)
		}
	}
	return names, err
}

// isFile reports whether a member is the file of a call.
func (d Directory) isFile(name string) bool {
	id, ok := strings.CutPrefix(name, d.Files+"/")
	return ok && d.Files != "" && id != "" && strings.Trim(id, "0123456789abcdef") == ""
}

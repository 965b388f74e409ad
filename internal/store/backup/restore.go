package backup

import (
	"archive/tar"
	"compress/gzip"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// ErrInvalid reports that a file is not a complete backup.
var ErrInvalid = errors.New("is not a complete backup of a data directory")

// Restore fills a missing or empty directory from a backup, and returns when that was taken. It
// checks the whole backup first, so a failure leaves the directory empty.
func (d Directory) Restore(ctx context.Context, file string) (taken time.Time, err error) {
	in, err := os.Open(file)
	if err != nil {
		return taken, err
	}
	defer in.Close()
	if err := d.prepare(); err != nil {
		return taken, err
	}
	work, err := os.MkdirTemp(d.Path, ".restore-")
	if err != nil {
		return taken, err
	}
	defer os.RemoveAll(work)
	names, taken, err := d.unpack(cancellable{ctx, in}, work)
	if err == nil {
		err = sqlitefile.Verify(ctx, filepath.Join(work, d.Database))
	}
	if _, system := errors.AsType[*os.PathError](err); system || ctx.Err() != nil {
		return taken, errors.Join(err, context.Cause(ctx))
	} else if err != nil {
		return taken, fmt.Errorf("%s %w: %w", file, ErrInvalid, err)
	}
	if err := rebuildIndex(ctx, filepath.Join(work, d.Database)); err != nil {
		return taken, fmt.Errorf("rebuilding the search index: %w", err)
	}
	// The database comes last, so that it is never there without its key.
	for _, name := range append(slices.Clone(d.Others), d.Files, d.Database) {
		if names[name] {
			if err := os.Rename(filepath.Join(work, name), filepath.Join(d.Path, name)); err != nil {
				return taken, err
			}
		}
	}
	return taken, sqlitefile.SyncDir(d.Path)
}

// rebuildIndex removes the terms of deleted calls from a database's search index, if it has one. An erasure leaves
// them in a large index.
func rebuildIndex(ctx context.Context, database string) error {
	return sqlitefile.Inspect(ctx, database, func(c *sql.Conn) error {
		var exists bool
		err := c.QueryRowContext(ctx, `select count(*) > 0 from sqlite_schema where name = 'call_words_by_term'`).Scan(&exists)
		if err != nil || !exists {
			return err
		}
		_, err = c.ExecContext(ctx, `pragma secure_delete = on; insert into call_words_by_term (call_words_by_term) values ('rebuild')`)
		return err
	})
}

// prepare creates the directory, or checks that it is empty.
func (d Directory) prepare() error {
	if err := os.MkdirAll(d.Path, 0o700); err != nil {
		return err
	}
	entries, err := os.ReadDir(d.Path)
	for _, e := range entries {
		if e.Name() != "lost+found" { // the root of a new volume has it
			return fmt.Errorf("%s is not empty (it has %s): stop its gateway and move it away, or choose another directory with --data-dir", d.Path, e.Name())
		}
	}
	return err
}

// unpack writes the files of an archive to dir. It accepts only those of a data directory.
func (d Directory) unpack(r io.Reader, dir string) (names map[string]bool, taken time.Time, err error) {
	uncompressed, err := gzip.NewReader(r)
	if err != nil {
		return nil, taken, err
	}
	names = map[string]bool{}
	for archive := tar.NewReader(uncompressed); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, taken, err
		}
		name := header.Name
		if header.Typeflag != tar.TypeReg || name != d.Database && !slices.Contains(d.Others, name) && !d.isFile(name) || names[name] {
			return nil, taken, fmt.Errorf("it has the unexpected member %.64q", name)
		}
		if d.isFile(name) && !names[d.Files] {
			if err := os.Mkdir(filepath.Join(dir, d.Files), 0o700); err != nil {
				return nil, taken, err
			}
			names[d.Files] = true
		}
		_, err = create(filepath.Join(dir, name), func(w io.Writer) error {
			_, err := io.CopyN(w, archive, header.Size)
			return err
		})
		if err != nil {
			return nil, taken, err
		}
		names[name], taken = true, header.ModTime
	}
	if _, err := io.Copy(io.Discard, uncompressed); err != nil { // the checksum is at the end
		return nil, taken, err
	}
	if !names[d.Database] {
		return nil, taken, fmt.Errorf("it has no %s", d.Database)
	}
	if names[d.Files] {
		err = sqlitefile.SyncDir(filepath.Join(dir, d.Files))
	}
	return names, taken, err
}

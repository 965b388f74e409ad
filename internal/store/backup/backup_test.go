package backup

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

func check(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}

func directory(tb testing.TB) Directory {
	return Directory{Path: filepath.Join(tb.TempDir(), "data dir?#%"), Database: "a.db", Others: []string{"key", "absent"}, Files: "files"}
}

// saved returns a directory whose database is open, and a backup of it.
func saved(tb testing.TB) (d Directory, file string) {
	d, file = directory(tb), filepath.Join(tb.TempDir(), "backup")
	f, err := sqlitefile.Open(filepath.Join(d.Path, d.Database))
	check(tb, err)
	tb.Cleanup(func() { check(tb, f.Close()) })
	check(tb, f.Write(tb.Context(), func(tx *sqlitefile.Tx) error { _, err := tx.Exec("create table t as select 'row' as v"); return err }))
	check(tb, os.WriteFile(filepath.Join(d.Path, "key"), []byte("secret"), 0o600))
	_, err = d.Save(tb.Context(), file)
	check(tb, err)
	return d, file
}

func TestRestoreDropsTheTermsOfDeletedCalls(t *testing.T) {
	t.Parallel()
	from, to, file := directory(t), directory(t), filepath.Join(t.TempDir(), "backup")
	check(t, os.MkdirAll(from.Path, 0o700))
	f := sqlitetest.Open(t, filepath.Join(from.Path, from.Database))
	for _, statement := range []string{
		"insert into call_words (task_id, ended_at, terms) values ('a', 0, 'xylophone'), ('b', 0, 'zeppelin')",
		"delete from call_words where task_id = 'a'",
	} {
		check(t, f.Write(t.Context(), func(tx *sqlitefile.Tx) error { _, err := tx.Exec(statement); return err }))
	}
	check(t, f.Close())
	_, err := from.Save(t.Context(), file)
	check(t, err)
	_, err = to.Restore(t.Context(), file)
	check(t, err)
	content, err := os.ReadFile(filepath.Join(to.Path, to.Database))
	check(t, err)
	// A term is in its entry and in the index.
	if deleted, kept := bytes.Count(content, []byte("xylophone")), bytes.Count(content, []byte("zeppelin")); deleted != 0 || kept < 2 {
		t.Errorf("the file has the deleted term %d times, and the other %d times", deleted, kept)
	}
}

func TestSaveAndRestore(t *testing.T) {
	t.Parallel()
	from, file := saved(t)
	to := directory(t)
	_, err := to.Restore(t.Context(), file)
	check(t, err)
	for _, path := range []string{file, filepath.Join(to.Path, "key"), filepath.Join(to.Path, to.Database)} {
		if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
			t.Errorf("%s: %v, %v", path, info, err)
		}
	}
	f, err := sqlitefile.Open(filepath.Join(to.Path, to.Database))
	check(t, err)
	defer f.Close()
	var v string
	check(t, f.Read().QueryRow("select v from t").Scan(&v))

	fails := func(says string, err error) {
		t.Helper()
		if err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("got %v, want %q", err, says)
		}
	}
	_, err = from.Restore(t.Context(), file)
	fails("is not empty", err)
	_, err = from.Save(t.Context(), file)
	fails("exists", err)
	_, err = from.Save(t.Context(), filepath.Join(file+".missing", "backup"))
	fails("cannot write to", err)
	_, err = directory(t).Save(t.Context(), file+"2")
	fails("is not a data directory", err)
	if entries, _ := os.ReadDir(filepath.Dir(file)); len(entries) != 1 {
		t.Errorf("beside the backup: %v", entries)
	}
}

func TestBackupHasOnlyTheStoredFiles(t *testing.T) {
	t.Parallel()
	from, to, file := directory(t), directory(t), filepath.Join(t.TempDir(), "backup")
	f, err := sqlitefile.Open(filepath.Join(from.Path, from.Database))
	check(t, err)
	defer f.Close()
	check(t, f.Write(t.Context(), func(tx *sqlitefile.Tx) error {
		_, err := tx.Exec("create table files as select column1 id, column2 state from (values ('aa', 'stored'), ('bb', 'receiving'), ('dd', 'stored'), ('../a.db', 'stored'))")
		return err
	}))
	check(t, os.Mkdir(filepath.Join(from.Path, from.Files), 0o700))
	for _, id := range []string{"aa", "bb", "cc"} {
		check(t, os.WriteFile(filepath.Join(from.Path, from.Files, id), []byte(id), 0o600))
	}
	_, err = from.Save(t.Context(), file)
	check(t, err)
	_, err = to.Restore(t.Context(), file)
	check(t, err)
	entries, _ := os.ReadDir(filepath.Join(to.Path, to.Files))
	if content, err := os.ReadFile(filepath.Join(to.Path, to.Files, "aa")); string(content) != "aa" || len(entries) != 1 {
		t.Errorf("restored %v with %q, %v", entries, content, err)
	}
}

func archiveOf(tb testing.TB, name, content string) []byte {
	var b bytes.Buffer
	compressed := gzip.NewWriter(&b)
	w := tar.NewWriter(compressed)
	check(tb, w.WriteHeader(&tar.Header{Name: name, Size: int64(len(content))}))
	_, err := w.Write([]byte(content))
	check(tb, errors.Join(err, w.Close(), compressed.Close()))
	return b.Bytes()
}

func TestInvalidBackupsRestoreNothing(t *testing.T) {
	t.Parallel()
	_, file := saved(t)
	good, err := os.ReadFile(file)
	check(t, err)
	changed := bytes.Clone(good)
	changed[len(changed)-6]++
	for name, content := range map[string][]byte{
		"empty": nil, "text": []byte("this is not an archive"), "half": good[:len(good)/2], "without its end": good[:len(good)-2], "changed": changed,
		"no database": archiveOf(t, "key", "secret"), "another path": archiveOf(t, "../a.db", "x"),
		"a path below the files": archiveOf(t, "files/../../../ab", "x"),
		"empty database":         archiveOf(t, "a.db", ""), "not a database": archiveOf(t, "a.db", strings.Repeat("x", 5000)),
	} {
		to := directory(t)
		check(t, os.WriteFile(file, content, 0o600))
		if _, err := to.Restore(t.Context(), file); !errors.Is(err, ErrInvalid) {
			t.Errorf("%s: %v", name, err)
		}
		inside, _ := os.ReadDir(to.Path)
		if beside, _ := os.ReadDir(filepath.Dir(to.Path)); len(inside) != 0 || len(beside) != 1 {
			t.Errorf("%s left %v and %v", name, inside, beside)
		}
	}
}

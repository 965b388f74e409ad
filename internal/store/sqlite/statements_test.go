package sqlite

import (
	"database/sql"
	"fmt"
	"path/filepath"
	"sync"
	"testing"
)

func TestPreparedReadsAreBoundedAndSurviveEviction(t *testing.T) {
	t.Parallel()
	db, err := sql.Open("sqlite", filepath.Join(t.TempDir(), "db"))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	s := newStatements(db)
	const readers = 4
	var all sync.WaitGroup
	for range readers {
		all.Go(func() {
			for i := range 3 * maxStatements {
				rows, err := s.query(t.Context(), fmt.Sprintf("select %d from (values (1), (2), (3)) limit $1", i), []any{i % 3})
				if err != nil {
					t.Error(err)
					return
				}
				n := 0
				for ; rows.Next(); n++ {
					var got int
					if err := rows.Scan(&got); err != nil || got != i {
						t.Errorf("read %d returned %d, %v", i, got, err)
					}
				}
				if err := rows.Err(); err != nil || n != i%3 {
					t.Errorf("read %d returned %d rows, %v", i, n, err)
				}
			}
		})
	}
	all.Wait()
	if n := len(s.byText); n >= maxStatements+readers {
		t.Errorf("%d prepared statements", n)
	}
}

package sqlite

import (
	"context"
	"database/sql"
	"regexp"
	"sync"
)

// maxStatements bounds the prepared reads. At the bound, all are closed and prepared again on use.
const maxStatements = 96

// boundLimit matches a limit that is a parameter. SQLite compiles such a statement again for each
// binding, unless the limit is an expression.
var boundLimit = regexp.MustCompile(`\blimit \$\d+`)

// statements runs reads as prepared statements, because compiling a short read takes several times
// as long as running it. It is safe for concurrent use.
type statements struct {
	db *sql.DB
	// inUse is held for reading while a statement starts, and for writing to close the statements.
	inUse sync.RWMutex

	mu     sync.Mutex
	byText map[string]*sql.Stmt
}

func newStatements(db *sql.DB) *statements {
	return &statements{db: db, byText: map[string]*sql.Stmt{}}
}

func (s *statements) query(ctx context.Context, text string, args []any) (*sql.Rows, error) {
	s.inUse.RLock()
	stmt, err := s.prepared(ctx, text)
	if stmt != nil {
		defer s.inUse.RUnlock()
		return stmt.QueryContext(ctx, args...)
	}
	s.inUse.RUnlock()
	if err != nil {
		return nil, err
	}
	if s.inUse.TryLock() { // waiting would delay all reads behind a slow one
		s.closeAll()
		s.inUse.Unlock()
	}
	return s.db.QueryContext(ctx, text, args...)
}

// prepared returns the statement for a text, or nil if there are too many.
func (s *statements) prepared(ctx context.Context, text string) (*sql.Stmt, error) {
	s.mu.Lock()
	stmt, full := s.byText[text], len(s.byText) >= maxStatements
	s.mu.Unlock()
	if stmt != nil || full {
		return stmt, nil
	}
	stmt, err := s.db.PrepareContext(ctx, boundLimit.ReplaceAllString(text, "$0 + 0"))
	if err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if other := s.byText[text]; other != nil {
		_ = stmt.Close()
		return other, nil
	}
	s.byText[text] = stmt
	return stmt, nil
}

// closeAll closes the statements. Their open rows stay readable. The caller holds inUse for writing.
func (s *statements) closeAll() {
	for _, stmt := range s.byText {
		_ = stmt.Close()
	}
	clear(s.byText)
}

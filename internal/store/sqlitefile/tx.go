package sqlitefile

import (
	"context"
	"database/sql"
)

// maxStatements bounds the writer's prepared statements. Its users have a few dozen constant
// queries. At the limit the cache is cleared.
const maxStatements = 128

// Tx is the transaction of a job. It is valid only until the job's function returns. Rows must
// be closed before the next call.
//
// Its methods take no context, because SQLite rolls back the whole transaction, with the other
// jobs in it, when a statement is interrupted.
type Tx struct {
	conn  *sql.Conn
	stmts map[string]*sql.Stmt
}

func newTx(ctx context.Context, db *sql.DB) (*Tx, error) {
	conn, err := db.Conn(ctx)
	if err != nil {
		return nil, err
	}
	// A statement that changes many indexes would spill its undo journal to a file.
	if _, err := conn.ExecContext(ctx, "pragma temp_store = memory"); err != nil {
		_ = conn.Close()
		return nil, err
	}
	return &Tx{conn: conn, stmts: map[string]*sql.Stmt{}}, nil
}

// Exec runs a statement that returns no rows.
func (tx *Tx) Exec(query string, args ...any) (sql.Result, error) {
	s, err := tx.prepare(query)
	if err != nil {
		return nil, err
	}
	return s.Exec(args...)
}

// Query runs a statement that returns rows. The caller closes them.
func (tx *Tx) Query(query string, args ...any) (*sql.Rows, error) {
	s, err := tx.prepare(query)
	if err != nil {
		return nil, err
	}
	return s.Query(args...)
}

// Get reads the columns of the first row into dest. It returns
// [sql.ErrNoRows] if there is none.
func (tx *Tx) Get(query string, args []any, dest ...any) error {
	s, err := tx.prepare(query)
	if err != nil {
		return err
	}
	return s.QueryRow(args...).Scan(dest...)
}

func (tx *Tx) prepare(query string) (*sql.Stmt, error) {
	if s, ok := tx.stmts[query]; ok {
		return s, nil
	}
	if len(tx.stmts) >= maxStatements {
		tx.closeStatements()
	}
	s, err := tx.conn.PrepareContext(context.Background(), query)
	if err != nil {
		return nil, err
	}
	tx.stmts[query] = s
	return s, nil
}

func (tx *Tx) closeStatements() {
	for _, s := range tx.stmts {
		_ = s.Close()
	}
	clear(tx.stmts)
}

func (tx *Tx) close() {
	tx.closeStatements()
	_, _ = tx.conn.ExecContext(context.Background(), "pragma temp_store = default") // a migration may sort a whole table
	_ = tx.conn.Close()
}

func (tx *Tx) run(query string) error {
	_, err := tx.Exec(query)
	return err
}

package postgres

import (
	"cmp"
	"context"
	"fmt"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/tables"
	"github.com/jackc/pgx/v5"
)

// scans is a [database] whose reads may take [store.ScanTimeout].
type scans struct{ database }

// Read implements [tables.DB]. The start of its transaction has the usual timeout, so an outage fails it early.
func (d scans) Read(ctx context.Context, what string, fn func(tables.Reader) error) error {
	var tx pgx.Tx
	begin := pgx.TxOptions{BeginQuery: fmt.Sprintf("%s; set local jit = off; set local statement_timeout = %d",
		cmp.Or(d.s.begin.BeginQuery, "begin"), store.ScanTimeout.Milliseconds())}
	err := d.s.call(ctx, what, func(ctx context.Context) (err error) {
		tx, err = d.s.pool.BeginTx(ctx, begin)
		return err
	})
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, store.ScanTimeout)
	defer cancel()
	err = fn(conn{ctx, tx})
	_ = tx.Rollback(ctx) // a failure closes the connection
	return d.s.failed(what, err)
}

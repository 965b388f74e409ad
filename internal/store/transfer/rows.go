package transfer

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/maphash"
	"reflect"
	"strings"

	"github.com/jackc/pgx/v5"
)

// ErrMismatch reports that PostgreSQL returns other rows than SQLite has.
var ErrMismatch = errors.New("the copy differs from its source")

// progressRows is the number of rows between two reports.
const progressRows = 100_000

// copyRows streams the count rows of a table to PostgreSQL and back. It holds one row at a time.
func (c *copier) copyRows(ctx context.Context, to *pgx.Conn, t table, count int64) error {
	rows, err := c.from.QueryContext(ctx, t.query)
	if err != nil {
		return err
	}
	defer rows.Close()
	values, targets := make([]any, len(t.columns)), make([]any, len(t.columns))
	for i := range values {
		targets[i] = &values[i]
	}
	var sent checksum
	next := func() ([]any, error) {
		if !rows.Next() {
			return nil, rows.Err()
		}
		if err := rows.Scan(targets...); err != nil {
			return nil, err
		}
		for i, value := range values {
			if blob, ok := value.([]byte); ok && blob == nil {
				values[i] = []byte{} // SQLite's driver has no other form of an empty blob, and pgx would store null
			}
		}
		sent.add(values)
		if sent.rows%progressRows == 0 {
			c.progress(t.name, fmt.Sprintf("%d of %d rows copied", sent.rows, count))
		}
		return values, nil
	}
	_, err = to.CopyFrom(ctx, pgx.Identifier{t.name}, t.columns, pgx.CopyFromFunc(next))
	if err != nil {
		return err
	}
	stored, err := readBack(ctx, to, t)
	if err != nil {
		return err
	}
	if stored.rows != count || stored.sum != sent.sum {
		return fmt.Errorf("%w: %d rows with checksum %x became %d rows with checksum %x", ErrMismatch, count, sent.sum, stored.rows, stored.sum)
	}
	if count > 0 {
		c.progress(t.name, fmt.Sprintf("%d of %d rows verified", stored.rows, count))
	}
	return nil
}

func readBack(ctx context.Context, conn *pgx.Conn, t table) (stored checksum, err error) {
	columns := make([]string, len(t.columns))
	for i, name := range t.columns {
		columns[i] = quote(name)
	}
	rows, err := conn.Query(ctx, "select "+strings.Join(columns, ", ")+" from only "+quote(t.name))
	if err != nil {
		return stored, err
	}
	defer rows.Close()
	for rows.Next() {
		values, err := rows.Values()
		if err != nil {
			return stored, err
		}
		stored.add(values)
	}
	return stored, rows.Err()
}

var seed = maphash.MakeSeed()

// checksum adds up the hashes of rows, so it does not depend on their order. It is valid only in this process.
type checksum struct {
	rows   int64
	sum    uint64
	buffer []byte
}

func (c *checksum) add(row []any) {
	b := c.buffer[:0]
	for _, value := range row {
		switch v := value.(type) {
		case int16, int32, int64:
			b = binary.AppendVarint(append(b, 'i'), reflect.ValueOf(v).Int())
		case string:
			b = append(append(b, 's'), v...)
		case []byte:
			b = append(append(b, 'b'), v...)
		default:
			b = fmt.Appendf(b, "?%v", v)
		}
		b = binary.BigEndian.AppendUint32(b, uint32(len(b))) // marks where the value ends
	}
	c.rows++
	c.sum += maphash.Bytes(seed, b)
	c.buffer = b
}

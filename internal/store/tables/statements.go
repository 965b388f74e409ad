package tables

import "context"

// The functions of this file each run one statement. what names the operation in an error, as for [DB].

// change runs a statement, and returns how many rows it has changed.
func (t *Tables) change(ctx context.Context, what, query string, args ...any) (changed int64, err error) {
	err = t.db.Write(ctx, what, func(w Writer) (err error) {
		changed, err = w.Exec(query, args...)
		return err
	})
	return changed, err
}

// write runs a statement whose count of rows does not matter.
func (t *Tables) write(ctx context.Context, what, query string, args ...any) error {
	_, err := t.change(ctx, what, query, args...)
	return err
}

// readRow reads at most one row into dest. found is false if there is none.
func (t *Tables) readRow(ctx context.Context, what, query string, args []any, dest ...any) (found bool, err error) {
	err = t.db.Read(ctx, what, func(r Reader) (err error) {
		found, err = one(r, query, args, dest...)
		return err
	})
	return found, err
}

// readRows returns the rows of a query. columns returns the scan targets of a row.
func readRows[T any](ctx context.Context, t *Tables, what, query string, args []any, columns func(*T) []any) (list []T, err error) {
	err = t.db.Read(ctx, what, func(r Reader) error {
		list = nil
		var row T
		targets := columns(&row)
		return r.Query(query, args, func(scan Scan) error {
			row = *new(T)
			err := scan(targets...)
			list = append(list, row)
			return err
		})
	})
	if err != nil {
		return nil, err
	}
	return list, nil
}

// readEach is [readRows] for rows whose columns need a conversion.
func readEach[T any](ctx context.Context, t *Tables, what, query string, args []any, read func(Scan) (T, error)) (list []T, err error) {
	err = t.db.Read(ctx, what, func(r Reader) error {
		list = nil
		return r.Query(query, args, func(scan Scan) error {
			row, err := read(scan)
			list = append(list, row)
			return err
		})
	})
	if err != nil {
		return nil, err
	}
	return list, nil
}

// one reads at most one row; found is false if there is none.
func one(r Reader, query string, args []any, dest ...any) (found bool, err error) {
	err = r.Query(query, args, func(scan Scan) error {
		found = true
		return scan(dest...)
	})
	return found, err
}

// bulk runs a statement for n rows that has no result rows.
func (t *Tables) bulk(ctx context.Context, what string, b *Bulk, n int, args ...any) (changed int64, err error) {
	err = t.db.Write(ctx, what, func(w Writer) (err error) {
		changed, err = w.Bulk(b, n, nil, args...)
		return err
	})
	if err != nil {
		return 0, err
	}
	return changed, nil
}

// texts reads the rows of a query with one text column.
func (t *Tables) texts(ctx context.Context, what, query string, args ...any) ([]string, error) {
	return readRows(ctx, t, what, query, args, func(text *string) []any { return []any{text} })
}

// counts reads rows of a name and a number into a map.
func (t *Tables) counts(ctx context.Context, what, query string, args ...any) (map[string]int64, error) {
	var counts map[string]int64
	err := t.db.Read(ctx, what, func(r Reader) error {
		counts = map[string]int64{}
		return r.Query(query, args, func(scan Scan) error {
			var text string
			var n int64
			err := scan(&text, &n)
			counts[text] = n
			return err
		})
	})
	if err != nil {
		return nil, err
	}
	return counts, nil
}

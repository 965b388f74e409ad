package tables

import (
	"database/sql"
	"fmt"
	"strconv"
	"time"
)

// rareTime is a time that is zero in nearly all rows. Its column has the milliseconds as a text, which is empty for
// zero. On PostgreSQL that takes one byte, and a bigint would take eight and its padding.
type rareTime time.Time

func (t *rareTime) text() string {
	if time.Time(*t).IsZero() {
		return ""
	}
	return strconv.FormatInt(millis(time.Time(*t)), 10)
}

// Scan implements [sql.Scanner].
func (t *rareTime) Scan(column any) error {
	var text sql.NullString
	err := text.Scan(column)
	if err != nil || text.String == "" {
		*t = rareTime{}
		return err
	}
	ms, err := strconv.ParseInt(text.String, 10, 64)
	if err != nil {
		return fmt.Errorf("read a stored time: %w", err)
	}
	*t = rareTime(timeOf(ms))
	return nil
}

package binding

import (
	"context"
	"encoding/json"
)

const replacementSetting = "log_replacement"

// Replacement records that an operator has replaced the log on purpose. For each partition, it has the generation
// that the backlog index gets when a gateway finds the new log.
type Replacement map[int]int64

// WriteReplacement records the latest replacement of the log.
func WriteReplacement(ctx context.Context, db DB, r Replacement) error {
	return writeSetting(ctx, db, replacementSetting, r)
}

// ReadReplacement returns the latest replacement of the log, which is empty if there was none.
func ReadReplacement(ctx context.Context, db DB) (r Replacement, err error) {
	var document string
	err = db.QueryRowContext(ctx, `select coalesce((select value from settings where name = $1), '{}')`, replacementSetting).Scan(&document)
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal([]byte(document), &r)
	return r, err
}

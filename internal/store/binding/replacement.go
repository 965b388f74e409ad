package binding

import (
	"context"
	"encoding/json"

	"github.com/aether-gateway/gateway/internal/store"
)

const replacementSetting = "log_replacement"

// WriteReplacement records the latest replacement of the log.
func WriteReplacement(ctx context.Context, db DB, r store.LogReplacement) error {
	return writeSetting(ctx, db, replacementSetting, r)
}

// ReadReplacement returns the latest replacement of the log, which is empty if there was none.
func ReadReplacement(ctx context.Context, db DB) (r store.LogReplacement, err error) {
	var document string
	err = db.QueryRowContext(ctx, `select coalesce((select value from settings where name = $1), '{}')`, replacementSetting).Scan(&document)
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal([]byte(document), &r)
	return r, err
}

package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Mailboxes = (*Tables)(nil)

const (
	// firstAddresses ends a select of one table. Its own limit keeps a page from reading
	// the rest of the table.
	firstAddresses = ` address > $1 and address >= $2 and (cast($3 as text) = '' or address < $3) order by address limit $4)`
	notPool        = ` address not like 'tb::%' and`
	indexed        = `select address from (select distinct address from segments where` + notPool + firstAddresses + ` s
		union select address from (select address from notes where` + notPool + firstAddresses + ` n`

	selectMailAddresses = indexed + `
		union select address from (select distinct address from positions where` + firstAddresses + ` p order by address limit $4`
	selectWaitingAddresses = indexed + `
		union select address from (select distinct address from retries where` + notPool + firstAddresses + ` r order by address limit $4`
)

// MailAddresses implements [store.Mailboxes].
func (t *Tables) MailAddresses(ctx context.Context, prefix, after string, limit int) ([]string, error) {
	return t.addresses(ctx, selectMailAddresses, prefix, after, limit)
}

// WaitingAddresses implements [store.Mailboxes].
func (t *Tables) WaitingAddresses(ctx context.Context, prefix, after string, limit int) ([]string, error) {
	return t.addresses(ctx, selectWaitingAddresses, prefix, after, limit)
}

func (t *Tables) addresses(ctx context.Context, query, prefix, after string, limit int) ([]string, error) {
	if err := checkTexts(prefix, after); err != nil {
		return nil, err
	}
	end, _ := behind(prefix)
	var all []string
	err := t.db.Read(ctx, "list mailboxes", func(r Reader) error {
		all = nil
		return r.Query(query, []any{after, prefix, end, max(limit, 1)}, appendText(&all))
	})
	if err != nil {
		return nil, err
	}
	return all, nil
}

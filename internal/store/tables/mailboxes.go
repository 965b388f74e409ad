package tables

import (
	"cmp"
	"context"
	"strings"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Mailboxes = (*Tables)(nil)

const notPool = ` address not like 'tb::%' and`

var (
	indexed                = firstAddresses("segments", notPool) + ` union ` + firstAddresses("notes", notPool) + ` union `
	selectMailAddresses    = indexed + firstAddresses("positions", "") + ` order by address limit $4`
	selectWaitingAddresses = indexed + firstAddresses("retries", notPool) + ` order by address limit $4`
)

// firstAddresses selects a page of the distinct addresses of a table, with one index lookup for each.
// For "select distinct", PostgreSQL reads the whole table if that has grown since it was analysed.
func firstAddresses(table, condition string) string {
	next := func(after string) string {
		return `(select address from ` + table + ` where` + condition + after + ` and address < $3 order by address limit 1)`
	}
	return `select address from (with recursive page (address, n) as (
			select ` + next(` address > $1 and address >= $2`) + `, 1
			union all select ` + next(` address > page.address`) + `, n + 1 from page where n < $4 and page.address is not null)
		select address from page where address is not null) as ` + table + `_page`
}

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
	end, _ := prefixEnd(prefix)
	end = cmp.Or(end, prefix+strings.Repeat(string(utf8.MaxRune), 2))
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

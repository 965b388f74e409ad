package tables

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Cards = (*Tables)(nil)

const (
	cardColumns = `workspace, implementation, specifier, by_operator, summary, updated_by, updated_at`
	cardKey     = `(workspace, implementation, specifier, by_operator)`
	cardsOf     = `select ` + cardColumns + `, document from cards
		where workspace in ($1, '') and implementation = $2 and specifier in ($3, '')`
	cardsAfter = `select ` + cardColumns + `, substr(document, 1, 0) from cards where ` + cardKey + ` > ($1, $2, $3, $4)`
	cardsOrder = ` order by workspace, implementation, specifier, by_operator limit $5`
	allCards   = cardsAfter + cardsOrder
	cardsIn    = cardsAfter + ` and workspace in ($6, '')` + cardsOrder
	otherCards = `select count(*) from cards where workspace = $1 and ` + cardKey + ` <> ($1, $2, $3, $4)`
	putCard    = `insert into cards (` + cardColumns + `, document) values ($1, $2, $3, $4, $5, $6, $7, $8)
		on conflict ` + cardKey + ` do update set
		summary = excluded.summary, updated_by = excluded.updated_by, updated_at = excluded.updated_at, document = excluded.document`
	deleteCard    = `delete from cards where ` + cardKey + ` = ($1, $2, $3, $4)`
	deleteCardsIn = `delete from cards where workspace = $1`
)

// cardsCounter serialises the writers of cards, so that they count the cards correctly.
const cardsCounter = "cards"

func cardArgs(k store.CardKey, more ...any) []any {
	var operator int64
	if k.Operator {
		operator = 1
	}
	return append([]any{k.Workspace, k.Implementation, k.Specifier, operator}, more...)
}

// PutCard implements [store.Cards].
func (t *Tables) PutCard(ctx context.Context, c store.Card) (store.Card, error) {
	if err := checkTexts(c.Workspace, c.Implementation, c.Specifier, c.UpdatedBy); err != nil {
		return store.Card{}, err
	}
	now := t.now()
	c.UpdatedAt = time.UnixMilli(now)
	err := t.db.Transact(ctx, "store a card", func(w Writer) error {
		if _, err := takeNumbers(w, cardsCounter, 1); err != nil {
			return err
		}
		var others int64
		if _, err := one(w, otherCards, cardArgs(c.CardKey), &others); err != nil {
			return err
		}
		if others >= store.MaxCards {
			return store.ErrFull
		}
		// A nil slice would be NULL.
		_, err := w.Exec(putCard, cardArgs(c.CardKey, append([]byte{}, c.Summary...), c.UpdatedBy, now, append([]byte{}, c.Document...))...)
		return err
	})
	if err != nil {
		return store.Card{}, err
	}
	return c, nil
}

// RemoveCards implements [store.Cards].
func (t *Tables) RemoveCards(ctx context.Context, keys ...store.CardKey) (removed int, err error) {
	for _, k := range keys {
		if err := checkTexts(k.Workspace, k.Implementation, k.Specifier); err != nil {
			return 0, err
		}
	}
	err = t.db.Transact(ctx, "remove cards", func(w Writer) error {
		removed = 0
		for _, k := range keys {
			n, err := w.Exec(deleteCard, cardArgs(k)...)
			if err != nil {
				return err
			}
			removed += int(n)
		}
		return nil
	})
	return removed, err
}

// CardsOf implements [store.Cards].
func (t *Tables) CardsOf(ctx context.Context, workspace, implementation, specifier string) ([]store.Card, error) {
	if err := checkTexts(workspace, implementation, specifier); err != nil {
		return nil, err
	}
	return t.readCards(ctx, cardsOf, []any{workspace, implementation, specifier})
}

// Cards implements [store.Cards].
func (t *Tables) Cards(ctx context.Context, workspace string, after store.CardKey, limit int) ([]store.Card, error) {
	if err := checkTexts(workspace, after.Workspace, after.Implementation, after.Specifier); err != nil {
		return nil, err
	}
	if workspace == "" {
		return t.readCards(ctx, allCards, cardArgs(after, max(limit, 1)))
	}
	return t.readCards(ctx, cardsIn, cardArgs(after, max(limit, 1), workspace))
}

func (t *Tables) readCards(ctx context.Context, query string, args []any) (all []store.Card, err error) {
	return readEach(ctx, t, "read cards", query, args, func(scan Scan) (c store.Card, err error) {
		var operator, at int64
		err = scan(&c.Workspace, &c.Implementation, &c.Specifier, &operator, &c.Summary, &c.UpdatedBy, &at, &c.Document)
		c.Operator, c.UpdatedAt = operator != 0, time.UnixMilli(at)
		return c, err
	})
}

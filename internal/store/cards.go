package store

import (
	"context"
	"time"
)

// CardKey names a card. Keys sort by their fields, in this order.
type CardKey struct {
	// Workspace is empty for an operator's card for all workspaces.
	Workspace, Implementation string
	// Specifier is set for the card of one agent, and empty for that of an implementation.
	Specifier string
	// Operator is set for an operator's card.
	Operator bool
}

// Card is the stored description of an agent.
type Card struct {
	CardKey
	// Summary is the encoded card without its Document. Lists omit the Document.
	Summary, Document []byte
	UpdatedBy         string
	UpdatedAt         time.Time
}

// MaxCards bounds the cards of a workspace.
const MaxCards = 1000

// Cards stores the cards of agents.
type Cards interface {
	// PutCard stores or replaces a card, and returns it with its time. It returns [ErrFull] if
	// the workspace has [MaxCards] other cards.
	PutCard(ctx context.Context, c Card) (Card, error)
	// RemoveCards removes cards and returns how many existed.
	RemoveCards(ctx context.Context, keys ...CardKey) (int, error)
	// CardsOf returns the cards that may apply to an agent: its own, those of its
	// implementation in its workspace, and the operator's for all workspaces.
	CardsOf(ctx context.Context, workspace, implementation, specifier string) ([]Card, error)
	// Cards returns up to limit cards after a key. A workspace that is not empty selects its cards
	// and those for all workspaces.
	Cards(ctx context.Context, workspace string, after CardKey, limit int) ([]Card, error)
}

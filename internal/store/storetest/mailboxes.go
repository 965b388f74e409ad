package storetest

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

var mailboxTests = []test{{"MailAddresses", mailAddresses}, {"WaitingAddresses", waitingAddresses}}

// MailAddresses lists each address with a position or a backlog once, in order.
func mailAddresses(t *testing.T, b *fixture) {
	ctx := context.Background()
	b.commit(at("a", "ag::w::i::1", 1, 1), at("b", "ag::w::i::1", 1, 1), at("c", "ag::w::i::3", 1, 1), at("d", "us::u::1", 1, 1))
	b.index(segment("ag::w::i::1", 2, 2), segment("ag::w::i::2", 1, 1), segment("ag::w::i::2", 2, 2), segment("ag::w%", 1, 1), segment("tb::w::i", 1, 1))
	for _, x := range []struct {
		prefix, after string
		limit         int
		want          []string
	}{
		{"", "", 10, []string{"ag::w%", "ag::w::i::1", "ag::w::i::2", "ag::w::i::3", "us::u::1"}},
		{"", "", 2, []string{"ag::w%", "ag::w::i::1"}},
		{"", "ag::w::i::1", 2, []string{"ag::w::i::2", "ag::w::i::3"}},
		{"ag::w::", "", 10, []string{"ag::w::i::1", "ag::w::i::2", "ag::w::i::3"}},
		{"ag::w%", "", 10, []string{"ag::w%"}},
		{"us::", "us::u::1", 10, nil},
	} {
		got, err := b.s.MailAddresses(ctx, x.prefix, x.after, x.limit)
		if err != nil || !slices.Equal(got, x.want) {
			t.Errorf("%q after %q: %q, %v, want %q", x.prefix, x.after, got, err, x.want)
		}
	}
	if _, err := b.s.MailAddresses(ctx, "\xff", "", 1); !errors.Is(err, store.ErrText) {
		t.Errorf("a prefix with invalid text: %v", err)
	}
}

// WaitingAddresses lists the exclusive addresses with a range, an unconsumed segment or a
// retry.
func waitingAddresses(t *testing.T, b *fixture) {
	ctx := context.Background()
	b.index(segment("ag::w::i::2", 1, 1), segment("ag::w::i::2", 2, 2), segment("ag::w::i::3", 1, 1), segment("us::u::1", 1, 1), segment("tb::w::i", 1, 1))
	b.begin("ag::w::i::4", "ag::w::i::4", 1)
	b.commit(at("ag::w::i::1", "ag::w::i::1", 5, 1), at("ag::w::i::3", "ag::w::i::3", 1, 1))
	b.replay("ag::w::i::1", 1, 1)
	if err := b.s.ChangeRetries(ctx, store.LogRef{}, "ag::w::i::5", []store.Retry{{Position: 1}}, nil); err != nil {
		t.Fatal(err)
	}
	for _, x := range []struct {
		prefix, after string
		limit         int
		want          []string
	}{
		{"", "", 10, []string{"ag::w::i::1", "ag::w::i::2", "ag::w::i::5", "us::u::1"}},
		{"ag::", "", 2, []string{"ag::w::i::1", "ag::w::i::2"}},
		{"ag::", "ag::w::i::2", 2, []string{"ag::w::i::5"}},
		{"tu::", "", 10, nil},
	} {
		got, err := b.s.WaitingAddresses(ctx, x.prefix, x.after, x.limit)
		if err != nil || !slices.Equal(got, x.want) {
			t.Errorf("%q after %q: %q, %v, want %q", x.prefix, x.after, got, err, x.want)
		}
	}
	if _, err := b.s.WaitingAddresses(ctx, "\xff", "", 1); !errors.Is(err, store.ErrText) {
		t.Errorf("a prefix with invalid text: %v", err)
	}
}

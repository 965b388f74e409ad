//go:build integration

package tables

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// failingDatabase has a log of generation 0, and fails one of the statements that it gets.
type failingDatabase struct {
	DB
	Writer
	statements, failAt int
}

var errStatement = errors.New("the statement has failed")

func (d *failingDatabase) next() error {
	d.statements++
	if d.statements == d.failAt {
		return errStatement
	}
	return nil
}

func (d *failingDatabase) Transact(_ context.Context, _ string, fn func(Writer) error) error {
	return fn(d)
}

func (d *failingDatabase) Query(_ string, _ []any, row func(Scan) error) error {
	return row(func(...any) error { return d.next() })
}

func (d *failingDatabase) Bulk(*Bulk, int, func(Scan) error, ...any) (int64, error) {
	return 0, d.next()
}

func (d *failingDatabase) Exec(string, ...any) (int64, error) { return 0, d.next() }

// The keeper lets the log drop a message once AddCopies has succeeded.
func TestCopiesCountAsStoredOnlyIfEveryStatementHasSucceeded(t *testing.T) {
	t.Parallel()
	for _, message := range []store.Copy{{Address: "ag::w::i::s"}, {Address: "ag::w::i::s", Sender: "alice"}} {
		add := func(db *failingDatabase) error {
			return New(db, Options{Now: time.Now}).AddCopies(t.Context(), store.LogRef{}, []store.Copy{message})
		}
		undisturbed := &failingDatabase{}
		if err := add(undisturbed); err != nil || undisturbed.statements < 2 {
			t.Fatalf("without a failure: %d statements, %v", undisturbed.statements, err)
		}
		for failAt := 1; failAt <= undisturbed.statements; failAt++ {
			if err := add(&failingDatabase{failAt: failAt}); !errors.Is(err, errStatement) {
				t.Errorf("statement %d has failed for the sender %q, and the result is %v", failAt, message.Sender, err)
			}
		}
	}
}

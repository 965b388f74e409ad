//go:build integration

package sim

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// shownText is the text that a window shows of an answer.
type shownText struct {
	text strings.Builder
	seq  uint64 // of the last event that had one
}

// read adds the events of an answer until it ends or asks, or up to a seq that is not 0.
func (s *shownText) read(ctx context.Context, answer *client.Answer, until uint64, count func(string, int)) error {
	for e, err := range answer.Events(ctx) {
		if err != nil {
			return err
		}
		if e.Seq == 0 {
			count("live events: "+string(e.Kind), 1)
		}
		if e.Kind == client.EventReset {
			s.text.Reset()
		}
		s.text.WriteString(e.Text)
		if s.seq = max(s.seq, e.Seq); until != 0 && s.seq == until {
			break
		}
	}
	return nil
}

// readAnswer is [client.Answer.Text]. If the call fails or is cancelled, no script says what its text is,
// so it compares the window's text with the stored one.
func (l *calls) readAnswer(ctx context.Context, p *process, answer *client.Answer, shown *shownText, created time.Time) (string, error) {
	err := shown.read(ctx, answer, 0, l.tally.add)
	if code := client.CodeOf(err); code == client.CodeCallFailed || code == client.CodeCallCancelled {
		var stored shownText
		again, failure := p.client.Attach(ctx, answer.ID)
		if failure == nil {
			failure = errors.Join(stored.read(ctx, again, shown.seq, l.tally.add), ctx.Err())
		}
		if failure == nil && stored.text.String() != shown.text.String() && !l.timeline.rolledBack(created, time.Now()) {
			l.violate("a reader ends with the stored output", "%s has %q, want %q", p.Name, shown.text.String(), stored.text.String())
		}
	}
	return shown.text.String(), err
}

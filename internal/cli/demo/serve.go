package demo

import (
	"context"
	"fmt"
	"strings"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

// wordsPerStep is how many words the greeter writes in one [Options.Pace].
const wordsPerStep = 15

// tour is the greeter's usual answer, in Markdown. It takes the user, the request, the
// number of earlier messages, the user again, and the call's id.
const tour = `Hello, **%s**! You wrote:

> %s

The gateway stores this answer while it streams. Reload the page, duplicate this tab, or press **Stop**.

| write | to see |
| --- | --- |
| work | a slow answer that reports its progress |
| ask | a question that waits for your reply |
| fail | a failed call |

Earlier messages in this conversation: %d. To read this answer in a terminal:

` + "```sh\ngateway call --as us::%s::cli --attach %s\n```\n"

// serve answers a call.
func (g *greeter) serve(ctx context.Context, call *client.Call) error {
	if call.Resumed {
		return g.stream(ctx, call, "Nice to meet you, "+quote(call.Text)+"! The call waited for your reply without holding a worker.")
	}
	for word := range strings.FieldsFuncSeq(strings.ToLower(call.Text), func(r rune) bool { return r < 'a' || r > 'z' }) {
		switch word {
		case "work":
			return g.count(ctx, call.ID, func(n int) error {
				_, err := fmt.Fprintf(call, "%d. counted\n", n)
				if err == nil && g.o.Hold && n == 2 {
					<-ctx.Done()
					return ctx.Err()
				}
				return err
			})
		case "ask":
			return call.NeedsInput("What is your name?")
		case "fail":
			return fmt.Errorf("you asked %s to fail", Greeter)
		}
	}
	history, err := call.History(ctx)
	if err != nil {
		return err
	}
	user, _, _ := strings.Cut(strings.TrimPrefix(call.Caller, "us::"), "::")
	return g.stream(ctx, call, fmt.Sprintf(tour, user, quote(call.Text), len(history), user, call.ID))
}

// stream writes a text word by word, as a language model would.
func (g *greeter) stream(ctx context.Context, call *client.Call, text string) error {
	for word := range strings.SplitAfterSeq(text, " ") {
		if _, err := call.WriteString(word); err != nil {
			return err
		}
		if !delay.Sleep(ctx, g.o.Pace/wordsPerStep) {
			return ctx.Err()
		}
	}
	return nil
}

// quote returns the beginning of a text, in one line.
func quote(text string) string {
	return shorten(strings.Join(strings.Fields(text), " "))
}

package eventload

import (
	"context"
	"fmt"
	"strconv"

	"github.com/aether-gateway/gateway/client"
)

// Changes names a third trigger, whose definition changes. Only [Widened] matches its events with an even number.
const Changes = "changes"

// The definitions of that trigger, as values of the configuration key triggers.
const (
	Original = "[{name: changes, filter: 'changes.*', " + unchanged
	Widened  = "[{name: changes, filter: 'changes.#', " + unchanged
	Renamed  = "[{name: renamed, renamed_from: changes, filter: 'changes.*', " + unchanged

	unchanged = "from: 'event::w', call: 'tb::w::changes', key: subject.2}]"
)

// Rollouts follow [Original]: two changes, and a rollback of each.
var Rollouts = []string{Widened, Original, Renamed, Original}

// IsExtra reports whether only [Widened] matches the event of [Changes] with a number.
func IsExtra(number int) bool { return number%2 == 0 }

// ServeChanges runs the handler of [Changes], which reads the state and then has save as its only step.
func ServeChanges(ctx context.Context, c *client.Client, attempts int, save func(key, number int) error) error {
	return c.Serve(ctx, func(ctx context.Context, call *client.Call) error {
		seen, _, err := call.State().Get(ctx, "seen")
		if err != nil {
			return err
		}
		if call.Trigger == nil {
			_, err = call.Write(seen)
			return err
		}
		key, _ := strconv.Atoi(call.ContextID)
		number, _ := strconv.Atoi(call.Text)
		_, err = client.RunStep(ctx, call, "save", func(context.Context, *client.Call) (bool, error) { return true, save(key, number) })
		if err != nil {
			return err
		}
		return call.State().Put(ctx, "seen", fmt.Appendf(seen, "%d ", number))
	}, client.ServeResumable(), client.ServeAttempts(attempts), client.ServeConcurrency(32))
}

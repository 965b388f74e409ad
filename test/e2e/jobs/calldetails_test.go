//go:build integration

package jobs

import (
	"context"
	"errors"
	"regexp"
	"testing"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

func TestCompletedRootNamesItsFailedChild(t *testing.T) {
	t.Parallel()
	own(t, dev, func(t *testing.T, d *deployment) {
		broken := d.connect(client.Options{Identity: d.agent("a")}).serve(t, func(context.Context, *client.Call) error { return errors.New("no archive") })
		parent := d.connect(client.Options{Identity: d.agent("b")}).serve(t, func(ctx context.Context, call *client.Call) error {
			child, err := call.Call(ctx, broken.Address(), "")
			if err == nil {
				_, _ = child.Text(ctx) // the parent tolerates the failure
			}
			return errors.Join(err, call.Usage("m", 731, 1))
		})
		d.cliAs(d.token(d.agent("c")), "call", "--to", parent.Address(), "--text", "x")
		if out := d.cli("calls", "list", "-o", "json"); !regexp.MustCompile(`"input_tokens": ?"?731`).MatchString(out) {
			t.Errorf("the list lacks the tokens: %s", out)
		}
		r, err := d.admin().ListCalls(bounded(t), &adminv1.ListCallsRequest{Filter: &adminv1.CallFilter{Roots: true}, Details: true})
		must(t, err)
		if calls := r.GetCalls(); len(calls) != 1 || calls[0].GetStatus() != "completed" || calls[0].GetFailedDescendant().GetReason() != "no archive" {
			t.Errorf("the calls are %v", calls)
		}
	}, nil)
}

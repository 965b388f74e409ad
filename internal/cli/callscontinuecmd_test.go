package cli

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/grpc"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

// heldUntil is a gateway with one call, which it holds until a handler tries it.
type heldUntil struct {
	adminv1.AdminClient
	triedAt time.Time
}

func (g heldUntil) ListCalls(context.Context, *adminv1.ListCallsRequest, ...grpc.CallOption) (*adminv1.ListCallsResponse, error) {
	hold := &adminv1.CallHold{}
	if !time.Now().Before(g.triedAt) {
		hold.Worker = "ag::shop::orders::1"
	}
	return &adminv1.ListCallsResponse{Calls: []*adminv1.Call{{Hold: hold}}}, nil
}

func TestTimeoutExtendsTheWaitForAHandlersTry(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		timeout, triedAfter time.Duration
		seesTheTry          bool
	}{
		{5 * time.Second, 29 * time.Second, true},
		{5 * time.Second, 31 * time.Second, false},
		{time.Minute, 59 * time.Second, true},
		{time.Minute, 61 * time.Second, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			o := &operator{AdminClient: heldUntil{triedAt: time.Now().Add(c.triedAfter)}, timeout: c.timeout}
			call, err := awaitTry(t.Context(), o, "id")
			if (err == nil) != c.seesTheTry || (call.GetHold().GetWorker() != "") != c.seesTheTry {
				t.Errorf("a try after %s, with --timeout %s: %v, %v", c.triedAfter, c.timeout, call, err)
			}
		})
	}
}

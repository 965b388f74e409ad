//go:build integration

package jobs

import (
	"context"
	"strings"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
)

func (d *deployment) operatorToken() string {
	return d.gateways[0].Token(d.t, auth.Claims{Kind: auth.KindOperator, Workspaces: []string{auth.AllWorkspaces}})
}

// admin returns an operator's client of the first gateway's admin API.
func (d *deployment) admin() adminv1.AdminClient {
	d.t.Helper()
	bearer := "Bearer " + d.operatorToken()
	conn, err := grpc.NewClient(d.gateways[0].GRPC,
		grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithUnaryInterceptor(func(ctx context.Context, method string, req, reply any, c *grpc.ClientConn, call grpc.UnaryInvoker, opts ...grpc.CallOption) error {
			return call(metadata.AppendToOutgoingContext(ctx, "authorization", bearer), method, req, reply, c, append(opts, grpc.WaitForReady(true))...)
		}))
	must(d.t, err)
	d.t.Cleanup(func() { _ = conn.Close() })
	return adminv1.NewAdminClient(conn)
}

// cli runs a command of the gateway binary as an operator and returns its
// standard output. The command must succeed.
func (d *deployment) cli(args ...string) string {
	d.t.Helper()
	stdout, stderr, code := d.cliAs(d.operatorToken(), args...)
	if code != 0 {
		d.t.Fatalf("gateway %s: exit code %d\n%s", strings.Join(args, " "), code, stderr)
	}
	return stdout
}

// cliAs runs a command of the gateway binary with a token.
func (d *deployment) cliAs(token string, args ...string) (stdout, stderr string, code int) {
	d.t.Helper()
	shell := testgateway.Bare(d.t, "AETHER_ADDR="+d.gateways[0].GRPC, "AETHER_TOKEN="+token)
	stdout, stderr, code, err := shell.Try(append(args, "--timeout", timeout.String())...)
	must(d.t, err)
	return stdout, stderr, code
}

// deadLetters returns the dead letters of the test's workspace, oldest first.
func (d *deployment) deadLetters() []*adminv1.DeadLetter {
	d.t.Helper()
	admin, request := d.admin(), &adminv1.ListDeadLettersRequest{}
	var found []*adminv1.DeadLetter
	for {
		page, err := admin.ListDeadLetters(bounded(d.t), request)
		must(d.t, err)
		for _, letter := range page.GetDeadLetters() {
			if topic := letter.GetMessage().GetTopic(); strings.Contains(topic, "::"+d.ws+"::") || strings.HasPrefix(topic, "us::"+d.ws+"-") {
				found = append(found, letter)
			}
		}
		request.PageToken = page.GetNextPageToken()
		if request.PageToken == "" {
			return found
		}
	}
}

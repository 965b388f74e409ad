// Package inboxload is a workload for real servers, in which one workspace turns a stream over while another has
// every kind of unfinished message. The tests of faults and of the upgrade share it.
//
// Call all methods from the test's goroutine.
package inboxload

import (
	"context"
	"fmt"
	"log/slog"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The workspaces.
const (
	Busy  = "busy"  // sends and acknowledges the [Flood]
	Quiet = "quiet" // has the [Stragglers]
	far   = "far"   // has the events that only the engine for all workspaces reads
	full  = "full"  // has no room for the messages of the route
)

// Settings returns the configuration of the gateways. The sizes are in bytes.
func Settings(stream, quota int64) []string {
	return []string{
		"AETHER_STREAMS_PARTITIONS=1", "AETHER_STREAMS_RECENT_BYTES=1MiB",
		fmt.Sprint("AETHER_STREAMS_RETENTION_MAX_BYTES=", stream), fmt.Sprint("AETHER_STREAMS_SEGMENT_BYTES=", stream/16),
		fmt.Sprint("AETHER_LIMITS_STORED_BYTES_PER_WORKSPACE=", quota),
		"AETHER_ROUTES=[{name: orders, from: 'ag::quiet::route::1', to: 'ag::full::route::1', principal: 'sv::router::main'}]",
		"AETHER_TRIGGERS=[{name: clerk, from: 'event::quiet', filter: 'trigger.*', key: subject.2, call: 'tb::quiet::trigger'}]",
	}
}

// Site is a running deployment with the [Settings].
type Site struct {
	t        *testing.T
	gateways []*testgateway.Gateway
	admins   []adminv1.AdminClient // by gateway
	connects int
}

// NewSite connects an operator to each gateway.
func NewSite(t *testing.T, gateways ...*testgateway.Gateway) *Site {
	s := &Site{t: t, gateways: gateways}
	for _, g := range gateways {
		bearer := "Bearer " + g.Token(t, auth.Claims{Kind: auth.KindOperator, Workspaces: []string{auth.AllWorkspaces}})
		authorize := func(ctx context.Context, method string, request, reply any, c *grpc.ClientConn, call grpc.UnaryInvoker, _ ...grpc.CallOption) error {
			return call(metadata.AppendToOutgoingContext(ctx, "authorization", bearer), method, request, reply, c, grpc.WaitForReady(true))
		}
		conn, err := grpc.NewClient(g.GRPC, grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithUnaryInterceptor(authorize))
		must(t, err)
		t.Cleanup(func() { _ = conn.Close() })
		s.admins = append(s.admins, adminv1.NewAdminClient(conn))
	}
	return s
}

// role is an identity with the claims of its token.
type role struct {
	client.Identity
	claims auth.Claims
}

func agent(workspace, name string) role {
	return role{client.Agent(workspace, name, "1"), auth.Claims{Kind: auth.KindAgent, Workspaces: []string{workspace}, Impl: name, Spec: "1"}}
}

func worker(pool string) role {
	return role{client.Task(Quiet, pool), auth.Claims{Kind: auth.KindTask, Workspaces: []string{Quiet}, Impl: pool}}
}

func engine(name, workspace string) role {
	return role{client.WorkflowEngine(name), auth.Claims{Kind: auth.KindWorkflowEngine, Workspaces: []string{workspace}, Spec: name}}
}

// connect starts successive clients at alternating gateways. A gap notice or a dead letter fails the test.
func (s *Site) connect(r role, o client.Options) *client.Client {
	s.t.Helper()
	s.connects++
	var addrs []string
	for i := range s.gateways {
		addrs = append(addrs, s.gateways[(s.connects+i)%len(s.gateways)].GRPC)
	}
	o.Addr, o.Others = addrs[0], addrs[1:]
	o.Identity, o.Token, o.Durable = r.Identity, s.gateways[0].Token(s.t, r.claims), r.claims.Kind == auth.KindTask
	o.WaitForIdentity, o.WaitForLog, o.MaxBackoff = testtier.HangGuard, true, time.Second
	o.Logger = slog.New(slog.DiscardHandler)
	o.OnNotice = func(n client.Notice) {
		gap, isGap := n.(client.Gap)
		_, isDead := n.(client.DeadLettered)
		if isDead || isGap && gap.Reason != "reconnected" { // that reason concerns only broadcasts, of which there are none
			s.t.Errorf("%s got the notice %#v", r.Identity, n)
		}
	}
	c, err := client.Connect(s.bounded(), o)
	must(s.t, err)
	s.t.Cleanup(func() {
		abort(c)
		<-c.NoticesDone()
	})
	return c
}

// abort closes a client without waiting for its handlers.
func abort(c *client.Client) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	_ = c.Close(ctx) // it reports that it did not wait
}

// Position returns a position of the log that follows every confirmed message.
func (s *Site) Position() uint64 {
	c := s.connect(agent(Quiet, "surveyor"), client.Options{})
	_, err := c.Send(s.bounded(), agent(Quiet, "marker").Address(), []byte("marker"))
	must(s.t, err)
	must(s.t, c.Close(s.bounded()))
	var position uint64
	testwait.Eventually(s.t, "the marker is in its backlog", func() bool {
		skipped, err := s.admins[0].SkipMail(s.bounded(), &adminv1.SkipMailRequest{
			Address: agent(Quiet, "marker").Address(), Extent: &adminv1.SkipMailRequest_Count{Count: 1},
		})
		position = skipped.GetPosition()
		return err == nil && skipped.GetSkipped() == 1
	})
	return position
}

// AwaitUsage waits until every gateway reports that the messages of each workspace take between least and most bytes.
// It returns the last figure.
func (s *Site) AwaitUsage(least, most int64, workspaces ...string) (bytes int64) {
	s.t.Helper()
	for i, admin := range s.admins {
		testwait.Succeeds(s.t, func() error {
			page, err := admin.ListWorkspaces(s.bounded(), &adminv1.ListWorkspacesRequest{WithStorage: true})
			if err != nil {
				return err
			}
			usage := map[string]int64{}
			for _, w := range page.GetWorkspaces() {
				usage[w.GetName()] = w.GetStorage().GetMessages()
			}
			for _, name := range workspaces {
				bytes = usage[name]
				if bytes < least || bytes > most {
					time.Sleep(200 * time.Millisecond) // each request causes a count
					return fmt.Errorf("gateway %d counts %d bytes of messages in %s, want %d to %d", i, bytes, name, least, most)
				}
			}
			return nil
		})
	}
	return bytes
}

// AwaitNothingKept waits until no message counts against a quota and no copy is left. No loss may be on record.
func (s *Site) AwaitNothingKept(d *Disks) {
	s.t.Helper()
	s.AwaitUsage(0, 0, Busy, Quiet, far, full)
	testwait.Eventually(s.t, "the copies are deleted", func() bool { return d.Copies() == 0 })
	if lost := d.number("select count(*) from message_losses"); lost > 0 {
		s.t.Errorf("the gateways have recorded %d kinds of loss", lost)
	}
}

func (s *Site) bounded() context.Context {
	ctx, cancel := context.WithTimeout(s.t.Context(), testtier.HangGuard)
	s.t.Cleanup(cancel)
	return ctx
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

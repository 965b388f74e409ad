//go:build integration

package sim

import (
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// blockReplica adds a replica to the pool of the orders whose event loop blocks once it has offered its
// slots. Its transport still answers pings, and like a released SDK it has promised no other sign of
// life. It disturbs nothing: all time limits stay in force.
func (f *fault) blockReplica() {
	host := f.w.Host("blocked replica")
	defer host.Crash()

	f.clients.Go(func() {
		err := f.offerSlots(host)
		f.trace.note("the blocked replica has lost its stream: %v", err)
	})
	time.Sleep(claimLimit + upTo(f.dice, 40*time.Second))
}

// offerSlots returns when its stream ends.
func (f *fault) offerSlots(host *world.Host) error {
	conn := host.Dial(f.gateway, f.w.Token(world.ClaimsOf(client.Task("w", shopName))))
	stream, err := aetherv1.NewAetherGatewayClient(conn).Connect(host.Context())
	if err != nil {
		return err
	}
	err = stream.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_Task{Task: &aetherv1.TaskIdentity{Workspace: "w", Implementation: shopName}},
		Extensions: []*aetherv1.ExtensionDeclaration{
			{Uri: "urn:aether:tasks"}, {Uri: "urn:aether:calls"}, {Uri: "urn:aether:apps"}, {Uri: "urn:aether:files"},
		},
		Delivery: &aetherv1.DeliveryOptions{},
	}}})
	if err != nil {
		return err
	}
	err = stream.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ServeCalls{
		ServeCalls: &aetherv1.ServeCalls{RequestId: "serve", Concurrency: shopSlots, Resumable: true},
	}})
	// The transport goes on reading. The count shows that the fault has an effect.
	for err == nil {
		var frame *aetherv1.DownstreamMessage
		frame, err = stream.Recv()
		if frame.GetTaskAssignment() != nil {
			f.tally.add("orders: assigned to a blocked replica", 1)
		}
	}
	return err
}

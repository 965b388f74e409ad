package mainjob

import (
	"net/http"
	"testing"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/test/protocols/grpcweb"
)

func TestUserTalksToAnAgentOverGRPCWeb(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	agent := s.agent("greeter", client.Options{Handler: greet})
	transport := &http.Transport{}
	defer transport.CloseIdleConnections()
	page := grpcweb.Connect(s.ctx, &grpcweb.Client{
		Base: "http://" + s.gateway.HTTP, Token: s.token("--kind user --user alice"), HTTP: &http.Client{Transport: transport},
	})
	defer func() { must(t, page.CloseSend()) }()

	must(t, page.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_User{User: &aetherv1.UserIdentity{UserId: "alice", WindowId: "tab"}},
		Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT},
	}}}))
	must(t, page.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Send{Send: &aetherv1.SendMessage{
		TargetTopic: agent.Address(), Payload: []byte("browser"),
	}}}))
	for {
		frame, err := page.Recv()
		must(t, err)
		if refusal := frame.GetError(); refusal != nil {
			t.Fatal(refusal)
		}
		if reply := frame.GetMsg(); reply != nil {
			if reply.GetSourceTopic() != agent.Address() || string(reply.GetPayload()) != "hello, browser" {
				t.Errorf("the reply is %q from %s", reply.GetPayload(), reply.GetSourceTopic())
			}
			return
		}
	}
}

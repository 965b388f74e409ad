package agent_test

import (
	"context"
	"log"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// This program runs an agent for each address ag::WORKSPACE::cart::CUSTOMER that has work. Before its first start:
//
//	gateway impl register --impl cart --hosted
//	export AETHER_TOKEN=$(gateway token create --kind orchestrator --workspace shop --impl cart --spec '*')
func ExampleHost() {
	newCart := func(self agent.Address) *agent.Agent {
		a := agent.New()
		agent.OnRequest(a, "cart.owner", func(context.Context, *client.Message, struct{}) (string, error) {
			return self.Specifier, nil
		})
		return a
	}
	err := agent.Host(context.Background(), "cart", agent.HostOptions{Idle: 5 * time.Minute}, newCart)
	if err != nil {
		log.Fatal(err)
	}
}

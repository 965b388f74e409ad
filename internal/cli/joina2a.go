package cli

import (
	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/connector/a2ajoin"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// joinA2AFlags are the flags of gateway join that belong to --a2a.
type joinA2AFlags struct {
	PublicCard   bool   `help:"With --a2a: let clients read the card without a credential, if the gateway's http.public_cards allows it."`
	A2ATimeout   string `name:"a2a-timeout" default:"5m" placeholder:"DURATION" help:"With --a2a: how long a server that answers probes may take to begin its response (default: 5m)."`
	A2AStall     string `name:"a2a-stall-timeout" default:"1h" placeholder:"DURATION" help:"With --a2a: how long a working task may stay without output or a new status before it fails (default: 1h)."`
	A2ATokenFile string `name:"a2a-token-file" placeholder:"FILE" help:"With --a2a: a file with the bearer token that the server requires."`
}

func (f *joinA2AFlags) protocolAt(url string) (joinProtocol, error) {
	connector := &a2ajoin.Connector{Public: f.PublicCard}
	var err error
	connector.Timeout, err = config.ParseDuration(f.A2ATimeout)
	if err != nil || connector.Timeout <= 0 {
		return joinProtocol{}, usagef("--a2a-timeout: %q is not a positive duration", f.A2ATimeout)
	}
	connector.StallTimeout, err = config.ParseDuration(f.A2AStall)
	if err != nil || connector.StallTimeout <= 0 {
		return joinProtocol{}, usagef("--a2a-stall-timeout: %q is not a positive duration", f.A2AStall)
	}
	return joinProtocol{
		flag: "--a2a", connector: connector, url: url, kinds: []address.Prefix{address.PrefixAgent, address.PrefixUniqueTask},
		callURL: func(c *client.Client) string {
			a, _ := address.Parse(c.Address()) // the gateway has accepted it
			return card.URL(c.Session().PublicURL, "a2a", a)
		},
	}, nil
}

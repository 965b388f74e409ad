package locate

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/aether-gateway/gateway/internal/cluster/rpc"
)

// kindInPlace is the RPC request for the addresses that a gateway's clients retry a message of.
const kindInPlace = "where.inplace"

// RetriedInPlace returns the addresses whose consumer retries a message in place, which no stored retry shows. It omits
// those of a gateway that does not respond, and those that do not fit a gateway's response, which takes about a thousand.
func (f *Finder) RetriedInPlace(ctx context.Context) map[string]bool {
	all := map[string]bool{}
	responses, _ := f.peers.CallAll(ctx, kindInPlace, nil)
	for _, a := range responses {
		var addresses []string
		if a.Err == nil && json.Unmarshal(a.Payload, &addresses) == nil {
			for _, address := range addresses {
				all[address] = true
			}
		}
	}
	return all
}

func (f *Finder) serveInPlace(context.Context, []byte) []byte {
	addresses := f.router.RetriedInPlace()
	slices.Sort(addresses)
	for {
		response, _ := json.Marshal(addresses)
		if len(response) <= rpc.MaxPayload {
			return response
		}
		addresses = addresses[:len(addresses)*3/4]
	}
}

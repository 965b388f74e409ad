package limits

import (
	"slices"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// share returns the fraction of a rate that this gateway may use, by max-min fairness over the
// demands of all gateways. The unclaimed rest is split evenly, so that an idle gateway can start to
// send. The shares add up to 1 once all gateways know the same demands.
func share(rate, own float64, others []presence.OtherUsage, unit Unit) float64 {
	if len(others) == 0 || rate <= 0 {
		return 1
	}
	wants := make([]float64, 0, len(others)+1)
	for _, o := range others {
		wants = append(wants, o.Wanted[unit])
	}
	wants = append(wants, own)
	slices.Sort(wants)
	left, mine := rate, 0.0
	for i, want := range wants {
		got := min(want, left/float64(len(wants)-i))
		left -= got
		if want == own {
			mine = got // equal demands get equal shares
		}
	}
	return (mine + left/float64(len(wants))) / rate
}

package limits

import (
	"math"
	"testing"

	"pgregory.net/rapid"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// The shares add up to 1. A gateway whose demand is not met has the largest share.
func TestSharesAreMaxMinFair(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		const rate = 1000
		wants := rapid.SliceOfN(rapid.Float64Range(0, rate), 1, 8).Draw(t, "wants")
		parts := make([]float64, len(wants))
		sum := 0.0
		for i := range wants {
			var others []presence.OtherUsage
			for j, w := range wants {
				if j != i {
					others = append(others, presence.OtherUsage{Wanted: [presence.Measures]float64{Messages: w}})
				}
			}
			parts[i] = share(rate, wants[i], others, Messages)
			sum += parts[i]
		}
		if math.Abs(sum-1) > 1e-9 {
			t.Fatalf("demands %v get shares %v, in total %v", wants, parts, sum)
		}
		for i := range wants {
			for j := range wants {
				if parts[i]*rate < wants[i]-1e-6 && parts[j] > parts[i]+1e-9 {
					t.Fatalf("demand %v gets only %v, while demand %v gets %v", wants[i], parts[i]*rate, wants[j], parts[j]*rate)
				}
			}
		}
	})
}

package main

import (
	"math"
	"slices"
	"time"
)

// bound is the throughput of two stages that share the cores, so that their costs per message add
// up.
func bound(relay, raw float64) float64 {
	if relay <= 0 || raw <= 0 {
		return 0
	}
	return 1 / (1/relay + 1/raw)
}

// ratio is a/b, 0 where there is no b.
func ratio(a, b float64) float64 {
	if b == 0 {
		return 0
	}
	return a / b
}

// median returns the middle value, the mean of the middle two, 0 for none. It
// does not change its argument.
func median(values []float64) float64 {
	if len(values) == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(values))
	mid := len(sorted) / 2
	if len(sorted)%2 == 1 {
		return sorted[mid]
	}
	return (sorted[mid-1] + sorted[mid]) / 2
}

// medianInterval returns the two values between which the true median lies with a confidence of at
// least 95%, whatever their distribution. Fewer than six values cannot give that confidence, so it
// returns their range.
func medianInterval(values []float64) (low, high float64) {
	n := len(values)
	if n == 0 {
		return 0, 0
	}
	// The number of values below the true median has a binomial distribution.
	dropped := 0
	exactly := math.Pow(0.5, float64(n))
	for atMost := exactly; dropped < n/2; dropped++ {
		exactly *= float64(n-dropped) / float64(dropped+1)
		atMost += exactly
		if atMost > 0.025 {
			break
		}
	}
	sorted := slices.Sorted(slices.Values(values))
	return sorted[dropped], sorted[n-1-dropped]
}

// spread is (highest − lowest) / median: how far the rounds are apart.
func spread(values []float64) float64 {
	if len(values) == 0 {
		return 0
	}
	return ratio(slices.Max(values)-slices.Min(values), median(values))
}

// percentile returns the smallest sample that is not below a share p of them
// (nearest rank), 0 for none. It sorts its argument.
func percentile(samples []time.Duration, p float64) time.Duration {
	if len(samples) == 0 {
		return 0
	}
	slices.Sort(samples)
	rank := int(p*float64(len(samples)) + 0.999999) // round up, ignoring floating-point error
	return samples[min(max(rank, 1), len(samples))-1]
}

// enough is how many samples a p99 needs to mean something.
const enough = 5000

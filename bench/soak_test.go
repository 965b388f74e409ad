package main

import "testing"

func TestGaugeMustLevelOff(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		samples []float64
		grows   bool
	}{
		"warm-up": {[]float64{1, 5, 9, 10, 10, 10, 10, 11, 10}, false},
		"burst":   {[]float64{10, 10, 10, 10, 10, 10, 10, 90, 10}, false},
		"leak":    {[]float64{10, 11, 12, 13, 14, 15, 16, 17, 18}, true},
	} {
		if _, _, err := (&gauge{samples: c.samples}).levels(); (err != nil) != c.grows {
			t.Errorf("%s: %v", name, err)
		}
	}
}

//go:build integration

package main

import (
	"testing"
	"time"
)

func TestOnlyARepeatedFailureIsACatch(t *testing.T) {
	t.Parallel()
	// Each letter is a run that passes or fails. A capital letter is a run with the fault.
	for runs, want := range map[string]verdict{
		"P":      survived,
		"FpF":    caught,
		"FpPP":   uncertain,
		"FfFfFf": uncertain,
		"FfFpF":  caught,
	} {
		left := runs
		got, _, err := ownRound.judge(baseline{}, func(_ string, faultOn bool, _ time.Duration) (result, error) {
			if left == "" || faultOn != (left[0] < 'a') {
				t.Fatalf("%s: an unexpected run before %q", runs, left)
			}
			passed := left[0] == 'P' || left[0] == 'p'
			left = left[1:]
			return result{passed: passed}, nil
		})
		if got != want || left != "" || err != nil {
			t.Errorf("%s: verdict %d with %q left (%v), want %d", runs, got, left, err, want)
		}
	}
}

func TestTimeoutOnASlowedMachineIsNoCatch(t *testing.T) {
	t.Parallel()
	const underLoad = 10 * time.Minute
	got, _, err := ownRound.judge(baseline{took: time.Second}, func(_ string, _ bool, limit time.Duration) (result, error) {
		return result{passed: underLoad < limit, took: min(underLoad, limit)}, nil
	})
	if got != uncertain || err != nil {
		t.Errorf("verdict %d (%v), want uncertain", got, err)
	}
}

package session

import (
	"slices"
	"testing"
)

func TestOneSmallRequestWaitsForItsClaim(t *testing.T) {
	t.Parallel()
	var c claims
	var started []string
	request := func(name, taskID string, size int) {
		c.after(taskID, size, func() { started = append(started, name) })
	}
	c.begin("a")
	request("large", "a", maxFollowerBytes+1)
	request("first", "a", maxFollowerBytes)
	c.begin("a") // a repeated claim
	request("second", "a", 1)
	request("of another task", "b", 1)
	c.end("a")
	c.end("a")
	request("late", "a", 1)
	if want := []string{"large", "second", "of another task", "first", "late"}; !slices.Equal(started, want) {
		t.Errorf("started %q, want %q", started, want)
	}
}

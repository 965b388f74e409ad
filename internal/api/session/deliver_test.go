package session

import (
	"fmt"
	"testing"
)

func TestFitting(t *testing.T) {
	t.Parallel()
	frames := func(sizes ...int) [][]byte {
		var list [][]byte
		for _, n := range sizes {
			list = append(list, make([]byte, n))
		}
		return list
	}
	many := make([]int, 70)
	for _, c := range []struct {
		sizes []int
		want  int
	}{
		{[]int{5}, 1},
		{[]int{5, 6}, 2},
		{[]int{maxBatchBytes, 1}, 1},
		{[]int{maxBatchBytes - 1, 1}, 2},
		{[]int{maxBatchBytes + 1, 1}, 1},
		{[]int{1, maxBatchBytes}, 1},
		{[]int{1, 1, maxBatchBytes}, 2},
		{many, maxBatchFrames},
		{many[:64], 64},
	} {
		if got := batchLen(frames(c.sizes...)); got != c.want {
			t.Errorf("%s: %d frames, want %d", fmt.Sprint(c.sizes[:min(3, len(c.sizes))]), got, c.want)
		}
	}
}

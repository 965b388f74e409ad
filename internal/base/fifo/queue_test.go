package fifo

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
)

func TestQueueIsBoundedAndStartsOneConsumerAtATime(t *testing.T) {
	var q Queue[int]
	starts := 0
	put := func(item int, want error) {
		t.Helper()
		if err := q.Put(item, 3, func() { starts++ }); !errors.Is(err, want) {
			t.Fatalf("Put(%d) = %v, want %v", item, err, want)
		}
	}
	put(1, nil)
	put(2, nil)
	put(3, nil)
	put(4, ErrFull)
	var got []string
	for batch := range q.Batches(2) {
		if batch[0] == 1 {
			put(5, nil)
		}
		got = append(got, fmt.Sprint(batch))
	}
	if !slices.Equal(got, []string{"[1 2]", "[3 5]"}) || starts != 1 {
		t.Errorf("batches %v after %d starts", got, starts)
	}
	put(6, nil)
	q.Close()
	put(7, ErrClosed)
	if left := slices.Collect(q.All()); len(left) != 0 || starts != 2 {
		t.Errorf("%v left after Close and %d starts", left, starts)
	}
}

func TestQueueLosesNoItemWhileItsConsumerEnds(t *testing.T) {
	const items = 10_000
	var q Queue[int]
	var wg sync.WaitGroup
	var got []int
	consume := func() {
		for item := range q.All() {
			got = append(got, item)
		}
	}
	for i := range items {
		if err := q.Put(i, items, func() { wg.Go(consume) }); err != nil {
			t.Fatal(err)
		}
	}
	wg.Wait()
	if len(got) != items || !slices.IsSorted(got) {
		t.Errorf("%d items, in order: %t", len(got), slices.IsSorted(got))
	}
}

package batch

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
)

func TestWritesDuringAFlushFormTheNextGroups(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var groups []string
		proceed := make(chan struct{})
		q := &Queue[string]{Flush: func(items []string) {
			groups = append(groups, strings.Join(items, " "))
			<-proceed
		}}
		ended, cancel := context.WithCancel(t.Context())
		for _, item := range []string{"a1", "a2", "ended", "b", "a3", "large", "c"} {
			ctx, size, want := t.Context(), 1, error(nil)
			switch item {
			case "ended":
				ctx, want = ended, context.Canceled
			case "large":
				size = maxBytes
			}
			go func() {
				if err := q.Do(ctx, item[:1], size, item); !errors.Is(err, want) {
					t.Errorf("%s: %v, want %v", item, err, want)
				}
			}()
			synctest.Wait()
		}
		cancel()
		close(proceed)
		synctest.Wait()
		if want := []string{"a1", "a2 b large", "a3 c"}; !slices.Equal(groups, want) {
			t.Errorf("the groups are %q, want %q", groups, want)
		}
	})
}

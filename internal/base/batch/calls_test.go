package batch

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"
)

func TestCallsKeepTheirOwnDeadlines(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		began, groups := time.Now(), make(chan string, 4)
		calls := NewCalls(0, func(ctx context.Context, seconds []int) error {
			<-ctx.Done()
			groups <- fmt.Sprint(seconds, " until ", time.Since(began))
			return ctx.Err()
		})
		for _, seconds := range []int{2, 1, 3, 4} {
			go func() {
				limit := time.Duration(seconds) * time.Second
				ctx, cancel := context.WithTimeout(t.Context(), limit)
				defer cancel()
				if err := calls.Do(ctx, limit.String(), seconds); !errors.Is(err, context.DeadlineExceeded) || time.Since(began) != limit {
					t.Errorf("the call with a limit of %v returned %v after %v", limit, err, time.Since(began))
				}
			}()
			synctest.Wait()
		}
		for _, want := range []string{"[2] until 2s", "[3 4] until 4s"} {
			if got := <-groups; got != want {
				t.Errorf("got %s, want %s", got, want)
			}
		}
	})
}

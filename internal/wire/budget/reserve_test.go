package budget

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const worstCase = 6 << 20

// readPage is a request whose read takes a second.
func readPage(ctx context.Context, b *Budget, caller string) *wireerr.Error {
	c := b.Claim(caller)
	defer c.Release()
	if err := c.Grow(32 << 10); err != nil {
		return err
	}
	settled, err := c.Reserve(ctx, worstCase)
	if err != nil {
		return err
	}
	defer settled()
	time.Sleep(time.Second)
	c.Adjust(1000 - worstCase)
	return nil
}

func TestReservationsWaitForEachOther(t *testing.T) {
	for _, callers := range []int{1, 3, 500} {
		synctest.Test(t, func(t *testing.T) {
			b := New(Default)
			var burst sync.WaitGroup
			for i := range 500 {
				burst.Go(func() {
					if err := readPage(t.Context(), b, fmt.Sprint(i%callers)); err != nil {
						t.Error(err)
					}
				})
			}
			synctest.Wait()
			b.mu.Lock()
			held := b.total
			b.mu.Unlock()
			if held > Default/3 {
				t.Errorf("%d callers hold %d bytes", callers, held)
			}
			upload := b.Claim("0")
			if err := upload.Grow(4 << 20); err != nil {
				t.Errorf("the burst leaves no room for its caller's other requests: %v", err)
			}
			upload.Release()
			began := time.Now()
			err := readPage(t.Context(), b, "another")
			if err != nil || callers < 500 && time.Since(began) > 2*time.Second {
				t.Errorf("another caller's read takes %v: %v", time.Since(began), err)
			}
			burst.Wait()
			if b.total+b.reservations.total != 0 || len(b.reservations.held) != 0 {
				t.Errorf("%d bytes and %+v remain", b.total, b.reservations)
			}
		})
	}
}

func TestAReservationIsRefusedIfWaitingDoesNotHelp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := New(Default)
		settled, _ := b.Claim("slow").Reserve(t.Context(), Default/4)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if err := readPage(ctx, b, "impatient"); err == nil || err.Code != wireerr.RateLimited {
			t.Errorf("after its time limit, a read gets %v", err)
		}
		settled()
		if b.reservations.total != 0 {
			t.Error("a read that has left gets a reservation")
		}
		fill(t, b, "full", 1<<20)
		if err := readPage(t.Context(), b, "full"); err == nil || err.Code != wireerr.RateLimited {
			t.Errorf("a caller that uses its share gets %v", err)
		}
	})
}

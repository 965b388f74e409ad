package dispatch

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestSeatsFollowTheOrderOfSingleAssignments(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for round := range 300 {
		var pool []*Worker
		for i := range random.IntN(12) {
			w := &Worker{Identity: fmt.Sprint("worker", i)}
			w.Principal.Kind = []acl.Kind{acl.Task, acl.Service, acl.Agent}[random.IntN(3)]
			w.lanes[laneTasks].limit, w.lanes[laneTasks].used = 1+random.IntN(8), random.IntN(6)
			pool = append(pool, w)
		}
		q := &candidateRequest{Seats: random.IntN(30)}
		var got, want []string
		for _, seat := range seatsOf(pool, q) {
			got = append(got, seat.Identity)
		}
		for len(want) < q.Seats {
			pool = slices.DeleteFunc(pool, func(w *Worker) bool { return w.room(store.TaskPool, laneTasks) <= 0 })
			if len(pool) == 0 {
				break
			}
			best := slices.MinFunc(pool, func(a, b *Worker) int { return bestFirst(a.seat(q, 0), b.seat(q, 0)) })
			best.lanes[laneTasks].used++
			want = append(want, best.Identity)
		}
		if !slices.Equal(got, want) {
			t.Fatalf("round %d: got %v, want %v", round, got, want)
		}
	}
}

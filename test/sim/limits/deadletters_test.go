//go:build integration

package limits

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// rejecter connects an agent of a workspace that makes a dead letter of each message.
func rejecter(w *world.World, workspace string) *client.Client {
	return w.Host(workspace).MustConnect(client.Options{
		Identity: client.Agent(workspace, "picky", "1"),
		Handler:  func(context.Context, *client.Message) error { return client.DeadLetter(errors.New("no")) },
	})
}

// makeDeadLetters has a rejecter send itself n messages of a size.
func makeDeadLetters(t *testing.T, c *client.Client, n, size int) {
	t.Helper()
	for range n {
		_, err := c.Send(t.Context(), c.Address(), make([]byte, size))
		check(t, err)
	}
	time.Sleep(2 * time.Second)
}

func deadLettersOf(t *testing.T, w *world.World, c *client.Client) []*adminv1.DeadLetter {
	t.Helper()
	page, err := w.Operator(w.Gateways[0]).ListDeadLetters(t.Context(), &adminv1.ListDeadLettersRequest{Prefix: c.Address()})
	check(t, err)
	return page.GetDeadLetters()
}

func TestAnotherWorkspacesDeadLettersDoNotPushOutMine(t *testing.T) {
	const stream = 256 << 10
	for name, c := range map[string]struct {
		quota string
		lost  bool
	}{"within its quota": {"8GiB", false}, "without a quota": {"0", true}} {
		t.Run(name, func(t *testing.T) {
			settings := map[string]string{
				"streams.partitions": "1", "streams.retention.max_bytes": fmt.Sprint(stream), "streams.retention.max_age": "5m",
				"streams.segment_bytes": fmt.Sprint(stream / 8), "limits.stored_bytes_per_workspace": c.quota,
			}
			inWorldWith(t, world.Options{Gateways: 2, Settings: settings}, func(t *testing.T, w *world.World) {
				mine, other := rejecter(w, world.Workspace), rejecter(w, "other")
				makeDeadLetters(t, mine, 1, 10)
				makeDeadLetters(t, other, 20, 32<<10)
				w.Log.Retain(0, stream, stream/8)
				time.Sleep(time.Minute)
				wantEqual(t, "my dead letters", len(deadLettersOf(t, w, mine)), 1)
				kept, losses := len(deadLettersOf(t, w, other)), map[string]int{}
				for _, loss := range totalsWithWarnings(t, w).GetMessageLosses() {
					losses[loss.GetKind()+" of "+loss.GetWorkspace()] += int(loss.GetMessages())
				}
				wantEqual(t, "the other's kept and reported dead letters", kept+losses["dead_letter of other"], 20)
				wantEqual(t, "the other's exceed the stream", kept*32<<10 > stream, !c.lost)

				time.Sleep(5 * time.Minute)
				wantEqual(t, "my dead letters after their age", len(deadLettersOf(t, w, mine)), 0)
			})
		})
	}
}

// Each dead letter counts for much more than its message, so the last ones exceed the quota.
func TestDeadLettersAreStoredBeyondTheQuotaAndCountUntilAPurge(t *testing.T) {
	const letters = 100
	inWorldWith(t, world.Options{Settings: map[string]string{"limits.stored_bytes_per_workspace": "64KiB"}}, func(t *testing.T, w *world.World) {
		sender := w.Host("sender").MustConnect(client.Options{Identity: agent("sender")})
		send := func() error {
			_, err := sender.Send(t.Context(), client.Agent(world.Workspace, "picky", "1").String(), nil)
			return err
		}
		for range letters {
			check(t, send())
		}
		picky := rejecter(w, world.Workspace)
		time.Sleep(5 * time.Second)
		wantEqual(t, "the dead letters", len(deadLettersOf(t, w, picky)), letters)
		usage, err := w.Database.Store().UsageOf(t.Context(), world.Workspace)
		check(t, err)
		wantEqual(t, "their bytes", usage[store.UsageDeadLetters], letters<<10)
		wantEqual(t, "the error of a send", client.CodeOf(send()), client.CodeQuotaExceeded)

		_, err = w.Operator(w.Gateways[0]).PurgeDeadLetters(t.Context(), &adminv1.PurgeDeadLettersRequest{Extent: &adminv1.PurgeDeadLettersRequest_All{All: true}})
		check(t, err)
		time.Sleep(2 * time.Second)
		check(t, send())
	})
}

func TestErasureLeavesNoRowOfADeadLetter(t *testing.T) {
	inWorldWith(t, world.Options{}, func(t *testing.T, w *world.World) {
		picky, operator := rejecter(w, world.Workspace), w.Operator(w.Gateways[0])
		for _, user := range []string{"alice", "alice", "bob"} {
			c := w.Host(user).MustConnect(client.Options{Identity: client.User(user, "1")})
			_, err := c.Send(t.Context(), picky.Address(), nil)
			check(t, err)
			check(t, c.Close(t.Context()))
		}
		time.Sleep(time.Second)
		purge := &adminv1.PurgeDeadLettersRequest_Position{Position: deadLettersOf(t, w, picky)[0].GetPosition()}
		_, err := operator.PurgeDeadLetters(t.Context(), &adminv1.PurgeDeadLettersRequest{Extent: purge})
		check(t, err)
		_, err = operator.EraseUser(t.Context(), &adminv1.EraseUserRequest{User: "alice"})
		check(t, err)
		rows, err := w.Database.Store().DeadLetters(t.Context(), store.DeadLetterQuery{To: 1 << 40, Limit: 10, Removed: true})
		check(t, err)
		if len(rows.Letters) != 1 || rows.Letters[0].Source != "us::bob::1" {
			t.Errorf("the rows are %+v", rows.Letters)
		}
	})
}

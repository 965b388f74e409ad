//go:build integration

package jobs

import (
	"context"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

// Queued orders meet a full quota on two gateways with PostgreSQL. The operator only raises the quota.
func TestOrdersOutlastAFullQuota(t *testing.T) {
	t.Parallel()
	own(t, cluster, func(t *testing.T, d *deployment) {
		const orders = 40
		var mu sync.Mutex
		effects := map[string]int{}
		count := func(effect string) {
			mu.Lock()
			defer mu.Unlock()
			effects[effect]++
		}
		open := func(d *deployment) {
			stock := d.connect(client.Options{Identity: d.agent("stock")}).serve(t, func(_ context.Context, call *client.Call) error {
				count("reserve " + call.Text)
				return nil
			}, client.ServeConcurrency(orders))
			d.connect(client.Options{Identity: d.agent("shop")}).serve(t, orderHandler(stock.Address(), d.agent("mail").String(), count),
				client.ServeResumable(), client.ServeConcurrency(orders))
		}
		callers := []*peer{d.connect(client.Options{Identity: d.user("ann")}), d.connect(client.Options{Identity: d.user("bob")})}
		var answers []*client.Answer
		for i := range orders {
			answers = append(answers, call(t, callers[i%2], d.agent("shop").String(), "order"))
		}
		for _, size := range []int{500_000, 20_000, 1} {
			untilFull(t, 200, func(int) error {
				_, err := callers[0].Send(bounded(t), d.agent("offline").String(), []byte(megabyte[:size]))
				return err
			})
		}

		open(d)
		var waiting []string
		waits.Await(t, "each order has completed or has its reason", func() bool {
			waiting = nil
			for _, a := range answers {
				task, err := a.Task(bounded(t))
				must(t, err)
				switch {
				case task.Status == client.TaskCompleted:
				case task.Status.Over():
					t.Fatalf("an order is %s: %s", task.Status, task.Reason)
				case strings.Contains(task.QueueReason, "it waits for room"):
					waiting = append(waiting, a.ID)
				default:
					return false
				}
			}
			return true
		})
		if len(waiting) < orders/2 {
			t.Fatalf("only %d orders wait", len(waiting))
		}
		for _, command := range [][]string{{"calls", "tree", waiting[0]}, {"tasks", "show", waiting[0]}} {
			waits.Await(t, "the reason for operators", func() bool { return strings.Contains(d.cli(command...), "waits for room") })
		}
		neighbour := newDeployment(t, d.servers, true)
		open(neighbour)
		wantAnswer(t, call(t, neighbour.connect(client.Options{Identity: neighbour.user("ann")}), neighbour.agent("shop").String(), "order"), invoice, "", "")
		bound := int64(storageQuota + storageQuota/10 + storageQuota/20 + len(d.gateways)*len(invoice))
		if total := d.storage().GetTotal(); total > bound {
			t.Errorf("the workspace stores %d bytes; the bound is %d", total, bound)
		}

		for _, g := range d.gateways {
			g.Env = append(g.Env, "AETHER_LIMITS_STORED_BYTES_PER_WORKSPACE=50MB")
			must(t, g.Restart(syscall.SIGTERM))
		}
		for _, a := range answers {
			wantAnswer(t, a, invoice, "", "")
		}
		mail := d.connect(client.Options{Identity: d.agent("mail")})
		for range orders {
			m, err := mail.Receive(bounded(t))
			must(t, err)
			count("mail " + string(m.Payload))
			m.Ack()
		}
		mu.Lock()
		defer mu.Unlock()
		for _, a := range answers {
			for _, effect := range []string{"pay ", "reserve ", "mail ", "bill "} {
				if n := effects[effect+a.ID]; n != 1 {
					t.Errorf("%s%s happened %d times", effect, a.ID, n)
				}
			}
		}
	}, []string{quotaSetting})
}

var invoice = megabyte[:60_000]

// orderHandler pays, calls a child, sends a message, and answers with the large result of a step.
func orderHandler(stock, mail string, count func(effect string)) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error {
		step := func(name, result string) (string, error) {
			return client.RunStep(ctx, call, name, func(context.Context, *client.Call) (string, error) {
				count(name + " " + call.ID)
				return result, nil
			})
		}
		if _, err := step("pay", megabyte[:5000]); err != nil {
			return err
		}
		child, err := call.Call(ctx, stock, call.ID)
		if err != nil {
			return err
		}
		if _, err := child.Text(ctx); err != nil {
			return err
		}
		if err := call.Send(ctx, "mail", mail, []byte(call.ID)); err != nil {
			return err
		}
		result, err := step("bill", invoice)
		if err == nil {
			_, err = call.WriteString(result)
		}
		return err
	}
}

// Lodge is written against the Go SDK. Its first argument selects one of these parts:
//
//	host    hosts the agents ag::acme::cart::NAME, which have a state and timers
//	begin   fills a cart, creates delayed tasks, and sends messages that stay unread
//	flood   sends one finished message of $BYTES bytes, which pushes earlier ones out of the log
//
// The fixtures hold a state that this host stored, so its type and its timers must not change.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"strconv"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

const workspace, mailer = "acme", "ag::acme::mailer::1"

// delays are those of the timers and of the tasks, by name.
var delays = map[string]time.Duration{"soon": time.Hour, "late": 24 * time.Hour}

func main() {
	ctx := context.Background()
	switch os.Args[1] {
	case "host":
		fmt.Println("starting")
		check(agent.Host(ctx, "cart", agent.HostOptions{}, newCart))
	case "begin":
		begin(ctx)
	case "flood":
		c := connectAgent(ctx, "neighbour")
		must(c.Send(ctx, c.Address(), make([]byte, must(strconv.Atoi(os.Getenv("BYTES"))))))
		must(c.Receive(ctx)).Ack()
		check(c.Close(ctx))
	}
}

type cart struct {
	Items []string `json:"items"`
}

// summary has the hours until each timer that is set.
type summary struct {
	Items []string
	Hours map[string]int
}

func newCart(agent.Address) *agent.Agent {
	a := agent.New()
	var options []agent.StateOption
	if user := os.Getenv("FOR_USER"); user != "" {
		options = append(options, agent.ForUser(user))
	}
	state := agent.NewState[cart](a, options...)
	agent.OnTx(state, "gift.send", func(_ context.Context, tx *agent.Tx[cart], to string) (int, error) {
		tx.Send(to, "gift", len(tx.State.Items))
		return len(tx.State.Items), nil
	})
	agent.OnTx(state, "item.add", func(_ context.Context, tx *agent.Tx[cart], item string) (summary, error) {
		if len(tx.State.Items) == 0 {
			for name, delay := range delays {
				tx.SetTimer(name, time.Now().Add(delay))
			}
		}
		tx.State.Items = append(tx.State.Items, item)
		s := summary{Items: tx.State.Items, Hours: map[string]int{}}
		for name := range delays {
			if at, set := tx.TimerTime(name); set {
				s.Hours[name] = int(time.Until(at).Round(time.Hour).Hours())
			}
		}
		return s, nil
	})
	for name := range delays {
		state.OnTimer(name, func(_ context.Context, tx *agent.Tx[cart]) error {
			tx.Send(mailer, "reminder."+name, tx.State)
			return nil
		})
	}
	handleTicks(state)
	return a
}

// handleTicks adds numbered timers, each of which tells the mailer how many have fired. With DEADLINES, they wait for
// earlier messages.
func handleTicks(state *agent.State[cart]) {
	agent.OnTx(state, "ticks.set", func(_ context.Context, tx *agent.Tx[cart], after map[string]time.Duration) (int, error) {
		for name, delay := range after {
			tx.SetTimer("tick."+name, time.Now().Add(delay))
		}
		return len(tx.State.Items), nil
	})
	register := state.OnTimer
	if os.Getenv("DEADLINES") != "" {
		register = state.OnDeadline
	}
	register("tick.*", func(_ context.Context, tx *agent.Tx[cart]) error {
		tx.State.Items = append(tx.State.Items, tx.Timer)
		tx.Send(mailer, tx.Timer, len(tx.State.Items))
		return nil
	})
}

// begin prints the ids of the tasks as JSON.
func begin(ctx context.Context) {
	sender := connectAgent(ctx, "sender")
	must(agent.Request[summary](ctx, sender, "ag::acme::cart::alice", "item.add", "tea"))

	ids := map[string]string{}
	for name, delay := range delays {
		ids[name] = must(sender.CreateTask(ctx, client.TaskSpec{Pool: "cleaner", Type: name, Payload: []byte("room 7"), StartAt: time.Now().Add(delay)}))
	}

	printer := connect(ctx, "printer", client.Options{Identity: client.Task(workspace, "printer"), Durable: true})
	check(printer.Close(ctx))
	for _, to := range []string{"ag::acme::reader::1", "tb::acme::printer", "us::alice::main"} {
		must(sender.Send(ctx, to, []byte("copied 1")))
		must(sender.Send(ctx, to, []byte("copied 2")))
	}

	hanna := connect(ctx, "hanna", client.Options{Identity: client.User("hanna", "main"), Workspace: workspace})
	must(hanna.Send(ctx, "ag::acme::clerk::1", []byte("copied with roles"), client.WithSubject("leave.request"), client.WithMessageID("leave-1")))

	auditor := connectAgent(ctx, "auditor")
	must(sender.Send(ctx, auditor.Address(), []byte("copied after a replay")))
	must(auditor.Receive(ctx)).Ack()

	for _, c := range []*client.Client{sender, hanna, auditor} {
		check(c.Close(ctx))
	}
	check(json.NewEncoder(os.Stdout).Encode(ids))
}

func connectAgent(ctx context.Context, implementation string) *client.Client {
	return connect(ctx, implementation, client.Options{Identity: client.Agent(workspace, implementation, "1")})
}

func connect(ctx context.Context, name string, o client.Options) *client.Client {
	o.Addr, o.Token = os.Getenv("AETHER_ADDR"), os.Getenv("TOKEN_"+name)
	return must(client.Connect(ctx, o))
}

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

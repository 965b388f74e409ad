//go:build integration

package typed

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/client/clienttest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// This file has the listings of docs/build/state.md.

type Cart struct {
	Items []string `json:"items"`
}

// newCart returns the agent ag::WORKSPACE::cart::CUSTOMER.
func newCart(self agent.Address) *agent.Agent {
	customer := self.Specifier
	windows := "uw::" + customer + "::" + self.Workspace

	a := agent.New()
	a.Accept = func(m *client.Message) error {
		if agent.ParseAddress(m.Source).User != customer || self.Kind != "ag" { // her tu address would be a second cart
			return client.Drop(errors.New("this is another customer's cart"))
		}
		return nil
	}
	cart := agent.NewState[Cart](a, agent.ForUser(customer))
	agent.OnTx(cart, "item.add", func(ctx context.Context, tx *agent.Tx[Cart], item string) (int, error) {
		tx.State.Items = append(tx.State.Items, item)
		tx.SetTimer("abandoned", time.Now().Add(24*time.Hour)) // each item postpones it
		return len(tx.State.Items), nil                        // the reply, if the message is a request
	})
	agent.OnTx(cart, "cart.get", func(ctx context.Context, tx *agent.Tx[Cart], _ struct{}) (Cart, error) {
		tx.ReadOnly()
		return tx.State, nil
	})
	agent.OnTx(cart, "cart.checkout", func(ctx context.Context, tx *agent.Tx[Cart], _ struct{}) (struct{}, error) {
		tx.Send("ag::"+self.Workspace+"::warehouse::main", "order.placed", tx.State)
		tx.Delete() // this also stops the timer
		return struct{}{}, nil
	})
	cart.OnTimer("abandoned", func(ctx context.Context, tx *agent.Tx[Cart]) error {
		tx.Send(windows, "cart.reminder", tx.State)
		return nil
	})
	return a
}

func TestCartReminds(t *testing.T) {
	t.Setenv("AETHER_TEST_GATEWAY", testservices.Gateway(t))
	g := clienttest.Start(t)
	self := agent.ParseAddress("ag::demo::cart::alice")
	cart := g.Connect(t, client.Agent("demo", "cart", "alice"), newCart(self).Configure)
	alice := g.Connect(t, client.User("alice", "tab"))

	count, err := agent.Request[int](t.Context(), alice, cart.Address(), "item.add", "tea")
	if err != nil || count != 1 {
		t.Fatalf("the cart has %d items: %v", count, err)
	}
	if err := agent.FireTimer(t.Context(), cart, "abandoned"); err != nil {
		t.Fatal(err)
	}
	if reminder := clienttest.Receive(t, alice); string(reminder.Payload) != `{"items":["tea"]}` {
		t.Errorf("the reminder is %s", reminder.Payload)
	}
}

func TestCartChecksOutForItsCustomerOnly(t *testing.T) {
	g := start(t)
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	defer cancel()
	cart := g.Connect(t, client.Agent("demo", "cart", "alice"), newCart(agent.ParseAddress("ag::demo::cart::alice")).Configure)
	warehouse := g.Connect(t, client.Agent("demo", "warehouse", "main"))
	alice, bob := g.Connect(t, client.User("alice", "tab")), g.Connect(t, client.User("bob", "tab"))

	_, err := agent.Request[int](ctx, alice, cart.Address(), "item.add", "tea")
	must(t, err)
	_, err = agent.Request[Cart](ctx, bob, cart.Address(), "cart.get", nil)
	wantError(t, err, client.CodeNoReply, "another customer's cart")
	_, err = agent.Send(ctx, alice, cart.Address(), "cart.checkout", nil)
	must(t, err)
	order := clienttest.Receive(t, warehouse)
	left, err := agent.Request[Cart](ctx, alice, cart.Address(), "cart.get", nil)
	if string(order.Payload) != `{"items":["tea"]}` || len(left.Items) != 0 || err != nil {
		t.Errorf("the order is %s, and the cart keeps %v: %v", order.Payload, left, err)
	}
	wantError(t, agent.FireTimer(ctx, cart, "abandoned"), client.CodeInvalidArgument, "is not set")
}

type Shop struct {
	Unpaid map[string]bool `json:"unpaid"` // by the order's id
}

func handleOrders(shop *agent.State[Shop]) {
	agent.OnTx(shop, "order.place", func(ctx context.Context, tx *agent.Tx[Shop], id string) (struct{}, error) {
		if tx.State.Unpaid == nil {
			tx.State.Unpaid = map[string]bool{}
		}
		tx.State.Unpaid[id] = true
		tx.SetTimer("expire."+id, time.Now().Add(15*time.Minute))
		return struct{}{}, nil
	})
	agent.OnTx(shop, "order.pay", func(ctx context.Context, tx *agent.Tx[Shop], id string) (bool, error) {
		accepted := tx.State.Unpaid[id]
		delete(tx.State.Unpaid, id)
		tx.StopTimer("expire." + id)
		return accepted, nil
	})
	shop.OnTimer("expire.#", func(ctx context.Context, tx *agent.Tx[Shop]) error {
		delete(tx.State.Unpaid, strings.TrimPrefix(tx.Timer, "expire."))
		return nil
	})
}

func TestOrderIsPaidOnceOrExpires(t *testing.T) {
	g := start(t)
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	defer cancel()
	a := agent.New()
	handleOrders(agent.NewState[Shop](a))
	own, backend := g.Connect(t, client.Agent("demo", "shop", "1"), a.Configure), g.Connect(t, client.Agent("demo", "backend", "1"))
	shop := own.Address()
	pay := func(id, paymentID string) bool {
		accepted, err := agent.Request[bool](ctx, backend, shop, "order.pay", id, client.WithRequestKey(paymentID))
		must(t, err)
		return accepted
	}
	for _, id := range []string{"a.1", "a.2"} {
		_, err := agent.Request[struct{}](ctx, backend, shop, "order.place", id)
		must(t, err)
	}
	must(t, agent.FireTimer(ctx, own, "expire.a.2"))
	if got := fmt.Sprint(pay("a.1", "first"), pay("a.1", "first"), pay("a.1", "second"), pay("a.2", "late")); got != "true true false false" {
		t.Errorf("the payments are accepted: %s", got)
	}
}

type Room struct {
	Members []string `json:"members"`
	Lines   []Line   `json:"lines"`
	Count   int      `json:"count"`
}

type Line struct {
	Number int    `json:"number"`
	User   string `json:"user"`
	Text   string `json:"text"`
}

// newRoom returns the agent ag::WORKSPACE::room::NAME.
func newRoom(self agent.Address) *agent.Agent {
	const maxMembers, maxLines, maxText = 100, 50, 1000

	a := agent.New()
	room := agent.NewState[Room](a)
	agent.OnTx(room, "room.join", func(ctx context.Context, tx *agent.Tx[Room], _ struct{}) ([]Line, error) {
		switch user := agent.ParseAddress(tx.Message.Source).User; {
		case slices.Contains(tx.State.Members, user):
			tx.ReadOnly()
		case user == "" || len(tx.State.Members) == maxMembers:
			return nil, client.Drop(errors.New("the room is full, or the sender is no user"))
		default:
			tx.State.Members = append(tx.State.Members, user)
		}
		return tx.State.Lines, nil
	})
	agent.OnTx(room, "room.say", func(ctx context.Context, tx *agent.Tx[Room], text string) (int, error) {
		user := agent.ParseAddress(tx.Message.Source).User
		if !slices.Contains(tx.State.Members, user) || len(text) > maxText {
			return 0, client.Drop(errors.New("join first, and keep the text short"))
		}
		tx.State.Count++
		line := Line{Number: tx.State.Count, User: user, Text: text}
		tx.State.Lines = append(tx.State.Lines, line)
		tx.State.Lines = tx.State.Lines[max(len(tx.State.Lines)-maxLines, 0):]
		for _, member := range tx.State.Members {
			tx.Send("uw::"+member+"::"+self.Workspace, "room.said", line)
		}
		return line.Number, nil
	})
	return a
}

func TestRoomNumbersItsLinesAcrossARestart(t *testing.T) {
	g := start(t)
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	defer cancel()
	const lobby = "ag::demo::room::lobby"
	open := func() *client.Client {
		return g.Connect(t, client.Agent("demo", "room", "lobby"), newRoom(agent.ParseAddress(lobby)).Configure)
	}
	room := open()
	alice, bob := g.Connect(t, client.User("alice", "tab")), g.Connect(t, client.User("bob", "tab"))

	_, err := agent.Request[[]Line](ctx, alice, lobby, "room.join", nil)
	must(t, err)
	_, err = agent.Request[int](ctx, alice, lobby, "room.say", "Hello")
	must(t, err)
	_, err = agent.Request[int](ctx, bob, lobby, "room.say", "Hi")
	wantError(t, err, client.CodeNoReply, "join first")
	must(t, room.Close(ctx))
	open()
	history, err := agent.Request[[]Line](ctx, bob, lobby, "room.join", nil)
	if fmt.Sprint(history) != "[{1 alice Hello}]" {
		t.Fatalf("the history is %v: %v", history, err)
	}
	_, err = agent.Send(ctx, bob, lobby, "room.say", "Hi")
	must(t, err)
	clienttest.Receive(t, alice)
	for _, member := range []*client.Client{alice, bob} {
		if got := clienttest.Receive(t, member).Payload; string(got) != `{"number":2,"user":"bob","text":"Hi"}` {
			t.Errorf("%s gets %s", member.Address(), got)
		}
	}
}

//go:build release && linux

package power

import (
	"context"
	"fmt"
	"log/slog"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
)

const (
	// inbox is offline until the end, so its messages wait through all cuts.
	inbox = "ag::shop::inbox::1"
	clerk = "ag::shop::clerk::1"
	// leastPerKind is how many items of each kind the gateway must confirm after each start.
	leastPerKind = 10
)

// item is something that the gateway has confirmed.
type item struct {
	name string
	read func(context.Context, *client.Client) (string, error)
}

// contentOf returns what an item must contain. It spans several disk blocks.
func contentOf(name string) string { return name + "\n" + strings.Repeat(name, 8192/len(name)) }

// workload stores messages, calls, checkpoints and files, and records each confirmation.
type workload struct {
	*machine
	buyer, clerk, inbox client.Options
	serial              atomic.Int64
	received            map[string]string // the inbox's messages, by name

	mu        sync.Mutex
	confirmed []item
}

func newWorkload(m *machine, gateway func(...string) *exec.Cmd, buyerAddr, receiverAddr string) *workload {
	output(m.t, gateway("workspace", "create", "shop", "--timeout", "1m"))
	options := func(addr string, identity client.Identity, flags string) client.Options {
		token := output(m.t, gateway(strings.Fields("token create --workspace shop --ttl 2h "+flags)...))
		return client.Options{Addr: addr, Identity: identity, Token: token, WaitForIdentity: patience.Limit, Logger: slog.New(slog.DiscardHandler)}
	}
	return &workload{
		machine:  m,
		buyer:    options(buyerAddr, client.Agent("shop", "buyer", "1"), "--kind agent --impl buyer --spec 1"),
		clerk:    options(receiverAddr, client.Agent("shop", "clerk", "1"), "--kind agent --impl clerk --spec 1"),
		inbox:    options(receiverAddr, client.Agent("shop", "inbox", "1"), "--kind agent --impl inbox --spec 1"),
		received: map[string]string{},
	}
}

// connect returns a client that is closed, without waiting, when ctx ends.
func (w *workload) connect(ctx context.Context, running *sync.WaitGroup, options client.Options) *client.Client {
	c, err := client.Connect(ctx, options)
	must(w.t, err)
	running.Go(func() {
		<-ctx.Done()
		c.Close(ctx)
	})
	return c
}

// during calls event under load, once every kind of work succeeds. The clients end with it, so that
// they cannot make up for a loss by sending again.
func (w *workload) during(event func()) {
	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithCancel(w.t.Context())
	defer cancel()
	buyer, agent := w.connect(ctx, &running, w.buyer), w.connect(ctx, &running, w.clerk)
	running.Go(func() { agent.Serve(ctx, forward, client.ServeResumable()) })

	counts := map[string]*atomic.Int64{}
	for kind, store := range map[string]func(context.Context, *client.Client, string) error{
		"message": w.send, "call": w.call, "checkpoint": w.save, "file": w.upload,
	} {
		count := new(atomic.Int64)
		counts[kind] = count
		running.Go(func() {
			for ; ctx.Err() == nil; time.Sleep(30 * time.Millisecond) {
				err := store(ctx, buyer, fmt.Sprint(kind, "-", w.serial.Add(1)))
				if err == nil {
					count.Add(1)
				} else if count.Load() < leastPerKind {
					w.t.Logf("a %s has failed: %v", kind, err)
					time.Sleep(time.Second)
				}
			}
		})
	}
	for kind, count := range counts {
		w.await("confirmed "+kind+"s", func() bool { return count.Load() >= leastPerKind })
	}
	event()
}

// forward sends a call's text to the inbox, and answers with it.
func forward(ctx context.Context, call *client.Call) error {
	err := call.Send(ctx, "forward", inbox, []byte(call.Text))
	if err != nil {
		return err
	}
	_, err = call.WriteString(call.Text)
	return err
}

func (w *workload) confirm(name string, read func(context.Context, *client.Client) (string, error)) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.confirmed = append(w.confirmed, item{name, read})
}

func (w *workload) confirmMessage(name string) {
	w.confirm(name, func(context.Context, *client.Client) (string, error) { return w.received[name], nil })
}

func (w *workload) send(ctx context.Context, buyer *client.Client, name string) error {
	_, err := buyer.Send(ctx, inbox, []byte(contentOf(name)))
	if err != nil {
		return err
	}
	w.confirmMessage(name)
	return nil
}

// call expects an accepted call to complete, even if a cut interrupts it, and a completed call's message to arrive.
func (w *workload) call(ctx context.Context, buyer *client.Client, name string) error {
	answer, err := buyer.Call(ctx, clerk, contentOf(name))
	if err != nil {
		return err
	}
	w.confirm(name, func(ctx context.Context, buyer *client.Client) (string, error) {
		stored, err := buyer.Attach(ctx, answer.ID)
		if err != nil {
			return "", err
		}
		return stored.Text(ctx)
	})
	_, err = answer.Text(ctx)
	if err != nil {
		return err
	}
	w.confirmMessage(name)
	return nil
}

func (w *workload) save(ctx context.Context, buyer *client.Client, name string) error {
	err := buyer.SaveCheckpoint(ctx, name, []byte(contentOf(name)), client.DefaultTTL)
	if err != nil {
		return err
	}
	w.confirm(name, func(ctx context.Context, buyer *client.Client) (string, error) {
		checkpoint, err := buyer.LoadCheckpoint(ctx, name)
		return string(checkpoint.Data), err
	})
	return nil
}

func (w *workload) upload(ctx context.Context, buyer *client.Client, name string) error {
	file, err := buyer.Upload(ctx, client.Upload{Name: name + ".txt", Content: strings.NewReader(contentOf(name))})
	if err != nil {
		return err
	}
	w.confirm(name, func(ctx context.Context, buyer *client.Client) (string, error) {
		stored, err := buyer.File(ctx, file.ID, "")
		if err != nil {
			return "", err
		}
		data, err := stored.Bytes(ctx)
		return string(data), err
	})
	return nil
}

// lost reads everything that was confirmed, and returns the names of the missing or changed items.
func (w *workload) lost() (names []string) {
	w.during(func() {}) // some damage shows only in what is written after it

	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithTimeout(w.t.Context(), patience.Limit)
	defer cancel()
	buyer, agent := w.connect(ctx, &running, w.buyer), w.connect(ctx, &running, w.clerk)
	running.Go(func() { agent.Serve(ctx, forward, client.ServeResumable()) })

	// An address gets its messages in order, so what has not arrived before this one is lost.
	const last = "last"
	must(w.t, w.send(ctx, buyer, last))
	receiver := w.connect(ctx, &running, w.inbox)
	for w.received[last] == "" {
		message, err := receiver.Receive(ctx)
		if err != nil {
			w.t.Fatalf("the inbox stops after %d messages: %v", len(w.received), err)
		}
		name, _, _ := strings.Cut(string(message.Payload), "\n")
		w.received[name] = string(message.Payload)
		message.Ack()
	}
	for _, item := range w.confirmed {
		content, err := item.read(ctx, buyer)
		if err != nil {
			w.t.Errorf("%s: %v", item.name, err)
		}
		if content != contentOf(item.name) {
			names = append(names, item.name)
		}
	}
	w.t.Logf("%d of %d confirmed items are lost", len(names), len(w.confirmed))
	return names
}

//go:build integration

package jobs

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// echo answers every request with its payload.
func echo(ctx context.Context, m *client.Message) error {
	_, err := m.Reply(ctx, m.Payload)
	return err
}

// sendNumbers stores the messages "0" to n-1 for an address.
func sendNumbers(t *testing.T, from *peer, to string, n int) {
	t.Helper()
	ctx := bounded(t)
	var all []*client.Pending
	for i := range n {
		p, err := from.SendAsync(ctx, to, []byte(strconv.Itoa(i)))
		must(t, err)
		all = append(all, p)
	}
	for _, p := range all {
		_, err := p.Wait(ctx)
		must(t, err)
	}
}

// expectNumbers receives the messages "0" to n-1, in order.
func expectNumbers(ctx context.Context, reader *peer, n int) error {
	for i := range n {
		m, err := reader.Receive(ctx)
		if err != nil {
			return fmt.Errorf("message %d of %d to %s: %w", i, n, reader.Address(), err)
		}
		if string(m.Payload) != strconv.Itoa(i) {
			return fmt.Errorf("message %d to %s is %q", i, reader.Address(), m.Payload)
		}
		m.Ack()
	}
	return nil
}

func TestHandlerWithABacklogGetsItsReplies(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		const backlog = 300
		model := d.connect(client.Options{Identity: d.agent("model"), Handler: echo})
		sendNumbers(t, model, d.agent("busy").Address(), backlog)
		results, connected := make(chan string, 2*backlog), make(chan struct{})
		var busy *peer
		busy = d.connect(client.Options{Identity: d.agent("busy"), Handler: func(ctx context.Context, m *client.Message) error {
			<-connected
			reply, err := busy.Request(ctx, model.Address(), m.Payload)
			if err != nil {
				results <- err.Error()
				return client.Drop(err)
			}
			results <- string(reply.Payload)
			return nil
		}})
		close(connected)
		for i := range backlog {
			if got := await(t, "a reply", results); got != strconv.Itoa(i) {
				t.Fatalf("request %d: %s", i, got)
			}
		}
		// This message follows the originals of all replies.
		_, err := model.Send(bounded(t), busy.Address(), []byte("last"))
		must(t, err)
		if got, late := await(t, "the last message", results), noticesOf[client.LateReply](busy); got != "last" || len(late) > 0 {
			t.Errorf("the handler got %q; %d late replies", got, len(late))
		}
	})
}

func TestEveryKindOfRequesterGetsRepliesBehindAFullWindow(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		model := d.connect(client.Options{Identity: d.agent("model"), Handler: echo})
		for _, id := range []client.Identity{d.agent("busy"), d.user("ann"), d.worker(), client.UniqueTask(d.ws, "job", "one")} {
			requester := d.connect(client.Options{Identity: id, MaxUnacked: 1})
			sendNumbers(t, model, requester.Address(), 3)
			reply, err := requester.Request(bounded(t), model.Address(), []byte("hello"))
			must(t, err)
			if string(reply.Payload) != "hello" {
				t.Errorf("%s got %q", id, reply.Payload)
			}
			must(t, expectNumbers(bounded(t), requester, 3))
		}
	})
}

// replyWhileOffline stores a reply behind the backlog of a requester that is offline,
// and then calls meanwhile.
func replyWhileOffline(t *testing.T, d *deployment, meanwhile func()) {
	const backlog = 300
	model, busy := d.connect(client.Options{Identity: d.agent("model")}), d.connect(client.Options{Identity: d.agent("busy")})
	sendNumbers(t, model, busy.Address(), backlog)
	ctx, result := bounded(t), make(chan string, 1)
	go func() {
		reply, err := busy.Request(ctx, model.Address(), nil)
		if err != nil {
			result <- err.Error()
			return
		}
		result <- string(reply.Payload)
	}()
	request, err := model.Receive(ctx)
	must(t, err)
	busy.offline()
	for _, payload := range []string{"first", "second"} {
		_, err = request.Reply(ctx, []byte(payload))
		must(t, err)
	}
	meanwhile()
	busy.online()
	if got := await(t, "the reply", result); got != "first" {
		t.Fatalf("the request returned %s", got)
	}
	must(t, expectNumbers(ctx, busy, backlog))
	waits.Await(t, "a notice of the second reply", func() bool { return len(noticesOf[client.LateReply](busy)) > 0 })
	if late := noticesOf[client.LateReply](busy); len(late) != 1 || string(late[0].Message.Payload) != "second" {
		t.Errorf("%d late replies, the first is %q", len(late), late[0].Message.Payload)
	}
}

func TestReplyStoredDuringAReconnectPassesTheBacklog(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) { replyWhileOffline(t, d, func() {}) })
}

func TestReplyStoredBeforeARestartPassesTheBacklog(t *testing.T) {
	onOwnDev(t, func(t *testing.T, d *deployment) { replyWhileOffline(t, d, func() { d.restart(syscall.SIGKILL) }) })
}

// stream sends numbered tokens to eight users, one to each after every call of pace.
// It alternates between Post and SendAsync, and checks that every answer is whole.
func stream(t *testing.T, d *deployment, tokens int, pace func()) {
	ctx, agent := bounded(t), d.connect(client.Options{Identity: d.agent("model")})
	var users []*peer
	var readers sync.WaitGroup
	errs := make([]error, 8)
	for i := range errs {
		user := d.connect(client.Options{Identity: d.user(strconv.Itoa(i))})
		users = append(users, user)
		readers.Go(func() { errs[i] = expectNumbers(ctx, user, tokens) })
	}
	for token := range tokens {
		pace()
		for i, user := range users {
			var err error
			if payload := []byte(strconv.Itoa(token)); i%2 == 0 {
				_, err = agent.Post(ctx, user.Address(), payload)
			} else {
				_, err = agent.SendAsync(ctx, user.Address(), payload)
			}
			must(t, err)
		}
	}
	readers.Wait()
	for _, err := range errs {
		must(t, err)
	}
	if refused := noticesOf[client.Refused](agent); len(refused) > 0 {
		t.Errorf("%d sends were rejected, the first: %v", len(refused), refused[0])
	}
}

func TestTokenStreamsToEightUsersAreWhole(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		tick := time.NewTicker(time.Second / 250)
		defer tick.Stop()
		stream(t, d, sized(750, 2000), func() { <-tick.C })
	})
}

func TestThrottledTokenStreamsAreWhole(t *testing.T) {
	onOwnDev(t, func(t *testing.T, d *deployment) {
		stream(t, d, 100, func() {})
		hasty := d.connect(client.Options{Identity: d.agent("hasty"), FailFast: true})
		ctx, large := bounded(t), []byte(strings.Repeat("x", 900_000))
		for {
			_, err := hasty.Send(ctx, d.agent("offline").Address(), large)
			if client.CodeOf(err) == client.CodeRateLimited {
				return
			}
			must(t, err)
		}
	}, "AETHER_RATE_MESSAGES=200", "AETHER_RATE_BYTES=64KiB")
}

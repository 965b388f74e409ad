package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/test/protocols/grpcweb"
)

const (
	cellPages = "idle-pages"
	// pagePoll is the default interval of transport.follow in the TypeScript SDK.
	pagePoll = 10 * time.Second
	// pageTurns is the length of each page's conversation.
	pageTurns = 3
)

// pagesCell measures the CPU time that open chat pages add to all servers while their users do nothing.
func pagesCell(o options) cell {
	pages, window := shrunk(1000, o.shrink), 3*pagePoll/time.Duration(o.shrink)
	return isolated(cell{
		Name: cellPages, Title: fmt.Sprintf("%d idle chat pages", pages), Systems: []string{nameRabbitMQ},
		Shrunk: o.shrink > 1, rounds: 1, takes: deployTime + 3*window,
	}, func(ctx context.Context, d *deployment) (outcome, error) {
		pair := calling{site: d.site, measure: func(ctx context.Context, _, agent *client.Client) (o outcome, err error) {
			err = whileServing(ctx, agent, tasksWindow, echoCall, func(ctx context.Context) (err error) {
				o, err = d.measurePages(ctx, pages, window)
				return err
			})
			return o, err
		}}
		return pair.connected(ctx, d.system)
	})
}

func (d *deployment) measurePages(ctx context.Context, pages int, window time.Duration) (o outcome, err error) {
	keys, err := auth.LoadKeyFiles(d.key)
	if err != nil {
		return o, err
	}
	time.Sleep(idleSettling)
	empty, err := d.serversCPU(ctx, window/3)
	if err != nil {
		return o, err
	}
	tokens := make([]string, pages)
	err = inLines(ctx, visitLines, pages, func(ctx context.Context, i int) (err error) {
		tokens[i], err = d.fillChat(ctx, keys.First(), i)
		return err
	})
	if err != nil {
		return o, err
	}
	var open sync.WaitGroup
	defer open.Wait()
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	var polls atomic.Int64
	interval := window / 3
	for i, token := range tokens {
		open.Go(func() { fail(d.keepPageOpen(ctx, userName(i), token, interval, &polls)) })
		time.Sleep(interval / time.Duration(pages))
	}
	time.Sleep(idleSettling)
	before := polls.Load()
	busy, err := d.serversCPU(ctx, window)
	if made := polls.Load() - before; err == nil && made < int64(2*pages) {
		err = fmt.Errorf("%d pages have made only %d polls in three intervals", pages, made)
	}
	o.IdleCPU = (busy - empty) / time.Duration(pages)
	if err != nil { // a page that has failed has ended the measurement
		err = cmp.Or(context.Cause(ctx), err)
	}
	return o, err
}

// fillChat gives a user her conversation, and returns her token.
func (d *deployment) fillChat(ctx context.Context, key auth.Key, user int) (token string, err error) {
	options, err := userOptions(key, user, tokenLife)
	if err != nil {
		return "", err
	}
	options.Addr = d.gateways[d.system].addr
	c, err := client.Connect(ctx, options)
	if err != nil {
		return "", err
	}
	for turn := 0; turn < pageTurns && err == nil; turn++ {
		var answer *client.Answer
		if answer, err = c.Call(ctx, restPool, strings.Repeat("word ", 200), client.InConversation("chat")); err == nil {
			_, err = answer.Text(ctx)
		}
	}
	return options.Token, errors.Join(err, c.Close(ctx))
}

// keepPageOpen makes the requests of an idle page over gRPC-Web, on connections of its own, until an error.
func (d *deployment) keepPageOpen(ctx context.Context, user, token string, interval time.Duration, polls *atomic.Int64) error {
	connections := &http.Transport{}
	defer connections.CloseIdleConnections()
	stream := grpcweb.Connect(ctx, &grpcweb.Client{Base: "http://" + d.gateways[d.system].http, Token: token, HTTP: &http.Client{Transport: connections}})
	init := &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_User{User: &aetherv1.UserIdentity{UserId: user, WindowId: "page"}}, Workspace: workspace,
		Extensions: []*aetherv1.ExtensionDeclaration{{Uri: "urn:aether:tasks"}, {Uri: "urn:aether:calls"}, {Uri: "urn:aether:apps"}},
		Delivery:   &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT},
	}
	if err := stream.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: init}}); err != nil {
		return err
	}
	query := &aetherv1.ConversationQuery{RequestId: "poll", ContextId: "chat", Limit: 1, OmitContent: true}
	for ticks := time.Tick(interval); ; {
		err := stream.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ConversationQuery{ConversationQuery: query}})
		var response *aetherv1.DownstreamMessage
		for err == nil && response.GetConversation() == nil && response.GetError() == nil {
			response, err = stream.Recv()
		}
		if err != nil || len(response.GetConversation().GetEntries()) != 1 {
			return cmp.Or(err, fmt.Errorf("a poll has got %v", response))
		}
		polls.Add(1)
		select {
		case <-ticks:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// serversCPU returns the CPU time that the gateway, PostgreSQL, RabbitMQ and Redis use in a second.
func (d *deployment) serversCPU(ctx context.Context, window time.Duration) (time.Duration, error) {
	redis, err := d.redisProcess(ctx)
	if err != nil {
		return 0, err
	}
	gateway := process{"server", func() int { return d.gateways[d.system].pid }}
	servers := append(append(d.databaseProcesses(), d.brokerProcesses()...), gateway, redis)
	before, began := usageOf(servers), time.Now()
	select {
	case <-time.After(window):
	case <-ctx.Done():
		return 0, context.Cause(ctx)
	}
	var total time.Duration
	for _, used := range before.since(servers) {
		total += used
	}
	return time.Duration(float64(total) / time.Since(began).Seconds()), nil
}

// pageCosts returns the figure of the cell. 200 µs for each of 1,000 pages are a fifth of a core.
func (r *report) pageCosts() []row {
	c := r.cell(cellPages)
	return []row{r.figure(nameRabbitMQ, cellPages, "CPU of all servers per page and second, "+c.Title, "µs", idleMicros, "", nil, c.judged(atMost(200)))}
}

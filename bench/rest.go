package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
)

const (
	cellRest = "rest"
	restPool = "tb::" + workspace + "::" + implementation
)

// restCell compares the default call by the HTTP API with the same call by the Go SDK.
func restCell(o options) cell {
	calls := shrunk(100, o.shrink)
	return isolated(cell{
		Name: cellRest, Title: fmt.Sprintf("a call by HTTP, p50 of %d", calls),
		Systems: []string{nameRabbitMQ}, Shrunk: o.shrink > 1, rounds: someRounds, takes: deployTime + time.Second,
	}, func(ctx context.Context, d *deployment) (outcome, error) {
		pair := calling{site: d.site, measure: func(ctx context.Context, caller, agent *client.Client) (o outcome, err error) {
			err = whileServing(ctx, agent, tasksWindow, echoCall, func(ctx context.Context) (err error) {
				o, err = d.alternateCalls(ctx, caller, calls)
				return err
			}, client.ServeResumable(), client.ServeStrict())
			return o, err
		}}
		return pair.connected(ctx, d.system)
	})
}

func echoCall(_ context.Context, call *client.Call) error {
	_, err := call.WriteString(call.Text)
	return err
}

// alternateCalls makes one call at a time, by the SDK and by HTTP in turn.
func (d *deployment) alternateCalls(ctx context.Context, caller *client.Client, calls int) (outcome, error) {
	const warmUp, turns = 20, 5
	bySDK := func(ctx context.Context, conversation, text string) (string, error) {
		answer, err := caller.Call(ctx, restPool, text, client.InConversation(conversation))
		if err != nil {
			return "", err
		}
		return answer.Text(ctx)
	}
	var times [2][]time.Duration
	for i := range warmUp + calls {
		for way, call := range []func(context.Context, string, string) (string, error){bySDK, d.callByHTTP} {
			text, began := strconv.Itoa(i), time.Now()
			answer, err := call(ctx, fmt.Sprintf("%d-%d", way, i/turns), text)
			if err != nil {
				return outcome{}, err
			}
			if answer != text {
				return outcome{}, fmt.Errorf("the answer to %q is %q", text, answer)
			}
			times[way] = append(times[way], time.Since(began))
		}
	}
	return outcome{BySDK: times[0][warmUp:], RoundTrips: times[1][warmUp:]}, nil
}

// callByHTTP returns the text of a completed call.
func (d *deployment) callByHTTP(ctx context.Context, conversation, text string) (string, error) {
	url := "http://" + d.gateways[d.system].http + "/v1/ws/" + workspace + "/calls?wait=60"
	body := fmt.Sprintf(`{"to": %q, "context_id": %q, "text": %q}`, restPool, conversation, text)
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	request.Header = http.Header{"Authorization": {"Bearer " + d.token}, "Content-Type": {"application/json"}, "Idempotency-Key": {text}}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	encoded, err := io.ReadAll(response.Body)
	if err != nil {
		return "", err
	}
	var call struct{ Status, Text string }
	if json.Unmarshal(encoded, &call) != nil || call.Status != "completed" {
		return "", fmt.Errorf("the response is %s: %s", response.Status, encoded)
	}
	return call.Text, nil
}

const aboutRest = "One caller makes resumable calls of one token in conversations, to a pool in Go on `serve`. It alternates between the Go SDK and " +
	"`POST /v1/ws/{workspace}/calls?wait=60` on a connection that stays open."

func (r *report) restCalls() []row {
	c := r.cell(cellRest)
	byHTTP := r.rounds(cellRest, nameRabbitMQ, func(o *outcome) float64 { return float64(percentile(o.RoundTrips, 0.5)) / 1e3 })
	bySDK := r.rounds(cellRest, nameRabbitMQ, func(o *outcome) float64 { return float64(percentile(o.BySDK, 0.5)) / 1e3 })
	w := compare(c.Title, "µs", byHTTP, "Go SDK", bySDK)
	w.Target = c.judged(atMost(1.2))
	return []row{w}
}

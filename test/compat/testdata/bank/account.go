package main

import (
	"context"
	"os"
	"time"

	"google.golang.org/grpc"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// delays are those of the timers, by name.
var delays = map[string]time.Duration{"interest": time.Hour, "deadline": 90 * time.Minute, "statement": 24 * time.Hour}

type account struct {
	Balance int `json:"balance"`
}

// summary has the hours until each timer that is set.
type summary struct {
	Balance int
	Hours   map[string]int
}

// runAccount sends its transfers and timers to ag::acme::clearing::NAME. Vera's state is in her user's scope.
func runAccount(ctx context.Context, options client.Options, name string) error {
	var stateOptions []agent.StateOption
	if name == "vera" {
		stateOptions = append(stateOptions, agent.ForUser(name))
	}
	a := agent.New()
	state := agent.NewState[account](a, stateOptions...)
	clearing := client.Agent(workspace, "clearing", name).Address()

	agent.OnTx(state, "open", func(_ context.Context, tx *agent.Tx[account], _ struct{}) (bool, error) {
		for timer, delay := range delays {
			tx.SetTimer(timer, time.Now().Add(delay))
		}
		return true, nil
	})
	agent.OnTx(state, "deposit", func(_ context.Context, tx *agent.Tx[account], amount int) (int, error) {
		tx.State.Balance += amount
		return tx.State.Balance, nil
	})
	agent.OnTx(state, "transfer", func(_ context.Context, tx *agent.Tx[account], amount int) (int, error) {
		tx.State.Balance -= amount + 1
		tx.Send(clearing, "credit", amount)
		tx.Send(clearing, "fee", 1)
		return tx.State.Balance, nil
	})
	agent.OnTx(state, "summary", func(_ context.Context, tx *agent.Tx[account], _ struct{}) (summary, error) {
		tx.ReadOnly()
		s := summary{Balance: tx.State.Balance, Hours: map[string]int{}}
		for timer := range delays {
			if at, set := tx.TimerTime(timer); set {
				s.Hours[timer] = int(time.Until(at).Round(time.Hour).Hours())
			}
		}
		return s, nil
	})
	announce := func(_ context.Context, tx *agent.Tx[account]) error {
		tx.Send(clearing, tx.Timer, tx.State.Balance)
		return nil
	}
	state.OnTimer("interest", announce)
	state.OnDeadline("deadline", announce)
	state.OnTimer("statement", announce)

	options.Identity = client.Agent(workspace, "account", name)
	if !upgraded {
		options.DialOptions = []grpc.DialOption{grpc.WithChainStreamInterceptor(crashBeforeSendTo(clearing))}
	}
	return a.Run(ctx, options)
}

// crashBeforeSendTo ends the process after it has stored an outbox for an address, and before it sends any of that.
func crashBeforeSendTo(address string) grpc.StreamClientInterceptor {
	return func(ctx context.Context, desc *grpc.StreamDesc, conn *grpc.ClientConn, method string, open grpc.Streamer, options ...grpc.CallOption) (grpc.ClientStream, error) {
		stream, err := open(ctx, desc, conn, method, options...)
		return crashingStream{stream, address}, err
	}
}

type crashingStream struct {
	grpc.ClientStream
	address string
}

func (s crashingStream) SendMsg(m any) error {
	if frame, ok := m.(*aetherv1.UpstreamMessage); ok && frame.GetSend().GetTargetTopic() == s.address {
		os.Exit(0)
	}
	return s.ClientStream.SendMsg(m)
}

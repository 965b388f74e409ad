//go:build integration

package jobs

import (
	"context"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestOnlyThePoisonMessageIsDeadLettered(t *testing.T) {
	forConsumers(t, func(t *testing.T, d *deployment, id client.Identity, address string) {
		var log jobLog
		poisoned := make(chan struct{}, 1)
		options := client.Options{Identity: id, WaitForIdentity: timeout, Handler: log.handler("worker", func(ctx context.Context, m *client.Message) error {
			if string(m.Payload) != "poison" {
				return nil
			}
			poisoned <- struct{}{}
			<-ctx.Done()
			return ctx.Err()
		})}
		worker, producer, jobs := d.connect(options), d.producer(), jobNames("job", 20)
		producer.submit(t, address, slices.Insert(slices.Clone(jobs), 5, "poison")...)
		waits.Await(t, "the sender's notice of the dead letter", func() bool {
			select {
			case <-poisoned: // the supervisor
				worker.crash()
				worker = d.connect(options)
			default:
			}
			return len(noticesOf[client.DeadLettered](producer)) > 0
		})
		log.await(t, jobs...)
		log.wantFirstAttempts(t)
		dead := d.deadLetters()
		if len(dead) != 1 || string(dead[0].GetMessage().GetPayload()) != "poison" {
			t.Fatalf("dead letters: %v", dead)
		}
		if dead[0].GetReason() != "crashed" || dead[0].GetAttempts() != 3 || dead[0].GetFailedBy() == "" {
			t.Errorf("the dead letter: %v", dead[0])
		}
	})
}

// A launch has three attempts, and a poison message ends four processes.
func TestPoisonMessageOfALaunchedConsumerIsDeadLettered(t *testing.T) {
	onOwnDev(t, func(t *testing.T, d *deployment) {
		var log jobLog
		poisoned := make(chan struct{}, 1)
		options := client.Options{Identity: client.Agent(d.ws, "lazy", "1"), WaitForIdentity: timeout, Handler: log.handler("agent", func(ctx context.Context, m *client.Message) error {
			if string(m.Payload) != "poison" {
				return nil
			}
			poisoned <- struct{}{}
			<-ctx.Done()
			return ctx.Err()
		})}
		d.cli("impl", "register", "--impl", "lazy", "--workspace", d.ws, "--profile", d.ws)
		orchestrator, producer := d.connect(client.Options{Identity: client.Orchestrator("local", d.ws, d.ws)}), d.producer()
		producer.submit(t, "ag::"+d.ws+"::lazy::1", "poison", "job")
		for launch := range 5 {
			waits.Await(t, "a launch", func() bool { return len(noticesOf[client.Assigned](orchestrator)) > launch })
			options.TaskToken = noticesOf[client.Assigned](orchestrator)[launch].Assignment.Token
			if agent := d.connect(options); launch < 4 {
				await(t, "the poison message", poisoned)
				agent.crash()
			}
		}
		log.await(t, "job")
		waits.Await(t, "the dead letter", func() bool { return len(d.deadLetters()) == 1 })
	}, "AETHER_TASKS_GRACE_WINDOW=1s")
}

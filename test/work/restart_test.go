package work

import (
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestAgentBacklogSurvivesTheDeathOfAllGateways(t *testing.T) {
	onOwn(t, func(t *testing.T, d *deployment) {
		sender := d.connect(client.Options{Identity: d.agent("sender")})
		_, err := sender.Send(bounded(t), d.agent("reader").Address(), []byte("stored"))
		must(t, err)
		d.restart(syscall.SIGKILL)
		m, err := d.connect(client.Options{Identity: d.agent("reader")}).Receive(bounded(t))
		must(t, err)
		if string(m.Payload) != "stored" {
			t.Errorf("received %q", m.Payload)
		}
	})
}

func TestUserReceivesAfterAReset(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		sender, reader := d.connect(client.Options{Identity: d.agent("sender")}), d.connect(client.Options{Identity: d.user("ann")})
		reader.resetAndResume(t)
		_, err := sender.Send(bounded(t), reader.Address(), []byte("hello"))
		must(t, err)
		m, err := reader.Receive(bounded(t))
		must(t, err)
		if string(m.Payload) != "hello" || len(d.deadLetters()) > 0 {
			t.Errorf("received %q; dead letters:\n%s", m.Payload, d.cli("dead-letters", "list"))
		}
	})
}

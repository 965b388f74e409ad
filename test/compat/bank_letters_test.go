//go:build integration

package compat

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// Each of the bank's dead letters has a subject that says what became of it, and the same text as its payload.

const letterError = "the account № 7 is closed"

// letter is a row of `gateway dead-letters list`.
type letter struct {
	Position  uint64
	LastError string `json:"last_error"`
	Message   struct{ Subject string }
}

// letters returns the dead letters by their subject.
func (g *gateway) letters(t *testing.T) map[string]letter {
	t.Helper()
	var rows []letter
	check(t, json.Unmarshal([]byte(g.operate(t, "dead-letters list --output json")), &rows))
	bySubject := map[string]letter{}
	for _, row := range rows {
		bySubject[row.Message.Subject] = row
	}
	equal(t, "dead letters with distinct subjects", len(bySubject), len(rows))
	return bySubject
}

// letterReaders are an agent, a pool's worker, a service, which has no workspace, and an agent of another workspace.
type letterReaders struct{ agent, worker, service, neighbour *peer }

func (g *gateway) connectLetterReaders(t *testing.T) letterReaders {
	t.Helper()
	connect := func(o client.Options, c claims) *peer {
		o.Token = g.token(t, c)
		return try(g.connect(t, o)).or(t)
	}
	return letterReaders{
		agent:     g.agent(t, "sorter"),
		worker:    connect(client.Options{Identity: client.Task(workspace, "stamper"), Durable: true}, workerClaims("stamper")),
		service:   g.service(t, "courier", client.Service("courier", "1")),
		neighbour: connect(client.Options{Identity: client.Agent("globex", "sorter", "1")}, claims{"kind": "agent", "workspaces": []string{"globex"}, "impl": "sorter", "spec": "*"}),
	}
}

// leaveLetters leaves dead letters between others that an operator has purged, replayed or erased.
func (g *gateway) leaveLetters(t *testing.T, open openCalls) {
	t.Helper()
	g.operate(t, "rule add allow --principal sv::courier::* --address sv::courier::*")
	readers, sender := g.connectLetterReaders(t), g.agent(t, "sender")
	erin, oscar := try(g.user(t, caller)).or(t), try(g.user(t, "oscar")).or(t)
	reject := func(reader *peer, subject string) {
		try(reader.Receive(reader.ctx())).or(t).DeadLetter(letterError)
		testwait.Eventually(t, subject+" is a dead letter", func() bool {
			row, listed := g.letters(t)[subject]
			open.IDs["letter "+subject] = fmt.Sprint(row.Position)
			return listed
		})
	}
	sorter := readers.agent.Address()
	for _, l := range []struct {
		subject, to  string
		from, reader *peer
	}{
		{"purged.first", sorter, sender, readers.agent},
		{"purged.second", poolOf("stamper"), sender, readers.worker},
		{"kept.agent", sorter, sender, readers.agent},
		{"purged.alone", sorter, sender, readers.agent},
		{"kept.pool", poolOf("stamper"), sender, readers.worker},
		{"replayed.read", sorter, sender, readers.agent},
		{"kept.service", readers.service.Address(), readers.service, readers.service},
		{"replayed.unread", sorter, sender, readers.agent},
		{"kept.neighbour", readers.neighbour.Address(), readers.neighbour, readers.neighbour},
		{"erased", sorter, oscar, readers.agent},
		{"kept.user", sorter, erin, readers.agent},
		{"kept.again", sorter, sender, readers.agent},
	} {
		try(l.from.Send(l.from.ctx(), l.to, []byte(l.subject), client.WithSubject(l.subject), client.WithMetadata(map[string]string{"k": "ü"}))).or(t)
		reject(l.reader, l.subject)
	}

	g.operate(t, "dead-letters purge --to "+open.IDs["letter purged.second"])
	g.operate(t, "dead-letters purge "+open.IDs["letter purged.alone"])
	g.operate(t, "dead-letters replay "+open.IDs["letter replayed.read"])
	readers.agent.next(t)
	g.operate(t, "dead-letters replay "+open.IDs["letter kept.again"])
	reject(readers.agent, "kept.again")
	for _, p := range []*peer{readers.agent, readers.worker, readers.service, readers.neighbour, sender, erin, oscar} {
		check(t, p.Close(p.ctx()))
	}
	g.operate(t, "dead-letters replay "+open.IDs["letter replayed.unread"])
	g.operate(t, "users erase oscar --yes")
}

// replayLetters expects the kept letters at their positions, and that each arrives once.
func (g *gateway) replayLetters(t *testing.T, open openCalls) {
	t.Helper()
	letters := g.letters(t)
	equal(t, "the dead letters", slices.Sorted(maps.Keys(letters)),
		[]string{"kept.again", "kept.agent", "kept.neighbour", "kept.pool", "kept.service", "kept.user"})
	for subject, l := range letters {
		equal(t, "the letter "+subject, []string{fmt.Sprint(l.Position), l.LastError}, []string{open.IDs["letter "+subject], letterError})
	}
	for _, subject := range []string{"purged.first", "purged.second", "purged.alone", "replayed.read", "replayed.unread", "erased"} {
		// Whether or not the command fails, the backlogs below show that it has sent nothing.
		_, _ = g.tryOperate(t, "dead-letters replay "+open.IDs["letter "+subject])
	}

	readers := g.connectLetterReaders(t)
	sorter := readers.agent
	equal(t, "the backlog before the replay", sorter.backlog(t, sorter, sorter.Address()), []string{"replayed.unread"})
	g.operate(t, "dead-letters replay "+open.IDs["letter kept.user"])
	m := sorter.next(t)
	equal(t, "fields of a replayed letter", []string{m.Source, m.Subject, m.Metadata["k"], string(m.Payload)}, []string{"us::erin::main", "kept.user", "ü", "kept.user"})

	check(t, readers.worker.Close(readers.worker.ctx()))
	g.operate(t, "dead-letters replay --all")
	for p, want := range map[*peer][]string{
		sorter: {"kept.agent", "kept.again"}, readers.service: {"kept.service"}, readers.neighbour: {"kept.neighbour"},
	} {
		equal(t, "the replayed letters of "+p.Address(), p.backlog(t, p, p.Address()), want)
	}
	g.expectJobs(t, "stamper", "kept.pool")
	equal(t, "the dead letters after the replay", len(g.letters(t)), 0)
}

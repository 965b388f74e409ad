package main

import (
	"context"
	"errors"
	"fmt"
	"syscall"
)

// backlogMessages is the backlog of a returning agent.
const backlogMessages = 20

// returning is the workload of an agent that returns to its backlog among foreign
// messages, which other agents have consumed.
type returning struct{ foreign, consumers int }

// store disconnects the returners, and spreads the backlog of each evenly among the
// foreign messages.
func (w returning) store(t *team, returners []*member) error {
	sender, busy := newMember("sender"), membersNamed("busy", w.consumers)
	if err := t.join(append([]*member{sender}, busy...)...); err != nil {
		return err
	}
	for _, m := range returners {
		if err := t.join(m); err != nil {
			return err
		}
		if err := t.disconnect(m); err != nil {
			return err
		}
	}
	own := 0
	_, err := t.stream(sender, inFlight, func(i int) *member {
		switch others, each := i-own, own/len(returners); {
		case each < backlogMessages && others >= w.foreign*(each+1)/(backlogMessages+1):
			own++
			return returners[(own-1)%len(returners)]
		case others < w.foreign:
			return busy[others%w.consumers]
		}
		return nil
	})
	if err != nil {
		return err
	}
	return t.awaitAll(busy...)
}

// returnStage measures a [returning] workload. A system stores the traffic once, in its
// first round. Each round has an agent of its own.
type returnStage struct {
	site   *site
	versus versus
	rounds int
	stored map[string]*traffic // by system
}

// traffic is a deployment that holds the backlogs of all rounds.
type traffic struct {
	deployment *deployment
	team       *team
	returners  []*member
}

func (st *returnStage) run(ctx context.Context, system string, round int) (o outcome, err error) {
	if round == 0 {
		if err := st.store(ctx, system); err != nil {
			return o, fmt.Errorf("%s: %w", system, err)
		}
		// The kernel must not write this system's pages during the next system's turn.
		defer syscall.Sync()
	}
	tr := st.stored[system]
	t, m := tr.team, tr.returners[round]
	o.Took, err = tr.deployment.stopwatch(ctx, system, st.versus.name)(func() error {
		if err := t.connect(m); err != nil {
			return err
		}
		return t.await(m, backlogMessages)
	})
	o.Messages = m.handled.Load()
	if err != nil || round == st.rounds-1 {
		o.Faults, err = t.finish(err)
	}
	if err != nil {
		err = fmt.Errorf("%s: %w", system, err)
	}
	return o, err
}

func (st *returnStage) store(ctx context.Context, system string) error {
	d, err := st.site.deploy(ctx, system, keepAll)
	if err != nil {
		return err
	}
	tr := &traffic{d, newTeam(ctx, d.sdk, st.versus.payload), membersNamed("returner", st.rounds)}
	st.stored[system] = tr
	if err := st.versus.returning.store(tr.team, tr.returners); err != nil {
		_, err = tr.team.finish(err)
		return err
	}
	return nil
}

func (st *returnStage) close() error {
	var errs []error
	for _, tr := range st.stored {
		errs = append(errs, tr.deployment.close())
	}
	return errors.Join(errs...)
}

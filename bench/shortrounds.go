package main

import (
	"context"
	"errors"
	"fmt"
	"time"
)

const (
	// shortRounds is the least number of rounds of such a cell at full size.
	shortRounds = 20
	// someRounds is the least number that gives an interval, and fewRounds is for slower cells still.
	someRounds, fewRounds = 6, 3
	// roundsPerDeployment bounds the effect of one process's luck, such as its layout in memory.
	roundsPerDeployment = 10
)

// roundFunc measures one round on a prepared deployment.
type roundFunc func(context.Context) (outcome, error)

// prepareFunc starts a workload's clients on a new deployment.
type prepareFunc func(context.Context, *deployment) (roundFunc, error)

// inShortRounds completes a cell whose systems keep their deployments and clients between rounds of
// about a second. The systems of a round then run so close together that the machine's speed changes little.
func inShortRounds(c cell, prepare prepareFunc) cell {
	c.Isolated = true
	if !c.Shrunk && c.rounds == 0 {
		c.leastRounds, c.takes = shortRounds, time.Second
	}
	c.open = func(_ context.Context, s *site, _ cell, _ int) (stage, error) {
		return &shortStage{site: s, prepare: prepare, deployments: map[string]*deployment{}, rounds: map[string]roundFunc{}}, nil
	}
	return c
}

// shortStage has a prepared deployment for each system.
type shortStage struct {
	site        *site
	prepare     prepareFunc
	deployments map[string]*deployment
	rounds      map[string]roundFunc
}

func (st *shortStage) run(ctx context.Context, system string, round int) (o outcome, err error) {
	if round%roundsPerDeployment == 0 {
		err = st.redeploy(ctx, system)
	}
	if err == nil {
		o, err = st.rounds[system](ctx)
	}
	if err != nil {
		return o, fmt.Errorf("%s: %w", system, err)
	}
	return o, nil
}

func (st *shortStage) redeploy(ctx context.Context, system string) error {
	if old := st.deployments[system]; old != nil {
		delete(st.deployments, system)
		if err := old.close(); err != nil {
			return err
		}
	}
	d, err := st.site.deploy(ctx, system)
	if err != nil {
		return err
	}
	st.deployments[system] = d
	st.rounds[system], err = st.prepare(ctx, d)
	return err
}

func (st *shortStage) close() error {
	var errs []error
	for _, d := range st.deployments {
		errs = append(errs, d.close())
	}
	return errors.Join(errs...)
}

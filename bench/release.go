package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"slices"
	"syscall"
)

const (
	// nameRelease is the previous release: its gateway and its SDKs. It is also the role of the
	// process that measures it.
	nameRelease    = "release"
	releaseVersion = "1.0.0"
	releaseCommit  = "5731106532cdece19d622b4e8e5074de56703eca"
)

// release measures the previous release. One program cannot link two versions of the Go SDK, so a
// second build of this program does that, with servers of its own. It runs one round for each request.
type release struct {
	tree, tempDir string
	cmd           *exec.Cmd // nil until the first round, and after a failure
	requests      io.WriteCloser
	outcomes      *json.Decoder
}

// roundRequest asks for one round of a cell.
type roundRequest struct {
	Cell, System  string
	Round, Rounds int
}

func buildRelease(ctx context.Context, tempDir string) (*release, error) {
	tree, err := buildCommit(ctx, releaseCommit, "workloads")
	if err != nil {
		return nil, err
	}
	return &release{tree: tree, tempDir: tempDir}, nil
}

// start passes on this program's flags, so that both processes plan the same workloads.
func (r *release) start() (err error) {
	own := []string{"-role", nameRelease, "-gateway", filepath.Join(r.tree, "bin", "gateway"), "-cpuprofile-gateway="}
	cmd := exec.Command(filepath.Join(r.tree, "bin", "bench"), slices.Concat(os.Args[1:], own)...)
	cmd.Dir, cmd.Stderr = r.tree, os.Stderr
	cmd.Env = append(cmd.Environ(), "TMPDIR="+r.tempDir)
	r.requests, err = cmd.StdinPipe()
	if err != nil {
		return err
	}
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	r.cmd, r.outcomes = cmd, json.NewDecoder(stdout)
	return nil
}

// run measures one round. A failure ends the process, and the next cell starts a new one.
func (r *release) run(ctx context.Context, request roundRequest) (o outcome, err error) {
	if r.cmd == nil {
		if err := r.start(); err != nil {
			return o, err
		}
	}
	process := r.cmd.Process
	stop := context.AfterFunc(ctx, func() { _ = process.Signal(syscall.SIGTERM) })
	defer stop()
	err = json.NewEncoder(r.requests).Encode(request)
	if err == nil {
		err = r.outcomes.Decode(&o)
	}
	if err != nil {
		return o, fmt.Errorf("release %s failed, and has logged the reason: %w", releaseVersion, errors.Join(err, r.close()))
	}
	return o, nil
}

// close waits until the process has ended its servers. A nil release has none.
func (r *release) close() error {
	if r == nil || r.cmd == nil {
		return nil
	}
	cmd := r.cmd
	r.cmd = nil
	r.requests.Close()
	return cmd.Wait()
}

// serveRounds is the main function of the release's process. It returns at the end of its input.
func serveRounds(ctx context.Context, o options) (err error) {
	s, err := openSite(ctx, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	requests, outcomes := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	cells := plan(o)
	var current stage
	for requests.More() {
		var request roundRequest
		if err := requests.Decode(&request); err != nil {
			return err
		}
		c := cells[slices.IndexFunc(cells, func(c cell) bool { return c.Name == request.Cell })]
		c.Systems = []string{request.System}
		measured, err := s.serveRound(ctx, c, request, &current)
		if err != nil {
			return fmt.Errorf("release %s: %s: %w", releaseVersion, c.Title, err)
		}
		if err := outcomes.Encode(measured); err != nil {
			return err
		}
	}
	return nil
}

// serveRound opens the current stage in a cell's first round, and closes it in the last.
func (s *site) serveRound(ctx context.Context, c cell, request roundRequest, current *stage) (o outcome, err error) {
	if c.Isolated {
		err = s.stopServers()
	} else {
		defer debug.SetGCPercent(debug.SetGCPercent(clientGC))
		err = s.prepare(ctx, c)
	}
	if err == nil && request.Round == 0 {
		*current, err = s.openStage(ctx, c, request.Rounds)
	}
	if err != nil {
		return o, err
	}
	o, err = (*current).run(ctx, request.System, request.Round)
	if err != nil || request.Round == request.Rounds-1 {
		err = errors.Join(err, (*current).close())
	}
	return o, err
}

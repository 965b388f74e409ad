package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime/pprof"
)

// profiling runs a system's turn, under a profile if one is wanted.
func (s *site) profiling(ctx context.Context, system string, c cell, turn func() (outcome, error)) (outcome, error) {
	if c.Isolated {
		return turn()
	}
	switch c.Name {
	case cellReconnect, cellFanout: // these measure their own, without the setup
		return turn()
	case cellMute, cellChurn: // restart the gateway
		return turn()
	}
	end, err := s.beginProfile(ctx, system, c.Name)
	if err != nil {
		return outcome{}, err
	}
	o, err := turn()
	return o, errors.Join(err, end())
}

// beginProfile begins a CPU profile of the gateway of a system and of its clients in a cell, if one
// is wanted, and returns a function that ends it and writes its files.
func (s *site) beginProfile(ctx context.Context, system, cell string) (end func() error, err error) {
	if s.options.profile == "" || s.gateways[system] == nil {
		return func() error { return nil }, nil
	}
	stop, err := sampleCPU(ctx, s.opsOf(system))
	if err != nil {
		return nil, fmt.Errorf("profile %s: %w", system, err)
	}
	var clients bytes.Buffer
	if err := pprof.StartCPUProfile(&clients); err != nil {
		_, stopErr := stop()
		return nil, errors.Join(err, stopErr)
	}
	return func() error {
		cpu, err := stop()
		pprof.StopCPUProfile()
		if err != nil {
			return fmt.Errorf("profile %s: %w", system, err)
		}
		heap, ok := s.get(ctx, system, "/debug/heap")
		if !ok {
			return fmt.Errorf("%s does not serve a heap profile", system)
		}
		file := s.profileFile(system, cell)
		return errors.Join(os.WriteFile(file+".cpu", cpu, 0o644), os.WriteFile(file+".heap", heap, 0o644), os.WriteFile(file+".clients", clients.Bytes(), 0o644))
	}, nil
}

// profileFile is where the profiles of a cell go, but for the ending.
func (s *site) profileFile(system, cell string) string {
	return filepath.Join(s.options.profile, system+"-"+cell)
}

// sampleCPU returns when the gateway with this operators' port has begun a CPU
// profile. stop ends it, by closing the sending half of the connection, which
// an http.Client cannot do.
func sampleCPU(ctx context.Context, addr string) (stop func() ([]byte, error), err error) {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
	if err != nil {
		return nil, err
	}
	if _, err := io.WriteString(conn, "GET /debug/cpu?seconds=300 HTTP/1.1\r\nHost: "+addr+"\r\n\r\n"); err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	response, err := http.ReadResponse(bufio.NewReader(conn), nil) //nolint:bodyclose // stop closes it
	if err == nil && response.StatusCode != http.StatusOK {
		err = errors.New(response.Status)
	}
	if err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	return func() ([]byte, error) {
		defer conn.Close()
		defer response.Body.Close()
		if err := conn.(*net.TCPConn).CloseWrite(); err != nil {
			return nil, err
		}
		return io.ReadAll(response.Body)
	}, nil
}

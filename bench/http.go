package main

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// The systems of the HTTP cell. The first three have two processes between the caller and the server.
const (
	nameReverseProxy = "reverse-proxy" // httputil.ReverseProxy, twice
	nameHTTPJoin     = "http-join"     // a gateway and `gateway join --http`
	nameHTTPTwo      = "http-two"      // two gateways; the server uses the SDK's HTTPHandler
	nameHTTPTwoJoin  = "http-two-join" // two gateways and `gateway join --http`
)

const (
	smallResponse = 1 << 10
	largeResponse = 20_000_000
	// httpFor is the duration of each of the two measurements of a round.
	httpFor    = 400 * time.Millisecond
	httpWarmup = 100 * time.Millisecond
)

// httpCell measures the HTTP proxy against a chain of two reverse proxies.
func httpCell() cell {
	return cell{
		Name: cellHTTP, Title: "HTTP calls, one at a time", Systems: []string{nameReverseProxy, nameHTTPJoin, nameHTTPTwo, nameHTTPTwoJoin},
		setup: secondStart + time.Second, takes: 2 * (httpWarmup + httpFor),
		open: func(ctx context.Context, s *site, _ cell, _ int) (stage, error) {
			h := &httpStage{site: s}
			if err := h.open(ctx); err != nil {
				return nil, errors.Join(err, h.close())
			}
			return h, nil
		},
	}
}

// httpStage holds the processes of all systems of the cell.
type httpStage struct {
	site       *site
	children   []*child
	caller     *client.Client
	proxy      string // the URL of the first reverse proxy
	transports map[string]http.RoundTripper
}

func httpTarget(system string) client.Identity {
	return client.Agent(workspace, implementation, system)
}

func (h *httpStage) open(ctx context.Context) error {
	s := h.site
	var err error
	start := func(ready readiness, name string, environ []string, command ...string) (addr string) {
		if err != nil {
			return ""
		}
		var c *child
		if c, err = s.childUntil(ctx, ready, name, environ, command[0], command[1:]...); err != nil {
			return ""
		}
		h.children = append(h.children, c)
		return c.addr
	}
	how := s.commands[nameRabbitMQ]
	first := s.gateways[nameRabbitMQ].addr
	second := start(awaitReady, "second", append(slices.Clone(how.environ), instance("b")), how.command...)
	token := "AETHER_TOKEN=" + s.token
	origin := start(awaitReady, roleOrigin, []string{token, "AETHER_ADDR=" + second}, s.self, "-role", roleOrigin)
	next := origin
	for _, name := range []string{"inner-proxy", "outer-proxy"} {
		next = start(awaitReady, name, []string{upstreamVariable + "=" + next}, s.self, "-role", roleProxy)
	}
	for system, addr := range map[string]string{nameHTTPJoin: first, nameHTTPTwoJoin: second} {
		start(awaitJoined, system, []string{token}, s.binary, "join", "--addr", addr, "--as", httpTarget(system).String(), "--http", "http://"+origin)
	}
	if err != nil {
		return err
	}
	h.caller, err = client.Connect(ctx, client.Options{Addr: first, Token: s.token, Identity: httpTarget("http-caller")})
	if err != nil {
		return err
	}
	h.proxy, h.transports = "http://"+next, map[string]http.RoundTripper{nameReverseProxy: new(http.Transport)}
	for _, system := range []string{nameHTTPJoin, nameHTTPTwo, nameHTTPTwoJoin} {
		h.transports[system] = h.caller.HTTPTransport(httpTarget(system).String())
	}
	return nil
}

func awaitJoined(ctx context.Context, c *child) error {
	line, err := c.nextLine(ctx, childStart)
	if err == nil && !strings.HasPrefix(line, "joined as ") {
		err = fmt.Errorf("it printed %q instead of its ready line", line)
	}
	return err
}

func (h *httpStage) close() (err error) {
	if h.caller != nil {
		ctx, cancel := context.WithTimeout(context.Background(), drainTimeout)
		defer cancel()
		err = h.caller.Close(ctx)
	}
	for _, c := range slices.Backward(h.children) {
		h.site.end(c)
	}
	return err
}

func (h *httpStage) run(ctx context.Context, system string, _ int) (o outcome, err error) {
	o.RoundTrips, err = h.repeat(ctx, system, smallResponse)
	if err != nil {
		return o, err
	}
	downloads, err := h.repeat(ctx, system, largeResponse)
	var took time.Duration
	for _, d := range downloads {
		took += d
	}
	o.Streamed = ratio(float64(len(downloads))*largeResponse, took.Seconds())
	return o, err
}

// repeat gets responses of a size, one after the other, and returns their times after the warm-up.
// It compares the checksum of each body.
func (h *httpStage) repeat(ctx context.Context, system string, size int) (times []time.Duration, err error) {
	ctx, cancel := context.WithTimeout(ctx, httpFor+drainTimeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, h.proxy+"/"+strconv.Itoa(size), nil)
	if err != nil {
		return nil, err
	}
	sum := crc32.New(crc32.MakeTable(crc32.Castagnoli))
	if err := writeBody(sum, size); err != nil {
		return nil, err
	}
	want, buf := sum.Sum32(), make([]byte, 64<<10)
	for began := time.Now(); time.Since(began) < httpWarmup+httpFor || len(times) == 0; {
		sum.Reset()
		at := time.Now()
		response, err := h.transports[system].RoundTrip(req)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", system, err)
		}
		n, err := io.CopyBuffer(sum, response.Body, buf)
		if err := errors.Join(err, response.Body.Close()); err != nil {
			return nil, fmt.Errorf("%s: %w", system, err)
		}
		if sum.Sum32() != want {
			return nil, fmt.Errorf("%s: the body differs; it has %d of %d bytes", system, n, size)
		}
		if at.Sub(began) >= httpWarmup {
			times = append(times, time.Since(at))
		}
	}
	return times, nil
}

// proxied are the figures of the cell. The targets apply where the baseline has as many processes.
func (r *report) proxied() []row {
	p50 := func(o *outcome) float64 { return float64(percentile(o.RoundTrips, 0.5)) / 1e3 }
	rate := func(o *outcome) float64 { return o.Streamed / 1e6 }
	var rows []row
	for _, x := range []struct {
		system, path  string
		latency, rate goal
	}{
		{nameHTTPJoin, "gateway and connector", atMost(2), atLeast(0.5)},
		{nameHTTPTwo, "two gateways", atMost(2), atLeast(0.5)},
		{system: nameHTTPTwoJoin, path: "two gateways and connector"},
	} {
		figure := func(measure, unit string, of func(*outcome) float64, target goal) row {
			row := compare(x.path+", "+measure, unit, r.rounds(cellHTTP, x.system, of), "two reverse proxies", r.rounds(cellHTTP, nameReverseProxy, of))
			row.Target = target
			return row
		}
		rows = append(rows, figure("1 KiB response, p50", "µs", p50, x.latency), figure("20 MB download", "MB/s", rate, x.rate))
	}
	return rows
}

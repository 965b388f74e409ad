package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"time"
)

// profile is a gateway's CPU profile from one more run of a cell.
type profile struct {
	Cell, System string
	Rows         []string // the figures that it explains
	Total        time.Duration
	Messages     uint64
	Groups       []share
	Top          []share
	// Clients is the profile of the benchmark's own process.
	Clients *profile
	// Heap is pprof's list of the gateway's live memory, if a missed figure is one of memory.
	Heap   []byte
	memory bool
}

// share is a part of the CPU time.
type share struct {
	Name string
	Time time.Duration
}

// profileUntil is the age of a run from which it starts no further profile.
const profileUntil = 30 * time.Minute

// explain measures the cells of missed figures once more, under a profile. The site must
// have no servers: the keys and the long log of other cells would dominate a profile.
func (s *site) explain(ctx context.Context, r *report, save func() error) error {
	if s.options.report == "" || s.options.profile != "" || r.earlier != nil {
		return nil
	}
	s.options.profile = s.dir
	for _, p := range wantedProfiles(r.rows()) {
		if time.Since(r.Facts.Time) > profileUntil {
			break
		}
		if err := save(); err != nil {
			return err
		}
		fmt.Fprintf(os.Stderr, "profiling cell %s, %s\n", p.Cell, p.System)
		if err := s.profiled(ctx, r, &p); ctx.Err() != nil {
			return context.Cause(ctx)
		} else if err != nil {
			p.Rows = append(p.Rows, "not measured: "+strings.ReplaceAll(err.Error(), "\n", " "))
		}
		r.Profiles = append(r.Profiles, p)
	}
	return nil
}

// wantedProfiles are the cells of missed figures, each with a system.
func wantedProfiles(rows []row) []profile {
	var wanted []profile
	for _, w := range rows {
		if w.verdict() != missed || w.Cell == "" {
			continue
		}
		i := slices.IndexFunc(wanted, func(p profile) bool { return p.Cell == w.Cell && p.System == w.System })
		if i < 0 {
			i = len(wanted)
			wanted = append(wanted, profile{Cell: w.Cell, System: w.System})
		}
		wanted[i].Rows = append(wanted[i].Rows, w.name())
		wanted[i].memory = wanted[i].memory || strings.HasSuffix(w.Unit, "iB")
	}
	return wanted
}

// profiled runs a cell once, and reads the profile.
func (s *site) profiled(ctx context.Context, r *report, p *profile) error {
	i := slices.IndexFunc(r.Results, func(result result) bool { return result.Cell.Name == p.Cell })
	if i < 0 {
		return errors.New("it was not measured")
	}
	c := r.Results[i].Cell
	if c.Name == cellStrangers { // fewer foreign messages suffice for a profile
		o := s.options
		o.foreign = min(o.foreign, usualSizes.foreign)
		c = strangersCell(o, c.Load)
	}
	c.Systems, c.leastRounds = []string{p.System}, 0
	again, err := s.attempt(ctx, c, 1, io.Discard)
	if err != nil {
		return err
	}
	p.Messages = again.Rounds[p.System][0].Messages
	file := s.profileFile(p.System, p.Cell)
	gateway, gatewayErr := pprofTop(ctx, file+".cpu", "-unit=us")
	p.read(gateway)
	clients, clientsErr := pprofTop(ctx, file+".clients", "-unit=us")
	p.Clients = new(profile)
	p.Clients.read(clients)
	var heapErr error
	if p.memory {
		p.Heap, heapErr = pprofTop(ctx, file+".heap", "-sample_index=inuse_space", "-nodecount=8")
	}
	return errors.Join(gatewayErr, clientsErr, heapErr)
}

// pprofTop returns the functions of a profile, the most expensive first.
func pprofTop(ctx context.Context, file string, flags ...string) ([]byte, error) {
	args := slices.Concat([]string{"tool", "pprof", "-top", "-nodecount=2000", "-nodefraction=0"}, flags, []string{file})
	return exec.CommandContext(ctx, "go", args...).Output()
}

// read parses the output of `go tool pprof -top`: the flat time of each function.
func (p *profile) read(out []byte) {
	groups := map[string]time.Duration{}
	scanner := bufio.NewScanner(bytes.NewReader(out))
	for scanner.Scan() {
		words := strings.Fields(scanner.Text())
		if len(words) < 6 || !strings.HasSuffix(words[1], "%") {
			continue
		}
		us, err := strconv.ParseFloat(strings.TrimSuffix(words[0], "us"), 64)
		if err != nil || us == 0 {
			continue
		}
		d := time.Duration(us * 1e3)
		name := strings.Join(words[5:], " ")
		p.Total += d
		groups[groupOf(name)] += d
		p.Top = append(p.Top, share{name, d})
	}
	for name, d := range groups {
		p.Groups = append(p.Groups, share{name, d})
	}
	for _, list := range [][]share{p.Groups, p.Top} {
		slices.SortFunc(list, func(a, b share) int { return int(b.Time - a.Time) })
	}
	const top = 8
	p.Top = p.Top[:min(len(p.Top), top)]
}

// runtimeGroups classify the Go runtime's functions by name. The first match counts.
var runtimeGroups = []struct {
	group string
	words []string
}{
	{"allocating", []string{"malloc", "nextFree", "newobject", "makeslice", "growslice", "mcache", "mcentral", "mheap", "memclr", "alloc"}},
	{"collecting garbage", []string{"runtime.gc", "(*gc", "scan", "mark", "sweep", "greyobject", "wbBuf", "bulkBarrier", "findObject", "spanOf", "heapBits", "typePointers"}},
	{"scheduling goroutines", []string{"schedule", "findRunnable", "futex", "park", "ready", "wake", "sleep", "runq", "steal", "lock", "note", "mcall", "gogo", "chan", "select", "sema", "netpoll", "epoll", "stopm", "startm", "usleep", "yield", "timer", "nanotime", "execute", "casgstatus", "ready", "sudog", "pidle", "goexit"}},
}

// groupOf returns the component of a function.
func groupOf(name string) string {
	has := func(words ...string) bool {
		return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(name, w) })
	}
	const own = module + "/internal/"
	switch {
	case strings.HasPrefix(name, own):
		pkg := strings.TrimPrefix(name, own)
		if i := strings.IndexAny(pkg, ".("); i > 0 {
			pkg = pkg[:i]
		}
		return "gateway: " + pkg
	case strings.HasPrefix(name, module+"/client."):
		return "Go SDK"
	case has("modernc.org/"):
		return "SQLite"
	case has("google.golang.org/grpc", "golang.org/x/net/http2"):
		return "gRPC and HTTP/2"
	case has("google.golang.org/protobuf", module+"/gen/"):
		return "protobuf"
	case has("rabbitmq-stream-go-client"):
		return "stream client"
	case has("runtime/syscall", "syscall.", "internal/poll."):
		return "system calls"
	case has("runtimeNow", "nanotime", "time.now", "time.Now", "vdso"):
		return "reading the clock"
	case has("crc32"):
		return "entry checksums"
	case has("memmove", "memequal", "aeshash", "internal/runtime/maps", "runtime.map", "cmpbody", "strhash"):
		return "copying, comparing, maps"
	case strings.HasPrefix(name, "runtime") || strings.HasPrefix(name, "internal/runtime") || strings.HasPrefix(name, "sync"):
		for _, g := range runtimeGroups {
			if has(g.words...) {
				return g.group
			}
		}
		if strings.HasPrefix(name, "sync") {
			return "scheduling goroutines"
		}
		return "the rest of the runtime"
	}
	return "other libraries"
}

// explained writes the profiles.
func (r *report) explained(b *strings.Builder) {
	if len(r.Profiles) == 0 {
		return
	}
	b.WriteString("\n## Profiles of the missed targets\n\nEach cell with a missed target ran once more under a profiler, while the run's time allowed. The tables group the CPU time of functions by component. They do not show waits.\n")
	for _, p := range r.Profiles {
		fmt.Fprintf(b, "\n### `%s`, %s\n\nMissed: %s.\n\n", p.Cell, p.System, strings.Join(p.Rows, "; "))
		if p.Messages > 0 {
			fmt.Fprintf(b, "The run measured %d messages.\n\n", p.Messages)
		}
		p.write(b, "Gateway")
		if p.Clients != nil {
			b.WriteString("\n")
			p.Clients.write(b, "Clients")
		}
		if _, list, ok := strings.Cut(string(p.Heap), "Showing nodes"); ok {
			fmt.Fprintf(b, "\nThe gateway's live heap:\n\n```text\nShowing nodes%s```\n", list)
		}
	}
}

// write writes the shares of the CPU time of one process.
func (p *profile) write(b *strings.Builder, process string) {
	if p.Total == 0 {
		fmt.Fprintf(b, "%s: no samples. The profiler takes one for each 10 ms of CPU time.\n", process)
		return
	}
	fmt.Fprintf(b, "%s: %.2f s of CPU time.\n\n| part | share |\n| --- | ---: |\n", process, p.Total.Seconds())
	for _, g := range p.Groups {
		if share := 100 * ratio(float64(g.Time), float64(p.Total)); share >= 1 {
			fmt.Fprintf(b, "| %s | %.0f %% |\n", g.Name, share)
		}
	}
	var top []string
	for _, f := range p.Top {
		top = append(top, fmt.Sprintf("`%s` %.1f %%", shortFunction(f.Name), 100*ratio(float64(f.Time), float64(p.Total))))
	}
	fmt.Fprintf(b, "\n%s.\n", strings.Join(top, ", "))
}

// shortFunction removes the import path from a function's name.
func shortFunction(name string) string {
	if i := strings.LastIndexByte(name, '/'); i >= 0 && !strings.Contains(name[i:], "[") {
		return name[i+1:]
	}
	return name
}

package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"time"
)

// profile tells what the CPU time of a gateway went into while a cell was
// measured once more.
type profile struct {
	Cell, System string
	Rows         []string // figures that it is to explain
	Total        time.Duration
	Messages     uint64
	Groups       []share
	Top          []share
}

// share is a part of the CPU time.
type share struct {
	Name string
	Time time.Duration
}

// explain measures the cells of missed figures once more, under a profile.
// It does so on servers of its own: the keys and the long log that other cells
// have left would be most of what a profile shows.
func explain(ctx context.Context, o options, r *report) (err error) {
	if o.report == "" || o.profile != "" {
		return nil
	}
	wanted := wantedProfiles(r.rows())
	if len(wanted) == 0 {
		return nil
	}
	s, err := openSite(ctx, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	s.options.profile = s.dir
	for i := range wanted {
		p := &wanted[i]
		if err := s.prepare(ctx, r.cell(p.Cell)); err != nil {
			return err
		}
		if err := s.profiled(ctx, r, p); err != nil {
			// A report without its last page is better than none.
			p.Rows = append(p.Rows, "not measured: "+strings.ReplaceAll(err.Error(), "\n", " "))
		}
	}
	r.Profiles = wanted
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
	if c.Name == cellStrangers { // what they pass over need not be so much
		o := s.options
		o.foreign = min(o.foreign, usualSizes.foreign)
		c = strangersCell(o, c.Load)
	}
	c.Systems, c.leastRounds = []string{p.System}, 0
	again, err := s.measure(ctx, c, 1, io.Discard)
	if err != nil {
		return err
	}
	p.Messages = again.Rounds[p.System][0].Messages
	out, err := exec.CommandContext(ctx, "go", "tool", "pprof", "-top", "-nodecount=2000", "-nodefraction=0", "-unit=us", s.profileFile(p.System, p.Cell)+".cpu").Output()
	if err != nil {
		return err
	}
	p.read(out)
	return nil
}

// read takes what `go tool pprof -top` prints: the time in each function itself.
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

// runtimeGroups are parts of the Go runtime, by what its functions' names hold.
// The first that fits counts.
var runtimeGroups = []struct {
	group string
	words []string
}{
	{"allocating", []string{"malloc", "nextFree", "newobject", "makeslice", "growslice", "mcache", "mcentral", "mheap", "memclr", "alloc"}},
	{"collecting garbage", []string{"runtime.gc", "(*gc", "scan", "mark", "sweep", "greyobject", "wbBuf", "bulkBarrier", "findObject", "spanOf", "heapBits", "typePointers"}},
	{"scheduling goroutines", []string{"schedule", "findRunnable", "futex", "park", "ready", "wake", "sleep", "runq", "steal", "lock", "note", "mcall", "gogo", "chan", "select", "sema", "netpoll", "epoll", "stopm", "startm", "usleep", "yield", "timer", "nanotime", "execute", "casgstatus", "ready", "sudog", "pidle", "goexit"}},
}

// groupOf tells which part a function belongs to.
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
	case has("google.golang.org/grpc", "golang.org/x/net/http2"):
		return "gRPC and HTTP/2"
	case has("google.golang.org/protobuf", module+"/gen/"):
		return "protobuf"
	case has("rabbitmq-stream-go-client"):
		return "stream client"
	case has("runtime/syscall", "syscall.", "internal/poll."):
		return "system calls: the network"
	case has("runtimeNow", "nanotime", "time.now", "time.Now", "vdso"):
		return "reading the clock"
	case has("crc32"):
		return "check sums of entries"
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
	b.WriteString("\n## What the rest is made of\n\nThe cells of missed targets, once more, with a gateway whose CPU time is profiled: the time in functions themselves, by the part they belong to.\n")
	for _, p := range r.Profiles {
		fmt.Fprintf(b, "\n### `%s`, %s\n\nMissed: %s.\n\n", p.Cell, p.System, strings.Join(p.Rows, "; "))
		if p.Total == 0 {
			continue
		}
		fmt.Fprintf(b, "%.2f s of CPU time", p.Total.Seconds())
		if p.Messages > 0 {
			fmt.Fprintf(b, " in the whole of a run of which %d messages were measured", p.Messages)
		}
		b.WriteString(".\n\n| part | share |\n| --- | ---: |\n")
		for _, g := range p.Groups {
			if share := 100 * ratio(float64(g.Time), float64(p.Total)); share >= 1 {
				fmt.Fprintf(b, "| %s | %.0f %% |\n", g.Name, share)
			}
		}
		b.WriteString("\n")
		for i, f := range p.Top {
			if i > 0 {
				b.WriteString(", ")
			}
			fmt.Fprintf(b, "`%s` %.1f %%", shortFunction(f.Name), 100*ratio(float64(f.Time), float64(p.Total)))
		}
		b.WriteString(".\n")
	}
}

// shortFunction leaves out where a package comes from.
func shortFunction(name string) string {
	if i := strings.LastIndexByte(name, '/'); i >= 0 && !strings.Contains(name[i:], "[") {
		return name[i+1:]
	}
	return name
}

package main

import (
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"runtime/debug"
	"strings"
	"time"
)

// facts describe the machine and the software of a run.
type facts struct {
	Time       time.Time
	Took       time.Duration
	Commit     string
	Command    string
	OS, Arch   string
	CPUs       int
	CPU        string
	Go         string
	Kernel     string
	Versions   map[string]string
	LoadBefore string
	LoadAfter  string
}

func gather(args []string) facts {
	f := facts{
		Time: time.Now(), Command: "go run -C bench .", OS: runtime.GOOS, Arch: runtime.GOARCH, CPUs: runtime.NumCPU(),
		CPU: cpuModel(), Go: runtime.Version(), Kernel: firstWord("/proc/sys/kernel/osrelease"), Versions: map[string]string{},
		LoadBefore: loadAverage(), Commit: commit(),
	}
	if len(args) > 0 {
		f.Command += " " + strings.Join(args, " ")
	}
	for _, v := range []string{"GOGC", "GOMEMLIMIT", "GOMAXPROCS"} {
		if set := os.Getenv(v); set != "" {
			f.Command = v + "=" + set + " " + f.Command
		}
	}
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, dep := range info.Deps {
			for _, name := range []string{"google.golang.org/grpc", "google.golang.org/protobuf", "github.com/rabbitmq/rabbitmq-stream-go-client", "github.com/nats-io/nats.go"} {
				if dep.Path == name {
					f.Versions[name[strings.LastIndexByte(name, '/')+1:]] = dep.Version
				}
			}
		}
	}
	return f
}

func (f *facts) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s, %d cores (%s), %s/%s, Linux %s, %s", f.Time.UTC().Format("2006-01-02 15:04 UTC"), f.CPUs, f.CPU, f.OS, f.Arch, f.Kernel, f.Go)
	for _, name := range []string{"grpc", "protobuf", "rabbitmq-stream-go-client", "nats.go", "nats-server", "RabbitMQ", "PostgreSQL"} {
		if v := f.Versions[name]; v != "" {
			fmt.Fprintf(&b, ", %s %s", name, v)
		}
	}
	fmt.Fprintf(&b, "\ncommit %s; the run took %s", f.Commit, f.Took.Round(time.Second))
	fmt.Fprintf(&b, "\nload of the machine before: %s; after: %s\ncommand: %s\n", f.LoadBefore, f.LoadAfter, f.Command)
	return b.String()
}

// commit names the commit of the working tree.
func commit() string {
	name, err := goOutput(exec.Command("git", "rev-parse", "--short", "HEAD"))
	if err != nil {
		return "unknown"
	}
	// An earlier run may have changed the report.
	if exec.Command("git", "diff", "--quiet", "HEAD", "--", ":/", ":(top,exclude)bench/report.md").Run() != nil {
		name += " with uncommitted changes"
	}
	return name
}

func cpuModel() string {
	b, err := os.ReadFile("/proc/cpuinfo")
	if err != nil {
		return "unknown"
	}
	for line := range strings.Lines(string(b)) {
		if name, value, ok := strings.Cut(line, ":"); ok && strings.TrimSpace(name) == "model name" {
			return strings.TrimSpace(value)
		}
	}
	return "unknown"
}

func firstWord(path string) string {
	b, err := os.ReadFile(path)
	if err != nil {
		return "unknown"
	}
	word, _, _ := strings.Cut(strings.TrimSpace(string(b)), " ")
	return word
}

// loadAverage returns the machine's load average of the last minute.
func loadAverage() string { return firstWord("/proc/loadavg") }

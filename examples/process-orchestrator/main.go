// Command process-orchestrator launches agents on demand, as local processes. Its own command line
// maps implementations to commands, so a sender cannot choose what runs here.
//
//	bin/gateway impl register --impl lazy --profile process
//	AETHER_TOKEN=$(bin/gateway token create --kind orchestrator --impl local --spec 1) \
//	  go run ./examples/process-orchestrator -worker lazy='go run ./examples/lazy'
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// workers are the commands, by implementation.
type workers map[string][]string

func (w workers) String() string { return "" }

func (w workers) Set(text string) error {
	name, command, ok := strings.Cut(text, "=")
	if words := strings.Fields(command); ok && name != "" && len(words) > 0 {
		w[name] = words
		return nil
	}
	return errors.New("write NAME=COMMAND")
}

// stopping is how long a process may take to exit after it is asked to.
const stopping = 5 * time.Second

type orchestrator struct {
	addr    string
	workers workers
	places  chan struct{} // a semaphore for the running processes
	running sync.WaitGroup
	ctx     context.Context
	client  *client.Client
	known   chan struct{} // closed when client is set

	mu     sync.Mutex
	latest map[string]*client.Assignment // by task: the latest attempt that is running
}

func main() {
	o := &orchestrator{workers: workers{}, known: make(chan struct{}), latest: map[string]*client.Assignment{}}
	profile := flag.String("profile", "process", "the profile to announce")
	most := flag.Int("max", 16, "how many processes may run at once")
	spec := flag.String("spec", "1", "this orchestrator's specifier, as in its credential; each running instance needs its own")
	flag.StringVar(&o.addr, "addr", cmp.Or(os.Getenv("AETHER_ADDR"), "127.0.0.1:50051"), "the gateway")
	flag.Var(o.workers, "worker", "NAME=COMMAND: the command that launches an implementation; repeatable")
	flag.Parse()
	if len(o.workers) == 0 || *most < 1 {
		flag.Usage()
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	o.ctx, o.places = ctx, make(chan struct{}, *most)
	c, err := client.Connect(ctx, client.Options{
		Addr: o.addr, Token: os.Getenv("AETHER_TOKEN"), Identity: client.Orchestrator("local", *spec, *profile),
		OnNotice: func(n client.Notice) {
			if a, ok := n.(client.Assigned); ok {
				<-o.known
				o.start(a.Assignment)
			}
		},
	})
	if err != nil {
		log.Fatal(err)
	}
	o.client = c
	close(o.known)
	log.Printf("connected; waiting for launches with profile %s", *profile)
	select {
	case <-ctx.Done():
	case <-c.Done():
		log.Print(c.Err())
		stop()
	}
	o.running.Wait()
	if err := c.Close(context.Background()); err != nil {
		log.Print(err)
	}
}

// start runs the command of an implementation, or rejects the launch.
func (o *orchestrator) start(a *client.Assignment) {
	command := o.workers[a.Implementation]
	reason := ""
	select {
	case o.places <- struct{}{}:
		if command != nil {
			o.running.Go(func() {
				defer func() { <-o.places }()
				o.run(a, command)
			})
			return
		}
		<-o.places
		reason = fmt.Sprintf("no command for implementation %s", a.Implementation)
	default:
		reason = "the process limit is reached"
	}
	o.reject(a, reason)
}

// reject reports a failed launch. The gateway retries it while attempts remain.
func (o *orchestrator) reject(a *client.Assignment, reason string) {
	log.Printf("cannot start %s: %s", a.Identity, reason)
	ctx, cancel := context.WithTimeout(o.ctx, stopping)
	defer cancel()
	if err := o.client.RejectStart(ctx, a, reason); err != nil {
		log.Print(err)
	}
}

// workerEnv returns the environment without the variables of Aether, which may hold the secrets of the
// gateway and of this orchestrator. Only the root certificate stays.
func workerEnv() []string {
	return slices.DeleteFunc(os.Environ(), func(entry string) bool {
		return strings.HasPrefix(entry, "AETHER_") && !strings.HasPrefix(entry, "AETHER_CA=")
	})
}

// run runs a worker to its end. The token is in its environment, which only this
// user can read.
func (o *orchestrator) run(a *client.Assignment, command []string) {
	cmd := exec.CommandContext(o.ctx, command[0], command[1:]...)
	// Signal the whole process group, because go run does not forward signals.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGINT) }
	cmd.WaitDelay = stopping
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	cmd.Env = append(workerEnv(),
		"AETHER_ADDR="+o.addr, "AETHER_TASK_TOKEN="+a.Token, "AETHER_IDENTITY="+a.Identity,
		"AETHER_WORKSPACE="+a.Workspace, "AETHER_IMPLEMENTATION="+a.Implementation, "AETHER_SPECIFIER="+a.Specifier)
	if !o.claim(a) {
		log.Printf("the launch of %s was cancelled", a.Identity)
		return
	}
	log.Printf("starting %s: %s", a.Identity, strings.Join(command, " "))
	o.mu.Lock()
	o.latest[a.TaskID] = a
	o.mu.Unlock()
	err := cmd.Run()
	o.mu.Lock()
	last := o.latest[a.TaskID] == a
	if last {
		delete(o.latest, a.TaskID)
	}
	o.mu.Unlock()
	how := "without an error"
	if err != nil {
		how = err.Error()
	}
	switch {
	case o.ctx.Err() != nil:
		if cmd.Process != nil {
			_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // kill the processes that have not exited
		}
	case last && o.unclaimed(a):
		o.reject(a, "its command ended before it connected: "+how)
		return
	}
	log.Printf("%s has ended: %s", a.Identity, how)
}

// claim reports that the launch is in progress. It returns false if the launch was reassigned. If
// the outcome is unknown, the task token decides.
func (o *orchestrator) claim(a *client.Assignment) bool {
	ctx, cancel := context.WithTimeout(o.ctx, stopping)
	defer cancel()
	_, err := o.client.ClaimTask(ctx, a.TaskID)
	code := client.CodeOf(err)
	return code != client.CodeNotFound && code != client.CodeInvalidArgument
}

// unclaimed reports whether a launch still belongs to this orchestrator: no worker has connected
// for it, and its deadline has not passed.
func (o *orchestrator) unclaimed(a *client.Assignment) bool {
	ctx, cancel := context.WithTimeout(o.ctx, stopping)
	defer cancel()
	_, err := o.client.Task(ctx, a.TaskID)
	return err == nil // once it has a worker, the orchestrator cannot see it
}

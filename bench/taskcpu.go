package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"sync"
	"syscall"
	"time"
)

const (
	cellTaskCPU, cellTaskCPULone = "task-cpu", "task-cpu-lone"

	inPython, inTypeScript  = "python", "typescript"
	roleCreator, roleWorker = "creator", "worker"
	// typeScriptFactor is how much more CPU time a task may need in TypeScript than in Python.
	typeScriptFactor = 1.5
)

var taskCPUNames = []string{cellTaskCPU, cellTaskCPULone}

const aboutTaskCPU = "One process creates empty tasks on `dev`, and another handles them, in TypeScript on Node and in Python. " +
	"The first round of each process is not measured. The ratio is TypeScript's CPU time for a task divided by Python's."

// taskCPUWork is a workload of the programs python/tasks.py and typescript/tasks.ts.
type taskCPUWork struct {
	name, title string
	// The creator has atOnce lanes, each of which creates a number of tasks in a row.
	atOnce, inRow int
}

var taskCPUWorks = []taskCPUWork{
	{cellTaskCPU, "tasks in two languages, created 32 at a time", 32, 50},
	{cellTaskCPULone, "tasks in two languages, created one at a time", 1, 500},
}

func taskCPUCells(o options) (cells []cell) {
	for _, w := range taskCPUWorks {
		w.inRow = shrunk(w.inRow, o.shrink)
		cells = append(cells, inShortRounds(cell{
			Name: w.name, Title: w.title, Systems: []string{nameEmbedded}, Shrunk: o.shrink > 1,
			rounds: someRounds, setup: 10 * time.Second, takes: 4 * time.Second, isNew: true,
		}, w.prepare))
	}
	return cells
}

var typeScriptProgram = sync.OnceValues(func() (string, error) {
	root, err := productDir(context.Background())
	if err != nil {
		return "", err
	}
	_, err = goOutput(exec.Command(filepath.Join(root, "scripts", "npm.sh")))
	if err != nil {
		return "", err
	}
	bundle := filepath.Join(os.TempDir(), "tasks.mjs")
	_, err = goOutput(exec.Command(filepath.Join(root, "node_modules", ".bin", "esbuild"), filepath.Join(root, "bench", "typescript", "tasks.ts"),
		"--bundle", "--format=esm", "--platform=node", "--conditions=source", "--outfile="+bundle))
	return bundle, err
})

// prepare starts the processes of both languages, and warms them up.
func (w taskCPUWork) prepare(ctx context.Context, d *deployment) (roundFunc, error) {
	python, err := installPython()
	if err != nil {
		return nil, fmt.Errorf("install the Python packages: %w", err)
	}
	bundle, err := typeScriptProgram()
	if err != nil {
		return nil, fmt.Errorf("build the TypeScript program: %w", err)
	}
	commands := map[string][]string{
		inPython:     {python.interpreter, filepath.Join(python.root, "bench", "python", "tasks.py")},
		inTypeScript: {"node", bundle},
	}
	pairs := map[string]taskPair{}
	for language, command := range commands {
		pairs[language], err = w.startPair(ctx, d, language, python.root, command)
		if err != nil {
			return nil, err
		}
	}
	round := func(ctx context.Context) (o outcome, err error) {
		o.Phases = map[string]outcome{}
		for language, pair := range pairs {
			o.Phases[language], err = pair.run(ctx, w.atOnce*w.inRow)
			if err != nil {
				return o, fmt.Errorf("%s: %w", language, err)
			}
			o.Took += o.Phases[language].Took
		}
		return o, nil
	}
	_, err = round(ctx)
	return round, err
}

// taskPair is the two processes of a language.
type taskPair struct{ creator, worker *child }

// startPair names the pool after the language.
func (w taskCPUWork) startPair(ctx context.Context, d *deployment, language, root string, command []string) (p taskPair, err error) {
	start := func(role, token string) (*child, error) {
		gateway := d.gateways[d.system]
		environ := []string{
			"PYTHONPATH=" + filepath.Join(root, "sdk", "python", "src"), "BENCH_ADDR=" + gateway.addr, "BENCH_URL=http://" + gateway.http,
			"BENCH_AGENT=" + workspace + "/" + implementation, "BENCH_TOKEN=" + token,
		}
		c, err := d.childUntil(ctx, awaitLine("running"), language+"-"+role, environ,
			command[0], command[1], role, language, strconv.Itoa(w.atOnce*w.inRow), strconv.Itoa(w.atOnce))
		if err == nil {
			d.cleanups = append(d.cleanups, c.kill)
		}
		return c, err
	}
	workerToken, err := d.workerToken(language)
	if err != nil {
		return p, err
	}
	p.worker, err = start(roleWorker, workerToken)
	if err != nil {
		return p, err
	}
	p.creator, err = start(roleCreator, d.token)
	return p, err
}

// run lets the creator create its tasks once, and waits until the worker has handled them.
func (p taskPair) run(ctx context.Context, tasks int) (o outcome, err error) {
	cpu := []process{{roleCreator, func() int { return p.creator.pid }}, {roleWorker, func() int { return p.worker.pid }}}
	before := usageOf(cpu)
	o.Took, err = wallClock(func() error {
		if err := syscall.Kill(p.creator.pid, syscall.SIGUSR2); err != nil {
			return err
		}
		return awaitLines(ctx, p.worker, 1)
	})
	if err != nil {
		return o, fmt.Errorf("%w\n%s", err, tail(p.creator.log))
	}
	time.Sleep(100 * time.Millisecond) // the last tasks end, and the creator gets their notices
	o.Messages, o.CPU = uint64(tasks), before.since(cpu)
	return o, nil
}

func (r *report) taskCPU() (rows []row) {
	both := func(o *outcome) float64 { return perMessage(roleCreator)(o) + perMessage(roleWorker)(o) }
	for _, w := range taskCPUWorks {
		add := func(who string, of func(*outcome) float64, target goal) {
			x := compare("`"+w.name+"`: CPU for a task in TypeScript, "+who, "µs", r.rounds(w.name, nameEmbedded, ofPhase(inTypeScript, of)),
				"Python", r.rounds(w.name, nameEmbedded, ofPhase(inPython, of)))
			x.Target = r.cell(w.name).judged(target)
			rows = append(rows, x)
		}
		add("both processes", both, atMost(typeScriptFactor))
		add(roleCreator, perMessage(roleCreator), goal{})
		add(roleWorker, perMessage(roleWorker), goal{})
	}
	return rows
}

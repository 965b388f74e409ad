//go:build release

package packages

import (
	"cmp"
	"database/sql"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib" // the driver pgx
	"github.com/redis/go-redis/v9"
)

const (
	sampleEvery = 3 * time.Second
	// window is the period of the gateway's deletions, so a mean over it has no sawtooth.
	window = time.Minute
	// levelTolerance bounds a gauge's growth from the first to the last minute of the last third. In a
	// year of nine minutes, steady growth from zero gives 0.3.
	levelTolerance = 0.15
)

// ofEachCustomer says by how much a gauge may grow for each new customer.
var ofEachCustomer = map[string]float64{
	"table kv":      1, // her agent's state
	"table members": 2, // one for each workspace of her token
	// Her agent and her tab each have an inbox. These rows expire hours after the messages.
	"table marks":     2,
	"table positions": 2,
}

// sample has the value of each gauge at one time.
type sample struct {
	at        time.Time
	customers int
	values    map[string]float64
}

// gauges measures all that a deployment of the template stores.
type gauges struct {
	*appDeployment
	db      *sql.DB
	cache   *redis.Client
	samples []sample
}

func openGauges(t *testing.T, d *appDeployment) *gauges {
	db, err := sql.Open("pgx", d.database.URL())
	must(t, err)
	cache := redis.NewClient(&redis.Options{Addr: d.redis.Addr()})
	t.Cleanup(func() {
		db.Close()
		cache.Close()
	})
	return &gauges{appDeployment: d, db: db, cache: cache}
}

func (g *gauges) sample(t *testing.T, customers int) {
	values := map[string]float64{}
	g.countRows(t, values)
	g.countRedis(t, values)
	g.measureStreams(t, values)
	g.measureProcesses(t, values)
	g.samples = append(g.samples, sample{time.Now(), customers, values})
}

func (g *gauges) countRows(t *testing.T, values map[string]float64) {
	var query string
	must(t, g.db.QueryRowContext(t.Context(), `select string_agg(format('select %L, count(*) from %I', tablename, tablename), ' union all ')
		from pg_tables where schemaname = current_schema()`).Scan(&query))
	rows, err := g.db.QueryContext(t.Context(), query)
	must(t, err)
	defer rows.Close()
	for rows.Next() {
		var table string
		var count float64
		must(t, rows.Scan(&table, &count))
		values["table "+table] = count
	}
	must(t, rows.Err())

	// Each count for the quota adds a row of message ids, and the counts become more frequent as the states fill the quota.
	// So the rows vary, but the time that they cover must not grow.
	var oldest int64
	must(t, g.db.QueryRowContext(t.Context(), "select min(written_at) from message_ids").Scan(&oldest))
	values["age of the message ids (s)"] = time.Since(time.UnixMilli(oldest)).Seconds()
}

// countRedis counts the keys of each kind, which is the word after the prefix. A collection counts with its entries.
func (g *gauges) countRedis(t *testing.T, values map[string]float64) {
	const script = `
		local sizes, counts = {hash = 'HLEN', set = 'SCARD', zset = 'ZCARD', list = 'LLEN', stream = 'XLEN'}, {}
		for _, key in ipairs(redis.call('KEYS', '*')) do
			local kind, size = key:match('^[^:]*:[^:]*:[^:]*') or key, sizes[redis.call('TYPE', key).ok]
			counts[kind] = (counts[kind] or 0) + (size and redis.call(size, key) or 1)
		end
		local result = {}
		for kind, count in pairs(counts) do table.insert(result, kind .. ' ' .. count) end
		return result`
	kinds, err := g.cache.Eval(t.Context(), script, nil).StringSlice()
	must(t, err)
	for _, line := range kinds {
		kind, count, _ := strings.Cut(line, " ")
		values["Redis "+kind] = number(t, count)
	}
	values["Redis memory (KiB)"] = find(t, g.cache.Info(t.Context(), "memory").Val(), "used_memory:") / 1024
}

func (g *gauges) measureStreams(t *testing.T, values map[string]float64) {
	files, err := filepath.Glob(filepath.Join(g.broker.DataDir(), "*/stream/*/*"))
	if err != nil || len(files) == 0 {
		t.Fatalf("found no file of a stream: %v", err)
	}
	for _, file := range files {
		if info, err := os.Stat(file); err == nil { // retention may have removed it
			values["streams (KiB)"] += float64(info.Size()) / 1024
		}
	}
}

func (g *gauges) measureProcesses(t *testing.T, values map[string]float64) {
	for _, addr := range g.opsAddrs {
		response, err := http.Get("http://" + addr + "/metrics")
		must(t, err)
		metrics, err := io.ReadAll(response.Body)
		response.Body.Close()
		must(t, err)
		// The collector's goal is twice the live heap, and has no sawtooth.
		values["gateways' live heap (KiB)"] += find(t, string(metrics), "go_memstats_next_gc_bytes") / 2 / 1024
		values["gateways' goroutines"] += find(t, string(metrics), "go_goroutines")
		values["gateways' descriptors"] += find(t, string(metrics), "process_open_fds")
	}
	host, _ := run(t, root, nil, "pgrep", "-x", "-g", strconv.Itoa(g.parts["agents"].PID()), "app")
	values["host's memory (KiB)"] = find(t, read(t, "/proc/"+host+"/status"), "VmRSS:")
}

// find returns the number that follows a name at the start of a line.
func find(t *testing.T, text, name string) float64 {
	t.Helper()
	match := regexp.MustCompile(`(?m)^` + name + `\s*([0-9.e+]+)`).FindStringSubmatch(text)
	if match == nil {
		t.Fatalf("there is no %s in:\n%.2000s", name, text)
	}
	return number(t, match[1])
}

func number(t *testing.T, text string) float64 {
	t.Helper()
	value, err := strconv.ParseFloat(text, 64)
	must(t, err)
	return value
}

// mean returns the average of the samples within a window that begins at from.
func (g *gauges) mean(from time.Time) (customers float64, values map[string]float64) {
	samples := slices.DeleteFunc(slices.Clone(g.samples), func(s sample) bool { return s.at.Before(from) || s.at.After(from.Add(window)) })
	values = map[string]float64{}
	for _, s := range samples {
		customers += float64(s.customers) / float64(len(samples))
		for name, value := range s.values {
			values[name] += value / float64(len(samples))
		}
	}
	return customers, values
}

// wasEmptied reports whether a gauge was zero at some time in the last window.
func (g *gauges) wasEmptied(name string) bool {
	from := g.samples[len(g.samples)-1].at.Add(-window)
	return slices.ContainsFunc(g.samples, func(s sample) bool { return s.at.After(from) && s.values[name] == 0 })
}

// growth returns a table of all gauges, and describes those that grow by more than what belongs to the new customers.
func (g *gauges) growth() (table string, excesses []string) {
	const noise = 20 // of a small gauge, in its own unit
	earlier, first := g.mean(g.samples[0].at)
	later, last := g.mean(g.samples[len(g.samples)-1].at.Add(-window))
	table = fmt.Sprintf("%-36s %12s %12s %14s\n", fmt.Sprintf("after %d customers", g.samples[0].customers), "first minute", "last minute", "per customer")
	for _, name := range slices.Sorted(maps.Keys(last)) {
		growth, verdict := last[name]-first[name], ""
		switch own := ofEachCustomer[name]; {
		case last[name] == 0:
			continue
		case name == "table audit", name == "table message_ids":
			verdict = "judged by its age"
		case name == "table task_event_trash" && g.wasEmptied(name):
			verdict = "emptied" // it holds a minute's expired tasks for up to three seconds, which a sample may hit
		case own > 0 && growth <= own*(later-earlier)*(1+levelTolerance):
			verdict = "belongs to each customer"
		case own > 0 || growth > first[name]*levelTolerance+noise:
			verdict = "GROWS"
			excesses = append(excesses, fmt.Sprintf("%s has grown from %.0f to %.0f", name, first[name], last[name]))
		}
		table += fmt.Sprintf("%-36s %12.0f %12.0f %14.2f  %s\n", name, first[name], last[name], growth/max(later-earlier, 1), cmp.Or(verdict, "level"))
	}
	return table, excesses
}

// printGrowth also works after a run that has ended before its first sample. It then shows only the current values.
func (g *gauges) printGrowth(t *testing.T, customers int) {
	if len(g.samples) == 0 {
		g.sample(t, customers)
	}
	table, _ := g.growth()
	if g.samples[len(g.samples)-1].at.Sub(g.samples[0].at) < 2*window {
		table += "The two minutes overlap, so the table understates any growth.\n"
	}
	t.Log("\n" + table)
}

func (g *gauges) checkGrowth(t *testing.T) {
	_, excesses := g.growth()
	for _, excess := range excesses {
		t.Error(excess)
	}

	// The gateway deletes audit records only every five minutes, which is longer than the last third.
	const retentionAndInterval, slack = 6 * time.Minute, time.Minute
	var oldest int64
	must(t, g.db.QueryRowContext(t.Context(), "select min(at) from audit").Scan(&oldest))
	if age := time.Since(time.UnixMilli(oldest)); age > retentionAndInterval+slack {
		t.Errorf("the oldest audit record is %v old", age)
	}
}

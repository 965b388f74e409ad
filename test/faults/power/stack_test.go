//go:build release && linux

package power

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// service is the part of a Compose service that a plain process can follow.
type service struct {
	Command     []string
	Environment map[string]string
	EnvFile     []struct{ Path string } `yaml:"env_file"`
	Volumes     []string
	Healthcheck struct{ Test []string }
}

// stack runs the commands of docker-compose.yml as processes, with the checkout and all volumes on the
// machine's disk. It leaves out the balancer, which has no data.
type stack struct {
	*machine
	services map[string]service
	postgres string // the directory of PostgreSQL's programs
	rabbitMQ string // the directory of the broker's release
	broker   *testservices.Child
	migrated bool
}

// gatewayHosts take the place of 0.0.0.0, because the gateways share a network namespace here.
var gatewayHosts = map[string]string{"gateway-1": "127.0.0.1", "gateway-2": "127.0.0.2"}

// newStack runs the service setup, and creates the database. shell has the variables that Compose would substitute.
func newStack(t *testing.T, shell map[string]string) *stack {
	testservices.Need(t, "chattr", "pgrep", "setpriv", "redis-server", *rabbitMQ+"/bin/erl")
	versions, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	if len(versions) == 0 {
		t.Fatal("PostgreSQL is missing; run make deps")
	}
	s := &stack{machine: newMachine(t), services: readServices(t, shell), postgres: filepath.Dir(versions[len(versions)-1]), rabbitMQ: *rabbitMQ}

	hosts := filepath.Join(t.TempDir(), "hosts")
	must(t, os.WriteFile(hosts, []byte("127.0.0.1 localhost rabbitmq postgres redis "+run(t, "uname", "-n")+"\n"), 0o644))
	run(t, "mount", "--bind", hosts, "/etc/hosts")
	t.Cleanup(func() { run(t, "umount", "/etc/hosts") })

	run(t, "cp", "-R", root+"/scripts", root+"/deploy", s.disk)
	must(t, os.RemoveAll(s.disk+"/deploy/secrets"))
	// With the default size, a new segment would be too rare to aim at.
	must(t, os.WriteFile(s.disk+"/.env", []byte("AETHER_STREAMS_SEGMENT_BYTES=128KiB\n"), 0o600))
	for _, volume := range []string{"files", "rabbitmq", "postgres"} {
		run(t, "install", "-d", s.volume(volume))
	}
	run(t, "chown", "postgres", s.volume("postgres"))
	// The script takes the parent directory of its volumes.
	must(t, os.Mkdir(s.disk+"/setup", 0o755))
	for _, volume := range s.services["setup"].Volumes {
		if name, link, found := strings.Cut(volume, ":/volumes/"); found {
			run(t, "install", "-d", s.volume(name))
			must(t, os.Symlink(s.volume(name), s.disk+"/setup/"+link))
		}
	}
	run(t, "sync", "-f", s.disk)

	setup := s.command("setup", nil, s.services["setup"].Command...)
	setup.Args[len(setup.Args)-1] = s.disk + "/setup"
	output(t, setup)

	// PostgreSQL's image does this at its first start.
	settings := s.services["postgres"].Environment
	output(t, s.asPostgres("initdb", "--auth", "scram-sha-256", "--encoding", "UTF8", "--username", settings["POSTGRES_USER"], "--pwfile", settings["POSTGRES_PASSWORD_FILE"]))
	create := s.asPostgres("postgres", "--single", "postgres")
	create.Stdin = strings.NewReader("CREATE DATABASE " + settings["POSTGRES_DB"] + "\n")
	output(t, create)
	return s
}

func readServices(t *testing.T, shell map[string]string) map[string]service {
	text := readFile(t, root+"/docker-compose.yml")
	variable := regexp.MustCompile(`\$\{([A-Z_]+):-([^{}]*)\}`)
	for variable.MatchString(text) {
		text = variable.ReplaceAllStringFunc(text, func(reference string) string {
			match := variable.FindStringSubmatch(reference)
			return cmp.Or(shell[match[1]], match[2])
		})
	}
	var file struct{ Services map[string]service }
	must(t, yaml.Unmarshal([]byte(text), &file))
	return file.Services
}

func (s *stack) volume(name string) string { return filepath.Join(s.disk, "volumes", name) }

// command prepares a program with the variables of an image and of its service. It replaces each path of the
// container with the path of the volume.
func (s *stack) command(name string, imageEnv []string, words ...string) *exec.Cmd {
	spec := s.services[name]
	cmd := testservices.Command(s.disk, imageEnv, words[0], words[1:]...)
	for _, file := range spec.EnvFile {
		for line := range strings.Lines(readFile(s.t, filepath.Join(s.disk, file.Path))) {
			if !strings.HasPrefix(line, "#") {
				cmd.Env = append(cmd.Env, strings.TrimSpace(line))
			}
		}
	}
	for key, value := range spec.Environment {
		cmd.Env = append(cmd.Env, key+"="+value)
	}
	for i := 1; i < len(cmd.Args); i++ {
		cmd.Args[i] = s.outside(name, cmd.Args[i])
	}
	for i, entry := range cmd.Env {
		key, value, _ := strings.Cut(entry, "=")
		cmd.Env[i] = key + "=" + s.outside(name, value)
	}
	return cmd
}

// outside translates a path or a listening address of a service's container, and leaves other values as they are.
func (s *stack) outside(name, value string) string {
	if port, found := strings.CutPrefix(value, "0.0.0.0:"); found {
		return gatewayHosts[name] + ":" + port
	}
	for _, volume := range s.services[name].Volumes {
		source, target, _ := strings.Cut(strings.TrimSuffix(volume, ":ro"), ":")
		rest, found := strings.CutPrefix(value+"/", target+"/")
		switch {
		case found && strings.HasPrefix(source, "./"):
			return filepath.Join(s.disk, source, rest)
		case found:
			return filepath.Join(s.volume(source), rest)
		}
	}
	return value
}

func (s *stack) asPostgres(program string, args ...string) *exec.Cmd {
	words := []string{"setpriv", "--reuid", "postgres", "--regid", "postgres", "--clear-groups", "--pdeathsig", "keep", filepath.Join(s.postgres, program)}
	return s.command("postgres", []string{"PGDATA=/var/lib/postgresql/data"}, append(words, args...)...)
}

func (s *stack) gatewayOf(name string, args ...string) *exec.Cmd {
	return s.command(name, nil, append([]string{testservices.Gateway(s.t)}, args...)...)
}

// newWorkload connects the sender and the receivers to different gateways.
func (s *stack) newWorkload() *workload {
	command := func(args ...string) *exec.Cmd { return s.gatewayOf("gateway-1", args...) }
	return newWorkload(s.machine, command, gatewayHosts["gateway-1"]+":50051", gatewayHosts["gateway-2"]+":50051")
}

// startServers starts PostgreSQL, Redis and RabbitMQ, and does not wait for them.
func (s *stack) startServers() {
	// With these options, a killed PostgreSQL leaves no file outside the disk.
	s.start(s.asPostgres("postgres", "-c", "unix_socket_directories=", "-c", "dynamic_shared_memory_type=sysv"))
	s.start(s.command("redis", nil, s.services["redis"].Command...))
	s.startBroker()
}

func (s *stack) startBroker() {
	s.broker = s.start(s.brokerCommand(s.services["rabbitmq"].Command...))
}

// brokerProcess returns the pid of the broker's Erlang machine.
func (s *stack) brokerProcess() int {
	pid, err := strconv.Atoi(run(s.t, "pgrep", "--pgroup", strconv.Itoa(s.broker.PID()), "beam"))
	must(s.t, err)
	return pid
}

// brokerCommand prepares a program as the broker's container would run it.
func (s *stack) brokerCommand(words ...string) *exec.Cmd {
	image := []string{
		fmt.Sprintf("PATH=%s/lib/rabbitmq/sbin:%[1]s/bin:%s", s.rabbitMQ, os.Getenv("PATH")),
		"LANG=C.UTF-8",
		"HOME=/var/lib/rabbitmq",
		"RABBITMQ_NODENAME=rabbit@rabbitmq",
		"RABBITMQ_MNESIA_BASE=/var/lib/rabbitmq/mnesia",
		"RABBITMQ_CONFIG_FILES=/etc/rabbitmq/conf.d/20-aether.conf",
		"RABBITMQ_ENABLED_PLUGINS_FILE=/etc/rabbitmq/enabled_plugins",
		"RABBITMQ_LOGS=-",
		"RABBITMQ_LOG_BASE=" + s.logs,
	}
	return s.command("rabbitmq", image, words...)
}

func (s *stack) awaitHealth(name string) {
	s.await("the health of "+name, func() bool {
		time.Sleep(200 * time.Millisecond) // each check starts a process
		return s.command(name, nil, s.services[name].Healthcheck.Test[1:]...).Run() == nil
	})
}

// boot starts the stack. As in an engine after a reboot, a service that has completed does not run again.
func (s *stack) boot() {
	s.startServers()
	s.awaitHealth("postgres")
	s.awaitHealth("rabbitmq")
	if !s.migrated {
		output(s.t, s.gatewayOf("migrate", s.services["migrate"].Command...))
		s.migrated = true
	}
	for name := range gatewayHosts {
		s.start(s.gatewayOf(name, s.services[name].Command...))
	}
	for name, host := range gatewayHosts {
		s.await("the readiness of "+name, func() bool { return testservices.Ready(host+":8080", time.Second) })
	}
}

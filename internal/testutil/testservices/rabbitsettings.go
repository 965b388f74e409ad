package testservices

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Reconfigure restarts a node from [NewBroker] with further lines in its rabbitmq.conf.
func (b *Broker) Reconfigure(settings ...string) {
	b.own().Helper()
	b.Kill()
	before, err := os.ReadFile(b.path("rabbitmq.conf"))
	if err == nil {
		err = os.WriteFile(b.path("rabbitmq.conf"), append(before, strings.Join(settings, "\n")+"\n"...), 0o644)
	}
	if err != nil {
		b.tb.Fatalf("testservices: RabbitMQ: %v", err)
	}
	b.Start()
}

// Shell runs a shell command in which rabbitmqctl and its siblings address this node.
func (b *Broker) Shell(line string) string {
	b.own().Helper()
	cmd := exec.Command("/bin/sh", "-c", line)
	cmd.Dir = b.dir
	cmd.Env = append(b.env(), "PATH="+filepath.Dir(b.script)+":"+os.Getenv("PATH"))
	out, err := cmd.CombinedOutput()
	if err != nil {
		b.tb.Fatalf("testservices: RabbitMQ: %s: %v\n%s", line, err, out)
	}
	return string(out)
}

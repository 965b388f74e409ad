//go:build release

package infra

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// The byte order mark and the line end of a password file are not part of the password.
func TestPasswordFilesWithAByteOrderMark(t *testing.T) {
	begin(t)
	db, redis := testservices.NewPostgres(t), testservices.Redis(t)
	// MD5 takes a password byte for byte; SCRAM would normalise it.
	execute(t, db, `set password_encryption = md5; alter role postgres password 'word'`)
	execute(t, db, `do $$ begin
				execute format('copy (select ''host all all 127.0.0.1/32 md5'') to %L', current_setting('hba_file'));
				perform pg_reload_conf();
			end $$`)
	_, err := (&redisNode{port: portOf(t, redis.Addr())}).do(t, "", "config", "set", "requirepass", "word")
	must(t, err)
	file := writeFile(t, "password", "\ufeffword\r\n")
	d := deploy(t,
		"AETHER_POSTGRES_URL="+db.URL(), "AETHER_POSTGRES_PASSWORD_FILE="+file, "AETHER_REDIS_URL="+redis.URL(), "AETHER_REDIS_PASSWORD_FILE="+file,
		"AETHER_RABBITMQ_STREAM_URL="+testservices.NewVirtualHost(t).UserURL("word"), "AETHER_RABBITMQ_PASSWORD_FILE="+file)

	wantText(t, "migrate", d.run(0, "migrate", "up"), "migrations applied")
	g := d.serve()
	exchange(t, d.agent("a", g.GRPC), d.agent("b", g.GRPC), "hello")
	d.run(0, "doctor")
}

func portOf(t *testing.T, addr string) (port int) {
	t.Helper()
	_, err := fmt.Sscanf(addr, "127.0.0.1:%d", &port)
	must(t, err)
	return port
}

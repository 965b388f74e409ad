package infra

import (
	"fmt"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// Every password file begins with a byte order mark. A server may have been set up with or without it.
func TestPasswordFilesWithAByteOrderMark(t *testing.T) {
	for name, mark := range map[string]string{"clean": "", "exact": "\ufeff"} {
		t.Run(name, func(t *testing.T) {
			begin(t)
			db, redis := testservices.NewPostgres(t), testservices.Redis(t)
			// MD5 takes a password byte for byte; SCRAM would normalise it.
			execute(t, db, fmt.Sprintf(`set password_encryption = md5; alter role postgres password '%sword'`, mark))
			execute(t, db, `do $$ begin
				execute format('copy (select ''host all all 127.0.0.1/32 md5'') to %L', current_setting('hba_file'));
				perform pg_reload_conf();
			end $$`)
			_, err := (&redisNode{port: portOf(t, redis.Addr())}).do(t, "", "config", "set", "requirepass", mark+"word")
			must(t, err)
			file := writeFile(t, "password", "\ufeffword\r\n")
			d := deploy(t,
				"AETHER_POSTGRES_URL="+db.URL(), "AETHER_POSTGRES_PASSWORD_FILE="+file, "AETHER_REDIS_URL="+redis.URL(), "AETHER_REDIS_PASSWORD_FILE="+file,
				"AETHER_RABBITMQ_STREAM_URL="+testservices.NewVirtualHost(t).UserURL(mark+"word"), "AETHER_RABBITMQ_PASSWORD_FILE="+file)

			wantText(t, "migrate", d.run(0, "migrate", "up"), "migrations applied")
			g := d.serve()
			exchange(t, d.agent("a", g.GRPC), d.agent("b", g.GRPC), "hello")
			want := 0
			if mark != "" {
				want = 3
			}
			for what, text := range map[string]string{"the log": g.Output(), "the report of doctor": d.run(0, "doctor")} {
				if got := strings.Count(text, "exact content"); got != want {
					t.Errorf("%s has %d warnings, want %d:\n%s", what, got, want, text)
				}
			}
		})
	}
}

func portOf(t *testing.T, addr string) (port int) {
	t.Helper()
	_, err := fmt.Sscanf(addr, "127.0.0.1:%d", &port)
	must(t, err)
	return port
}

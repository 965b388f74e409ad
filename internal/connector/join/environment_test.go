package join

import (
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/config"
)

func TestCommandGetsNoSecret(t *testing.T) {
	t.Parallel()
	const token, database = "the.connectors.credential", "postgres://aether:hunter2@db/aether"
	for name, c := range map[string]struct{ withheld, kept, pass []string }{
		"settings and credentials": {
			withheld: []string{"AETHER_JWT_KEY_FILE=/key", "AETHER_DATA_DIR=${HOME}/data", "AETHER_KEY=/key", "AETHER_TASK_TOKEN=t", "AETHER_NEW=1", "\ufeffAETHER_TOKEN=t"},
			kept:     []string{"HOME=/home/a", "PATH=/bin", "AETHER_ADDR=gw:50051", "AETHER_CA=/ca", "AETHER_WORKSPACE=shop"},
		},
		"copies": {
			withheld: []string{"AETHER_POSTGRES_URL=" + database, "DATABASE_URL=" + database, "HEADER=Bearer " + token},
			kept:     []string{"OTHER_URL=postgres://shop:secret@db/shop"},
		},
		"references": {
			withheld: []string{"AETHER_REDIS_URL=redis://${USER}:${PASS:-x}@${HOST}", "PASS=p", "AETHER_POSTGRES_URL=\"$DSN\"", "DSN=d"},
			kept:     []string{"HOST=h", "USER=u"},
		},
		"the file store's key": {
			withheld: []string{"AETHER_FILES_URL=\"S3://files\"\r", "AWS_ACCESS_KEY_ID=k", "AWS_SECRET_ACCESS_KEY=the/buckets/long/secret", "AWS_SESSION_TOKEN=t", "COPY=the/buckets/long/secret"},
			kept:     []string{"AWS_REGION=r"},
		},
		"a bucket by reference":   {withheld: []string{"AETHER_FILES_URL=${BUCKET}", "BUCKET=s3://files", "AWS_SECRET_ACCESS_KEY=s"}},
		"the same key in the URL": {withheld: []string{"AETHER_FILES_URL=s3://k:s@files", "AWS_SECRET_ACCESS_KEY=s"}},
		"another key in the URL":  {withheld: []string{"AETHER_FILES_URL=s3://k:s@files"}, kept: []string{"AWS_SECRET_ACCESS_KEY=own"}},
		"a bucket with a role":    {withheld: []string{"AETHER_FILES_URL=s3://files?credentials=iam"}, kept: []string{"AWS_SECRET_ACCESS_KEY=own"}},
		"files in a directory":    {withheld: []string{"AETHER_FILES_URL=/files"}, kept: []string{"AWS_SECRET_ACCESS_KEY=own"}},
		"the gateway's libraries": {withheld: []string{"AETHER_POSTGRES_URL=postgres://db", "PGPASSWORD=p", "OTEL_EXPORTER_OTLP_HEADERS=k=v"}, kept: []string{"PGHOST=db"}},
		"the command's libraries": {kept: []string{"PGPASSWORD=p", "OTEL_EXPORTER_OTLP_HEADERS=k=v"}},
		"passed on request":       {withheld: []string{"AETHER_TOKEN=t"}, kept: []string{"AETHER_AGENT_TOKEN=" + token}, pass: []string{"AETHER_AGENT_TOKEN"}},
	} {
		if got := CommandEnv(slices.Concat(c.withheld, c.kept), token, "", c.pass); !slices.Equal(got, c.kept) {
			t.Errorf("%s: got %q, want %q", name, got, c.kept)
		}
	}
}

func TestCommandGetsNoSettingOfTheGateway(t *testing.T) {
	t.Parallel()
	var environ []string
	for _, key := range config.Keys() {
		environ = append(environ, key.Env()+"=value")
	}
	if got := CommandEnv(environ, "", "", nil); got == nil || len(got) > 0 || len(environ) == 0 {
		t.Errorf("of %d settings, the command gets %#v", len(environ), got)
	}
}

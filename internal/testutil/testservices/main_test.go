//go:build integration

package testservices

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestMain(m *testing.M) {
	testtier.Parallel(8)
	os.Exit(Main(m))
}

// failure is a testing.TB that records its failure message.
type failure struct {
	testing.TB
	message string
}

func (f *failure) Helper() {}

func (f *failure) Fatal(args ...any) {
	f.message = fmt.Sprint(args...)
	runtime.Goexit()
}

func (f *failure) Fatalf(format string, args ...any) {
	f.Fatal(fmt.Sprintf(format, args...))
}

// failing runs do with a separate testing.TB and returns the failure message, or "" if it passed.
func failing(t *testing.T, do func(testing.TB)) string {
	t.Helper()
	f := &failure{TB: t}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		do(f)
	}()
	<-ended
	return f.message
}

func TestSharedServersArePreserved(t *testing.T) {
	t.Parallel()
	broker, database := RabbitMQ(t), Postgres(t)
	for name, fault := range map[string]func(){
		"Broker.Kill":    broker.Kill,
		"Broker.Stop":    broker.Stop,
		"Database.Kill":  database.Kill,
		"Database.Start": database.Start,
	} {
		func() {
			defer func() {
				if recover() == nil {
					t.Errorf("%s on a shared server did not panic", name)
				}
			}()
			fault()
		}()
	}
}

func TestSharedServersNeedMain(t *testing.T) {
	mainRuns.Store(false)
	defer mainRuns.Store(true)
	if got := failing(t, func(tb testing.TB) { RabbitMQ(tb) }); !strings.Contains(got, "TestMain") {
		t.Errorf("failed with %q; want a hint at TestMain", got)
	}
}

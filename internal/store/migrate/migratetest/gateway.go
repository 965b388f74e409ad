package migratetest

import (
	"context"
	"fmt"
	"hash/crc32"
	"testing"

	"github.com/jackc/pgx/v5"
)

// Gateway holds the advisory locks by which a migration finds a running gateway.
type Gateway struct {
	t    *testing.T
	conn *pgx.Conn
}

// RunGateway imitates a gateway on the schema public whose newest migration is version, until [Gateway.Stop] or
// the test's end. The keys are spelled out here, because the released programs cannot change theirs.
func RunGateway(t *testing.T, url string, version int64) *Gateway {
	t.Helper()
	key := int64(crc32.ChecksumIEEE([]byte("public")) >> 1)
	locks := fmt.Sprintf("select pg_advisory_lock_shared(%d, %d)", 0x61657468, key)
	switch {
	case version <= 14: // one lock for the whole database
		locks = fmt.Sprintf("select pg_advisory_lock_shared(%d)", int64(0x61657468_65720001))
	case version > 40: // a second lock announces the version
		locks += fmt.Sprintf(", pg_advisory_lock_shared(%d)", key<<32|version)
	}
	conn, err := pgx.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close(context.Background()) })
	if _, err := conn.Exec(t.Context(), locks); err != nil {
		t.Fatal(err)
	}
	return &Gateway{t: t, conn: conn}
}

// Session returns the words by which an error names the gateway.
func (g *Gateway) Session() string { return fmt.Sprint("session ", g.conn.PgConn().PID()) }

// Stop releases the locks.
func (g *Gateway) Stop() {
	g.t.Helper()
	if _, err := g.conn.Exec(g.t.Context(), "select pg_advisory_unlock_all()"); err != nil {
		g.t.Fatal(err)
	}
}

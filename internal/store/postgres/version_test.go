//go:build integration

package postgres_test

import (
	"errors"
	"net"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/aether-gateway/gateway/internal/store/postgres"
)

// announceVersion accepts one login as a primary server of that version, and hangs up at the first real query.
func announceVersion(listener net.Listener, version string) {
	defer listener.Close()
	conn, err := listener.Accept()
	if err != nil {
		return
	}
	defer conn.Close()
	server := pgproto3.NewBackend(conn, conn)
	_, _ = server.ReceiveStartupMessage()
	server.Send(&pgproto3.AuthenticationOk{})
	server.Send(&pgproto3.ParameterStatus{Name: "server_version", Value: version})
	server.Send(&pgproto3.ReadyForQuery{TxStatus: 'I'})
	_ = server.Flush()
	_, _ = server.Receive() // show transaction_read_only
	server.Send(&pgproto3.RowDescription{Fields: []pgproto3.FieldDescription{{Name: []byte("transaction_read_only")}}})
	server.Send(&pgproto3.DataRow{Values: [][]byte{[]byte("off")}})
	server.Send(&pgproto3.CommandComplete{CommandTag: []byte("SHOW")})
	server.Send(&pgproto3.ReadyForQuery{TxStatus: 'I'})
	_ = server.Flush()
	_, _ = server.Receive()
}

func TestOldServerIsRejected(t *testing.T) {
	t.Parallel()
	for version, tooOld := range map[string]bool{"9.6.24": true, "13.16 (Debian 13.16-1)": true, "14.0": false, "19beta1": false} {
		listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		var serving sync.WaitGroup
		serving.Go(func() { announceVersion(listener, version) })
		_, err = postgres.Open(t.Context(), "postgres://u@"+listener.Addr().String()+"/d?sslmode=disable", postgres.Options{})
		if errors.Is(err, postgres.ErrOldServer) != tooOld || tooOld && postgres.IsTransient(err) {
			t.Errorf("%s: %v", version, err)
		}
		_ = listener.Close()
		serving.Wait()
	}
}

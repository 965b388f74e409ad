//go:build integration

package postgres

import (
	"reflect"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestArraysReachTheServerAsWithTheDriversEncoding(t *testing.T) {
	t.Parallel()
	url := testservices.Postgres(t).URL()
	var conns [2]*pgx.Conn
	for i := range conns {
		conn, err := pgx.Connect(t.Context(), url)
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close(t.Context())
		conns[i] = conn
	}
	if err := registerArrays(t.Context(), conns[1]); err != nil {
		t.Fatal(err)
	}
	for kind, values := range map[string][]any{
		"text":   {[]string(nil), []string{}, []string{"", `{"ä",NULL}\`}},
		"bigint": {[]int64(nil), []int64{}, []int64{0, -1 << 63, 1<<63 - 1}, []int32{7}},
		"bytea":  {[][]byte(nil), [][]byte{}, [][]byte{nil, {}, {0, 0xff}}},
	} {
		for _, value := range values {
			var got [2]*string
			for i, conn := range conns {
				if err := conn.QueryRow(t.Context(), "select $1::"+kind+"[]::text", value).Scan(&got[i]); err != nil {
					t.Fatal(err)
				}
			}
			if !reflect.DeepEqual(got[0], got[1]) {
				t.Errorf("%#v arrives differently", value)
			}
		}
	}
}

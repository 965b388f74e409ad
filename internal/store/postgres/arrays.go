package postgres

import (
	"context"
	"encoding/binary"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"

	"github.com/aether-gateway/gateway/internal/store/tables"
)

// registerArrays makes a connection encode the columns of bulk statements directly. The driver
// would box each element, and look for its codec.
func registerArrays(ctx context.Context, conn *pgx.Conn) error {
	m := conn.TypeMap()
	for _, oid := range []uint32{pgtype.TextArrayOID, pgtype.Int8ArrayOID, pgtype.ByteaArrayOID} {
		if t, ok := m.TypeForOID(oid); ok {
			m.RegisterType(&pgtype.Type{Name: t.Name, OID: oid, Codec: arrayCodec{Codec: t.Codec}})
		}
	}
	const query = `select name, typarray, t.oid from unnest($1::text[]) as name join pg_type t on t.oid = to_regtype(name)`
	rows, _ := conn.Query(ctx, query, pgx.QueryExecModeExec, tables.RecordTypes) // ForEachRow returns the error
	var name string
	var array, record uint32
	_, err := pgx.ForEachRow(rows, []any{&name, &array, &record}, func() error {
		m.RegisterType(&pgtype.Type{Name: "_" + name, OID: array, Codec: arrayCodec{pgtype.ByteaCodec{}, record}})
		return nil
	})
	return err
}

type arrayCodec struct {
	pgtype.Codec
	record uint32 // the composite type of the elements, or 0
}

// PlanEncode implements [pgtype.Codec].
func (c arrayCodec) PlanEncode(m *pgtype.Map, oid uint32, format int16, value any) pgtype.EncodePlan {
	if format == pgtype.BinaryFormatCode {
		switch value.(type) {
		case tables.Records:
			return recordsPlan{c.record, appendRecord}
		case []string:
			if oid == pgtype.TextArrayOID {
				return arrayPlan[string]{pgtype.TextOID, appendElement[string]}
			}
		case []int64:
			if oid == pgtype.Int8ArrayOID {
				return arrayPlan[int64]{pgtype.Int8OID, appendNumber}
			}
		case [][]byte:
			if oid == pgtype.ByteaArrayOID {
				return arrayPlan[[]byte]{pgtype.ByteaOID, appendBytes}
			}
		}
	}
	return c.Codec.PlanEncode(m, oid, format, value)
}

// arrayPlan encodes a []T in the binary format of a one-dimensional array.
type arrayPlan[T any] struct {
	element uint32 // its type
	append  func(buf []byte, v T) []byte
}

// Encode implements [pgtype.EncodePlan].
func (p arrayPlan[T]) Encode(value any, buf []byte) ([]byte, error) {
	list, _ := value.([]T)
	if list == nil {
		return nil, nil // null
	}
	// The server finds nulls by their length, whatever the flags say.
	const dimensions, flags, firstIndex = 1, 0, 1
	for _, word := range [...]uint32{dimensions, flags, p.element, uint32(len(list)), firstIndex} {
		buf = binary.BigEndian.AppendUint32(buf, word)
	}
	for _, v := range list {
		buf = p.append(buf, v)
	}
	return buf, nil
}

func appendElement[T string | []byte](buf []byte, v T) []byte {
	return append(binary.BigEndian.AppendUint32(buf, uint32(len(v))), v...)
}

func appendBytes(buf, v []byte) []byte {
	if v == nil {
		return append(buf, 0xff, 0xff, 0xff, 0xff) // null
	}
	return appendElement(buf, v)
}

func appendNumber(buf []byte, v int64) []byte {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint32(buf, 8), uint64(v))
}

type recordsPlan arrayPlan[[]any]

// Encode implements [pgtype.EncodePlan].
func (p recordsPlan) Encode(value any, buf []byte) ([]byte, error) {
	records, _ := value.(tables.Records)
	return arrayPlan[[]any](p).Encode([][]any(records), buf)
}

func appendRecord(buf []byte, values []any) []byte {
	word := binary.BigEndian.AppendUint32
	start := len(buf)
	buf = word(word(buf, 0), uint32(len(values)))
	for _, v := range values {
		switch v := v.(type) {
		case string:
			buf = appendElement(word(buf, pgtype.TextOID), v)
		case []byte:
			buf = appendBytes(word(buf, pgtype.ByteaOID), v)
		case int32:
			buf = appendNumber(word(buf, pgtype.Int8OID), int64(v))
		case int64:
			buf = appendNumber(word(buf, pgtype.Int8OID), v)
		default:
			panic(fmt.Sprintf("postgres: a record cannot hold a %T", v))
		}
	}
	binary.BigEndian.PutUint32(buf[start:], uint32(len(buf)-start-4))
	return buf
}

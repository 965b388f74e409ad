package jsonfields

import (
	"net/netip"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"
)

func TestOnlyAStructWithoutAStoredFieldIsRejected(t *testing.T) {
	type (
		bill struct{ total int }
		tree struct {
			Children []*tree
			Bills    map[string]bill
		}
		response struct {
			sync.Mutex

			Metadata strings.Builder
			At       time.Time
			cached   int
		}
	)
	_, _ = bill{}.total, new(response).cached // the linter reports an unused field
	for name, err := range map[string]error{"itself": CheckStored[bill](), "a list": CheckStored[[]*bill](), "a field": CheckStored[tree]()} {
		if err == nil || err.Error() != "jsonfields.bill has only unexported fields" {
			t.Errorf("%s: got %v", name, err)
		}
	}
	for name, err := range map[string]error{
		"no fields": CheckStored[struct{}](), "no data": CheckStored[struct{ _ struct{} }](), "an interface": CheckStored[any](),
		"a marshaler": CheckStored[time.Time](), "a text": CheckStored[netip.Addr](), "a message": CheckStored[*emptypb.Empty](),
		"a library's member": CheckStored[response](),
	} {
		if err != nil {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

package cli

import (
	"context"
	"fmt"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

// limitFlag bounds a list that is complete by default.
type limitFlag struct {
	Limit int `placeholder:"N" help:"Maximum number of results (default: all)."`
}

// page is a page of a list.
type page interface{ GetNextPageToken() string }

// everything is the limit that means all rows.
const everything = 0

// gather fetches pages and returns up to limit rows. If more rows follow, the command says so when it ends.
func gather[Q proto.Message, R page, M any](
	ctx context.Context, o *operator, call func(context.Context, Q, ...grpc.CallOption) (R, error), request Q, limit int, rows func(R) []M,
) (all []M, err error) {
	if limit < 0 {
		return nil, usagef("--limit must not be negative")
	}
	m := request.ProtoReflect()
	token, size := m.Descriptor().Fields().ByName("page_token"), m.Descriptor().Fields().ByName("page_size")
	for {
		if limit != everything {
			m.Set(size, protoreflect.ValueOfInt32(int32(min(limit-len(all), maxPage))))
		}
		page, err := once(ctx, o, call, request)
		if err != nil {
			return nil, err
		}
		all = append(all, rows(page)...)
		m.Set(token, protoreflect.ValueOfString(page.GetNextPageToken()))
		if page.GetNextPageToken() == "" {
			return all, nil
		}
		if limit != everything && len(all) >= limit {
			o.cut = fmt.Sprintf("the list is cut after %d%s; raise --limit to see more\n", len(all), totalOf(page))
			return all, nil
		}
	}
}

// maxPage is the largest page that a gateway returns.
const maxPage = 500

// totalOf returns " of N" for a page that knows the length of its list.
func totalOf(p page) string {
	switch p := p.(type) {
	case *adminv1.ListBacklogsResponse:
		return fmt.Sprintf(" of %d", p.GetTotalAddresses())
	case *adminv1.ListTaskQueuesResponse:
		return fmt.Sprintf(" of %d", p.GetTotalQueues())
	case interface {
		GetTotal() int64
		GetTotalExact() bool
	}:
		if !p.GetTotalExact() {
			return fmt.Sprintf(" of at least %d", p.GetTotal())
		}
		return fmt.Sprintf(" of %d", p.GetTotal())
	}
	return ""
}

package session

import (
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestEveryFrameIsEncodedAsByProtobuf(t *testing.T) {
	t.Parallel()
	members := new(aetherv1.DownstreamMessage).ProtoReflect().Descriptor().Oneofs().ByName("payload").Fields()
	for i := range members.Len() {
		want := new(aetherv1.DownstreamMessage)
		payload := want.ProtoReflect().Mutable(members.Get(i)).Message()
		for fields, k := payload.Descriptor().Fields(), 0; k < fields.Len(); k++ {
			if f := fields.Get(k); f.Kind() == protoreflect.StringKind && !f.IsList() {
				payload.Set(f, protoreflect.ValueOfString(string(f.FullName())))
			}
		}
		got := new(aetherv1.DownstreamMessage)
		if err := proto.Unmarshal(frame(want), got); err != nil || !proto.Equal(got, want) {
			t.Errorf("got %v, %v; want %v", got, err, want)
		}
	}
}

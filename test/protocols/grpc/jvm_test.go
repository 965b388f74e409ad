//go:build integration && unix

package grpc

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func execute(t *testing.T, dir, program string, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", program, err, out)
	}
}

// writeJVMCopy writes the archive as `make dist` does, and returns its path.
func writeJVMCopy(t *testing.T, dist string) string {
	t.Helper()
	must(t, os.MkdirAll(dist, 0o700))
	archive := filepath.Join(dist, "aether-gateway-jvm-protos.tar")
	execute(t, root, "python3", "scripts/jvm_protos.py", archive)
	return archive
}

// compile returns the descriptors of the files in a directory.
func compile(t *testing.T, dir string) []*descriptorpb.FileDescriptorProto {
	t.Helper()
	out := filepath.Join(t.TempDir(), "set")
	execute(t, dir, "sh", "-c", `protoc --descriptor_set_out="$0" $(find aether -name '*.proto' | sort)`, out)
	encoded, err := os.ReadFile(out)
	must(t, err)
	var set descriptorpb.FileDescriptorSet
	must(t, proto.Unmarshal(encoded, &set))
	return set.GetFile()
}

func eachField(messages []*descriptorpb.DescriptorProto, visit func(message string, field *descriptorpb.FieldDescriptorProto)) {
	for _, message := range messages {
		for _, field := range message.GetField() {
			visit(message.GetName(), field)
		}
		eachField(message.GetNestedType(), visit)
	}
}

// The copy differs only in its options and in the names of fields, which are not on the wire.
// TestJava compiles it; this test needs no JDK.
func TestJVMCopyIsTheSameProtocol(t *testing.T) {
	testservices.Need(t, "python3", "protoc", "tar")
	dir := t.TempDir()
	execute(t, dir, "tar", "-xf", writeJVMCopy(t, dir))
	originals, copies := compile(t, root+"/proto"), compile(t, dir+"/proto")
	if len(copies) != len(originals) {
		t.Fatalf("the copy has %d of %d files", len(copies), len(originals))
	}
	for i, file := range copies {
		if want := "io.github.aethergateway" + strings.TrimPrefix(file.GetPackage(), "aether"); file.GetOptions().GetJavaPackage() != want {
			t.Errorf("%s has the options %v, want the package %s", file.GetName(), file.GetOptions(), want)
		}
		eachField(file.GetMessageType(), func(message string, field *descriptorpb.FieldDescriptorProto) {
			if slices.Contains(takenInJava, field.GetName()) {
				t.Errorf("the getter of %s.%s collides in Java; rename the field", message, field.GetName())
			}
		})
		for _, each := range []*descriptorpb.FileDescriptorProto{file, originals[i]} {
			each.Options = nil
			eachField(each.GetMessageType(), func(_ string, field *descriptorpb.FieldDescriptorProto) { field.Name = nil })
		}
		if !proto.Equal(file, originals[i]) {
			t.Errorf("the copy of %s is another protocol", file.GetName())
		}
	}
}

// takenInJava are the names whose getters a generated message or builder already has, and that protoc does not avoid.
var takenInJava = []string{"descriptor", "default_instance", "parent_for_children"}

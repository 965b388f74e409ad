//go:build integration

package scripts

import (
	"os"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

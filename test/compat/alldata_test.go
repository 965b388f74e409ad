//go:build release

package compat

import (
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// olderApplications are those whose fixtures a release before the newest one has recorded.
var olderApplications = []openFixtureKind{shopFixture, deskFixture, depotFixture, marketFixture, studioFixture, officeFixture, lodgeFixture}

func TestOlderDeploymentsOpenWhole(t *testing.T) {
	slow(t)
	eachRelease(t, releases[:len(releases)-1], expectDeploymentOpens)
}

func TestOlderDeploymentsContinueTheirApplications(t *testing.T) {
	slow(t)
	for _, kind := range olderApplications {
		t.Run(kind.name, func(t *testing.T) {
			t.Parallel()
			kind.expectContinues(t, "serve")
		})
	}
}

// The newest release has no fixtures of these applications, so its programs write them for this test.
func TestApplicationsThatTheNewestReleaseBeginsContinue(t *testing.T) {
	slow(t)
	for _, kind := range olderApplications {
		for name, mode := range fixtureModes {
			t.Run(name+"-"+kind.name, func(t *testing.T) {
				t.Parallel()
				fixture := t.TempDir()
				if t.Run("record", func(t *testing.T) { mode.record(t, newest(), fixture, kind.fill, kind.before...) }) {
					kind.finishFixture(t, mode, fixture)
				}
			})
		}
	}
}

// The upgrade imports pools from Redis, but a deployment need not have one.
func TestUpgradeWithoutRedis(t *testing.T) {
	slow(t)
	fixture := poolsOutsideTheStore.file("serve")
	m := readJSON[manifest](t, fixture+"/manifest.json")
	s := restoreServers(t, fixture, newShift(m.Written, upgradeTime), nil)
	s.redis = ""
	try(command(t, testservices.Gateway(t), s.env(), "migrate", "up")).or(t)

	workspaces := s.serve(t, testservices.Gateway(t)).list(t, "workspace list")
	if !slices.ContainsFunc(workspaces, func(row map[string]any) bool { return row["name"] == workspace }) {
		t.Errorf("workspaces after the upgrade: %v", workspaces)
	}
}

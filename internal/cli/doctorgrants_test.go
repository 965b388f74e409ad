//go:build integration

package cli

import (
	"context"
	"crypto/rand"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestDoctorNamesMissingGrants(t *testing.T) {
	t.Parallel()
	database, role := testservices.Postgres(t).URL(), "serving_"+strings.ToLower(rand.Text())
	owner, err := pgx.Connect(t.Context(), database)
	if err != nil {
		t.Fatal(err)
	}
	defer owner.Close(context.Background())
	run := func(statements string) {
		t.Helper()
		if _, err := owner.Exec(t.Context(), strings.ReplaceAll(statements, "serving;", role+";")); err != nil {
			t.Fatalf("%s: %v", statements, err)
		}
	}
	run("create schema shop; create role " + role + " login password 'secret'")
	u, err := url.Parse(database)
	if err != nil {
		t.Fatal(err)
	}
	query := u.Query()
	query.Set("search_path", "shop")
	u.RawQuery = query.Encode()
	succeed(t, []string{"AETHER_POSTGRES_URL=" + u.String()}, "migrate", "up")
	u.User = url.UserPassword(role, "secret")
	environ := []string{"AETHER_POSTGRES_URL=" + u.String(), "AETHER_DATA_DIR=" + t.TempDir(), "AETHER_JWT_KEY_FILE=" + keyFile(t, "k.hs256")}
	statement := regexp.MustCompile(`(?m)(grant|alter default) .*;$`)
	// repair runs the statements that doctor prints, and returns them.
	repair := func(problem bool) []string {
		t.Helper()
		_, out, _ := command(environ, "", "doctor")
		if strings.Contains(out, "problem  postgres: ") != problem || strings.Contains(out, "migrate up") {
			t.Fatalf("want a problem: %v\n%s", problem, out)
		}
		fixes := statement.FindAllString(strings.ReplaceAll(out, role, "serving"), -1)
		run(strings.Join(fixes, "\n"))
		return fixes
	}

	if fixes := repair(true); !slices.Contains(fixes, "grant usage on schema shop to serving;") {
		t.Errorf("for a role without privileges: %q", fixes)
	}
	var denied string
	err = owner.QueryRow(t.Context(), `select coalesce(string_agg(relname, ' '), '') from pg_class
		where relnamespace = 'shop'::regnamespace and relkind in ('r', 'v') and not has_table_privilege($1, oid, 'select')`, role).Scan(&denied)
	if err != nil || denied != "" {
		t.Errorf("the role still cannot read %s: %v", denied, err)
	}
	run("create table shop.later (id serial)")
	if fixes := repair(false); len(fixes) > 0 {
		t.Errorf("with all privileges, and a later table: %q", fixes)
	}
	for _, c := range []struct {
		privilege string
		needed    bool
	}{
		{"delete on table shop.call_words", true},
		{"select on table shop.workspace_usage", true},
		{"select on table shop.gateway_schema_additions", true},
		{"execute on routine shop.charge(text, text, bigint)", true},
		{"insert, update on table shop.later", false},
		{"usage on sequence shop.later_id_seq", false},
	} {
		run("revoke " + c.privilege + " from public, serving;")
		if fixes, want := repair(c.needed), "grant "+c.privilege+" to serving;"; !slices.Equal(fixes, []string{want}) {
			t.Errorf("got %q, want %q", fixes, want)
		}
	}
}

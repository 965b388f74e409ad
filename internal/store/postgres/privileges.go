package postgres

import (
	"context"
	"fmt"
	"io/fs"
	"regexp"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/migrations"
)

// MissingGrant is a privilege that a role lacks.
type MissingGrant struct {
	// Statement grants it.
	Statement string
	// Needed is set if this program uses the object. Otherwise a later migration may create it, or has done so.
	Needed bool
}

// missingGrants reads the catalog, so it needs no change for a new migration. $1 and $2 are the tables of the
// versions, and $3 has the names that this program's migrations create.
const missingGrants = `with
	-- The server's own lookup would skip a schema that the role may not use.
	home as (select n.oid, n.nspname, c.relowner as owner
		from unnest(string_to_array(current_setting('search_path'), ',')) with ordinality as path (name, position)
		join pg_namespace n on replace(trim(path.name), '"$user"', quote_ident(current_user)) in (n.nspname, '"' || n.nspname || '"') or lower(trim(path.name)) = n.nspname
		join pg_class c on c.relnamespace = n.oid and c.relname = $1 order by position limit 1),
	relations as (select c.oid, c.relkind, c.relowner, format('%I.%I', nspname, c.relname) as name,
			coalesce(parent.relname, c.relname) = any($3) as known, coalesce(parent.relname, c.relname) in ($1, $2) as versions
		from home join pg_class c on c.relnamespace = home.oid
		left join pg_depend d on c.relkind = 'S' and d.classid = 'pg_class'::regclass and d.objid = c.oid and d.deptype = 'a'
		left join pg_class parent on parent.oid = d.refobjid
		where not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and deptype in ('e', 'i'))),
	writes (privilege, position) as (values ('select', 1), ('insert', 2), ('update', 3), ('delete', 4)),
	missing (object, privilege, position, known, owner) as (
		select format('schema %I', nspname), 'usage', 1, true, owner from home where not has_schema_privilege(oid, 'usage')
		union all select 'table ' || name, privilege, position, known or versions, relowner from relations, writes
			where case when relkind in ('r', 'p') and not versions or relkind in ('r', 'v', 'm') and privilege = 'select' then not has_table_privilege(oid, privilege) end
		union all select 'sequence ' || name, 'usage', 1, known, relowner from relations
			where case when relkind = 'S' and not versions then not has_sequence_privilege(oid, 'usage') end
		-- A trigger runs its own function without this privilege.
		union all select format('routine %I.%I(%s)', nspname, proname, oidvectortypes(proargtypes)), 'execute', 1, proname = any($3), proowner
			from home join pg_proc p on pronamespace = home.oid
			where prorettype <> 'trigger'::regtype and not has_function_privilege(p.oid, 'execute')
				and not exists (select from pg_depend where classid = 'pg_proc'::regclass and objid = p.oid and deptype = 'e')),
	future (objects, type, privileges, built_in) as (values
		('tables', 'r', array['select', 'insert', 'update', 'delete'], 'r'), ('sequences', 'S', array['usage'], 's'), ('functions', 'f', array['execute'], 'f'))
	select format('grant %s on %s to %I', string_agg(privilege, ', ' order by position), object, current_user), known
		from missing, home where known or missing.owner = home.owner group by object, known
	union all
	select format('alter default privileges for role %s in schema %I grant %s on %s to %I', owner::regrole, nspname, array_to_string(privileges, ', '), objects, current_user), false
		from home, future
		where not (type <> 'f' and pg_has_role('pg_read_all_data', 'usage') and pg_has_role('pg_write_all_data', 'usage')) and not privileges <@ array(
			select lower(privilege_type) from aclexplode(
				coalesce((select defaclacl from pg_default_acl where defaclrole = owner and defaclobjtype = type::"char" and defaclnamespace = 0), acldefault(built_in::"char", owner))
				|| (select defaclacl from pg_default_acl where defaclrole = owner and defaclobjtype = type::"char" and defaclnamespace = home.oid))
			where grantee = 0 or pg_has_role(grantee, 'usage'))
	order by 1`

// createdName finds the names that a migration gives to objects with privileges.
var createdName = regexp.MustCompile(`(?i)\b(?:create (?:or replace |unlogged |materialized )?(?:table|view|sequence|function|procedure)(?: if not exists)?|rename to) (\w+)`)

// MissingGrants lists the privileges that the role of a URL lacks for serving, on the existing objects and on
// those of later migrations. It works on a schema of any version and behind any pooler, and changes nothing.
func MissingGrants(ctx context.Context, url string) ([]MissingGrant, error) {
	names, err := createdNames()
	if err != nil {
		return nil, err
	}
	t, err := servingTarget(url, defaultTimeout)
	if err != nil {
		return nil, err
	}
	config := t.pool.ConnConfig
	config.DefaultQueryExecMode = pgx.QueryExecModeExec
	passwords := newSecret(config)
	conn, err := pgx.ConnectConfig(ctx, config)
	if err != nil {
		return nil, passwords.wrap("check the privileges", err)
	}
	defer conn.Close(ctx)
	var missing []MissingGrant
	// The planner overestimates the query, and would spend seconds on compiling it.
	begin := pgx.TxOptions{BeginQuery: "begin; set local jit = off; " + t.setStatement(true)}
	err = pgx.BeginTxFunc(ctx, conn, begin, func(tx pgx.Tx) error {
		rows, err := tx.Query(ctx, missingGrants, migrate.VersionTable, migrate.AdditiveTable, names)
		if err == nil {
			missing, err = pgx.CollectRows(rows, pgx.RowToStructByPos[MissingGrant])
		}
		return err
	})
	return missing, passwords.wrap("check the privileges", err)
}

// createdNames returns the names of the tables, views, sequences and functions in this program's migrations.
func createdNames() (names []string, err error) {
	files, err := fs.Glob(migrations.Files, fmt.Sprint(migrate.Postgres, "/*.sql"))
	if err != nil {
		return nil, err
	}
	for _, file := range files {
		text, err := fs.ReadFile(migrations.Files, file)
		if err != nil {
			return nil, err
		}
		for _, match := range createdName.FindAllSubmatch(text, -1) {
			names = append(names, string(match[1]))
		}
	}
	return names, nil
}

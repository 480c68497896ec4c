/**
 * The SQL with which a schema migration (`schema.ts`) gives each new function and table the same owner and grants as
 * the existing ones. A function that is only replaced keeps its owner and grants anyway.
 *
 * The grants matter because running workers, even of an older release, start using the new SQL functions as soon as the
 * migration commits. Without the grants, those workers would fail with a permission error.
 *
 * The owner matters if an administrator runs the migration. The new objects would otherwise belong to the
 * administrator, so the service's own role could not replace them in the next migration.
 */

const IN_SCHEMA = 'pronamespace = (SELECT oid FROM pg_namespace WHERE nspname = current_schema())'

export const GRANT_VARIABLES = 'old_routines oid[]; old_grants jsonb; added record; statement text;'

export const REMEMBER_GRANTS = `
SELECT array_agg(DISTINCT oid), jsonb_agg(json_build_object('proname', proname, 'grantee', grantee, 'is_grantable', is_grantable))
INTO old_routines, old_grants
FROM pg_proc LEFT JOIN aclexplode(coalesce(proacl, acldefault('f', proowner))) ON true WHERE ${IN_SCHEMA};`

/**
 * Sets the owner and the grants of each new function. A new overload gets the grants of the old function with its name.
 * Any other new function may be called by every role that could call an old one.
 */
export const PASS_ON_GRANTS = `
FOR added IN SELECT oid::regprocedure AS routine, proname FROM pg_proc WHERE ${IN_SCHEMA} AND oid <> ALL (old_routines) LOOP
  BEGIN
    EXECUTE format('ALTER ROUTINE %s OWNER TO %s', added.routine, (SELECT relowner::regrole FROM pg_class WHERE oid = 'queues'::regclass));
  -- The tables' owner may lack CREATE on the schema, and then cannot own the function. The grants below still let that
  -- role call it.
  EXCEPTION WHEN insufficient_privilege THEN NULL;
  END;
  EXECUTE format('REVOKE ALL ON ROUTINE %s FROM PUBLIC', added.routine);
  FOR statement IN
    SELECT DISTINCT format('GRANT EXECUTE ON ROUTINE %s TO %s %s', added.routine,
      CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END, CASE WHEN is_grantable THEN 'WITH GRANT OPTION' END)
    FROM jsonb_to_recordset(old_grants) AS given(proname name, grantee oid, is_grantable boolean)
    WHERE grantee IS NOT NULL
      AND (proname = added.proname OR NOT old_grants @> jsonb_build_array(jsonb_build_object('proname', added.proname)))
  LOOP EXECUTE statement; END LOOP;
END LOOP;`

/** Returns the SQL that gives a new table the owner and the grants of the table `queues`. */
export function passOnTableGrants(table: string): string {
  return `
BEGIN
  EXECUTE format('ALTER TABLE ${table} OWNER TO %s', (SELECT relowner::regrole FROM pg_class WHERE oid = 'queues'::regclass));
EXCEPTION WHEN insufficient_privilege THEN NULL;
END;
FOR statement IN
  SELECT format('GRANT %s ON ${table} TO %s %s', privilege_type,
    CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END, CASE WHEN is_grantable THEN 'WITH GRANT OPTION' END)
  FROM pg_class, aclexplode(coalesce(relacl, acldefault('r', relowner)))
  WHERE oid = 'queues'::regclass AND grantee <> (SELECT relowner FROM pg_class WHERE oid = '${table}'::regclass)
LOOP EXECUTE statement; END LOOP;`
}

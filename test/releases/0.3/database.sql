SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA public;
COMMENT ON SCHEMA public IS 'standard public schema';
CREATE SCHEMA sms;
CREATE TYPE sms.transition AS (
	state text,
	at timestamp with time zone,
	machine_id text,
	link_id text,
	reason text
);
CREATE FUNCTION public.note_touched_row() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
     INSERT INTO touched_row SELECT DISTINCT id FROM (VALUES (OLD.id), (NEW.id)) ids (id) WHERE id IS NOT NULL;
     RETURN NULL;
   END $$;
CREATE FUNCTION public.raise_serial() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
     NEW.serial := greatest(OLD.serial + 1, extract(epoch FROM clock_timestamp())::bigint);
     RETURN NEW;
   END $$;
CREATE FUNCTION public.site_domains_follow() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
   DECLARE
     added text[] := ARRAY(
       SELECT new_domain FROM changed, unnest(domains) new_domain WHERE state <> 'archived'
         AND NOT EXISTS (SELECT FROM site_domain d WHERE d.domain = new_domain AND d.site_id = changed.id));
     twin text;
   BEGIN
     
  DELETE FROM site_domain WHERE site_id IN (SELECT id FROM changed);
  INSERT INTO site_domain (domain, site_id)
    SELECT domain, id FROM changed, unnest(domains) domain WHERE state <> 'archived';
     SELECT other.domain INTO twin FROM unnest(added) new_domain
       CROSS JOIN LATERAL (VALUES ('www.' || new_domain), (substring(new_domain FROM '^www[.](.*)$'))) twins (domain)
       JOIN site_domain own ON own.domain = new_domain
       JOIN site_domain other ON other.domain = twins.domain AND other.site_id <> own.site_id LIMIT 1;
     IF twin IS NOT NULL THEN
       RAISE unique_violation USING MESSAGE = 'another site serves ' || twin;
     END IF;
     RETURN NULL;
   END $_$;
CREATE FUNCTION public.site_store_stays() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
   BEGIN
     NEW.store_id := coalesce((SELECT store_id FROM site_identity WHERE name = NEW.name), NEW.store_id);
     RETURN NEW;
   END $$;
CREATE FUNCTION public.stamp_owning_site() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
     UPDATE site_stamp SET stamp = DEFAULT WHERE site_id IN (OLD.site_id, NEW.site_id);
     RETURN NULL;
   END $$;
CREATE FUNCTION public.stamp_site() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
     INSERT INTO site_stamp (site_id) VALUES (NEW.id) ON CONFLICT (site_id) DO UPDATE SET stamp = DEFAULT;
     RETURN NULL;
   END $$;
CREATE FUNCTION public.stamp_sites_with_zones() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
     UPDATE site_stamp SET stamp = DEFAULT WHERE site_id IN (SELECT site_id FROM site_object WHERE kind = 'dns-zone');
     RETURN NULL;
   END $$;
CREATE FUNCTION sms.log_opt_out() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    BEGIN
      LOCK TABLE sms.opt_out_change IN EXCLUSIVE MODE;
      DELETE FROM sms.opt_out_change WHERE number IN (OLD.number, NEW.number);
      INSERT INTO sms.opt_out_change (number, is_out)
        SELECT DISTINCT number, number IS NOT DISTINCT FROM NEW.number
        FROM unnest(ARRAY[OLD.number, NEW.number]) AS number WHERE number IS NOT NULL;
      RETURN NULL;
    END $$;
CREATE FUNCTION sms.note_late_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
    BEGIN INSERT INTO sms.late_change VALUES (OLD.id, OLD.state, NEW.state); RETURN NULL; END $$;
SET default_tablespace = '';
CREATE TABLE public.access_grant (
    user_id character(26) NOT NULL,
    resource text NOT NULL,
    resource_id character(26) NOT NULL,
    scopes text[] NOT NULL,
    CONSTRAINT access_grant_resource_check CHECK ((resource = ANY (ARRAY['virtual-service'::text, 'node'::text, 'site'::text])))
);
CREATE TABLE public.acme_account (
    is_only boolean DEFAULT true NOT NULL,
    encrypted_key text NOT NULL,
    thumbprint text NOT NULL,
    CONSTRAINT acme_account_is_only_check CHECK (is_only)
);
CREATE TABLE public.address (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    address text NOT NULL,
    family text NOT NULL,
    prefix_length integer NOT NULL,
    purpose text NOT NULL,
    description text DEFAULT ''::text NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    preferred_director_id character(26),
    CONSTRAINT address_family_check CHECK ((family = ANY (ARRAY['ipv4'::text, 'ipv6'::text]))),
    CONSTRAINT address_purpose_check CHECK ((purpose = ANY (ARRAY['virtual-ip'::text, 'quorum-ip'::text])))
);
CREATE TABLE public.adopted_address (
    address_id character(26) NOT NULL,
    adopted_at timestamp(3) with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.adopted_service (
    virtual_service_id character(26) NOT NULL,
    service_key text NOT NULL,
    adopted_at timestamp(3) with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.alarm (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    code text NOT NULL,
    severity text NOT NULL,
    subject_type text NOT NULL,
    subject_id text NOT NULL,
    subject_name text NOT NULL,
    message text NOT NULL,
    hint text NOT NULL,
    occurrences integer DEFAULT 1 NOT NULL,
    last_at timestamp with time zone NOT NULL,
    cleared_at timestamp with time zone,
    acknowledged_at timestamp with time zone,
    acknowledged_by jsonb,
    CONSTRAINT alarm_severity_check CHECK ((severity = ANY (ARRAY['warning'::text, 'error'::text])))
);
CREATE TABLE public.alarm_notice (
    id character(26) NOT NULL,
    recipient text NOT NULL,
    subject text NOT NULL,
    body text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL,
    "position" bigint NOT NULL,
    way text DEFAULT 'mail'::text NOT NULL,
    trap jsonb,
    fault text,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE SEQUENCE public.alarm_notice_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE public.alarm_notice_position_seq OWNED BY public.alarm_notice."position";
CREATE TABLE public.alarm_notification (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    is_enabled boolean NOT NULL,
    emails text[] NOT NULL,
    phones text[] NOT NULL,
    sender text NOT NULL,
    least_severity text NOT NULL,
    mail jsonb,
    provider jsonb,
    snmp jsonb,
    repeat_minutes integer,
    escalation jsonb,
    muted_until timestamp(3) with time zone,
    panel_url text
);
CREATE TABLE public.alarm_told (
    alarm_id character(26) NOT NULL,
    severity text NOT NULL,
    first_at timestamp with time zone DEFAULT now() NOT NULL,
    last_at timestamp with time zone DEFAULT now() NOT NULL,
    is_escalated boolean DEFAULT false NOT NULL,
    is_over boolean NOT NULL,
    is_flapping boolean DEFAULT false NOT NULL
);
CREATE TABLE public.api_token (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    user_id character(26) NOT NULL,
    name text NOT NULL,
    scopes text[] NOT NULL,
    token_hash text NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    last_used_at timestamp with time zone,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    allowed_networks text[] DEFAULT '{}'::text[] NOT NULL,
    has_all_scopes boolean DEFAULT false NOT NULL
);
CREATE TABLE public.app_user (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    name text NOT NULL,
    display_name text DEFAULT ''::text NOT NULL,
    role text NOT NULL,
    password_hash text NOT NULL,
    must_change_password boolean DEFAULT false NOT NULL,
    is_enabled boolean DEFAULT true NOT NULL,
    failed_log_ins integer DEFAULT 0 NOT NULL,
    locked_until timestamp with time zone,
    last_log_in_at timestamp with time zone,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    totp_secret text,
    totp_confirmed_at timestamp with time zone,
    totp_last_step bigint,
    recovery_code_hashes text[] DEFAULT '{}'::text[] NOT NULL,
    origin text DEFAULT 'own'::text NOT NULL,
    external_id text,
    CONSTRAINT app_user_origin_check CHECK ((origin = ANY (ARRAY['own'::text, 'ldap'::text, 'oidc'::text]))),
    CONSTRAINT app_user_role_check CHECK ((role = ANY (ARRAY['admin'::text, 'operator'::text, 'viewer'::text, 'customer'::text])))
);
CREATE TABLE public.arbiter (
    is_only boolean DEFAULT true NOT NULL,
    record jsonb NOT NULL,
    CONSTRAINT arbiter_is_only_check CHECK (is_only)
);
CREATE TABLE public.audit_entry (
    "position" bigint NOT NULL,
    id character(26) NOT NULL,
    at timestamp with time zone NOT NULL,
    actor jsonb NOT NULL,
    remote_address text NOT NULL,
    trace_id text NOT NULL,
    action text NOT NULL,
    subject_type text NOT NULL,
    subject_id text NOT NULL,
    subject_name text NOT NULL,
    before jsonb,
    after jsonb,
    result text NOT NULL,
    operation_id character(26),
    previous_hash text NOT NULL,
    hash text NOT NULL
);
CREATE TABLE public.automatic_certificate (
    id text NOT NULL,
    site_id character(26),
    chain text,
    encrypted_key text,
    issued jsonb,
    progress jsonb NOT NULL,
    inputs text NOT NULL,
    due_at timestamp with time zone NOT NULL
);
CREATE TABLE public.backup_schedule (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.certificate_authority (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.change_control (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    kept_revisions integer NOT NULL,
    max_services integer NOT NULL,
    max_servers integer NOT NULL,
    max_server_percent integer NOT NULL,
    CONSTRAINT change_control_kept_revisions_check CHECK (((kept_revisions >= 1) AND (kept_revisions <= 100000))),
    CONSTRAINT change_control_max_server_percent_check CHECK (((max_server_percent >= 0) AND (max_server_percent <= 100))),
    CONSTRAINT change_control_max_servers_check CHECK ((max_servers >= 0)),
    CONSTRAINT change_control_max_services_check CHECK ((max_services >= 0))
);
CREATE TABLE public.change_set (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    title text NOT NULL,
    state text NOT NULL,
    actor jsonb NOT NULL,
    operation_id character(26),
    applied_at timestamp with time zone,
    CONSTRAINT change_set_state_check CHECK ((state = ANY (ARRAY['open'::text, 'applied'::text])))
);
CREATE TABLE public.change_set_item (
    id character(26) NOT NULL,
    change_set_id character(26) NOT NULL,
    action text NOT NULL,
    resource text NOT NULL,
    object_id character(26) NOT NULL,
    virtual_service_id character(26),
    base_revision integer,
    sealed_body text,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    CONSTRAINT change_set_item_action_check CHECK ((action = ANY (ARRAY['create'::text, 'update'::text, 'delete'::text])))
);
CREATE TABLE public.cluster (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    name text,
    topology text,
    quorum_ip text,
    epoch double precision DEFAULT 0 NOT NULL,
    endpoints_sequence integer DEFAULT 1 NOT NULL,
    set_up_at timestamp with time zone,
    min_healthy_nodes integer,
    manager_pair jsonb,
    CONSTRAINT cluster_topology_check CHECK ((topology = ANY (ARRAY['one-nic'::text, 'two-nic'::text])))
);
CREATE TABLE public.command (
    id character(26) NOT NULL,
    machine_id character(26) NOT NULL,
    machine_name text NOT NULL,
    type text NOT NULL,
    payload jsonb NOT NULL,
    operation_id character(26) NOT NULL,
    step text NOT NULL,
    state text NOT NULL,
    state_revision integer,
    superseded_by character(26),
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    outcome jsonb,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    sent_at timestamp with time zone,
    finished_at timestamp with time zone,
    CONSTRAINT command_state_check CHECK ((state = ANY (ARRAY['pending'::text, 'sent'::text, 'acknowledged'::text, 'superseded'::text, 'cancelled'::text])))
);
CREATE TABLE public.configuration_change (
    "position" bigint NOT NULL,
    at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    change text NOT NULL,
    subject_type text NOT NULL,
    subject_id text NOT NULL,
    subject_name text NOT NULL,
    cause text NOT NULL
);
ALTER TABLE public.configuration_change ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.configuration_change_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.configuration_object (
    type text NOT NULL,
    id character(26) NOT NULL,
    from_revision integer NOT NULL,
    to_revision integer,
    name text NOT NULL,
    object_revision integer NOT NULL,
    body jsonb NOT NULL
);
CREATE TABLE public.configuration_revision (
    number integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    title text NOT NULL,
    action text NOT NULL,
    actor jsonb NOT NULL,
    operation_id character(26),
    state text DEFAULT 'applied'::text NOT NULL,
    confirm_by timestamp with time zone,
    health_before jsonb DEFAULT '[]'::jsonb NOT NULL,
    reason text,
    CONSTRAINT configuration_revision_state_check CHECK ((state = ANY (ARRAY['applied'::text, 'unconfirmed'::text, 'confirmed'::text, 'rolled-back'::text, 'undone'::text])))
);
CREATE TABLE public.cron_run (
    job_id character(26) NOT NULL,
    due_at timestamp with time zone NOT NULL,
    trigger text NOT NULL,
    state text NOT NULL,
    node_id character(26),
    started_at timestamp with time zone,
    duration_ms double precision,
    exit_status integer,
    output text NOT NULL
);
CREATE TABLE public.database_claim (
    id character(26) NOT NULL,
    kind text NOT NULL,
    name text NOT NULL,
    site_id character(26) NOT NULL,
    service_id character(26),
    purged_at timestamp(3) with time zone
);
CREATE TABLE public.database_service (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.director_settings (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    machine_id character(26),
    settings jsonb NOT NULL
);
CREATE TABLE public.dns_service (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.drain (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    operation_id character(26) NOT NULL,
    title text NOT NULL,
    actor jsonb NOT NULL,
    subject jsonb NOT NULL,
    mode text NOT NULL,
    deadline_seconds integer,
    on_deadline text NOT NULL,
    hold_seconds integer,
    ignores_capacity boolean NOT NULL,
    state text NOT NULL,
    batch integer DEFAULT 0 NOT NULL,
    is_released boolean DEFAULT false NOT NULL,
    ended_at timestamp with time zone,
    deletes boolean DEFAULT false NOT NULL,
    CONSTRAINT drain_mode_check CHECK ((mode = ANY (ARRAY['graceful'::text, 'firm'::text, 'immediate'::text]))),
    CONSTRAINT drain_on_deadline_check CHECK ((on_deadline = ANY (ARRAY['stop'::text, 'force'::text, 'give-up'::text])))
);
CREATE TABLE public.drain_server (
    drain_id character(26) NOT NULL,
    real_server_id character(26) NOT NULL,
    virtual_service_id character(26) NOT NULL,
    node_id character(26),
    name text NOT NULL,
    batch integer NOT NULL,
    state text NOT NULL,
    mode text NOT NULL,
    began_at timestamp with time zone,
    deadline_at timestamp with time zone,
    drained_at timestamp with time zone,
    returned_at timestamp with time zone,
    was_draining boolean DEFAULT false NOT NULL
);
CREATE TABLE public.event (
    "position" bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    type text NOT NULL,
    severity text NOT NULL,
    subject_type text NOT NULL,
    subject_id text,
    subject_name text NOT NULL,
    message text NOT NULL,
    steps jsonb DEFAULT '[]'::jsonb NOT NULL,
    is_echo boolean DEFAULT false NOT NULL,
    CONSTRAINT event_severity_check CHECK ((severity = ANY (ARRAY['info'::text, 'warning'::text, 'error'::text])))
);
CREATE SEQUENCE public.event_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE public.event_position_seq OWNED BY public.event."position";
CREATE TABLE public.failover_count (
    role_id character(26) NOT NULL,
    cause text NOT NULL,
    count integer NOT NULL
);
CREATE TABLE public.given_fsid (
    fsid integer NOT NULL,
    store_id character(26) NOT NULL
);
CREATE TABLE public.ha_run (
    is_only boolean DEFAULT true NOT NULL,
    run jsonb NOT NULL,
    CONSTRAINT ha_run_is_only_check CHECK (is_only)
);
CREATE TABLE public.idempotency_record (
    actor_id text NOT NULL,
    key text NOT NULL,
    fingerprint text NOT NULL,
    state text NOT NULL,
    boot_id text NOT NULL,
    operation_id character(26),
    status integer,
    headers jsonb,
    body jsonb,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    CONSTRAINT idempotency_record_state_check CHECK ((state = ANY (ARRAY['running'::text, 'committed'::text, 'answered'::text])))
);
CREATE TABLE public.imported_service (
    import_id character(26) NOT NULL,
    "position" integer NOT NULL,
    name text NOT NULL,
    service_key text NOT NULL,
    body text NOT NULL,
    is_skipped boolean DEFAULT false NOT NULL,
    virtual_service_id character(26)
);
CREATE TABLE public.join_request (
    id character(26) NOT NULL,
    revision integer DEFAULT 1 NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    node_id character(26) NOT NULL,
    hostname text NOT NULL,
    addresses text[] NOT NULL,
    port integer NOT NULL,
    fingerprint text NOT NULL,
    expires_at timestamp(3) with time zone NOT NULL,
    remote_address text NOT NULL,
    invited_by jsonb NOT NULL,
    sealed text NOT NULL,
    operation_id character(26)
);
CREATE TABLE public.join_token (
    id character(26) NOT NULL,
    token_hash text NOT NULL,
    created_by jsonb NOT NULL,
    expires_at timestamp(3) with time zone NOT NULL,
    used_at timestamp(3) with time zone
);
CREATE TABLE public.machine (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    name text NOT NULL,
    roles text[] NOT NULL,
    state text NOT NULL,
    is_in_maintenance boolean DEFAULT false NOT NULL,
    hostname text NOT NULL,
    addresses jsonb NOT NULL,
    agent_port integer NOT NULL,
    facts jsonb,
    certificate_serial text,
    certificate_expires_at timestamp with time zone,
    redis_hash text,
    join_secret_hash text,
    joined_at timestamp with time zone,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    CONSTRAINT machine_state_check CHECK ((state = ANY (ARRAY['joining'::text, 'member'::text, 'leaving'::text, 'quarantined'::text])))
);
CREATE TABLE public.machine_state (
    machine_id character(26) NOT NULL,
    revision integer NOT NULL,
    document jsonb NOT NULL,
    operation_id character(26),
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    left_out text[] DEFAULT '{}'::text[] NOT NULL,
    shared_lists text[]
);
CREATE TABLE public.mail_relay (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.mail_service (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.manager_lease (
    is_only boolean DEFAULT true NOT NULL,
    holder text,
    name text NOT NULL,
    place text NOT NULL,
    pid integer NOT NULL,
    renewed_at timestamp with time zone NOT NULL,
    CONSTRAINT manager_lease_is_only_check CHECK (is_only)
);
CREATE TABLE public.manager_settings (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    min_tls_version text DEFAULT '1.2'::text NOT NULL,
    certificate_pem text,
    sealed_key text,
    CONSTRAINT manager_settings_check CHECK (((certificate_pem IS NULL) = (sealed_key IS NULL))),
    CONSTRAINT manager_settings_min_tls_version_check CHECK ((min_tls_version = ANY (ARRAY['1.2'::text, '1.3'::text])))
);
CREATE TABLE public.node_maintenance (
    machine_id character(26) NOT NULL,
    revision integer DEFAULT 1 NOT NULL,
    started_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    ends_at timestamp(3) with time zone,
    reason text NOT NULL,
    at_expiry text NOT NULL,
    started_by jsonb NOT NULL,
    overdue_at timestamp(3) with time zone,
    CONSTRAINT node_maintenance_at_expiry_check CHECK ((at_expiry = ANY (ARRAY['return'::text, 'keep'::text])))
);
CREATE TABLE public.node_task (
    operation_id character(26) NOT NULL,
    machine_id character(26) NOT NULL,
    kind text NOT NULL,
    input jsonb NOT NULL,
    sealed text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT node_task_kind_check CHECK ((kind = ANY (ARRAY['add'::text, 'remove'::text, 'test'::text])))
);
CREATE TABLE public.node_test (
    id character(26) NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    operation_id character(26) NOT NULL,
    node_id character(26) NOT NULL,
    hostname text NOT NULL,
    roles text[] NOT NULL,
    verdict text NOT NULL,
    checks jsonb NOT NULL,
    CONSTRAINT node_test_verdict_check CHECK ((verdict = ANY (ARRAY['pass'::text, 'warn'::text, 'fail'::text])))
);
CREATE TABLE public.node_usage (
    machine_id character(26) NOT NULL,
    hour timestamp with time zone NOT NULL,
    busy_processors double precision NOT NULL,
    used_memory_bytes double precision NOT NULL
);
CREATE TABLE public.observation (
    machine_id character(26) NOT NULL,
    report jsonb NOT NULL,
    observed_at timestamp with time zone NOT NULL
);
CREATE TABLE public.observed_status (
    subject_type text NOT NULL,
    subject_id character(26) NOT NULL,
    state text NOT NULL,
    reason text NOT NULL,
    since timestamp with time zone NOT NULL
);
CREATE TABLE public.operation (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    kind text NOT NULL,
    title text NOT NULL,
    state text NOT NULL,
    percent integer DEFAULT 0 NOT NULL,
    subject_type text,
    subject_id text,
    subject_name text,
    actor jsonb NOT NULL,
    result jsonb,
    error jsonb,
    finished_at timestamp with time zone,
    warning text
);
CREATE TABLE public.operation_log (
    "position" bigint NOT NULL,
    operation_id character(26) NOT NULL,
    at timestamp with time zone NOT NULL,
    line text NOT NULL
);
CREATE SEQUENCE public.operation_log_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE public.operation_log_position_seq OWNED BY public.operation_log."position";
CREATE TABLE public.operation_step (
    operation_id character(26) NOT NULL,
    name text NOT NULL,
    "position" integer NOT NULL,
    title text NOT NULL,
    state text NOT NULL,
    detail text,
    started_at timestamp with time zone,
    finished_at timestamp with time zone
);
CREATE TABLE public.policy (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    name text NOT NULL,
    description text DEFAULT ''::text NOT NULL,
    is_default boolean DEFAULT false NOT NULL,
    scheduler text NOT NULL,
    scheduler_flags text[] DEFAULT '{}'::text[] NOT NULL,
    persistence jsonb,
    health jsonb,
    pool jsonb,
    forwarding_method text,
    tags text[] DEFAULT '{}'::text[] NOT NULL
);
CREATE TABLE public.preparation_change (
    machine_id character(26) NOT NULL,
    name text NOT NULL,
    preparation jsonb NOT NULL,
    phase text NOT NULL,
    revision integer NOT NULL,
    directors jsonb NOT NULL,
    operation_id character(26),
    CONSTRAINT preparation_change_phase_check CHECK ((phase = ANY (ARRAY['arriving'::text, 'failed'::text, 'departing'::text, 'departed'::text])))
);
CREATE TABLE public.real_server (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    virtual_service_id character(26) NOT NULL,
    node_id character(26),
    address text NOT NULL,
    port integer NOT NULL,
    forwarding_method text NOT NULL,
    weight integer NOT NULL,
    upper_threshold integer DEFAULT 0 NOT NULL,
    lower_threshold integer DEFAULT 0 NOT NULL,
    admin_state text DEFAULT 'enabled'::text NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    tunnel jsonb,
    drain_mode text DEFAULT 'graceful'::text NOT NULL,
    check_path text,
    CONSTRAINT real_server_weight_check CHECK ((weight >= 0))
);
CREATE TABLE public.redundancy_group (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.redundancy_settings (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    spec jsonb NOT NULL,
    disabled jsonb,
    fence_devices jsonb DEFAULT '{}'::jsonb NOT NULL
);
CREATE TABLE public.report_cursor (
    machine_id character(26) NOT NULL,
    entry_id text NOT NULL
);
CREATE TABLE public.retired_machine (
    machine_id character(26) NOT NULL,
    state_revision integer NOT NULL
);
CREATE TABLE public.rolling_run (
    is_only boolean DEFAULT true NOT NULL,
    id character(26) NOT NULL,
    revision integer NOT NULL,
    kind text NOT NULL,
    state text NOT NULL,
    is_cancelling boolean NOT NULL,
    is_restored boolean NOT NULL,
    version text,
    terms jsonb NOT NULL,
    steps jsonb NOT NULL,
    failure jsonb,
    operation_id character(26),
    started_by jsonb NOT NULL,
    created_at timestamp(3) with time zone NOT NULL,
    finished_at timestamp(3) with time zone,
    CONSTRAINT rolling_run_is_only_check CHECK (is_only),
    CONSTRAINT rolling_run_kind_check CHECK ((kind = ANY (ARRAY['reboot'::text, 'upgrade'::text]))),
    CONSTRAINT rolling_run_state_check CHECK ((state = ANY (ARRAY['running'::text, 'succeeded'::text, 'failed'::text, 'cancelled'::text])))
);
CREATE TABLE public.schema_migration (
    id integer NOT NULL,
    "timestamp" bigint NOT NULL,
    name character varying NOT NULL
);
CREATE SEQUENCE public.schema_migration_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE public.schema_migration_id_seq OWNED BY public.schema_migration.id;
CREATE TABLE public.service_domain (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.service_import (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    source text NOT NULL,
    director_id character(26),
    found_addresses jsonb NOT NULL,
    not_taken jsonb NOT NULL,
    CONSTRAINT service_import_source_check CHECK ((source = ANY (ARRAY['keepalived'::text, 'ldirectord'::text, 'ipvsadm-save'::text, 'director'::text])))
);
CREATE TABLE public.session (
    id character(26) NOT NULL,
    user_id character(26) NOT NULL,
    token_hash text NOT NULL,
    remote_address text NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    last_used_at timestamp with time zone,
    kind text DEFAULT 'bearer'::text NOT NULL,
    user_agent text DEFAULT ''::text NOT NULL,
    CONSTRAINT session_kind_check CHECK ((kind = ANY (ARRAY['bearer'::text, 'cookie'::text])))
);
CREATE TABLE public.shared_object (
    hash text NOT NULL COLLATE pg_catalog."C",
    body jsonb NOT NULL
);
CREATE TABLE public.site (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    description text DEFAULT ''::text NOT NULL,
    uid integer NOT NULL,
    domains text[] NOT NULL,
    store_id character(26) NOT NULL,
    quota_bytes double precision NOT NULL,
    quota_files integer NOT NULL,
    virtual_ip text NOT NULL,
    php boolean NOT NULL,
    certificate text,
    certificate_key text,
    redirects_to_https boolean DEFAULT false NOT NULL,
    state text NOT NULL,
    archived_at timestamp(3) with time zone,
    keeps_files_open boolean DEFAULT false NOT NULL,
    stopped_by_grant boolean DEFAULT false NOT NULL,
    domains_around_at_deletion text[],
    document_root text DEFAULT ''::text NOT NULL,
    php_settings jsonb DEFAULT '{}'::jsonb NOT NULL,
    limits jsonb DEFAULT '{}'::jsonb NOT NULL,
    automatic_https text DEFAULT 'enabled'::text NOT NULL,
    uses_apache boolean DEFAULT false NOT NULL,
    CONSTRAINT site_state_check CHECK ((state = ANY (ARRAY['active'::text, 'suspended'::text, 'archived'::text])))
);
CREATE TABLE public.site_copy (
    name text NOT NULL,
    uid integer NOT NULL,
    store_id character(26) NOT NULL,
    state text NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL,
    until timestamp with time zone,
    CONSTRAINT site_copy_state_check CHECK ((state = ANY (ARRAY['arriving'::text, 'kept'::text, 'released'::text])))
);
CREATE TABLE public.site_domain (
    domain text NOT NULL,
    site_id character(26) NOT NULL
);
CREATE TABLE public.site_identity (
    name text NOT NULL,
    uid integer NOT NULL,
    site_id character(26) NOT NULL,
    store_id character(26) NOT NULL,
    purged_at timestamp(3) with time zone
);
CREATE TABLE public.site_move (
    id character(26) NOT NULL,
    operation_id character(26) NOT NULL,
    "position" integer NOT NULL,
    site_id character(26) NOT NULL,
    name text NOT NULL,
    uid integer NOT NULL,
    from_store character(26) NOT NULL,
    to_store character(26) NOT NULL,
    kept_days integer NOT NULL,
    max_pause_seconds integer NOT NULL,
    phase text DEFAULT 'waiting'::text NOT NULL,
    attempt integer DEFAULT 0 NOT NULL,
    awaited jsonb DEFAULT '{}'::jsonb NOT NULL,
    phase_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    paused_at timestamp with time zone,
    pause_ms integer,
    ended_at timestamp with time zone,
    copier_id character(26),
    together boolean DEFAULT false NOT NULL,
    files bigint,
    last_round_ms integer
);
CREATE TABLE public.site_node (
    machine_id character(26) NOT NULL
);
CREATE TABLE public.site_object (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    kind text NOT NULL,
    site_id character(26) NOT NULL,
    spec jsonb NOT NULL,
    runtime jsonb DEFAULT '{}'::jsonb NOT NULL
);
CREATE TABLE public.site_roll (
    machine_id character(26) NOT NULL,
    waiting jsonb,
    taking jsonb
);
CREATE TABLE public.site_roll_operation (
    operation_id character(26) NOT NULL
);
CREATE TABLE public.site_stamp (
    site_id character(26) NOT NULL,
    stamp bigint DEFAULT ((random() * ('9000000000000000'::numeric)::double precision))::bigint NOT NULL,
    serial bigint DEFAULT (EXTRACT(epoch FROM clock_timestamp()))::bigint NOT NULL
);
CREATE TABLE public.site_traffic (
    site_id character(26) NOT NULL,
    day date NOT NULL,
    node_id text NOT NULL,
    requests bigint NOT NULL,
    received_bytes bigint NOT NULL,
    sent_bytes bigint NOT NULL
);
CREATE TABLE public.site_usage (
    site_id character(26) NOT NULL,
    day timestamp with time zone NOT NULL,
    used_bytes double precision NOT NULL
);
CREATE TABLE public.sms_account (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.sms_block_list (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.sms_group (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.sms_keyword (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL,
    "order" integer NOT NULL
);
CREATE TABLE public.sms_link (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.sms_monitor (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.sms_pair (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.sms_route (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    spec jsonb NOT NULL,
    "order" integer NOT NULL
);
CREATE TABLE public.sms_settings (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    spec jsonb NOT NULL
);
CREATE TABLE public.statistics_counter (
    series_id integer NOT NULL,
    at timestamp with time zone NOT NULL,
    since timestamp with time zone NOT NULL,
    epoch bigint NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE public.statistics_hour (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
)
PARTITION BY RANGE (at);
CREATE TABLE public.statistics_hour_1796256000 (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
);
CREATE TABLE public.statistics_hour_1798848000 (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
);
CREATE TABLE public.statistics_minute (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
)
PARTITION BY RANGE (at);
CREATE TABLE public.statistics_minute_1798761600 (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
);
CREATE TABLE public.statistics_minute_1798848000 (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
);
CREATE TABLE public.statistics_roll_up (
    grain text NOT NULL,
    done_until timestamp with time zone NOT NULL,
    CONSTRAINT statistics_roll_up_grain_check CHECK ((grain = ANY (ARRAY['minute'::text, 'hour'::text])))
);
CREATE TABLE public.statistics_second (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
)
PARTITION BY RANGE (at);
CREATE TABLE public.statistics_second_1798765200 (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
);
CREATE TABLE public.statistics_second_1798765800 (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
);
CREATE TABLE public.statistics_second_1798766400 (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
);
CREATE TABLE public.statistics_second_1798767000 (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
);
CREATE TABLE public.statistics_second_1798767600 (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
);
CREATE TABLE public.statistics_second_1798768200 (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
);
CREATE TABLE public.statistics_second_1798768800 (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
);
CREATE TABLE public.statistics_second_1798769400 (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
);
CREATE TABLE public.statistics_second_1798770000 (
    at timestamp with time zone NOT NULL,
    connections bigint NOT NULL,
    packets_in bigint NOT NULL,
    packets_out bigint NOT NULL,
    bytes_in bigint NOT NULL,
    bytes_out bigint NOT NULL,
    series_id integer NOT NULL,
    seconds integer NOT NULL,
    active_connections integer NOT NULL,
    inactive_connections integer NOT NULL,
    persistent_connections integer NOT NULL
);
CREATE TABLE public.statistics_series (
    id integer NOT NULL,
    machine_id character(26) NOT NULL,
    service_id text DEFAULT ''::text NOT NULL,
    server_id text DEFAULT ''::text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE public.statistics_series ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.statistics_series_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.store (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    name text NOT NULL,
    description text DEFAULT ''::text NOT NULL,
    kind text NOT NULL,
    node_id character(26),
    size_bytes double precision,
    device text,
    servers text[],
    path text,
    nfs_version text,
    fsid integer,
    is_default boolean DEFAULT false NOT NULL,
    replica jsonb,
    quota_path text,
    CONSTRAINT store_kind_check CHECK ((kind = ANY (ARRAY['machine'::text, 'external'::text])))
);
CREATE TABLE public.store_usage (
    store_id character(26) NOT NULL,
    hour timestamp with time zone NOT NULL,
    used_bytes double precision NOT NULL,
    total_bytes double precision NOT NULL
);
CREATE TABLE public.touched_row (
    id character(26) NOT NULL
);
CREATE TABLE public.unasked_address (
    address_id character(26) NOT NULL
);
CREATE TABLE public.upload_identity (
    is_only boolean DEFAULT true NOT NULL,
    identity jsonb NOT NULL,
    CONSTRAINT upload_identity_is_only_check CHECK (is_only)
);
CREATE TABLE public.user_sources (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    ldap jsonb DEFAULT '{}'::jsonb NOT NULL,
    ldap_secret text,
    oidc jsonb DEFAULT '{}'::jsonb NOT NULL,
    oidc_secret text
);
CREATE TABLE public.virtual_service (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    name text NOT NULL,
    kind text NOT NULL,
    family text NOT NULL,
    protocol text,
    address text,
    port integer,
    firewall_mark bigint,
    scheduler text NOT NULL,
    scheduler_flags text[] DEFAULT '{}'::text[] NOT NULL,
    persistence jsonb,
    one_packet boolean DEFAULT false NOT NULL,
    is_enabled boolean DEFAULT true NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    health jsonb NOT NULL,
    pool jsonb NOT NULL,
    director_ids text[],
    policy_id character(26),
    overrides text[] NOT NULL,
    addresses text[],
    ports text[],
    CONSTRAINT virtual_service_family_check CHECK ((family = ANY (ARRAY['ipv4'::text, 'ipv6'::text]))),
    CONSTRAINT virtual_service_kind_check CHECK ((kind = ANY (ARRAY['address'::text, 'firewall-mark'::text, 'ports'::text]))),
    CONSTRAINT virtual_service_marked CHECK (((kind = 'address'::text) = (firewall_mark IS NULL))),
    CONSTRAINT virtual_service_packets CHECK (((kind = 'ports'::text) = ((addresses IS NOT NULL) AND (ports IS NOT NULL)))),
    CONSTRAINT virtual_service_place CHECK ((((kind = 'address'::text) = ((port IS NOT NULL) AND (protocol IS NOT NULL))) AND ((kind = 'firewall-mark'::text) = (address IS NULL))))
);
CREATE TABLE public.watch (
    is_only boolean DEFAULT true NOT NULL,
    looked_at timestamp with time zone NOT NULL,
    gaps jsonb NOT NULL,
    CONSTRAINT watch_is_only_check CHECK (is_only)
);
CREATE TABLE public.webhook (
    id character(26) NOT NULL,
    revision integer NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    updated_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    name text NOT NULL,
    url text NOT NULL,
    event_types text[] DEFAULT '{}'::text[] NOT NULL,
    severities text[] DEFAULT '{}'::text[] NOT NULL,
    subject_id text,
    is_enabled boolean DEFAULT true NOT NULL,
    disabled_reason text,
    secrets jsonb NOT NULL,
    tags text[] DEFAULT '{}'::text[] NOT NULL
);
CREATE TABLE public.webhook_delivery (
    id character(26) NOT NULL,
    webhook_id character(26) NOT NULL,
    event_position bigint,
    message_id text NOT NULL,
    type text NOT NULL,
    payload text NOT NULL,
    state text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    log jsonb DEFAULT '[]'::jsonb NOT NULL,
    created_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    next_attempt_at timestamp(3) with time zone,
    finished_at timestamp(3) with time zone,
    CONSTRAINT webhook_delivery_state_check CHECK ((state = ANY (ARRAY['pending'::text, 'delivered'::text, 'failed'::text, 'cancelled'::text])))
);
CREATE TABLE public.webhook_position (
    only_one boolean DEFAULT true NOT NULL,
    "position" bigint NOT NULL,
    CONSTRAINT webhook_position_only_one_check CHECK (only_one)
);
CREATE TABLE public.writer_role_order (
    role_id character(26) NOT NULL,
    lock jsonb,
    move jsonb,
    last_drill jsonb,
    stays_with_id character(26)
);
CREATE TABLE public.writer_role_switch (
    id character(26) NOT NULL,
    role_id character(26) NOT NULL,
    fingerprint text NOT NULL,
    certificate jsonb NOT NULL
);
CREATE TABLE sms.count (
    day date NOT NULL,
    kind text NOT NULL,
    subject text NOT NULL COLLATE pg_catalog."C",
    machine_id text NOT NULL COLLATE pg_catalog."C",
    messages bigint NOT NULL,
    parts bigint NOT NULL,
    CONSTRAINT count_kind_check CHECK ((kind = ANY (ARRAY['accepted'::text, 'sent'::text, 'removed'::text])))
);
CREATE TABLE sms.message (
    id text NOT NULL COLLATE pg_catalog."C",
    account_id text COLLATE pg_catalog."C",
    class text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    sender text NOT NULL,
    recipient text NOT NULL COLLATE pg_catalog."C",
    body text NOT NULL,
    encoding text NOT NULL,
    part text,
    parts smallint NOT NULL,
    via text NOT NULL,
    doubt text NOT NULL,
    tells text NOT NULL,
    key text COLLATE pg_catalog."C",
    route_id text COLLATE pg_catalog."C",
    link_id text COLLATE pg_catalog."C",
    provider_id text COLLATE pg_catalog."C",
    epoch bigint,
    attempts smallint NOT NULL,
    accepted_at timestamp with time zone DEFAULT now() NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    doubted_in bigint,
    is_doubled boolean DEFAULT false NOT NULL,
    history sms.transition[] NOT NULL,
    claim bigint,
    part_link_id text COLLATE pg_catalog."C",
    part_ids text[] COLLATE pg_catalog."C",
    delivered_ids text[] COLLATE pg_catalog."C",
    options jsonb,
    campaign_id text COLLATE pg_catalog."C"
);
ALTER TABLE ONLY sms.message ALTER COLUMN body SET STATISTICS 0;
ALTER TABLE ONLY sms.message ALTER COLUMN history SET STATISTICS 0;
CREATE VIEW sms.balance AS
 SELECT (( SELECT COALESCE(sum(count.messages), (0)::numeric) AS "coalesce"
           FROM sms.count
          WHERE (count.kind = 'accepted'::text)))::bigint AS accepted,
    state.name AS state,
    (((( SELECT count(*) AS count
           FROM sms.message
          WHERE (message.state = state.name)))::numeric + ( SELECT COALESCE(sum(count.messages), (0)::numeric) AS "coalesce"
           FROM sms.count
          WHERE ((count.kind = 'removed'::text) AND (count.subject = state.name)))))::bigint AS messages
   FROM unnest('{queued,sending,sent,uncertain,delivered,failed,expired,cancelled}'::text[]) state(name);
CREATE TABLE sms.campaign (
    id text NOT NULL COLLATE pg_catalog."C",
    created_by text NOT NULL,
    send_at timestamp with time zone NOT NULL,
    body text NOT NULL
);
CREATE SEQUENCE sms.epoch
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE sms.gateway (
    machine_id text NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL,
    is_open boolean NOT NULL,
    opened_at timestamp with time zone DEFAULT now() NOT NULL,
    heard_at timestamp with time zone DEFAULT now() NOT NULL,
    keep_days integer DEFAULT 90 NOT NULL,
    status jsonb,
    keep_binds integer
);
CREATE TABLE sms.late_change (
    id text NOT NULL COLLATE pg_catalog."C",
    former text NOT NULL,
    state text
);
CREATE TABLE sms.lease (
    link_id text NOT NULL COLLATE pg_catalog."C",
    machine_id text NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE sms.link_term (
    link_id text NOT NULL,
    arbiter_id text NOT NULL,
    epoch bigint NOT NULL
);
CREATE TABLE sms.monitor_notice (
    monitor_id text NOT NULL,
    is_down boolean NOT NULL,
    at timestamp with time zone NOT NULL
);
CREATE TABLE sms.multipart (
    id text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL,
    began_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    due_at timestamp with time zone NOT NULL,
    envelope jsonb NOT NULL,
    parts jsonb NOT NULL,
    CONSTRAINT multipart_state_check CHECK ((state = ANY (ARRAY['open'::text, 'closed'::text, 'stored'::text])))
);
CREATE TABLE sms.notice (
    id bigint NOT NULL,
    channel text NOT NULL,
    account_id text COLLATE pg_catalog."C",
    keyword_id text COLLATE pg_catalog."C",
    content jsonb NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone DEFAULT (now() + '3 days'::interval) NOT NULL
);
ALTER TABLE sms.notice ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sms.notice_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sms.opt_out (
    number text NOT NULL COLLATE pg_catalog."C",
    at timestamp with time zone DEFAULT now() NOT NULL,
    reason text NOT NULL
);
CREATE TABLE sms.opt_out_change (
    number text NOT NULL COLLATE pg_catalog."C",
    is_out boolean NOT NULL,
    serial bigint NOT NULL
);
ALTER TABLE sms.opt_out_change ALTER COLUMN serial ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME sms.opt_out_change_serial_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sms.received (
    id text NOT NULL COLLATE pg_catalog."C",
    at timestamp with time zone DEFAULT now() NOT NULL,
    link_id text NOT NULL COLLATE pg_catalog."C",
    sender text NOT NULL COLLATE pg_catalog."C",
    recipient text NOT NULL,
    body text NOT NULL,
    account_id text COLLATE pg_catalog."C",
    keyword_id text COLLATE pg_catalog."C",
    sender_kind text,
    tried_country text DEFAULT ''::text NOT NULL,
    serial bigint NOT NULL
);
ALTER TABLE sms.received ALTER COLUMN serial ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME sms.received_serial_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE sms.takeover (
    epoch bigint NOT NULL,
    machine_id text NOT NULL COLLATE pg_catalog."C",
    at timestamp with time zone DEFAULT now() NOT NULL,
    reason text NOT NULL,
    uncertain integer NOT NULL,
    resent integer NOT NULL,
    returned integer NOT NULL
);
CREATE TABLE sms.tally (
    border text NOT NULL COLLATE pg_catalog."C",
    counts jsonb NOT NULL
);
CREATE TABLE sms.unmatched_receipt (
    link_id text NOT NULL COLLATE pg_catalog."C",
    provider_id text NOT NULL COLLATE pg_catalog."C",
    at timestamp with time zone DEFAULT now() NOT NULL,
    forms text[] NOT NULL,
    receipt jsonb NOT NULL
);
ALTER TABLE ONLY public.statistics_hour ATTACH PARTITION public.statistics_hour_1796256000 FOR VALUES FROM ('2026-12-03 00:00:00+00') TO ('2027-01-02 00:00:00+00');
ALTER TABLE ONLY public.statistics_hour ATTACH PARTITION public.statistics_hour_1798848000 FOR VALUES FROM ('2027-01-02 00:00:00+00') TO ('2027-02-01 00:00:00+00');
ALTER TABLE ONLY public.statistics_minute ATTACH PARTITION public.statistics_minute_1798761600 FOR VALUES FROM ('2027-01-01 00:00:00+00') TO ('2027-01-02 00:00:00+00');
ALTER TABLE ONLY public.statistics_minute ATTACH PARTITION public.statistics_minute_1798848000 FOR VALUES FROM ('2027-01-02 00:00:00+00') TO ('2027-01-03 00:00:00+00');
ALTER TABLE ONLY public.statistics_second ATTACH PARTITION public.statistics_second_1798765200 FOR VALUES FROM ('2027-01-01 01:00:00+00') TO ('2027-01-01 01:10:00+00');
ALTER TABLE ONLY public.statistics_second ATTACH PARTITION public.statistics_second_1798765800 FOR VALUES FROM ('2027-01-01 01:10:00+00') TO ('2027-01-01 01:20:00+00');
ALTER TABLE ONLY public.statistics_second ATTACH PARTITION public.statistics_second_1798766400 FOR VALUES FROM ('2027-01-01 01:20:00+00') TO ('2027-01-01 01:30:00+00');
ALTER TABLE ONLY public.statistics_second ATTACH PARTITION public.statistics_second_1798767000 FOR VALUES FROM ('2027-01-01 01:30:00+00') TO ('2027-01-01 01:40:00+00');
ALTER TABLE ONLY public.statistics_second ATTACH PARTITION public.statistics_second_1798767600 FOR VALUES FROM ('2027-01-01 01:40:00+00') TO ('2027-01-01 01:50:00+00');
ALTER TABLE ONLY public.statistics_second ATTACH PARTITION public.statistics_second_1798768200 FOR VALUES FROM ('2027-01-01 01:50:00+00') TO ('2027-01-01 02:00:00+00');
ALTER TABLE ONLY public.statistics_second ATTACH PARTITION public.statistics_second_1798768800 FOR VALUES FROM ('2027-01-01 02:00:00+00') TO ('2027-01-01 02:10:00+00');
ALTER TABLE ONLY public.statistics_second ATTACH PARTITION public.statistics_second_1798769400 FOR VALUES FROM ('2027-01-01 02:10:00+00') TO ('2027-01-01 02:20:00+00');
ALTER TABLE ONLY public.statistics_second ATTACH PARTITION public.statistics_second_1798770000 FOR VALUES FROM ('2027-01-01 02:20:00+00') TO ('2027-01-01 02:30:00+00');
ALTER TABLE ONLY public.alarm_notice ALTER COLUMN "position" SET DEFAULT nextval('public.alarm_notice_position_seq'::regclass);
ALTER TABLE ONLY public.event ALTER COLUMN "position" SET DEFAULT nextval('public.event_position_seq'::regclass);
ALTER TABLE ONLY public.operation_log ALTER COLUMN "position" SET DEFAULT nextval('public.operation_log_position_seq'::regclass);
ALTER TABLE ONLY public.schema_migration ALTER COLUMN id SET DEFAULT nextval('public.schema_migration_id_seq'::regclass);
COPY public.access_grant (user_id, resource, resource_id, scopes) FROM stdin;
\.
COPY public.acme_account (is_only, encrypted_key, thumbprint) FROM stdin;
t	9YpJTKltzZYO7VMPAp4pSugTRFpV3QF9hDrTKI40npxets5nEuzqtmdhnb833SkqsXL4SBVz+3YZ0rOEKEFSzG2h4oiLGLXZoa+D2Hoa9JXBhUalDHW6uOf7QNThBWg0Y6uktcS3Y4waA2PeT9D3082kfsOQeDZpdPMKNuvgkOTc0PCXvwYz6PegJSV8/SnftAau4eHAn9Zb4zJbj5iydm2Nz8X6D7Hj/3Hvqe33OXy30JG3mhERcPx/PSe3Enl663qEf4hQdr8AF++m/FukMimm1VIDAKVr7CY5uQRgI2xN2oIXsNp5Psd3do4T5ny05sCHyEx5yTU6hUaldc7dWYm04KFAKtEQEWGx4iM=	FLfejhjNYPromx4Ni0bPuK2Z_jD4meBpxWNlav_-MdM
\.
COPY public.address (id, revision, created_at, updated_at, address, family, prefix_length, purpose, description, tags, preferred_director_id) FROM stdin;
01MB7G2CK026C3MEEVTV5ZG36X	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	198.51.100.80	ipv4	24	virtual-ip		{stage:test,managed-by:apply/default}	01MB7G0TF7ZB46C3MS0F9JS6EC
01MB7G2CKHGMK957E3N7C6PJPM	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	2001:db8::80	ipv6	128	virtual-ip		{managed-by:apply/default}	\N
01MB7G2CKV36FW0EE4E7YYH6TA	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	198.51.100.81	ipv4	24	virtual-ip		{managed-by:apply/default}	\N
01MB7G2CKV36FW0EE4E7YYH6TC	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	198.51.100.53	ipv4	24	virtual-ip		{managed-by:apply/default}	\N
\.
COPY public.adopted_address (address_id, adopted_at) FROM stdin;
\.
COPY public.adopted_service (virtual_service_id, service_key, adopted_at) FROM stdin;
\.
COPY public.alarm (id, revision, created_at, updated_at, code, severity, subject_type, subject_id, subject_name, message, hint, occurrences, last_at, cleared_at, acknowledged_at, acknowledged_by) FROM stdin;
01MB7FZME9H2NANSH4X2ZQA9GA	1	2027-01-01 02:06:41.609+00	2027-01-01 02:06:41.609+00	node-state	error	node	01MB7FYMFRAB23J4R2CY8HXHG3	node-1	node-1 is unknown: node-1 has not reported since 02:06:18 UTC.	Check that the node is running and can reach the manager: systemctl status directorate-agent.	1	2027-01-01 02:06:41.609+00	\N	\N	\N
01MB7FZV9BETB8VNHEVT2B6VCR	2	2027-01-01 02:06:48.619+00	2027-01-01 02:06:49.639+00	node-state	warning	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	sms-1 is degraded: sms-1 is running without SMS gateway, because its agent (release 0.3.0) is too old. Update the agent.	If this lasts, run "directorate-agent doctor" on the node, and read its log.	1	2027-01-01 02:06:48.619+00	2027-01-01 02:06:49.639+00	\N	\N
01MB7FZVCF3X43NFQA1P8S7AVS	2	2027-01-01 02:06:48.719+00	2027-01-01 02:06:58.958+00	sms-gateways	error	sms-settings	00000000000000000000000SMS	SMS dispatch	No SMS gateway is accepting messages: sms-1 has not run a gateway yet.	Run "directorate-agent doctor" on the node to find the cause.	1	2027-01-01 02:06:48.719+00	2027-01-01 02:06:58.958+00	\N	\N
01MB7G1J7Q0QNVHDT8HAH4XBT7	1	2027-01-01 02:07:44.887+00	2027-01-01 02:07:44.887+00	node-state	error	node	01JXYZ0000000000000000000S	sms-2	sms-2 is unknown: sms-2 has not reported yet.	Check that the node is running and can reach the manager: systemctl status directorate-agent.	1	2027-01-01 02:07:44.887+00	\N	\N	\N
01MB7G35ZP8PW8JMR97Q43W2P7	2	2027-01-01 02:08:37.878+00	2027-01-01 02:08:42.719+00	node-state	error	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is unknown: director-1 has not reported since 02:08:27 UTC.	Check that the node is running and can reach the manager: systemctl status directorate-agent.	1	2027-01-01 02:08:37.878+00	2027-01-01 02:08:42.719+00	\N	\N
01MB7G45GER8CBV63DQYNDPS2J	2	2027-01-01 02:09:10.158+00	2027-01-01 02:09:33.066+00	node-state	error	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is unknown: web-1 has not reported since 02:08:48 UTC.	Check that the node is running and can reach the manager: systemctl status directorate-agent.	1	2027-01-01 02:09:10.158+00	2027-01-01 02:09:33.066+00	\N	\N
01MB7G3QE6GWGTQER0PSF4A0WC	2	2027-01-01 02:08:55.75+00	2027-01-01 02:09:01.698+00	node-state	error	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 is unknown: spare-1 has not reported since 02:08:45 UTC.	Check that the node is running and can reach the manager: systemctl status directorate-agent.	1	2027-01-01 02:08:55.75+00	2027-01-01 02:09:01.698+00	\N	\N
01MB7G494PABMZX11846JWVBAE	2	2027-01-01 02:09:13.878+00	2027-01-01 02:09:37.92+00	node-state	error	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is unknown: director-1 has not reported since 02:08:48 UTC.	Check that the node is running and can reach the manager: systemctl status directorate-agent.	1	2027-01-01 02:09:13.878+00	2027-01-01 02:09:37.92+00	\N	\N
01MB7G3CDVKAPQWAMNRW2N73YZ	3	2027-01-01 02:08:44.475+00	2027-01-01 02:09:17.96+00	database-service	error	database-service	01MB7G2CQH0DQ9QB8HPMEP1BPJ	main	No node serves the database service main. web-1 has been silent for 12 s.	"directorate database-services show main" shows the current state.	1	2027-01-01 02:08:44.475+00	2027-01-01 02:09:17.96+00	\N	\N
01MB7G41AGP8500ZSBE0XENW18	2	2027-01-01 02:09:05.872+00	2027-01-01 02:09:28.172+00	node-state	error	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	sms-1 is unknown: sms-1 has not reported since 02:08:49 UTC.	Check that the node is running and can reach the manager: systemctl status directorate-agent.	1	2027-01-01 02:09:05.872+00	2027-01-01 02:09:28.172+00	\N	\N
01MB7G4HYTBDBXD8HCETDKMPJG	2	2027-01-01 02:09:22.906+00	2027-01-01 02:09:44.233+00	node-state	error	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 is unknown: mail-1 has not reported since 02:09:10 UTC.	Check that the node is running and can reach the manager: systemctl status directorate-agent.	1	2027-01-01 02:09:22.906+00	2027-01-01 02:09:44.233+00	\N	\N
01MB7G5B68YFTM0C5Y33G51AZ9	10	2027-01-01 02:09:48.744+00	2027-01-01 02:13:44.763+00	node-state	warning	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is degraded: Configuration 5 has not been applied yet; the node still has 2.	If this lasts, run "directorate-agent doctor" on the node, and read its log.	7	2027-01-01 02:13:20.049+00	2027-01-01 02:13:44.763+00	\N	\N
01MB7G3QBBAY7WQVP48EC0B6MV	2	2027-01-01 02:08:55.659+00	2027-01-01 02:09:50.92+00	role-unserved	error	writer-role	01MB7G2CSDT0E9H2BE0BQMJRZY	mail-main	Nobody holds mail-main: A new role starts on its regular node, and that node is not ready.	"directorate redundancy roles mail-main" shows why each candidate is not serving the role.	1	2027-01-01 02:08:55.659+00	2027-01-01 02:09:50.92+00	\N	\N
01MB7G3CD02PEXXDW0DPKW6KQP	5	2027-01-01 02:08:44.448+00	2027-01-01 02:10:04.822+00	mail-service	error	mail-service	01MB7G2CSDT0E9H2BE0BQMJRZY	main	The mail service main is not available. No node serves mail. web-1: Postfix is starting.	"directorate sites mail-services list" shows the current state.	1	2027-01-01 02:08:44.448+00	2027-01-01 02:10:04.822+00	\N	\N
01MB7G1CGYRSN869ACTDJJR1NY	9	2027-01-01 02:07:39.038+00	2027-01-01 02:14:25.951+00	sms-gateways	warning	sms-settings	00000000000000000000000SMS	SMS dispatch	SMS messages are not accepted on sms-2: sms-2 has not run a gateway yet.	Run "directorate-agent doctor" on the node to find the cause.	3	2027-01-01 02:12:38.404+00	\N	\N	\N
01MB7G74BVBJA1H37BHDNDE65C	2	2027-01-01 02:10:47.291+00	2027-01-01 02:11:07.794+00	node-state	error	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is unknown: director-1 has not reported since 02:10:34 UTC.	Check that the node is running and can reach the manager: systemctl status directorate-agent.	1	2027-01-01 02:10:47.291+00	2027-01-01 02:11:07.794+00	\N	\N
01MB7G6J6YMPZBV3YF99YXNXP5	2	2027-01-01 02:10:28.702+00	2027-01-01 02:10:32.206+00	node-state	error	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 is unknown: spare-1 has not reported since 02:10:18 UTC.	Check that the node is running and can reach the manager: systemctl status directorate-agent.	1	2027-01-01 02:10:28.702+00	2027-01-01 02:10:32.206+00	\N	\N
01MB7G947MG9K6YJTN7KCJMWB4	2	2027-01-01 02:11:52.692+00	2027-01-01 02:12:06.766+00	mail-service	error	mail-service	01MB7G2CSDT0E9H2BE0BQMJRZY	main	The mail service main is not available. web-1 has been silent for 16 s.	"directorate sites mail-services list" shows the current state.	1	2027-01-01 02:11:52.692+00	2027-01-01 02:12:06.766+00	\N	\N
01MB7GB13YKJJGS6TBB8WZTGRD	2	2027-01-01 02:12:55.038+00	2027-01-01 02:13:25.495+00	node-state	error	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is unknown: director-1 has not reported since 02:12:36 UTC.	Check that the node is running and can reach the manager: systemctl status directorate-agent.	1	2027-01-01 02:12:55.038+00	2027-01-01 02:13:25.495+00	\N	\N
01MB7G94HSD03C4621QD24WR8N	2	2027-01-01 02:11:53.017+00	2027-01-01 02:12:08.071+00	database-service	error	database-service	01MB7G2CQH0DQ9QB8HPMEP1BPJ	main	No node serves the database service main. web-1 has been silent for 16 s.	"directorate database-services show main" shows the current state.	1	2027-01-01 02:11:53.017+00	2027-01-01 02:12:08.071+00	\N	\N
01MB7G5WKZ87DA9XK2YZZFYH81	8	2027-01-01 02:10:06.591+00	2027-01-01 02:14:14.366+00	service-state	error	virtual-service	01MB7G2N24D2XM61M0ZX8A3VKR	web-198-51-100-81	web-198-51-100-81 is down: No real server answers. Waiting for web-1 to set up its network.	Check the real servers of the service and their health checks.	3	2027-01-01 02:11:17.709+00	2027-01-01 02:14:14.366+00	\N	\N
01MB7G5ZJW80PR11K539CBWE87	8	2027-01-01 02:10:09.628+00	2027-01-01 02:14:17.021+00	service-state	error	virtual-service	01MB7G2NAJZTKGVX8ZHWSA0KFP	sftp-198-51-100-81	sftp-198-51-100-81 is down: No real server answers. Waiting for web-1 to set up its network.	Check the real servers of the service and their health checks.	3	2027-01-01 02:11:20.097+00	2027-01-01 02:14:17.021+00	\N	\N
01MB7G91NVSNC0BKJ6PVS7J0EM	2	2027-01-01 02:11:50.075+00	2027-01-01 02:12:21.427+00	node-state	error	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 is unknown: mail-1 has not reported since 02:11:35 UTC.	Check that the node is running and can reach the manager: systemctl status directorate-agent.	1	2027-01-01 02:11:50.075+00	2027-01-01 02:12:21.427+00	\N	\N
01MB7G95WNPE363396479WH2ZP	2	2027-01-01 02:11:54.389+00	2027-01-01 02:12:24.032+00	node-state	error	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 is unknown: spare-1 has not reported since 02:11:34 UTC.	Check that the node is running and can reach the manager: systemctl status directorate-agent.	1	2027-01-01 02:11:54.389+00	2027-01-01 02:12:24.032+00	\N	\N
01MB7G7W11APY8D4SD7A2BPVZS	3	2027-01-01 02:11:11.521+00	2027-01-01 02:12:31.261+00	role-quorum	warning	redundancy	000000000000000000000000HA	Redundancy	If one more voter fails, no role can fail over, and a role stops unless all of its candidates reach its holder. mail-1 has not reported since 02:11:35 UTC. spare-1 has not reported since 02:11:34 UTC.	Bring the voters back. "directorate redundancy status" shows the state of each.	1	2027-01-01 02:11:11.521+00	2027-01-01 02:12:31.261+00	\N	\N
01MB7G5DDFMWJ9TD61VE5BWM80	5	2027-01-01 02:09:51.023+00	2027-01-01 02:14:46.142+00	service-state	error	virtual-service	01MB7G2CNX7SDPDPSM4NR5GNW2	shop	shop is down: No real server answers. 198.51.100.21 port 80: connection refused: 198.51.100.80 port 80. Traffic is still sent to failing servers, in case the checks are wrong.	Check the real servers of the service and their health checks.	5	2027-01-01 02:14:46.142+00	\N	\N	\N
01MB7G95XF1G961ATR53E4VXV2	2	2027-01-01 02:11:54.415+00	2027-01-01 02:12:34.849+00	role-unserved	error	writer-role	01MB7G2RP14G8C3JS30XG3JXT9	mail	No candidate reports the state of mail.	"directorate redundancy roles mail" shows why each candidate is not serving the role.	1	2027-01-01 02:11:54.415+00	2027-01-01 02:12:34.849+00	\N	\N
01MB7G60WXW50D3YZ13FJVKPHZ	8	2027-01-01 02:10:10.973+00	2027-01-01 02:14:17.702+00	service-state	error	virtual-service	01MB7G2ND25BJ4N2SBJ9WJH5WA	ftps-198-51-100-81	ftps-198-51-100-81 is down: No real server answers. Waiting for web-1 to set up its network.	Check the real servers of the service and their health checks.	3	2027-01-01 02:11:21.771+00	2027-01-01 02:14:17.702+00	\N	\N
01MB7G612AGSB3N7VMAHC35D9H	8	2027-01-01 02:10:11.146+00	2027-01-01 02:14:18.098+00	service-state	error	virtual-service	01MB7G2NSAPA5P6YGZCTP43TVC	dns-udp-198-51-100-53	dns-udp-198-51-100-53 is down: No real server answers. Waiting for web-1 to set up its network.	Check the real servers of the service and their health checks.	3	2027-01-01 02:11:24.281+00	2027-01-01 02:14:18.098+00	\N	\N
01MB7G618HACXNMD5HFSQVT560	8	2027-01-01 02:10:11.345+00	2027-01-01 02:14:18.455+00	service-state	error	virtual-service	01MB7G2P85HXMB4R07G8EV6N3M	dns-tcp-198-51-100-53	dns-tcp-198-51-100-53 is down: No real server answers. Waiting for web-1 to set up its network.	Check the real servers of the service and their health checks.	3	2027-01-01 02:11:29.951+00	2027-01-01 02:14:18.455+00	\N	\N
01MB7GASZXQV4589HJD75XP0DG	2	2027-01-01 02:12:47.741+00	2027-01-01 02:13:14.086+00	node-state	error	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 is unknown: mail-1 has not reported since 02:12:36 UTC.	Check that the node is running and can reach the manager: systemctl status directorate-agent.	1	2027-01-01 02:12:47.741+00	2027-01-01 02:13:14.086+00	\N	\N
\.
COPY public.alarm_notice (id, recipient, subject, body, attempts, due_at, "position", way, trap, fault, created_at) FROM stdin;
\.
COPY public.alarm_notification (id, revision, created_at, updated_at, is_enabled, emails, phones, sender, least_severity, mail, provider, snmp, repeat_minutes, escalation, muted_until, panel_url) FROM stdin;
\.
COPY public.alarm_told (alarm_id, severity, first_at, last_at, is_escalated, is_over, is_flapping) FROM stdin;
\.
COPY public.api_token (id, revision, created_at, updated_at, user_id, name, scopes, token_hash, expires_at, last_used_at, tags, allowed_networks, has_all_scopes) FROM stdin;
01MB7FXQJECC3JM3523G1C2FDF	1	2027-01-01 02:05:39.684+00	2027-01-01 02:05:39.684+00	01MB7FXQJECC3JM3523G1C2FDE	automation	{cluster:read,cluster:write,nodes:read,nodes:write,addresses:read,addresses:write,services:read,services:write,services:drain,storage:read,storage:write,sites:read,sites:write,sms:read,sms:write,operations:read,commands:read,commands:write,events:read,alarms:read,alarms:write,health:read,users:read,users:write,tokens:read,tokens:write,audit:read,statistics:read,metrics:read,webhooks:read,webhooks:write}	ee733879df7142a446422275675ba3dc8210cc05a720039a13fc0cd658907c32	2100-01-01 00:00:00+00	2027-01-01 02:16:51.687+00	{}	{}	t
\.
COPY public.app_user (id, revision, created_at, updated_at, name, display_name, role, password_hash, must_change_password, is_enabled, failed_log_ins, locked_until, last_log_in_at, tags, totp_secret, totp_confirmed_at, totp_last_step, recovery_code_hashes, origin, external_id) FROM stdin;
01MB7FXQJECC3JM3523G1C2FDE	1	2027-01-01 02:05:39.684+00	2027-01-01 02:05:39.684+00	automation	A program on the manager	admin	$argon2id$v=19$m=19456,t=2,p=1$rOoi8IC78fYchtTq9HX+3A$g3dCd605eJnvnsssmxDeoC4/JEU1TawEpr2yVVslR8s	f	t	0	\N	\N	{automation}	\N	\N	\N	{}	own	\N
01MB7FXGNYQFDT0EV5GCJX1G22	2	2027-01-01 02:05:32.128+00	2027-01-01 02:06:04.524+00	admin	Administrator	admin	$argon2id$v=19$m=19456,t=2,p=1$vKC36RxlWlcBYMGSE55Emw$KeWBe5yf2vOWK7z5N8GwZFTRUEeknMEQx1daEXMp3Jk	f	t	0	\N	2027-01-01 02:06:03.801+00	{}	\N	\N	\N	{}	own	\N
01MB7G2W4FH70RRFZ4SHCGVC87	1	2027-01-01 02:08:27.733+00	2027-01-01 02:08:27.733+00	anna		viewer	$argon2id$v=19$m=19456,t=2,p=1$xo3EYqwv2YpC4eegr3+ORw$Myg0owWvnp3OsDYFjc+E7BwZxLHh2nQSA8ukmE+VQv8	t	t	0	\N	\N	{managed-by:apply/default}	\N	\N	\N	{}	own	\N
\.
COPY public.arbiter (is_only, record) FROM stdin;
t	{"id": "01MB7G2S05VF0849NRQKTGJF4E", "papers": {"01MB7FZAA708AY1TM29Y2DNS3N": {"keyPem": "sealed:KBLxEGtXuSeDzAt2C08e+9R/wlUlM79vEjtHs2upolCuflqs/nGn+CIJdg6Jxt71gu8G3Ekt/ngUziJH5hJXy3Kh1qq/XE/bkPwQwRbO7qlt6uWUtg0dUl+YjXtCysgNDP2ASJWdYUMTe8Bi9TX2Z6if6lxhTz/ebqobxYGjfOdWpRGQvywWasd+Qlbg7u6Ac1x4Qpp32sqVfw9fd1N1MxICdkCL+Bz63Cd5+feFf+FXyR9zss8ygnVeobHpdtkGh78uBONPzWjhi87A4W1mZC+lGB+LKMw18w/giqem0XBa700J+Km8x0EFu0in9KF82QG7/acKbSR2Qz9/cwwRQYX1qTUWQUdcHUOSzVw=", "addresses": ["198.51.100.51"], "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICazCCAhCgAwIBAgIQdRG93bs2+pNXWpZYovo1NTAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2Z6YWE3MDhheTF0bTI5eTJkbnMzbi5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAEXN3a4euPzN55L79vjETY3YNXociJmCAe56CxF/WiV8kZx9fl\\nFTlZUbH1e+Ow1DT1FMmTQRLg5rtdDm5PC59i5aOB2TCB1jAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nVwYDVR0RBFAwToJGMDFtYjdmemFhNzA4YXkxdG0yOXkyZG5zM24ubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZYcExjNkMzAdBgNVHQ4E\\nFgQUHCO5KHJZgfGFHHcfIr5QAyNvbrwwHwYDVR0jBBgwFoAU9IgKrPUAcrhAUuce\\nbxoCCWiGfUQwCgYIKoZIzj0EAwIDSQAwRgIhAOyLVidFzuv/DEkMcQKcIRD2gwbS\\nNESWSMsmuHIHIbr9AiEAudGyiWQa27LldVefVZiVClIlleHoZ2PamBEv2PyFsOg=\\n-----END CERTIFICATE-----\\n"}, "01MB7FZHX7YYZABKD719HWBE9C": {"keyPem": "sealed:zmRPhd+FTAbu1bG/KK1Io1jdHwKIy9viT39fbmnnsWMlZ9+pgoggwlh03DOZp/V38kikqb9V+lGDC98p7rxfdeEoPQcI7y4nUIA+PwPnIMLySCM+IHg5uKbx4lLgsuIzPyd9A0KpPHdoZhcm3d+H0cH5J8WsVN5WZjLe+u9gEbrpzdxjw6ZcC+dYelPp1Skd63oP+t2EcAYhbPkuakIBgUqKelIt7BYAnSUd0S1sA+GhIDgcNBBMt1UbiL2+BE/dAPc/m/UxAyt+nAlriXBf2XYOD04ICVFHIi0V71MPn6bXYzSIeHZCnXCxVb9Lfv24oSOdd4Ip25UMFdAGpRGgOLIh8JPIUGtcIzyNNSE=", "addresses": ["198.51.100.52"], "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICazCCAhCgAwIBAgIQeOmqZsijq9Mf7z0d3+mQYjAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2Z6aHg3eXl6YWJrZDcxOWh3YmU5Yy5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAEw6hYmXD94ZPzapn4mwChQiAcgg+HAk3cX7Hda29ubvvAIFAD\\nGFO1uno/M+AZ9fSd3OziNF/q376dDXwmpSHouKOB2TCB1jAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nVwYDVR0RBFAwToJGMDFtYjdmemh4N3l5emFia2Q3MTlod2JlOWMubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZYcExjNkNDAdBgNVHQ4E\\nFgQUDtpfAED0Am4lkQaMgA13Okb3974wHwYDVR0jBBgwFoAU9IgKrPUAcrhAUuce\\nbxoCCWiGfUQwCgYIKoZIzj0EAwIDSQAwRgIhANoI213ejthTifI62uOUx0odmVU+\\naakSTMvK67dpgrqyAiEAgYzpginUU23ASvbMg/yuCuTQqDZYyE9mGAZZKjg+gX4=\\n-----END CERTIFICATE-----\\n"}, "01MB7FZQY7PKVR7CGXGH89X2DG": {"keyPem": "sealed:4PkpMoTWirV7P/1DDtrpQKq8iuxccQnQgLCsLwXZYjpmigTP/cTD7CpxK+l9U03osVGkQxI8c6f2vkRsuFPIXMB8H5z+muIF5cZijQ9eFsXSv9vhT4QM9RnUMB7NVEvYlTVtMYCLjqL1rrWWVKvS3I8jefx/8RJKJJk5K+50yYq8l/OGyeqHUuGwMHZxBjCRe8EexZaMzQvTlVRxmSJpb0t0EvSUDJBDRb4GfSQ3DyutZkRYXXYDId0uWD0Zb2vI8MJJv+GiYRgrZgDDXq9FxRHW0RshWoCOpvg+UCMj3A7Qxuf/tzEH9OlgTSMy6XwwpE06R/DKXkqZx7GzEYe6rp9Ulk7BQJiEFqFBkTw=", "addresses": ["198.51.100.41"], "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICajCCAhCgAwIBAgIQSmKv+jOKqbRcYcYrH83qGzAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2Z6cXk3cGt2cjdjZ3hnaDg5eDJkZy5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAE/uBe2mj006DxFyA7rcZcm7kphnpkcoY4tv+mtv+0dykyAYvM\\nPzH0iG5iI4kXzyoJT5XvBjQDj4pDPCBvfnZqDaOB2TCB1jAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nVwYDVR0RBFAwToJGMDFtYjdmenF5N3BrdnI3Y2d4Z2g4OXgyZGcubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZYcExjNkKTAdBgNVHQ4E\\nFgQUWQXfW0xw/YjJvLpAwr01GbnCzdcwHwYDVR0jBBgwFoAU9IgKrPUAcrhAUuce\\nbxoCCWiGfUQwCgYIKoZIzj0EAwIDSAAwRQIhAO8VaYFiJ9xdxm1gqeKareLaOC4S\\nrpgaGf1SipAVfRvzAiBdb6hpRTHnwD/OuJ09KPFmpqjWdQbS14989JI1lpJhqA==\\n-----END CERTIFICATE-----\\n"}, "01MB7G02V6JE7F0GWAXMRHJF35": {"keyPem": "sealed:pGISDYuhB1//kRmZQEq1ob3UVF42ns+tH94A0iBE2+bRy1FmYXoFBSx8b1i6T8dFAikSiUB7THd36c8MGgLc8+nUh7uoiyScb+pzfKUUB20jZLN8JCB7f6JHcRfTFIfDQI8c0FVgV5faVVznSkDQU4OvUxE8FwLlEauUqzE0huKOQuiwiQA3vxdggE2l4TrcmdvIOl6Dx46yx0+3p25TYLUQUtvCj1SX/Ewhm8B0z3N6zICGJXPTfnr3WZoQQcR1kpNhEeRBAWGZP5FIlQPAI9UrOcVqw5LxsAzivh9PqPE6LY+C5hi5iaXEM/t88yu2Nz6Rb19ojCJ5/E+DKdR/xP8I7Mr6xn03PZCAgSw=", "addresses": [], "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICYzCCAgqgAwIBAgIQXDWmVgWQxVkgVaBdWZSGhTAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2cwMnY2amU3ZjBnd2F4bXJoamYzNS5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAEIe45Dise6ol07suTQ3bSx6dFaqOFw9fqm+//KaIDThaovRuC\\npHscoD6baTEl0ceu4n8DtAN/PKUxGpjByDrsJKOB0zCB0DAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nUQYDVR0RBEowSIJGMDFtYjdnMDJ2NmplN2YwZ3dheG1yaGpmMzUubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZTAdBgNVHQ4EFgQUceJP\\nEJ/lW+VDqAhibIINQrYPGn0wHwYDVR0jBBgwFoAU9IgKrPUAcrhAUucebxoCCWiG\\nfUQwCgYIKoZIzj0EAwIDRwAwRAIgZj1Et13k3FRNrieew7oVVvGOjZnVUd+/BxQp\\nPZaglrICIC3q6WUDL0m8fFn43Qqwn2oxsNmpB/E8YJMFiRPTikdQ\\n-----END CERTIFICATE-----\\n"}}, "voters": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "founders": [], "authority": {"caPem": "-----BEGIN CERTIFICATE-----\\nMIIByDCCAW2gAwIBAgIQVdaUAc/hHbrOg2uvP7YX4TAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwIBcNMjYxMjMxMDIwODI0WhgPMjEyNjEyMDgwMjA4MjRa\\nMEExPzA9BgNVBAMTNkRpcmVjdG9yYXRlIGNsdXN0ZXIgYXJiaXRlciAwMU1CN0cy\\nUzA1VkYwODQ5TlJRS1RHSkY0RTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOB\\nDESg7Q6kWjhcKMZ3qe4Yj67LwWBeTn+yYDhDiHMUdtMunzOs2LD/QNJrMart3gb6\\nyOfHGAxOMloUtxa7OoKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/\\nBAQDAgEGMB0GA1UdDgQWBBT0iAqs9QByuEBS5x5vGgIJaIZ9RDAKBggqhkjOPQQD\\nAgNJADBGAiEA/WGchA0O++wUjYwcygIflr6SfyWlGmyMvs4ESItYEkMCIQC7yJTA\\n2n/QxsMIwG7CqH17ANjGiJ3wc2vNyJ1RbLHYSA==\\n-----END CERTIFICATE-----\\n", "caKeyPem": "sealed:WlZJKvyhHGH2JQ4OsKNEKNkKAxg+/osfSm7drg0tyYuDkPQImKIKgM1Dp2dLkYapggEqucLjek/ltDIKZXkyKiNlHmM0uYW9wNeD7wdubg53CfXpLDgBNdy3jh4z1w3XebC/HrevMyktlj/AjFbcxMegGQdV+iXofGTY28PEw7mwVqLkmOp+GV5CBM++CxfiEQqieBiA5Vb88TKnKS2poCmnKb26eMVzH097T4vhez7XJBc9Kf3ADLQoAbZicW/zi7oALL+1/Qcty9xDR+EDxgku09iwSU2GIhRC/+iODXRtz5dA5YU3X2sVFZQIFOVGPMmlBfXDdaEetjogeHe8FeORBiGPAq+SDXwnl4k="}, "generation": 1}
\.
COPY public.audit_entry ("position", id, at, actor, remote_address, trace_id, action, subject_type, subject_id, subject_name, before, after, result, operation_id, previous_hash, hash) FROM stdin;
1	01MB7FXRD40TG1Z1EVXZV6JF2V	2027-01-01 02:05:40.132+00	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}			token.create	token	01MB7FXQJECC3JM3523G1C2FDF	automation	\N	{"name": "automation", "userId": "01MB7FXQJECC3JM3523G1C2FDE"}	succeeded	\N	0000000000000000000000000000000000000000000000000000000000000000	a1317b982a382cc7fb68b82e3e5d26da013f26ef57c3928b520aaad0e28a1075
2	01MB7FYFP8DMBY4V6N4SXPNKXK	2027-01-01 02:06:03.976+00	{"userId": "01MB7FXGNYQFDT0EV5GCJX1G22", "tokenId": null, "userName": "admin", "tokenName": null}	127.0.0.1	7e8abc3ed88b4ca3a60536af3249f585	session.create	session	01MB7FYFGSTFKV8GEBMJJ2MKH0	admin	\N	\N	succeeded	\N	a1317b982a382cc7fb68b82e3e5d26da013f26ef57c3928b520aaad0e28a1075	256749101f3db301bfcde244d47af0d7da3afb71b4bc8abb4e7431c47b8bd30c
3	01MB7FYG9NC0T1KHSD1E12RXTW	2027-01-01 02:06:04.597+00	{"userId": "01MB7FXGNYQFDT0EV5GCJX1G22", "tokenId": null, "userName": "admin", "tokenName": null}	127.0.0.1	07663f67ced74cacb4d1918911bd00ea	user.change-password	user	01MB7FXGNYQFDT0EV5GCJX1G22	admin	\N	\N	succeeded	\N	256749101f3db301bfcde244d47af0d7da3afb71b4bc8abb4e7431c47b8bd30c	d8700c3747d496552f69b86e18848d2a08ff93e22a3325dfe7a281f2e1afc432
4	01MB7FYSGBN75AM6209AKBF5RG	2027-01-01 02:06:14.027+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	d759f4ff2d764ebebe2e3ba1cd680982	node.add	node	01MB7FYMFRAB23J4R2CY8HXHG3	node-1	\N	{"name": "node-1", "roles": ["standby"], "addresses": ["127.0.0.1"], "fingerprint": "a9dd04f22166372655158d340299b46e35d7392dab549f75a8ddeded2b94958a"}	succeeded	01MB7FYSEJDM2FWXS5PC13MJDR	d8700c3747d496552f69b86e18848d2a08ff93e22a3325dfe7a281f2e1afc432	3ed3bd838ee55c2b2598c1a0f1a41bf7bf503aa45ec4dfb42116d9cb14343e3f
5	01MB7FYYYQ1XXCGGHZXPDEHN9G	2027-01-01 02:06:19.607+00	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}			node.follow	node	01MB7FYMFRAB23J4R2CY8HXHG3	node-1	{"addresses": [{"address": "127.0.0.1", "prefixLength": 8}], "agentVersion": "0.3.0"}	{"addresses": [{"address": "127.0.0.1", "prefixLength": 8}], "agentVersion": "0.3.0"}	succeeded	01MB7FYYKVA9TSFGP1C8W88655	3ed3bd838ee55c2b2598c1a0f1a41bf7bf503aa45ec4dfb42116d9cb14343e3f	f1c63b927b449efb35831c163e0f7567427c4b4a730fbbe54b46a8a87b2f6237
6	01MB7FZCE03V0XJPHVG5PXYWS6	2027-01-01 02:06:33.408+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	25c0aa28fef842bc80ff5476cdc10d15	node.add	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	\N	{"name": "mail-1", "roles": ["standby", "witness"], "addresses": ["198.51.100.51"], "fingerprint": "e7134c403bffc9535f97d8d7ce1462696e95eec0c882cbadc700445645d841e1"}	succeeded	01MB7FZCCHTFK6KGN68Y4ZTK5B	f1c63b927b449efb35831c163e0f7567427c4b4a730fbbe54b46a8a87b2f6237	1ffe4a2746c0ce932acd861af0f4d3f5685986eca2981372e56bdf803f684edd
7	01MB7FZFS36P5HPANVFTCEKFTP	2027-01-01 02:06:36.835+00	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}			node.follow	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	{"addresses": [{"address": "198.51.100.51", "prefixLength": 24}], "agentVersion": "0.3.0"}	{"addresses": [{"address": "198.51.100.51", "prefixLength": 24}], "agentVersion": "0.3.0"}	succeeded	01MB7FZFGT88101RD38J568JT1	1ffe4a2746c0ce932acd861af0f4d3f5685986eca2981372e56bdf803f684edd	dc85ee4e01534ef0d3553bc969ca5a3711339a0b10d8cca3585d93379f0dd0bd
8	01MB7FZKY700A890P36N27SRJF	2027-01-01 02:06:41.095+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	d4ae9b33fa6148a2aee01dc394bf51fb	node.add	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	\N	{"name": "spare-1", "roles": ["standby", "witness"], "addresses": ["198.51.100.52"], "fingerprint": "fdddf582e8f16165dd139e4124b3edd272f1dc4761ab5bb508af031a7819be54"}	succeeded	01MB7FZKY1G17FNB99DB4NG1KP	dc85ee4e01534ef0d3553bc969ca5a3711339a0b10d8cca3585d93379f0dd0bd	4b979be8061c33d76c8380d3fef0c147ddf0f172cca78864ad090bb82f7c608b
9	01MB7FZNJAW735Y0MZ16PC14SX	2027-01-01 02:06:42.762+00	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}			node.follow	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	{"addresses": [{"address": "198.51.100.52", "prefixLength": 24}], "agentVersion": "0.3.0"}	{"addresses": [{"address": "198.51.100.52", "prefixLength": 24}], "agentVersion": "0.3.0"}	succeeded	01MB7FZNH2R45VPW46M8Y0YFM2	4b979be8061c33d76c8380d3fef0c147ddf0f172cca78864ad090bb82f7c608b	741302557125580f2d62ef2b96cb5fe7ad5eb036e28def38505c1d629ff6943c
10	01MB7FZTE5N6DD265DAJ0WE5RN	2027-01-01 02:06:47.749+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	7bb5f11aa0a14ddba59179294700a503	node.add	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	\N	{"name": "sms-1", "roles": ["sms", "witness"], "addresses": ["198.51.100.41"], "fingerprint": "dc16ac045604af8c3532a11432f407b74aa703332dcf1b628ce1ba8aa88088b7"}	succeeded	01MB7FZTDX9WEPZBZMN6VDKYZY	741302557125580f2d62ef2b96cb5fe7ad5eb036e28def38505c1d629ff6943c	d7f81fabdc5d45198ab0f8af510293b128176b133729861e6c5af5139619dbcd
11	01MB7FZVNYVJ31Y7TGY43MA1WV	2027-01-01 02:06:49.022+00	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}			node.follow	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	{"addresses": [{"address": "198.51.100.41", "prefixLength": 24}], "agentVersion": "0.3.0"}	{"addresses": [{"address": "198.51.100.41", "prefixLength": 24}], "agentVersion": "0.3.0"}	succeeded	01MB7FZVGPZZ6XE0F3HEBM11GP	d7f81fabdc5d45198ab0f8af510293b128176b133729861e6c5af5139619dbcd	038845fb1f6b4fdcefca4e5682c7c1d93867303af9ef6e996444ff50be564b15
12	01MB7G0CFKFPA2SYCQEAME3HBH	2027-01-01 02:07:06.227+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	6fc9756074ee4128be204e45c61934e5	node.add	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	\N	{"name": "web-1", "roles": ["storage", "app-server", "dns", "mail"], "addresses": ["198.51.100.31"], "fingerprint": "460c29a5d4cc41f118471fe142019a93736d71c4cc217c3644d48b8a445088e5"}	succeeded	01MB7G0CBQ1TWAJ8JHACZGPE23	038845fb1f6b4fdcefca4e5682c7c1d93867303af9ef6e996444ff50be564b15	65211d369a9d435a122daf3b1ca334d57fd6e8d0de7d6112380901d057455257
13	01MB7G0JNES99FGSP3G0RXJAR4	2027-01-01 02:07:12.558+00	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}			node.follow	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	{"addresses": [{"address": "198.51.100.31", "prefixLength": 24}], "agentVersion": "0.3.0"}	{"addresses": [{"address": "198.51.100.31", "prefixLength": 24}], "agentVersion": "0.3.0"}	succeeded	01MB7G0J48GXB0KNX3KYH1YDG5	65211d369a9d435a122daf3b1ca334d57fd6e8d0de7d6112380901d057455257	eafae9e9739b1590ed8a8bcf62c68d006f541ece3adad389f6fe585e315e127c
14	01MB7G10NHNSGFHE4VECGY3GFR	2027-01-01 02:07:26.897+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	ca9bbade94644e3ab2827ea0f7e709a9	node.add	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	\N	{"name": "director-1", "roles": ["director"], "addresses": ["198.51.100.11"], "fingerprint": "7070a076f8267205dfd3a8cb1f454e94da0913da2480ff6627d88ebf46f02fa4"}	succeeded	01MB7G10MGQ89MM80GX9S6EMRW	eafae9e9739b1590ed8a8bcf62c68d006f541ece3adad389f6fe585e315e127c	c2c15108912de34bab4409d1229a168376eea9e7a4081316d5fef209496e32e3
16	01MB7G2T0BDSQKHQRWSJW57AC3	2027-01-01 02:08:25.611+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	address.create	address	01MB7G2CK026C3MEEVTV5ZG36X	198.51.100.80	\N	{"tags": ["stage:test", "managed-by:apply/default"], "address": "198.51.100.80", "purpose": "virtual-ip", "description": "", "prefixLength": 24, "preferredDirectorId": "01MB7G0TF7ZB46C3MS0F9JS6EC"}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	84586deffcc5635315ee5350f5a212a32de2e94ebcdcb1aa368f1910c17fd619	06adbfd83c0a69dc323c4890a9716f9c8514a529d3e84b1d0391d0c2a5571cc2
17	01MB7G2T1QBRP3PW42Q6PYHT1K	2027-01-01 02:08:25.655+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	address.create	address	01MB7G2CKHGMK957E3N7C6PJPM	2001:db8::80	\N	{"tags": ["managed-by:apply/default"], "address": "2001:db8::80", "purpose": "virtual-ip", "description": "", "prefixLength": 128, "preferredDirectorId": null}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	06adbfd83c0a69dc323c4890a9716f9c8514a529d3e84b1d0391d0c2a5571cc2	2a198ea8ce8736dc79d6c680ed666f79747f207e978b07b46982101f2900b875
18	01MB7G2T3K8EPN1VYWK7RYQNP6	2027-01-01 02:08:25.715+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	address.create	address	01MB7G2CKV36FW0EE4E7YYH6TA	198.51.100.81	\N	{"tags": ["managed-by:apply/default"], "address": "198.51.100.81", "purpose": "virtual-ip", "description": "", "prefixLength": 24, "preferredDirectorId": null}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2a198ea8ce8736dc79d6c680ed666f79747f207e978b07b46982101f2900b875	2ca1926be6d74bf3241c7d147b22a668c1f1840c65f9497b792b712a6702619a
19	01MB7G2T7EECPSZ74MRNVTHB09	2027-01-01 02:08:25.838+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	address.create	address	01MB7G2CKV36FW0EE4E7YYH6TC	198.51.100.53	\N	{"tags": ["managed-by:apply/default"], "address": "198.51.100.53", "purpose": "virtual-ip", "description": "", "prefixLength": 24, "preferredDirectorId": null}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2ca1926be6d74bf3241c7d147b22a668c1f1840c65f9497b792b712a6702619a	1594ca251b8b0182272288779c4a628c107af94e4c5081f7db571f7d57eecb63
20	01MB7G2T8YS87G0BSD0YJC3TQY	2027-01-01 02:08:25.886+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	policy.create	policy	01MB7G2CKWT5YA6K2VWX8WM58J	web	\N	{"name": "web", "pool": null, "tags": ["managed-by:apply/default"], "health": null, "isDefault": false, "scheduler": "wrr", "description": "", "persistence": {"engine": null, "prefixLength": null, "timeoutSeconds": 600}, "schedulerFlags": [], "forwardingMethod": null}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	1594ca251b8b0182272288779c4a628c107af94e4c5081f7db571f7d57eecb63	2eddd13a6fe99d3e24b265023b9315e1d4713a6d28dc60938fa65d78f92b0a43
21	01MB7G2TA5YMEGJCR9DFYBBXV5	2027-01-01 02:08:25.925+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	director-settings.update	director-settings	01KCX4DJ00D0RECT0RSETT0NGS	cluster	{}	{"timeouts": {"tcpSeconds": 700}}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2eddd13a6fe99d3e24b265023b9315e1d4713a6d28dc60938fa65d78f92b0a43	c001c1cee6fd62e2e3fdc920fedf4b8b77ef812a1e68b14bceecb9b5cf2675b0
22	01MB7G2TAHRRT7JAFVZVBSJMZV	2027-01-01 02:08:25.937+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	virtual-service.create	virtual-service	01MB7G2CNX7SDPDPSM4NR5GNW2	shop	\N	{"key": "tcp 198.51.100.80:80", "name": "shop", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "tags": ["managed-by:apply/default"], "health": {"checks": [{"body": null, "fall": 3, "host": null, "kind": "http", "name": "check", "path": "real-server", "port": null, "rise": 2, "expect": null, "method": "GET", "target": "/health", "headers": [], "inverse": false, "statuses": [{"to": 399, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "policyId": "01MB7G2CKWT5YA6K2VWX8WM58J", "isEnabled": true, "onePacket": false, "overrides": ["health"], "scheduler": "wrr", "directorIds": null, "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "schedulerFlags": []}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	c001c1cee6fd62e2e3fdc920fedf4b8b77ef812a1e68b14bceecb9b5cf2675b0	d1ac7cca01a487b2d5d43907651fd4cdc44efa827b71bdf8419596e053cd9da9
23	01MB7G2TB2B4DKYFREM5WW4XHE	2027-01-01 02:08:25.954+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	virtual-service.create	virtual-service	01MB7G2CPPXP9BRNNSBTJBA316	names	\N	{"key": "udp [2001:db8::80]:53", "name": "names", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "tags": ["managed-by:apply/default"], "health": {"checks": [], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "policyId": null, "isEnabled": true, "onePacket": false, "overrides": ["scheduler"], "scheduler": "sh", "directorIds": null, "persistence": null, "schedulerFlags": []}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	d1ac7cca01a487b2d5d43907651fd4cdc44efa827b71bdf8419596e053cd9da9	0b99af92d7c247f0044d29d2aad9fbcf2a89329a186492d53dcb84147f82835a
33	01MB7G2TEXEMZW0X6TDA2G1G79	2027-01-01 02:08:26.077+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	database-user.create	database-user	01MB7G2CR3S0R9H1YEWNKZK35D	blog/blog_wp	\N	{"name": "blog_wp", "tags": ["managed-by:apply/default"], "access": "read-write", "password": "sealed e91274af", "databases": ["01MB7G2CR2TAKB16PXJFMZASYA"]}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	95cacb5deb9e389a00f82e1e194c94413e3edb892f1383735980eeb1b8eb4ce6	75b5995d19e8ff9486200de5fae15a8f76f3e622904a2fb4dd777d9074c9ca37
15	01MB7G1553D8K0KQ394F4025J8	2027-01-01 02:07:31.491+00	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}			node.follow	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	{"addresses": [{"address": "198.51.100.11", "prefixLength": 24}], "agentVersion": "0.3.0"}	{"addresses": [{"address": "198.51.100.11", "prefixLength": 24}], "agentVersion": "0.3.0"}	succeeded	01MB7G14W2HKF4SZRZZ3Z8B4RD	c2c15108912de34bab4409d1229a168376eea9e7a4081316d5fef209496e32e3	84586deffcc5635315ee5350f5a212a32de2e94ebcdcb1aa368f1910c17fd619
24	01MB7G2TBRRPBMZNHE6XBRDNY0	2027-01-01 02:08:25.976+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	virtual-service.create	virtual-service	01MB7G2CPQP6HFV0H7A4DPFRM8	marked	\N	{"key": "fwmark 7 ipv4", "name": "marked", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "tags": ["managed-by:apply/default"], "health": {"checks": [], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "policyId": null, "isEnabled": true, "onePacket": false, "overrides": [], "scheduler": "wlc", "directorIds": null, "persistence": null, "schedulerFlags": []}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	0b99af92d7c247f0044d29d2aad9fbcf2a89329a186492d53dcb84147f82835a	54305f58515bfd46cf6175102f8312cee621e5c5f8923c376ff4825573cc8fa1
25	01MB7G2TCB6Y6J1BF186P6D507	2027-01-01 02:08:25.995+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	certificate-authority.create	certificate-authority	01MB7G2CPRT0Y6JPP2WG0MH77C	spare	\N	{"name": "spare", "tags": ["managed-by:apply/default"], "email": "admin@hosting.example", "enabled": false, "profile": "", "eabKeyId": "kid-1", "maxNames": 100, "priority": 100, "eabHmacKey": "sealed 501bb434", "nameServers": "", "directoryUrl": "https://acme.example/directory", "trustedRoots": "", "validationPort": 80, "publicAddresses": ""}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	54305f58515bfd46cf6175102f8312cee621e5c5f8923c376ff4825573cc8fa1	f94c53d082741b59d8b8729bd7952413be530702930de16f8b8909f90d28d7b1
26	01MB7G2TD045F4WSGBHY4RPAWM	2027-01-01 02:08:26.016+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	service-domain.create	service-domain	01MB7G2CPS6BQF60XFRKWNE7CX	panel	\N	{"name": "panel", "tags": ["managed-by:apply/default"], "domain": "panel.hosting.example", "service": "panel"}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	f94c53d082741b59d8b8729bd7952413be530702930de16f8b8909f90d28d7b1	b9f69177fcd9e1c6cbfbf7c209f2f4567fb78aa26cf7d046575baf6d9be0d7b8
27	01MB7G2TD8106SHVBB0DSJ9R4J	2027-01-01 02:08:26.024+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	store.create	store	01MB7G2CPS6BQF60XFRKWNE7CZ	main	\N	{"fsid": 31543700, "kind": "machine", "name": "main", "path": null, "tags": ["managed-by:apply/default"], "device": null, "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "replica": null, "servers": null, "isDefault": false, "quotaPath": null, "sizeBytes": 10737418240, "nfsVersion": null, "description": ""}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	b9f69177fcd9e1c6cbfbf7c209f2f4567fb78aa26cf7d046575baf6d9be0d7b8	0cf3f5f86e0051a64d23d7240f9340545fa14ffed06b03d759f4c0dab18b616b
28	01MB7G2TDC06P09YH8JPY8Z8WC	2027-01-01 02:08:26.028+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	database-service.create	database-service	01MB7G2CQH0DQ9QB8HPMEP1BPJ	main	\N	{"name": "main", "port": 7406, "tags": ["managed-by:apply/default"], "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "address": null, "external": null, "founderId": "01MB7G02V6JE7F0GWAXMRHJF35", "prefixLength": null, "standbyNodeId": null, "acceptsDataLoss": false, "memoryMegabytes": 128}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	0cf3f5f86e0051a64d23d7240f9340545fa14ffed06b03d759f4c0dab18b616b	707fcb6683aefea27a46039c32b1692be2e46682c4515af7ad9492076712c5fc
29	01MB7G2TDT20DGX27YKA6Q0KT6	2027-01-01 02:08:26.042+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	site.create	site	01MB7G2CQQDRC5SXSPB00XMNCC	blog	\N	{"php": true, "uid": 46070, "name": "blog", "tags": ["managed-by:apply/default"], "state": "active", "limits": {"phpWorkers": 2}, "domains": ["blog.example"], "storeId": "01MB7G2CPS6BQF60XFRKWNE7CZ", "virtualIp": "198.51.100.81", "quotaBytes": 1073741824, "quotaFiles": 0, "usesApache": false, "certificate": null, "description": "", "phpSettings": {"memoryLimitMegabytes": 192}, "documentRoot": "", "automaticHttps": "enabled", "certificateKey": null, "keepsFilesOpen": false, "stoppedByGrant": false, "redirectsToHttps": false}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	707fcb6683aefea27a46039c32b1692be2e46682c4515af7ad9492076712c5fc	d82c10d4bcd64cc97e574aec2dfea274936652fc49ef3abe8851ab82e528f436
30	01MB7G2TE1HHK29W7XZZSWFNTW	2027-01-01 02:08:26.049+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	site.create	site	01MB7G2CQY4468E9NAPRJ3JCMM	closed	\N	{"php": true, "uid": 33474, "name": "closed", "tags": ["managed-by:apply/default"], "state": "suspended", "limits": {}, "domains": ["closed.example"], "storeId": "01MB7G2CPS6BQF60XFRKWNE7CZ", "virtualIp": "198.51.100.81", "quotaBytes": 0, "quotaFiles": 0, "usesApache": false, "certificate": null, "description": "", "phpSettings": {}, "documentRoot": "", "automaticHttps": "enabled", "certificateKey": null, "keepsFilesOpen": false, "stoppedByGrant": false, "redirectsToHttps": false}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	d82c10d4bcd64cc97e574aec2dfea274936652fc49ef3abe8851ab82e528f436	5c42870c452f1e542ad3edb463522e22ea4284e25eeec3eb5a0bc82492026484
31	01MB7G2TE9ENJMV1Y5BDX8EQT2	2027-01-01 02:08:26.057+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	upload-account.create	upload-account	01MB7G2CQZTMD0W0CCD8G65NV7	blog/deploy	\N	{"ftps": true, "name": "deploy", "tags": ["managed-by:apply/default"], "password": "sealed 39cde013", "publicKeys": []}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	5c42870c452f1e542ad3edb463522e22ea4284e25eeec3eb5a0bc82492026484	8fce17435be8ee3745c9061730c27499807a071714e7a1e0e84844fd91da38ba
32	01MB7G2TEPB1T2302XD9353WM7	2027-01-01 02:08:26.07+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	database.create	database	01MB7G2CR2TAKB16PXJFMZASYA	blog/blog_wp	\N	{"name": "blog_wp", "tags": ["managed-by:apply/default"], "service": "01MB7G2CQH0DQ9QB8HPMEP1BPJ", "quotaMegabytes": 100}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	8fce17435be8ee3745c9061730c27499807a071714e7a1e0e84844fd91da38ba	95cacb5deb9e389a00f82e1e194c94413e3edb892f1383735980eeb1b8eb4ce6
34	01MB7G2TF2E9PG33VK2GZHA4QC	2027-01-01 02:08:26.082+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	cron-job.create	cron-job	01MB7G2CR971FPXMQZHD41SJWF	blog/new-year	\N	{"name": "new-year", "tags": ["managed-by:apply/default"], "command": "php html/index.php", "enabled": true, "schedule": "0 12 1 1 *", "timeZone": "Europe/Paris", "timeLimitSeconds": 3600}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	75b5995d19e8ff9486200de5fae15a8f76f3e622904a2fb4dd777d9074c9ca37	eb08c6c64e634a31b4d476df34008b98b92451f723f72db8f410ba18c5393537
35	01MB7G2TF51ZS6X3S2XGK06BDQ	2027-01-01 02:08:26.085+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	dns-service.create	dns-service	01MB7G2CRHGM9FBPVGE903MRKJ	main	\N	{"name": "main", "tags": ["managed-by:apply/default"], "contact": "hostmaster@hosting.example", "keyName": "transfer", "addresses": ["198.51.100.53"], "keySecret": "sealed b9bae6f4", "nameServers": ["ns1.hosting.example", "ns2.hosting.example"], "secondaries": ["198.51.100.54"]}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	eb08c6c64e634a31b4d476df34008b98b92451f723f72db8f410ba18c5393537	ee8aabf0e5e92bc00eaf42955feb087cea9575064dee5ade9cf2faa0854ad640
36	01MB7G2TFA9D7PT2Z67RGWTWWF	2027-01-01 02:08:26.09+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	dns-zone.create	dns-zone	01MB7G2CRRAWMZ4ZXG2HWJVDWT	blog/blog.example	\N	{"name": "blog.example", "tags": ["managed-by:apply/default"], "dnssec": true, "domain": "blog.example", "records": [{"ttl": 3600, "name": "shop", "type": "A", "value": "198.51.100.80"}], "signingKey": {"publicKey": "wGPwgxYB+367FA9KeLBDfE7NQ5GAlB8vpU3xONO/251eOsUphVugtNGKOkjp3YkUJcqrlM84Ryziko8cGiTZPw==", "privateKeyPem": "sealed 7fb7c2a8"}}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	ee8aabf0e5e92bc00eaf42955feb087cea9575064dee5ade9cf2faa0854ad640	1723a61a74fc50c64b9558ab8c6c06e4b550141cfb6e719e5663434b056522a6
37	01MB7G2TFC15SYV6M0RX76ZMCB	2027-01-01 02:08:26.092+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	backup-schedule.create	backup-schedule	01MB7G2CRS0CX159BKKTFMN4KR	nightly	\N	{"name": "nightly", "tags": ["managed-by:apply/default"], "time": "03:00", "keptDays": 14}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	1723a61a74fc50c64b9558ab8c6c06e4b550141cfb6e719e5663434b056522a6	982e3230af01c217da3c4af9444dc77bdf963bb99b61ea187fd800c12dfd17d2
38	01MB7G2TFHFHC1J2BD6QXT0TN0	2027-01-01 02:08:26.097+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	mail-relay.create	mail-relay	01MB7G2CRZ2DA27KNH2M8GZT59	provider	\N	{"host": "smtp.example", "name": "provider", "port": 465, "tags": ["managed-by:apply/default"], "login": "hosting", "sender": "", "password": "sealed 0e0284e5", "encryption": "tls"}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	982e3230af01c217da3c4af9444dc77bdf963bb99b61ea187fd800c12dfd17d2	b525043dfff6736f85af5ea4f9071ac501ba27bc151ed0dd0d83192f1e936b34
39	01MB7G2TFM765MH0G2JS2D2CP5	2027-01-01 02:08:26.1+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	mail-service.create	mail-service	01MB7G2CSDT0E9H2BE0BQMJRZY	main	\N	{"name": "main", "tags": ["managed-by:apply/default"], "store": "01MB7G2CPS6BQF60XFRKWNE7CZ", "address": "198.51.100.26", "hostName": "mail.hosting.example", "queueUid": 46502, "certificate": {"keyPem": "sealed a359f0de", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBcjCCARegAwIBAgIQcRY5T1p8mdXoydebIE9/LTAKBggqhkjOPQQDAjAfMR0w\\nGwYDVQQDExRtYWlsLmhvc3RpbmcuZXhhbXBsZTAeFw0yNjEyMzEwMjA4MjFaFw0z\\nNjEyMjkwMjA4MjFaMB8xHTAbBgNVBAMTFG1haWwuaG9zdGluZy5leGFtcGxlMFkw\\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEKiGCIKs8gFKn7yNaLeL8Teq8jjNBpijD\\nW4NlUkc6sxmiy7HJLZGo7I+BSNw/YvjSFTVDvN+XP7p5HZFB+W4H1KM1MDMwDAYD\\nVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYBBQUHAwEw\\nCgYIKoZIzj0EAwIDSQAwRgIhALvqWAcGO22D0ysw3ys+QpEUYTk2iiOa7656X8pH\\nwW2yAiEAuAeCRR+XesQ3vz+vpL0xCyKCteVH29BYX/1Zts/tg2Y=\\n-----END CERTIFICATE-----\\n"}, "prefixLength": 24, "sitesPassword": "sealed f69382b4"}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	b525043dfff6736f85af5ea4f9071ac501ba27bc151ed0dd0d83192f1e936b34	e279f5db1110ee34d2932064bdd227bd13e6308e123426846861d8e078f24a74
40	01MB7G2TFNNEZP5XSY6W1FWG5W	2027-01-01 02:08:26.101+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	mail-domain.create	mail-domain	01MB7G2CSDT0E9H2BE0BQMJS00	blog/blog.example	\N	{"name": "blog.example", "tags": ["managed-by:apply/default"], "dkimKey": {"publicKey": "MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAiHmgA/H6pTJ2/Ui/SKkFu2NOryQsAriPFNI49Rrcqh6S4U1RsJ0/obL7oBtbqOG+yutB02OoDwXTjTla/0H0CFn6+zBRdiocUi/QA6H8Ja/N3j2+tj57/2oT3KmLHOLyH4a4gLMvyqxyzktICi+UAxQXdgMG0VnvmPnKJnlA/tZ5AuRCqy/Pcdx4vMkZzd9rOcfH7GEpjth+bZgQ/MO8bH39wyde0K6O+EOuEsoW3E7UsO+IQ17SJpbCyY2w/ewDe/JC03l4uEPr6/q4QWdjSdUHDpH7n7GTVyE+UmiUkcJA5m81yg3xis7G8J/rWjGgmWKyr9U/oDcp7OFTj3thuQIDAQAB", "privateKeyPem": "sealed 50d780dc"}, "acceptsMail": true}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	e279f5db1110ee34d2932064bdd227bd13e6308e123426846861d8e078f24a74	81847155d120baaa75e8afa914ed9c75933844aa24ed5cce50cc5466263df311
41	01MB7G2TFWBTJTA98BZ5M5M9FC	2027-01-01 02:08:26.108+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	mailbox.create	mailbox	01MB7G2CSG57S8Q4RG3JNHDRPP	blog/info@blog.example	\N	{"name": "info@blog.example", "tags": ["managed-by:apply/default"], "password": "sealed 86016eb5", "replyText": "", "replySubject": "", "quotaMegabytes": 100, "recipientsPerHour": 100}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	81847155d120baaa75e8afa914ed9c75933844aa24ed5cce50cc5466263df311	4012b999ffa2c9bfaede8d952b6e63292887b646210a389ed5307eba4ed28b80
42	01MB7G2TFXQAAY59S6B7JP5PQD	2027-01-01 02:08:26.109+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	mail-forwarder.create	mail-forwarder	01MB7G2CSHPFHMFER00F9Y8J6B	blog/sales@blog.example	\N	{"name": "sales@blog.example", "tags": ["managed-by:apply/default"], "destinations": ["info@blog.example"]}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	4012b999ffa2c9bfaede8d952b6e63292887b646210a389ed5307eba4ed28b80	97942e88a15b489912a675f7b6a05da8d1c12e8db663f6e3ccc4da479234dadc
43	01MB7G2TG0RS7BFT442T0YR3DB	2027-01-01 02:08:26.112+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	sms-settings.update	sms-settings	00000000000000000000000SMS	SMS settings	{"mail": null, "doubt": {"bulk": "await-receipt", "normal": "await-receipt", "urgent": "resend"}, "country": null, "keepDays": 90, "validityMinutes": 1440}	{"mail": null, "doubt": {"bulk": "await-receipt", "normal": "await-receipt", "urgent": "resend"}, "country": "GB", "keepDays": 3650, "validityMinutes": 10080}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	97942e88a15b489912a675f7b6a05da8d1c12e8db663f6e3ccc4da479234dadc	55b7bea6213537775c8e8a5a78c6e9e18a7575b85f0e98d8255f11dc2c4396ad
44	01MB7G2TG2A8MKJQ1AV2RMA5X0	2027-01-01 02:08:26.114+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	sms-account.create	sms-account	01MB7G2CTCEEVHAYP9G4XFM6R0	shop	\N	{"name": "shop", "tags": ["managed-by:apply/default"], "class": "normal", "enabled": true, "senders": ["SHOP"], "callback": null, "networks": [], "mostBinds": 4, "passwordHash": "sealed ab65859c", "messagesPerDay": 10000, "messagesPerSecond": null}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	55b7bea6213537775c8e8a5a78c6e9e18a7575b85f0e98d8255f11dc2c4396ad	1706923c8da4858e91b593fbc4db7103595457e17df7f58d15eb01bc21d1b39b
45	01MB7G2TG4QZ927TX7XG1K9BWD	2027-01-01 02:08:26.116+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	sms-link.create	sms-link	01MB7G2CTEY3JBKHDXY7447ZWQ	provider	\N	{"cost": 0, "name": "provider", "tags": ["managed-by:apply/default"], "heldBy": null, "enabled": true, "nodeIds": [], "takeover": "automatic", "transport": {"tls": false, "host": "198.51.100.1", "kind": "smpp", "mode": "transceiver", "port": 2775, "binds": 1, "idForm": "auto", "window": 10, "password": "sealed 334246f2", "systemId": "us", "sourceNpi": null, "sourceTon": null, "systemType": ""}, "bindsAlone": true, "messagesPerDay": null, "messagesPerSecond": null}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	1706923c8da4858e91b593fbc4db7103595457e17df7f58d15eb01bc21d1b39b	bc6687f7a1c43a0f4b07e17ca4bf69d2dc79ddd39d95f172f76d19d6017f37a2
46	01MB7G2TGEY60HWH16DSRWSJHT	2027-01-01 02:08:26.126+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	sms-link.create	sms-link	01MB7G2CTF0G5482849FZMTNTG	spare	\N	{"cost": 0, "name": "spare", "tags": ["managed-by:apply/default"], "heldBy": null, "enabled": true, "nodeIds": [], "takeover": "automatic", "transport": {"url": "https://sms.example/send", "body": "{\\"to\\": \\"{to}\\", \\"text\\": \\"{text}\\"}", "kind": "http", "method": "POST", "secret": null, "window": 10, "headers": [], "receipts": {"failed": ["failed"], "expired": [], "idField": "id", "delivered": ["delivered"], "stateField": "status"}, "idPointer": "/id", "receiptKey": "sealed 2c935f5f"}, "messagesPerDay": null, "messagesPerSecond": null}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	bc6687f7a1c43a0f4b07e17ca4bf69d2dc79ddd39d95f172f76d19d6017f37a2	9f67b1972191ef5fe274642347cae5406013e9f776888a99f67e111cca43b2bf
47	01MB7G2TJJW5N21NGVKV8HNTXY	2027-01-01 02:08:26.194+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	sms-route.create	sms-route	01MB7G2CTGBSXQJ7B8EZNT2RJ7	all	\N	{"name": "all", "tags": ["managed-by:apply/default"], "links": [{"linkId": "01MB7G2CTEY3JBKHDXY7447ZWQ", "weight": 1}], "order": 10, "choice": "order", "classes": [], "senders": [], "prefixes": [], "accountIds": []}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	9f67b1972191ef5fe274642347cae5406013e9f776888a99f67e111cca43b2bf	4b9cdbf6f97ad524f61c74e2a0688bf7e31eac8aaaa01e7723b5ee968ead5d4f
48	01MB7G2TM6Y5Y411H5ZAHSN5ZT	2027-01-01 02:08:26.246+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	sms-keyword.create	sms-keyword	01MB7G2CTHR7MABAZ9Q924FY7W	stop	\N	{"name": "stop", "tags": ["managed-by:apply/default"], "word": "STOP", "order": 10, "action": {"kind": "opt-out", "text": ""}, "numbers": []}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	4b9cdbf6f97ad524f61c74e2a0688bf7e31eac8aaaa01e7723b5ee968ead5d4f	caedecac870815065a232ab1458c68d55c4da8b900512ef8dfeb7238da985af5
49	01MB7G2TNAP782Z8EYF67ZMSBR	2027-01-01 02:08:26.282+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	sms-block-list.create	sms-block-list	01MB7G2CTJCKZ0QVQAN8F7ADCW	complaints	\N	{"name": "complaints", "tags": ["managed-by:apply/default"], "entries": ["447700900666", "4477009007*"]}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	caedecac870815065a232ab1458c68d55c4da8b900512ef8dfeb7238da985af5	b1fe97d7d88cc4c6988bfa116f6c06669e12b6165df22919b221029bfcbb9ed3
50	01MB7G2TNEVF02EBQCEKQ50B91	2027-01-01 02:08:26.286+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	sms-group.create	sms-group	01MB7G2CTQ6MVXKNEWGDCD45FJ	admins	\N	{"name": "admins", "tags": ["managed-by:apply/default"], "members": [{"name": "Anna", "number": "+447700900200"}]}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	b1fe97d7d88cc4c6988bfa116f6c06669e12b6165df22919b221029bfcbb9ed3	24160f3b24a1c694db59eb7db3237b13e874d404f5998677c7554a8ce0f6822b
51	01MB7G2TNKFK26C4G88R92RAEA	2027-01-01 02:08:26.291+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	sms-monitor.create	sms-monitor	01MB7G2CTRB4YW5G469RC4EPBN	router	\N	{"host": "198.51.100.254", "name": "router", "tags": ["managed-by:apply/default"], "checks": [{"tls": {"ca": null, "key": null, "verify": false, "serverName": null, "certificate": null}, "fall": 3, "kind": "tcp", "name": "check", "path": "real-server", "port": 22, "rise": 2, "send": null, "expect": null, "inverse": false, "security": "none", "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "sender": "Directorate", "enabled": false, "groupId": "01MB7G2CTQ6MVXKNEWGDCD45FJ"}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	24160f3b24a1c694db59eb7db3237b13e874d404f5998677c7554a8ce0f6822b	7d6ec0efaa173d4ec48ac5b60e237e1de298e8c6d749f1a62a481f1ee08e6379
52	01MB7G2TNN6Q9EE5DY4ND0RK56	2027-01-01 02:08:26.293+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	redundancy.update	redundancy	000000000000000000000000HA	Redundancy	{"spec": {"drill": null, "outageToleranceSeconds": 5}, "disabled": null, "fenceDevices": {}}	{"spec": {"drill": null, "outageToleranceSeconds": 30}, "disabled": null, "fenceDevices": {}}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	7d6ec0efaa173d4ec48ac5b60e237e1de298e8c6d749f1a62a481f1ee08e6379	6f458ad0bc4849d3a58143b65741e517ae21c724091fa5010ce6ded72048d26e
53	01MB7G2TNRMBGG9X5Y3VFJFPEA	2027-01-01 02:08:26.296+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	redundancy-group.create	redundancy-group	01MB7G2CVM70ZV4DRS7E468RTG	office	\N	{"name": "office", "spec": {"fallback": "manual", "identities": [{"name": "mail", "nodeId": "01MB7FZAA708AY1TM29Y2DNS3N", "priority": 100, "services": [], "addresses": ["198.51.100.25/24"]}], "standbyIds": ["01MB7FZHX7YYZABKD719HWBE9C"], "description": "", "isPreloaded": false, "stableSeconds": 60, "minimumHoldSeconds": 300, "spreadsOverSurvivors": false}, "tags": ["managed-by:apply/default"]}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	6f458ad0bc4849d3a58143b65741e517ae21c724091fa5010ce6ded72048d26e	ef7ddff08f14c7c9e2782a4c4fb9f826813fea1350a874b01e4e98da72d30434
54	01MB7G2TNT3EWJEYKNCK3916Y8	2027-01-01 02:08:26.298+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	0e1f9c6485094861a62b7d39720efd64	sms-pair.create	sms-pair	01MB7G2CVNF93MM669SRH825XQ	gateways	\N	{"mode": "standalone", "name": "gateways", "tags": ["managed-by:apply/default"], "address": null, "nodeAId": "01MB7FZQY7PKVR7CGXGH89X2DG", "nodeBId": "01JXYZ0000000000000000000S", "stableSeconds": 60}	succeeded	01MB7G2RQ1T26GA0ZZ5YQAZQQD	ef7ddff08f14c7c9e2782a4c4fb9f826813fea1350a874b01e4e98da72d30434	a4f0c86516f33473d6117f1d6ac22205f70844ab319d631a04fa1645eb4feb9a
55	01MB7G2VA1TX2TRGCAQG98NEGJ	2027-01-01 02:08:26.945+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	a267a1f8bde84f769a9e66829511e813	webhook.create	webhook	01MB7G2V1KZ4PPYH43AVZP3R2R	chat	\N	{"url": "https://hooks.example/directorate", "name": "chat", "tags": ["managed-by:apply/default"], "secrets": [{"createdAt": "2027-01-01T02:08:26.608Z", "expiresAt": null}], "isEnabled": false, "subjectId": null, "eventTypes": [], "severities": ["error"]}	succeeded	\N	a4f0c86516f33473d6117f1d6ac22205f70844ab319d631a04fa1645eb4feb9a	1807b5fde0db878e76fa38d36a4a57b9eae207d58fa6d0247038a3b0445779a8
56	01MB7G2W7KCJAH6H107Q2SE1CR	2027-01-01 02:08:27.891+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	5492e6e8f1c94ebd8b494945ee496e1f	user.create	user	01MB7G2W4FH70RRFZ4SHCGVC87	anna	\N	{"name": "anna", "role": "viewer", "tags": ["managed-by:apply/default"], "origin": "own", "isEnabled": true, "displayName": "", "hasSecondFactor": false, "mustChangePassword": true}	succeeded	\N	1807b5fde0db878e76fa38d36a4a57b9eae207d58fa6d0247038a3b0445779a8	54df959e41de46c7cb193f609c610bb7cd53fb5d9aa26818375e81f0adbcc3e1
57	01MB7G6Y7KWKAW69DBAB8JXK8N	2027-01-01 02:10:41.011+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	48e9bb089df444e8aaf6e97876da2e30	site.create	site	01MB7G663S40S9GGQWF6H5GQ0G	uploaded	\N	{"php": false, "uid": 33714, "name": "uploaded", "tags": [], "state": "active", "limits": {}, "domains": ["uploaded.example"], "storeId": "01MB7G2CPS6BQF60XFRKWNE7CZ", "virtualIp": "198.51.100.81", "quotaBytes": 0, "quotaFiles": 0, "usesApache": false, "certificate": "-----BEGIN CERTIFICATE-----\\nMIIBlzCCAT6gAwIBAgIUTTjd+WakAxSckpHRj/3a638+mv8wCgYIKoZIzj0EAwIw\\nEjEQMA4GA1UEAwwHZml4dHVyZTAgFw0yNzAxMDEwMjEwMTFaGA8yMTI2MTIwODAy\\nMTAxMVowEjEQMA4GA1UEAwwHZml4dHVyZTBZMBMGByqGSM49AgEGCCqGSM49AwEH\\nA0IABPQ3tpbbwFr8XNdQwhawExWLEEAFpVO1Y6qV+KW7Ix9m/p9E82Bopp0jjucF\\nZMFSE7VdaJbu2BvQHOMJCBszgkujcDBuMB0GA1UdDgQWBBQNfP54SX8sUJDjaYiG\\nfhZAUUNnjjAfBgNVHSMEGDAWgBQNfP54SX8sUJDjaYiGfhZAUUNnjjAPBgNVHRMB\\nAf8EBTADAQH/MBsGA1UdEQQUMBKCEHVwbG9hZGVkLmV4YW1wbGUwCgYIKoZIzj0E\\nAwIDRwAwRAIgFRNeXJEucyXoBT9ix+rCBrPw4DKav5lPFUJpZyM7+jMCIA/Le3Li\\ncnNUQCIkLqMi+Urcqg5hTG3Y90REX04g/T1d\\n-----END CERTIFICATE-----", "description": "", "phpSettings": {}, "documentRoot": "", "automaticHttps": "enabled", "certificateKey": "sealed a05f2ea6", "keepsFilesOpen": false, "stoppedByGrant": false, "redirectsToHttps": false}	succeeded	01MB7G69AA1NWMCJYZ76GVZ4AD	54df959e41de46c7cb193f609c610bb7cd53fb5d9aa26818375e81f0adbcc3e1	98cbf5bcffa4e375d45965b85d3b671c95a516576e1907b38127a4712f929512
58	01MB7G973DS40MHMYPQSVHJ7D0	2027-01-01 02:11:55.629+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	06f6f682bf6a4c419c6d8ad1edb1be5b	certificate-authority.create	certificate-authority	01MB7G7HFPXTQ96BDTRYNMPHGM	pebble	\N	{"name": "pebble", "tags": [], "email": "", "enabled": true, "profile": "", "eabKeyId": "", "maxNames": 100, "priority": 100, "eabHmacKey": "", "nameServers": "198.51.100.1:8053", "directoryUrl": "https://198.51.100.1:14000/dir", "trustedRoots": "-----BEGIN CERTIFICATE-----\\nMIIBjDCCATKgAwIBAgIUTt+8fP9m+k7mJOdH/cp8f3j60PUwCgYIKoZIzj0EAwIw\\nEjEQMA4GA1UEAwwHZml4dHVyZTAgFw0yNzAxMDEwMjEwNDNaGA8yMTI2MTIwODAy\\nMTA0M1owEjEQMA4GA1UEAwwHZml4dHVyZTBZMBMGByqGSM49AgEGCCqGSM49AwEH\\nA0IABKyoxzCY5Zc12oogETijxeXj1K9HKk5h+/BUsPSbS8u8r9ZrKnJOaa2FrCSp\\n+F3wvs/a0NnJ8bOfxiJjh+BUMEujZDBiMB0GA1UdDgQWBBSPUrZ4GQDL9f0jFD5J\\n5kcmpBkKjTAfBgNVHSMEGDAWgBSPUrZ4GQDL9f0jFD5J5kcmpBkKjTAPBgNVHRMB\\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBMYzZAEwCgYIKoZIzj0EAwIDSAAwRQIgZS2U\\n/hqmVOrvBUvLLn5t2keveFchxWJ0BrkfKTU3PP8CIQDwCFGv49EGQgbwYxIXq5AN\\n4KiG4tiI1Uwai254QLjSWQ==\\n-----END CERTIFICATE-----\\n", "validationPort": 80, "publicAddresses": "198.51.100.31"}	succeeded	01MB7G7KCBN3P73MGMS84ZXMB7	98cbf5bcffa4e375d45965b85d3b671c95a516576e1907b38127a4712f929512	d253c0b99ed6edd1fb220f0a8094dca0d21ea3828c54d54459231df889ef8faf
59	01MB7GDRJ0R3MKTBA1X9XQMAV1	2027-01-01 02:14:24.576+00	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}			site.certify	site	01MB7G2CQQDRC5SXSPB00XMNCC	blog	\N	{"names": ["blog.example", "www.blog.example"], "authority": "pebble", "expiresAt": "2126-12-08T02:14:11.000Z"}	succeeded	01MB7GDGCKCZWES2T6M41KC4SM	d253c0b99ed6edd1fb220f0a8094dca0d21ea3828c54d54459231df889ef8faf	b34a0d49b654b6313cc973ba6c16a7e1c11c43591d6ae5fde557a8d99638a28c
60	01MB7GE8QASTAHMF459JPAP6CM	2027-01-01 02:14:41.13+00	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}			site.certify	site	01MB7G2CQY4468E9NAPRJ3JCMM	closed	\N	{"names": ["closed.example", "www.closed.example"], "authority": "pebble", "expiresAt": "2126-12-08T02:14:12.000Z"}	succeeded	01MB7GDT6XPFZ7F4CTHN054PD6	b34a0d49b654b6313cc973ba6c16a7e1c11c43591d6ae5fde557a8d99638a28c	0eb54359f1d507a19731e9cfcd99de9fb9cf4db396e4196d2fb72e25cab6f984
61	01MB7GEFRAX702PDQ6TEJEVSXZ	2027-01-01 02:14:48.33+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	231eb945620a4030a85ed5ddc9b6e279	certificate-authority.update	certificate-authority	01MB7G7HFPXTQ96BDTRYNMPHGM	pebble	{"name": "pebble", "tags": [], "email": "", "enabled": true, "profile": "", "eabKeyId": "", "maxNames": 100, "priority": 100, "eabHmacKey": "", "nameServers": "198.51.100.1:8053", "directoryUrl": "https://198.51.100.1:14000/dir", "trustedRoots": "-----BEGIN CERTIFICATE-----\\nMIIBjDCCATKgAwIBAgIUTt+8fP9m+k7mJOdH/cp8f3j60PUwCgYIKoZIzj0EAwIw\\nEjEQMA4GA1UEAwwHZml4dHVyZTAgFw0yNzAxMDEwMjEwNDNaGA8yMTI2MTIwODAy\\nMTA0M1owEjEQMA4GA1UEAwwHZml4dHVyZTBZMBMGByqGSM49AgEGCCqGSM49AwEH\\nA0IABKyoxzCY5Zc12oogETijxeXj1K9HKk5h+/BUsPSbS8u8r9ZrKnJOaa2FrCSp\\n+F3wvs/a0NnJ8bOfxiJjh+BUMEujZDBiMB0GA1UdDgQWBBSPUrZ4GQDL9f0jFD5J\\n5kcmpBkKjTAfBgNVHSMEGDAWgBSPUrZ4GQDL9f0jFD5J5kcmpBkKjTAPBgNVHRMB\\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBMYzZAEwCgYIKoZIzj0EAwIDSAAwRQIgZS2U\\n/hqmVOrvBUvLLn5t2keveFchxWJ0BrkfKTU3PP8CIQDwCFGv49EGQgbwYxIXq5AN\\n4KiG4tiI1Uwai254QLjSWQ==\\n-----END CERTIFICATE-----\\n", "validationPort": 80, "publicAddresses": "198.51.100.31"}	{"name": "pebble", "tags": [], "email": "", "enabled": false, "profile": "", "eabKeyId": "", "maxNames": 100, "priority": 100, "eabHmacKey": "", "nameServers": "198.51.100.1:8053", "directoryUrl": "https://198.51.100.1:14000/dir", "trustedRoots": "-----BEGIN CERTIFICATE-----\\nMIIBjDCCATKgAwIBAgIUTt+8fP9m+k7mJOdH/cp8f3j60PUwCgYIKoZIzj0EAwIw\\nEjEQMA4GA1UEAwwHZml4dHVyZTAgFw0yNzAxMDEwMjEwNDNaGA8yMTI2MTIwODAy\\nMTA0M1owEjEQMA4GA1UEAwwHZml4dHVyZTBZMBMGByqGSM49AgEGCCqGSM49AwEH\\nA0IABKyoxzCY5Zc12oogETijxeXj1K9HKk5h+/BUsPSbS8u8r9ZrKnJOaa2FrCSp\\n+F3wvs/a0NnJ8bOfxiJjh+BUMEujZDBiMB0GA1UdDgQWBBSPUrZ4GQDL9f0jFD5J\\n5kcmpBkKjTAfBgNVHSMEGDAWgBSPUrZ4GQDL9f0jFD5J5kcmpBkKjTAPBgNVHRMB\\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBMYzZAEwCgYIKoZIzj0EAwIDSAAwRQIgZS2U\\n/hqmVOrvBUvLLn5t2keveFchxWJ0BrkfKTU3PP8CIQDwCFGv49EGQgbwYxIXq5AN\\n4KiG4tiI1Uwai254QLjSWQ==\\n-----END CERTIFICATE-----\\n", "validationPort": 80, "publicAddresses": "198.51.100.31"}	succeeded	01MB7GE9M18T55CY0NNZ2XD326	0eb54359f1d507a19731e9cfcd99de9fb9cf4db396e4196d2fb72e25cab6f984	ca45f3e11b0de07c69d4a80cd297844b2eddb27dc8805ea42b1e81d7c29cbff4
62	01MB7GEX2A393Q8KZEVA3G7BRC	2027-01-01 02:15:01.962+00	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	127.0.0.1	75362b3489ea4bbda6852f947b937c59	backup.create	site	01MB7G2CQQDRC5SXSPB00XMNCC	blog	\N	{"parts": ["the files", "the database blog_wp"], "backup": "2027-01-01T02:15:01Z", "objects": []}	succeeded	01MB7GEW5J1DNWZ7G07BE7EB4M	ca45f3e11b0de07c69d4a80cd297844b2eddb27dc8805ea42b1e81d7c29cbff4	ead1aa3cc00c771bedca79c3ef6ada1ca984d463f895d4480081c105368ecfa6
\.
COPY public.automatic_certificate (id, site_id, chain, encrypted_key, issued, progress, inputs, due_at) FROM stdin;
mail	\N	\N	\N	\N	{"holds": [], "problem": {"reason": "The manager failed to get or store the certificate: canceling statement due to statement timeout", "sinceMs": 1798769651032}, "renewal": null, "waiting": [{"name": "mail.hosting.example", "reason": "The cluster does not answer the CA's challenge yet (status 404).", "sinceMs": 1798769534821}], "recentOrdersMs": []}	31f313953289af6d83da9cb034497adc	2027-01-01 02:29:11.032+00
01MB7G2CQQDRC5SXSPB00XMNCC	01MB7G2CQQDRC5SXSPB00XMNCC	-----BEGIN CERTIFICATE-----\nMIICpDCCAYygAwIBAgIIIu6uoxxi0L8wDQYJKoZIhvcNAQELBQAwKDEmMCQGA1UE\nAxMdUGViYmxlIEludGVybWVkaWF0ZSBDQSA0OGYyZWEwIBcNMjcwMTAxMDIxNDEy\nWhgPMjEyNjEyMDgwMjE0MTFaMBcxFTATBgNVBAMTDGJsb2cuZXhhbXBsZTBZMBMG\nByqGSM49AgEGCCqGSM49AwEHA0IABF2etPgR+PNkmRyKfxOtbJUXmIICgwfoPt+2\nTUkEuMG7LyNQWDWRljkCdaC/t87iOBa3m9eEVgME3gIY5J59JFejgaswgagwDgYD\nVR0PAQH/BAQDAgWgMB0GA1UdJQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAMBgNV\nHRMBAf8EAjAAMB0GA1UdDgQWBBQJp64Yn/z3ztBYc6L/nIgu7zZTCTAfBgNVHSME\nGDAWgBSlSlgjrA9uk8oljv0L1WnsNoPP0zApBgNVHREEIjAgggxibG9nLmV4YW1w\nbGWCEHd3dy5ibG9nLmV4YW1wbGUwDQYJKoZIhvcNAQELBQADggEBAJjr3S5pFHMJ\nl+iQV7gAvQ3f/PUDO0jg0Cb+PlTeIjfopGrBz+FKobiaAPfN7CUGSu55EqyU7BP4\n0Cqq29QDnfkhxPpXRTwfxmZ4FFkXFLcDQYkZWdFfu7S8UdPxbOejLeAyr6mzorqg\nKp6jtvZ4Sw7HbwywjmOVHBfItyf0PB5UFBzyjs1hU/P6FVQnlflU0RfXud1g/Chi\nSSX7dnwcM6ylQtVwqyBuxydEtWITBkVtHIlKPRRiMDSOmhDmVyF+AtwTTvKDtXhz\n/XggomRRH5BzMN32gy4eOYZi/CFxMatK2wj0l9MabBF4NWK3aG7r9mC2a61iHRnH\n6XVkERq7UGM=\n-----END CERTIFICATE-----\n-----BEGIN CERTIFICATE-----\nMIIDUDCCAjigAwIBAgIIUr/4avmpovswDQYJKoZIhvcNAQELBQAwIDEeMBwGA1UE\nAxMVUGViYmxlIFJvb3QgQ0EgNTNjOGZlMCAXDTI3MDEwMTAyMTA1OFoYDzIwNTcw\nMTAxMDIxMDU4WjAoMSYwJAYDVQQDEx1QZWJibGUgSW50ZXJtZWRpYXRlIENBIDQ4\nZjJlYTCCASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBAKeFEt0MXVCpoosq\ns+6haFf8a2KKWW2v7IxEr4WcIYtwvMaOvZLJUPkOdNo3Y0MHJKTfGTprPQVTJLa8\neKboi54B5pMAHVvbJLCosjqdgl/+uPLASCD70lv1BfmSxYW3uurC044VPwEdBqom\nfzWxgIdkDXFi5do2CZ6WXfqkLG369WMV6i4qogYfXqOahm5U60RmBHyQ74PsSr3w\nsU67uKeelGw/Jeu1gH+AbS3Z+rCZSlGGTumvScc3pnS0Oqd52jVFYk7BT9ZGisv5\nyUOELxLSBxp0NK0isZ2TdUOdRivmzOzB7d/MBWjpge/MJdpu35LoU2DEKEC3ZVnk\nOEd+SRUCAwEAAaOBgzCBgDAOBgNVHQ8BAf8EBAMCAoQwHQYDVR0lBBYwFAYIKwYB\nBQUHAwEGCCsGAQUFBwMCMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0OBBYEFKVKWCOs\nD26TyiWO/QvVaew2g8/TMB8GA1UdIwQYMBaAFBM+efLjCIz9/8qIUjT9pIlFHcZa\nMA0GCSqGSIb3DQEBCwUAA4IBAQA7PpU/tLdPdqQN/IYvHZtxVdDDVeTNAQ50hTcg\nqr7k6O5izRgtmSLrHCPLf5dpNNnG3TIhjnppZjQrQh/7BiToxfc1fmnK8WY/vNu6\nzlmFfc83q6qR3ttHHT2S6W/cYQ96bMTsh15ilxfDYgWdxFXvMJufGyoaDCYKH+G1\nxfU2jW1qc05nzGXIR1zphTePJIsvztnfC2B9hufPV/u3Vz9GLLLdGPaaI6TMkeLx\n5oSqBGsMU5NcWjULZMzdbn4+Rw13zj4l7zt0eXan8+mgQMnc2Wf9H17WgWh/+Xux\nlb0KFZJJ/0JwgZjjBQSPCLvcCGEAR6+ZxYtGsvZI7vh6StyT\n-----END CERTIFICATE-----	sealed:KjNRc5R8jovLR0YOuMeS+xomKTZuYON8lagmK7aWtazy8A4sqfSpdh8hLEIBy0pWCsmu6CHw+DLV+AeWAw+C+ZCHkhPAgS3SEV2ojmcrj9cM0mNXygy38/OYER2XXBD0S61YpsvOwpHf6boj/vZQ7weeei6cQ98TNW/p27WRuS/OeTcuukwKGa9H/K9s/q1++TEOh+kvKZyudYcKEIZDtjKtiPvyZMEStojJ4H7ydHkrVarzfZzSgfWE1IlD5xxP5YErWqKjTb7A24ZJJ736hmbgik7JPXzXaW5TV131ijMUhAQy8j24Wco8nqQGm3suocRoU2J6Udlw6Sp2h8yDwNa4FrCILApNOlW+Q/Y=	{"names": ["blog.example", "www.blog.example"], "issuer": "Pebble Intermediate CA 48f2ea", "authorityId": "01MB7G7HFPXTQ96BDTRYNMPHGM", "expiresAtMs": 4952369651000, "notBeforeMs": 1798769652000, "authorityName": "pebble"}	{"holds": [], "problem": null, "renewal": {"atMs": 3848780317365, "askAtMs": 1798791255560}, "waiting": [], "recentOrdersMs": [1798769628959]}	5daab1fd2908b7ff371890e7f04fe08d	2027-01-01 08:14:15.56+00
01MB7G2CQY4468E9NAPRJ3JCMM	01MB7G2CQY4468E9NAPRJ3JCMM	-----BEGIN CERTIFICATE-----\nMIICqjCCAZKgAwIBAgIIAK8o+93hCtowDQYJKoZIhvcNAQELBQAwKDEmMCQGA1UE\nAxMdUGViYmxlIEludGVybWVkaWF0ZSBDQSA0OGYyZWEwIBcNMjcwMTAxMDIxNDEz\nWhgPMjEyNjEyMDgwMjE0MTJaMBkxFzAVBgNVBAMTDmNsb3NlZC5leGFtcGxlMFkw\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEXWTlRGkLY1yetstM2xyuPETtZ3H/gTgg\nFDo2jL6oqtSTQ+ZfVuLmtbYLoma7rLzDI+u2Sf0xvCtjQ/AMHQPMZqOBrzCBrDAO\nBgNVHQ8BAf8EBAMCBaAwHQYDVR0lBBYwFAYIKwYBBQUHAwEGCCsGAQUFBwMCMAwG\nA1UdEwEB/wQCMAAwHQYDVR0OBBYEFOdwwSKXbCR1phz6v5C4gZI7VSRzMB8GA1Ud\nIwQYMBaAFKVKWCOsD26TyiWO/QvVaew2g8/TMC0GA1UdEQQmMCSCDmNsb3NlZC5l\neGFtcGxlghJ3d3cuY2xvc2VkLmV4YW1wbGUwDQYJKoZIhvcNAQELBQADggEBAAqY\ncF379a/nXH5FuwDGRaq5nsNWn0wZ7qO6L//96uMxz8HMAYyz4iYh8R8St3PceO9z\nrkOgYxP/jQQVkuwc4KXJJF4kQh/jzoP3/HMMDltyGkyaKZ4+P2fpz5mnhwm8xrT7\n0fCq3aDSSoXxHUoJniDBjyPWDY91dSbxtNRNs96fgIoPy1zvUIKeoheFIFdmnB7J\nT/V4RxdL/gTx0daVnOK4VGsTPQzvXoi5i1P/04OGZgPlJXdyd3xkiBSa4nxOsSOH\nI0lKQJY7FvNAOjaP14wR0bbqnyeV0d8Pl4cdG52Axqhud0/g+EVfrJd1KZLbHUo1\nm8V8vedgiubVAAEX/GQ=\n-----END CERTIFICATE-----\n-----BEGIN CERTIFICATE-----\nMIIDUDCCAjigAwIBAgIIUr/4avmpovswDQYJKoZIhvcNAQELBQAwIDEeMBwGA1UE\nAxMVUGViYmxlIFJvb3QgQ0EgNTNjOGZlMCAXDTI3MDEwMTAyMTA1OFoYDzIwNTcw\nMTAxMDIxMDU4WjAoMSYwJAYDVQQDEx1QZWJibGUgSW50ZXJtZWRpYXRlIENBIDQ4\nZjJlYTCCASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBAKeFEt0MXVCpoosq\ns+6haFf8a2KKWW2v7IxEr4WcIYtwvMaOvZLJUPkOdNo3Y0MHJKTfGTprPQVTJLa8\neKboi54B5pMAHVvbJLCosjqdgl/+uPLASCD70lv1BfmSxYW3uurC044VPwEdBqom\nfzWxgIdkDXFi5do2CZ6WXfqkLG369WMV6i4qogYfXqOahm5U60RmBHyQ74PsSr3w\nsU67uKeelGw/Jeu1gH+AbS3Z+rCZSlGGTumvScc3pnS0Oqd52jVFYk7BT9ZGisv5\nyUOELxLSBxp0NK0isZ2TdUOdRivmzOzB7d/MBWjpge/MJdpu35LoU2DEKEC3ZVnk\nOEd+SRUCAwEAAaOBgzCBgDAOBgNVHQ8BAf8EBAMCAoQwHQYDVR0lBBYwFAYIKwYB\nBQUHAwEGCCsGAQUFBwMCMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0OBBYEFKVKWCOs\nD26TyiWO/QvVaew2g8/TMB8GA1UdIwQYMBaAFBM+efLjCIz9/8qIUjT9pIlFHcZa\nMA0GCSqGSIb3DQEBCwUAA4IBAQA7PpU/tLdPdqQN/IYvHZtxVdDDVeTNAQ50hTcg\nqr7k6O5izRgtmSLrHCPLf5dpNNnG3TIhjnppZjQrQh/7BiToxfc1fmnK8WY/vNu6\nzlmFfc83q6qR3ttHHT2S6W/cYQ96bMTsh15ilxfDYgWdxFXvMJufGyoaDCYKH+G1\nxfU2jW1qc05nzGXIR1zphTePJIsvztnfC2B9hufPV/u3Vz9GLLLdGPaaI6TMkeLx\n5oSqBGsMU5NcWjULZMzdbn4+Rw13zj4l7zt0eXan8+mgQMnc2Wf9H17WgWh/+Xux\nlb0KFZJJ/0JwgZjjBQSPCLvcCGEAR6+ZxYtGsvZI7vh6StyT\n-----END CERTIFICATE-----	sealed:hDc9DD+AzB88tV6henOoCjvgxf829QBw9Jl6oUU56mahMvPpJfCueORg9jf2vhlOJO2GZPO4/aeIndreoEcufqYTgJsw+wHn+g2hPL7favOHF1glvR5PIVQtf71vXeJ38nGCJ6FKHcBXDF3d8BS7OAiGX5kiw6piRwjcnLQvUd2G0+3YxXclT388NjQCSu5Dz6kt7TiI4dUSWzCqPXHhAi65TWa+Zxvv2XkIJL909s0lRmNsKSathilRqSyxvJB2vOWSIJHOpLViZrSBzXdrBXneXCJyhM9ChYV6703RVYmazxHbnILlvVsFRvv/IzsLe1uwwbjlfj16+pi1AzQdGDoOGN1ip/JxU87FwQg=	{"names": ["closed.example", "www.closed.example"], "issuer": "Pebble Intermediate CA 48f2ea", "authorityId": "01MB7G7HFPXTQ96BDTRYNMPHGM", "expiresAtMs": 4952369652000, "notBeforeMs": 1798769653000, "authorityName": "pebble"}	{"holds": [], "problem": null, "renewal": {"atMs": 3839778006844, "askAtMs": 1798791256431}, "waiting": [], "recentOrdersMs": [1798769629263]}	36170663f9d3a968fce8bc6aac6828a6	2027-01-01 08:14:16.431+00
panel	\N	\N	\N	\N	{"holds": [], "problem": {"reason": "No agent on the manager's host answers the manager on port 80.", "sinceMs": 1798769585887}, "renewal": null, "waiting": [], "recentOrdersMs": []}	9c80f81f57ad079ac4e77a7228a7eed8	2027-01-01 02:15:13.031+00
\.
COPY public.backup_schedule (id, revision, created_at, updated_at, tags, name, spec) FROM stdin;
01MB7G2CRS0CX159BKKTFMN4KR	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	nightly	{"time": "03:00", "keptDays": 14}
\.
COPY public.certificate_authority (id, revision, created_at, updated_at, tags, name, spec) FROM stdin;
01MB7G2CPRT0Y6JPP2WG0MH77C	1	2027-01-01 02:08:19.839892+00	2027-01-01 02:08:19.839892+00	{managed-by:apply/default}	spare	{"email": "admin@hosting.example", "enabled": false, "profile": "", "eabKeyId": "kid-1", "maxNames": 100, "priority": 100, "eabHmacKey": "sealed:o1ZenNORzTEru4zdUR9sl/YgXAhOHPoyOkGWCZ5kc5ZAtrDu1V+TcfaBzYjeCKkefQNtA2ABu6dTCcUBGMDv1CZ0d5r95NR1", "nameServers": "", "directoryUrl": "https://acme.example/directory", "trustedRoots": "", "validationPort": 80, "publicAddresses": ""}
01MB7G7HFPXTQ96BDTRYNMPHGM	2	2027-01-01 02:11:00.72741+00	2027-01-01 02:14:27.333052+00	{}	pebble	{"email": "", "enabled": false, "profile": "", "eabKeyId": "", "maxNames": 100, "priority": 100, "eabHmacKey": "", "nameServers": "198.51.100.1:8053", "directoryUrl": "https://198.51.100.1:14000/dir", "trustedRoots": "-----BEGIN CERTIFICATE-----\\nMIIBjDCCATKgAwIBAgIUTt+8fP9m+k7mJOdH/cp8f3j60PUwCgYIKoZIzj0EAwIw\\nEjEQMA4GA1UEAwwHZml4dHVyZTAgFw0yNzAxMDEwMjEwNDNaGA8yMTI2MTIwODAy\\nMTA0M1owEjEQMA4GA1UEAwwHZml4dHVyZTBZMBMGByqGSM49AgEGCCqGSM49AwEH\\nA0IABKyoxzCY5Zc12oogETijxeXj1K9HKk5h+/BUsPSbS8u8r9ZrKnJOaa2FrCSp\\n+F3wvs/a0NnJ8bOfxiJjh+BUMEujZDBiMB0GA1UdDgQWBBSPUrZ4GQDL9f0jFD5J\\n5kcmpBkKjTAfBgNVHSMEGDAWgBSPUrZ4GQDL9f0jFD5J5kcmpBkKjTAPBgNVHRMB\\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBMYzZAEwCgYIKoZIzj0EAwIDSAAwRQIgZS2U\\n/hqmVOrvBUvLLn5t2keveFchxWJ0BrkfKTU3PP8CIQDwCFGv49EGQgbwYxIXq5AN\\n4KiG4tiI1Uwai254QLjSWQ==\\n-----END CERTIFICATE-----\\n", "validationPort": 80, "publicAddresses": "198.51.100.31"}
\.
COPY public.change_control (id, revision, created_at, updated_at, kept_revisions, max_services, max_servers, max_server_percent) FROM stdin;
01KCX4DJ00CHANGEC0NTR00000	1	2027-01-01 02:05:27.452+00	2027-01-01 02:05:27.452+00	500	10	50	25
\.
COPY public.change_set (id, revision, created_at, updated_at, title, state, actor, operation_id, applied_at) FROM stdin;
01MB7G2CHS2BNS0V9QXY7AGVNJ	41	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	Apply cluster.yaml	applied	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:19.839892+00
\.
COPY public.change_set_item (id, change_set_id, action, resource, object_id, virtual_service_id, base_revision, sealed_body, created_at) FROM stdin;
01MB7G2CK026C3MEEVTV5ZG36Y	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	address	01MB7G2CK026C3MEEVTV5ZG36X	\N	\N	Xp3CCiKdgv5Z6DubnP5aK/FibBcw+Tr6bJwWt8VJEPj3TZZPsUyRfeAj4USCaI2afuFtNPtRi/J/53bLvYO8TXJM08ykthb0j70xqHLKdBJ96r4hPYxX4jLXdgWIvtCwtdWQ/0P+VRCJG4+dbs3YOg57UBiIkauLwrUyWlXs/zXaOgvN07JRyniRa4YFqf0714Vvx7KBpyEBLSgBSmROffp82LlUzT+Gm8uc01zMcgLc5OPA3os=	2027-01-01 02:08:19.84+00
01MB7G2CKHGMK957E3N7C6PJPN	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	address	01MB7G2CKHGMK957E3N7C6PJPM	\N	\N	8p6X4YSvsi3BGcz65t5SX/Hl7ycrNJieKwiAod1u9yfFEmlY+G4AdOHOF952Pm99ns8cpd30TWpJMMEJlp4gn+2+ADPf+zZZ/hiXiI9ivb7xAmc7YFM3x3Doe0mzAjIM4wH2	2027-01-01 02:08:19.84+00
01MB7G2CKV36FW0EE4E7YYH6TB	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	address	01MB7G2CKV36FW0EE4E7YYH6TA	\N	\N	BmfyQAImn55hww/7eHOPK86iX5+W8PVAuUP6Sh/GFjiGZ5sD1VDieNMXtETMfoviKrhBUYAF21toFGdosWB74jIi6XQhsU4CK7iIpY4gKXMUtSTewZ4UCc+t1/hSzHs5BHkIohUCSjUbCITDU3JsY2kAa5ukaA==	2027-01-01 02:08:19.84+00
01MB7G2CKV36FW0EE4E7YYH6TD	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	address	01MB7G2CKV36FW0EE4E7YYH6TC	\N	\N	PZe5+Pae2gelqYASKVq0XdGPuDiatZb1vIdxVFBDZe1PW6Rlkdj4AVd56VhliG1A/jrXVi10KBfZ8P0KEp35uUK6oKLmC4atCP3axUHCA46pXuwobSWIwGGf7Noyq08CmK0rkubfgU4I52fTAmEHUiC8MpHXtw==	2027-01-01 02:08:19.84+00
01MB7G2CKWT5YA6K2VWX8WM58K	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	policy	01MB7G2CKWT5YA6K2VWX8WM58J	\N	\N	pRUZFh6yQZIro0Xtja0VwrVIZ47/AL9zW/Mdj0uRX7oU0zZw4gRCkQOuFSMuZ/fjMt0Ln6vxzDD9hf9EV4MosDNdz8OE+LIyGqrFXhh0dwdYXz+3729Mq91lH5FLwnqDvVIq63Yn/IUKv1NgEaQS7da9KrvvwChnv+pcPSGAaqpVt/jOUuAHcHBzMDEa7w==	2027-01-01 02:08:19.84+00
01MB7G2CNVNKRYBVMA48YKW50H	01MB7G2CHS2BNS0V9QXY7AGVNJ	update	director-settings	01KCX4DJ00D0RECT0RSETT0NGS	\N	1	9LoRnbw/z8dfxw5+JWaK4i8vx3xZEcgQ3SaBDhflDJ/nOt5BxeaoRNeW6pYyyB0adB/kd7N7mg1f/L7iu62lwYB02Ks=	2027-01-01 02:08:19.84+00
01MB7G2CP7B109Q3K08JETBBA8	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	virtual-service	01MB7G2CNX7SDPDPSM4NR5GNW2	\N	\N	ZT9Vk5Tp5FjA12bdxyBuMXs7Gvrv56JOF0QC95Mf0gB4C+VbPoAWS56pFd1llJQf8VhjVaKOrZ9NhlCzqcDimbin0KC5D+DXsd+BdJTJHZVPaH8cmyCxtSDOZSjDDBPwV1r8R00P9a3WM8neO4e0s6T/DQR4yGNYGiErA13rXcxbJRT7/7VX3jkyS8tLgZJfv+LUCL0IQPrfA3VyPZRS0JbpiMlqoRAjJkwqLvSXZ9zoMFszFwrjdPRbtc9bK3zCRiaXFPQhghghynyVXI2OOGRv91i7inHrUWmmdOGuJfOJ5C/oqMI+Yla4FmP7Axwpb3PsMqHkUsend6vGhrF4ifeNjChA2Gsl5jbQYu8//doX8+wqcYBg2Y9oeLFGwnLE3OTWz2m4L6JISIHYYFO0fiATuIJf44uTkzc=	2027-01-01 02:08:19.84+00
01MB7G2CPPXP9BRNNSBTJBA317	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	virtual-service	01MB7G2CPPXP9BRNNSBTJBA316	\N	\N	PRjMfsNP+rD6H7iBJa2VXZGXe4xCsH8w4LhB+yeoRirY1MZXuxTGCFDfeDCtLx+7vTw8iRvaK9MmFZvlpPEF7xrI/vOuKLr7Pytk2phH2JhQ5jDjiQ/1cTKTOCWYtBX1j2cvWdxw57W+In5BSYG3kwU5ksboPuTh4UsdGNgj80ruCe1Mltew9RPxk2p8gA/qlmMOTS7j6Da56n+zlF97GkhclpfOHr/uUzRtc/QKxxfOtaH6o9gFnuHOuxJgWE/e+73p78tHDDnEw7zIOQe/9TYK2Y9m5S/pWRkiuuwTy5MK7io2qjzPb1LUXOiOwvfY5g==	2027-01-01 02:08:19.84+00
01MB7G2CPQP6HFV0H7A4DPFRM9	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	virtual-service	01MB7G2CPQP6HFV0H7A4DPFRM8	\N	\N	fcecL/1URdRgfOMM4o/6+CWz91GQDiZ6PNn5SLg9DBAINkIvDaDQ/Wl07ClXcfhABFB9jk9rLOEI5DTPHP2M1sIFPHuh3Oio0LNl+pjZpY39Q9fb0078OIzb+hJXU6qjmgFEI5xlKL4SpZDDQuoppUEHdorek4Wa5OGTt2rFeelz87Vwnr4O0ZtNPLWARsFdxPE24Dim2YyzeoG/7Nzty5f7q/RYG36WbNUnnJJLY8K4r1j/I4LYO3tL0jYMCJPQ5su931pAqnoucWYFeadAktv6aAzWTHiPXyQmMWlvOti4BPebH50x0gB7jlqj	2027-01-01 02:08:19.84+00
01MB7G2CPRT0Y6JPP2WG0MH77D	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	certificate-authority	01MB7G2CPRT0Y6JPP2WG0MH77C	\N	\N	4eLWEru+2Xz6Ufj6r6XvSMEmrPWmHZCLe7fpOUw8a+y5IewHkYsQaAzIiGZef0896wBnUEdE0MUsm2+cRmeAzY5NcQ0mbK6fXbS1KFssMiOSh6QbdnQ8RiRD1zPIFvW/z2fCJwghIAmeFgn9fOMCHQxVlRfPUIHzQodyKGOcRbGXFecetxB7Qx1sqkb3l2BPWmTtrCdZnM3yV2MJa9blDHJXj6oCuEp8JgynTpxwJXtbsCWze/9c+CSxZkP40Z6sFdpEf/Vnpim60ck53Xb7wF9X/05SFtzwjR5ZiRdUIOizjQ5u/AN62EK5yihbRFD+gdFr70p4hGyYBjlgOOJWNp5bOYt3uXRB	2027-01-01 02:08:19.84+00
01MB7G2CPS6BQF60XFRKWNE7CY	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	service-domain	01MB7G2CPS6BQF60XFRKWNE7CX	\N	\N	yhqo4rNx73lN54iAt80mW1+cQF88VL81FFqWvE4vXPjWQZS/+UWmCWwqIn45Rk50KprP6Ko6rt2kBw9McPBxkRUlCo3rcDyogYcKsciWmnDSy8x+ksUXL4EJoUEiQ89lnhyUDA8c8RGgJpkjn5YoGS6rpDOkL+DCXMjDpC/58O3HD46cRv3fKPr0AEg=	2027-01-01 02:08:19.84+00
01MB7G2CPS6BQF60XFRKWNE7D0	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	store	01MB7G2CPS6BQF60XFRKWNE7CZ	\N	\N	NaUTGmPG09/NooLc1+hUFvjSdn7Nx5Tt0xIRtUY9qGxJgNyx5x9rEvN/06NLktcHa5+JsDWY1jdk36iSLQT7rYU9fX4eMBi+wIfeetad4WLIUYO+0yc9nheJzFSi7QoTXnAN3/z/IgPhLK2y1iiRey6p1hoFNUFfSUPDBZ9sLXkv6f3VwpIT834mKHOA4fRDx+46nrzT	2027-01-01 02:08:19.84+00
01MB7G2CQH0DQ9QB8HPMEP1BPK	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	database-service	01MB7G2CQH0DQ9QB8HPMEP1BPJ	\N	\N	fK4XneARC3c3jf10yYL5aMBkxaUDBJd/R4LjCEcKFq25NMHkx/YmeOMi+/MoDrUTrPn1aQ+qQYxiz9gMuA5JtXDayFBDsLojJ9pe9WTBq6+eUkad8uhCAY4QvKAgObESllWAX6/PesnyoK6QalCYZ+DNGHjLc2neLSGXp4tTzL0aCv1hmtbhar2uMkQpyFu7mjkwxA==	2027-01-01 02:08:19.84+00
01MB7G2CQQDRC5SXSPB00XMNCD	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	site	01MB7G2CQQDRC5SXSPB00XMNCC	\N	\N	wWFR2wFWxeud4UhkkGhrg3bSZPVmrU9vW9cNn1398IaTDmz3xO7b5eCrx11wu9/FLjRXC1VtHRhLBmyeCIJ3hAX1gE/pkUyd1/C9JT0czJZsgBIXAinXAVmRvAyBrkMg3ByBfNbQ82+tZF3nsjQ13in3NRUwn2P84IFuP51/4DAfyu3V+9sqoydfAE2OjyEkR3r2rHCvWnDEBAHPAyWgEmFPI3S87g1r2pUTT3AZsiPLj9faux+/jVqdS2vcLJCsYwlO2Tasw5PRjj+93tzlgtW5i6CbbIjEkRfKCKpF+Q8ZqkLnrqDhcRcgm/0ciOajmzALWmUHLAzq6EFzgRjF0xF4BBr+zuK0/PxxG8G6M32F0ankVmwrPfw=	2027-01-01 02:08:19.84+00
01MB7G2CQZTMD0W0CCD8G65NV6	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	site	01MB7G2CQY4468E9NAPRJ3JCMM	\N	\N	IomOiS2nxMHYSoJQ+zE0nBCTwR8g2GEoCUR2n+qcTFNawDyLkbpyNi99YqIOgvc6SKowNxZmjQePr8pmnRexfSYpTGMdECR7rSC7A6DZprVpjWH9MCUCMxUfKzWyHGDYhykNyGTJO2rYc1vvGEhkFIY/G0tVgkSsT12wx+TaSE1q0NwaAoJlOOVZsOkXNKVQVh1fFkslCR6s/zQOkLtEjWSOmJmitMWrV5NL/44uOXhuDg+Msu0=	2027-01-01 02:08:19.84+00
01MB7G2CQZTMD0W0CCD8G65NV8	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	upload-account	01MB7G2CQZTMD0W0CCD8G65NV7	\N	\N	V3GwJLPs0gN/gRDR6KeTgYXqP/rHHr3vGzBXpn9CiVYDipgVccolBTM76PBDD7ZvY/P5mlb21fNvR2JZyuJlLuHgjOBQOOxEcLCDCto7VyIAg2zpjRAcTzoQ1C6DHiE2Gw9TCUeZ1Ub8/7B9tSQ6NXHOsdZXtIRlclnE76T01YHOGfMUa9uOhRqt3UBqC1Ex+N3EglN7pPHP	2027-01-01 02:08:19.84+00
01MB7G2CR2TAKB16PXJFMZASYB	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	database	01MB7G2CR2TAKB16PXJFMZASYA	\N	\N	prJKrwNh7KZ//ztZ96HHlQwI7YOAVGOnDysNWkukQBBigiXpFoQIl8yilxCgnz3IGGRnWUpXonNTrPlwqD1AAtDBzDBdH+5gJIwT676L/yz1ouJ3kdyle58IkemmirF9ZLHF0ep9lmWMGRyxOblLV9WNEvF8Lo4f+m7fQely	2027-01-01 02:08:19.84+00
01MB7G2CR3S0R9H1YEWNKZK35E	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	database-user	01MB7G2CR3S0R9H1YEWNKZK35D	\N	\N	HsWZ/09Conx7MfyHQrW18EIFpsgFS49zCKQI3GXgzzTzAafJCtTAyq0SsyPnC24qxOZ2VHygym0xpPkJx9xiTCodOd7SJf84c7aVsNBsz9U8aIOeitwq3vvotANuXr+UnHa4XEagiTbIffI425qh/R4hox47WNb8sDZBKxxgvHnmuagbfVP7xgOQCUQ+42/Uz5LcCdAt4Cf/7Lr7uiCwDz9BIe4yfA==	2027-01-01 02:08:19.84+00
01MB7G2CRC8YF3R1TMY52D0NMQ	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	cron-job	01MB7G2CR971FPXMQZHD41SJWF	\N	\N	XrhVQXJskpJ+Yo6YBy4HzFgMTRyVllJWoOdSbWVBAduOhyFhW7EOXkw+UKZeNhUIuV3xbNB9D9TQZ7+6/5wk6eiS+tBGJf6+OuVfhb9aDV6hXJOiDyOZ6EBbHmI2YR/VVGIX3HUmVc4fvli48zQotzPgk0YUHmDPLC+aBc28agWp7T8l7IZ4TZPZuGFR1Kt0nSIyrJrRYR3O2y3SGzes4NXkh1+cHJ0lRXqPacfubnpU0t2aPQxa7JZnMg==	2027-01-01 02:08:19.84+00
01MB7G2CRHGM9FBPVGE903MRKK	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	dns-service	01MB7G2CRHGM9FBPVGE903MRKJ	\N	\N	FrnQKmPLZybNdLW/sG0OBy8/WvMqu0QBdo5FcdTkqHwH4xvpAQqrGvm4BgCftAqyHYvaeul550DZtM6dqixbQMhVJ90jc3T79nWi3Sd8mfT4n7f1QGlpcTbXMfxOA9I1A+hWSpazz8cCc1hqmA6cmwCrpZsHaASbFY6O0qpzLNCzmkq6pEd9VoorcJ0bnljDOvnkkLxfGcqGtFywPcF5lSygDpXruGv4lob7+curWFdfblS3LX8RtG3YhBNCMUqYN6pN+PDIArGYpTfDcEaOeGpQTC9RchHEsUItqYR+8m5IeFiAIM0YEZI2dZgVFqnRHj+WqGSvQuV1nMWUJvFRuq1APJIWZoB3mMpHx3IyJuLBHCiO2dXgw/hN8ULC/dMKbfhMLe1YUfJtc8RJ6KL2aNNVJ76D0F0Akh9yxFk1S8iyK0R1kusRwJw=	2027-01-01 02:08:19.84+00
01MB7G2CRRAWMZ4ZXG2HWJVDWV	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	dns-zone	01MB7G2CRRAWMZ4ZXG2HWJVDWT	\N	\N	liatLQ5J/28khrY49wLMwrtdK1F++kT9orXOXM+Y1aT60FjYQO3YSPcf5clZzWx+2sYCnc0bahQnXUzmGNspzvEW62aEiqsQtQwltWZaHwIN7polEJGdhCJq+ouKZCIl902H8qd8wISVftvZFuEFqRfuBQyESQi9q7X2/aavAs/imuRMsd8ZUvRgvpik1kzweTiRoKyYAGuY9vdggWCar3AUW1dr3SexAYyybQHcv0qFjK5lwkICHghbcA==	2027-01-01 02:08:19.84+00
01MB7G2CRY8G27CYP8E9ZR2EV7	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	backup-schedule	01MB7G2CRS0CX159BKKTFMN4KR	\N	\N	dkKqua/+2hmUwnS1S4k5/dIH4CsWz+h6t1sVCMJMX+T8bWTZKjZLrkSMzlvQM1HMc1VcaUwymQGKkwnnnhEMvgBQqSbpssIolDaFKvrShPI7qF/NWwNSOBykRvStaL/xSu+Lh25mvCQi/86upShuzOlLNJ96apfh	2027-01-01 02:08:19.84+00
01MB7G2CRZ2DA27KNH2M8GZT5A	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	mail-relay	01MB7G2CRZ2DA27KNH2M8GZT59	\N	\N	UcFqgYRsmOrrZcDCR0jetuKpDMuzr/qlu+7anLwNvye7px8doCSTqv4uqRl5XnWPUYAsDqHj9f/ekbC/mZmvIeIA95vPmHEi2nNbfpCuySGAyqAZR6z10eRU8f60X4zWyLH6UA+Mw9S31KN4ra5s+FYa3pDwo2TcgxDNcppM3elbtKjC04Rrv3iGVbqwNpgDMfr02jJvBa4LrcGNjV97IVbBHrI+WGtpgUkj4e2g+GHTj4JypDwYj5D4CM5XFqbdAMwuqahqTg==	2027-01-01 02:08:19.84+00
01MB7G2CSDT0E9H2BE0BQMJRZZ	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	mail-service	01MB7G2CSDT0E9H2BE0BQMJRZY	\N	\N	eUZcTIE/H/gLHWWCoJdT4Cj9k5sUxf7hZKPRfcjtAzweDoQBLfuUpcigV2OX4Yz0jmVKgYIXStBiEYHa3yxOtJdPntQNARgiN1ix6zi1Iyijx23QsGWd2t36hqoSxUq20zWrKUgoULzeuMKGsceIyJYaGBQmPOrsBHbTrxYxQYnicCccsTAtUGgkGfi7VWeKZhzZ2Lm9o76PpJER3i+cLTNqAg==	2027-01-01 02:08:19.84+00
01MB7G2CSDT0E9H2BE0BQMJS01	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	mail-domain	01MB7G2CSDT0E9H2BE0BQMJS00	\N	\N	YyuBkci/iAU3OeHaHZ+1f6b1f/AeFb7P6K7y+q9ZN4tDHc54e/36Yjk7LKbvNZfrzHryjdJt/qjOJK0IHKMYHzA09CsfQAZznLfg9BQISzO8ECUFN0VYrWbqrWpxDnd87/aZFu0CpkkIoQB9EpGXJYMX+DTN5PTnrl9wx7GzjieK	2027-01-01 02:08:19.84+00
01MB7G2CSG57S8Q4RG3JNHDRPQ	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	mailbox	01MB7G2CSG57S8Q4RG3JNHDRPP	\N	\N	qJmOC6F1vs5VPJbtkv19+Uaymke1HWvSgC6j+vjy0Apf+QSgvzCAjTZ6uD2khyaqikiQTJPAM8wK4nuiJMb2ZP0Qxwt6PvKQcQxxY7garB5SQ/4w2G/5fYHPocdH7uHz+iE0b+BxbYY5tfSkjlALZ8ILqvvde4cSgEUwCyVM1rmvjEJi0jqWKgjrBltgAhyB9hW+KoloCwcaYuYfVy0ogS66iX60WFhE8u+tze0=	2027-01-01 02:08:19.84+00
01MB7G2CSHPFHMFER00F9Y8J6C	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	mail-forwarder	01MB7G2CSHPFHMFER00F9Y8J6B	\N	\N	CzIYx6bcuIhiWbmtNe65XcNdYp630grG2KipePJcw7dZweApOJgWkg12Pf3q/wIvsGjneXMRllkyfDOfe24+mY6GbT/Re3STSXa9Gy3cCW/g7ma7BI7AIrFM9AAzCqCZ3ky338bSP8l3/wCiNC6qO5dYMhbWq4eW8Yl98cZYaxGYnW4VS+gJFcegJ7o6YCijjtH0whMtnhGe	2027-01-01 02:08:19.84+00
01MB7G2CT71VSGSTSGXE24XHG7	01MB7G2CHS2BNS0V9QXY7AGVNJ	update	sms-settings	00000000000000000000000SMS	\N	0	oAR7596NlmypS7kVb8KEv8RaLjpLLw48HjTfr6PvvRsSbrbbJVEDGbSEIhU6HcQUOxt1GRW1JZNNLiJl6PL1sxJlm4n9oHw89ZMlj+bvOMUwVOqBfX3LskjP7XyQ	2027-01-01 02:08:19.84+00
01MB7G2CTCEEVHAYP9G4XFM6R1	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	sms-account	01MB7G2CTCEEVHAYP9G4XFM6R0	\N	\N	ZtuW4qaKZCTKTrLoMwljacsrtwSdm/zK/1QSjVtRQ9VUSuh0Ud+PgwpsvBa05XYDm5asYBRukVWY3cItJ0ZQEtJnmAypTyTBZPJrhUCsR00oRXuYpnTmTYBhl7t86iCnRP0Mpz2vbe9/Qi3+e1QAA1sQEbnFK6g16fCwPenn0GkHpM1KTJgoul7uSCbwxF0+LwIpYAAS	2027-01-01 02:08:19.84+00
01MB7G2CTEY3JBKHDXY7447ZWR	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	sms-link	01MB7G2CTEY3JBKHDXY7447ZWQ	\N	\N	rpgYdFX/eAy6h2y67EKVG2gY4rlCxcLJcjn7ccQR87zOEztxgN4wCkzi3xZgwFuDcv2nsrh/xdso2rY3NiZVAtK9+gXwI8E9r3pOBRQUAag7zWwu+KpNCl8RCGKOXSrb4cD7Dk7vmIyM72EVTK7KgWm2Al5XuvU8mTw78602DK/MkiFxP6UGhNIj34YRDUemtUbonymXM03C6nS2aRnMSpXk4BTdDjtjDza8u1xBZR4vmRdByRDzYRqqs5kKBp1e9rLtpCzNWBuUzG9p	2027-01-01 02:08:19.84+00
01MB7G2CTGBSXQJ7B8EZNT2RJ6	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	sms-link	01MB7G2CTF0G5482849FZMTNTG	\N	\N	MaL7swfRxM6+Ox+kh2I9gy8G51JKtc3uEUXfH/Xj5EcrQjQ1UMuQbNv8GTTACK5ETz4Ww3aZBaq485dGJUc4bBTp5tHRG+rJ7NwO0pFGwASm0nRrMmpQFjslN3m3dEt4ctDHx5CE16JWcg1X7okTl8YAeP9BwloESiCWXPOpVdFki9SBadkhKM/Vz8mZUSQl1JJCGv/vrRCGVvm3PaNTWsIfIT+rGRydUN6ehgoyIAkphEvO6ED2Og8OVtIekphYKBky+fLoHPEau8P9RN83lddcx7w+tlydxkbIpl1IHU/BWILabLSC6zmMFxplOHxq1nHZkA8euhQtQjyPyGqmFEEDKoPgNpepRjJ3xYNRXR3k/kRHOXuTj2x0lX14TOJG2aUggrzEyBSRU9Mlz1NRS1E5z2eDLr1gPG0fe/VYJ4o0UwwJvnE9zPwhfL0B3sFZvBhuWqa0uhi7LZPOH7n52Y9bStiS96wWPFcK8muvYbV5lSSemJz4I1H/rfnMM1ql0UPHxEE6MQ==	2027-01-01 02:08:19.84+00
01MB7G2CTGBSXQJ7B8EZNT2RJ8	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	sms-route	01MB7G2CTGBSXQJ7B8EZNT2RJ7	\N	\N	u+xf+rOScdF+a0IdaoAifK8FHilAZFDn92mGQRllZY4xX32GezVNSqLInLt38+YPvK91+FVmtkdkuSQPzH823DgGfjOBoQevmA8tBkc6nFIqXtdOyM4GOZdW8SPUMObzJjCBfcDShX8Zm9K/5PrOvlGht5gL	2027-01-01 02:08:19.84+00
01MB7G2CTHR7MABAZ9Q924FY7X	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	sms-keyword	01MB7G2CTHR7MABAZ9Q924FY7W	\N	\N	RxivnojW4lcAlwWa2v/T/Lzqq047avEI0ut00Qt0vT36iPFvkJV30lWbZhg4fbj3cAkL4+S17D59BsJzK7HXo8YPGY6FROrlTZ5C8JXAkUY9EEzMbu9NzE2/cuQ+kD0fB3Jx06R88cKyuM7Q+iv1ll4sLFQPn2M55Ew3qSVsRNRwTmAaAUfUd+PvrHA=	2027-01-01 02:08:19.84+00
01MB7G2CTJCKZ0QVQAN8F7ADCX	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	sms-block-list	01MB7G2CTJCKZ0QVQAN8F7ADCW	\N	\N	8eXOP8FG3oz/oixCjuK/6jaUQ3rtSC36Y99QxVLJKdWXNsXg4xMn55C0D665hm8zrWm4OSOeRcSW6BRnZIZXuSOEmgjR3oBZnzvVLiqQnbLBMaQLAmwOiiTqTnQBsRQInPzhMYlAXPuH6/28xXl4isoDiBqvE0OkvkVS3xYX1oZ97nSUUC4w	2027-01-01 02:08:19.84+00
01MB7G2CTQ6MVXKNEWGDCD45FK	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	sms-group	01MB7G2CTQ6MVXKNEWGDCD45FJ	\N	\N	RNkD0uGUBg34ERkSD7xGt54Qwr1tMfhkuhCOA+hn174P/awMC7YFAEQRKgAqYvpB1dHnrIn3y1aKBNpMbxTWpnp/UF6Ud6qlQ8yI+EMddoBAMk0fnrMO4CSDCxhX3M3Uykz2qWvd/LpNa4svSaSsEmk2S1h8g+qeRHoy5aLKSJ6nnKmHkLuPDe2SCWwGVA==	2027-01-01 02:08:19.84+00
01MB7G2CTRB4YW5G469RC4EPBP	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	sms-monitor	01MB7G2CTRB4YW5G469RC4EPBN	\N	\N	+8mIMKZV1LuZ2+l09+nKjBDAC27/w3aRT6nauPrc/Ns2E8H3cBc9XCn8qaNbNVhPR38Pg5qcnGQUffaXTpIBZKqiVKFkCMcja9ImwP6+/sRyyDxRWQ3EQkDTD4Ln+Q6scn+GKBVsnQo9je3j8GQUE6iIPLeDz0MiWLwbjlF28aNT3yUNCuDbMoJde8bya92klQbDYLoupVNKvE2pkpyfQo+x0D0pXQhgoiu1W//oWIezoVmI1wcM	2027-01-01 02:08:19.84+00
01MB7G2CTXAT3C49N1DA4PM741	01MB7G2CHS2BNS0V9QXY7AGVNJ	update	redundancy	000000000000000000000000HA	\N	0	HKcbzzp6GtkPNUj6nW7+D6vQz5zPd2/lPvd1kDMjm+wcN4Nv62hARgZ8fU/9G91h85jvW/RX3g0+djX/8bumPNiz	2027-01-01 02:08:19.84+00
01MB7G2CVM70ZV4DRS7E468RTH	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	redundancy-group	01MB7G2CVM70ZV4DRS7E468RTG	\N	\N	DaDq1ZG05BtENLSC6xQ7xIfttFxx7xBWgmphQZgi1ATkufozR9PzazX/kwvmSF5LQ3A2S3wG7b+36eosPkbtRYP18VpFK5CIjSmxwT6sH9FpquH9s4DKWh1hMKGNNCaYZZ1pHnGhhUqptBQtpREZ86OKsQDcQh82OURY0YvCHWldRVqsxxZJGVcpaJW64rO5b3YkfJk+f2HGXj0ykQNluVVrmmQE2DZrO8MhNbZVD5nhbiL9Y1HNa2bOmFcXRLFR48oyZ/0EN4FGcCzQpy/xEVf6qiLun1/8K5qLE0h3cp2daLr7feNYQmI=	2027-01-01 02:08:19.84+00
01MB7G2CVNF93MM669SRH825XR	01MB7G2CHS2BNS0V9QXY7AGVNJ	create	sms-pair	01MB7G2CVNF93MM669SRH825XQ	\N	\N	7srNCoLAeDVnhqSjszI4pEgCfvFaYGfBo48opcWmNHGDnXX6m4+UCqZn5AM7xEtn4xBtT6CEIVPf9XIisAR58NDWTPC0Q8Tfr5jT8k2jf4J2fNLQ48dw+4FokhSpv990y0TxJ+kS2r3E9R49351S1d1oquYjzXxaA9kqPJo5d3zxY/ej4cd8Lh0oxT1iTfRaD9XqBRDVRd9pRzm9QR/hkcG4xDV2uFotAv6fbKdDGCOTHa909g80+wWA6pmAMg==	2027-01-01 02:08:19.84+00
\.
COPY public.cluster (id, revision, created_at, updated_at, name, topology, quorum_ip, epoch, endpoints_sequence, set_up_at, min_healthy_nodes, manager_pair) FROM stdin;
01MB7FX9MSEE64HYWHBM6SNFZF	3	2027-01-01 02:05:32.128+00	2027-01-01 02:06:28.266+00	main	one-nic	\N	1798769188	1	2027-01-01 02:05:40.737398+00	\N	\N
\.
COPY public.command (id, machine_id, machine_name, type, payload, operation_id, step, state, state_revision, superseded_by, attempts, next_attempt_at, outcome, created_at, sent_at, finished_at) FROM stdin;
01MB7FYXD7NXB8NA7059FVDBNE	01MB7FYMFRAB23J4R2CY8HXHG3	node-1	machine-state.apply	{"revision": 1}	01MB7FYSEJDM2FWXS5PC13MJDR	apply:node-1	acknowledged	1	\N	1	2027-01-01 02:06:20.195+00	{"error": null, "result": {"steps": [], "failures": [], "revision": 1, "appliedRevision": 1}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7FYXD7NXB8NA7059FVDBNE", "startedAt": "2027-01-01T02:06:18.436Z", "finishedAt": "2027-01-01T02:06:18.590Z"}	2027-01-01 02:06:18.023+00	2027-01-01 02:06:18.195+00	2027-01-01 02:06:18.85+00
01MB7FZE1M18YJA8XGM8EFWS4J	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	machine-state.apply	{"revision": 1}	01MB7FZCCHTFK6KGN68Y4ZTK5B	apply:mail-1	acknowledged	1	\N	1	2027-01-01 02:06:37.082+00	{"error": null, "result": {"steps": [], "failures": [], "revision": 1, "appliedRevision": 1}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7FZE1M18YJA8XGM8EFWS4J", "startedAt": "2027-01-01T02:06:35.116Z", "finishedAt": "2027-01-01T02:06:35.271Z"}	2027-01-01 02:06:35.06+00	2027-01-01 02:06:35.082+00	2027-01-01 02:06:36.283+00
01MB7FZN3T390ZCK9P17TS98HR	01MB7FZHX7YYZABKD719HWBE9C	spare-1	machine-state.apply	{"revision": 1}	01MB7FZKY1G17FNB99DB4NG1KP	apply:spare-1	acknowledged	1	\N	1	2027-01-01 02:06:44.321+00	{"error": null, "result": {"steps": [], "failures": [], "revision": 1, "appliedRevision": 1}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7FZN3T390ZCK9P17TS98HR", "startedAt": "2027-01-01T02:06:42.372Z", "finishedAt": "2027-01-01T02:06:42.482Z"}	2027-01-01 02:06:42.298+00	2027-01-01 02:06:42.321+00	2027-01-01 02:06:42.565+00
01MB7G3GVHRD51NQM3KGN0MTGX	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	machine-state.apply	{"revision": 3}	01MB7G38EHTGJMD1XVR41R4X8S	apply:mail-1:3	acknowledged	3	\N	2	2027-01-01 02:08:57.045+00	{"error": null, "result": {"steps": [], "failures": [], "revision": 3, "appliedRevision": 3}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G3GVHRD51NQM3KGN0MTGX", "startedAt": "2027-01-01T02:08:50.490Z", "finishedAt": "2027-01-01T02:08:51.917Z"}	2027-01-01 02:08:49.009+00	2027-01-01 02:08:53.045+00	2027-01-01 02:08:54.971+00
01MB7FZV4J1XEXM1XQJ6PAN16H	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	machine-state.apply	{"revision": 1}	01MB7FZTDX9WEPZBZMN6VDKYZY	apply:sms-1	acknowledged	1	\N	1	2027-01-01 02:06:50.483+00	{"error": null, "result": {"steps": [], "failures": [], "revision": 1, "appliedRevision": 1}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7FZV4J1XEXM1XQJ6PAN16H", "startedAt": "2027-01-01T02:06:48.532Z", "finishedAt": "2027-01-01T02:06:48.632Z"}	2027-01-01 02:06:48.466+00	2027-01-01 02:06:48.483+00	2027-01-01 02:06:48.673+00
01MB7FZVMY99K5WYMCEECTRC3D	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	machine-state.apply	{"revision": 2}	01MB7FZVGPZZ6XE0F3HEBM11GP	apply:sms-1	acknowledged	2	\N	1	2027-01-01 02:06:51.031+00	{"error": null, "result": {"steps": ["write the configuration of the SMS gateway"], "failures": [], "revision": 2, "appliedRevision": 2}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7FZVMY99K5WYMCEECTRC3D", "startedAt": "2027-01-01T02:06:49.056Z", "finishedAt": "2027-01-01T02:06:49.538Z"}	2027-01-01 02:06:48.99+00	2027-01-01 02:06:49.031+00	2027-01-01 02:06:49.638+00
01MB7G0FQJQS4R1Y2QJGGMFGHX	01MB7G02V6JE7F0GWAXMRHJF35	web-1	machine-state.apply	{"revision": 1}	01MB7G0CBQ1TWAJ8JHACZGPE23	apply:web-1	acknowledged	1	\N	1	2027-01-01 02:07:11.596+00	{"error": null, "result": {"steps": [], "failures": [], "revision": 1, "appliedRevision": 1}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G0FQJQS4R1Y2QJGGMFGHX", "startedAt": "2027-01-01T02:07:11.071Z", "finishedAt": "2027-01-01T02:07:11.317Z"}	2027-01-01 02:07:09.554+00	2027-01-01 02:07:09.596+00	2027-01-01 02:07:11.484+00
01MB7G13TSZTHYJWAM3X71FEEJ	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	machine-state.apply	{"revision": 1}	01MB7G10MGQ89MM80GX9S6EMRW	apply:director-1	acknowledged	1	\N	1	2027-01-01 02:07:32.201+00	{"error": null, "result": {"steps": ["sysctl -w net.ipv4.vs.conn_reuse_mode=3", "sysctl -w net.ipv4.vs.drop_entry=1", "sysctl -w net.ipv4.vs.expire_nodest_conn=1", "sysctl -w net.ipv4.vs.expire_quiescent_template=1"], "failures": [], "revision": 1, "appliedRevision": 1}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G13TSZTHYJWAM3X71FEEJ", "startedAt": "2027-01-01T02:07:30.280Z", "finishedAt": "2027-01-01T02:07:30.483Z"}	2027-01-01 02:07:30.137+00	2027-01-01 02:07:30.201+00	2027-01-01 02:07:31.076+00
01MB7G24QT9XY8GMDDHJ3VNVPD	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	addresses.ask	{"addresses": ["198.51.100.80", "2001:db8::80", "198.51.100.81", "198.51.100.53"]}	01MB7G24PYHJ8ZB3NM5D91KPWG	ask:director-1	acknowledged	\N	\N	1	2027-01-01 02:08:05.846+00	{"error": null, "result": {"answers": [{"device": "eth0", "holder": null, "address": "198.51.100.80"}, {"device": "eth0", "holder": null, "address": "2001:db8::80"}, {"device": "eth0", "holder": null, "address": "198.51.100.81"}, {"device": "eth0", "holder": null, "address": "198.51.100.53"}]}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G24QT9XY8GMDDHJ3VNVPD", "startedAt": "2027-01-01T02:08:03.889Z", "finishedAt": "2027-01-01T02:08:04.711Z"}	2027-01-01 02:08:03.834+00	2027-01-01 02:08:03.846+00	2027-01-01 02:08:04.723+00
01MB7G24QT9XY8GMDDHJ3VNVPC	01MB7G02V6JE7F0GWAXMRHJF35	web-1	addresses.ask	{"addresses": ["198.51.100.26"]}	01MB7G24PN2J8BBYQDPMH4JQJ1	ask:web-1	acknowledged	\N	\N	1	2027-01-01 02:08:05.875+00	{"error": null, "result": {"answers": [{"device": "eth0", "holder": null, "address": "198.51.100.26"}]}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G24QT9XY8GMDDHJ3VNVPC", "startedAt": "2027-01-01T02:08:03.911Z", "finishedAt": "2027-01-01T02:08:04.798Z"}	2027-01-01 02:08:03.834+00	2027-01-01 02:08:03.875+00	2027-01-01 02:08:04.833+00
01MB7G24QXP2GSK1VPZCYB6RJ4	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	addresses.ask	{"addresses": ["198.51.100.25"]}	01MB7G24PMYW46P71GF4CD38HH	ask:mail-1	acknowledged	\N	\N	1	2027-01-01 02:08:05.875+00	{"error": null, "result": {"answers": [{"device": "eth0", "holder": null, "address": "198.51.100.25"}]}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G24QXP2GSK1VPZCYB6RJ4", "startedAt": "2027-01-01T02:08:03.987Z", "finishedAt": "2027-01-01T02:08:04.844Z"}	2027-01-01 02:08:03.837+00	2027-01-01 02:08:03.875+00	2027-01-01 02:08:04.95+00
01MB7G2SVY0REJ1T7F1CPGQJQP	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	machine-state.apply	{"revision": 2}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:mail-1	acknowledged	2	\N	1	2027-01-01 02:08:28.306+00	{"error": null, "result": {"steps": [], "failures": [], "revision": 2, "appliedRevision": 2}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G2SVY0REJ1T7F1CPGQJQP", "startedAt": "2027-01-01T02:08:26.341Z", "finishedAt": "2027-01-01T02:08:27.396Z"}	2027-01-01 02:08:25.47+00	2027-01-01 02:08:26.306+00	2027-01-01 02:08:27.973+00
01MB7G2K1YW5E5DY78Z984PFXR	01MB7G02V6JE7F0GWAXMRHJF35	web-1	addresses.ask	{"addresses": ["198.51.100.26"]}	01MB7G2K0383Y857P6WCTT9CR5	ask:web-1	acknowledged	\N	\N	1	2027-01-01 02:08:20.685+00	{"error": null, "result": {"answers": [{"device": "eth0", "holder": null, "address": "198.51.100.26"}]}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G2K1YW5E5DY78Z984PFXR", "startedAt": "2027-01-01T02:08:18.750Z", "finishedAt": "2027-01-01T02:08:19.450Z"}	2027-01-01 02:08:18.494+00	2027-01-01 02:08:18.685+00	2027-01-01 02:08:19.467+00
01MB7G2K32R5K9MZ50MMMD36K2	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	addresses.ask	{"addresses": ["198.51.100.25"]}	01MB7G2K0AZN8P552NYD4A9P61	ask:mail-1	acknowledged	\N	\N	1	2027-01-01 02:08:20.685+00	{"error": null, "result": {"answers": [{"device": "eth0", "holder": null, "address": "198.51.100.25"}]}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G2K32R5K9MZ50MMMD36K2", "startedAt": "2027-01-01T02:08:18.760Z", "finishedAt": "2027-01-01T02:08:19.473Z"}	2027-01-01 02:08:18.53+00	2027-01-01 02:08:18.685+00	2027-01-01 02:08:19.612+00
01MB7G2K1HB266K241B26HV3FK	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	addresses.ask	{"addresses": ["198.51.100.80", "2001:db8::80", "198.51.100.81", "198.51.100.53"]}	01MB7G2K04SJJSM1QAJKWGMJB0	ask:director-1	acknowledged	\N	\N	1	2027-01-01 02:08:20.685+00	{"error": null, "result": {"answers": [{"device": "eth0", "holder": null, "address": "198.51.100.80"}, {"device": "eth0", "holder": null, "address": "2001:db8::80"}, {"device": "eth0", "holder": null, "address": "198.51.100.81"}, {"device": "eth0", "holder": null, "address": "198.51.100.53"}]}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G2K1HB266K241B26HV3FK", "startedAt": "2027-01-01T02:08:18.730Z", "finishedAt": "2027-01-01T02:08:19.498Z"}	2027-01-01 02:08:18.481+00	2027-01-01 02:08:18.685+00	2027-01-01 02:08:19.751+00
01MB7GBHBT17YJW13N1RB06TT5	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	machine-state.apply	{"revision": 3}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:director-1:3	acknowledged	3	\N	5	2027-01-01 02:14:34.694+00	{"error": null, "result": {"steps": ["ipvsadm -e -f 1140916224 -r 198.51.100.31:0 -g -w 1 -x 0 -y 0", "ipvsadm -e -t 198.51.100.81:2222 -r 198.51.100.31:2222 -g -w 1 -x 0 -y 0", "ipvsadm -e -f 1140916225 -r 198.51.100.31:0 -g -w 1 -x 0 -y 0", "ipvsadm -a -u 198.51.100.53:53 -r 198.51.100.31:53 -g -w 1 -x 0 -y 0", "ipvsadm -e -t 198.51.100.53:53 -r 198.51.100.31:53 -g -w 1 -x 0 -y 0"], "failures": [], "revision": 3, "appliedRevision": 3}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7GBHBT17YJW13N1RB06TT5", "startedAt": "2027-01-01T02:13:33.202Z", "finishedAt": "2027-01-01T02:13:34.618Z"}	2027-01-01 02:13:11.674+00	2027-01-01 02:14:04.694+00	2027-01-01 02:14:19.37+00
01MB7G3H33EC12YHJ8RYQ66E15	01MB7FZHX7YYZABKD719HWBE9C	spare-1	machine-state.apply	{"revision": 3}	01MB7G38EHTGJMD1XVR41R4X8S	apply:spare-1:3	acknowledged	3	\N	3	2027-01-01 02:09:06.815+00	{"error": null, "result": {"steps": [], "failures": [], "revision": 3, "appliedRevision": 3}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G3H33EC12YHJ8RYQ66E15", "startedAt": "2027-01-01T02:08:50.972Z", "finishedAt": "2027-01-01T02:08:51.792Z"}	2027-01-01 02:08:49.251+00	2027-01-01 02:08:58.815+00	2027-01-01 02:09:02.967+00
01MB7G2SV7FY1Z6Y4EGYN9V47A	01MB7FYMFRAB23J4R2CY8HXHG3	node-1	machine-state.apply	{"revision": 2}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:node-1	sent	2	\N	19	2027-01-01 02:17:19.346+00	\N	2027-01-01 02:08:25.447+00	2027-01-01 02:16:49.346+00	\N
01MB7G3HA836JW469PK93JKA97	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	machine-state.apply	{"revision": 4}	01MB7G38EHTGJMD1XVR41R4X8S	apply:sms-1:4	acknowledged	4	\N	4	2027-01-01 02:09:24.515+00	{"error": null, "result": {"steps": [], "failures": [], "revision": 4, "appliedRevision": 4}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G3HA836JW469PK93JKA97", "startedAt": "2027-01-01T02:08:51.296Z", "finishedAt": "2027-01-01T02:08:52.691Z"}	2027-01-01 02:08:49.48+00	2027-01-01 02:09:08.515+00	2027-01-01 02:09:10.636+00
01MB7G2SXKQ2JMS1PZDM7D203D	01MB7G02V6JE7F0GWAXMRHJF35	web-1	machine-state.apply	{"revision": 2}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:web-1	superseded	2	01MB7G8SZGVY5PXJT09E9Z83G7	4	2027-01-01 02:08:57.129+00	{"error": null, "result": {"steps": [], "failures": [], "revision": 2, "listHashes": {"dns/zones": "g3OxJQ0x4S70PpOpgQJ_HoKSiDBTIGLph6nlOxsE0S8", "mail/domains": "N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo", "sites/served": "YBL2osa8VTz_kGWY6oFSnxEf7_0RtLSHaeYXDjuflPw", "uploads/hostKeys": "1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw", "stores/01MB7G2CPS6BQF60XFRKWNE7CZ/folders": "dzBYA2Vh3twIcMR-5iasmNZ-Nrl4xlDIw3SWK054NCs", "databaseServers/01MB7G2CQH0DQ9QB8HPMEP1BPJ/users": "OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ", "databaseServers/01MB7G2CQH0DQ9QB8HPMEP1BPJ/databases": "0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414"}, "appliedRevision": 2}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G2SXKQ2JMS1PZDM7D203D", "startedAt": "2027-01-01T02:08:26.619Z", "finishedAt": "2027-01-01T02:12:22.031Z"}	2027-01-01 02:08:25.523+00	2027-01-01 02:08:41.129+00	2027-01-01 02:13:18.152+00
01MB7G3HE5MK66F2MJJA2QS34A	01MB7G02V6JE7F0GWAXMRHJF35	web-1	machine-state.apply	{"revision": 3}	01MB7G38EHTGJMD1XVR41R4X8S	apply:web-1:3	superseded	3	01MB7G8SZGVY5PXJT09E9Z83G7	7	2027-01-01 02:10:58.276+00	{"error": null, "result": {"steps": ["ln -s /srv/stores/main/uploaded /srv/www/uploaded", "nginx: new configuration"], "failures": [{"part": "stores", "message": "Work on the stores is still in progress.", "subject": "stores", "isPending": true}], "revision": 3, "listHashes": {"dns/zones": "g3OxJQ0x4S70PpOpgQJ_HoKSiDBTIGLph6nlOxsE0S8", "mail/domains": "N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo", "sites/served": "YBL2osa8VTz_kGWY6oFSnxEf7_0RtLSHaeYXDjuflPw", "uploads/hostKeys": "1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw", "stores/01MB7G2CPS6BQF60XFRKWNE7CZ/folders": "dzBYA2Vh3twIcMR-5iasmNZ-Nrl4xlDIw3SWK054NCs", "databaseServers/01MB7G2CQH0DQ9QB8HPMEP1BPJ/users": "OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ", "databaseServers/01MB7G2CQH0DQ9QB8HPMEP1BPJ/databases": "0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414"}, "appliedRevision": 2}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G3HE5MK66F2MJJA2QS34A", "startedAt": "2027-01-01T02:08:52.803Z", "finishedAt": "2027-01-01T02:13:00.185Z"}	2027-01-01 02:08:49.605+00	2027-01-01 02:10:28.276+00	2027-01-01 02:13:48.706+00
01MB7G6W0PWEH5RS0E8GA2KW2N	01MB7G02V6JE7F0GWAXMRHJF35	web-1	machine-state.apply	{"revision": 4}	01MB7G69AA1NWMCJYZ76GVZ4AD	apply:web-1	superseded	4	01MB7G8SZGVY5PXJT09E9Z83G7	5	2027-01-01 02:11:44.675+00	{"error": null, "result": {"steps": ["ln -s /srv/stores/main/uploaded /srv/www/uploaded", "nginx: new configuration"], "failures": [{"part": "stores", "message": "Work on the stores is still in progress.", "subject": "stores", "isPending": true}], "revision": 4, "listHashes": {"dns/zones": "g3OxJQ0x4S70PpOpgQJ_HoKSiDBTIGLph6nlOxsE0S8", "mail/domains": "N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo", "sites/served": "4MTqzGH5ft5vrbF8eCFuDkjEgpDqmvq3fG6Fw1vRJ_M", "uploads/hostKeys": "1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw", "stores/01MB7G2CPS6BQF60XFRKWNE7CZ/folders": "-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU", "databaseServers/01MB7G2CQH0DQ9QB8HPMEP1BPJ/users": "OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ", "databaseServers/01MB7G2CQH0DQ9QB8HPMEP1BPJ/databases": "0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414"}, "appliedRevision": 2}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G6W0PWEH5RS0E8GA2KW2N", "startedAt": "2027-01-01T02:10:44.091Z", "finishedAt": "2027-01-01T02:13:00.185Z"}	2027-01-01 02:10:38.742+00	2027-01-01 02:11:14.675+00	2027-01-01 02:14:00.658+00
01MB7G8SZGVY5PXJT09E9Z83G7	01MB7G02V6JE7F0GWAXMRHJF35	web-1	machine-state.apply	{"revision": 5}	01MB7G7KCBN3P73MGMS84ZXMB7	apply:web-1	acknowledged	5	\N	6	2027-01-01 02:14:18.694+00	{"error": null, "result": {"steps": ["ln -s /srv/stores/main/uploaded /srv/www/uploaded", "nginx: new configuration"], "failures": [{"part": "stores", "message": "Work on the stores is still in progress.", "subject": "stores", "isPending": true}], "revision": 5, "listHashes": {"dns/zones": "g3OxJQ0x4S70PpOpgQJ_HoKSiDBTIGLph6nlOxsE0S8", "mail/domains": "N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo", "sites/served": "mHAPXpkmIz_wKA633rxHMkHQbm6J5GULHJHHZMbHz6A", "uploads/hostKeys": "1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw", "stores/01MB7G2CPS6BQF60XFRKWNE7CZ/folders": "-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU", "databaseServers/01MB7G2CQH0DQ9QB8HPMEP1BPJ/users": "OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ", "databaseServers/01MB7G2CQH0DQ9QB8HPMEP1BPJ/databases": "0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414"}, "appliedRevision": 2}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G8SZGVY5PXJT09E9Z83G7", "startedAt": "2027-01-01T02:12:06.144Z", "finishedAt": "2027-01-01T02:13:00.185Z"}	2027-01-01 02:11:42.192+00	2027-01-01 02:13:48.694+00	2027-01-01 02:14:12.865+00
01MB7G2SX5387G94NPY7TRH1FZ	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	machine-state.apply	{"revision": 3}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:sms-1	acknowledged	3	\N	1	2027-01-01 02:08:28.306+00	{"error": null, "result": {"steps": ["write the configuration of the SMS gateway"], "failures": [], "revision": 3, "appliedRevision": 3}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G2SX5387G94NPY7TRH1FZ", "startedAt": "2027-01-01T02:08:26.459Z", "finishedAt": "2027-01-01T02:08:27.322Z"}	2027-01-01 02:08:25.509+00	2027-01-01 02:08:26.306+00	2027-01-01 02:08:28.255+00
01MB7GDKW9RW380R4PZDWK5FQ8	01MB7G02V6JE7F0GWAXMRHJF35	web-1	machine-state.apply	{"revision": 6}	01MB7GDGCKCZWES2T6M41KC4SM	apply:web-1	superseded	6	01MB7GE7MJTF27N21VF1CFM95M	3	2027-01-01 02:14:40.108+00	{"error": null, "result": {"steps": ["nginx: new configuration", "update the DNS zones"], "failures": [], "revision": 6, "listHashes": {"dns/zones": "B6AU4gN_jMG5X3rLhLF5tp7P1tNpe-eqFz0CkMdPAIk", "mail/domains": "N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo", "sites/served": "ueU52TvTplVb9gxnFrtp5i8F6J8wkljHWL8Xqq3ULxQ", "uploads/hostKeys": "1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw", "stores/01MB7G2CPS6BQF60XFRKWNE7CZ/folders": "-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU", "databaseServers/01MB7G2CQH0DQ9QB8HPMEP1BPJ/users": "OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ", "databaseServers/01MB7G2CQH0DQ9QB8HPMEP1BPJ/databases": "0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414"}, "appliedRevision": 6}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7GDKW9RW380R4PZDWK5FQ8", "startedAt": "2027-01-01T02:14:27.156Z", "finishedAt": "2027-01-01T02:14:35.217Z"}	2027-01-01 02:14:19.785+00	2027-01-01 02:14:32.108+00	2027-01-01 02:14:41.37+00
01MB7G2SWPW19DDCKTTAWAWZHB	01MB7FZHX7YYZABKD719HWBE9C	spare-1	machine-state.apply	{"revision": 2}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:spare-1	acknowledged	2	\N	3	2027-01-01 02:08:40.971+00	{"error": null, "result": {"steps": [], "failures": [], "revision": 2, "appliedRevision": 2}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G2SWPW19DDCKTTAWAWZHB", "startedAt": "2027-01-01T02:08:26.357Z", "finishedAt": "2027-01-01T02:08:27.779Z"}	2027-01-01 02:08:25.494+00	2027-01-01 02:08:32.971+00	2027-01-01 02:08:34.408+00
01MB7G2SXV47DBD9MDGB4TT7MZ	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	machine-state.apply	{"revision": 2}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:director-1	acknowledged	2	\N	3	2027-01-01 02:08:40.971+00	{"error": null, "result": {"steps": ["sysctl -w net.ipv4.vs.conntrack=1", "ipvsadm --set 700 120 300", "ipvsadm -A -t 198.51.100.80:80 -s wrr -p 600 -M 255.255.255.255", "ipvsadm -a -t 198.51.100.80:80 -r 198.51.100.21:80 -g -w 2 -x 0 -y 0", "ipvsadm -a -t 198.51.100.80:80 -r 198.51.100.22:80 -g -w 1 -x 0 -y 0", "ipvsadm -A -u [2001:db8::80]:53 -s sh", "ipvsadm -a -u [2001:db8::80]:53 -r [2001:db8::21]:53 -i -w 1 -x 0 -y 0", "ipvsadm -A -f 7 -s wlc", "ipvsadm -a -f 7 -r 198.51.100.23:8080 -m -w 1 -x 0 -y 0", "ipvsadm -A -f 1140916224 -s wlc -p 300 -M 255.255.255.255", "ipvsadm -a -f 1140916224 -r 198.51.100.31:0 -g -w 0 -x 0 -y 0", "ipvsadm -A -t 198.51.100.81:2222 -s wlc -p 600 -M 255.255.255.255", "ipvsadm -a -t 198.51.100.81:2222 -r 198.51.100.31:2222 -g -w 0 -x 0 -y 0", "ipvsadm -A -f 1140916225 -s wlc -p 600 -M 255.255.255.255", "ipvsadm -a -f 1140916225 -r 198.51.100.31:0 -g -w 0 -x 0 -y 0", "ipvsadm -A -u 198.51.100.53:53 -s wlc -o", "ipvsadm -A -t 198.51.100.53:53 -s wlc", "ipvsadm -a -t 198.51.100.53:53 -r 198.51.100.31:53 -g -w 0 -x 0 -y 0", "write the nftables table inet directorate with 4 port ranges: the packets of services with several ports are not marked", "sysctl -w net.ipv4.conf.all.accept_redirects=0", "sysctl -w net.ipv4.ip_forward=1", "sysctl -w net.ipv4.conf.all.send_redirects=0", "sysctl -w net.ipv4.conf.eth0.send_redirects=0", "sysctl -w net.ipv6.conf.eth0.accept_ra=2", "sysctl -w net.ipv6.conf.all.forwarding=1", "sysctl -w net.ipv4.conf.eth0.accept_local=1", "sysctl -w net.ipv4.conf.all.promote_secondaries=1", "ip addr replace 198.51.100.80/24 dev eth0", "ip addr replace 2001:db8::80/128 dev eth0 nodad preferred_lft 0", "ip addr replace 198.51.100.81/24 dev eth0", "ip addr replace 198.51.100.53/24 dev eth0"], "failures": [], "revision": 2, "appliedRevision": 2}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7G2SXV47DBD9MDGB4TT7MZ", "startedAt": "2027-01-01T02:08:26.902Z", "finishedAt": "2027-01-01T02:08:28.781Z"}	2027-01-01 02:08:25.531+00	2027-01-01 02:08:32.971+00	2027-01-01 02:08:37.103+00
01MB7GEFGNXK1TB8YY7KV46K1E	01MB7G02V6JE7F0GWAXMRHJF35	web-1	machine-state.apply	{"revision": 8}	01MB7GE9M18T55CY0NNZ2XD326	apply:web-1	acknowledged	8	\N	2	2027-01-01 02:14:54.518+00	{"error": null, "result": {"steps": ["nginx: new configuration"], "failures": [], "revision": 8, "listHashes": {"dns/zones": "B6AU4gN_jMG5X3rLhLF5tp7P1tNpe-eqFz0CkMdPAIk", "mail/domains": "N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo", "sites/served": "M0oP9b_lRbZ20Ppw708vhQtpePC8L_lH26x-ABsLop4", "uploads/hostKeys": "1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw", "stores/01MB7G2CPS6BQF60XFRKWNE7CZ/folders": "-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU", "databaseServers/01MB7G2CQH0DQ9QB8HPMEP1BPJ/users": "OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ", "databaseServers/01MB7G2CQH0DQ9QB8HPMEP1BPJ/databases": "0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414"}, "appliedRevision": 8}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7GEFGNXK1TB8YY7KV46K1E", "startedAt": "2027-01-01T02:14:48.835Z", "finishedAt": "2027-01-01T02:14:52.699Z"}	2027-01-01 02:14:48.085+00	2027-01-01 02:14:50.518+00	2027-01-01 02:14:53.173+00
01MB7G2SYR33R5HMH9G35HJEXV	01JXYZ0000000000000000000S	sms-2	machine-state.apply	{"revision": 1}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:sms-2	sent	1	\N	19	2027-01-01 02:17:19.346+00	\N	2027-01-01 02:08:25.56+00	2027-01-01 02:16:49.346+00	\N
01MB7GE7MJTF27N21VF1CFM95M	01MB7G02V6JE7F0GWAXMRHJF35	web-1	machine-state.apply	{"revision": 7}	01MB7GDT6XPFZ7F4CTHN054PD6	apply:web-1	acknowledged	7	\N	2	2027-01-01 02:14:47.839+00	{"error": null, "result": {"steps": ["nginx: new configuration"], "failures": [], "revision": 7, "listHashes": {"dns/zones": "B6AU4gN_jMG5X3rLhLF5tp7P1tNpe-eqFz0CkMdPAIk", "mail/domains": "N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo", "sites/served": "i9faZO4o2ztodvbuDgOJcFA6nWi7h-kajsdM9W7oRNI", "uploads/hostKeys": "1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw", "stores/01MB7G2CPS6BQF60XFRKWNE7CZ/folders": "-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU", "databaseServers/01MB7G2CQH0DQ9QB8HPMEP1BPJ/users": "OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ", "databaseServers/01MB7G2CQH0DQ9QB8HPMEP1BPJ/databases": "0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414"}, "appliedRevision": 7}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7GE7MJTF27N21VF1CFM95M", "startedAt": "2027-01-01T02:14:42.482Z", "finishedAt": "2027-01-01T02:14:44.680Z"}	2027-01-01 02:14:40.018+00	2027-01-01 02:14:43.839+00	2027-01-01 02:14:45.863+00
01MB7GEWZST1144MXEANH225XR	01MB7G02V6JE7F0GWAXMRHJF35	web-1	backup.create	{"site": "blog", "store": "main", "backup": "2027-01-01T02:15:01Z", "databaseIds": ["01MB7G2NFM6EX8AKATZS8NTPRT"]}	01MB7GEW5J1DNWZ7G07BE7EB4M	backup:web-1	acknowledged	\N	\N	4	2027-01-01 02:15:32.725+00	{"error": null, "result": {"backup": "2027-01-01T02:15:01Z"}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7GEWZST1144MXEANH225XR", "startedAt": "2027-01-01T02:15:02.040Z", "finishedAt": "2027-01-01T02:15:29.770Z"}	2027-01-01 02:15:01.881+00	2027-01-01 02:15:16.725+00	2027-01-01 02:15:30.759+00
01MB7GFWY6755C4156FTF70K5A	01MB7G02V6JE7F0GWAXMRHJF35	web-1	backup.list	{"site": "blog", "store": "main", "databaseIds": ["01MB7G2NFM6EX8AKATZS8NTPRT"]}	01MB7GFW6V0EKGF3ZD7900KWP1	ask:web-1	acknowledged	\N	\N	3	2027-01-01 02:15:49.669+00	{"error": null, "result": {"files": ["2027-01-01T02:15:01Z", "2027-01-01"], "times": {"2027-01-01": "2027-01-01T02:14:05.194Z", "2027-01-01T02:15:01Z": "2027-01-01T02:15:17.143Z"}, "databases": {"01MB7G2NFM6EX8AKATZS8NTPRT": ["2027-01-01T02:15:01Z"]}}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7GFWY6755C4156FTF70K5A", "startedAt": "2027-01-01T02:15:35.395Z", "finishedAt": "2027-01-01T02:15:43.809Z"}	2027-01-01 02:15:34.598+00	2027-01-01 02:15:41.669+00	2027-01-01 02:15:43.829+00
01MB7GJ8DXJ1X68H9FNSJZWG02	01MB7G02V6JE7F0GWAXMRHJF35	web-1	backup.list	{"site": "blog", "store": "main", "databaseIds": ["01MB7G2NFM6EX8AKATZS8NTPRT"]}	01MB7GJ8DBP0WCG6J46ERY0W0Y	ask:web-1	acknowledged	\N	\N	3	2027-01-01 02:17:05.935+00	{"error": null, "result": {"files": ["2027-01-01", "2027-01-01T02:15:01Z"], "times": {"2027-01-01": "2027-01-01T02:16:32.704Z", "2027-01-01T02:15:01Z": "2027-01-01T02:15:17.143Z"}, "databases": {"01MB7G2NFM6EX8AKATZS8NTPRT": ["2027-01-01", "2027-01-01T02:15:01Z"]}}, "outcome": "succeeded", "repeated": false, "commandId": "01MB7GJ8DXJ1X68H9FNSJZWG02", "startedAt": "2027-01-01T02:16:51.935Z", "finishedAt": "2027-01-01T02:16:58.625Z"}	2027-01-01 02:16:51.901+00	2027-01-01 02:16:57.935+00	2027-01-01 02:16:58.748+00
\.
COPY public.configuration_change ("position", at, change, subject_type, subject_id, subject_name, cause) FROM stdin;
\.
COPY public.configuration_object (type, id, from_revision, to_revision, name, object_revision, body) FROM stdin;
site	01MB7G663S40S9GGQWF6H5GQ0G	2	\N	uploaded	1	{"php": false, "uid": 33714, "name": "uploaded", "tags": [], "state": "active", "limits": {}, "domains": ["uploaded.example"], "store_id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "virtual_ip": "198.51.100.81", "archived_at": null, "certificate": "-----BEGIN CERTIFICATE-----\\nMIIBlzCCAT6gAwIBAgIUTTjd+WakAxSckpHRj/3a638+mv8wCgYIKoZIzj0EAwIw\\nEjEQMA4GA1UEAwwHZml4dHVyZTAgFw0yNzAxMDEwMjEwMTFaGA8yMTI2MTIwODAy\\nMTAxMVowEjEQMA4GA1UEAwwHZml4dHVyZTBZMBMGByqGSM49AgEGCCqGSM49AwEH\\nA0IABPQ3tpbbwFr8XNdQwhawExWLEEAFpVO1Y6qV+KW7Ix9m/p9E82Bopp0jjucF\\nZMFSE7VdaJbu2BvQHOMJCBszgkujcDBuMB0GA1UdDgQWBBQNfP54SX8sUJDjaYiG\\nfhZAUUNnjjAfBgNVHSMEGDAWgBQNfP54SX8sUJDjaYiGfhZAUUNnjjAPBgNVHRMB\\nAf8EBTADAQH/MBsGA1UdEQQUMBKCEHVwbG9hZGVkLmV4YW1wbGUwCgYIKoZIzj0E\\nAwIDRwAwRAIgFRNeXJEucyXoBT9ix+rCBrPw4DKav5lPFUJpZyM7+jMCIA/Le3Li\\ncnNUQCIkLqMi+Urcqg5hTG3Y90REX04g/T1d\\n-----END CERTIFICATE-----", "description": "", "quota_bytes": 0, "quota_files": 0, "uses_apache": false, "php_settings": {}, "document_root": "", "automatic_https": "enabled", "certificate_key": "sealed:emSROuIAcsNWtpEjh/mV5YZQfFVGR/Ol2UeuPlmO2IHROviR1ENMhnFjzYXP5Kdja1nxuJtevFDZN0QE/2BKZmMhj9EPcDvZ0bkWrrgHBJhLUduLt33k4xBCcqU3yCiUP+iMzBEU4VeYLjjxEpyzNhbpSRGWA/Pbn73oXhnGyCrdv1kvleWBbuOjDnKbMSnGr6r6KSyfj5d7E7mfHzQhK5dSS4vrvWK+lg/czuL4rXjnOovf07QjKWT4NEY86+oht3ZjWe+WjhgTZJG0hBq3gi79W3ZIUk48pFRa6wZD+eXyeWYeQaoPCiFgJ/Tdl+cwh9jG/sMmQKpvbjN66caee4lemhsIM/cYADhbIv0=", "keeps_files_open": false, "redirects_to_https": false}
policy	01KCX4DJ00DEFA0TP0WCY00000	0	\N	default	1	{"name": "default", "pool": null, "tags": [], "health": null, "scheduler": "wlc", "is_default": true, "description": "What services use that name no policy.", "persistence": null, "scheduler_flags": [], "forwarding_method": null}
certificate-authority	01MB7G7HFPXTQ96BDTRYNMPHGM	4	\N	pebble	2	{"name": "pebble", "spec": {"email": "", "enabled": false, "profile": "", "eabKeyId": "", "maxNames": 100, "priority": 100, "eabHmacKey": "", "nameServers": "198.51.100.1:8053", "directoryUrl": "https://198.51.100.1:14000/dir", "trustedRoots": "-----BEGIN CERTIFICATE-----\\nMIIBjDCCATKgAwIBAgIUTt+8fP9m+k7mJOdH/cp8f3j60PUwCgYIKoZIzj0EAwIw\\nEjEQMA4GA1UEAwwHZml4dHVyZTAgFw0yNzAxMDEwMjEwNDNaGA8yMTI2MTIwODAy\\nMTA0M1owEjEQMA4GA1UEAwwHZml4dHVyZTBZMBMGByqGSM49AgEGCCqGSM49AwEH\\nA0IABKyoxzCY5Zc12oogETijxeXj1K9HKk5h+/BUsPSbS8u8r9ZrKnJOaa2FrCSp\\n+F3wvs/a0NnJ8bOfxiJjh+BUMEujZDBiMB0GA1UdDgQWBBSPUrZ4GQDL9f0jFD5J\\n5kcmpBkKjTAfBgNVHSMEGDAWgBSPUrZ4GQDL9f0jFD5J5kcmpBkKjTAPBgNVHRMB\\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBMYzZAEwCgYIKoZIzj0EAwIDSAAwRQIgZS2U\\n/hqmVOrvBUvLLn5t2keveFchxWJ0BrkfKTU3PP8CIQDwCFGv49EGQgbwYxIXq5AN\\n4KiG4tiI1Uwai254QLjSWQ==\\n-----END CERTIFICATE-----\\n", "validationPort": 80, "publicAddresses": "198.51.100.31"}, "tags": []}
director-settings	01KCX4DJ00D0RECT0RSETT0NGS	0	1	all directors	1	{"settings": {}, "machine_id": null}
certificate-authority	01MB7G7HFPXTQ96BDTRYNMPHGM	3	4	pebble	1	{"name": "pebble", "spec": {"email": "", "enabled": true, "profile": "", "eabKeyId": "", "maxNames": 100, "priority": 100, "eabHmacKey": "", "nameServers": "198.51.100.1:8053", "directoryUrl": "https://198.51.100.1:14000/dir", "trustedRoots": "-----BEGIN CERTIFICATE-----\\nMIIBjDCCATKgAwIBAgIUTt+8fP9m+k7mJOdH/cp8f3j60PUwCgYIKoZIzj0EAwIw\\nEjEQMA4GA1UEAwwHZml4dHVyZTAgFw0yNzAxMDEwMjEwNDNaGA8yMTI2MTIwODAy\\nMTA0M1owEjEQMA4GA1UEAwwHZml4dHVyZTBZMBMGByqGSM49AgEGCCqGSM49AwEH\\nA0IABKyoxzCY5Zc12oogETijxeXj1K9HKk5h+/BUsPSbS8u8r9ZrKnJOaa2FrCSp\\n+F3wvs/a0NnJ8bOfxiJjh+BUMEujZDBiMB0GA1UdDgQWBBSPUrZ4GQDL9f0jFD5J\\n5kcmpBkKjTAfBgNVHSMEGDAWgBSPUrZ4GQDL9f0jFD5J5kcmpBkKjTAPBgNVHRMB\\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBMYzZAEwCgYIKoZIzj0EAwIDSAAwRQIgZS2U\\n/hqmVOrvBUvLLn5t2keveFchxWJ0BrkfKTU3PP8CIQDwCFGv49EGQgbwYxIXq5AN\\n4KiG4tiI1Uwai254QLjSWQ==\\n-----END CERTIFICATE-----\\n", "validationPort": 80, "publicAddresses": "198.51.100.31"}, "tags": []}
address	01MB7G2CKHGMK957E3N7C6PJPM	1	\N	2001:db8::80	1	{"tags": ["managed-by:apply/default"], "family": "ipv6", "address": "2001:db8::80", "purpose": "virtual-ip", "description": "", "prefix_length": 128, "preferred_director_id": null}
address	01MB7G2CKV36FW0EE4E7YYH6TA	1	\N	198.51.100.81	1	{"tags": ["managed-by:apply/default"], "family": "ipv4", "address": "198.51.100.81", "purpose": "virtual-ip", "description": "", "prefix_length": 24, "preferred_director_id": null}
address	01MB7G2CKV36FW0EE4E7YYH6TC	1	\N	198.51.100.53	1	{"tags": ["managed-by:apply/default"], "family": "ipv4", "address": "198.51.100.53", "purpose": "virtual-ip", "description": "", "prefix_length": 24, "preferred_director_id": null}
address	01MB7G2CK026C3MEEVTV5ZG36X	1	\N	198.51.100.80	1	{"tags": ["stage:test", "managed-by:apply/default"], "family": "ipv4", "address": "198.51.100.80", "purpose": "virtual-ip", "description": "", "prefix_length": 24, "preferred_director_id": "01MB7G0TF7ZB46C3MS0F9JS6EC"}
policy	01MB7G2CKWT5YA6K2VWX8WM58J	1	\N	web	1	{"name": "web", "pool": null, "tags": ["managed-by:apply/default"], "health": null, "scheduler": "wrr", "is_default": false, "description": "", "persistence": {"engine": null, "prefixLength": null, "timeoutSeconds": 600}, "scheduler_flags": [], "forwarding_method": null}
director-settings	01KCX4DJ00D0RECT0RSETT0NGS	1	\N	all directors	2	{"settings": {"timeouts": {"tcpSeconds": 700}}, "machine_id": null}
virtual-service	01MB7G2CNX7SDPDPSM4NR5GNW2	1	\N	shop	1	{"kind": "address", "name": "shop", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "port": 80, "tags": ["managed-by:apply/default"], "ports": null, "family": "ipv4", "health": {"checks": [{"body": null, "fall": 3, "host": null, "kind": "http", "name": "check", "path": "real-server", "port": null, "rise": 2, "expect": null, "method": "GET", "target": "/health", "headers": [], "inverse": false, "statuses": [{"to": 399, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "address": "198.51.100.80", "protocol": "tcp", "addresses": null, "overrides": ["health"], "policy_id": "01MB7G2CKWT5YA6K2VWX8WM58J", "scheduler": "wrr", "is_enabled": true, "one_packet": false, "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "director_ids": null, "firewall_mark": null, "scheduler_flags": []}
virtual-service	01MB7G2CPPXP9BRNNSBTJBA316	1	\N	names	1	{"kind": "address", "name": "names", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "port": 53, "tags": ["managed-by:apply/default"], "ports": null, "family": "ipv6", "health": {"checks": [], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "address": "2001:db8::80", "protocol": "udp", "addresses": null, "overrides": ["scheduler"], "policy_id": null, "scheduler": "sh", "is_enabled": true, "one_packet": false, "persistence": null, "director_ids": null, "firewall_mark": null, "scheduler_flags": []}
virtual-service	01MB7G2CPQP6HFV0H7A4DPFRM8	1	\N	marked	1	{"kind": "firewall-mark", "name": "marked", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "port": null, "tags": ["managed-by:apply/default"], "ports": null, "family": "ipv4", "health": {"checks": [], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "address": null, "protocol": null, "addresses": null, "overrides": [], "policy_id": null, "scheduler": "wlc", "is_enabled": true, "one_packet": false, "persistence": null, "director_ids": null, "firewall_mark": 7, "scheduler_flags": []}
virtual-service	01MB7G2N24D2XM61M0ZX8A3VKR	1	\N	web-198-51-100-81	1	{"kind": "ports", "name": "web-198-51-100-81", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "port": null, "tags": [], "ports": ["tcp/80", "tcp/443"], "family": "ipv4", "health": {"checks": [{"body": null, "fall": 3, "host": null, "kind": "http", "name": "check", "path": "real-server", "port": 80, "rise": 2, "expect": null, "method": "GET", "target": "/.well-known/directorate/health", "headers": [], "inverse": false, "statuses": [{"to": 200, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "address": "198.51.100.81", "protocol": null, "addresses": ["198.51.100.81"], "overrides": ["persistence", "health"], "policy_id": null, "scheduler": "wlc", "is_enabled": true, "one_packet": false, "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 300}, "director_ids": null, "firewall_mark": 1140916224, "scheduler_flags": []}
virtual-service	01MB7G2NAJZTKGVX8ZHWSA0KFP	1	\N	sftp-198-51-100-81	1	{"kind": "address", "name": "sftp-198-51-100-81", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "port": 2222, "tags": ["for:upload-accounts"], "ports": null, "family": "ipv4", "health": {"checks": [{"tls": {"ca": null, "key": null, "verify": false, "serverName": null, "certificate": null}, "fall": 3, "kind": "tcp", "name": "check", "path": "real-server", "port": null, "rise": 2, "send": null, "expect": "^SSH-", "inverse": false, "security": "none", "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}, {"body": null, "fall": 3, "host": null, "kind": "http", "name": "health-page", "path": "real-server", "port": 80, "rise": 2, "expect": null, "method": "GET", "target": "/.well-known/directorate/health", "headers": [], "inverse": false, "statuses": [{"to": 200, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "address": "198.51.100.81", "protocol": "tcp", "addresses": null, "overrides": ["persistence", "health"], "policy_id": null, "scheduler": "wlc", "is_enabled": true, "one_packet": false, "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "director_ids": null, "firewall_mark": null, "scheduler_flags": []}
virtual-service	01MB7G2ND25BJ4N2SBJ9WJH5WA	1	\N	ftps-198-51-100-81	1	{"kind": "ports", "name": "ftps-198-51-100-81", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "port": null, "tags": ["for:upload-accounts"], "ports": ["tcp/21", "tcp/50000-50999"], "family": "ipv4", "health": {"checks": [{"tls": {"ca": null, "key": null, "verify": false, "serverName": null, "certificate": null}, "fall": 3, "kind": "ftp", "name": "check", "path": "real-server", "port": 21, "rise": 2, "password": null, "security": "none", "username": null, "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}, {"body": null, "fall": 3, "host": null, "kind": "http", "name": "health-page", "path": "real-server", "port": 80, "rise": 2, "expect": null, "method": "GET", "target": "/.well-known/directorate/health", "headers": [], "inverse": false, "statuses": [{"to": 200, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "address": "198.51.100.81", "protocol": null, "addresses": ["198.51.100.81"], "overrides": ["persistence", "health"], "policy_id": null, "scheduler": "wlc", "is_enabled": true, "one_packet": false, "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "director_ids": null, "firewall_mark": 1140916225, "scheduler_flags": []}
virtual-service	01MB7G2NSAPA5P6YGZCTP43TVC	1	\N	dns-udp-198-51-100-53	1	{"kind": "address", "name": "dns-udp-198-51-100-53", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "port": 53, "tags": ["for:dns"], "ports": null, "family": "ipv4", "health": {"checks": [{"fall": 3, "kind": "dns", "name": "check", "path": "real-server", "port": null, "rise": 2, "queryName": "health.directorate.invalid", "queryType": "TXT", "timeoutMs": 1000, "transport": "udp", "intervalMs": 2000, "expectRecord": "serving", "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "address": "198.51.100.53", "protocol": "udp", "addresses": null, "overrides": ["health"], "policy_id": null, "scheduler": "wlc", "is_enabled": true, "one_packet": true, "persistence": null, "director_ids": null, "firewall_mark": null, "scheduler_flags": []}
virtual-service	01MB7G2P85HXMB4R07G8EV6N3M	1	\N	dns-tcp-198-51-100-53	1	{"kind": "address", "name": "dns-tcp-198-51-100-53", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "port": 53, "tags": ["for:dns"], "ports": null, "family": "ipv4", "health": {"checks": [{"fall": 3, "kind": "dns", "name": "check", "path": "real-server", "port": null, "rise": 2, "queryName": "health.directorate.invalid", "queryType": "TXT", "timeoutMs": 1000, "transport": "tcp", "intervalMs": 2000, "expectRecord": "serving", "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "address": "198.51.100.53", "protocol": "tcp", "addresses": null, "overrides": ["health"], "policy_id": null, "scheduler": "wlc", "is_enabled": true, "one_packet": false, "persistence": null, "director_ids": null, "firewall_mark": null, "scheduler_flags": []}
real-server	01MB7G2MVX3C7PD91FQQJB97HY	1	\N	198.51.100.21:80	1	{"port": 80, "tags": [], "tunnel": null, "weight": 2, "address": "198.51.100.21", "node_id": null, "check_path": "virtual-service", "drain_mode": "graceful", "admin_state": "enabled", "lower_threshold": 0, "upper_threshold": 0, "forwarding_method": "direct-routing", "virtual_service_id": "01MB7G2CNX7SDPDPSM4NR5GNW2"}
real-server	01MB7G2MVX3C7PD91FQQJB97HZ	1	\N	198.51.100.22:80	1	{"port": 80, "tags": [], "tunnel": null, "weight": 1, "address": "198.51.100.22", "node_id": null, "check_path": "virtual-service", "drain_mode": "graceful", "admin_state": "enabled", "lower_threshold": 0, "upper_threshold": 0, "forwarding_method": "direct-routing", "virtual_service_id": "01MB7G2CNX7SDPDPSM4NR5GNW2"}
real-server	01MB7G2MXFVAATPRBT2674P4N1	1	\N	[2001:db8::21]:53	1	{"port": 53, "tags": [], "tunnel": null, "weight": 1, "address": "2001:db8::21", "node_id": null, "check_path": "virtual-service", "drain_mode": "graceful", "admin_state": "enabled", "lower_threshold": 0, "upper_threshold": 0, "forwarding_method": "tunneling", "virtual_service_id": "01MB7G2CPPXP9BRNNSBTJBA316"}
real-server	01MB7G2MY1ZRB18Y5KVSRASCZ7	1	\N	198.51.100.23:8080	1	{"port": 8080, "tags": [], "tunnel": null, "weight": 1, "address": "198.51.100.23", "node_id": null, "check_path": null, "drain_mode": "graceful", "admin_state": "enabled", "lower_threshold": 0, "upper_threshold": 0, "forwarding_method": "masquerading", "virtual_service_id": "01MB7G2CPQP6HFV0H7A4DPFRM8"}
real-server	01MB7G2N37SF0DTQ6YWZMB6YYH	1	\N	198.51.100.31:0	1	{"port": 0, "tags": [], "tunnel": null, "weight": 1, "address": "198.51.100.31", "node_id": "01MB7G02V6JE7F0GWAXMRHJF35", "check_path": null, "drain_mode": "graceful", "admin_state": "enabled", "lower_threshold": 0, "upper_threshold": 0, "forwarding_method": "direct-routing", "virtual_service_id": "01MB7G2N24D2XM61M0ZX8A3VKR"}
real-server	01MB7G2NBZ0RMREKJJARFN93Q9	1	\N	198.51.100.31:2222	1	{"port": 2222, "tags": [], "tunnel": null, "weight": 1, "address": "198.51.100.31", "node_id": "01MB7G02V6JE7F0GWAXMRHJF35", "check_path": null, "drain_mode": "graceful", "admin_state": "enabled", "lower_threshold": 0, "upper_threshold": 0, "forwarding_method": "direct-routing", "virtual_service_id": "01MB7G2NAJZTKGVX8ZHWSA0KFP"}
real-server	01MB7G2NENNARS40P7R0JEEW82	1	\N	198.51.100.31:0	1	{"port": 0, "tags": [], "tunnel": null, "weight": 1, "address": "198.51.100.31", "node_id": "01MB7G02V6JE7F0GWAXMRHJF35", "check_path": null, "drain_mode": "graceful", "admin_state": "enabled", "lower_threshold": 0, "upper_threshold": 0, "forwarding_method": "direct-routing", "virtual_service_id": "01MB7G2ND25BJ4N2SBJ9WJH5WA"}
real-server	01MB7G2P7DNVPJMVKWNTB9SQSY	1	\N	198.51.100.31:53	1	{"port": 53, "tags": [], "tunnel": null, "weight": 1, "address": "198.51.100.31", "node_id": "01MB7G02V6JE7F0GWAXMRHJF35", "check_path": null, "drain_mode": "graceful", "admin_state": "enabled", "lower_threshold": 0, "upper_threshold": 0, "forwarding_method": "direct-routing", "virtual_service_id": "01MB7G2NSAPA5P6YGZCTP43TVC"}
real-server	01MB7G2P8NTGE3BY1N8GTCHPEV	1	\N	198.51.100.31:53	1	{"port": 53, "tags": [], "tunnel": null, "weight": 1, "address": "198.51.100.31", "node_id": "01MB7G02V6JE7F0GWAXMRHJF35", "check_path": null, "drain_mode": "graceful", "admin_state": "enabled", "lower_threshold": 0, "upper_threshold": 0, "forwarding_method": "direct-routing", "virtual_service_id": "01MB7G2P85HXMB4R07G8EV6N3M"}
certificate-authority	01MB7G2CPRT0Y6JPP2WG0MH77C	1	\N	spare	1	{"name": "spare", "spec": {"email": "admin@hosting.example", "enabled": false, "profile": "", "eabKeyId": "kid-1", "maxNames": 100, "priority": 100, "eabHmacKey": "sealed:o1ZenNORzTEru4zdUR9sl/YgXAhOHPoyOkGWCZ5kc5ZAtrDu1V+TcfaBzYjeCKkefQNtA2ABu6dTCcUBGMDv1CZ0d5r95NR1", "nameServers": "", "directoryUrl": "https://acme.example/directory", "trustedRoots": "", "validationPort": 80, "publicAddresses": ""}, "tags": ["managed-by:apply/default"]}
service-domain	01MB7G2CPS6BQF60XFRKWNE7CX	1	\N	panel	1	{"name": "panel", "spec": {"domain": "panel.hosting.example", "service": "panel"}, "tags": ["managed-by:apply/default"]}
store	01MB7G2CPS6BQF60XFRKWNE7CZ	1	\N	main	1	{"fsid": 31543700, "kind": "machine", "name": "main", "path": null, "tags": ["managed-by:apply/default"], "device": null, "node_id": "01MB7G02V6JE7F0GWAXMRHJF35", "servers": null, "is_default": false, "quota_path": null, "size_bytes": 10737418240, "description": "", "nfs_version": null}
database-service	01MB7G2CQH0DQ9QB8HPMEP1BPJ	1	\N	main	1	{"name": "main", "spec": {"port": 7406, "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "address": null, "external": null, "founderId": "01MB7G02V6JE7F0GWAXMRHJF35", "prefixLength": null, "standbyNodeId": null, "acceptsDataLoss": false, "memoryMegabytes": 128}, "tags": ["managed-by:apply/default"]}
site	01MB7G2CQQDRC5SXSPB00XMNCC	1	\N	blog	1	{"php": true, "uid": 46070, "name": "blog", "tags": ["managed-by:apply/default"], "state": "active", "limits": {"phpWorkers": 2}, "domains": ["blog.example"], "store_id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "virtual_ip": "198.51.100.81", "archived_at": null, "certificate": null, "description": "", "quota_bytes": 1073741824, "quota_files": 0, "uses_apache": false, "php_settings": {"memoryLimitMegabytes": 192}, "document_root": "", "automatic_https": "enabled", "certificate_key": null, "keeps_files_open": false, "redirects_to_https": false}
site	01MB7G2CQY4468E9NAPRJ3JCMM	1	\N	closed	1	{"php": true, "uid": 33474, "name": "closed", "tags": ["managed-by:apply/default"], "state": "suspended", "limits": {}, "domains": ["closed.example"], "store_id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "virtual_ip": "198.51.100.81", "archived_at": null, "certificate": null, "description": "", "quota_bytes": 0, "quota_files": 0, "uses_apache": false, "php_settings": {}, "document_root": "", "automatic_https": "enabled", "certificate_key": null, "keeps_files_open": false, "redirects_to_https": false}
upload-account	01MB7G2CQZTMD0W0CCD8G65NV7	1	\N	blog/deploy	1	{"kind": "upload-account", "name": "deploy", "spec": {"ftps": true, "password": "sealed:lLgtuixcXJ9B9w1hhm202XcYe+hvuUryyyROOLdBseBS5Zt46cDJz1Dqi16FT5dXhPUPuelLpd3ZcaxGsrrntFq+QGPcOsfvUCokC8nbh/sD3UtPHRhcVgf6zRkJk4Y5uq9Y91pw3xF1qvPB", "publicKeys": []}, "tags": ["managed-by:apply/default"], "site_id": "01MB7G2CQQDRC5SXSPB00XMNCC"}
database	01MB7G2CR2TAKB16PXJFMZASYA	1	\N	blog/blog_wp	1	{"kind": "database", "name": "blog_wp", "spec": {"service": "01MB7G2CQH0DQ9QB8HPMEP1BPJ", "quotaMegabytes": 100}, "tags": ["managed-by:apply/default"], "site_id": "01MB7G2CQQDRC5SXSPB00XMNCC"}
database-user	01MB7G2CR3S0R9H1YEWNKZK35D	1	\N	blog/blog_wp	1	{"kind": "database-user", "name": "blog_wp", "spec": {"access": "read-write", "password": "sealed:8hHgWlvJh1OkcZ9kAFBoE7uXnbkHjGYLImiCOzBqerbbqs4wmyLclVrrWl0vclP/JigNWhuxG64JN/LJn7Shjyyp4vzO", "databases": ["01MB7G2CR2TAKB16PXJFMZASYA"]}, "tags": ["managed-by:apply/default"], "site_id": "01MB7G2CQQDRC5SXSPB00XMNCC"}
cron-job	01MB7G2CR971FPXMQZHD41SJWF	1	\N	blog/new-year	1	{"kind": "cron-job", "name": "new-year", "spec": {"command": "php html/index.php", "enabled": true, "schedule": "0 12 1 1 *", "timeZone": "Europe/Paris", "timeLimitSeconds": 3600}, "tags": ["managed-by:apply/default"], "site_id": "01MB7G2CQQDRC5SXSPB00XMNCC"}
dns-service	01MB7G2CRHGM9FBPVGE903MRKJ	1	\N	main	1	{"name": "main", "spec": {"contact": "hostmaster@hosting.example", "keyName": "transfer", "addresses": ["198.51.100.53"], "keySecret": "sealed:ujO+mpnVaEdvPgRYSVaIQXOWIlWM9AevPrPnVaBz4YKa4J1Ubi08fT11fYFKA90n3YqPAxJfGbX8L716csYJ+fo1NM+npeBV", "nameServers": ["ns1.hosting.example", "ns2.hosting.example"], "secondaries": ["198.51.100.54"]}, "tags": ["managed-by:apply/default"]}
dns-zone	01MB7G2CRRAWMZ4ZXG2HWJVDWT	1	\N	blog/blog.example	1	{"kind": "dns-zone", "name": "blog.example", "spec": {"dnssec": true, "domain": "blog.example", "records": [{"ttl": 3600, "name": "shop", "type": "A", "value": "198.51.100.80"}], "signingKey": {"publicKey": "wGPwgxYB+367FA9KeLBDfE7NQ5GAlB8vpU3xONO/251eOsUphVugtNGKOkjp3YkUJcqrlM84Ryziko8cGiTZPw==", "privateKeyPem": "sealed:fwTf1CxPEAMIJSxzq5PSr9RniyxRDW//Uww595bMvspxVW8/3Kpi9q/BBWEBwVooQFlJR5eq3TWnGySQ+KSNl8cmDmMCUMLe9ykvAGhqwpSh50zfBcLqZmbF6nQRHFZ4Hk+jM9w+hJ2VhNHF9F2g4EhZNraBMYgqs/Z1Q0mbJB6tQk3hrSdHi22W0rj+cOuPJ8Xtc78yMLW4cso+2aE2Or9yBjZiaaegIJ8ed8VGo7AaomulrK+PYNe+6phxmaWdUuR3KpyUt8UUmBBat8rYEWUyWbd/rg5DwFKVArlne0jk2Qrb3WwnkURQuLdh47g0TIhQkQab3JPj/XNe0MbDypMAyc/76PnaPo85Nu8="}}, "tags": ["managed-by:apply/default"], "site_id": "01MB7G2CQQDRC5SXSPB00XMNCC"}
backup-schedule	01MB7G2CRS0CX159BKKTFMN4KR	1	\N	nightly	1	{"name": "nightly", "spec": {"time": "03:00", "keptDays": 14}, "tags": ["managed-by:apply/default"]}
mail-relay	01MB7G2CRZ2DA27KNH2M8GZT59	1	\N	provider	1	{"name": "provider", "spec": {"host": "smtp.example", "port": 465, "login": "hosting", "sender": "", "password": "sealed:Dc49fqRdE8nlDccnaQ2NKeAlZCMqUATqjYuLngY0vBm5ypMxXfnqxS6ppbISOFUzt9nM", "encryption": "tls"}, "tags": ["managed-by:apply/default"]}
mail-service	01MB7G2CSDT0E9H2BE0BQMJRZY	1	\N	main	1	{"name": "main", "spec": {"store": "01MB7G2CPS6BQF60XFRKWNE7CZ", "address": "198.51.100.26", "hostName": "mail.hosting.example", "queueUid": 46502, "certificate": {"keyPem": "sealed:X4/HHQd4+oXnSX+8bnuvFFWjLSlgNT83YrBI8AltNBAqnjCfSK2WMlqoMhINuShyrey/mNUNi1E2Bx6mVLmr2qsCqyd2hltYwFBSUR8BD+FXriU+MXESsrRAPB5re+pKZ4OgDXEaAxDo2/kZPtexm20MOx9Cgybpcn9l2UTLIKZRTaLX7NloSC73lkv7sg/Ybu/PnM9tcAUsbf07qO616xWb1Cosdz2nZ5ySZPkUdZsjIq3C+oR5XAgdV7LzzGQBx2NjEOURlVSD7/cKEAp4D7MdCf5SvIjIkT+/jeE1/fnrlol+ZkK0G98G5LTbXOX0mWvv6ia06uKTKRPXX7wul1MRTEK5fbbFpQgP95U=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBcjCCARegAwIBAgIQcRY5T1p8mdXoydebIE9/LTAKBggqhkjOPQQDAjAfMR0w\\nGwYDVQQDExRtYWlsLmhvc3RpbmcuZXhhbXBsZTAeFw0yNjEyMzEwMjA4MjFaFw0z\\nNjEyMjkwMjA4MjFaMB8xHTAbBgNVBAMTFG1haWwuaG9zdGluZy5leGFtcGxlMFkw\\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEKiGCIKs8gFKn7yNaLeL8Teq8jjNBpijD\\nW4NlUkc6sxmiy7HJLZGo7I+BSNw/YvjSFTVDvN+XP7p5HZFB+W4H1KM1MDMwDAYD\\nVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYBBQUHAwEw\\nCgYIKoZIzj0EAwIDSQAwRgIhALvqWAcGO22D0ysw3ys+QpEUYTk2iiOa7656X8pH\\nwW2yAiEAuAeCRR+XesQ3vz+vpL0xCyKCteVH29BYX/1Zts/tg2Y=\\n-----END CERTIFICATE-----\\n"}, "prefixLength": 24, "sitesPassword": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA=="}, "tags": ["managed-by:apply/default"]}
mail-domain	01MB7G2CSDT0E9H2BE0BQMJS00	1	\N	blog/blog.example	1	{"kind": "mail-domain", "name": "blog.example", "spec": {"dkimKey": {"publicKey": "MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAiHmgA/H6pTJ2/Ui/SKkFu2NOryQsAriPFNI49Rrcqh6S4U1RsJ0/obL7oBtbqOG+yutB02OoDwXTjTla/0H0CFn6+zBRdiocUi/QA6H8Ja/N3j2+tj57/2oT3KmLHOLyH4a4gLMvyqxyzktICi+UAxQXdgMG0VnvmPnKJnlA/tZ5AuRCqy/Pcdx4vMkZzd9rOcfH7GEpjth+bZgQ/MO8bH39wyde0K6O+EOuEsoW3E7UsO+IQ17SJpbCyY2w/ewDe/JC03l4uEPr6/q4QWdjSdUHDpH7n7GTVyE+UmiUkcJA5m81yg3xis7G8J/rWjGgmWKyr9U/oDcp7OFTj3thuQIDAQAB", "privateKeyPem": "sealed:BexRKtG+6swSCcBWdlf7CSYBGbcHoHswiPnZeLxXvdE/UqXmUwi8bustiW3xgEIUShmw9fG/S6ilCy2OkW+C/K5grEPGzPmO9HdQReGVFTEUApVUf/YpwFQquxgrIJgqDGmn2nG7HQTyK+RmL8UdUbgLsMbSCxHkaWoVigfw+4ggv+kr74rJ/4/rN8IvsR2QGi/yMTY93RtT0UECAVPBvzRxDtuUS1fhote2x74cAQ4N9V7M199ip/G1LNU4XjtGD5WCs5jAOpjQQ3nbLS9pIwQ7tzeOc94h9bfEo3BPJay51K8xsWAd2++DQaCkYwU609SoDwvoE0hZnUgmzdpkkTPVdgr2dPhwPVHC6S2XlItvBZ/M0kjCwJLfvmfBKTWh+UFexPOpBruYbtoDZJIQf3HU5RXB6PH7lfIvXwTwj8JER5c/sfJbGsuMEBF/NXX8jjx9+11//M4KYlHoC//n83RkSwdCc+Efyr36RKYw2Qtvf9LoNTaTT5VQgFx+VmeBC45Apn3ibE2B79q6Ui20Af2mvx0kn/9ItmK/VEiuTOVRpr/+XB46PF5fOsCmyd0XrPJ8mYP6NH1jEv4GVXzFjIJdTGvsykWXmXzVZnpFebyFc2W82HNwV/SGY0Mc4swuFcuqo5Bi1+OF2rCT7ZLBrX62K/1CoIaMGuXVt4CM2XM3UOw7kc6bMmdu2uDlNJrEaOr5Q9zYIKQ15sghyC8IxAU5F07RKFyhINVfN9pqfDU5XcECvM1NqVaUvR+nhgr1EvLkq8XtuoeiOCxorbIT7ROEj/lpg/AzIOWrri2olfOqxUc2H6oPAFoqauAOgxm732XD0f2eAaCR/g6GEuHA8EXTBaNgElEFI0kZJmL+7D9sLguEqjy4GxbMms1m3pr9il/rGCn3DGSsv6tlA6025FG5EhXtav4qNd6VaEre/qFj8UDwkpUZM1yAMomFDF5nUQb6zRHP3jAO5xtkeAovGeBIemDTibWs0G3tElAWAgJkpxrWjUEL6ScCIzV4/AH7E9S7clyTQtH+iqNhW5SaYAhRGPBqeXR0R1xIsA81RsorME7GJlsdATZJS5IpZkLNmBD/D1hD4t04PU5RUb6ctjdTTvY/zJPVs8lIzZgkapsy7Z0Z/1MAMef8Z+8c7DjNW7pBpynhNO07Wp/1cvH6OMSDk+sqL84PiSn3QdFs0rj9YK5+hmC1gvCtoo1fM8YWNFEINqmIPKX6AaPlI9ijn89OqPb+va13BP/rRMM54cnE4oTbRXBJihSyhRm+5vZVr/tfLxHe81O9X8f2czinNLNq7y0Urp7OML1sEZ8DA1S5CQ7X8SJyI9QGqEQQ+Gy7eKKqyKGQibJbIjT6qSZWcnsFX9paMc/uhPJBG0lUKaZNrO/74/uhOAfNx4mMrsKlVZwwVl0k3BulhCOYdEOZm802h4TA3Gof6A43R39ksgeJ8GCbjhgPDKmJQgNUCaTRN+BoaNjdUKzSCBkPHiCmujtc/rOGNYdqyt8afdrgR/UMGaOeYZifpChpRaIBtMz+lhohs9eBLeqRhyUDAFmyZ01Rw2RhTWDyBljty8TaBa3Rex+o/ucG+iBSVYLRrkIB8UEaaA4SmwWrI2j8Z3eVLEMYZQlBGTgu/4R8Y/UtRAkAfuLemCRYjHsTqonfQJQk6IpAIUstQzY/PtGOQKUIMqd+70OjHdkZFZvo0kxvk48fztsj599qzHwmphJnJ+d4DuMWsCVU5JEq79lQ0UVdjR036ns0tps/XJOxErz0j3yCOkYMHIpIWkked9EPD8lorXLUgwalJEZRklNA5j8Cj+OaXXBU7qhvV3opSwI5pyvAQzWaVcu5UWnW3rWB3P5wW48+O5v34OMMTnSynmgLzM+O8w+YYYCbt1PL+uMtlKtqT0VPlVKIIOjHm8oKBUjDekuWGof/jm5+AkQrgaUmtjTBsg1Dg0DkIZJ04dkq2LILMgI/PmPhwCVnTxogWzXbZ5h7C0/OmwrTgjbR9lURK8MNTkSOeKKxXH0cN6+n9NltZ5e2GVz1UCyACX2cYda+y1sNLecsjyIpzA4XGCG6eFtfPS+6/Jd+0tqEcMgtaBmNJ7iHp0E+MwRUySLbeg5/1yxO5CQeZmEJTRTJoVSNdzPB4bjagEZB+Y2AZVOTesPlB2OH9iOY6UfWG8Kq35QZPAAfZmx9WgJwyQtLY9KLoabTJhcMwyt7oqPgC9PuR7vPxg7qISMS3SSrYiKnpuI3zXocSF1VI9Zn+eeXHuofhkKnV8RxUYXIykiPNF9AWHo3Yb3zuDvsK7M4RVTkvS2PGr809Q=="}, "acceptsMail": true}, "tags": ["managed-by:apply/default"], "site_id": "01MB7G2CQQDRC5SXSPB00XMNCC"}
mailbox	01MB7G2CSG57S8Q4RG3JNHDRPP	1	\N	blog/info@blog.example	1	{"kind": "mailbox", "name": "info@blog.example", "spec": {"password": "sealed:72XHn7xo6u7TmBYOrO4btNhmxop6tf4h35wC3VrP4wAr+noKFaWi/86t02b+9yzPdh+yex8XTvgLtH3OMDnwLuPWhx4Krh+v/LwIicNs10FKPRB8oJFkMz56SBclPkLEvNiNsvrQb13R+N+V", "replyText": "", "replySubject": "", "quotaMegabytes": 100, "recipientsPerHour": 100}, "tags": ["managed-by:apply/default"], "site_id": "01MB7G2CQQDRC5SXSPB00XMNCC"}
mail-forwarder	01MB7G2CSHPFHMFER00F9Y8J6B	1	\N	blog/sales@blog.example	1	{"kind": "mail-forwarder", "name": "sales@blog.example", "spec": {"destinations": ["info@blog.example"]}, "tags": ["managed-by:apply/default"], "site_id": "01MB7G2CQQDRC5SXSPB00XMNCC"}
sms-settings	00000000000000000000000SMS	1	\N	SMS settings	1	{"spec": {"mail": null, "doubt": {"bulk": "await-receipt", "normal": "await-receipt", "urgent": "resend"}, "country": "GB", "keepDays": 3650, "validityMinutes": 10080}}
sms-account	01MB7G2CTCEEVHAYP9G4XFM6R0	1	\N	shop	1	{"name": "shop", "spec": {"class": "normal", "enabled": true, "senders": ["SHOP"], "callback": null, "networks": [], "mostBinds": 4, "passwordHash": "sealed:H8I/bTdnd178og8q8ETty3f2zu13pCDIz+n/t1FsWBsDYPHMxeTVYXbkGUpJlQXseP37+y+ONi9KGUrUgJuBWZIWgziDnmpn/QkF5sE/hkUIHcDhf0NwITDPy0HM33nSUeuuzPqrZYmOlz7ejNs=", "messagesPerDay": 10000, "messagesPerSecond": null}, "tags": ["managed-by:apply/default"]}
sms-link	01MB7G2CTEY3JBKHDXY7447ZWQ	1	\N	provider	1	{"name": "provider", "spec": {"cost": 0, "heldBy": null, "enabled": true, "nodeIds": [], "takeover": "automatic", "transport": {"tls": false, "host": "198.51.100.1", "kind": "smpp", "mode": "transceiver", "port": 2775, "binds": 1, "idForm": "auto", "window": 10, "password": "sealed:XoQT7i5b23CvM9C1ZDHZxPumHNTcwC78OKhmFlcd", "systemId": "us", "sourceNpi": null, "sourceTon": null, "systemType": ""}, "bindsAlone": true, "messagesPerDay": null, "messagesPerSecond": null}, "tags": ["managed-by:apply/default"]}
sms-link	01MB7G2CTF0G5482849FZMTNTG	1	\N	spare	1	{"name": "spare", "spec": {"cost": 0, "heldBy": null, "enabled": true, "nodeIds": [], "takeover": "automatic", "transport": {"url": "https://sms.example/send", "body": "{\\"to\\": \\"{to}\\", \\"text\\": \\"{text}\\"}", "kind": "http", "method": "POST", "secret": null, "window": 10, "headers": [], "receipts": {"failed": ["failed"], "expired": [], "idField": "id", "delivered": ["delivered"], "stateField": "status"}, "idPointer": "/id", "receiptKey": "sealed:Z2NpCaoEfipkZa+OwtsRhv+W/kYkGJmXY8XPYaM+t+E8rIiNA/p0wKNLOtuzuRc9d9DrPoSAjwgrQmen"}, "messagesPerDay": null, "messagesPerSecond": null}, "tags": ["managed-by:apply/default"]}
sms-route	01MB7G2CTGBSXQJ7B8EZNT2RJ7	1	\N	all	1	{"name": "all", "spec": {"links": [{"linkId": "01MB7G2CTEY3JBKHDXY7447ZWQ", "weight": 1}], "order": 10, "choice": "order", "classes": [], "senders": [], "prefixes": [], "accountIds": []}, "tags": ["managed-by:apply/default"], "order": 10}
sms-keyword	01MB7G2CTHR7MABAZ9Q924FY7W	1	\N	stop	1	{"name": "stop", "spec": {"word": "STOP", "order": 10, "action": {"kind": "opt-out", "text": ""}, "numbers": []}, "tags": ["managed-by:apply/default"], "order": 10}
sms-block-list	01MB7G2CTJCKZ0QVQAN8F7ADCW	1	\N	complaints	1	{"name": "complaints", "spec": {"entries": ["447700900666", "4477009007*"]}, "tags": ["managed-by:apply/default"]}
sms-group	01MB7G2CTQ6MVXKNEWGDCD45FJ	1	\N	admins	1	{"name": "admins", "spec": {"members": [{"name": "Anna", "number": "+447700900200"}]}, "tags": ["managed-by:apply/default"]}
sms-monitor	01MB7G2CTRB4YW5G469RC4EPBN	1	\N	router	1	{"name": "router", "spec": {"host": "198.51.100.254", "checks": [{"tls": {"ca": null, "key": null, "verify": false, "serverName": null, "certificate": null}, "fall": 3, "kind": "tcp", "name": "check", "path": "real-server", "port": 22, "rise": 2, "send": null, "expect": null, "inverse": false, "security": "none", "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "sender": "Directorate", "enabled": false, "groupId": "01MB7G2CTQ6MVXKNEWGDCD45FJ"}, "tags": ["managed-by:apply/default"]}
redundancy	000000000000000000000000HA	1	\N	settings	1	{"spec": {"drill": null, "outageToleranceSeconds": 30}}
redundancy-group	01MB7G2CVM70ZV4DRS7E468RTG	1	\N	office	1	{"name": "office", "spec": {"fallback": "manual", "identities": [{"name": "mail", "nodeId": "01MB7FZAA708AY1TM29Y2DNS3N", "roleId": "01MB7G2RP14G8C3JS30XG3JXT9", "priority": 100, "services": [], "addresses": [{"address": "198.51.100.25", "prefixLength": 24}]}], "standbyIds": ["01MB7FZHX7YYZABKD719HWBE9C"], "description": "", "isPreloaded": false, "stableSeconds": 60, "minimumHoldSeconds": 300, "spreadsOverSurvivors": false}, "tags": ["managed-by:apply/default"]}
sms-pair	01MB7G2CVNF93MM669SRH825XQ	1	\N	gateways	1	{"name": "gateways", "spec": {"mode": "standalone", "address": null, "nodeAId": "01MB7FZQY7PKVR7CGXGH89X2DG", "nodeBId": "01JXYZ0000000000000000000S", "stableSeconds": 60}, "tags": ["managed-by:apply/default"]}
\.
COPY public.configuration_revision (number, created_at, title, action, actor, operation_id, state, confirm_by, health_before, reason) FROM stdin;
0	2027-01-01 02:06:00.198+00	Before the first change	manager.start	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}	\N	applied	\N	[]	\N
1	2027-01-01 02:08:19.84+00	Apply 39 changes: Apply cluster.yaml	change-set.apply	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	applied	\N	[]	\N
2	2027-01-01 02:10:13.338+00	Create the site uploaded.example	site.create	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	01MB7G69AA1NWMCJYZ76GVZ4AD	applied	\N	[]	\N
3	2027-01-01 02:11:00.727+00	Add the certificate authority pebble	certificate-authority.create	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	01MB7G7KCBN3P73MGMS84ZXMB7	applied	\N	[]	\N
4	2027-01-01 02:14:27.333+00	Change a certificate authority: pebble	certificate-authority.update	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	01MB7GE9M18T55CY0NNZ2XD326	applied	\N	[]	\N
\.
COPY public.cron_run (job_id, due_at, trigger, state, node_id, started_at, duration_ms, exit_status, output) FROM stdin;
\.
COPY public.database_claim (id, kind, name, site_id, service_id, purged_at) FROM stdin;
01MB7G2NFM6EX8AKATZS8NTPRT	database	blog_wp	01MB7G2CQQDRC5SXSPB00XMNCC	01MB7G2CQH0DQ9QB8HPMEP1BPJ	\N
01MB7G2NH6FA05Y6HMVY0Y6TK8	database-user	blog_wp	01MB7G2CQQDRC5SXSPB00XMNCC	\N	\N
\.
COPY public.database_service (id, revision, created_at, updated_at, tags, name, spec) FROM stdin;
01MB7G2CQH0DQ9QB8HPMEP1BPJ	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	main	{"port": 7406, "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "address": null, "external": null, "founderId": "01MB7G02V6JE7F0GWAXMRHJF35", "prefixLength": null, "standbyNodeId": null, "acceptsDataLoss": false, "memoryMegabytes": 128}
\.
COPY public.director_settings (id, revision, created_at, updated_at, machine_id, settings) FROM stdin;
01KCX4DJ00D0RECT0RSETT0NGS	2	2027-01-01 02:05:27.332+00	2027-01-01 02:08:19.84+00	\N	{"timeouts": {"tcpSeconds": 700}}
\.
COPY public.dns_service (id, revision, created_at, updated_at, tags, name, spec) FROM stdin;
01MB7G2CRHGM9FBPVGE903MRKJ	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	main	{"contact": "hostmaster@hosting.example", "keyName": "transfer", "addresses": ["198.51.100.53"], "keySecret": "sealed:ujO+mpnVaEdvPgRYSVaIQXOWIlWM9AevPrPnVaBz4YKa4J1Ubi08fT11fYFKA90n3YqPAxJfGbX8L716csYJ+fo1NM+npeBV", "nameServers": ["ns1.hosting.example", "ns2.hosting.example"], "secondaries": ["198.51.100.54"]}
\.
COPY public.drain (id, revision, created_at, updated_at, operation_id, title, actor, subject, mode, deadline_seconds, on_deadline, hold_seconds, ignores_capacity, state, batch, is_released, ended_at, deletes) FROM stdin;
\.
COPY public.drain_server (drain_id, real_server_id, virtual_service_id, node_id, name, batch, state, mode, began_at, deadline_at, drained_at, returned_at, was_draining) FROM stdin;
\.
COPY public.event ("position", at, type, severity, subject_type, subject_id, subject_name, message, steps, is_echo) FROM stdin;
1	2027-01-01 02:06:18.122+00	node-joined	info	node	01MB7FYMFRAB23J4R2CY8HXHG3	node-1	node-1 has become a member of the cluster.	[]	f
2	2027-01-01 02:06:19.546+00	node-changed	info	node	01MB7FYMFRAB23J4R2CY8HXHG3	node-1	node-1 has reported which configuration sections its agent supports.	[]	f
3	2027-01-01 02:06:35.073+00	node-joined	info	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 has become a member of the cluster.	[]	f
4	2027-01-01 02:06:36.767+00	node-changed	info	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 has reported which configuration sections its agent supports.	[]	f
5	2027-01-01 02:06:41.626+00	alarm-raised	error	node	01MB7FYMFRAB23J4R2CY8HXHG3	node-1	node-1 is unknown: node-1 has not reported since 02:06:18 UTC.	[]	f
6	2027-01-01 02:06:41.657+00	node-state-changed	error	node	01MB7FYMFRAB23J4R2CY8HXHG3	node-1	node-1 is unknown: node-1 has been silent for 23 s.	[]	t
7	2027-01-01 02:06:42.312+00	node-joined	info	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 has become a member of the cluster.	[]	f
8	2027-01-01 02:06:42.754+00	node-changed	info	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 has reported which configuration sections its agent supports.	[]	f
9	2027-01-01 02:06:48.475+00	node-joined	info	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	sms-1 has become a member of the cluster.	[]	f
10	2027-01-01 02:06:48.627+00	alarm-raised	warning	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	sms-1 is degraded: sms-1 is running without SMS gateway, because its agent (release 0.3.0) is too old. Update the agent.	[]	f
11	2027-01-01 02:06:48.721+00	alarm-raised	error	sms-settings	00000000000000000000000SMS	SMS dispatch	No SMS gateway is accepting messages: sms-1 has not run a gateway yet.	[]	f
12	2027-01-01 02:06:48.999+00	node-changed	info	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	sms-1 has reported which configuration sections its agent supports.	[]	f
13	2027-01-01 02:06:49.684+00	alarm-cleared	info	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	sms-1 was degraded for 1 s.	[]	f
14	2027-01-01 02:06:49.706+00	node-state-changed	info	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	sms-1 is up: Running; configuration 2 is being applied.	[]	t
15	2027-01-01 02:06:58.972+00	alarm-cleared	info	sms-settings	00000000000000000000000SMS	SMS dispatch	Resolved after 10 s: No SMS gateway is accepting messages: sms-1 has not run a gateway yet.	[]	f
16	2027-01-01 02:07:09.572+00	node-joined	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 has become a member of the cluster.	[]	f
17	2027-01-01 02:07:12.477+00	node-changed	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 has reported which configuration sections its agent supports.	[]	f
18	2027-01-01 02:07:30.195+00	node-joined	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 has become a member of the cluster.	[]	f
19	2027-01-01 02:07:31.406+00	node-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 has reported which configuration sections its agent supports.	[]	f
20	2027-01-01 02:07:39.07+00	alarm-raised	warning	sms-settings	00000000000000000000000SMS	SMS dispatch	SMS messages are not accepted on sms-2: sms-2 has not run a gateway yet.	[]	f
21	2027-01-01 02:07:44.895+00	alarm-raised	error	node	01JXYZ0000000000000000000S	sms-2	sms-2 is unknown: sms-2 has not reported yet.	[]	f
22	2027-01-01 02:08:24.386+00	configuration-created	info	address	01MB7G2CK026C3MEEVTV5ZG36X	198.51.100.80	The address 198.51.100.80 was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
23	2027-01-01 02:08:24.386+00	configuration-created	info	address	01MB7G2CKHGMK957E3N7C6PJPM	2001:db8::80	The address 2001:db8::80 was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
24	2027-01-01 02:08:24.386+00	configuration-created	info	address	01MB7G2CKV36FW0EE4E7YYH6TA	198.51.100.81	The address 198.51.100.81 was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
25	2027-01-01 02:08:24.386+00	configuration-created	info	address	01MB7G2CKV36FW0EE4E7YYH6TC	198.51.100.53	The address 198.51.100.53 was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
26	2027-01-01 02:08:24.386+00	configuration-created	info	policy	01MB7G2CKWT5YA6K2VWX8WM58J	web	The policy web was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
27	2027-01-01 02:08:24.386+00	configuration-changed	info	director-settings	01KCX4DJ00D0RECT0RSETT0NGS	all directors	The director settings all directors was changed. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
28	2027-01-01 02:08:24.386+00	configuration-created	info	virtual-service	01MB7G2CNX7SDPDPSM4NR5GNW2	shop	The virtual service shop was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
29	2027-01-01 02:08:24.386+00	configuration-created	info	virtual-service	01MB7G2CPPXP9BRNNSBTJBA316	names	The virtual service names was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
30	2027-01-01 02:08:24.386+00	configuration-created	info	virtual-service	01MB7G2CPQP6HFV0H7A4DPFRM8	marked	The virtual service marked was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
31	2027-01-01 02:08:24.386+00	configuration-created	info	virtual-service	01MB7G2N24D2XM61M0ZX8A3VKR	web-198-51-100-81	The virtual service web-198-51-100-81 was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
32	2027-01-01 02:08:24.386+00	configuration-created	info	virtual-service	01MB7G2NAJZTKGVX8ZHWSA0KFP	sftp-198-51-100-81	The virtual service sftp-198-51-100-81 was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
33	2027-01-01 02:08:24.386+00	configuration-created	info	virtual-service	01MB7G2ND25BJ4N2SBJ9WJH5WA	ftps-198-51-100-81	The virtual service ftps-198-51-100-81 was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
34	2027-01-01 02:08:24.386+00	configuration-created	info	virtual-service	01MB7G2NSAPA5P6YGZCTP43TVC	dns-udp-198-51-100-53	The virtual service dns-udp-198-51-100-53 was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
35	2027-01-01 02:08:24.386+00	configuration-created	info	virtual-service	01MB7G2P85HXMB4R07G8EV6N3M	dns-tcp-198-51-100-53	The virtual service dns-tcp-198-51-100-53 was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
36	2027-01-01 02:08:24.386+00	configuration-created	info	certificate-authority	01MB7G2CPRT0Y6JPP2WG0MH77C	spare	The certificate authority spare was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
37	2027-01-01 02:08:24.386+00	configuration-created	info	service-domain	01MB7G2CPS6BQF60XFRKWNE7CX	panel	The service domain panel was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
38	2027-01-01 02:08:24.386+00	configuration-created	info	store	01MB7G2CPS6BQF60XFRKWNE7CZ	main	The store main was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
39	2027-01-01 02:08:24.386+00	configuration-created	info	database-service	01MB7G2CQH0DQ9QB8HPMEP1BPJ	main	The database service main was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
78	2027-01-01 02:08:42.859+00	alarm-cleared	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 was unknown for 5 s.	[]	f
40	2027-01-01 02:08:24.386+00	configuration-created	info	site	01MB7G2CQQDRC5SXSPB00XMNCC	blog	The site blog was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
41	2027-01-01 02:08:24.386+00	configuration-created	info	site	01MB7G2CQY4468E9NAPRJ3JCMM	closed	The site closed was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
42	2027-01-01 02:08:24.386+00	configuration-created	info	upload-account	01MB7G2CQZTMD0W0CCD8G65NV7	blog/deploy	The upload account blog/deploy was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
43	2027-01-01 02:08:24.386+00	configuration-created	info	database	01MB7G2CR2TAKB16PXJFMZASYA	blog/blog_wp	The database blog/blog_wp was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
44	2027-01-01 02:08:24.386+00	configuration-created	info	database-user	01MB7G2CR3S0R9H1YEWNKZK35D	blog/blog_wp	The database user blog/blog_wp was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
45	2027-01-01 02:08:24.386+00	configuration-created	info	cron-job	01MB7G2CR971FPXMQZHD41SJWF	blog/new-year	The cron job blog/new-year was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
46	2027-01-01 02:08:24.386+00	configuration-created	info	dns-service	01MB7G2CRHGM9FBPVGE903MRKJ	main	The DNS service main was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
47	2027-01-01 02:08:24.386+00	configuration-created	info	dns-zone	01MB7G2CRRAWMZ4ZXG2HWJVDWT	blog/blog.example	The DNS zone blog/blog.example was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
48	2027-01-01 02:08:24.386+00	configuration-created	info	backup-schedule	01MB7G2CRS0CX159BKKTFMN4KR	nightly	The backup schedule nightly was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
49	2027-01-01 02:08:24.386+00	configuration-created	info	mail-relay	01MB7G2CRZ2DA27KNH2M8GZT59	provider	The mail relay provider was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
50	2027-01-01 02:08:24.386+00	configuration-created	info	mail-service	01MB7G2CSDT0E9H2BE0BQMJRZY	main	The mail service main was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
51	2027-01-01 02:08:24.386+00	configuration-created	info	mail-domain	01MB7G2CSDT0E9H2BE0BQMJS00	blog/blog.example	The mail domain blog/blog.example was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
52	2027-01-01 02:08:24.386+00	configuration-created	info	mailbox	01MB7G2CSG57S8Q4RG3JNHDRPP	blog/info@blog.example	The mailbox blog/info@blog.example was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
53	2027-01-01 02:08:24.386+00	configuration-created	info	mail-forwarder	01MB7G2CSHPFHMFER00F9Y8J6B	blog/sales@blog.example	The mail forwarder blog/sales@blog.example was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
54	2027-01-01 02:08:24.386+00	configuration-created	info	sms-settings	00000000000000000000000SMS	SMS settings	The SMS settings SMS settings was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
55	2027-01-01 02:08:24.386+00	configuration-created	info	sms-account	01MB7G2CTCEEVHAYP9G4XFM6R0	shop	The SMS account shop was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
56	2027-01-01 02:08:24.386+00	configuration-created	info	sms-link	01MB7G2CTEY3JBKHDXY7447ZWQ	provider	The SMS link provider was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
57	2027-01-01 02:08:24.386+00	configuration-created	info	sms-link	01MB7G2CTF0G5482849FZMTNTG	spare	The SMS link spare was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
58	2027-01-01 02:08:24.386+00	configuration-created	info	sms-route	01MB7G2CTGBSXQJ7B8EZNT2RJ7	all	The SMS route all was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
59	2027-01-01 02:08:24.386+00	configuration-created	info	sms-keyword	01MB7G2CTHR7MABAZ9Q924FY7W	stop	The SMS keyword stop was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
60	2027-01-01 02:08:24.386+00	configuration-created	info	sms-block-list	01MB7G2CTJCKZ0QVQAN8F7ADCW	complaints	The SMS block list complaints was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
61	2027-01-01 02:08:24.386+00	configuration-created	info	sms-group	01MB7G2CTQ6MVXKNEWGDCD45FJ	admins	The contact group admins was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
62	2027-01-01 02:08:24.386+00	configuration-created	info	sms-monitor	01MB7G2CTRB4YW5G469RC4EPBN	router	The host monitor router was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
63	2027-01-01 02:08:24.386+00	configuration-created	info	redundancy	000000000000000000000000HA	settings	The redundancy settings was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
64	2027-01-01 02:08:24.386+00	configuration-created	info	redundancy-group	01MB7G2CVM70ZV4DRS7E468RTG	office	The redundancy group office was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
65	2027-01-01 02:08:24.386+00	configuration-created	info	sms-pair	01MB7G2CVNF93MM669SRH825XQ	gateways	The SMS pair gateways was created. Revision 1 by automation: Apply 39 changes: Apply cluster.yaml.	[]	f
66	2027-01-01 02:08:33.693+00	apply-failed	warning	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	IPVS settings: marked is masqueraded and shop is not. Masquerading sets net.ipv4.vs.conntrack to 1, so a firewall rule such as "ct state invalid drop" on this director would break the connections of shop. Use one forwarding method per director, or set conntrack to 0 on this director if its firewall does not apply such a rule to masqueraded replies.	[]	f
68	2027-01-01 02:08:38.327+00	alarm-raised	error	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is unknown: director-1 has not reported since 02:08:27 UTC.	[]	f
69	2027-01-01 02:08:38.655+00	node-state-changed	error	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is unknown: director-1 has been silent for 10 s.	[]	t
70	2027-01-01 02:08:38.91+00	health-changed	warning	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	sftp-198-51-100-81 198.51.100.31 port 2222: unknown → down: 1 of 2 checks is failing, and all must pass (check: connection refused: 198.51.100.31 port 2222 (1 in a row))	[]	f
71	2027-01-01 02:08:39.103+00	pool-changed	error	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	shop: serving → panic: Every enabled server keeps its weight: 0 of 2 servers are healthy, below the panic threshold of 1 %, and no sorry server is available	[]	f
72	2027-01-01 02:08:39.376+00	health-changed	warning	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	shop 198.51.100.21 port 80: unknown → down: connection refused: 198.51.100.80 port 80 (1 in a row)	[]	f
73	2027-01-01 02:08:39.631+00	health-changed	warning	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	shop 198.51.100.22 port 80: unknown → down: connection refused: 198.51.100.80 port 80 (1 in a row)	[]	f
74	2027-01-01 02:08:39.889+00	health-changed	warning	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	web-198-51-100-81 198.51.100.31 port 0: unknown → down: connection refused: 198.51.100.31 port 80 (1 in a row)	[]	f
67	2027-01-01 02:08:35.464+00	role-switched	info	writer-role	01MB7G2RP14G8C3JS30XG3JXT9	mail	mail-1 took mail at its start (epoch 5).	[]	f
75	2027-01-01 02:08:40.119+00	health-changed	warning	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	ftps-198-51-100-81 198.51.100.31 port 0: unknown → down: 1 of 2 checks is failing, and all must pass (health-page: connection refused: 198.51.100.31 port 80 (1 in a row))	[]	f
76	2027-01-01 02:08:40.432+00	health-changed	warning	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	dns-udp-198-51-100-53 198.51.100.31 port 53: unknown → down: connection refused: 198.51.100.31 port 53 (1 in a row)	[]	f
77	2027-01-01 02:08:40.632+00	health-changed	warning	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	dns-tcp-198-51-100-53 198.51.100.31 port 53: unknown → down: connection refused: 198.51.100.31 port 53 (1 in a row)	[]	f
79	2027-01-01 02:08:43.265+00	node-state-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is up: The node is reporting and has applied its configuration.	[]	t
80	2027-01-01 02:08:44.758+00	alarm-raised	error	mail-service	01MB7G2CSDT0E9H2BE0BQMJRZY	main	The mail service main is not available. No node serves mail. web-1: rspamd is starting.	[]	f
81	2027-01-01 02:08:45.023+00	alarm-raised	error	database-service	01MB7G2CQH0DQ9QB8HPMEP1BPJ	main	No node serves the database service main. web-1: It is starting.	[]	f
82	2027-01-01 02:08:56.048+00	alarm-raised	error	writer-role	01MB7G2CSDT0E9H2BE0BQMJRZY	mail-main	Nobody holds mail-main: A new role starts on its regular node, and that node is not ready.	[]	f
83	2027-01-01 02:08:56.711+00	alarm-raised	error	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 is unknown: spare-1 has not reported since 02:08:45 UTC.	[]	f
84	2027-01-01 02:08:57.82+00	node-state-changed	error	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 is unknown: spare-1 has been silent for 10 s.	[]	t
85	2027-01-01 02:09:02.846+00	alarm-cleared	info	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 was unknown for 7 s.	[]	f
86	2027-01-01 02:09:04.149+00	node-state-changed	info	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 is up: The node is reporting and has applied its configuration.	[]	t
87	2027-01-01 02:09:06.126+00	alarm-raised	error	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	sms-1 is unknown: sms-1 has not reported since 02:08:49 UTC.	[]	f
88	2027-01-01 02:09:06.698+00	node-state-changed	error	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	sms-1 is unknown: sms-1 has been silent for 11 s.	[]	t
89	2027-01-01 02:09:10.735+00	alarm-raised	error	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is unknown: web-1 has not reported since 02:08:48 UTC.	[]	f
90	2027-01-01 02:09:11.679+00	node-state-changed	error	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is unknown: web-1 has been silent for 12 s.	[]	t
91	2027-01-01 02:09:14.763+00	alarm-raised	error	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is unknown: director-1 has not reported since 02:08:48 UTC.	[]	f
92	2027-01-01 02:09:15.939+00	node-state-changed	error	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is unknown: director-1 has been silent for 12 s.	[]	t
93	2027-01-01 02:09:19.102+00	alarm-cleared	info	database-service	01MB7G2CQH0DQ9QB8HPMEP1BPJ	main	Resolved after 33 s: No node serves the database service main. web-1 has been silent for 12 s.	[]	f
94	2027-01-01 02:09:22.358+00	service-changed	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	service sftp: stopped → running: pid 729	[]	f
95	2027-01-01 02:09:24.336+00	alarm-raised	error	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 is unknown: mail-1 has not reported since 02:09:10 UTC.	[]	f
96	2027-01-01 02:09:25.992+00	node-state-changed	error	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 is unknown: mail-1 has been silent for 11 s.	[]	t
97	2027-01-01 02:09:28.939+00	alarm-cleared	info	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	sms-1 was unknown for 23 s.	[]	f
98	2027-01-01 02:09:30.643+00	node-state-changed	info	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	sms-1 is up: The node is reporting and has applied its configuration.	[]	t
99	2027-01-01 02:09:34.328+00	alarm-cleared	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 was unknown for 24 s.	[]	f
100	2027-01-01 02:09:35.432+00	node-state-changed	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is up: Running; configuration 3 is being applied.	[]	t
101	2027-01-01 02:09:38.466+00	alarm-cleared	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 was unknown for 25 s.	[]	f
102	2027-01-01 02:09:39.136+00	node-state-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is up: The node is reporting and has applied its configuration.	[]	t
103	2027-01-01 02:09:40.18+00	alarm-raised	error	sms-settings	00000000000000000000000SMS	SMS dispatch	No SMS gateway is accepting messages: The gateway has not responded for 15 s.	[]	f
104	2027-01-01 02:09:44.232+00	service-changed	warning	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	backups: Backups are encrypted with the password in /etc/directorate/backup-password. Keep a copy of it on another host.	[]	f
105	2027-01-01 02:09:45.056+00	service-changed	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	service ftps: stopped → running: pid 769	[]	f
106	2027-01-01 02:09:46.471+00	alarm-cleared	info	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 was unknown for 22 s.	[]	f
107	2027-01-01 02:09:47.269+00	node-state-changed	info	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 is up: The node is reporting and has applied its configuration.	[]	t
108	2027-01-01 02:09:49.226+00	alarm-raised	warning	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is degraded: Configuration 3 has not been applied yet; the node still has 1.	[]	f
109	2027-01-01 02:09:50.059+00	node-state-changed	warning	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is degraded: Configuration 3 has not been applied yet; the node still has 1.	[]	t
110	2027-01-01 02:09:51.084+00	alarm-cleared	info	writer-role	01MB7G2CSDT0E9H2BE0BQMJRZY	mail-main	Resolved after 55 s: Nobody holds mail-main: A new role starts on its regular node, and that node is not ready.	[]	f
111	2027-01-01 02:09:51.502+00	alarm-raised	error	virtual-service	01MB7G2CNX7SDPDPSM4NR5GNW2	shop	shop is down: No real server answers. 198.51.100.21 port 80: connection refused: 198.51.100.80 port 80. Traffic is still sent to failing servers, in case the checks are wrong.	[]	f
112	2027-01-01 02:09:52.448+00	service-state-changed	error	virtual-service	01MB7G2CNX7SDPDPSM4NR5GNW2	shop	shop is down: No real server answers. 198.51.100.21 port 80: connection refused: 198.51.100.80 port 80 (33 in a row). Traffic is still sent to failing servers, in case the checks are wrong.	[]	t
113	2027-01-01 02:09:55.474+00	service-state-changed	info	virtual-service	01MB7G2CPPXP9BRNNSBTJBA316	names	names is up: 1 real server, not checked.	[]	t
114	2027-01-01 02:09:58.079+00	service-changed	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	service mail-guard: stopped → running: pid 890	[]	f
115	2027-01-01 02:09:59.773+00	service-changed	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	service dovecot: stopped → running: pid 900	[]	f
116	2027-01-01 02:10:01.315+00	service-changed	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	service postfix: stopped → running: pid 906	[]	f
117	2027-01-01 02:10:03.09+00	service-state-changed	info	virtual-service	01MB7G2CPQP6HFV0H7A4DPFRM8	marked	marked is up: 1 real server, not checked.	[]	t
118	2027-01-01 02:10:06.674+00	alarm-cleared	info	mail-service	01MB7G2CSDT0E9H2BE0BQMJRZY	main	Resolved after 1 min 20 s: The mail service main is not available. No node serves mail. web-1: Postfix is starting.	[]	f
119	2027-01-01 02:10:07.95+00	alarm-raised	error	virtual-service	01MB7G2N24D2XM61M0ZX8A3VKR	web-198-51-100-81	web-198-51-100-81 is down: No real server answers. Waiting for web-1 to set up its network.	[]	f
120	2027-01-01 02:10:08.918+00	service-state-changed	error	virtual-service	01MB7G2N24D2XM61M0ZX8A3VKR	web-198-51-100-81	web-198-51-100-81 is down: No real server answers. Waiting for web-1 to set up its network.	[]	t
121	2027-01-01 02:10:09.631+00	role-switched	info	writer-role	01MB7G2CSDT0E9H2BE0BQMJRZY	mail-main	web-1 took mail-main at its start (epoch 8).	[]	f
122	2027-01-01 02:10:09.772+00	alarm-raised	error	virtual-service	01MB7G2NAJZTKGVX8ZHWSA0KFP	sftp-198-51-100-81	sftp-198-51-100-81 is down: No real server answers. Waiting for web-1 to set up its network.	[]	f
123	2027-01-01 02:10:09.781+00	service-state-changed	error	virtual-service	01MB7G2NAJZTKGVX8ZHWSA0KFP	sftp-198-51-100-81	sftp-198-51-100-81 is down: No real server answers. Waiting for web-1 to set up its network.	[]	t
124	2027-01-01 02:10:10.992+00	alarm-raised	error	virtual-service	01MB7G2ND25BJ4N2SBJ9WJH5WA	ftps-198-51-100-81	ftps-198-51-100-81 is down: No real server answers. Waiting for web-1 to set up its network.	[]	f
125	2027-01-01 02:10:11.051+00	service-state-changed	error	virtual-service	01MB7G2ND25BJ4N2SBJ9WJH5WA	ftps-198-51-100-81	ftps-198-51-100-81 is down: No real server answers. Waiting for web-1 to set up its network.	[]	t
126	2027-01-01 02:10:11.29+00	alarm-raised	error	virtual-service	01MB7G2NSAPA5P6YGZCTP43TVC	dns-udp-198-51-100-53	dns-udp-198-51-100-53 is down: No real server answers. Waiting for web-1 to set up its network.	[]	f
127	2027-01-01 02:10:11.318+00	service-state-changed	error	virtual-service	01MB7G2NSAPA5P6YGZCTP43TVC	dns-udp-198-51-100-53	dns-udp-198-51-100-53 is down: No real server answers. Waiting for web-1 to set up its network.	[]	t
128	2027-01-01 02:10:11.347+00	alarm-raised	error	virtual-service	01MB7G2P85HXMB4R07G8EV6N3M	dns-tcp-198-51-100-53	dns-tcp-198-51-100-53 is down: No real server answers. Waiting for web-1 to set up its network.	[]	f
129	2027-01-01 02:10:11.352+00	service-state-changed	error	virtual-service	01MB7G2P85HXMB4R07G8EV6N3M	dns-tcp-198-51-100-53	dns-tcp-198-51-100-53 is down: No real server answers. Waiting for web-1 to set up its network.	[]	t
130	2027-01-01 02:10:21.583+00	alarm-raised	error	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is unknown: web-1 has not reported since 02:10:09 UTC.	[]	f
131	2027-01-01 02:10:22.17+00	node-state-changed	error	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is unknown: web-1 has been silent for 10 s.	[]	t
151	2027-01-01 02:11:10.847+00	service-changed	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	service nginx: stopped → running: pid 1161	[]	f
161	2027-01-01 02:11:36.76+00	health-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	web-198-51-100-81 198.51.100.31 port 0: down → up: 198.51.100.31 port 80 answered 200 to GET /.well-known/directorate/health	[]	f
162	2027-01-01 02:11:38.504+00	health-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	sftp-198-51-100-81 198.51.100.31 port 2222: down → up: all 2 checks are passing	[]	f
163	2027-01-01 02:11:39.632+00	health-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	ftps-198-51-100-81 198.51.100.31 port 0: down → up: all 2 checks are passing	[]	f
132	2027-01-01 02:10:23.996+00	node-state-changed	warning	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is degraded: Configuration 3 has not been applied yet; the node still has 1.	[]	f
133	2027-01-01 02:10:28.975+00	alarm-raised	error	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 is unknown: spare-1 has not reported since 02:10:18 UTC.	[]	f
134	2027-01-01 02:10:29.806+00	node-state-changed	error	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 is unknown: spare-1 has been silent for 10 s.	[]	t
149	2027-01-01 02:11:08.356+00	alarm-cleared	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 was unknown for 21 s.	[]	f
150	2027-01-01 02:11:09.459+00	node-state-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is up: The node is reporting and has applied its configuration.	[]	t
152	2027-01-01 02:11:11.521+00	service-state-changed	error	virtual-service	01MB7G2CNX7SDPDPSM4NR5GNW2	shop	shop is down: No real server answers. 198.51.100.21 port 80: connection refused: 198.51.100.80 port 80 (75 in a row). Traffic is still sent to failing servers, in case the checks are wrong.	[]	f
154	2027-01-01 02:11:14.175+00	service-state-changed	info	virtual-service	01MB7G2CPPXP9BRNNSBTJBA316	names	names is up: 1 real server, not checked.	[]	t
155	2027-01-01 02:11:16.288+00	service-state-changed	info	virtual-service	01MB7G2CPQP6HFV0H7A4DPFRM8	marked	marked is up: 1 real server, not checked.	[]	t
156	2027-01-01 02:11:18.273+00	service-state-changed	error	virtual-service	01MB7G2N24D2XM61M0ZX8A3VKR	web-198-51-100-81	web-198-51-100-81 is down: No real server answers. Waiting for web-1 to set up its network.	[]	f
157	2027-01-01 02:11:20.638+00	service-state-changed	error	virtual-service	01MB7G2NAJZTKGVX8ZHWSA0KFP	sftp-198-51-100-81	sftp-198-51-100-81 is down: No real server answers. Waiting for web-1 to set up its network.	[]	f
158	2027-01-01 02:11:22.433+00	service-state-changed	error	virtual-service	01MB7G2ND25BJ4N2SBJ9WJH5WA	ftps-198-51-100-81	ftps-198-51-100-81 is down: No real server answers. Waiting for web-1 to set up its network.	[]	f
159	2027-01-01 02:11:25.072+00	service-state-changed	error	virtual-service	01MB7G2NSAPA5P6YGZCTP43TVC	dns-udp-198-51-100-53	dns-udp-198-51-100-53 is down: No real server answers. Waiting for web-1 to set up its network.	[]	f
160	2027-01-01 02:11:31.331+00	service-state-changed	error	virtual-service	01MB7G2P85HXMB4R07G8EV6N3M	dns-tcp-198-51-100-53	dns-tcp-198-51-100-53 is down: No real server answers. Waiting for web-1 to set up its network.	[]	f
135	2027-01-01 02:10:32.752+00	alarm-cleared	info	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 was unknown for 4 s.	[]	f
136	2027-01-01 02:10:33.568+00	node-state-changed	info	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 is up: The node is reporting and has applied its configuration.	[]	t
137	2027-01-01 02:10:23.371+00	configuration-created	info	site	01MB7G663S40S9GGQWF6H5GQ0G	uploaded	The site uploaded was created. Revision 2 by automation: Create the site uploaded.example.	[]	f
138	2027-01-01 02:10:48.102+00	alarm-raised	error	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is unknown: director-1 has not reported since 02:10:34 UTC.	[]	f
139	2027-01-01 02:10:49.461+00	node-state-changed	error	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is unknown: director-1 has been silent for 11 s.	[]	t
140	2027-01-01 02:10:52.313+00	service-state-changed	error	virtual-service	01MB7G2CNX7SDPDPSM4NR5GNW2	shop	shop is unknown: director-1 has been silent for 10 s.	[]	t
141	2027-01-01 02:10:54.833+00	service-state-changed	error	virtual-service	01MB7G2CPPXP9BRNNSBTJBA316	names	names is unknown: director-1 has been silent for 10 s.	[]	t
142	2027-01-01 02:10:57.415+00	service-state-changed	error	virtual-service	01MB7G2CPQP6HFV0H7A4DPFRM8	marked	marked is unknown: director-1 has been silent for 10 s.	[]	t
143	2027-01-01 02:10:59.266+00	service-state-changed	error	virtual-service	01MB7G2N24D2XM61M0ZX8A3VKR	web-198-51-100-81	web-198-51-100-81 is unknown: director-1 has been silent for 10 s.	[]	t
144	2027-01-01 02:11:00.418+00	service-state-changed	error	virtual-service	01MB7G2NAJZTKGVX8ZHWSA0KFP	sftp-198-51-100-81	sftp-198-51-100-81 is unknown: director-1 has been silent for 10 s.	[]	t
146	2027-01-01 02:11:02.264+00	service-state-changed	error	virtual-service	01MB7G2ND25BJ4N2SBJ9WJH5WA	ftps-198-51-100-81	ftps-198-51-100-81 is unknown: director-1 has been silent for 10 s.	[]	t
147	2027-01-01 02:11:04.291+00	service-state-changed	error	virtual-service	01MB7G2NSAPA5P6YGZCTP43TVC	dns-udp-198-51-100-53	dns-udp-198-51-100-53 is unknown: director-1 has been silent for 10 s.	[]	t
148	2027-01-01 02:11:05.224+00	service-state-changed	error	virtual-service	01MB7G2P85HXMB4R07G8EV6N3M	dns-tcp-198-51-100-53	dns-tcp-198-51-100-53 is unknown: director-1 has been silent for 10 s.	[]	t
145	2027-01-01 02:11:00.949+00	service-changed	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	service php-launcher: stopped → running: pid 1112	[]	f
153	2027-01-01 02:11:13.448+00	alarm-raised	warning	redundancy	000000000000000000000000HA	Redundancy	If one more voter fails, no role can fail over, and a role stops unless all of its candidates reach its holder. mail-1 has not reported since 02:10:59 UTC. spare-1 has not reported since 02:10:59 UTC.	[]	f
164	2027-01-01 02:11:51.445+00	alarm-raised	error	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 is unknown: mail-1 has not reported since 02:11:35 UTC.	[]	f
165	2027-01-01 02:11:52.974+00	node-state-changed	error	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 is unknown: mail-1 has been silent for 13 s.	[]	t
166	2027-01-01 02:11:54.039+00	alarm-raised	error	mail-service	01MB7G2CSDT0E9H2BE0BQMJRZY	main	The mail service main is not available. web-1 has been silent for 16 s.	[]	f
167	2027-01-01 02:11:55.202+00	alarm-raised	error	database-service	01MB7G2CQH0DQ9QB8HPMEP1BPJ	main	No node serves the database service main. web-1 has been silent for 16 s.	[]	f
168	2027-01-01 02:11:56.168+00	alarm-raised	error	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 is unknown: spare-1 has not reported since 02:11:34 UTC.	[]	f
169	2027-01-01 02:11:58.092+00	node-state-changed	error	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 is unknown: spare-1 has been silent for 13 s.	[]	t
170	2027-01-01 02:12:00.093+00	alarm-raised	error	writer-role	01MB7G2RP14G8C3JS30XG3JXT9	mail	No candidate reports the state of mail.	[]	f
171	2027-01-01 02:11:06.977+00	configuration-created	info	certificate-authority	01MB7G7HFPXTQ96BDTRYNMPHGM	pebble	The certificate authority pebble was created. Revision 3 by automation: Add the certificate authority pebble.	[]	f
172	2027-01-01 02:12:04.328+00	alarm-raised	error	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is unknown: web-1 has not reported since 02:11:34 UTC.	[]	f
173	2027-01-01 02:12:05.65+00	node-state-changed	error	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is unknown: web-1 has been silent for 13 s.	[]	t
174	2027-01-01 02:12:08.024+00	alarm-cleared	info	mail-service	01MB7G2CSDT0E9H2BE0BQMJRZY	main	Resolved after 14 s: The mail service main is not available. web-1 has been silent for 16 s.	[]	f
175	2027-01-01 02:12:10.28+00	alarm-cleared	info	database-service	01MB7G2CQH0DQ9QB8HPMEP1BPJ	main	Resolved after 15 s: No node serves the database service main. web-1 has been silent for 16 s.	[]	f
176	2027-01-01 02:12:21.575+00	alarm-cleared	info	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 was unknown for 32 s.	[]	f
177	2027-01-01 02:12:22.223+00	node-state-changed	info	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 is up: The node is reporting and has applied its configuration.	[]	t
178	2027-01-01 02:12:24.798+00	alarm-cleared	info	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 was unknown for 30 s.	[]	f
179	2027-01-01 02:12:26.691+00	node-state-changed	info	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	spare-1 is up: The node is reporting and has applied its configuration.	[]	t
180	2027-01-01 02:12:30.389+00	node-state-changed	warning	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is degraded: Configuration 5 has not been applied yet; the node still has 1.	[]	f
181	2027-01-01 02:12:31.979+00	alarm-cleared	info	redundancy	000000000000000000000000HA	Redundancy	Resolved after 1 min 20 s: If one more voter fails, no role can fail over, and a role stops unless all of its candidates reach its holder. mail-1 has not reported since 02:11:35 UTC. spare-1 has not reported since 02:11:34 UTC.	[]	f
182	2027-01-01 02:12:35.572+00	alarm-cleared	info	writer-role	01MB7G2RP14G8C3JS30XG3JXT9	mail	Resolved after 40 s: No candidate reports the state of mail.	[]	f
183	2027-01-01 02:12:39.143+00	alarm-raised	error	sms-settings	00000000000000000000000SMS	SMS dispatch	No SMS gateway is accepting messages: The gateway has not responded for 7 s.	[]	f
184	2027-01-01 02:12:48.542+00	alarm-raised	error	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 is unknown: mail-1 has not reported since 02:12:36 UTC.	[]	f
185	2027-01-01 02:12:49.585+00	node-state-changed	error	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 is unknown: mail-1 has been silent for 10 s.	[]	t
186	2027-01-01 02:12:52.242+00	alarm-raised	error	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is unknown: web-1 has not reported since 02:12:35 UTC.	[]	f
187	2027-01-01 02:12:53.188+00	node-state-changed	error	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is unknown: web-1 has been silent for 12 s.	[]	t
188	2027-01-01 02:12:56.583+00	alarm-raised	error	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is unknown: director-1 has not reported since 02:12:36 UTC.	[]	f
189	2027-01-01 02:12:57.803+00	node-state-changed	error	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is unknown: director-1 has been silent for 10 s.	[]	t
190	2027-01-01 02:13:14.767+00	alarm-cleared	info	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 was unknown for 27 s.	[]	f
191	2027-01-01 02:13:17.131+00	node-state-changed	info	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	mail-1 is up: The node is reporting and has applied its configuration.	[]	t
192	2027-01-01 02:13:20.954+00	node-state-changed	warning	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is degraded: Configuration 5 has not been applied yet; the node still has 2.	[]	f
193	2027-01-01 02:13:26.429+00	alarm-cleared	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 was unknown for 32 s.	[]	f
194	2027-01-01 02:13:28.276+00	node-state-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	director-1 is up: The node is reporting and has applied its configuration.	[]	t
195	2027-01-01 02:13:33.495+00	health-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	dns-udp-198-51-100-53 198.51.100.31 port 53: down → up: 198.51.100.31 port 53 answered NOERROR to health.directorate.invalid TXT with serving	[]	f
196	2027-01-01 02:13:34.847+00	health-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	dns-tcp-198-51-100-53 198.51.100.31 port 53: down → up: 198.51.100.31 port 53 answered NOERROR to health.directorate.invalid TXT with serving	[]	f
197	2027-01-01 02:13:45.489+00	alarm-cleared	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 was not up for 3 min 57 s.	[]	f
198	2027-01-01 02:13:47.123+00	node-state-changed	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	web-1 is up: The node is reporting and has applied its configuration.	[]	t
199	2027-01-01 02:14:15.005+00	alarm-cleared	info	virtual-service	01MB7G2N24D2XM61M0ZX8A3VKR	web-198-51-100-81	web-198-51-100-81 was not up for 4 min 8 s.	[]	f
200	2027-01-01 02:14:15.866+00	service-state-changed	info	virtual-service	01MB7G2N24D2XM61M0ZX8A3VKR	web-198-51-100-81	web-198-51-100-81 is up: Its real server answers.	[]	t
201	2027-01-01 02:14:17.277+00	alarm-cleared	info	virtual-service	01MB7G2NAJZTKGVX8ZHWSA0KFP	sftp-198-51-100-81	sftp-198-51-100-81 was not up for 4 min 8 s.	[]	f
202	2027-01-01 02:14:17.364+00	service-state-changed	info	virtual-service	01MB7G2NAJZTKGVX8ZHWSA0KFP	sftp-198-51-100-81	sftp-198-51-100-81 is up: Its real server answers.	[]	t
203	2027-01-01 02:14:17.769+00	alarm-cleared	info	virtual-service	01MB7G2ND25BJ4N2SBJ9WJH5WA	ftps-198-51-100-81	ftps-198-51-100-81 was not up for 4 min 7 s.	[]	f
204	2027-01-01 02:14:17.858+00	service-state-changed	info	virtual-service	01MB7G2ND25BJ4N2SBJ9WJH5WA	ftps-198-51-100-81	ftps-198-51-100-81 is up: Its real server answers.	[]	t
205	2027-01-01 02:14:18.211+00	alarm-cleared	info	virtual-service	01MB7G2NSAPA5P6YGZCTP43TVC	dns-udp-198-51-100-53	dns-udp-198-51-100-53 was not up for 4 min 7 s.	[]	f
206	2027-01-01 02:14:18.432+00	service-state-changed	info	virtual-service	01MB7G2NSAPA5P6YGZCTP43TVC	dns-udp-198-51-100-53	dns-udp-198-51-100-53 is up: Its real server answers.	[]	t
207	2027-01-01 02:14:18.461+00	alarm-cleared	info	virtual-service	01MB7G2P85HXMB4R07G8EV6N3M	dns-tcp-198-51-100-53	dns-tcp-198-51-100-53 was not up for 4 min 7 s.	[]	f
208	2027-01-01 02:14:18.467+00	service-state-changed	info	virtual-service	01MB7G2P85HXMB4R07G8EV6N3M	dns-tcp-198-51-100-53	dns-tcp-198-51-100-53 is up: Its real server answers.	[]	t
214	2027-01-01 02:14:44.431+00	service-state-changed	error	virtual-service	01MB7G2CNX7SDPDPSM4NR5GNW2	shop	shop is unknown: director-1 has been silent for 10 s.	[]	t
215	2027-01-01 02:14:44.673+00	service-state-changed	error	virtual-service	01MB7G2CPPXP9BRNNSBTJBA316	names	names is unknown: director-1 has been silent for 10 s.	[]	t
216	2027-01-01 02:14:44.857+00	service-state-changed	error	virtual-service	01MB7G2CPQP6HFV0H7A4DPFRM8	marked	marked is unknown: director-1 has been silent for 10 s.	[]	t
217	2027-01-01 02:14:45.064+00	service-state-changed	error	virtual-service	01MB7G2N24D2XM61M0ZX8A3VKR	web-198-51-100-81	web-198-51-100-81 is unknown: director-1 has been silent for 10 s.	[]	t
218	2027-01-01 02:14:45.115+00	service-state-changed	error	virtual-service	01MB7G2NAJZTKGVX8ZHWSA0KFP	sftp-198-51-100-81	sftp-198-51-100-81 is unknown: director-1 has been silent for 10 s.	[]	t
219	2027-01-01 02:14:45.248+00	service-state-changed	error	virtual-service	01MB7G2ND25BJ4N2SBJ9WJH5WA	ftps-198-51-100-81	ftps-198-51-100-81 is unknown: director-1 has been silent for 10 s.	[]	t
220	2027-01-01 02:14:45.5+00	service-state-changed	error	virtual-service	01MB7G2NSAPA5P6YGZCTP43TVC	dns-udp-198-51-100-53	dns-udp-198-51-100-53 is unknown: director-1 has been silent for 10 s.	[]	t
221	2027-01-01 02:14:45.581+00	service-state-changed	error	virtual-service	01MB7G2P85HXMB4R07G8EV6N3M	dns-tcp-198-51-100-53	dns-tcp-198-51-100-53 is unknown: director-1 has been silent for 10 s.	[]	t
222	2027-01-01 02:14:46.207+00	service-state-changed	error	virtual-service	01MB7G2CNX7SDPDPSM4NR5GNW2	shop	shop is down: No real server answers. 198.51.100.21 port 80: connection refused: 198.51.100.80 port 80 (184 in a row). Traffic is still sent to failing servers, in case the checks are wrong.	[]	f
223	2027-01-01 02:14:46.463+00	service-state-changed	info	virtual-service	01MB7G2CPPXP9BRNNSBTJBA316	names	names is up: 1 real server, not checked.	[]	t
224	2027-01-01 02:14:46.824+00	service-state-changed	info	virtual-service	01MB7G2CPQP6HFV0H7A4DPFRM8	marked	marked is up: 1 real server, not checked.	[]	t
225	2027-01-01 02:14:47.158+00	service-state-changed	info	virtual-service	01MB7G2N24D2XM61M0ZX8A3VKR	web-198-51-100-81	web-198-51-100-81 is up: Its real server answers.	[]	t
226	2027-01-01 02:14:47.388+00	service-state-changed	info	virtual-service	01MB7G2NAJZTKGVX8ZHWSA0KFP	sftp-198-51-100-81	sftp-198-51-100-81 is up: Its real server answers.	[]	t
227	2027-01-01 02:14:47.498+00	service-state-changed	info	virtual-service	01MB7G2ND25BJ4N2SBJ9WJH5WA	ftps-198-51-100-81	ftps-198-51-100-81 is up: Its real server answers.	[]	t
228	2027-01-01 02:14:47.726+00	service-state-changed	info	virtual-service	01MB7G2NSAPA5P6YGZCTP43TVC	dns-udp-198-51-100-53	dns-udp-198-51-100-53 is up: Its real server answers.	[]	t
229	2027-01-01 02:14:47.859+00	service-state-changed	info	virtual-service	01MB7G2P85HXMB4R07G8EV6N3M	dns-tcp-198-51-100-53	dns-tcp-198-51-100-53 is up: Its real server answers.	[]	t
230	2027-01-01 02:14:45.661+00	configuration-changed	info	certificate-authority	01MB7G7HFPXTQ96BDTRYNMPHGM	pebble	The certificate authority pebble was changed. Revision 4 by automation: Change a certificate authority: pebble.	[]	f
209	2027-01-01 02:14:19.355+00	pool-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	web-198-51-100-81: empty → serving: The pool is serving: 1 of 1 server is healthy	[]	f
210	2027-01-01 02:14:19.807+00	pool-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	sftp-198-51-100-81: empty → serving: The pool is serving: 1 of 1 server is healthy	[]	f
211	2027-01-01 02:14:19.882+00	pool-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	ftps-198-51-100-81: empty → serving: The pool is serving: 1 of 1 server is healthy	[]	f
212	2027-01-01 02:14:20+00	pool-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	dns-udp-198-51-100-53: empty → serving: The pool is serving: 1 of 1 server is healthy	[]	f
213	2027-01-01 02:14:20.902+00	pool-changed	info	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	dns-tcp-198-51-100-53: empty → serving: The pool is serving: 1 of 1 server is healthy	[]	f
231	2027-01-01 02:17:00.07+00	service-changed	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	service postfix: running → stopped: stopped	[]	f
232	2027-01-01 02:17:00.184+00	service-changed	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	service dovecot: running → stopped: stopped	[]	f
233	2027-01-01 02:17:00.297+00	service-changed	info	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	service mail-guard: running → stopped: stopped	[]	f
\.
COPY public.failover_count (role_id, cause, count) FROM stdin;
01MB7G2RP14G8C3JS30XG3JXT9	start	1
01MB7G2CSDT0E9H2BE0BQMJRZY	start	1
\.
COPY public.given_fsid (fsid, store_id) FROM stdin;
31543700	01MB7G2CPS6BQF60XFRKWNE7CZ
\.
COPY public.ha_run (is_only, run) FROM stdin;
\.
COPY public.idempotency_record (actor_id, key, fingerprint, state, boot_id, operation_id, status, headers, body, created_at) FROM stdin;
01MB7FXQJECC3JM3523G1C2FDF	de20842b-85f2-4364-9a10-6acb35ca8791	a174f1255bf7824f698b6619bcde1cfa385459886c051aa5099cd7f9664802ba	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	01MB7FZTDX9WEPZBZMN6VDKYZY	202	{"location": "/api/v1/operations/01MB7FZTDX9WEPZBZMN6VDKYZY"}	{"plan": null, "impact": null, "object": {"id": "01MB7FZQY7PKVR7CGXGH89X2DG", "name": "sms-1", "spec": {"roles": ["sms", "witness"], "addresses": [], "maintenance": false}, "tags": [], "status": {"at": null, "fresh": false, "holds": [], "since": "2027-01-01T02:06:47.760Z", "state": "unknown", "reason": "sms-1 is not a member yet.", "failures": [], "hostname": "vm", "joinedAt": null, "services": [], "resources": null, "startedAt": null, "membership": "joining", "schedulers": [], "connections": 0, "agentVersion": null, "kernelRelease": null, "desiredRevision": 0, "foreignServices": [], "missingPackages": [], "observedRevision": 0, "certificateExpiresAt": null}, "revision": 1, "createdAt": "2027-01-01T02:06:47.703Z", "updatedAt": "2027-01-01T02:06:47.703Z"}, "revision": null, "operation": {"id": "01MB7FZTDX9WEPZBZMN6VDKYZY", "log": [], "kind": "node.add", "actor": {"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}, "error": null, "state": "running", "steps": [{"name": "reach", "state": "pending", "title": "Reach the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "test", "state": "pending", "title": "Test the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "certificate", "state": "pending", "title": "Issue its certificate", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "queue-access", "state": "pending", "title": "Open its queue", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "enrol", "state": "pending", "title": "Enrol the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "first-contact", "state": "pending", "title": "Wait for the node's first report", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "configuration", "state": "pending", "title": "Apply its configuration", "detail": null, "startedAt": null, "finishedAt": null}], "title": "Add the node sms-1", "result": null, "percent": 0, "subject": {"id": "01MB7FZQY7PKVR7CGXGH89X2DG", "name": "sms-1", "type": "node"}, "warning": null, "revision": 1, "createdAt": "2027-01-01T02:06:47.703Z", "updatedAt": "2027-01-01T02:06:47.703Z", "finishedAt": null}}	2027-01-01 02:06:47.695+00
01MB7FXGNYQFDT0EV5GCJX1G22	69380fef-4228-4479-8a3f-87a43237b3e5	1ef9bd2ed982efd1731cb39f57cfbd754bc46b2acfba8068c7a319347ac6f7d1	answered	c3dde136-87a5-4c7d-8159-44afefb3b621	\N	200	{}	{"id": "01MB7FXGNYQFDT0EV5GCJX1G22", "name": "admin", "spec": {"role": "admin", "enabled": true, "displayName": "Administrator"}, "tags": [], "status": {"origin": "own", "lastLogInAt": "2027-01-01T02:06:03.801Z", "lockedUntil": null, "hasSecondFactor": false, "mustChangePassword": false}, "revision": 2, "createdAt": "2027-01-01T02:05:32.128Z", "updatedAt": "2027-01-01T02:06:04.524Z"}	2027-01-01 02:06:04.185+00
01MB7FXQJECC3JM3523G1C2FDF	41443a13-1873-4da2-a378-6353e51d1eee	476db1a108d8f9818f0ca594fd2417f2d1f3a3a3397f81450e00e1aa21ff5623	answered	c3dde136-87a5-4c7d-8159-44afefb3b621	01MB7FYSEJDM2FWXS5PC13MJDR	202	{"location": "/api/v1/operations/01MB7FYSEJDM2FWXS5PC13MJDR"}	{"plan": null, "impact": null, "object": {"id": "01MB7FYMFRAB23J4R2CY8HXHG3", "name": "node-1", "spec": {"roles": ["standby"], "addresses": [], "maintenance": false}, "tags": [], "status": {"at": null, "fresh": false, "holds": [], "since": "2027-01-01T02:06:14.166Z", "state": "unknown", "reason": "node-1 is not a member yet.", "failures": [], "hostname": "vm", "joinedAt": null, "services": [], "resources": null, "startedAt": null, "membership": "joining", "schedulers": [], "connections": 0, "agentVersion": null, "kernelRelease": null, "desiredRevision": 0, "foreignServices": [], "missingPackages": [], "observedRevision": 0, "certificateExpiresAt": null}, "revision": 1, "createdAt": "2027-01-01T02:06:13.893Z", "updatedAt": "2027-01-01T02:06:13.893Z"}, "revision": null, "operation": {"id": "01MB7FYSEJDM2FWXS5PC13MJDR", "log": [], "kind": "node.add", "actor": {"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}, "error": null, "state": "running", "steps": [{"name": "reach", "state": "pending", "title": "Reach the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "test", "state": "pending", "title": "Test the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "certificate", "state": "pending", "title": "Issue its certificate", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "queue-access", "state": "pending", "title": "Open its queue", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "enrol", "state": "pending", "title": "Enrol the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "first-contact", "state": "pending", "title": "Wait for the node's first report", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "configuration", "state": "pending", "title": "Apply its configuration", "detail": null, "startedAt": null, "finishedAt": null}], "title": "Add the node node-1", "result": null, "percent": 0, "subject": {"id": "01MB7FYMFRAB23J4R2CY8HXHG3", "name": "node-1", "type": "node"}, "warning": null, "revision": 1, "createdAt": "2027-01-01T02:06:13.893Z", "updatedAt": "2027-01-01T02:06:13.893Z", "finishedAt": null}}	2027-01-01 02:06:13.798+00
01MB7FXQJECC3JM3523G1C2FDF	e1ee91d2-3705-497d-944e-ab5b70aaf101	66c62756171e88f309143a5bdd53a7f9e4b1cd0980e33068f61896c920dfb928	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	01MB7FZCCHTFK6KGN68Y4ZTK5B	202	{"location": "/api/v1/operations/01MB7FZCCHTFK6KGN68Y4ZTK5B"}	{"plan": null, "impact": null, "object": {"id": "01MB7FZAA708AY1TM29Y2DNS3N", "name": "mail-1", "spec": {"roles": ["standby", "witness"], "addresses": [], "maintenance": false}, "tags": [], "status": {"at": null, "fresh": false, "holds": [], "since": "2027-01-01T02:06:33.488Z", "state": "unknown", "reason": "mail-1 is not a member yet.", "failures": [], "hostname": "vm", "joinedAt": null, "services": [], "resources": null, "startedAt": null, "membership": "joining", "schedulers": [], "connections": 0, "agentVersion": null, "kernelRelease": null, "desiredRevision": 0, "foreignServices": [], "missingPackages": [], "observedRevision": 0, "certificateExpiresAt": null}, "revision": 1, "createdAt": "2027-01-01T02:06:33.331Z", "updatedAt": "2027-01-01T02:06:33.331Z"}, "revision": null, "operation": {"id": "01MB7FZCCHTFK6KGN68Y4ZTK5B", "log": [], "kind": "node.add", "actor": {"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}, "error": null, "state": "running", "steps": [{"name": "reach", "state": "pending", "title": "Reach the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "test", "state": "pending", "title": "Test the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "certificate", "state": "pending", "title": "Issue its certificate", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "queue-access", "state": "pending", "title": "Open its queue", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "enrol", "state": "pending", "title": "Enrol the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "first-contact", "state": "pending", "title": "Wait for the node's first report", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "configuration", "state": "pending", "title": "Apply its configuration", "detail": null, "startedAt": null, "finishedAt": null}], "title": "Add the node mail-1", "result": null, "percent": 0, "subject": {"id": "01MB7FZAA708AY1TM29Y2DNS3N", "name": "mail-1", "type": "node"}, "warning": null, "revision": 1, "createdAt": "2027-01-01T02:06:33.331Z", "updatedAt": "2027-01-01T02:06:33.331Z", "finishedAt": null}}	2027-01-01 02:06:33.288+00
01MB7FXQJECC3JM3523G1C2FDF	7583355a-aa1e-4186-a4a7-07a9df33faf7	e19617f033cca23094aaf2762192b7e86eba5fe1bc41d87472b8e54e9b3b6064	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	01MB7FZKY1G17FNB99DB4NG1KP	202	{"location": "/api/v1/operations/01MB7FZKY1G17FNB99DB4NG1KP"}	{"plan": null, "impact": null, "object": {"id": "01MB7FZHX7YYZABKD719HWBE9C", "name": "spare-1", "spec": {"roles": ["standby", "witness"], "addresses": [], "maintenance": false}, "tags": [], "status": {"at": null, "fresh": false, "holds": [], "since": "2027-01-01T02:06:41.122Z", "state": "unknown", "reason": "spare-1 is not a member yet.", "failures": [], "hostname": "vm", "joinedAt": null, "services": [], "resources": null, "startedAt": null, "membership": "joining", "schedulers": [], "connections": 0, "agentVersion": null, "kernelRelease": null, "desiredRevision": 0, "foreignServices": [], "missingPackages": [], "observedRevision": 0, "certificateExpiresAt": null}, "revision": 1, "createdAt": "2027-01-01T02:06:41.071Z", "updatedAt": "2027-01-01T02:06:41.071Z"}, "revision": null, "operation": {"id": "01MB7FZKY1G17FNB99DB4NG1KP", "log": [], "kind": "node.add", "actor": {"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}, "error": null, "state": "running", "steps": [{"name": "reach", "state": "pending", "title": "Reach the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "test", "state": "pending", "title": "Test the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "certificate", "state": "pending", "title": "Issue its certificate", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "queue-access", "state": "pending", "title": "Open its queue", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "enrol", "state": "pending", "title": "Enrol the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "first-contact", "state": "pending", "title": "Wait for the node's first report", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "configuration", "state": "pending", "title": "Apply its configuration", "detail": null, "startedAt": null, "finishedAt": null}], "title": "Add the node spare-1", "result": null, "percent": 0, "subject": {"id": "01MB7FZHX7YYZABKD719HWBE9C", "name": "spare-1", "type": "node"}, "warning": null, "revision": 1, "createdAt": "2027-01-01T02:06:41.071Z", "updatedAt": "2027-01-01T02:06:41.071Z", "finishedAt": null}}	2027-01-01 02:06:41.065+00
01MB7FXQJECC3JM3523G1C2FDF	b42d05cc-514b-4bbe-af00-70d1e8af91c4	a5468f2dda060fd19ecb67971cdc93eaabe668599da2bbf3e64551a2fe57cdc5	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	\N	200	{}	{"id": "01MB7G1N9JTFPP3RZED0SK4MMW", "name": "chat", "spec": {"url": "https://hooks.example/directorate", "enabled": false, "subjectId": null, "eventTypes": [], "severities": ["error"]}, "tags": ["managed-by:apply/default"], "secret": null, "status": {"secrets": [{"createdAt": "2027-01-01T02:07:47.995Z", "expiresAt": null}], "waiting": 0, "disabledReason": null}, "revision": 1, "createdAt": "2027-01-01T02:07:47.998Z", "updatedAt": "2027-01-01T02:07:47.998Z"}	2027-01-01 02:07:47.963+00
01MB7FXQJECC3JM3523G1C2FDF	42be17aa-a49d-469a-95b4-2239d03d3328	29301601b55de6babfe23e38ba237994077dac6f81c5d622f46341c301f5c096	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	01MB7G0CBQ1TWAJ8JHACZGPE23	202	{"location": "/api/v1/operations/01MB7G0CBQ1TWAJ8JHACZGPE23"}	{"plan": null, "impact": null, "object": {"id": "01MB7G02V6JE7F0GWAXMRHJF35", "name": "web-1", "spec": {"roles": ["storage", "app-server", "dns", "mail"], "addresses": [], "maintenance": false}, "tags": [], "status": {"at": null, "fresh": false, "holds": [], "since": "2027-01-01T02:07:06.315Z", "state": "unknown", "reason": "web-1 is not a member yet.", "failures": [], "hostname": "vm", "joinedAt": null, "services": [], "resources": null, "startedAt": null, "membership": "joining", "schedulers": [], "connections": 0, "agentVersion": null, "kernelRelease": null, "desiredRevision": 0, "foreignServices": [], "missingPackages": [], "observedRevision": 0, "certificateExpiresAt": null}, "revision": 1, "createdAt": "2027-01-01T02:07:06.038Z", "updatedAt": "2027-01-01T02:07:06.038Z"}, "revision": null, "operation": {"id": "01MB7G0CBQ1TWAJ8JHACZGPE23", "log": [], "kind": "node.add", "actor": {"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}, "error": null, "state": "running", "steps": [{"name": "reach", "state": "pending", "title": "Reach the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "test", "state": "pending", "title": "Test the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "certificate", "state": "pending", "title": "Issue its certificate", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "queue-access", "state": "pending", "title": "Open its queue", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "enrol", "state": "pending", "title": "Enrol the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "first-contact", "state": "pending", "title": "Wait for the node's first report", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "configuration", "state": "pending", "title": "Apply its configuration", "detail": null, "startedAt": null, "finishedAt": null}], "title": "Add the node web-1", "result": null, "percent": 0, "subject": {"id": "01MB7G02V6JE7F0GWAXMRHJF35", "name": "web-1", "type": "node"}, "warning": null, "revision": 1, "createdAt": "2027-01-01T02:07:06.038Z", "updatedAt": "2027-01-01T02:07:06.038Z", "finishedAt": null}}	2027-01-01 02:07:06.018+00
01MB7FXQJECC3JM3523G1C2FDF	a3d66d53-4050-40f6-93c5-95f3ccce92f8	5e49dddcada016711b727130963a32c480aeac325cd2d890cf1bffbdec6e2f60	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	01MB7G10MGQ89MM80GX9S6EMRW	202	{"location": "/api/v1/operations/01MB7G10MGQ89MM80GX9S6EMRW"}	{"plan": null, "impact": null, "object": {"id": "01MB7G0TF7ZB46C3MS0F9JS6EC", "name": "director-1", "spec": {"roles": ["director"], "addresses": [], "maintenance": false}, "tags": [], "status": {"at": null, "fresh": false, "holds": [], "since": "2027-01-01T02:07:26.996Z", "state": "unknown", "reason": "director-1 is not a member yet.", "failures": [], "hostname": "vm", "joinedAt": null, "services": [], "resources": null, "startedAt": null, "membership": "joining", "schedulers": [], "connections": 0, "agentVersion": null, "kernelRelease": null, "desiredRevision": 0, "foreignServices": [], "missingPackages": [], "observedRevision": 0, "certificateExpiresAt": null}, "revision": 1, "createdAt": "2027-01-01T02:07:26.825Z", "updatedAt": "2027-01-01T02:07:26.825Z"}, "revision": null, "operation": {"id": "01MB7G10MGQ89MM80GX9S6EMRW", "log": [], "kind": "node.add", "actor": {"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}, "error": null, "state": "running", "steps": [{"name": "reach", "state": "pending", "title": "Reach the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "test", "state": "pending", "title": "Test the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "certificate", "state": "pending", "title": "Issue its certificate", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "queue-access", "state": "pending", "title": "Open its queue", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "enrol", "state": "pending", "title": "Enrol the node", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "first-contact", "state": "pending", "title": "Wait for the node's first report", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "configuration", "state": "pending", "title": "Apply its configuration", "detail": null, "startedAt": null, "finishedAt": null}], "title": "Add the node director-1", "result": null, "percent": 0, "subject": {"id": "01MB7G0TF7ZB46C3MS0F9JS6EC", "name": "director-1", "type": "node"}, "warning": null, "revision": 1, "createdAt": "2027-01-01T02:07:26.825Z", "updatedAt": "2027-01-01T02:07:26.825Z", "finishedAt": null}}	2027-01-01 02:07:26.806+00
01MB7FXQJECC3JM3523G1C2FDF	417207ee-e401-44db-a8df-1a4ebf682898	1b3fdcfced711b5944b13640f271fc0c4981b2e8dca90e46ce98b6bb883c8739	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	\N	200	{}	{"id": "01MB7G1NPNGCHMSSFPC12Y44E2", "name": "anna", "spec": {"role": "viewer", "enabled": true, "displayName": ""}, "tags": ["managed-by:apply/default"], "status": {"origin": "own", "lastLogInAt": null, "lockedUntil": null, "hasSecondFactor": false, "mustChangePassword": true}, "revision": 1, "createdAt": "2027-01-01T02:07:48.412Z", "updatedAt": "2027-01-01T02:07:48.412Z"}	2027-01-01 02:07:48.119+00
01MB7FXQJECC3JM3523G1C2FDF	f313d9ae-9a83-4198-8ee3-562a749c4985	ae5bad0bf45118d6c49d1c24cbf9a5856ddb38a2fd26e207a9e4c1ae7c577764	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	\N	200	{}	{"plan": [{"name": "node-1", "steps": [{"reason": "it has changed", "command": "update the backup schedule"}], "machineId": "01MB7FYMFRAB23J4R2CY8HXHG3"}, {"name": "mail-1", "steps": [{"reason": "it has changed", "command": "update the backup schedule"}, {"reason": "they run etcd, and their majority decides which node holds a role", "command": "use the voters mail-1, spare-1, sms-1"}, {"reason": "one of mail-1, spare-1 holds it", "command": "add the role mail"}], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "steps": [{"reason": "it has changed", "command": "update the backup schedule"}, {"reason": "they run etcd, and their majority decides which node holds a role", "command": "use the voters mail-1, spare-1, sms-1"}, {"reason": "one of mail-1, spare-1 holds it", "command": "add the role mail"}], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "steps": [{"reason": "it has changed", "command": "update the backup schedule"}, {"reason": "they apply to all messages", "command": "apply the new SMS settings"}, {"reason": "it is new on this node", "command": "add the SMS account shop"}, {"reason": "it is new on this node", "command": "add the SMS link provider"}, {"reason": "it is new on this node", "command": "add the SMS link spare"}, {"reason": "it is new on this node", "command": "add the SMS route all"}, {"reason": "it is new on this node", "command": "add the SMS keyword stop"}, {"reason": "it is new on this node", "command": "add the SMS block list complaints"}, {"reason": "they run etcd, and their majority decides which node holds a role", "command": "use the voters mail-1, spare-1, sms-1"}], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}, {"name": "web-1", "steps": [{"reason": "this node is a real server of a virtual service", "command": "prepare for direct routing: 198.51.100.53 on lo, not announced"}, {"reason": "this node is a real server of a virtual service", "command": "prepare for direct routing: 198.51.100.81 on lo, not announced"}, {"reason": "the store is assigned to this node", "command": "host the store main in an image of 10 GiB"}, {"reason": "cluster nodes use the store", "command": "export main to 0 addresses"}, {"reason": "it holds the files of a site", "command": "create the directory main/blog"}, {"reason": "it holds the files of a site", "command": "create the directory main/closed"}, {"reason": "it holds the files of a site", "command": "create the directory main/directorate-mail"}, {"reason": "the store holds site files", "command": "mount main from this node"}, {"reason": "it is new here", "command": "run MariaDB for the database service main"}, {"reason": "it is new or has changed", "command": "set up the database blog_wp"}, {"reason": "it is new or has changed", "command": "set up the database user blog_wp"}, {"reason": "sites use it as localhost", "command": "forward a socket to 198.51.100.31 port 7406"}, {"reason": "it has changed", "command": "update the backup schedule"}, {"reason": "the site is new", "command": "serve blog.example"}, {"reason": "visitors see a suspension page", "command": "suspend closed.example"}, {"reason": "an upload account needs it", "command": "start the SFTP server"}, {"reason": "an upload account needs it", "command": "start the FTPS server"}, {"reason": "the node has the role dns", "command": "start the name server"}, {"reason": "the node has the role mail", "command": "configure the mail servers"}, {"reason": "they run etcd, and their majority decides which node holds a role", "command": "use the voters mail-1, spare-1, sms-1"}, {"reason": "one of web-1 holds it", "command": "add the role mail-main"}], "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}, {"name": "sms-2", "steps": [{"reason": "it has changed", "command": "update the backup schedule"}, {"reason": "this node has the role sms", "command": "start the SMS gateway"}, {"reason": "it is new on this node", "command": "add the SMS account shop"}, {"reason": "it is new on this node", "command": "add the SMS link provider"}, {"reason": "it is new on this node", "command": "add the SMS link spare"}, {"reason": "it is new on this node", "command": "add the SMS route all"}, {"reason": "it is new on this node", "command": "add the SMS keyword stop"}, {"reason": "it is new on this node", "command": "add the SMS block list complaints"}], "machineId": "01JXYZ0000000000000000000S"}, {"name": "director-1", "steps": [{"reason": "the virtual service is missing", "command": "ipvsadm -A -t 198.51.100.80:80 -s wrr -p 600 -M 255.255.255.255"}, {"reason": "part of a new service", "command": "ipvsadm -a -t 198.51.100.80:80 -r 198.51.100.21:80 -g -w 2 -x 0 -y 0"}, {"reason": "part of a new service", "command": "ipvsadm -a -t 198.51.100.80:80 -r 198.51.100.22:80 -g -w 1 -x 0 -y 0"}, {"reason": "the virtual service is missing", "command": "ipvsadm -A -u [2001:db8::80]:53 -s sh"}, {"reason": "part of a new service", "command": "ipvsadm -a -u [2001:db8::80]:53 -r [2001:db8::21]:53 -i -w 1 -x 0 -y 0"}, {"reason": "the virtual service is missing", "command": "ipvsadm -A -f 7 -s wlc"}, {"reason": "part of a new service", "command": "ipvsadm -a -f 7 -r 198.51.100.23:8080 -m -w 1 -x 0 -y 0"}, {"reason": "the virtual service is missing", "command": "ipvsadm -A -f 1140916224 -s wlc -p 300 -M 255.255.255.255"}, {"reason": "part of a new service", "command": "ipvsadm -a -f 1140916224 -r 198.51.100.31:0 -g -w 1 -x 0 -y 0"}, {"reason": "the virtual service is missing", "command": "ipvsadm -A -t 198.51.100.81:2222 -s wlc -p 600 -M 255.255.255.255"}, {"reason": "part of a new service", "command": "ipvsadm -a -t 198.51.100.81:2222 -r 198.51.100.31:2222 -g -w 1 -x 0 -y 0"}, {"reason": "the virtual service is missing", "command": "ipvsadm -A -f 1140916225 -s wlc -p 600 -M 255.255.255.255"}, {"reason": "part of a new service", "command": "ipvsadm -a -f 1140916225 -r 198.51.100.31:0 -g -w 1 -x 0 -y 0"}, {"reason": "the virtual service is missing", "command": "ipvsadm -A -u 198.51.100.53:53 -s wlc -o"}, {"reason": "part of a new service", "command": "ipvsadm -a -u 198.51.100.53:53 -r 198.51.100.31:53 -g -w 1 -x 0 -y 0"}, {"reason": "the virtual service is missing", "command": "ipvsadm -A -t 198.51.100.53:53 -s wlc"}, {"reason": "part of a new service", "command": "ipvsadm -a -t 198.51.100.53:53 -r 198.51.100.31:53 -g -w 1 -x 0 -y 0"}, {"reason": "several ports or addresses belong to one service", "command": "mark packets to tcp/80 at 198.51.100.81 as fwmark 1140916224 ipv4"}, {"reason": "several ports or addresses belong to one service", "command": "mark packets to tcp/443 at 198.51.100.81 as fwmark 1140916224 ipv4"}, {"reason": "several ports or addresses belong to one service", "command": "mark packets to tcp/21 at 198.51.100.81 as fwmark 1140916225 ipv4"}, {"reason": "several ports or addresses belong to one service", "command": "mark packets to tcp/50000-50999 at 198.51.100.81 as fwmark 1140916225 ipv4"}, {"reason": "this cluster address is assigned to this node; no other host on its network segment uses it", "command": "carry 198.51.100.80/24 (virtual IP)"}, {"reason": "this cluster address is assigned to this node; no other host on its network segment uses it", "command": "carry 2001:db8::80/128 (virtual IP)"}, {"reason": "this cluster address is assigned to this node; no other host on its network segment uses it", "command": "carry 198.51.100.81/24 (virtual IP)"}, {"reason": "this cluster address is assigned to this node; no other host on its network segment uses it", "command": "carry 198.51.100.53/24 (virtual IP)"}, {"reason": "it has changed", "command": "update the backup schedule"}], "machineId": "01MB7G0TF7ZB46C3MS0F9JS6EC"}], "impact": {"servers": [{"id": "01MB7G26C7D6Q58HPYKCBK67WD", "name": "198.51.100.21:80", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G1RKGRED11SHZQC96J7Z2"}, {"id": "01MB7G26C7D6Q58HPYKCBK67WE", "name": "198.51.100.22:80", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G1RKGRED11SHZQC96J7Z2"}, {"id": "01MB7G26FYFHK2TKTN8G2MNQ41", "name": "[2001:db8::21]:53", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G1RKX4VZV5P35KGZNMBYD"}, {"id": "01MB7G26J4ZRHZ3EYZ4AXJP805", "name": "198.51.100.23:8080", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G1RKZGS9YVYP6AFDTDQXA"}, {"id": "01MB7G27GN93FQZERQ63MGSR2S", "name": "198.51.100.31:0", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G27FGE9NXVMCSM5P5S9JM"}, {"id": "01MB7G28074YQDM8E289BWDXMB", "name": "198.51.100.31:2222", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G27WY5HTMX9S8JVXZSQX6"}, {"id": "01MB7G28628QJVD9QD8TVMJNFS", "name": "198.51.100.31:0", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G28284K9MTJ1NYY71ASFS"}, {"id": "01MB7G28HFY9TS99B37K1QMQQ8", "name": "198.51.100.31:53", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G28FMHR7FAQQ2YSW05H87"}, {"id": "01MB7G28MYA8CH2N9FXSB6XE0Y", "name": "198.51.100.31:53", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G28K2JK4JC65PV8ABGPHH"}], "services": [{"id": "01MB7G1RKGRED11SHZQC96J7Z2", "name": "shop", "effect": "created"}, {"id": "01MB7G1RKX4VZV5P35KGZNMBYD", "name": "names", "effect": "created"}, {"id": "01MB7G1RKZGS9YVYP6AFDTDQXA", "name": "marked", "effect": "created"}, {"id": "01MB7G27FGE9NXVMCSM5P5S9JM", "name": "web-198-51-100-81", "effect": "created"}, {"id": "01MB7G27WY5HTMX9S8JVXZSQX6", "name": "sftp-198-51-100-81", "effect": "created"}, {"id": "01MB7G28284K9MTJ1NYY71ASFS", "name": "ftps-198-51-100-81", "effect": "created"}, {"id": "01MB7G28FMHR7FAQQ2YSW05H87", "name": "dns-udp-198-51-100-53", "effect": "created"}, {"id": "01MB7G28K2JK4JC65PV8ABGPHH", "name": "dns-tcp-198-51-100-53", "effect": "created"}], "connections": 0, "closingConnections": 0}, "object": {"id": "01MB7G1RCW40EMA2KWJDTKTY8R", "actor": {"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}, "items": [{"id": "01MB7G1RFW8MC3K5KSDXGT15N4", "body": {"spec": {"address": "198.51.100.80", "prefixLength": 24, "preferredDirectorId": "01MB7G0TF7ZB46C3MS0F9JS6EC"}, "tags": ["stage:test", "managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RFW8MC3K5KSDXGT15N3", "resource": "address", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RG499XX468Z0MAHVGX9", "body": {"spec": {"address": "2001:db8::80"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RG499XX468Z0MAHVGX8", "resource": "address", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RGZWA04FRB35EQF0XK8", "body": {"spec": {"address": "198.51.100.81", "prefixLength": 24}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RGXB11MW64MJSSTA1Z8", "resource": "address", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RH5GK41YP0WGF8P49DE", "body": {"spec": {"address": "198.51.100.53", "prefixLength": 24}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RH4BEN6R4STC3R33GGM", "resource": "address", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RHF1NB8HE9M1VTBTW11", "body": {"name": "web", "spec": {"scheduler": "wrr", "persistence": {"timeoutSeconds": 600}}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RHF1NB8HE9M1VTBTW10", "resource": "policy", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RKAY95WTHMG6540KDKV", "body": {"spec": {"timeouts": {"tcpSeconds": 700}}}, "action": "update", "objectId": "01KCX4DJ00D0RECT0RSETT0NGS", "resource": "director-settings", "revision": 1, "virtualServiceId": null}, {"id": "01MB7G1RKGRED11SHZQC96J7Z3", "body": {"name": "shop", "spec": {"port": 80, "health": {"checks": [{"kind": "http", "target": "/health"}]}, "policy": "web", "address": "198.51.100.80", "protocol": "tcp"}, "tags": ["managed-by:apply/default"], "realServers": [{"spec": {"weight": 2, "address": "198.51.100.21"}}, {"spec": {"address": "198.51.100.22"}}]}, "action": "create", "objectId": "01MB7G1RKGRED11SHZQC96J7Z2", "resource": "virtual-service", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RKX4VZV5P35KGZNMBYE", "body": {"name": "names", "spec": {"port": 53, "address": "2001:db8::80", "protocol": "udp", "scheduler": "sh"}, "tags": ["managed-by:apply/default"], "realServers": [{"spec": {"address": "2001:db8::21", "forwardingMethod": "tunneling"}}]}, "action": "create", "objectId": "01MB7G1RKX4VZV5P35KGZNMBYD", "resource": "virtual-service", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RKZGS9YVYP6AFDTDQXB", "body": {"name": "marked", "spec": {"kind": "firewall-mark", "mark": 7, "family": "ipv4"}, "tags": ["managed-by:apply/default"], "realServers": [{"spec": {"port": 8080, "address": "198.51.100.23", "forwardingMethod": "masquerading"}}]}, "action": "create", "objectId": "01MB7G1RKZGS9YVYP6AFDTDQXA", "resource": "virtual-service", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RM7MB9W2DD06GGXZFQ7", "body": {"name": "spare", "spec": {"email": "admin@hosting.example", "enabled": false, "eabKeyId": "kid-1", "eabHmacKey": null, "directoryUrl": "https://acme.example/directory"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RM7MB9W2DD06GGXZFQ6", "resource": "certificate-authority", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RMREC0VFVM7KAR8XJ4Q", "body": {"name": "panel", "spec": {"domain": "panel.hosting.example", "service": "panel"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RMREC0VFVM7KAR8XJ4P", "resource": "service-domain", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RN7BR7GB1ZBG9K3ACX4", "body": {"name": "main", "spec": {"nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "sizeBytes": 10737418240}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RN7BR7GB1ZBG9K3ACX3", "resource": "store", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RN9Y137CG4M73R01T6H", "body": {"name": "main", "spec": {"nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "memoryMegabytes": 128}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RN8G6AGZ81DZRBW55M8", "resource": "database-service", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RNK11YRG9JDRQ0PK463", "body": {"name": "blog", "spec": {"php": true, "store": "main", "limits": {"phpWorkers": 2}, "domains": ["blog.example", "www.blog.example"], "virtualIp": "198.51.100.81", "quotaBytes": 1073741824, "phpSettings": {"memoryLimitMegabytes": 192}}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RNJ4YYMFF2AQD6ECDY6", "resource": "site", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RNM5DBNK6TJHE2RRY05", "body": {"name": "closed", "spec": {"state": "suspended", "store": "main", "domains": ["closed.example"], "virtualIp": "198.51.100.81"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RNM5DBNK6TJHE2RRY04", "resource": "site", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RNY00RYQAFRSQGH713F", "body": {"name": "deploy", "site": "blog", "spec": {"ftps": true, "password": null}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RNXXCK332HKYPE679RC", "resource": "upload-account", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RNZCDKP4XQQ05NWQ6S9", "body": {"name": "blog_wp", "site": "blog", "spec": {"quotaMegabytes": 100}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RNZCDKP4XQQ05NWQ6S8", "resource": "database", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RPA0XMF4SEFWVHB2GFW", "body": {"name": "blog_wp", "site": "blog", "spec": {"password": null, "databases": ["blog_wp"]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RPA0XMF4SEFWVHB2GFV", "resource": "database-user", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RPK13ZV48TJF2ZQ4BW7", "body": {"name": "new-year", "site": "blog", "spec": {"command": null, "schedule": "0 12 1 1 *", "timeZone": "Europe/Paris"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RPK13ZV48TJF2ZQ4BW6", "resource": "cron-job", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RQ8BRB7B61092FV427Q", "body": {"name": "main", "spec": {"contact": "hostmaster@hosting.example", "keyName": "transfer", "addresses": ["198.51.100.53"], "keySecret": null, "nameServers": ["ns1.hosting.example", "ns2.hosting.example"], "secondaries": ["198.51.100.54"]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RQ8BRB7B61092FV427P", "resource": "dns-service", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RQSE35274QSNZ5FZC5D", "body": {"name": "blog.example", "site": "blog", "spec": {"dnssec": true, "records": [{"name": "shop", "type": "A", "value": "198.51.100.80"}]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RQSE35274QSNZ5FZC5C", "resource": "dns-zone", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RR2QQY57GB4F9M758JZ", "body": {"name": "nightly", "spec": {"time": "03:00", "keptDays": 14}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RR2QQY57GB4F9M758JY", "resource": "backup-schedule", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RR7BKWBK2MM04RGQEGW", "body": {"name": "provider", "spec": {"host": "smtp.example", "port": 465, "login": "hosting", "password": null, "encryption": "tls"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RR7BKWBK2MM04RGQEGV", "resource": "mail-relay", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RR85GTAP47S058699F9", "body": {"name": "main", "spec": {"store": "main", "address": "198.51.100.26", "hostName": "mail.hosting.example"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RR85GTAP47S058699F8", "resource": "mail-service", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RRTCR1DKAW4QPKF5BBC", "body": {"name": "blog.example", "site": "blog", "spec": {"acceptsMail": true}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RRS172E42ZRGBZV5SPK", "resource": "mail-domain", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RS3WBVYQES8H6Y8WK4V", "body": {"name": "info@blog.example", "site": "blog", "spec": {"password": null, "quotaMegabytes": 100}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RS3WBVYQES8H6Y8WK4T", "resource": "mailbox", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RS9VEEQ8R45GD7B8WQ9", "body": {"name": "sales@blog.example", "site": "blog", "spec": {"destinations": ["info@blog.example"]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RS9VEEQ8R45GD7B8WQ8", "resource": "mail-forwarder", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RT9NTS1JSHFM5CZQHK2", "body": {"spec": {"country": "GB", "keepDays": 3650, "validityMinutes": 10080}}, "action": "update", "objectId": "00000000000000000000000SMS", "resource": "sms-settings", "revision": 0, "virtualServiceId": null}, {"id": "01MB7G1RTQ0SXZRQNA87NP7MAF", "body": {"name": "shop", "spec": {"senders": ["SHOP"], "password": null, "messagesPerDay": 10000}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RTQ0SXZRQNA87NP7MAE", "resource": "sms-account", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RTVSAKKKZEG571E79D4", "body": {"name": "provider", "spec": {"transport": {"host": "198.51.100.1", "kind": "smpp", "port": 2775, "password": null, "systemId": "us"}, "bindsAlone": true}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RTVSAKKKZEG571E79D3", "resource": "sms-link", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RTX9BYJCHQHR5Y6DGMM", "body": {"name": "spare", "spec": {"transport": {"url": "https://sms.example/send", "body": "{\\"to\\": \\"{to}\\", \\"text\\": \\"{text}\\"}", "kind": "http", "method": "POST", "receipts": {"failed": ["failed"], "expired": [], "idField": "id", "delivered": ["delivered"], "stateField": "status"}, "idPointer": "/id", "receiptKey": null}}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RTX9BYJCHQHR5Y6DGMK", "resource": "sms-link", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RV2ZEV3HM5AAM6QY7MJ", "body": {"name": "all", "spec": {"links": [{"link": "provider"}]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RV1BZY2JKE7G3JS588V", "resource": "sms-route", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RV7Z9X0NF2GY6B2J92G", "body": {"name": "stop", "spec": {"word": "STOP", "action": {"kind": "opt-out", "text": ""}}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RV6CVKWTKS6V9XY8RSD", "resource": "sms-keyword", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RX4DTXDBFNHTNRTX9DA", "body": {"name": "complaints", "spec": {"entries": ["447700900666", "4477009007*"]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RWBHYFC6KZPDDBZS80H", "resource": "sms-block-list", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RX6B9K70QX0QYS0VN60", "body": {"name": "admins", "spec": {"members": [{"name": "Anna", "number": "447700900200"}]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RX6B9K70QX0QYS0VN5Z", "resource": "sms-group", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RX8M9NSM4CTK0KXJ4E7", "body": {"name": "router", "spec": {"host": "198.51.100.254", "group": "admins", "checks": [{"kind": "tcp", "port": 22}], "enabled": false}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RX8M9NSM4CTK0KXJ4E6", "resource": "sms-monitor", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RXS149CG7YB8Z9QVMWP", "body": {"spec": {"outageToleranceSeconds": 30}}, "action": "update", "objectId": "000000000000000000000000HA", "resource": "redundancy", "revision": 0, "virtualServiceId": null}, {"id": "01MB7G1RYQPZQF16QSN2KQGWF5", "body": {"name": "office", "spec": {"identities": [{"name": "mail", "nodeId": "01MB7FZAA708AY1TM29Y2DNS3N", "addresses": ["198.51.100.25"]}], "standbyIds": ["01MB7FZHX7YYZABKD719HWBE9C"]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RYK2SQHDSMDWK46Y4FM", "resource": "redundancy-group", "revision": null, "virtualServiceId": null}, {"id": "01MB7G1RZ3Y40ZYPYPVTFFBW9J", "body": {"name": "gateways", "spec": {"mode": "standalone", "nodeAId": "01MB7FZQY7PKVR7CGXGH89X2DG", "nodeBId": "01JXYZ0000000000000000000S"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G1RZ3Y40ZYPYPVTFFBW9H", "resource": "sms-pair", "revision": null, "virtualServiceId": null}], "state": "open", "title": "Apply cluster.yaml", "effects": [{"item": 0, "name": "198.51.100.80", "fields": [{"after": "198.51.100.80", "field": "address", "before": null}, {"after": "", "field": "description", "before": null}, {"after": "01MB7G0TF7ZB46C3MS0F9JS6EC", "field": "preferredDirectorId", "before": null}, {"after": 24, "field": "prefixLength", "before": null}, {"after": "virtual-ip", "field": "purpose", "before": null}, {"after": ["stage:test", "managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 1, "name": "2001:db8::80", "fields": [{"after": "2001:db8::80", "field": "address", "before": null}, {"after": "", "field": "description", "before": null}, {"after": null, "field": "preferredDirectorId", "before": null}, {"after": 128, "field": "prefixLength", "before": null}, {"after": "virtual-ip", "field": "purpose", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 2, "name": "198.51.100.81", "fields": [{"after": "198.51.100.81", "field": "address", "before": null}, {"after": "", "field": "description", "before": null}, {"after": null, "field": "preferredDirectorId", "before": null}, {"after": 24, "field": "prefixLength", "before": null}, {"after": "virtual-ip", "field": "purpose", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 3, "name": "198.51.100.53", "fields": [{"after": "198.51.100.53", "field": "address", "before": null}, {"after": "", "field": "description", "before": null}, {"after": null, "field": "preferredDirectorId", "before": null}, {"after": 24, "field": "prefixLength", "before": null}, {"after": "virtual-ip", "field": "purpose", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 4, "name": "web", "fields": [{"after": "", "field": "description", "before": null}, {"after": null, "field": "forwardingMethod", "before": null}, {"after": null, "field": "health", "before": null}, {"after": false, "field": "isDefault", "before": null}, {"after": "web", "field": "name", "before": null}, {"after": {"engine": null, "prefixLength": null, "timeoutSeconds": 600}, "field": "persistence", "before": null}, {"after": null, "field": "pool", "before": null}, {"after": "wrr", "field": "scheduler", "before": null}, {"after": [], "field": "schedulerFlags", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 5, "name": "cluster", "fields": [{"after": {"tcpSeconds": 700}, "field": "timeouts", "before": null}], "changed": true}, {"item": 6, "name": "shop", "fields": [{"after": null, "field": "directorIds", "before": null}, {"after": {"checks": [{"body": null, "fall": 3, "host": null, "kind": "http", "name": "check", "path": "real-server", "port": null, "rise": 2, "expect": null, "method": "GET", "target": "/health", "headers": [], "inverse": false, "statuses": [{"to": 399, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "field": "health", "before": null}, {"after": true, "field": "enabled", "before": null}, {"after": "tcp 198.51.100.80:80", "field": "key", "before": null}, {"after": "shop", "field": "name", "before": null}, {"after": false, "field": "onePacket", "before": null}, {"after": ["health"], "field": "overrides", "before": null}, {"after": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "field": "persistence", "before": null}, {"after": "01MB7G1RHF1NB8HE9M1VTBTW10", "field": "policy", "before": null}, {"after": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "field": "pool", "before": null}, {"after": "wrr", "field": "scheduler", "before": null}, {"after": [], "field": "schedulerFlags", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 7, "name": "names", "fields": [{"after": null, "field": "directorIds", "before": null}, {"after": {"checks": [], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "field": "health", "before": null}, {"after": true, "field": "enabled", "before": null}, {"after": "udp [2001:db8::80]:53", "field": "key", "before": null}, {"after": "names", "field": "name", "before": null}, {"after": false, "field": "onePacket", "before": null}, {"after": ["scheduler"], "field": "overrides", "before": null}, {"after": null, "field": "persistence", "before": null}, {"after": null, "field": "policy", "before": null}, {"after": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "field": "pool", "before": null}, {"after": "sh", "field": "scheduler", "before": null}, {"after": [], "field": "schedulerFlags", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 8, "name": "marked", "fields": [{"after": null, "field": "directorIds", "before": null}, {"after": {"checks": [], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "field": "health", "before": null}, {"after": true, "field": "enabled", "before": null}, {"after": "fwmark 7 ipv4", "field": "key", "before": null}, {"after": "marked", "field": "name", "before": null}, {"after": false, "field": "onePacket", "before": null}, {"after": [], "field": "overrides", "before": null}, {"after": null, "field": "persistence", "before": null}, {"after": null, "field": "policy", "before": null}, {"after": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "field": "pool", "before": null}, {"after": "wlc", "field": "scheduler", "before": null}, {"after": [], "field": "schedulerFlags", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 9, "name": "spare", "fields": [{"after": "https://acme.example/directory", "field": "directoryUrl", "before": null}, {"after": "sealed 6f01344a", "field": "eabHmacKey", "before": null}, {"after": "kid-1", "field": "eabKeyId", "before": null}, {"after": "admin@hosting.example", "field": "email", "before": null}, {"after": false, "field": "enabled", "before": null}, {"after": 100, "field": "maxNames", "before": null}, {"after": "spare", "field": "name", "before": null}, {"after": "", "field": "nameServers", "before": null}, {"after": 100, "field": "priority", "before": null}, {"after": "", "field": "profile", "before": null}, {"after": "", "field": "publicAddresses", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": "", "field": "trustedRoots", "before": null}, {"after": 80, "field": "validationPort", "before": null}], "changed": true}, {"item": 10, "name": "panel", "fields": [{"after": "panel.hosting.example", "field": "domain", "before": null}, {"after": "panel", "field": "name", "before": null}, {"after": "panel", "field": "service", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 11, "name": "main", "fields": [{"after": "", "field": "description", "before": null}, {"after": null, "field": "device", "before": null}, {"after": 31543686, "field": "fsid", "before": null}, {"after": false, "field": "isDefault", "before": null}, {"after": "machine", "field": "kind", "before": null}, {"after": "main", "field": "name", "before": null}, {"after": null, "field": "nfsVersion", "before": null}, {"after": "01MB7G02V6JE7F0GWAXMRHJF35", "field": "nodeId", "before": null}, {"after": null, "field": "path", "before": null}, {"after": null, "field": "quotaPath", "before": null}, {"after": null, "field": "replica", "before": null}, {"after": null, "field": "servers", "before": null}, {"after": 10737418240, "field": "sizeBytes", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 12, "name": "main", "fields": [{"after": false, "field": "acceptsDataLoss", "before": null}, {"after": null, "field": "address", "before": null}, {"after": null, "field": "external", "before": null}, {"after": "01MB7G02V6JE7F0GWAXMRHJF35", "field": "founderId", "before": null}, {"after": 128, "field": "memoryMegabytes", "before": null}, {"after": "main", "field": "name", "before": null}, {"after": "01MB7G02V6JE7F0GWAXMRHJF35", "field": "nodeId", "before": null}, {"after": 7406, "field": "port", "before": null}, {"after": null, "field": "prefixLength", "before": null}, {"after": null, "field": "standbyNodeId", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 13, "name": "blog", "fields": [{"after": "enabled", "field": "automaticHttps", "before": null}, {"after": null, "field": "certificate", "before": null}, {"after": null, "field": "certificateKey", "before": null}, {"after": "", "field": "description", "before": null}, {"after": "", "field": "documentRoot", "before": null}, {"after": ["blog.example"], "field": "domains", "before": null}, {"after": false, "field": "keepsFilesOpen", "before": null}, {"after": {"phpWorkers": 2}, "field": "limits", "before": null}, {"after": "blog", "field": "name", "before": null}, {"after": true, "field": "php", "before": null}, {"after": {"memoryLimitMegabytes": 192}, "field": "phpSettings", "before": null}, {"after": 1073741824, "field": "quotaBytes", "before": null}, {"after": 0, "field": "quotaFiles", "before": null}, {"after": false, "field": "redirectsToHttps", "before": null}, {"after": "active", "field": "state", "before": null}, {"after": false, "field": "stoppedByGrant", "before": null}, {"after": "01MB7G1RN7BR7GB1ZBG9K3ACX3", "field": "storeId", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": 49418, "field": "uid", "before": null}, {"after": false, "field": "usesApache", "before": null}, {"after": "198.51.100.81", "field": "virtualIp", "before": null}], "changed": true}, {"item": 14, "name": "closed", "fields": [{"after": "enabled", "field": "automaticHttps", "before": null}, {"after": null, "field": "certificate", "before": null}, {"after": null, "field": "certificateKey", "before": null}, {"after": "", "field": "description", "before": null}, {"after": "", "field": "documentRoot", "before": null}, {"after": ["closed.example"], "field": "domains", "before": null}, {"after": false, "field": "keepsFilesOpen", "before": null}, {"after": {}, "field": "limits", "before": null}, {"after": "closed", "field": "name", "before": null}, {"after": true, "field": "php", "before": null}, {"after": {}, "field": "phpSettings", "before": null}, {"after": 0, "field": "quotaBytes", "before": null}, {"after": 0, "field": "quotaFiles", "before": null}, {"after": false, "field": "redirectsToHttps", "before": null}, {"after": "suspended", "field": "state", "before": null}, {"after": false, "field": "stoppedByGrant", "before": null}, {"after": "01MB7G1RN7BR7GB1ZBG9K3ACX3", "field": "storeId", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": 33647, "field": "uid", "before": null}, {"after": false, "field": "usesApache", "before": null}, {"after": "198.51.100.81", "field": "virtualIp", "before": null}], "changed": true}, {"item": 15, "name": "blog/deploy", "fields": [{"after": true, "field": "ftps", "before": null}, {"after": "deploy", "field": "name", "before": null}, {"after": "sealed eb565729", "field": "password", "before": null}, {"after": [], "field": "publicKeys", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 16, "name": "blog/blog_wp", "fields": [{"after": "blog_wp", "field": "name", "before": null}, {"after": 100, "field": "quotaMegabytes", "before": null}, {"after": "01MB7G1RN8G6AGZ81DZRBW55M8", "field": "service", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 17, "name": "blog/blog_wp", "fields": [{"after": "read-write", "field": "access", "before": null}, {"after": ["01MB7G1RNZCDKP4XQQ05NWQ6S8"], "field": "databases", "before": null}, {"after": "blog_wp", "field": "name", "before": null}, {"after": "sealed 9d1204bc", "field": "password", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 18, "name": "blog/new-year", "fields": [{"after": "php html/index.php", "field": "command", "before": null}, {"after": true, "field": "enabled", "before": null}, {"after": "new-year", "field": "name", "before": null}, {"after": "0 12 1 1 *", "field": "schedule", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": 3600, "field": "timeLimitSeconds", "before": null}, {"after": "Europe/Paris", "field": "timeZone", "before": null}], "changed": true}, {"item": 19, "name": "main", "fields": [{"after": ["198.51.100.53"], "field": "addresses", "before": null}, {"after": "hostmaster@hosting.example", "field": "contact", "before": null}, {"after": "transfer", "field": "keyName", "before": null}, {"after": "sealed a21e5902", "field": "keySecret", "before": null}, {"after": "main", "field": "name", "before": null}, {"after": ["ns1.hosting.example", "ns2.hosting.example"], "field": "nameServers", "before": null}, {"after": ["198.51.100.54"], "field": "secondaries", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 20, "name": "blog/blog.example", "fields": [{"after": true, "field": "dnssec", "before": null}, {"after": "blog.example", "field": "domain", "before": null}, {"after": "blog.example", "field": "name", "before": null}, {"after": [{"ttl": 3600, "name": "shop", "type": "A", "value": "198.51.100.80"}], "field": "records", "before": null}, {"after": {"publicKey": "B+mlFUqmhkgv4ai4yMrnjQEDC1K/WRcP4IOiQl23V1RxMR2VOzL9GjXP9zAmIbsznj9Rn42WagljtHQAZdobDA==", "privateKeyPem": "sealed 30616414"}, "field": "signingKey", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 21, "name": "nightly", "fields": [{"after": 14, "field": "keptDays", "before": null}, {"after": "nightly", "field": "name", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": "03:00", "field": "time", "before": null}], "changed": true}, {"item": 22, "name": "provider", "fields": [{"after": "tls", "field": "encryption", "before": null}, {"after": "smtp.example", "field": "host", "before": null}, {"after": "hosting", "field": "login", "before": null}, {"after": "provider", "field": "name", "before": null}, {"after": "sealed de225ed0", "field": "password", "before": null}, {"after": 465, "field": "port", "before": null}, {"after": "", "field": "sender", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 23, "name": "main", "fields": [{"after": "198.51.100.26", "field": "address", "before": null}, {"after": {"keyPem": "sealed b65d4791", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBcTCCARegAwIBAgIQbwJvC8GnXzSKHLz8leIW+DAKBggqhkjOPQQDAjAfMR0w\\nGwYDVQQDExRtYWlsLmhvc3RpbmcuZXhhbXBsZTAeFw0yNjEyMzEwMjA4MDhaFw0z\\nNjEyMjkwMjA4MDhaMB8xHTAbBgNVBAMTFG1haWwuaG9zdGluZy5leGFtcGxlMFkw\\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEc7v00eHE4H+HxP+qycAgqRPVoRvfho3s\\ni0T7FATig0IHTMfEhQRSxMIbS0fmaDoiT3v618+qNfd/pJCEECLzUaM1MDMwDAYD\\nVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYBBQUHAwEw\\nCgYIKoZIzj0EAwIDSAAwRQIgUCZ6QyDLN42yKXPn8jaU+Hc76SGmLF10Hr4IFQ/a\\nJUsCIQCBWPZfnWcpENJdvdOdvS7Wqcmch43UE60a+YvaP3tKZw==\\n-----END CERTIFICATE-----\\n"}, "field": "certificate", "before": null}, {"after": "mail.hosting.example", "field": "hostName", "before": null}, {"after": "main", "field": "name", "before": null}, {"after": 24, "field": "prefixLength", "before": null}, {"after": 45507, "field": "queueUid", "before": null}, {"after": "sealed a98fb4b7", "field": "sitesPassword", "before": null}, {"after": "01MB7G1RN7BR7GB1ZBG9K3ACX3", "field": "store", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 24, "name": "blog/blog.example", "fields": [{"after": true, "field": "acceptsMail", "before": null}, {"after": {"publicKey": "MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAqAnCdtZMLUUqXijTRQPGTYvl3w1NHIge9cibF3YmjahLo/J5Ns+Q4Kcx6y7i7V1tY97UpRkNIMb26YxYWyxq11S/LGSaPAq3H2cxpQEwnE1Z872Fco8XFAReT9pVLgZWiG7hX8NmT7l04lOthbWBbFFmh1hXGLlgyxab/kkG6PzlLq1CgqXyx12KzG31DsL8tizVLBUayOwc2gqV13Y6g6zs5XrtHdMSmZzmd9CRXebk/Rnqc1BtWNdlcubaMzdZo6/HPgfVI+lAx22Kq14sqwegl1AQmaDUFEyonaY6bpNyMZegr1iHhUYH5L/9tOj5UuCujBfKul3IPSGviEZaCwIDAQAB", "privateKeyPem": "sealed 0767a4af"}, "field": "dkimKey", "before": null}, {"after": "blog.example", "field": "name", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 25, "name": "blog/info@blog.example", "fields": [{"after": "info@blog.example", "field": "name", "before": null}, {"after": "sealed b92a245c", "field": "password", "before": null}, {"after": 100, "field": "quotaMegabytes", "before": null}, {"after": 100, "field": "recipientsPerHour", "before": null}, {"after": "", "field": "replySubject", "before": null}, {"after": "", "field": "replyText", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 26, "name": "blog/sales@blog.example", "fields": [{"after": ["info@blog.example"], "field": "destinations", "before": null}, {"after": "sales@blog.example", "field": "name", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 27, "name": "SMS settings", "fields": [{"after": "GB", "field": "country", "before": null}, {"after": 3650, "field": "keepDays", "before": 90}, {"after": 10080, "field": "validityMinutes", "before": 1440}], "changed": true}, {"item": 28, "name": "shop", "fields": [{"after": null, "field": "callback", "before": null}, {"after": "normal", "field": "class", "before": null}, {"after": true, "field": "enabled", "before": null}, {"after": 10000, "field": "messagesPerDay", "before": null}, {"after": null, "field": "messagesPerSecond", "before": null}, {"after": 4, "field": "mostBinds", "before": null}, {"after": "shop", "field": "name", "before": null}, {"after": [], "field": "networks", "before": null}, {"after": "sealed 8dce62cb", "field": "passwordHash", "before": null}, {"after": ["SHOP"], "field": "senders", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 29, "name": "provider", "fields": [{"after": true, "field": "bindsAlone", "before": null}, {"after": 0, "field": "cost", "before": null}, {"after": true, "field": "enabled", "before": null}, {"after": null, "field": "heldBy", "before": null}, {"after": null, "field": "messagesPerDay", "before": null}, {"after": null, "field": "messagesPerSecond", "before": null}, {"after": "provider", "field": "name", "before": null}, {"after": [], "field": "nodeIds", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": "automatic", "field": "takeover", "before": null}, {"after": {"tls": false, "host": "198.51.100.1", "kind": "smpp", "mode": "transceiver", "port": 2775, "binds": 1, "idForm": "auto", "window": 10, "password": "sealed dca4076b", "systemId": "us", "sourceNpi": null, "sourceTon": null, "systemType": ""}, "field": "transport", "before": null}], "changed": true}, {"item": 30, "name": "spare", "fields": [{"after": 0, "field": "cost", "before": null}, {"after": true, "field": "enabled", "before": null}, {"after": null, "field": "heldBy", "before": null}, {"after": null, "field": "messagesPerDay", "before": null}, {"after": null, "field": "messagesPerSecond", "before": null}, {"after": "spare", "field": "name", "before": null}, {"after": [], "field": "nodeIds", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": "automatic", "field": "takeover", "before": null}, {"after": {"url": "https://sms.example/send", "body": "{\\"to\\": \\"{to}\\", \\"text\\": \\"{text}\\"}", "kind": "http", "method": "POST", "secret": null, "window": 10, "headers": [], "receipts": {"failed": ["failed"], "expired": [], "idField": "id", "delivered": ["delivered"], "stateField": "status"}, "idPointer": "/id", "receiptKey": "sealed 38c6599d"}, "field": "transport", "before": null}], "changed": true}, {"item": 31, "name": "all", "fields": [{"after": [], "field": "accountIds", "before": null}, {"after": "order", "field": "choice", "before": null}, {"after": [], "field": "classes", "before": null}, {"after": [{"linkId": "01MB7G1RTVSAKKKZEG571E79D3", "weight": 1}], "field": "links", "before": null}, {"after": "all", "field": "name", "before": null}, {"after": 10, "field": "order", "before": null}, {"after": [], "field": "prefixes", "before": null}, {"after": [], "field": "senders", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 32, "name": "stop", "fields": [{"after": {"kind": "opt-out", "text": ""}, "field": "action", "before": null}, {"after": "stop", "field": "name", "before": null}, {"after": [], "field": "numbers", "before": null}, {"after": 10, "field": "order", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": "STOP", "field": "word", "before": null}], "changed": true}, {"item": 33, "name": "complaints", "fields": [{"after": ["447700900666", "4477009007*"], "field": "entries", "before": null}, {"after": "complaints", "field": "name", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 34, "name": "admins", "fields": [{"after": [{"name": "Anna", "number": "+447700900200"}], "field": "members", "before": null}, {"after": "admins", "field": "name", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 35, "name": "router", "fields": [{"after": [{"tls": {"ca": null, "key": null, "verify": false, "serverName": null, "certificate": null}, "fall": 3, "kind": "tcp", "name": "check", "path": "real-server", "port": 22, "rise": 2, "send": null, "expect": null, "inverse": false, "security": "none", "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "field": "checks", "before": null}, {"after": false, "field": "enabled", "before": null}, {"after": "01MB7G1RX6B9K70QX0QYS0VN5Z", "field": "groupId", "before": null}, {"after": "198.51.100.254", "field": "host", "before": null}, {"after": "router", "field": "name", "before": null}, {"after": "Directorate", "field": "sender", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 36, "name": "Redundancy", "fields": [{"after": {"drill": null, "outageToleranceSeconds": 30}, "field": "spec", "before": {"drill": null, "outageToleranceSeconds": 5}}], "changed": true}, {"item": 37, "name": "office", "fields": [{"after": "office", "field": "name", "before": null}, {"after": {"fallback": "manual", "identities": [{"name": "mail", "nodeId": "01MB7FZAA708AY1TM29Y2DNS3N", "priority": 100, "services": [], "addresses": ["198.51.100.25/24"]}], "standbyIds": ["01MB7FZHX7YYZABKD719HWBE9C"], "description": "", "isPreloaded": false, "stableSeconds": 60, "minimumHoldSeconds": 300, "spreadsOverSurvivors": false}, "field": "spec", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 38, "name": "gateways", "fields": [{"after": null, "field": "address", "before": null}, {"after": "standalone", "field": "mode", "before": null}, {"after": "gateways", "field": "name", "before": null}, {"after": "01MB7FZQY7PKVR7CGXGH89X2DG", "field": "nodeAId", "before": null}, {"after": "01JXYZ0000000000000000000S", "field": "nodeBId", "before": null}, {"after": 60, "field": "stableSeconds", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}], "revision": 1, "appliedAt": null, "createdAt": "2027-01-01T02:07:51.196Z", "updatedAt": "2027-01-01T02:07:51.196Z", "operationId": null}, "changed": true, "revision": null, "operation": null}	2027-01-01 02:07:48.595+00
01MB7FXQJECC3JM3523G1C2FDF	e064f271-111f-4760-a227-dc52afef0890	7400bb8b0885ad8131cd6f6639e707cf23ebfe417d9f5a40a9b6648e70137ed2	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	\N	200	{}	{"backups": [{"name": "2027-01-01T02:15:01Z", "hasFiles": true, "databases": ["blog_wp"]}, {"name": "2027-01-01", "hasFiles": true, "databases": []}], "warnings": []}	2027-01-01 02:15:33.453+00
01MB7FXQJECC3JM3523G1C2FDF	882e2518-81d2-47b8-9efb-487f80cbdeb9	ba5b35963060e317aa9726317c4311a872f2d58357f873e1e20519e819676461	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	01MB7G2RQ1T26GA0ZZ5YQAZQQD	202	{"etag": "\\"41\\"", "location": "/api/v1/operations/01MB7G2RQ1T26GA0ZZ5YQAZQQD"}	{"plan": null, "impact": {"servers": [{"id": "01MB7G2MVX3C7PD91FQQJB97HY", "name": "198.51.100.21:80", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G2CNX7SDPDPSM4NR5GNW2"}, {"id": "01MB7G2MVX3C7PD91FQQJB97HZ", "name": "198.51.100.22:80", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G2CNX7SDPDPSM4NR5GNW2"}, {"id": "01MB7G2MXFVAATPRBT2674P4N1", "name": "[2001:db8::21]:53", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G2CPPXP9BRNNSBTJBA316"}, {"id": "01MB7G2MY1ZRB18Y5KVSRASCZ7", "name": "198.51.100.23:8080", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G2CPQP6HFV0H7A4DPFRM8"}, {"id": "01MB7G2N37SF0DTQ6YWZMB6YYH", "name": "198.51.100.31:0", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G2N24D2XM61M0ZX8A3VKR"}, {"id": "01MB7G2NBZ0RMREKJJARFN93Q9", "name": "198.51.100.31:2222", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G2NAJZTKGVX8ZHWSA0KFP"}, {"id": "01MB7G2NENNARS40P7R0JEEW82", "name": "198.51.100.31:0", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G2ND25BJ4N2SBJ9WJH5WA"}, {"id": "01MB7G2P7DNVPJMVKWNTB9SQSY", "name": "198.51.100.31:53", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G2NSAPA5P6YGZCTP43TVC"}, {"id": "01MB7G2P8NTGE3BY1N8GTCHPEV", "name": "198.51.100.31:53", "effect": "created", "connections": 0, "losesTraffic": false, "virtualServiceId": "01MB7G2P85HXMB4R07G8EV6N3M"}], "services": [{"id": "01MB7G2CNX7SDPDPSM4NR5GNW2", "name": "shop", "effect": "created"}, {"id": "01MB7G2CPPXP9BRNNSBTJBA316", "name": "names", "effect": "created"}, {"id": "01MB7G2CPQP6HFV0H7A4DPFRM8", "name": "marked", "effect": "created"}, {"id": "01MB7G2N24D2XM61M0ZX8A3VKR", "name": "web-198-51-100-81", "effect": "created"}, {"id": "01MB7G2NAJZTKGVX8ZHWSA0KFP", "name": "sftp-198-51-100-81", "effect": "created"}, {"id": "01MB7G2ND25BJ4N2SBJ9WJH5WA", "name": "ftps-198-51-100-81", "effect": "created"}, {"id": "01MB7G2NSAPA5P6YGZCTP43TVC", "name": "dns-udp-198-51-100-53", "effect": "created"}, {"id": "01MB7G2P85HXMB4R07G8EV6N3M", "name": "dns-tcp-198-51-100-53", "effect": "created"}], "connections": 0, "closingConnections": 0}, "object": {"id": "01MB7G2CHS2BNS0V9QXY7AGVNJ", "actor": {"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}, "items": [{"id": "01MB7G2CK026C3MEEVTV5ZG36Y", "body": {"spec": {"address": "198.51.100.80", "prefixLength": 24, "preferredDirectorId": "01MB7G0TF7ZB46C3MS0F9JS6EC"}, "tags": ["stage:test", "managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CK026C3MEEVTV5ZG36X", "resource": "address", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CKHGMK957E3N7C6PJPN", "body": {"spec": {"address": "2001:db8::80"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CKHGMK957E3N7C6PJPM", "resource": "address", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CKV36FW0EE4E7YYH6TB", "body": {"spec": {"address": "198.51.100.81", "prefixLength": 24}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CKV36FW0EE4E7YYH6TA", "resource": "address", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CKV36FW0EE4E7YYH6TD", "body": {"spec": {"address": "198.51.100.53", "prefixLength": 24}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CKV36FW0EE4E7YYH6TC", "resource": "address", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CKWT5YA6K2VWX8WM58K", "body": {"name": "web", "spec": {"scheduler": "wrr", "persistence": {"timeoutSeconds": 600}}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CKWT5YA6K2VWX8WM58J", "resource": "policy", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CNVNKRYBVMA48YKW50H", "body": {"spec": {"timeouts": {"tcpSeconds": 700}}}, "action": "update", "objectId": "01KCX4DJ00D0RECT0RSETT0NGS", "resource": "director-settings", "revision": 1, "virtualServiceId": null}, {"id": "01MB7G2CP7B109Q3K08JETBBA8", "body": {"name": "shop", "spec": {"port": 80, "health": {"checks": [{"kind": "http", "target": "/health"}]}, "policy": "web", "address": "198.51.100.80", "protocol": "tcp"}, "tags": ["managed-by:apply/default"], "realServers": [{"spec": {"weight": 2, "address": "198.51.100.21"}}, {"spec": {"address": "198.51.100.22"}}]}, "action": "create", "objectId": "01MB7G2CNX7SDPDPSM4NR5GNW2", "resource": "virtual-service", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CPPXP9BRNNSBTJBA317", "body": {"name": "names", "spec": {"port": 53, "address": "2001:db8::80", "protocol": "udp", "scheduler": "sh"}, "tags": ["managed-by:apply/default"], "realServers": [{"spec": {"address": "2001:db8::21", "forwardingMethod": "tunneling"}}]}, "action": "create", "objectId": "01MB7G2CPPXP9BRNNSBTJBA316", "resource": "virtual-service", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CPQP6HFV0H7A4DPFRM9", "body": {"name": "marked", "spec": {"kind": "firewall-mark", "mark": 7, "family": "ipv4"}, "tags": ["managed-by:apply/default"], "realServers": [{"spec": {"port": 8080, "address": "198.51.100.23", "forwardingMethod": "masquerading"}}]}, "action": "create", "objectId": "01MB7G2CPQP6HFV0H7A4DPFRM8", "resource": "virtual-service", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CPRT0Y6JPP2WG0MH77D", "body": {"name": "spare", "spec": {"email": "admin@hosting.example", "enabled": false, "eabKeyId": "kid-1", "eabHmacKey": null, "directoryUrl": "https://acme.example/directory"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CPRT0Y6JPP2WG0MH77C", "resource": "certificate-authority", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CPS6BQF60XFRKWNE7CY", "body": {"name": "panel", "spec": {"domain": "panel.hosting.example", "service": "panel"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CPS6BQF60XFRKWNE7CX", "resource": "service-domain", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CPS6BQF60XFRKWNE7D0", "body": {"name": "main", "spec": {"nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "sizeBytes": 10737418240}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CPS6BQF60XFRKWNE7CZ", "resource": "store", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CQH0DQ9QB8HPMEP1BPK", "body": {"name": "main", "spec": {"nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "memoryMegabytes": 128}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CQH0DQ9QB8HPMEP1BPJ", "resource": "database-service", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CQQDRC5SXSPB00XMNCD", "body": {"name": "blog", "spec": {"php": true, "store": "main", "limits": {"phpWorkers": 2}, "domains": ["blog.example", "www.blog.example"], "virtualIp": "198.51.100.81", "quotaBytes": 1073741824, "phpSettings": {"memoryLimitMegabytes": 192}}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CQQDRC5SXSPB00XMNCC", "resource": "site", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CQZTMD0W0CCD8G65NV6", "body": {"name": "closed", "spec": {"state": "suspended", "store": "main", "domains": ["closed.example"], "virtualIp": "198.51.100.81"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CQY4468E9NAPRJ3JCMM", "resource": "site", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CQZTMD0W0CCD8G65NV8", "body": {"name": "deploy", "site": "blog", "spec": {"ftps": true, "password": null}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CQZTMD0W0CCD8G65NV7", "resource": "upload-account", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CR2TAKB16PXJFMZASYB", "body": {"name": "blog_wp", "site": "blog", "spec": {"quotaMegabytes": 100}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CR2TAKB16PXJFMZASYA", "resource": "database", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CR3S0R9H1YEWNKZK35E", "body": {"name": "blog_wp", "site": "blog", "spec": {"password": null, "databases": ["blog_wp"]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CR3S0R9H1YEWNKZK35D", "resource": "database-user", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CRC8YF3R1TMY52D0NMQ", "body": {"name": "new-year", "site": "blog", "spec": {"command": null, "schedule": "0 12 1 1 *", "timeZone": "Europe/Paris"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CR971FPXMQZHD41SJWF", "resource": "cron-job", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CRHGM9FBPVGE903MRKK", "body": {"name": "main", "spec": {"contact": "hostmaster@hosting.example", "keyName": "transfer", "addresses": ["198.51.100.53"], "keySecret": null, "nameServers": ["ns1.hosting.example", "ns2.hosting.example"], "secondaries": ["198.51.100.54"]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CRHGM9FBPVGE903MRKJ", "resource": "dns-service", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CRRAWMZ4ZXG2HWJVDWV", "body": {"name": "blog.example", "site": "blog", "spec": {"dnssec": true, "records": [{"name": "shop", "type": "A", "value": "198.51.100.80"}]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CRRAWMZ4ZXG2HWJVDWT", "resource": "dns-zone", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CRY8G27CYP8E9ZR2EV7", "body": {"name": "nightly", "spec": {"time": "03:00", "keptDays": 14}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CRS0CX159BKKTFMN4KR", "resource": "backup-schedule", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CRZ2DA27KNH2M8GZT5A", "body": {"name": "provider", "spec": {"host": "smtp.example", "port": 465, "login": "hosting", "password": null, "encryption": "tls"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CRZ2DA27KNH2M8GZT59", "resource": "mail-relay", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CSDT0E9H2BE0BQMJRZZ", "body": {"name": "main", "spec": {"store": "main", "address": "198.51.100.26", "hostName": "mail.hosting.example"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CSDT0E9H2BE0BQMJRZY", "resource": "mail-service", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CSDT0E9H2BE0BQMJS01", "body": {"name": "blog.example", "site": "blog", "spec": {"acceptsMail": true}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CSDT0E9H2BE0BQMJS00", "resource": "mail-domain", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CSG57S8Q4RG3JNHDRPQ", "body": {"name": "info@blog.example", "site": "blog", "spec": {"password": null, "quotaMegabytes": 100}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CSG57S8Q4RG3JNHDRPP", "resource": "mailbox", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CSHPFHMFER00F9Y8J6C", "body": {"name": "sales@blog.example", "site": "blog", "spec": {"destinations": ["info@blog.example"]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CSHPFHMFER00F9Y8J6B", "resource": "mail-forwarder", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CT71VSGSTSGXE24XHG7", "body": {"spec": {"country": "GB", "keepDays": 3650, "validityMinutes": 10080}}, "action": "update", "objectId": "00000000000000000000000SMS", "resource": "sms-settings", "revision": 0, "virtualServiceId": null}, {"id": "01MB7G2CTCEEVHAYP9G4XFM6R1", "body": {"name": "shop", "spec": {"senders": ["SHOP"], "password": null, "messagesPerDay": 10000}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CTCEEVHAYP9G4XFM6R0", "resource": "sms-account", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CTEY3JBKHDXY7447ZWR", "body": {"name": "provider", "spec": {"transport": {"host": "198.51.100.1", "kind": "smpp", "port": 2775, "password": null, "systemId": "us"}, "bindsAlone": true}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CTEY3JBKHDXY7447ZWQ", "resource": "sms-link", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CTGBSXQJ7B8EZNT2RJ6", "body": {"name": "spare", "spec": {"transport": {"url": "https://sms.example/send", "body": "{\\"to\\": \\"{to}\\", \\"text\\": \\"{text}\\"}", "kind": "http", "method": "POST", "receipts": {"failed": ["failed"], "expired": [], "idField": "id", "delivered": ["delivered"], "stateField": "status"}, "idPointer": "/id", "receiptKey": null}}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CTF0G5482849FZMTNTG", "resource": "sms-link", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CTGBSXQJ7B8EZNT2RJ8", "body": {"name": "all", "spec": {"links": [{"link": "provider"}]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CTGBSXQJ7B8EZNT2RJ7", "resource": "sms-route", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CTHR7MABAZ9Q924FY7X", "body": {"name": "stop", "spec": {"word": "STOP", "action": {"kind": "opt-out", "text": ""}}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CTHR7MABAZ9Q924FY7W", "resource": "sms-keyword", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CTJCKZ0QVQAN8F7ADCX", "body": {"name": "complaints", "spec": {"entries": ["447700900666", "4477009007*"]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CTJCKZ0QVQAN8F7ADCW", "resource": "sms-block-list", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CTQ6MVXKNEWGDCD45FK", "body": {"name": "admins", "spec": {"members": [{"name": "Anna", "number": "447700900200"}]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CTQ6MVXKNEWGDCD45FJ", "resource": "sms-group", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CTRB4YW5G469RC4EPBP", "body": {"name": "router", "spec": {"host": "198.51.100.254", "group": "admins", "checks": [{"kind": "tcp", "port": 22}], "enabled": false}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CTRB4YW5G469RC4EPBN", "resource": "sms-monitor", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CTXAT3C49N1DA4PM741", "body": {"spec": {"outageToleranceSeconds": 30}}, "action": "update", "objectId": "000000000000000000000000HA", "resource": "redundancy", "revision": 0, "virtualServiceId": null}, {"id": "01MB7G2CVM70ZV4DRS7E468RTH", "body": {"name": "office", "spec": {"identities": [{"name": "mail", "nodeId": "01MB7FZAA708AY1TM29Y2DNS3N", "addresses": ["198.51.100.25"]}], "standbyIds": ["01MB7FZHX7YYZABKD719HWBE9C"]}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CVM70ZV4DRS7E468RTG", "resource": "redundancy-group", "revision": null, "virtualServiceId": null}, {"id": "01MB7G2CVNF93MM669SRH825XR", "body": {"name": "gateways", "spec": {"mode": "standalone", "nodeAId": "01MB7FZQY7PKVR7CGXGH89X2DG", "nodeBId": "01JXYZ0000000000000000000S"}, "tags": ["managed-by:apply/default"]}, "action": "create", "objectId": "01MB7G2CVNF93MM669SRH825XQ", "resource": "sms-pair", "revision": null, "virtualServiceId": null}], "state": "applied", "title": "Apply cluster.yaml", "effects": [{"item": 0, "name": "198.51.100.80", "fields": [{"after": "198.51.100.80", "field": "address", "before": null}, {"after": "", "field": "description", "before": null}, {"after": "01MB7G0TF7ZB46C3MS0F9JS6EC", "field": "preferredDirectorId", "before": null}, {"after": 24, "field": "prefixLength", "before": null}, {"after": "virtual-ip", "field": "purpose", "before": null}, {"after": ["stage:test", "managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 1, "name": "2001:db8::80", "fields": [{"after": "2001:db8::80", "field": "address", "before": null}, {"after": "", "field": "description", "before": null}, {"after": null, "field": "preferredDirectorId", "before": null}, {"after": 128, "field": "prefixLength", "before": null}, {"after": "virtual-ip", "field": "purpose", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 2, "name": "198.51.100.81", "fields": [{"after": "198.51.100.81", "field": "address", "before": null}, {"after": "", "field": "description", "before": null}, {"after": null, "field": "preferredDirectorId", "before": null}, {"after": 24, "field": "prefixLength", "before": null}, {"after": "virtual-ip", "field": "purpose", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 3, "name": "198.51.100.53", "fields": [{"after": "198.51.100.53", "field": "address", "before": null}, {"after": "", "field": "description", "before": null}, {"after": null, "field": "preferredDirectorId", "before": null}, {"after": 24, "field": "prefixLength", "before": null}, {"after": "virtual-ip", "field": "purpose", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 4, "name": "web", "fields": [{"after": "", "field": "description", "before": null}, {"after": null, "field": "forwardingMethod", "before": null}, {"after": null, "field": "health", "before": null}, {"after": false, "field": "isDefault", "before": null}, {"after": "web", "field": "name", "before": null}, {"after": {"engine": null, "prefixLength": null, "timeoutSeconds": 600}, "field": "persistence", "before": null}, {"after": null, "field": "pool", "before": null}, {"after": "wrr", "field": "scheduler", "before": null}, {"after": [], "field": "schedulerFlags", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 5, "name": "cluster", "fields": [{"after": {"tcpSeconds": 700}, "field": "timeouts", "before": null}], "changed": true}, {"item": 6, "name": "shop", "fields": [{"after": null, "field": "directorIds", "before": null}, {"after": {"checks": [{"body": null, "fall": 3, "host": null, "kind": "http", "name": "check", "path": "real-server", "port": null, "rise": 2, "expect": null, "method": "GET", "target": "/health", "headers": [], "inverse": false, "statuses": [{"to": 399, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "field": "health", "before": null}, {"after": true, "field": "enabled", "before": null}, {"after": "tcp 198.51.100.80:80", "field": "key", "before": null}, {"after": "shop", "field": "name", "before": null}, {"after": false, "field": "onePacket", "before": null}, {"after": ["health"], "field": "overrides", "before": null}, {"after": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "field": "persistence", "before": null}, {"after": "01MB7G2CKWT5YA6K2VWX8WM58J", "field": "policy", "before": null}, {"after": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "field": "pool", "before": null}, {"after": "wrr", "field": "scheduler", "before": null}, {"after": [], "field": "schedulerFlags", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 7, "name": "names", "fields": [{"after": null, "field": "directorIds", "before": null}, {"after": {"checks": [], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "field": "health", "before": null}, {"after": true, "field": "enabled", "before": null}, {"after": "udp [2001:db8::80]:53", "field": "key", "before": null}, {"after": "names", "field": "name", "before": null}, {"after": false, "field": "onePacket", "before": null}, {"after": ["scheduler"], "field": "overrides", "before": null}, {"after": null, "field": "persistence", "before": null}, {"after": null, "field": "policy", "before": null}, {"after": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "field": "pool", "before": null}, {"after": "sh", "field": "scheduler", "before": null}, {"after": [], "field": "schedulerFlags", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 8, "name": "marked", "fields": [{"after": null, "field": "directorIds", "before": null}, {"after": {"checks": [], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "field": "health", "before": null}, {"after": true, "field": "enabled", "before": null}, {"after": "fwmark 7 ipv4", "field": "key", "before": null}, {"after": "marked", "field": "name", "before": null}, {"after": false, "field": "onePacket", "before": null}, {"after": [], "field": "overrides", "before": null}, {"after": null, "field": "persistence", "before": null}, {"after": null, "field": "policy", "before": null}, {"after": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "field": "pool", "before": null}, {"after": "wlc", "field": "scheduler", "before": null}, {"after": [], "field": "schedulerFlags", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 9, "name": "spare", "fields": [{"after": "https://acme.example/directory", "field": "directoryUrl", "before": null}, {"after": "sealed 501bb434", "field": "eabHmacKey", "before": null}, {"after": "kid-1", "field": "eabKeyId", "before": null}, {"after": "admin@hosting.example", "field": "email", "before": null}, {"after": false, "field": "enabled", "before": null}, {"after": 100, "field": "maxNames", "before": null}, {"after": "spare", "field": "name", "before": null}, {"after": "", "field": "nameServers", "before": null}, {"after": 100, "field": "priority", "before": null}, {"after": "", "field": "profile", "before": null}, {"after": "", "field": "publicAddresses", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": "", "field": "trustedRoots", "before": null}, {"after": 80, "field": "validationPort", "before": null}], "changed": true}, {"item": 10, "name": "panel", "fields": [{"after": "panel.hosting.example", "field": "domain", "before": null}, {"after": "panel", "field": "name", "before": null}, {"after": "panel", "field": "service", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 11, "name": "main", "fields": [{"after": "", "field": "description", "before": null}, {"after": null, "field": "device", "before": null}, {"after": 31543700, "field": "fsid", "before": null}, {"after": false, "field": "isDefault", "before": null}, {"after": "machine", "field": "kind", "before": null}, {"after": "main", "field": "name", "before": null}, {"after": null, "field": "nfsVersion", "before": null}, {"after": "01MB7G02V6JE7F0GWAXMRHJF35", "field": "nodeId", "before": null}, {"after": null, "field": "path", "before": null}, {"after": null, "field": "quotaPath", "before": null}, {"after": null, "field": "replica", "before": null}, {"after": null, "field": "servers", "before": null}, {"after": 10737418240, "field": "sizeBytes", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 12, "name": "main", "fields": [{"after": false, "field": "acceptsDataLoss", "before": null}, {"after": null, "field": "address", "before": null}, {"after": null, "field": "external", "before": null}, {"after": "01MB7G02V6JE7F0GWAXMRHJF35", "field": "founderId", "before": null}, {"after": 128, "field": "memoryMegabytes", "before": null}, {"after": "main", "field": "name", "before": null}, {"after": "01MB7G02V6JE7F0GWAXMRHJF35", "field": "nodeId", "before": null}, {"after": 7406, "field": "port", "before": null}, {"after": null, "field": "prefixLength", "before": null}, {"after": null, "field": "standbyNodeId", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 13, "name": "blog", "fields": [{"after": "enabled", "field": "automaticHttps", "before": null}, {"after": null, "field": "certificate", "before": null}, {"after": null, "field": "certificateKey", "before": null}, {"after": "", "field": "description", "before": null}, {"after": "", "field": "documentRoot", "before": null}, {"after": ["blog.example"], "field": "domains", "before": null}, {"after": false, "field": "keepsFilesOpen", "before": null}, {"after": {"phpWorkers": 2}, "field": "limits", "before": null}, {"after": "blog", "field": "name", "before": null}, {"after": true, "field": "php", "before": null}, {"after": {"memoryLimitMegabytes": 192}, "field": "phpSettings", "before": null}, {"after": 1073741824, "field": "quotaBytes", "before": null}, {"after": 0, "field": "quotaFiles", "before": null}, {"after": false, "field": "redirectsToHttps", "before": null}, {"after": "active", "field": "state", "before": null}, {"after": false, "field": "stoppedByGrant", "before": null}, {"after": "01MB7G2CPS6BQF60XFRKWNE7CZ", "field": "storeId", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": 46070, "field": "uid", "before": null}, {"after": false, "field": "usesApache", "before": null}, {"after": "198.51.100.81", "field": "virtualIp", "before": null}], "changed": true}, {"item": 14, "name": "closed", "fields": [{"after": "enabled", "field": "automaticHttps", "before": null}, {"after": null, "field": "certificate", "before": null}, {"after": null, "field": "certificateKey", "before": null}, {"after": "", "field": "description", "before": null}, {"after": "", "field": "documentRoot", "before": null}, {"after": ["closed.example"], "field": "domains", "before": null}, {"after": false, "field": "keepsFilesOpen", "before": null}, {"after": {}, "field": "limits", "before": null}, {"after": "closed", "field": "name", "before": null}, {"after": true, "field": "php", "before": null}, {"after": {}, "field": "phpSettings", "before": null}, {"after": 0, "field": "quotaBytes", "before": null}, {"after": 0, "field": "quotaFiles", "before": null}, {"after": false, "field": "redirectsToHttps", "before": null}, {"after": "suspended", "field": "state", "before": null}, {"after": false, "field": "stoppedByGrant", "before": null}, {"after": "01MB7G2CPS6BQF60XFRKWNE7CZ", "field": "storeId", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": 33474, "field": "uid", "before": null}, {"after": false, "field": "usesApache", "before": null}, {"after": "198.51.100.81", "field": "virtualIp", "before": null}], "changed": true}, {"item": 15, "name": "blog/deploy", "fields": [{"after": true, "field": "ftps", "before": null}, {"after": "deploy", "field": "name", "before": null}, {"after": "sealed 39cde013", "field": "password", "before": null}, {"after": [], "field": "publicKeys", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 16, "name": "blog/blog_wp", "fields": [{"after": "blog_wp", "field": "name", "before": null}, {"after": 100, "field": "quotaMegabytes", "before": null}, {"after": "01MB7G2CQH0DQ9QB8HPMEP1BPJ", "field": "service", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 17, "name": "blog/blog_wp", "fields": [{"after": "read-write", "field": "access", "before": null}, {"after": ["01MB7G2CR2TAKB16PXJFMZASYA"], "field": "databases", "before": null}, {"after": "blog_wp", "field": "name", "before": null}, {"after": "sealed e91274af", "field": "password", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 18, "name": "blog/new-year", "fields": [{"after": "php html/index.php", "field": "command", "before": null}, {"after": true, "field": "enabled", "before": null}, {"after": "new-year", "field": "name", "before": null}, {"after": "0 12 1 1 *", "field": "schedule", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": 3600, "field": "timeLimitSeconds", "before": null}, {"after": "Europe/Paris", "field": "timeZone", "before": null}], "changed": true}, {"item": 19, "name": "main", "fields": [{"after": ["198.51.100.53"], "field": "addresses", "before": null}, {"after": "hostmaster@hosting.example", "field": "contact", "before": null}, {"after": "transfer", "field": "keyName", "before": null}, {"after": "sealed b9bae6f4", "field": "keySecret", "before": null}, {"after": "main", "field": "name", "before": null}, {"after": ["ns1.hosting.example", "ns2.hosting.example"], "field": "nameServers", "before": null}, {"after": ["198.51.100.54"], "field": "secondaries", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 20, "name": "blog/blog.example", "fields": [{"after": true, "field": "dnssec", "before": null}, {"after": "blog.example", "field": "domain", "before": null}, {"after": "blog.example", "field": "name", "before": null}, {"after": [{"ttl": 3600, "name": "shop", "type": "A", "value": "198.51.100.80"}], "field": "records", "before": null}, {"after": {"publicKey": "wGPwgxYB+367FA9KeLBDfE7NQ5GAlB8vpU3xONO/251eOsUphVugtNGKOkjp3YkUJcqrlM84Ryziko8cGiTZPw==", "privateKeyPem": "sealed 7fb7c2a8"}, "field": "signingKey", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 21, "name": "nightly", "fields": [{"after": 14, "field": "keptDays", "before": null}, {"after": "nightly", "field": "name", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": "03:00", "field": "time", "before": null}], "changed": true}, {"item": 22, "name": "provider", "fields": [{"after": "tls", "field": "encryption", "before": null}, {"after": "smtp.example", "field": "host", "before": null}, {"after": "hosting", "field": "login", "before": null}, {"after": "provider", "field": "name", "before": null}, {"after": "sealed 0e0284e5", "field": "password", "before": null}, {"after": 465, "field": "port", "before": null}, {"after": "", "field": "sender", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 23, "name": "main", "fields": [{"after": "198.51.100.26", "field": "address", "before": null}, {"after": {"keyPem": "sealed a359f0de", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBcjCCARegAwIBAgIQcRY5T1p8mdXoydebIE9/LTAKBggqhkjOPQQDAjAfMR0w\\nGwYDVQQDExRtYWlsLmhvc3RpbmcuZXhhbXBsZTAeFw0yNjEyMzEwMjA4MjFaFw0z\\nNjEyMjkwMjA4MjFaMB8xHTAbBgNVBAMTFG1haWwuaG9zdGluZy5leGFtcGxlMFkw\\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEKiGCIKs8gFKn7yNaLeL8Teq8jjNBpijD\\nW4NlUkc6sxmiy7HJLZGo7I+BSNw/YvjSFTVDvN+XP7p5HZFB+W4H1KM1MDMwDAYD\\nVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYBBQUHAwEw\\nCgYIKoZIzj0EAwIDSQAwRgIhALvqWAcGO22D0ysw3ys+QpEUYTk2iiOa7656X8pH\\nwW2yAiEAuAeCRR+XesQ3vz+vpL0xCyKCteVH29BYX/1Zts/tg2Y=\\n-----END CERTIFICATE-----\\n"}, "field": "certificate", "before": null}, {"after": "mail.hosting.example", "field": "hostName", "before": null}, {"after": "main", "field": "name", "before": null}, {"after": 24, "field": "prefixLength", "before": null}, {"after": 46502, "field": "queueUid", "before": null}, {"after": "sealed f69382b4", "field": "sitesPassword", "before": null}, {"after": "01MB7G2CPS6BQF60XFRKWNE7CZ", "field": "store", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 24, "name": "blog/blog.example", "fields": [{"after": true, "field": "acceptsMail", "before": null}, {"after": {"publicKey": "MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAiHmgA/H6pTJ2/Ui/SKkFu2NOryQsAriPFNI49Rrcqh6S4U1RsJ0/obL7oBtbqOG+yutB02OoDwXTjTla/0H0CFn6+zBRdiocUi/QA6H8Ja/N3j2+tj57/2oT3KmLHOLyH4a4gLMvyqxyzktICi+UAxQXdgMG0VnvmPnKJnlA/tZ5AuRCqy/Pcdx4vMkZzd9rOcfH7GEpjth+bZgQ/MO8bH39wyde0K6O+EOuEsoW3E7UsO+IQ17SJpbCyY2w/ewDe/JC03l4uEPr6/q4QWdjSdUHDpH7n7GTVyE+UmiUkcJA5m81yg3xis7G8J/rWjGgmWKyr9U/oDcp7OFTj3thuQIDAQAB", "privateKeyPem": "sealed 50d780dc"}, "field": "dkimKey", "before": null}, {"after": "blog.example", "field": "name", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 25, "name": "blog/info@blog.example", "fields": [{"after": "info@blog.example", "field": "name", "before": null}, {"after": "sealed 86016eb5", "field": "password", "before": null}, {"after": 100, "field": "quotaMegabytes", "before": null}, {"after": 100, "field": "recipientsPerHour", "before": null}, {"after": "", "field": "replySubject", "before": null}, {"after": "", "field": "replyText", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 26, "name": "blog/sales@blog.example", "fields": [{"after": ["info@blog.example"], "field": "destinations", "before": null}, {"after": "sales@blog.example", "field": "name", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 27, "name": "SMS settings", "fields": [{"after": "GB", "field": "country", "before": null}, {"after": 3650, "field": "keepDays", "before": 90}, {"after": 10080, "field": "validityMinutes", "before": 1440}], "changed": true}, {"item": 28, "name": "shop", "fields": [{"after": null, "field": "callback", "before": null}, {"after": "normal", "field": "class", "before": null}, {"after": true, "field": "enabled", "before": null}, {"after": 10000, "field": "messagesPerDay", "before": null}, {"after": null, "field": "messagesPerSecond", "before": null}, {"after": 4, "field": "mostBinds", "before": null}, {"after": "shop", "field": "name", "before": null}, {"after": [], "field": "networks", "before": null}, {"after": "sealed ab65859c", "field": "passwordHash", "before": null}, {"after": ["SHOP"], "field": "senders", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 29, "name": "provider", "fields": [{"after": true, "field": "bindsAlone", "before": null}, {"after": 0, "field": "cost", "before": null}, {"after": true, "field": "enabled", "before": null}, {"after": null, "field": "heldBy", "before": null}, {"after": null, "field": "messagesPerDay", "before": null}, {"after": null, "field": "messagesPerSecond", "before": null}, {"after": "provider", "field": "name", "before": null}, {"after": [], "field": "nodeIds", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": "automatic", "field": "takeover", "before": null}, {"after": {"tls": false, "host": "198.51.100.1", "kind": "smpp", "mode": "transceiver", "port": 2775, "binds": 1, "idForm": "auto", "window": 10, "password": "sealed 334246f2", "systemId": "us", "sourceNpi": null, "sourceTon": null, "systemType": ""}, "field": "transport", "before": null}], "changed": true}, {"item": 30, "name": "spare", "fields": [{"after": 0, "field": "cost", "before": null}, {"after": true, "field": "enabled", "before": null}, {"after": null, "field": "heldBy", "before": null}, {"after": null, "field": "messagesPerDay", "before": null}, {"after": null, "field": "messagesPerSecond", "before": null}, {"after": "spare", "field": "name", "before": null}, {"after": [], "field": "nodeIds", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": "automatic", "field": "takeover", "before": null}, {"after": {"url": "https://sms.example/send", "body": "{\\"to\\": \\"{to}\\", \\"text\\": \\"{text}\\"}", "kind": "http", "method": "POST", "secret": null, "window": 10, "headers": [], "receipts": {"failed": ["failed"], "expired": [], "idField": "id", "delivered": ["delivered"], "stateField": "status"}, "idPointer": "/id", "receiptKey": "sealed 2c935f5f"}, "field": "transport", "before": null}], "changed": true}, {"item": 31, "name": "all", "fields": [{"after": [], "field": "accountIds", "before": null}, {"after": "order", "field": "choice", "before": null}, {"after": [], "field": "classes", "before": null}, {"after": [{"linkId": "01MB7G2CTEY3JBKHDXY7447ZWQ", "weight": 1}], "field": "links", "before": null}, {"after": "all", "field": "name", "before": null}, {"after": 10, "field": "order", "before": null}, {"after": [], "field": "prefixes", "before": null}, {"after": [], "field": "senders", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 32, "name": "stop", "fields": [{"after": {"kind": "opt-out", "text": ""}, "field": "action", "before": null}, {"after": "stop", "field": "name", "before": null}, {"after": [], "field": "numbers", "before": null}, {"after": 10, "field": "order", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}, {"after": "STOP", "field": "word", "before": null}], "changed": true}, {"item": 33, "name": "complaints", "fields": [{"after": ["447700900666", "4477009007*"], "field": "entries", "before": null}, {"after": "complaints", "field": "name", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 34, "name": "admins", "fields": [{"after": [{"name": "Anna", "number": "+447700900200"}], "field": "members", "before": null}, {"after": "admins", "field": "name", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 35, "name": "router", "fields": [{"after": [{"tls": {"ca": null, "key": null, "verify": false, "serverName": null, "certificate": null}, "fall": 3, "kind": "tcp", "name": "check", "path": "real-server", "port": 22, "rise": 2, "send": null, "expect": null, "inverse": false, "security": "none", "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "field": "checks", "before": null}, {"after": false, "field": "enabled", "before": null}, {"after": "01MB7G2CTQ6MVXKNEWGDCD45FJ", "field": "groupId", "before": null}, {"after": "198.51.100.254", "field": "host", "before": null}, {"after": "router", "field": "name", "before": null}, {"after": "Directorate", "field": "sender", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 36, "name": "Redundancy", "fields": [{"after": {"drill": null, "outageToleranceSeconds": 30}, "field": "spec", "before": {"drill": null, "outageToleranceSeconds": 5}}], "changed": true}, {"item": 37, "name": "office", "fields": [{"after": "office", "field": "name", "before": null}, {"after": {"fallback": "manual", "identities": [{"name": "mail", "nodeId": "01MB7FZAA708AY1TM29Y2DNS3N", "priority": 100, "services": [], "addresses": ["198.51.100.25/24"]}], "standbyIds": ["01MB7FZHX7YYZABKD719HWBE9C"], "description": "", "isPreloaded": false, "stableSeconds": 60, "minimumHoldSeconds": 300, "spreadsOverSurvivors": false}, "field": "spec", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}, {"item": 38, "name": "gateways", "fields": [{"after": null, "field": "address", "before": null}, {"after": "standalone", "field": "mode", "before": null}, {"after": "gateways", "field": "name", "before": null}, {"after": "01MB7FZQY7PKVR7CGXGH89X2DG", "field": "nodeAId", "before": null}, {"after": "01JXYZ0000000000000000000S", "field": "nodeBId", "before": null}, {"after": 60, "field": "stableSeconds", "before": null}, {"after": ["managed-by:apply/default"], "field": "tags", "before": null}], "changed": true}], "revision": 41, "appliedAt": "2027-01-01T02:08:19.839Z", "createdAt": "2027-01-01T02:08:19.840Z", "updatedAt": "2027-01-01T02:08:19.840Z", "operationId": "01MB7G2RQ1T26GA0ZZ5YQAZQQD"}, "changed": true, "revision": 1, "operation": {"id": "01MB7G2RQ1T26GA0ZZ5YQAZQQD", "log": [{"at": "2027-01-01T02:08:25.592Z", "line": "Sending the change to 7 nodes."}], "kind": "change-set.apply", "actor": {"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}, "error": null, "state": "running", "steps": [{"name": "store", "state": "succeeded", "title": "Save the configuration", "detail": null, "startedAt": "2027-01-01T02:08:24.313Z", "finishedAt": "2027-01-01T02:08:24.313Z"}, {"name": "apply", "state": "running", "title": "Apply the change on the nodes", "detail": null, "startedAt": "2027-01-01T02:08:25.591Z", "finishedAt": null}, {"name": "apply:node-1", "state": "pending", "title": "Apply configuration 2 on node-1", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "apply:mail-1", "state": "pending", "title": "Apply configuration 2 on mail-1", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "apply:spare-1", "state": "pending", "title": "Apply configuration 2 on spare-1", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "apply:sms-1", "state": "pending", "title": "Apply configuration 3 on sms-1", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "apply:web-1", "state": "pending", "title": "Apply configuration 2 on web-1", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "apply:director-1", "state": "pending", "title": "Apply configuration 2 on director-1", "detail": null, "startedAt": null, "finishedAt": null}, {"name": "apply:sms-2", "state": "pending", "title": "Apply configuration 1 on sms-2", "detail": null, "startedAt": null, "finishedAt": null}], "title": "Apply 39 changes: Apply cluster.yaml", "result": null, "percent": 50, "subject": {"id": "01MB7G2CHS2BNS0V9QXY7AGVNJ", "name": "Apply cluster.yaml", "type": "change-set"}, "warning": null, "revision": 3, "createdAt": "2027-01-01T02:08:19.840Z", "updatedAt": "2027-01-01T02:08:25.591Z", "finishedAt": null}}	2027-01-01 02:08:11.426+00
01MB7FXQJECC3JM3523G1C2FDF	69109ea9-e3ac-43d5-95a7-e30b0a3fc3be	d36521498026f79eb6fffa98860026db3edd71b400549a89b03090d8b6eddefb	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	\N	201	{"etag": "\\"1\\"", "location": "/api/v1/webhooks/01MB7G2V1KZ4PPYH43AVZP3R2R"}	{"id": "01MB7G2V1KZ4PPYH43AVZP3R2R", "name": "chat", "spec": {"url": "https://hooks.example/directorate", "enabled": false, "subjectId": null, "eventTypes": [], "severities": ["error"]}, "tags": ["managed-by:apply/default"], "secret": null, "status": {"secrets": [{"createdAt": "2027-01-01T02:08:26.608Z", "expiresAt": null}], "waiting": 0, "disabledReason": null}, "revision": 1, "createdAt": "2027-01-01T02:08:26.610Z", "updatedAt": "2027-01-01T02:08:26.610Z"}	2027-01-01 02:08:26.545+00
01MB7FXQJECC3JM3523G1C2FDF	5e06c4d1-926a-4b5a-8f56-89e2d3dd625a	ed2d89ce156277424757f1f619f669a479b760bd82ecabf30d6a93fd62cc1677	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	01MB7G69AA1NWMCJYZ76GVZ4AD	202	{"etag": "\\"1\\"", "location": "/api/v1/operations/01MB7G69AA1NWMCJYZ76GVZ4AD"}	{"hint": "Browsers will show a warning for www.uploaded.example, which the certificate does not cover.", "plan": null, "impact": {"servers": [], "services": [], "connections": 0, "closingConnections": 0}, "object": {"id": "01MB7G663S40S9GGQWF6H5GQ0G", "uid": 33714, "name": "uploaded", "spec": {"php": false, "state": "active", "store": "main", "limits": {"processes": 256, "cpuPercent": 0, "phpWorkers": 16, "mailsPerHour": 100, "memoryMegabytes": 2048}, "domains": ["uploaded.example"], "virtualIp": "198.51.100.81", "quotaBytes": 0, "quotaFiles": 0, "usesApache": false, "certificate": {"key": null, "chain": "-----BEGIN CERTIFICATE-----\\nMIIBlzCCAT6gAwIBAgIUTTjd+WakAxSckpHRj/3a638+mv8wCgYIKoZIzj0EAwIw\\nEjEQMA4GA1UEAwwHZml4dHVyZTAgFw0yNzAxMDEwMjEwMTFaGA8yMTI2MTIwODAy\\nMTAxMVowEjEQMA4GA1UEAwwHZml4dHVyZTBZMBMGByqGSM49AgEGCCqGSM49AwEH\\nA0IABPQ3tpbbwFr8XNdQwhawExWLEEAFpVO1Y6qV+KW7Ix9m/p9E82Bopp0jjucF\\nZMFSE7VdaJbu2BvQHOMJCBszgkujcDBuMB0GA1UdDgQWBBQNfP54SX8sUJDjaYiG\\nfhZAUUNnjjAfBgNVHSMEGDAWgBQNfP54SX8sUJDjaYiGfhZAUUNnjjAPBgNVHRMB\\nAf8EBTADAQH/MBsGA1UdEQQUMBKCEHVwbG9hZGVkLmV4YW1wbGUwCgYIKoZIzj0E\\nAwIDRwAwRAIgFRNeXJEucyXoBT9ix+rCBrPw4DKav5lPFUJpZyM7+jMCIA/Le3Li\\ncnNUQCIkLqMi+Urcqg5hTG3Y90REX04g/T1d\\n-----END CERTIFICATE-----", "redirect": false}, "description": "", "phpSettings": {}, "documentRoot": "", "automaticHttps": "enabled", "keepsFilesOpen": false}, "tags": [], "title": "uploaded.example", "status": {"php": {"versions": ["8.2"], "limitHits": [], "unenforcedOn": [{"node": "web-1", "reason": "/sys/fs/cgroup lacks these cgroup controllers: memory, cpu, pids"}]}, "move": null, "nodes": [{"name": "web-1", "since": null, "state": "waiting", "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "reason": "web-1 has not set up the site yet."}], "state": "down", "copies": [], "reason": "Not served by web-1: web-1 has not set up the site yet.", "forecast": null, "usedBytes": null, "usedFiles": null, "archivedAt": null, "certificate": {"names": ["uploaded.example"], "issuer": "fixture", "expiresAt": "2126-12-08T02:10:11.000Z", "notBefore": "2027-01-01T02:10:11.000Z"}, "automaticHttps": {"names": [], "state": "off", "reason": "The site has an uploaded certificate.", "renewsAt": null, "authority": null, "nextCheckAt": null}}, "revision": 1, "createdAt": "2027-01-01T02:10:16.313Z", "updatedAt": "2027-01-01T02:10:16.313Z"}, "changed": true, "revision": 2, "operation": {"id": "01MB7G69AA1NWMCJYZ76GVZ4AD", "log": [{"at": "2027-01-01T02:10:40.252Z", "line": "Sending the change to 1 node."}], "kind": "site.create", "actor": {"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}, "error": null, "state": "running", "steps": [{"name": "store", "state": "succeeded", "title": "Save the configuration", "detail": null, "startedAt": "2027-01-01T02:10:22.151Z", "finishedAt": "2027-01-01T02:10:22.151Z"}, {"name": "apply", "state": "running", "title": "Apply the change on the nodes", "detail": null, "startedAt": "2027-01-01T02:10:39.719Z", "finishedAt": null}, {"name": "apply:web-1", "state": "pending", "title": "Apply configuration 4 on web-1", "detail": null, "startedAt": null, "finishedAt": null}], "title": "Create the site uploaded.example", "result": null, "percent": 50, "subject": {"id": "01MB7G663S40S9GGQWF6H5GQ0G", "name": "uploaded", "type": "site"}, "warning": null, "revision": 3, "createdAt": "2027-01-01T02:10:13.338Z", "updatedAt": "2027-01-01T02:10:39.938Z", "finishedAt": null}}	2027-01-01 02:10:12.854+00
01MB7FXQJECC3JM3523G1C2FDF	db196b37-a76c-4eda-ba3d-dd58092257b7	419ba3ffb4a0962a214641eab69d6be78ac57a9925f38e1f5dfec45f265ca389	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	\N	201	{"etag": "\\"1\\"", "location": "/api/v1/users/01MB7G2W4FH70RRFZ4SHCGVC87"}	{"id": "01MB7G2W4FH70RRFZ4SHCGVC87", "name": "anna", "spec": {"role": "viewer", "enabled": true, "displayName": ""}, "tags": ["managed-by:apply/default"], "status": {"origin": "own", "lastLogInAt": null, "lockedUntil": null, "hasSecondFactor": false, "mustChangePassword": true}, "revision": 1, "createdAt": "2027-01-01T02:08:27.733Z", "updatedAt": "2027-01-01T02:08:27.733Z"}	2027-01-01 02:08:27.242+00
01MB7FXQJECC3JM3523G1C2FDF	62f568aa-3ae3-458f-9959-c49e5fbd95b8	fa0603d57d4a6382072c5584d4ef5e64e6d44ae595158f3061eacb496dee3a9c	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	01MB7GEW5J1DNWZ7G07BE7EB4M	202	{"etag": "\\"1\\"", "location": "/api/v1/operations/01MB7GEW5J1DNWZ7G07BE7EB4M"}	{"plan": null, "impact": {"servers": [], "services": [], "connections": 0, "closingConnections": 0}, "object": {"id": "01MB7G2CQQDRC5SXSPB00XMNCC", "uid": 46070, "name": "blog", "spec": {"php": true, "state": "active", "store": "main", "limits": {"processes": 256, "cpuPercent": 0, "phpWorkers": 2, "mailsPerHour": 100, "memoryMegabytes": 2048}, "domains": ["blog.example"], "virtualIp": "198.51.100.81", "quotaBytes": 1073741824, "quotaFiles": 0, "usesApache": false, "certificate": null, "description": "", "phpSettings": {"memoryLimitMegabytes": 192}, "documentRoot": "", "automaticHttps": "enabled", "keepsFilesOpen": false}, "tags": ["managed-by:apply/default"], "title": "blog.example", "status": {"php": {"versions": ["8.2"], "limitHits": [], "unenforcedOn": [{"node": "web-1", "reason": "/sys/fs/cgroup lacks these cgroup controllers: memory, cpu, pids"}]}, "move": null, "nodes": [{"name": "web-1", "since": "2027-01-01T02:11:06.238Z", "state": "serving", "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "reason": "is served"}], "state": "up", "copies": [], "reason": "Served by web-1.", "forecast": null, "usedBytes": 0, "usedFiles": 2, "archivedAt": null, "certificate": {"names": ["blog.example", "www.blog.example"], "issuer": "Pebble Intermediate CA 48f2ea", "expiresAt": "2126-12-08T02:14:11.000Z", "notBefore": "2027-01-01T02:14:12.000Z"}, "automaticHttps": {"names": [{"name": "blog.example", "reason": null, "isSecured": true}, {"name": "www.blog.example", "reason": null, "isSecured": true}], "state": "secured", "reason": "", "renewsAt": null, "authority": "pebble", "nextCheckAt": null}}, "revision": 1, "createdAt": "2027-01-01T02:08:19.840Z", "updatedAt": "2027-01-01T02:08:19.840Z"}, "changed": true, "revision": null, "operation": {"id": "01MB7GEW5J1DNWZ7G07BE7EB4M", "log": [{"at": "2027-01-01T02:15:01.944Z", "line": "Sending the change to 1 node."}], "kind": "backup.create", "actor": {"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}, "error": null, "state": "running", "steps": [{"name": "store", "state": "succeeded", "title": "Save the configuration", "detail": null, "startedAt": "2027-01-01T02:15:01.119Z", "finishedAt": "2027-01-01T02:15:01.119Z"}, {"name": "apply", "state": "running", "title": "Apply the change on the nodes", "detail": null, "startedAt": "2027-01-01T02:15:01.926Z", "finishedAt": null}, {"name": "backup:web-1", "state": "pending", "title": "Back up the files and the database blog_wp on web-1", "detail": null, "startedAt": null, "finishedAt": null}], "title": "Back up the site blog", "result": null, "percent": 50, "subject": {"id": "01MB7G2CQQDRC5SXSPB00XMNCC", "name": "blog", "type": "site"}, "warning": null, "revision": 3, "createdAt": "2027-01-01T02:15:01.028Z", "updatedAt": "2027-01-01T02:15:01.928Z", "finishedAt": null}}	2027-01-01 02:15:00.905+00
01MB7FXQJECC3JM3523G1C2FDF	297aaa2a-df23-4fe6-a44a-b38f65d23a7c	240fe7a751c5c83b887079ae94e9327144e3137efd7ad71024969a9d57b51183	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	01MB7G7KCBN3P73MGMS84ZXMB7	202	{"etag": "\\"1\\"", "location": "/api/v1/operations/01MB7G7KCBN3P73MGMS84ZXMB7"}	{"plan": null, "impact": {"servers": [], "services": [], "connections": 0, "closingConnections": 0}, "object": {"id": "01MB7G7HFPXTQ96BDTRYNMPHGM", "name": "pebble", "spec": {"email": "", "enabled": true, "profile": "", "eabKeyId": "", "maxNames": 100, "priority": 100, "eabHmacKey": null, "nameServers": "198.51.100.1:8053", "directoryUrl": "https://198.51.100.1:14000/dir", "trustedRoots": "-----BEGIN CERTIFICATE-----\\nMIIBjDCCATKgAwIBAgIUTt+8fP9m+k7mJOdH/cp8f3j60PUwCgYIKoZIzj0EAwIw\\nEjEQMA4GA1UEAwwHZml4dHVyZTAgFw0yNzAxMDEwMjEwNDNaGA8yMTI2MTIwODAy\\nMTA0M1owEjEQMA4GA1UEAwwHZml4dHVyZTBZMBMGByqGSM49AgEGCCqGSM49AwEH\\nA0IABKyoxzCY5Zc12oogETijxeXj1K9HKk5h+/BUsPSbS8u8r9ZrKnJOaa2FrCSp\\n+F3wvs/a0NnJ8bOfxiJjh+BUMEujZDBiMB0GA1UdDgQWBBSPUrZ4GQDL9f0jFD5J\\n5kcmpBkKjTAfBgNVHSMEGDAWgBSPUrZ4GQDL9f0jFD5J5kcmpBkKjTAPBgNVHRMB\\nAf8EBTADAQH/MA8GA1UdEQQIMAaHBMYzZAEwCgYIKoZIzj0EAwIDSAAwRQIgZS2U\\n/hqmVOrvBUvLLn5t2keveFchxWJ0BrkfKTU3PP8CIQDwCFGv49EGQgbwYxIXq5AN\\n4KiG4tiI1Uwai254QLjSWQ==\\n-----END CERTIFICATE-----\\n", "validationPort": 80, "publicAddresses": "198.51.100.31"}, "tags": [], "status": {"state": "connecting", "reason": "", "termsUrl": null}, "revision": 1, "createdAt": "2027-01-01T02:11:00.727Z", "updatedAt": "2027-01-01T02:11:00.727Z"}, "changed": true, "revision": 3, "operation": {"id": "01MB7G7KCBN3P73MGMS84ZXMB7", "log": [{"at": "2027-01-01T02:11:53.354Z", "line": "Sending the change to 1 node."}], "kind": "certificate-authority.create", "actor": {"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}, "error": null, "state": "running", "steps": [{"name": "store", "state": "succeeded", "title": "Save the configuration", "detail": null, "startedAt": "2027-01-01T02:11:04.579Z", "finishedAt": "2027-01-01T02:11:04.579Z"}, {"name": "apply", "state": "running", "title": "Apply the change on the nodes", "detail": null, "startedAt": "2027-01-01T02:11:51.628Z", "finishedAt": null}, {"name": "apply:web-1", "state": "pending", "title": "Apply configuration 5 on web-1", "detail": null, "startedAt": null, "finishedAt": null}], "title": "Add the certificate authority pebble", "result": null, "percent": 50, "subject": {"id": "01MB7G7HFPXTQ96BDTRYNMPHGM", "name": "pebble", "type": "certificate-authority"}, "warning": null, "revision": 3, "createdAt": "2027-01-01T02:11:00.727Z", "updatedAt": "2027-01-01T02:11:52.849Z", "finishedAt": null}}	2027-01-01 02:11:00.515+00
01MB7FXQJECC3JM3523G1C2FDF	d50fb6ca-b597-4a18-9322-6cb59b6f4437	7400bb8b0885ad8131cd6f6639e707cf23ebfe417d9f5a40a9b6648e70137ed2	answered	7692bf2f-0d47-4e06-88db-06ef7b8d5d45	\N	200	{}	{"backups": [{"name": "2027-01-01T02:15:01Z", "hasFiles": true, "databases": ["blog_wp"]}, {"name": "2027-01-01", "hasFiles": true, "databases": ["blog_wp"]}], "warnings": []}	2027-01-01 02:16:51.703+00
\.
COPY public.imported_service (import_id, "position", name, service_key, body, is_skipped, virtual_service_id) FROM stdin;
\.
COPY public.join_request (id, revision, created_at, updated_at, node_id, hostname, addresses, port, fingerprint, expires_at, remote_address, invited_by, sealed, operation_id) FROM stdin;
\.
COPY public.join_token (id, token_hash, created_by, expires_at, used_at) FROM stdin;
\.
COPY public.machine (id, revision, created_at, updated_at, name, roles, state, is_in_maintenance, hostname, addresses, agent_port, facts, certificate_serial, certificate_expires_at, redis_hash, join_secret_hash, joined_at, tags) FROM stdin;
01MB7FYMFRAB23J4R2CY8HXHG3	4	2027-01-01 02:06:13.893+00	2027-01-01 02:06:19.091+00	node-1	{standby}	member	f	vm	[{"address": "127.0.0.1", "prefixLength": 8}]	7480	{"now": "2027-01-01T02:06:14.545Z", "links": [{"mac": "00:00:00:00:00:00", "mtu": 65536, "device": "lo", "addresses": [{"address": "127.0.0.1", "prefixLength": 8}, {"address": "::1", "prefixLength": 128}]}], "nodeId": "01MB7FYMFRAB23J4R2CY8HXHG3", "osName": "Debian GNU/Linux 12 (bookworm)", "hostname": "vm", "memberOf": null, "sections": ["stores", "storeReplica", "mounts", "databaseServers", "databaseSockets", "backupSchedule", "sites", "copies", "outsideCopies", "externalQuotas", "uploads", "dns", "mail", "challenges", "sms", "hostMonitors", "failover", "arbiter", "partnership", "managerPair", "writerRoles", "identityData", "identityStores", "lookout"], "agentVersion": "0.3.0", "architecture": "x64", "kernelRelease": "7.3.0-fc-v793", "protocolVersion": 1}	681e67b7103eb3f870643f9a7a9156d6	2029-04-05 02:06:15+00	2be59a66e010c46f69d5df0863d48262cde3da24dd75f2a8439b5e015c7c2fd1	b663dfbf2c9c5b22340ad487c6e0e5177ceebdb465657d8b510fe926d42cdcba	2027-01-01 02:06:17.408+00	{}
01MB7FZAA708AY1TM29Y2DNS3N	4	2027-01-01 02:06:33.331+00	2027-01-01 02:06:36.469+00	mail-1	{standby,witness}	member	f	vm	[{"address": "198.51.100.51", "prefixLength": 24}]	7480	{"now": "2027-01-01T02:06:33.872Z", "links": [{"mac": "00:00:00:00:00:00", "mtu": 65536, "device": "lo", "addresses": [{"address": "127.0.0.1", "prefixLength": 8}, {"address": "::1", "prefixLength": 128}]}, {"mac": "ea:25:90:51:c0:3b", "mtu": 1500, "device": "eth0", "addresses": [{"address": "198.51.100.51", "prefixLength": 24}, {"address": "fe80::e825:90ff:fe51:c03b", "prefixLength": 64}]}], "nodeId": "01MB7FZAA708AY1TM29Y2DNS3N", "osName": "Debian GNU/Linux 12 (bookworm)", "hostname": "vm", "memberOf": null, "sections": ["stores", "storeReplica", "mounts", "databaseServers", "databaseSockets", "backupSchedule", "sites", "copies", "outsideCopies", "externalQuotas", "uploads", "dns", "mail", "challenges", "sms", "hostMonitors", "failover", "arbiter", "partnership", "managerPair", "writerRoles", "identityData", "identityStores", "lookout"], "agentVersion": "0.3.0", "architecture": "x64", "kernelRelease": "7.3.0-fc-v793", "protocolVersion": 1}	4d09b5d02c80dd87cf2c6fcc0e189fa7	2029-04-05 02:06:34+00	d42d5e6361db6abb4cdf019d505895da794746fb1ec46ed4089d50662df91aea	ff33b5d2cfbb9b10e3dea5c8671b60a2f609d364a51b087954a37902e2fa411c	2027-01-01 02:06:34.958+00	{}
01MB7FZHX7YYZABKD719HWBE9C	4	2027-01-01 02:06:41.071+00	2027-01-01 02:06:42.698+00	spare-1	{standby,witness}	member	f	vm	[{"address": "198.51.100.52", "prefixLength": 24}]	7480	{"now": "2027-01-01T02:06:41.257Z", "links": [{"mac": "00:00:00:00:00:00", "mtu": 65536, "device": "lo", "addresses": [{"address": "127.0.0.1", "prefixLength": 8}, {"address": "::1", "prefixLength": 128}]}, {"mac": "8a:43:83:f6:e8:7f", "mtu": 1500, "device": "eth0", "addresses": [{"address": "198.51.100.52", "prefixLength": 24}, {"address": "fe80::8843:83ff:fef6:e87f", "prefixLength": 64}]}], "nodeId": "01MB7FZHX7YYZABKD719HWBE9C", "osName": "Debian GNU/Linux 12 (bookworm)", "hostname": "vm", "memberOf": null, "sections": ["stores", "storeReplica", "mounts", "databaseServers", "databaseSockets", "backupSchedule", "sites", "copies", "outsideCopies", "externalQuotas", "uploads", "dns", "mail", "challenges", "sms", "hostMonitors", "failover", "arbiter", "partnership", "managerPair", "writerRoles", "identityData", "identityStores", "lookout"], "agentVersion": "0.3.0", "architecture": "x64", "kernelRelease": "7.3.0-fc-v793", "protocolVersion": 1}	4017d21b384f4ca71efe03ce52e81405	2029-04-05 02:06:41+00	255bc8ecd7a535a8b82153d5f4c96563fc6044bec6ee8f3084fa46633e82f6d8	bb55865e274de98f9f9f6027a3b1c187ed83f37248c0ba6d6a87a2e6aedc001b	2027-01-01 02:06:42.185+00	{}
01MB7FZQY7PKVR7CGXGH89X2DG	4	2027-01-01 02:06:47.703+00	2027-01-01 02:06:48.823+00	sms-1	{sms,witness}	member	f	vm	[{"address": "198.51.100.41", "prefixLength": 24}]	7480	{"now": "2027-01-01T02:06:47.867Z", "links": [{"mac": "00:00:00:00:00:00", "mtu": 65536, "device": "lo", "addresses": [{"address": "127.0.0.1", "prefixLength": 8}, {"address": "::1", "prefixLength": 128}]}, {"mac": "7e:45:87:2b:b6:1b", "mtu": 1500, "device": "eth0", "addresses": [{"address": "198.51.100.41", "prefixLength": 24}, {"address": "fe80::7c45:87ff:fe2b:b61b", "prefixLength": 64}]}], "nodeId": "01MB7FZQY7PKVR7CGXGH89X2DG", "osName": "Debian GNU/Linux 12 (bookworm)", "hostname": "vm", "memberOf": null, "sections": ["stores", "storeReplica", "mounts", "databaseServers", "databaseSockets", "backupSchedule", "sites", "copies", "outsideCopies", "externalQuotas", "uploads", "dns", "mail", "challenges", "sms", "hostMonitors", "failover", "arbiter", "partnership", "managerPair", "writerRoles", "identityData", "identityStores", "lookout"], "agentVersion": "0.3.0", "architecture": "x64", "kernelRelease": "7.3.0-fc-v793", "protocolVersion": 1}	7ac5688be031837bd4ac3649ab6131fd	2029-04-05 02:06:48+00	f08e14312e004f05742fc0d875a7af32b551f83dbe695ae4d37b16bfe10ea924	e37224f56e827b63ab862c6e37fb5becf23d7a62a0cf9c19e066d6daa6967fbe	2027-01-01 02:06:48.355+00	{}
01MB7G02V6JE7F0GWAXMRHJF35	4	2027-01-01 02:07:06.038+00	2027-01-01 02:07:11.857+00	web-1	{storage,app-server,dns,mail}	member	f	vm	[{"address": "198.51.100.31", "prefixLength": 24}]	7480	{"now": "2027-01-01T02:07:06.545Z", "links": [{"mac": "00:00:00:00:00:00", "mtu": 65536, "device": "lo", "addresses": [{"address": "127.0.0.1", "prefixLength": 8}, {"address": "::1", "prefixLength": 128}]}, {"mac": "d6:db:9c:70:ec:1e", "mtu": 1500, "device": "eth0", "addresses": [{"address": "198.51.100.31", "prefixLength": 24}, {"address": "fe80::d4db:9cff:fe70:ec1e", "prefixLength": 64}]}], "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "osName": "Debian GNU/Linux 12 (bookworm)", "hostname": "vm", "memberOf": null, "sections": ["stores", "storeReplica", "mounts", "databaseServers", "databaseSockets", "backupSchedule", "sites", "copies", "outsideCopies", "externalQuotas", "uploads", "dns", "mail", "challenges", "sms", "hostMonitors", "failover", "arbiter", "partnership", "managerPair", "writerRoles", "identityData", "identityStores", "lookout"], "agentVersion": "0.3.0", "architecture": "x64", "kernelRelease": "7.3.0-fc-v793", "protocolVersion": 1}	52fac29fd4907956bb11653efbc920ae	2029-04-05 02:07:07+00	470862f9e7d06b2096d3c6c9f5da81af964caac905229e1739679bb537cc503a	b6dbb2519b44dae1226d0f4929d398538358666692f4ebb8a2b4266f4cad2c23	2027-01-01 02:07:08.565+00	{}
01JXYZ0000000000000000000S	1	2027-01-01 02:07:32.254+00	2027-01-01 02:07:32.254+00	sms-2	{sms}	member	f	sms-2	[{"address": "198.51.100.42", "prefixLength": 24}]	7480	{"now": "2027-01-01T02:06:14.545Z", "links": [{"mac": "00:00:00:00:00:00", "mtu": 65536, "device": "lo", "addresses": [{"address": "127.0.0.1", "prefixLength": 8}, {"address": "::1", "prefixLength": 128}]}], "nodeId": "01MB7FYMFRAB23J4R2CY8HXHG3", "osName": "Debian GNU/Linux 12 (bookworm)", "hostname": "vm", "memberOf": null, "sections": ["stores", "storeReplica", "mounts", "databaseServers", "databaseSockets", "backupSchedule", "sites", "copies", "outsideCopies", "externalQuotas", "uploads", "dns", "mail", "challenges", "sms", "hostMonitors", "failover", "arbiter", "partnership", "managerPair", "writerRoles", "identityData", "identityStores", "lookout"], "agentVersion": "0.3.0", "architecture": "x64", "kernelRelease": "7.3.0-fc-v793", "protocolVersion": 1}	\N	\N	\N	\N	2027-01-01 02:07:32.253992+00	{}
01MB7G0TF7ZB46C3MS0F9JS6EC	4	2027-01-01 02:07:26.825+00	2027-01-01 02:07:31.15+00	director-1	{director}	member	f	vm	[{"address": "198.51.100.11", "prefixLength": 24}]	7480	{"now": "2027-01-01T02:07:27.348Z", "links": [{"mac": "00:00:00:00:00:00", "mtu": 65536, "device": "lo", "addresses": [{"address": "127.0.0.1", "prefixLength": 8}, {"address": "::1", "prefixLength": 128}]}, {"mac": "26:a5:ba:2a:49:bd", "mtu": 1500, "device": "eth0", "addresses": [{"address": "198.51.100.11", "prefixLength": 24}, {"address": "fe80::24a5:baff:fe2a:49bd", "prefixLength": 64}]}], "nodeId": "01MB7G0TF7ZB46C3MS0F9JS6EC", "osName": "Debian GNU/Linux 12 (bookworm)", "hostname": "vm", "memberOf": null, "sections": ["stores", "storeReplica", "mounts", "databaseServers", "databaseSockets", "backupSchedule", "sites", "copies", "outsideCopies", "externalQuotas", "uploads", "dns", "mail", "challenges", "sms", "hostMonitors", "failover", "arbiter", "partnership", "managerPair", "writerRoles", "identityData", "identityStores", "lookout"], "agentVersion": "0.3.0", "architecture": "x64", "kernelRelease": "7.3.0-fc-v793", "protocolVersion": 1}	517e40646effc8d0be030fd26b02c60e	2029-04-05 02:07:28+00	9a625eb068a5eb92b8bc9cd6d6170b617fff8ef560c1bfba841b0dbcb381b6af	1329499e3e428ab898a8effa21e62d52b70a3a58a04939994105d2f4ac2a74c1	2027-01-01 02:07:29.782+00	{}
\.
COPY public.machine_state (machine_id, revision, document, operation_id, created_at, left_out, shared_lists) FROM stdin;
01MB7FYMFRAB23J4R2CY8HXHG3	1	{"name": "node-1", "epoch": 1798769159, "roles": ["standby"], "version": 1, "director": null, "messages": 3, "revision": 1, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7FYMFRAB23J4R2CY8HXHG3", "realServer": []}	01MB7FYSEJDM2FWXS5PC13MJDR	2027-01-01 02:06:17.993+00	{}	{}
01MB7FZAA708AY1TM29Y2DNS3N	1	{"name": "mail-1", "epoch": 1798769188, "roles": ["standby", "witness"], "version": 1, "director": null, "messages": 3, "revision": 1, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7FZAA708AY1TM29Y2DNS3N", "realServer": []}	01MB7FZCCHTFK6KGN68Y4ZTK5B	2027-01-01 02:06:35.056+00	{}	{}
01MB7FZHX7YYZABKD719HWBE9C	1	{"name": "spare-1", "epoch": 1798769188, "roles": ["standby", "witness"], "version": 1, "director": null, "messages": 3, "revision": 1, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7FZHX7YYZABKD719HWBE9C", "realServer": []}	01MB7FZKY1G17FNB99DB4NG1KP	2027-01-01 02:06:42.295+00	{}	{}
01MB7FZQY7PKVR7CGXGH89X2DG	1	{"name": "sms-1", "epoch": 1798769188, "roles": ["sms", "witness"], "leftOut": ["sms"], "version": 1, "director": null, "messages": 3, "revision": 1, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG", "realServer": []}	01MB7FZTDX9WEPZBZMN6VDKYZY	2027-01-01 02:06:48.465+00	{sms}	{}
01MB7FZQY7PKVR7CGXGH89X2DG	2	{"name": "sms-1", "epoch": 1798769188, "roles": ["sms", "witness"], "version": 1, "director": null, "messages": 3, "revision": 2, "sections": {"sms": {"links": [], "spool": {"mostMessages": 100000}, "routes": [], "journal": {"port": 7444, "addresses": ["198.51.100.1"]}, "accounts": [], "draining": [], "gateways": [{"name": "sms-1", "peer": {"port": 7445, "addresses": ["198.51.100.41"]}, "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "keywords": [], "settings": {"mail": null, "doubt": {"bulk": "await-receipt", "normal": "await-receipt", "urgent": "resend"}, "country": null, "keepDays": 90, "validityMinutes": 1440}, "blockLists": []}}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG", "realServer": []}	01MB7FZVGPZZ6XE0F3HEBM11GP	2027-01-01 02:06:48.987+00	{}	{}
01MB7G02V6JE7F0GWAXMRHJF35	1	{"name": "web-1", "epoch": 1798769188, "roles": ["storage", "app-server"], "version": 1, "director": null, "messages": 3, "revision": 1, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35", "realServer": []}	01MB7G0CBQ1TWAJ8JHACZGPE23	2027-01-01 02:07:09.55+00	{}	{}
01MB7G0TF7ZB46C3MS0F9JS6EC	1	{"name": "director-1", "epoch": 1798769188, "roles": ["director"], "version": 1, "director": {"adopted": [], "settings": {"sync": [], "kernel": {}, "timeouts": {"tcpSeconds": null, "udpSeconds": null, "tcpFinSeconds": null}}, "virtualServices": []}, "messages": 3, "revision": 1, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7G0TF7ZB46C3MS0F9JS6EC", "realServer": []}	01MB7G10MGQ89MM80GX9S6EMRW	2027-01-01 02:07:30.125+00	{}	{}
01MB7FYMFRAB23J4R2CY8HXHG3	2	{"name": "node-1", "epoch": 1798769188, "roles": ["standby"], "version": 1, "director": null, "messages": 3, "revision": 2, "sections": {"backupSchedule": {"atMinute": 180, "keptDays": 14}}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7FYMFRAB23J4R2CY8HXHG3", "realServer": []}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:25.435+00	{}	{}
01MB7FZAA708AY1TM29Y2DNS3N	2	{"name": "mail-1", "epoch": 1798769188, "roles": ["standby", "witness"], "version": 1, "director": null, "messages": 3, "revision": 2, "sections": {"arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "tls": {"caPem": "-----BEGIN CERTIFICATE-----\\nMIIByDCCAW2gAwIBAgIQVdaUAc/hHbrOg2uvP7YX4TAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwIBcNMjYxMjMxMDIwODI0WhgPMjEyNjEyMDgwMjA4MjRa\\nMEExPzA9BgNVBAMTNkRpcmVjdG9yYXRlIGNsdXN0ZXIgYXJiaXRlciAwMU1CN0cy\\nUzA1VkYwODQ5TlJRS1RHSkY0RTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOB\\nDESg7Q6kWjhcKMZ3qe4Yj67LwWBeTn+yYDhDiHMUdtMunzOs2LD/QNJrMart3gb6\\nyOfHGAxOMloUtxa7OoKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/\\nBAQDAgEGMB0GA1UdDgQWBBT0iAqs9QByuEBS5x5vGgIJaIZ9RDAKBggqhkjOPQQD\\nAgNJADBGAiEA/WGchA0O++wUjYwcygIflr6SfyWlGmyMvs4ESItYEkMCIQC7yJTA\\n2n/QxsMIwG7CqH17ANjGiJ3wc2vNyJ1RbLHYSA==\\n-----END CERTIFICATE-----\\n", "keyPem": "sealed:KBLxEGtXuSeDzAt2C08e+9R/wlUlM79vEjtHs2upolCuflqs/nGn+CIJdg6Jxt71gu8G3Ekt/ngUziJH5hJXy3Kh1qq/XE/bkPwQwRbO7qlt6uWUtg0dUl+YjXtCysgNDP2ASJWdYUMTe8Bi9TX2Z6if6lxhTz/ebqobxYGjfOdWpRGQvywWasd+Qlbg7u6Ac1x4Qpp32sqVfw9fd1N1MxICdkCL+Bz63Cd5+feFf+FXyR9zss8ygnVeobHpdtkGh78uBONPzWjhi87A4W1mZC+lGB+LKMw18w/giqem0XBa700J+Km8x0EFu0in9KF82QG7/acKbSR2Qz9/cwwRQYX1qTUWQUdcHUOSzVw=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICazCCAhCgAwIBAgIQdRG93bs2+pNXWpZYovo1NTAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2Z6YWE3MDhheTF0bTI5eTJkbnMzbi5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAEXN3a4euPzN55L79vjETY3YNXociJmCAe56CxF/WiV8kZx9fl\\nFTlZUbH1e+Ow1DT1FMmTQRLg5rtdDm5PC59i5aOB2TCB1jAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nVwYDVR0RBFAwToJGMDFtYjdmemFhNzA4YXkxdG0yOXkyZG5zM24ubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZYcExjNkMzAdBgNVHQ4E\\nFgQUHCO5KHJZgfGFHHcfIr5QAyNvbrwwHwYDVR0jBBgwFoAU9IgKrPUAcrhAUuce\\nbxoCCWiGfUQwCgYIKoZIzj0EAwIDSQAwRgIhAOyLVidFzuv/DEkMcQKcIRD2gwbS\\nNESWSMsmuHIHIbr9AiEAudGyiWQa27LldVefVZiVClIlleHoZ2PamBEv2PyFsOg=\\n-----END CERTIFICATE-----\\n"}, "voters": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "founders": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "generation": 1, "electionSeconds": 3}, "writerRoles": {"roles": [{"id": "01MB7G2RP14G8C3JS30XG3JXT9", "kind": "identity", "lock": null, "name": "mail", "groupId": "01MB7G2CVM70ZV4DRS7E468RTG", "fallback": "manual", "handover": null, "priority": 100, "services": [], "addresses": [{"address": "198.51.100.25", "prefixLength": 24}], "candidates": [{"name": "mail-1", "rank": "regular", "addresses": ["198.51.100.51"], "agentPort": 7480, "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "rank": "standby", "addresses": ["198.51.100.52"], "agentPort": 7480, "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}], "isPreloaded": false, "leaseSeconds": 28, "stableSeconds": 60, "minimumHoldSeconds": 300}], "hasFailsafe": true, "disabledUntil": null}, "backupSchedule": {"atMinute": 180, "keptDays": 14}}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7FZAA708AY1TM29Y2DNS3N", "realServer": []}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:25.435+00	{}	{}
01MB7FZHX7YYZABKD719HWBE9C	2	{"name": "spare-1", "epoch": 1798769188, "roles": ["standby", "witness"], "version": 1, "director": null, "messages": 3, "revision": 2, "sections": {"arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "tls": {"caPem": "-----BEGIN CERTIFICATE-----\\nMIIByDCCAW2gAwIBAgIQVdaUAc/hHbrOg2uvP7YX4TAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwIBcNMjYxMjMxMDIwODI0WhgPMjEyNjEyMDgwMjA4MjRa\\nMEExPzA9BgNVBAMTNkRpcmVjdG9yYXRlIGNsdXN0ZXIgYXJiaXRlciAwMU1CN0cy\\nUzA1VkYwODQ5TlJRS1RHSkY0RTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOB\\nDESg7Q6kWjhcKMZ3qe4Yj67LwWBeTn+yYDhDiHMUdtMunzOs2LD/QNJrMart3gb6\\nyOfHGAxOMloUtxa7OoKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/\\nBAQDAgEGMB0GA1UdDgQWBBT0iAqs9QByuEBS5x5vGgIJaIZ9RDAKBggqhkjOPQQD\\nAgNJADBGAiEA/WGchA0O++wUjYwcygIflr6SfyWlGmyMvs4ESItYEkMCIQC7yJTA\\n2n/QxsMIwG7CqH17ANjGiJ3wc2vNyJ1RbLHYSA==\\n-----END CERTIFICATE-----\\n", "keyPem": "sealed:zmRPhd+FTAbu1bG/KK1Io1jdHwKIy9viT39fbmnnsWMlZ9+pgoggwlh03DOZp/V38kikqb9V+lGDC98p7rxfdeEoPQcI7y4nUIA+PwPnIMLySCM+IHg5uKbx4lLgsuIzPyd9A0KpPHdoZhcm3d+H0cH5J8WsVN5WZjLe+u9gEbrpzdxjw6ZcC+dYelPp1Skd63oP+t2EcAYhbPkuakIBgUqKelIt7BYAnSUd0S1sA+GhIDgcNBBMt1UbiL2+BE/dAPc/m/UxAyt+nAlriXBf2XYOD04ICVFHIi0V71MPn6bXYzSIeHZCnXCxVb9Lfv24oSOdd4Ip25UMFdAGpRGgOLIh8JPIUGtcIzyNNSE=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICazCCAhCgAwIBAgIQeOmqZsijq9Mf7z0d3+mQYjAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2Z6aHg3eXl6YWJrZDcxOWh3YmU5Yy5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAEw6hYmXD94ZPzapn4mwChQiAcgg+HAk3cX7Hda29ubvvAIFAD\\nGFO1uno/M+AZ9fSd3OziNF/q376dDXwmpSHouKOB2TCB1jAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nVwYDVR0RBFAwToJGMDFtYjdmemh4N3l5emFia2Q3MTlod2JlOWMubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZYcExjNkNDAdBgNVHQ4E\\nFgQUDtpfAED0Am4lkQaMgA13Okb3974wHwYDVR0jBBgwFoAU9IgKrPUAcrhAUuce\\nbxoCCWiGfUQwCgYIKoZIzj0EAwIDSQAwRgIhANoI213ejthTifI62uOUx0odmVU+\\naakSTMvK67dpgrqyAiEAgYzpginUU23ASvbMg/yuCuTQqDZYyE9mGAZZKjg+gX4=\\n-----END CERTIFICATE-----\\n"}, "voters": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "founders": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "generation": 1, "electionSeconds": 3}, "writerRoles": {"roles": [{"id": "01MB7G2RP14G8C3JS30XG3JXT9", "kind": "identity", "lock": null, "name": "mail", "groupId": "01MB7G2CVM70ZV4DRS7E468RTG", "fallback": "manual", "handover": null, "priority": 100, "services": [], "addresses": [{"address": "198.51.100.25", "prefixLength": 24}], "candidates": [{"name": "mail-1", "rank": "regular", "addresses": ["198.51.100.51"], "agentPort": 7480, "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "rank": "standby", "addresses": ["198.51.100.52"], "agentPort": 7480, "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}], "isPreloaded": false, "leaseSeconds": 28, "stableSeconds": 60, "minimumHoldSeconds": 300}], "hasFailsafe": true, "disabledUntil": null}, "backupSchedule": {"atMinute": 180, "keptDays": 14}}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7FZHX7YYZABKD719HWBE9C", "realServer": []}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:25.435+00	{}	{}
01MB7FZQY7PKVR7CGXGH89X2DG	3	{"name": "sms-1", "epoch": 1798769188, "roles": ["sms", "witness"], "version": 1, "director": null, "messages": 3, "revision": 3, "sections": {"sms": {"links": [{"id": "01MB7G2CTEY3JBKHDXY7447ZWQ", "cost": 0, "name": "provider", "heldBy": null, "nodeIds": [], "takeover": "automatic", "transport": {"tls": false, "host": "198.51.100.1", "kind": "smpp", "mode": "transceiver", "port": 2775, "binds": 1, "idForm": "auto", "window": 10, "password": "sealed:XoQT7i5b23CvM9C1ZDHZxPumHNTcwC78OKhmFlcd", "systemId": "us", "sourceNpi": null, "sourceTon": null, "systemType": ""}, "bindsAlone": true, "messagesPerDay": null, "messagesPerSecond": null}, {"id": "01MB7G2CTF0G5482849FZMTNTG", "cost": 0, "name": "spare", "heldBy": null, "nodeIds": [], "takeover": "automatic", "transport": {"url": "https://sms.example/send", "body": "{\\"to\\": \\"{to}\\", \\"text\\": \\"{text}\\"}", "kind": "http", "method": "POST", "secret": null, "window": 10, "headers": [], "receipts": {"failed": ["failed"], "expired": [], "idField": "id", "delivered": ["delivered"], "stateField": "status"}, "idPointer": "/id", "receiptKey": "sealed:Z2NpCaoEfipkZa+OwtsRhv+W/kYkGJmXY8XPYaM+t+E8rIiNA/p0wKNLOtuzuRc9d9DrPoSAjwgrQmen"}, "messagesPerDay": null, "messagesPerSecond": null}], "spool": {"mostMessages": 100000}, "routes": [{"id": "01MB7G2CTGBSXQJ7B8EZNT2RJ7", "name": "all", "links": [{"linkId": "01MB7G2CTEY3JBKHDXY7447ZWQ", "weight": 1}], "order": 10, "choice": "order", "classes": [], "senders": [], "prefixes": [], "accountIds": []}], "journal": {"port": 7444, "addresses": ["198.51.100.1"]}, "accounts": [{"id": "01MB7G2CTCEEVHAYP9G4XFM6R0", "name": "shop", "class": "normal", "senders": ["SHOP"], "callback": null, "networks": [], "mostBinds": 4, "passwordHash": "sealed:H8I/bTdnd178og8q8ETty3f2zu13pCDIz+n/t1FsWBsDYPHMxeTVYXbkGUpJlQXseP37+y+ONi9KGUrUgJuBWZIWgziDnmpn/QkF5sE/hkUIHcDhf0NwITDPy0HM33nSUeuuzPqrZYmOlz7ejNs=", "messagesPerDay": 10000, "messagesPerSecond": null}], "draining": [], "gateways": [{"name": "sms-1", "peer": {"port": 7445, "addresses": ["198.51.100.41"]}, "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}, {"name": "sms-2", "peer": {"port": 7445, "addresses": ["198.51.100.42"]}, "machineId": "01JXYZ0000000000000000000S"}], "keywords": [{"id": "01MB7G2CTHR7MABAZ9Q924FY7W", "name": "stop", "word": "STOP", "order": 10, "action": {"kind": "opt-out", "text": ""}, "numbers": []}], "settings": {"mail": null, "doubt": {"bulk": "await-receipt", "normal": "await-receipt", "urgent": "resend"}, "country": "GB", "keepDays": 3650, "validityMinutes": 10080}, "blockLists": [{"id": "01MB7G2CTJCKZ0QVQAN8F7ADCW", "name": "complaints", "entries": ["447700900666", "4477009007*"]}]}, "arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "tls": {"caPem": "-----BEGIN CERTIFICATE-----\\nMIIByDCCAW2gAwIBAgIQVdaUAc/hHbrOg2uvP7YX4TAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwIBcNMjYxMjMxMDIwODI0WhgPMjEyNjEyMDgwMjA4MjRa\\nMEExPzA9BgNVBAMTNkRpcmVjdG9yYXRlIGNsdXN0ZXIgYXJiaXRlciAwMU1CN0cy\\nUzA1VkYwODQ5TlJRS1RHSkY0RTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOB\\nDESg7Q6kWjhcKMZ3qe4Yj67LwWBeTn+yYDhDiHMUdtMunzOs2LD/QNJrMart3gb6\\nyOfHGAxOMloUtxa7OoKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/\\nBAQDAgEGMB0GA1UdDgQWBBT0iAqs9QByuEBS5x5vGgIJaIZ9RDAKBggqhkjOPQQD\\nAgNJADBGAiEA/WGchA0O++wUjYwcygIflr6SfyWlGmyMvs4ESItYEkMCIQC7yJTA\\n2n/QxsMIwG7CqH17ANjGiJ3wc2vNyJ1RbLHYSA==\\n-----END CERTIFICATE-----\\n", "keyPem": "sealed:4PkpMoTWirV7P/1DDtrpQKq8iuxccQnQgLCsLwXZYjpmigTP/cTD7CpxK+l9U03osVGkQxI8c6f2vkRsuFPIXMB8H5z+muIF5cZijQ9eFsXSv9vhT4QM9RnUMB7NVEvYlTVtMYCLjqL1rrWWVKvS3I8jefx/8RJKJJk5K+50yYq8l/OGyeqHUuGwMHZxBjCRe8EexZaMzQvTlVRxmSJpb0t0EvSUDJBDRb4GfSQ3DyutZkRYXXYDId0uWD0Zb2vI8MJJv+GiYRgrZgDDXq9FxRHW0RshWoCOpvg+UCMj3A7Qxuf/tzEH9OlgTSMy6XwwpE06R/DKXkqZx7GzEYe6rp9Ulk7BQJiEFqFBkTw=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICajCCAhCgAwIBAgIQSmKv+jOKqbRcYcYrH83qGzAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2Z6cXk3cGt2cjdjZ3hnaDg5eDJkZy5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAE/uBe2mj006DxFyA7rcZcm7kphnpkcoY4tv+mtv+0dykyAYvM\\nPzH0iG5iI4kXzyoJT5XvBjQDj4pDPCBvfnZqDaOB2TCB1jAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nVwYDVR0RBFAwToJGMDFtYjdmenF5N3BrdnI3Y2d4Z2g4OXgyZGcubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZYcExjNkKTAdBgNVHQ4E\\nFgQUWQXfW0xw/YjJvLpAwr01GbnCzdcwHwYDVR0jBBgwFoAU9IgKrPUAcrhAUuce\\nbxoCCWiGfUQwCgYIKoZIzj0EAwIDSAAwRQIhAO8VaYFiJ9xdxm1gqeKareLaOC4S\\nrpgaGf1SipAVfRvzAiBdb6hpRTHnwD/OuJ09KPFmpqjWdQbS14989JI1lpJhqA==\\n-----END CERTIFICATE-----\\n"}, "voters": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "founders": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "generation": 1, "electionSeconds": 3}, "backupSchedule": {"atMinute": 180, "keptDays": 14}}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG", "realServer": []}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:25.435+00	{}	{}
01MB7G02V6JE7F0GWAXMRHJF35	2	{"name": "web-1", "epoch": 1798769188, "roles": ["storage", "app-server"], "version": 1, "director": null, "messages": 3, "revision": 2, "sections": {"dns": {"zones": {"sharedList": "g3OxJQ0x4S70PpOpgQJ_HoKSiDBTIGLph6nlOxsE0S8"}, "transfers": {"secret": "sealed:ujO+mpnVaEdvPgRYSVaIQXOWIlWM9AevPrPnVaBz4YKa4J1Ubi08fT11fYFKA90n3YqPAxJfGbX8L716csYJ+fo1NM+npeBV", "keyName": "transfer", "secondaries": [{"port": 53, "address": "198.51.100.54"}]}}, "mail": {"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "relay": {"host": "smtp.example", "port": 465, "login": {"user": "hosting", "password": "sealed:Dc49fqRdE8nlDccnaQ2NKeAlZCMqUATqjYuLngY0vBm5ypMxXfnqxS6ppbISOFUzt9nM"}, "sender": "", "encryption": "tls"}, "store": {"name": "main", "isOutside": false}, "address": "198.51.100.26", "domains": {"sharedList": "N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo"}, "hostName": "mail.hosting.example", "queueUid": 46502, "certificate": {"keyPem": "sealed:X4/HHQd4+oXnSX+8bnuvFFWjLSlgNT83YrBI8AltNBAqnjCfSK2WMlqoMhINuShyrey/mNUNi1E2Bx6mVLmr2qsCqyd2hltYwFBSUR8BD+FXriU+MXESsrRAPB5re+pKZ4OgDXEaAxDo2/kZPtexm20MOx9Cgybpcn9l2UTLIKZRTaLX7NloSC73lkv7sg/Ybu/PnM9tcAUsbf07qO616xWb1Cosdz2nZ5ySZPkUdZsjIq3C+oR5XAgdV7LzzGQBx2NjEOURlVSD7/cKEAp4D7MdCf5SvIjIkT+/jeE1/fnrlol+ZkK0G98G5LTbXOX0mWvv6ia06uKTKRPXX7wul1MRTEK5fbbFpQgP95U=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBcjCCARegAwIBAgIQcRY5T1p8mdXoydebIE9/LTAKBggqhkjOPQQDAjAfMR0w\\nGwYDVQQDExRtYWlsLmhvc3RpbmcuZXhhbXBsZTAeFw0yNjEyMzEwMjA4MjFaFw0z\\nNjEyMjkwMjA4MjFaMB8xHTAbBgNVBAMTFG1haWwuaG9zdGluZy5leGFtcGxlMFkw\\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEKiGCIKs8gFKn7yNaLeL8Teq8jjNBpijD\\nW4NlUkc6sxmiy7HJLZGo7I+BSNw/YvjSFTVDvN+XP7p5HZFB+W4H1KM1MDMwDAYD\\nVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYBBQUHAwEw\\nCgYIKoZIzj0EAwIDSQAwRgIhALvqWAcGO22D0ysw3ys+QpEUYTk2iiOa7656X8pH\\nwW2yAiEAuAeCRR+XesQ3vz+vpL0xCyKCteVH29BYX/1Zts/tg2Y=\\n-----END CERTIFICATE-----\\n"}, "sitesPassword": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA==", "appServerAddresses": ["198.51.100.26", "198.51.100.31"]}, "sites": {"served": {"sharedList": "YBL2osa8VTz_kGWY6oFSnxEf7_0RtLSHaeYXDjuflPw"}, "mailRelay": {"host": "198.51.100.26", "port": 587, "login": {"user": "sites", "password": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA=="}, "sender": "", "encryption": "starttls", "ownHostName": "mail.hosting.example"}}, "mounts": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "name": "main", "source": {"kind": "own"}}], "stores": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "fsid": 31543700, "name": "main", "backing": {"kind": "image", "sizeBytes": 10737418240}, "clients": [], "folders": {"sharedList": "dzBYA2Vh3twIcMR-5iasmNZ-Nrl4xlDIw3SWK054NCs"}}], "arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "tls": {"caPem": "-----BEGIN CERTIFICATE-----\\nMIIByDCCAW2gAwIBAgIQVdaUAc/hHbrOg2uvP7YX4TAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwIBcNMjYxMjMxMDIwODI0WhgPMjEyNjEyMDgwMjA4MjRa\\nMEExPzA9BgNVBAMTNkRpcmVjdG9yYXRlIGNsdXN0ZXIgYXJiaXRlciAwMU1CN0cy\\nUzA1VkYwODQ5TlJRS1RHSkY0RTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOB\\nDESg7Q6kWjhcKMZ3qe4Yj67LwWBeTn+yYDhDiHMUdtMunzOs2LD/QNJrMart3gb6\\nyOfHGAxOMloUtxa7OoKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/\\nBAQDAgEGMB0GA1UdDgQWBBT0iAqs9QByuEBS5x5vGgIJaIZ9RDAKBggqhkjOPQQD\\nAgNJADBGAiEA/WGchA0O++wUjYwcygIflr6SfyWlGmyMvs4ESItYEkMCIQC7yJTA\\n2n/QxsMIwG7CqH17ANjGiJ3wc2vNyJ1RbLHYSA==\\n-----END CERTIFICATE-----\\n", "keyPem": "sealed:pGISDYuhB1//kRmZQEq1ob3UVF42ns+tH94A0iBE2+bRy1FmYXoFBSx8b1i6T8dFAikSiUB7THd36c8MGgLc8+nUh7uoiyScb+pzfKUUB20jZLN8JCB7f6JHcRfTFIfDQI8c0FVgV5faVVznSkDQU4OvUxE8FwLlEauUqzE0huKOQuiwiQA3vxdggE2l4TrcmdvIOl6Dx46yx0+3p25TYLUQUtvCj1SX/Ewhm8B0z3N6zICGJXPTfnr3WZoQQcR1kpNhEeRBAWGZP5FIlQPAI9UrOcVqw5LxsAzivh9PqPE6LY+C5hi5iaXEM/t88yu2Nz6Rb19ojCJ5/E+DKdR/xP8I7Mr6xn03PZCAgSw=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICYzCCAgqgAwIBAgIQXDWmVgWQxVkgVaBdWZSGhTAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2cwMnY2amU3ZjBnd2F4bXJoamYzNS5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAEIe45Dise6ol07suTQ3bSx6dFaqOFw9fqm+//KaIDThaovRuC\\npHscoD6baTEl0ceu4n8DtAN/PKUxGpjByDrsJKOB0zCB0DAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nUQYDVR0RBEowSIJGMDFtYjdnMDJ2NmplN2YwZ3dheG1yaGpmMzUubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZTAdBgNVHQ4EFgQUceJP\\nEJ/lW+VDqAhibIINQrYPGn0wHwYDVR0jBBgwFoAU9IgKrPUAcrhAUucebxoCCWiG\\nfUQwCgYIKoZIzj0EAwIDRwAwRAIgZj1Et13k3FRNrieew7oVVvGOjZnVUd+/BxQp\\nPZaglrICIC3q6WUDL0m8fFn43Qqwn2oxsNmpB/E8YJMFiRPTikdQ\\n-----END CERTIFICATE-----\\n"}, "voters": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "founders": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "generation": 1, "electionSeconds": 3}, "uploads": {"ftps": {"keyPem": "sealed:rW3/+M8RMnVMlL+7w6es/+F6Qd+0aOqhLOEmSVg6Rz3NBuzgpkuPf0dT5EdBUrLnoz1vJXiwSdMhJjoUk98MRqQYzHQtDirrVEv053nH759tS2j+mr5QGfwo/mAnRA4iodI8BKrOr4cPY0MIwOqFLOlEeYOXuefocam5kkScu9UhdSrQ4vd2dXfKZ5VsEWelK134QK8tJTBLO6nUE6htU35Nywj5mI1SCGNNeTaY+7tgjaQnp6CdfVVR9eNkm22VlyfiSnTiQVjDVcnIIqyrSRnQ4mgYJ8O71IeB3d07lZ5FeRKVUMpCwLGBSJDQUhhWdqRL00v5vQYxVzaUSpXwiVAs9fqMSJNFT/x7aL0=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBUjCB+aADAgECAhBUcPHve1vWiuywl7DgI/eUMAoGCCqGSM49BAMCMA8xDTAL\\nBgNVBAMTBEZUUFMwIBcNMjYxMjMxMDIwNzU4WhgPMjA1NjEyMjQwMjA3NThaMA8x\\nDTALBgNVBAMTBEZUUFMwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARCV7q5/S32\\nSRFxkAUIZG0FvAYEMKZ5kP52mVJylU5efBlQ1bIrm2dhsfjUFmGDW8qW2AU7TPMx\\ny1ipQZ3RXqUWozUwMzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB/wQEAwIHgDATBgNV\\nHSUEDDAKBggrBgEFBQcDATAKBggqhkjOPQQDAgNIADBFAiAzt63cJbJoNNg9LDlE\\niQVDW7AxTLYa4+H6rhFQ0CxaPgIhANO9UsZxV9f95XOmmw51rFHSCJ+M8U1UJrVS\\n0wu4f2rS\\n-----END CERTIFICATE-----\\n"}, "hostKeys": {"sharedList": "1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw"}}, "writerRoles": {"roles": [{"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "kind": "mail", "lock": null, "name": "mail-main", "groupId": "01MB7G2CSDT0E9H2BE0BQMJRZY", "fallback": "manual", "handover": null, "priority": 0, "services": [], "addresses": [{"address": "198.51.100.26", "prefixLength": 24}], "candidates": [{"name": "web-1", "rank": "regular", "addresses": ["198.51.100.31"], "agentPort": 7480, "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}], "isPreloaded": false, "leaseSeconds": 28, "stableSeconds": 0, "minimumHoldSeconds": 0}], "hasFailsafe": true, "disabledUntil": null}, "backupSchedule": {"atMinute": 180, "keptDays": 14}, "databaseServers": [{"id": "01MB7G2CQH0DQ9QB8HPMEP1BPJ", "name": "main", "pair": null, "port": 7406, "users": {"sharedList": "OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ"}, "external": null, "databases": {"sharedList": "0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414"}, "purgedIds": [], "clientAddresses": ["198.51.100.31"], "memoryMegabytes": 128}], "databaseSockets": [{"host": "198.51.100.31", "port": 7406, "serviceId": "01MB7G2CQH0DQ9QB8HPMEP1BPJ"}]}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35", "realServer": [{"method": "direct-routing", "virtualIp": "198.51.100.53"}, {"method": "direct-routing", "virtualIp": "198.51.100.81"}]}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:25.435+00	{}	{YBL2osa8VTz_kGWY6oFSnxEf7_0RtLSHaeYXDjuflPw,dzBYA2Vh3twIcMR-5iasmNZ-Nrl4xlDIw3SWK054NCs,0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414,OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ,g3OxJQ0x4S70PpOpgQJ_HoKSiDBTIGLph6nlOxsE0S8,N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo,1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw}
01MB7G0TF7ZB46C3MS0F9JS6EC	2	{"name": "director-1", "epoch": 1798769188, "roles": ["director"], "version": 1, "director": {"adopted": [], "settings": {"sync": [], "kernel": {}, "timeouts": {"tcpSeconds": 700, "udpSeconds": null, "tcpFinSeconds": null}}, "virtualServices": [{"id": "01MB7G2CNX7SDPDPSM4NR5GNW2", "key": {"kind": "address", "port": 80, "address": "198.51.100.80", "protocol": "tcp"}, "name": "shop", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": false, "scheduler": "wrr", "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "schedulerFlags": []}, "health": {"checks": [{"body": null, "fall": 3, "host": null, "kind": "http", "name": "check", "path": "real-server", "port": null, "rise": 2, "expect": null, "method": "GET", "target": "/health", "headers": [], "inverse": false, "statuses": [{"to": 399, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "realServers": [{"id": "01MB7G2MVX3C7PD91FQQJB97HY", "port": 80, "agent": null, "config": {"tunnel": null, "weight": 2, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "nodeId": null, "address": "198.51.100.21", "checkPath": "virtual-service", "drainMode": "graceful", "adminState": "enabled"}, {"id": "01MB7G2MVX3C7PD91FQQJB97HZ", "port": 80, "agent": null, "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "nodeId": null, "address": "198.51.100.22", "checkPath": "virtual-service", "drainMode": "graceful", "adminState": "enabled"}]}, {"id": "01MB7G2CPPXP9BRNNSBTJBA316", "key": {"kind": "address", "port": 53, "address": "2001:db8::80", "protocol": "udp"}, "name": "names", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": false, "scheduler": "sh", "persistence": null, "schedulerFlags": []}, "health": {"checks": [], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "realServers": [{"id": "01MB7G2MXFVAATPRBT2674P4N1", "port": 53, "agent": null, "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "tunneling"}, "nodeId": null, "address": "2001:db8::21", "checkPath": "virtual-service", "drainMode": "graceful", "adminState": "enabled"}]}, {"id": "01MB7G2CPQP6HFV0H7A4DPFRM8", "key": {"kind": "firewall-mark", "mark": 7, "family": "ipv4"}, "name": "marked", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": null, "schedulerFlags": []}, "health": {"checks": [], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "realServers": [{"id": "01MB7G2MY1ZRB18Y5KVSRASCZ7", "port": 8080, "agent": null, "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "masquerading"}, "nodeId": null, "address": "198.51.100.23", "drainMode": "graceful", "adminState": "enabled"}]}, {"id": "01MB7G2N24D2XM61M0ZX8A3VKR", "key": {"kind": "firewall-mark", "mark": 1140916224, "family": "ipv4"}, "name": "web-198-51-100-81", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 300}, "schedulerFlags": []}, "health": {"checks": [{"body": null, "fall": 3, "host": null, "kind": "http", "name": "check", "path": "real-server", "port": 80, "rise": 2, "expect": null, "method": "GET", "target": "/.well-known/directorate/health", "headers": [], "inverse": false, "statuses": [{"to": 200, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "awaited": [{"id": "01MB7G2N37SF0DTQ6YWZMB6YYH", "node": "web-1", "weight": 1}], "packets": {"ports": [{"to": 80, "from": 80, "protocol": "tcp"}, {"to": 443, "from": 443, "protocol": "tcp"}], "addresses": ["198.51.100.81"]}, "realServers": [{"id": "01MB7G2N37SF0DTQ6YWZMB6YYH", "port": 0, "agent": {"port": 7480, "address": "198.51.100.31", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}, "config": {"tunnel": null, "weight": 0, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "address": "198.51.100.31", "drainMode": "graceful", "adminState": "enabled"}]}, {"id": "01MB7G2NAJZTKGVX8ZHWSA0KFP", "key": {"kind": "address", "port": 2222, "address": "198.51.100.81", "protocol": "tcp"}, "name": "sftp-198-51-100-81", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "schedulerFlags": []}, "health": {"checks": [{"tls": {"ca": null, "key": null, "verify": false, "serverName": null, "certificate": null}, "fall": 3, "kind": "tcp", "name": "check", "path": "real-server", "port": null, "rise": 2, "send": null, "expect": "^SSH-", "inverse": false, "security": "none", "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}, {"body": null, "fall": 3, "host": null, "kind": "http", "name": "health-page", "path": "real-server", "port": 80, "rise": 2, "expect": null, "method": "GET", "target": "/.well-known/directorate/health", "headers": [], "inverse": false, "statuses": [{"to": 200, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "awaited": [{"id": "01MB7G2NBZ0RMREKJJARFN93Q9", "node": "web-1", "weight": 1}], "realServers": [{"id": "01MB7G2NBZ0RMREKJJARFN93Q9", "port": 2222, "agent": {"port": 7480, "address": "198.51.100.31", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}, "config": {"tunnel": null, "weight": 0, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "address": "198.51.100.31", "drainMode": "graceful", "adminState": "enabled"}]}, {"id": "01MB7G2ND25BJ4N2SBJ9WJH5WA", "key": {"kind": "firewall-mark", "mark": 1140916225, "family": "ipv4"}, "name": "ftps-198-51-100-81", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "schedulerFlags": []}, "health": {"checks": [{"tls": {"ca": null, "key": null, "verify": false, "serverName": null, "certificate": null}, "fall": 3, "kind": "ftp", "name": "check", "path": "real-server", "port": 21, "rise": 2, "password": null, "security": "none", "username": null, "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}, {"body": null, "fall": 3, "host": null, "kind": "http", "name": "health-page", "path": "real-server", "port": 80, "rise": 2, "expect": null, "method": "GET", "target": "/.well-known/directorate/health", "headers": [], "inverse": false, "statuses": [{"to": 200, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "awaited": [{"id": "01MB7G2NENNARS40P7R0JEEW82", "node": "web-1", "weight": 1}], "packets": {"ports": [{"to": 21, "from": 21, "protocol": "tcp"}, {"to": 50999, "from": 50000, "protocol": "tcp"}], "addresses": ["198.51.100.81"]}, "realServers": [{"id": "01MB7G2NENNARS40P7R0JEEW82", "port": 0, "agent": {"port": 7480, "address": "198.51.100.31", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}, "config": {"tunnel": null, "weight": 0, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "address": "198.51.100.31", "drainMode": "graceful", "adminState": "enabled"}]}, {"id": "01MB7G2NSAPA5P6YGZCTP43TVC", "key": {"kind": "address", "port": 53, "address": "198.51.100.53", "protocol": "udp"}, "name": "dns-udp-198-51-100-53", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": true, "scheduler": "wlc", "persistence": null, "schedulerFlags": []}, "health": {"checks": [{"fall": 3, "kind": "dns", "name": "check", "path": "real-server", "port": null, "rise": 2, "queryName": "health.directorate.invalid", "queryType": "TXT", "timeoutMs": 1000, "transport": "udp", "intervalMs": 2000, "expectRecord": "serving", "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "awaited": [{"id": "01MB7G2P7DNVPJMVKWNTB9SQSY", "node": "web-1", "weight": 1}], "realServers": [{"id": "01MB7G2P7DNVPJMVKWNTB9SQSY", "port": 53, "agent": {"port": 7480, "address": "198.51.100.31", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}, "config": {"tunnel": null, "weight": 0, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "address": "198.51.100.31", "drainMode": "graceful", "adminState": "enabled"}]}, {"id": "01MB7G2P85HXMB4R07G8EV6N3M", "key": {"kind": "address", "port": 53, "address": "198.51.100.53", "protocol": "tcp"}, "name": "dns-tcp-198-51-100-53", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": null, "schedulerFlags": []}, "health": {"checks": [{"fall": 3, "kind": "dns", "name": "check", "path": "real-server", "port": null, "rise": 2, "queryName": "health.directorate.invalid", "queryType": "TXT", "timeoutMs": 1000, "transport": "tcp", "intervalMs": 2000, "expectRecord": "serving", "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "awaited": [{"id": "01MB7G2P8NTGE3BY1N8GTCHPEV", "node": "web-1", "weight": 1}], "realServers": [{"id": "01MB7G2P8NTGE3BY1N8GTCHPEV", "port": 53, "agent": {"port": 7480, "address": "198.51.100.31", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}, "config": {"tunnel": null, "weight": 0, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "address": "198.51.100.31", "drainMode": "graceful", "adminState": "enabled"}]}]}, "messages": 3, "revision": 2, "sections": {"backupSchedule": {"atMinute": 180, "keptDays": 14}}, "services": [], "addresses": [{"address": "198.51.100.80", "purpose": "virtual-ip", "announce": true, "prefixLength": 24}, {"address": "2001:db8::80", "purpose": "virtual-ip", "announce": true, "prefixLength": 128}, {"address": "198.51.100.81", "purpose": "virtual-ip", "announce": true, "prefixLength": 24}, {"address": "198.51.100.53", "purpose": "virtual-ip", "announce": true, "prefixLength": 24}], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7G0TF7ZB46C3MS0F9JS6EC", "realServer": []}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:25.435+00	{}	{}
01JXYZ0000000000000000000S	1	{"name": "sms-2", "epoch": 1798769188, "roles": ["sms"], "version": 1, "director": null, "messages": 3, "revision": 1, "sections": {"sms": {"links": [{"id": "01MB7G2CTEY3JBKHDXY7447ZWQ", "cost": 0, "name": "provider", "heldBy": null, "nodeIds": [], "takeover": "automatic", "transport": {"tls": false, "host": "198.51.100.1", "kind": "smpp", "mode": "transceiver", "port": 2775, "binds": 1, "idForm": "auto", "window": 10, "password": "sealed:XoQT7i5b23CvM9C1ZDHZxPumHNTcwC78OKhmFlcd", "systemId": "us", "sourceNpi": null, "sourceTon": null, "systemType": ""}, "bindsAlone": true, "messagesPerDay": null, "messagesPerSecond": null}, {"id": "01MB7G2CTF0G5482849FZMTNTG", "cost": 0, "name": "spare", "heldBy": null, "nodeIds": [], "takeover": "automatic", "transport": {"url": "https://sms.example/send", "body": "{\\"to\\": \\"{to}\\", \\"text\\": \\"{text}\\"}", "kind": "http", "method": "POST", "secret": null, "window": 10, "headers": [], "receipts": {"failed": ["failed"], "expired": [], "idField": "id", "delivered": ["delivered"], "stateField": "status"}, "idPointer": "/id", "receiptKey": "sealed:Z2NpCaoEfipkZa+OwtsRhv+W/kYkGJmXY8XPYaM+t+E8rIiNA/p0wKNLOtuzuRc9d9DrPoSAjwgrQmen"}, "messagesPerDay": null, "messagesPerSecond": null}], "spool": {"mostMessages": 100000}, "routes": [{"id": "01MB7G2CTGBSXQJ7B8EZNT2RJ7", "name": "all", "links": [{"linkId": "01MB7G2CTEY3JBKHDXY7447ZWQ", "weight": 1}], "order": 10, "choice": "order", "classes": [], "senders": [], "prefixes": [], "accountIds": []}], "journal": {"port": 7444, "addresses": ["198.51.100.1"]}, "accounts": [{"id": "01MB7G2CTCEEVHAYP9G4XFM6R0", "name": "shop", "class": "normal", "senders": ["SHOP"], "callback": null, "networks": [], "mostBinds": 4, "passwordHash": "sealed:H8I/bTdnd178og8q8ETty3f2zu13pCDIz+n/t1FsWBsDYPHMxeTVYXbkGUpJlQXseP37+y+ONi9KGUrUgJuBWZIWgziDnmpn/QkF5sE/hkUIHcDhf0NwITDPy0HM33nSUeuuzPqrZYmOlz7ejNs=", "messagesPerDay": 10000, "messagesPerSecond": null}], "draining": [], "gateways": [{"name": "sms-1", "peer": {"port": 7445, "addresses": ["198.51.100.41"]}, "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}, {"name": "sms-2", "peer": {"port": 7445, "addresses": ["198.51.100.42"]}, "machineId": "01JXYZ0000000000000000000S"}], "keywords": [{"id": "01MB7G2CTHR7MABAZ9Q924FY7W", "name": "stop", "word": "STOP", "order": 10, "action": {"kind": "opt-out", "text": ""}, "numbers": []}], "settings": {"mail": null, "doubt": {"bulk": "await-receipt", "normal": "await-receipt", "urgent": "resend"}, "country": "GB", "keepDays": 3650, "validityMinutes": 10080}, "blockLists": [{"id": "01MB7G2CTJCKZ0QVQAN8F7ADCW", "name": "complaints", "entries": ["447700900666", "4477009007*"]}]}, "backupSchedule": {"atMinute": 180, "keptDays": 14}}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01JXYZ0000000000000000000S", "realServer": []}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:25.435+00	{}	{}
01MB7FZAA708AY1TM29Y2DNS3N	3	{"name": "mail-1", "epoch": 1798769188, "roles": ["standby", "witness"], "version": 1, "director": null, "messages": 3, "revision": 3, "sections": {"arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "tls": {"caPem": "-----BEGIN CERTIFICATE-----\\nMIIByDCCAW2gAwIBAgIQVdaUAc/hHbrOg2uvP7YX4TAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwIBcNMjYxMjMxMDIwODI0WhgPMjEyNjEyMDgwMjA4MjRa\\nMEExPzA9BgNVBAMTNkRpcmVjdG9yYXRlIGNsdXN0ZXIgYXJiaXRlciAwMU1CN0cy\\nUzA1VkYwODQ5TlJRS1RHSkY0RTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOB\\nDESg7Q6kWjhcKMZ3qe4Yj67LwWBeTn+yYDhDiHMUdtMunzOs2LD/QNJrMart3gb6\\nyOfHGAxOMloUtxa7OoKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/\\nBAQDAgEGMB0GA1UdDgQWBBT0iAqs9QByuEBS5x5vGgIJaIZ9RDAKBggqhkjOPQQD\\nAgNJADBGAiEA/WGchA0O++wUjYwcygIflr6SfyWlGmyMvs4ESItYEkMCIQC7yJTA\\n2n/QxsMIwG7CqH17ANjGiJ3wc2vNyJ1RbLHYSA==\\n-----END CERTIFICATE-----\\n", "keyPem": "sealed:KBLxEGtXuSeDzAt2C08e+9R/wlUlM79vEjtHs2upolCuflqs/nGn+CIJdg6Jxt71gu8G3Ekt/ngUziJH5hJXy3Kh1qq/XE/bkPwQwRbO7qlt6uWUtg0dUl+YjXtCysgNDP2ASJWdYUMTe8Bi9TX2Z6if6lxhTz/ebqobxYGjfOdWpRGQvywWasd+Qlbg7u6Ac1x4Qpp32sqVfw9fd1N1MxICdkCL+Bz63Cd5+feFf+FXyR9zss8ygnVeobHpdtkGh78uBONPzWjhi87A4W1mZC+lGB+LKMw18w/giqem0XBa700J+Km8x0EFu0in9KF82QG7/acKbSR2Qz9/cwwRQYX1qTUWQUdcHUOSzVw=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICazCCAhCgAwIBAgIQdRG93bs2+pNXWpZYovo1NTAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2Z6YWE3MDhheTF0bTI5eTJkbnMzbi5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAEXN3a4euPzN55L79vjETY3YNXociJmCAe56CxF/WiV8kZx9fl\\nFTlZUbH1e+Ow1DT1FMmTQRLg5rtdDm5PC59i5aOB2TCB1jAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nVwYDVR0RBFAwToJGMDFtYjdmemFhNzA4YXkxdG0yOXkyZG5zM24ubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZYcExjNkMzAdBgNVHQ4E\\nFgQUHCO5KHJZgfGFHHcfIr5QAyNvbrwwHwYDVR0jBBgwFoAU9IgKrPUAcrhAUuce\\nbxoCCWiGfUQwCgYIKoZIzj0EAwIDSQAwRgIhAOyLVidFzuv/DEkMcQKcIRD2gwbS\\nNESWSMsmuHIHIbr9AiEAudGyiWQa27LldVefVZiVClIlleHoZ2PamBEv2PyFsOg=\\n-----END CERTIFICATE-----\\n"}, "voters": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "founders": [], "generation": 1, "electionSeconds": 3}, "writerRoles": {"roles": [{"id": "01MB7G2RP14G8C3JS30XG3JXT9", "kind": "identity", "lock": null, "name": "mail", "groupId": "01MB7G2CVM70ZV4DRS7E468RTG", "fallback": "manual", "handover": null, "priority": 100, "services": [], "addresses": [{"address": "198.51.100.25", "prefixLength": 24}], "candidates": [{"name": "mail-1", "rank": "regular", "addresses": ["198.51.100.51"], "agentPort": 7480, "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "rank": "standby", "addresses": ["198.51.100.52"], "agentPort": 7480, "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}], "isPreloaded": false, "leaseSeconds": 28, "stableSeconds": 60, "minimumHoldSeconds": 300}], "hasFailsafe": true, "disabledUntil": null}, "backupSchedule": {"atMinute": 180, "keptDays": 14}}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7FZAA708AY1TM29Y2DNS3N", "realServer": []}	01MB7G38EHTGJMD1XVR41R4X8S	2027-01-01 02:08:48.862+00	{}	{}
01MB7FZHX7YYZABKD719HWBE9C	3	{"name": "spare-1", "epoch": 1798769188, "roles": ["standby", "witness"], "version": 1, "director": null, "messages": 3, "revision": 3, "sections": {"arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "tls": {"caPem": "-----BEGIN CERTIFICATE-----\\nMIIByDCCAW2gAwIBAgIQVdaUAc/hHbrOg2uvP7YX4TAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwIBcNMjYxMjMxMDIwODI0WhgPMjEyNjEyMDgwMjA4MjRa\\nMEExPzA9BgNVBAMTNkRpcmVjdG9yYXRlIGNsdXN0ZXIgYXJiaXRlciAwMU1CN0cy\\nUzA1VkYwODQ5TlJRS1RHSkY0RTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOB\\nDESg7Q6kWjhcKMZ3qe4Yj67LwWBeTn+yYDhDiHMUdtMunzOs2LD/QNJrMart3gb6\\nyOfHGAxOMloUtxa7OoKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/\\nBAQDAgEGMB0GA1UdDgQWBBT0iAqs9QByuEBS5x5vGgIJaIZ9RDAKBggqhkjOPQQD\\nAgNJADBGAiEA/WGchA0O++wUjYwcygIflr6SfyWlGmyMvs4ESItYEkMCIQC7yJTA\\n2n/QxsMIwG7CqH17ANjGiJ3wc2vNyJ1RbLHYSA==\\n-----END CERTIFICATE-----\\n", "keyPem": "sealed:zmRPhd+FTAbu1bG/KK1Io1jdHwKIy9viT39fbmnnsWMlZ9+pgoggwlh03DOZp/V38kikqb9V+lGDC98p7rxfdeEoPQcI7y4nUIA+PwPnIMLySCM+IHg5uKbx4lLgsuIzPyd9A0KpPHdoZhcm3d+H0cH5J8WsVN5WZjLe+u9gEbrpzdxjw6ZcC+dYelPp1Skd63oP+t2EcAYhbPkuakIBgUqKelIt7BYAnSUd0S1sA+GhIDgcNBBMt1UbiL2+BE/dAPc/m/UxAyt+nAlriXBf2XYOD04ICVFHIi0V71MPn6bXYzSIeHZCnXCxVb9Lfv24oSOdd4Ip25UMFdAGpRGgOLIh8JPIUGtcIzyNNSE=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICazCCAhCgAwIBAgIQeOmqZsijq9Mf7z0d3+mQYjAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2Z6aHg3eXl6YWJrZDcxOWh3YmU5Yy5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAEw6hYmXD94ZPzapn4mwChQiAcgg+HAk3cX7Hda29ubvvAIFAD\\nGFO1uno/M+AZ9fSd3OziNF/q376dDXwmpSHouKOB2TCB1jAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nVwYDVR0RBFAwToJGMDFtYjdmemh4N3l5emFia2Q3MTlod2JlOWMubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZYcExjNkNDAdBgNVHQ4E\\nFgQUDtpfAED0Am4lkQaMgA13Okb3974wHwYDVR0jBBgwFoAU9IgKrPUAcrhAUuce\\nbxoCCWiGfUQwCgYIKoZIzj0EAwIDSQAwRgIhANoI213ejthTifI62uOUx0odmVU+\\naakSTMvK67dpgrqyAiEAgYzpginUU23ASvbMg/yuCuTQqDZYyE9mGAZZKjg+gX4=\\n-----END CERTIFICATE-----\\n"}, "voters": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "founders": [], "generation": 1, "electionSeconds": 3}, "writerRoles": {"roles": [{"id": "01MB7G2RP14G8C3JS30XG3JXT9", "kind": "identity", "lock": null, "name": "mail", "groupId": "01MB7G2CVM70ZV4DRS7E468RTG", "fallback": "manual", "handover": null, "priority": 100, "services": [], "addresses": [{"address": "198.51.100.25", "prefixLength": 24}], "candidates": [{"name": "mail-1", "rank": "regular", "addresses": ["198.51.100.51"], "agentPort": 7480, "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "rank": "standby", "addresses": ["198.51.100.52"], "agentPort": 7480, "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}], "isPreloaded": false, "leaseSeconds": 28, "stableSeconds": 60, "minimumHoldSeconds": 300}], "hasFailsafe": true, "disabledUntil": null}, "backupSchedule": {"atMinute": 180, "keptDays": 14}}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7FZHX7YYZABKD719HWBE9C", "realServer": []}	01MB7G38EHTGJMD1XVR41R4X8S	2027-01-01 02:08:48.862+00	{}	{}
01MB7FZQY7PKVR7CGXGH89X2DG	4	{"name": "sms-1", "epoch": 1798769188, "roles": ["sms", "witness"], "version": 1, "director": null, "messages": 3, "revision": 4, "sections": {"sms": {"links": [{"id": "01MB7G2CTEY3JBKHDXY7447ZWQ", "cost": 0, "name": "provider", "heldBy": null, "nodeIds": [], "takeover": "automatic", "transport": {"tls": false, "host": "198.51.100.1", "kind": "smpp", "mode": "transceiver", "port": 2775, "binds": 1, "idForm": "auto", "window": 10, "password": "sealed:XoQT7i5b23CvM9C1ZDHZxPumHNTcwC78OKhmFlcd", "systemId": "us", "sourceNpi": null, "sourceTon": null, "systemType": ""}, "bindsAlone": true, "messagesPerDay": null, "messagesPerSecond": null}, {"id": "01MB7G2CTF0G5482849FZMTNTG", "cost": 0, "name": "spare", "heldBy": null, "nodeIds": [], "takeover": "automatic", "transport": {"url": "https://sms.example/send", "body": "{\\"to\\": \\"{to}\\", \\"text\\": \\"{text}\\"}", "kind": "http", "method": "POST", "secret": null, "window": 10, "headers": [], "receipts": {"failed": ["failed"], "expired": [], "idField": "id", "delivered": ["delivered"], "stateField": "status"}, "idPointer": "/id", "receiptKey": "sealed:Z2NpCaoEfipkZa+OwtsRhv+W/kYkGJmXY8XPYaM+t+E8rIiNA/p0wKNLOtuzuRc9d9DrPoSAjwgrQmen"}, "messagesPerDay": null, "messagesPerSecond": null}], "spool": {"mostMessages": 100000}, "routes": [{"id": "01MB7G2CTGBSXQJ7B8EZNT2RJ7", "name": "all", "links": [{"linkId": "01MB7G2CTEY3JBKHDXY7447ZWQ", "weight": 1}], "order": 10, "choice": "order", "classes": [], "senders": [], "prefixes": [], "accountIds": []}], "journal": {"port": 7444, "addresses": ["198.51.100.1"]}, "accounts": [{"id": "01MB7G2CTCEEVHAYP9G4XFM6R0", "name": "shop", "class": "normal", "senders": ["SHOP"], "callback": null, "networks": [], "mostBinds": 4, "passwordHash": "sealed:H8I/bTdnd178og8q8ETty3f2zu13pCDIz+n/t1FsWBsDYPHMxeTVYXbkGUpJlQXseP37+y+ONi9KGUrUgJuBWZIWgziDnmpn/QkF5sE/hkUIHcDhf0NwITDPy0HM33nSUeuuzPqrZYmOlz7ejNs=", "messagesPerDay": 10000, "messagesPerSecond": null}], "draining": [], "gateways": [{"name": "sms-1", "peer": {"port": 7445, "addresses": ["198.51.100.41"]}, "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}, {"name": "sms-2", "peer": {"port": 7445, "addresses": ["198.51.100.42"]}, "machineId": "01JXYZ0000000000000000000S"}], "keywords": [{"id": "01MB7G2CTHR7MABAZ9Q924FY7W", "name": "stop", "word": "STOP", "order": 10, "action": {"kind": "opt-out", "text": ""}, "numbers": []}], "settings": {"mail": null, "doubt": {"bulk": "await-receipt", "normal": "await-receipt", "urgent": "resend"}, "country": "GB", "keepDays": 3650, "validityMinutes": 10080}, "blockLists": [{"id": "01MB7G2CTJCKZ0QVQAN8F7ADCW", "name": "complaints", "entries": ["447700900666", "4477009007*"]}]}, "arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "tls": {"caPem": "-----BEGIN CERTIFICATE-----\\nMIIByDCCAW2gAwIBAgIQVdaUAc/hHbrOg2uvP7YX4TAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwIBcNMjYxMjMxMDIwODI0WhgPMjEyNjEyMDgwMjA4MjRa\\nMEExPzA9BgNVBAMTNkRpcmVjdG9yYXRlIGNsdXN0ZXIgYXJiaXRlciAwMU1CN0cy\\nUzA1VkYwODQ5TlJRS1RHSkY0RTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOB\\nDESg7Q6kWjhcKMZ3qe4Yj67LwWBeTn+yYDhDiHMUdtMunzOs2LD/QNJrMart3gb6\\nyOfHGAxOMloUtxa7OoKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/\\nBAQDAgEGMB0GA1UdDgQWBBT0iAqs9QByuEBS5x5vGgIJaIZ9RDAKBggqhkjOPQQD\\nAgNJADBGAiEA/WGchA0O++wUjYwcygIflr6SfyWlGmyMvs4ESItYEkMCIQC7yJTA\\n2n/QxsMIwG7CqH17ANjGiJ3wc2vNyJ1RbLHYSA==\\n-----END CERTIFICATE-----\\n", "keyPem": "sealed:4PkpMoTWirV7P/1DDtrpQKq8iuxccQnQgLCsLwXZYjpmigTP/cTD7CpxK+l9U03osVGkQxI8c6f2vkRsuFPIXMB8H5z+muIF5cZijQ9eFsXSv9vhT4QM9RnUMB7NVEvYlTVtMYCLjqL1rrWWVKvS3I8jefx/8RJKJJk5K+50yYq8l/OGyeqHUuGwMHZxBjCRe8EexZaMzQvTlVRxmSJpb0t0EvSUDJBDRb4GfSQ3DyutZkRYXXYDId0uWD0Zb2vI8MJJv+GiYRgrZgDDXq9FxRHW0RshWoCOpvg+UCMj3A7Qxuf/tzEH9OlgTSMy6XwwpE06R/DKXkqZx7GzEYe6rp9Ulk7BQJiEFqFBkTw=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICajCCAhCgAwIBAgIQSmKv+jOKqbRcYcYrH83qGzAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2Z6cXk3cGt2cjdjZ3hnaDg5eDJkZy5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAE/uBe2mj006DxFyA7rcZcm7kphnpkcoY4tv+mtv+0dykyAYvM\\nPzH0iG5iI4kXzyoJT5XvBjQDj4pDPCBvfnZqDaOB2TCB1jAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nVwYDVR0RBFAwToJGMDFtYjdmenF5N3BrdnI3Y2d4Z2g4OXgyZGcubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZYcExjNkKTAdBgNVHQ4E\\nFgQUWQXfW0xw/YjJvLpAwr01GbnCzdcwHwYDVR0jBBgwFoAU9IgKrPUAcrhAUuce\\nbxoCCWiGfUQwCgYIKoZIzj0EAwIDSAAwRQIhAO8VaYFiJ9xdxm1gqeKareLaOC4S\\nrpgaGf1SipAVfRvzAiBdb6hpRTHnwD/OuJ09KPFmpqjWdQbS14989JI1lpJhqA==\\n-----END CERTIFICATE-----\\n"}, "voters": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "founders": [], "generation": 1, "electionSeconds": 3}, "backupSchedule": {"atMinute": 180, "keptDays": 14}}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG", "realServer": []}	01MB7G38EHTGJMD1XVR41R4X8S	2027-01-01 02:08:48.862+00	{}	{}
01MB7G02V6JE7F0GWAXMRHJF35	3	{"name": "web-1", "epoch": 1798769188, "roles": ["storage", "app-server"], "version": 1, "director": null, "messages": 3, "revision": 3, "sections": {"dns": {"zones": {"sharedList": "g3OxJQ0x4S70PpOpgQJ_HoKSiDBTIGLph6nlOxsE0S8"}, "transfers": {"secret": "sealed:ujO+mpnVaEdvPgRYSVaIQXOWIlWM9AevPrPnVaBz4YKa4J1Ubi08fT11fYFKA90n3YqPAxJfGbX8L716csYJ+fo1NM+npeBV", "keyName": "transfer", "secondaries": [{"port": 53, "address": "198.51.100.54"}]}}, "mail": {"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "relay": {"host": "smtp.example", "port": 465, "login": {"user": "hosting", "password": "sealed:Dc49fqRdE8nlDccnaQ2NKeAlZCMqUATqjYuLngY0vBm5ypMxXfnqxS6ppbISOFUzt9nM"}, "sender": "", "encryption": "tls"}, "store": {"name": "main", "isOutside": false}, "address": "198.51.100.26", "domains": {"sharedList": "N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo"}, "hostName": "mail.hosting.example", "queueUid": 46502, "certificate": {"keyPem": "sealed:X4/HHQd4+oXnSX+8bnuvFFWjLSlgNT83YrBI8AltNBAqnjCfSK2WMlqoMhINuShyrey/mNUNi1E2Bx6mVLmr2qsCqyd2hltYwFBSUR8BD+FXriU+MXESsrRAPB5re+pKZ4OgDXEaAxDo2/kZPtexm20MOx9Cgybpcn9l2UTLIKZRTaLX7NloSC73lkv7sg/Ybu/PnM9tcAUsbf07qO616xWb1Cosdz2nZ5ySZPkUdZsjIq3C+oR5XAgdV7LzzGQBx2NjEOURlVSD7/cKEAp4D7MdCf5SvIjIkT+/jeE1/fnrlol+ZkK0G98G5LTbXOX0mWvv6ia06uKTKRPXX7wul1MRTEK5fbbFpQgP95U=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBcjCCARegAwIBAgIQcRY5T1p8mdXoydebIE9/LTAKBggqhkjOPQQDAjAfMR0w\\nGwYDVQQDExRtYWlsLmhvc3RpbmcuZXhhbXBsZTAeFw0yNjEyMzEwMjA4MjFaFw0z\\nNjEyMjkwMjA4MjFaMB8xHTAbBgNVBAMTFG1haWwuaG9zdGluZy5leGFtcGxlMFkw\\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEKiGCIKs8gFKn7yNaLeL8Teq8jjNBpijD\\nW4NlUkc6sxmiy7HJLZGo7I+BSNw/YvjSFTVDvN+XP7p5HZFB+W4H1KM1MDMwDAYD\\nVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYBBQUHAwEw\\nCgYIKoZIzj0EAwIDSQAwRgIhALvqWAcGO22D0ysw3ys+QpEUYTk2iiOa7656X8pH\\nwW2yAiEAuAeCRR+XesQ3vz+vpL0xCyKCteVH29BYX/1Zts/tg2Y=\\n-----END CERTIFICATE-----\\n"}, "sitesPassword": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA==", "appServerAddresses": ["198.51.100.26", "198.51.100.31"]}, "sites": {"served": {"sharedList": "YBL2osa8VTz_kGWY6oFSnxEf7_0RtLSHaeYXDjuflPw"}, "mailRelay": {"host": "198.51.100.26", "port": 587, "login": {"user": "sites", "password": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA=="}, "sender": "", "encryption": "starttls", "ownHostName": "mail.hosting.example"}}, "mounts": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "name": "main", "source": {"kind": "own"}}], "stores": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "fsid": 31543700, "name": "main", "backing": {"kind": "image", "sizeBytes": 10737418240}, "clients": [], "folders": {"sharedList": "dzBYA2Vh3twIcMR-5iasmNZ-Nrl4xlDIw3SWK054NCs"}}], "arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "tls": {"caPem": "-----BEGIN CERTIFICATE-----\\nMIIByDCCAW2gAwIBAgIQVdaUAc/hHbrOg2uvP7YX4TAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwIBcNMjYxMjMxMDIwODI0WhgPMjEyNjEyMDgwMjA4MjRa\\nMEExPzA9BgNVBAMTNkRpcmVjdG9yYXRlIGNsdXN0ZXIgYXJiaXRlciAwMU1CN0cy\\nUzA1VkYwODQ5TlJRS1RHSkY0RTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOB\\nDESg7Q6kWjhcKMZ3qe4Yj67LwWBeTn+yYDhDiHMUdtMunzOs2LD/QNJrMart3gb6\\nyOfHGAxOMloUtxa7OoKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/\\nBAQDAgEGMB0GA1UdDgQWBBT0iAqs9QByuEBS5x5vGgIJaIZ9RDAKBggqhkjOPQQD\\nAgNJADBGAiEA/WGchA0O++wUjYwcygIflr6SfyWlGmyMvs4ESItYEkMCIQC7yJTA\\n2n/QxsMIwG7CqH17ANjGiJ3wc2vNyJ1RbLHYSA==\\n-----END CERTIFICATE-----\\n", "keyPem": "sealed:pGISDYuhB1//kRmZQEq1ob3UVF42ns+tH94A0iBE2+bRy1FmYXoFBSx8b1i6T8dFAikSiUB7THd36c8MGgLc8+nUh7uoiyScb+pzfKUUB20jZLN8JCB7f6JHcRfTFIfDQI8c0FVgV5faVVznSkDQU4OvUxE8FwLlEauUqzE0huKOQuiwiQA3vxdggE2l4TrcmdvIOl6Dx46yx0+3p25TYLUQUtvCj1SX/Ewhm8B0z3N6zICGJXPTfnr3WZoQQcR1kpNhEeRBAWGZP5FIlQPAI9UrOcVqw5LxsAzivh9PqPE6LY+C5hi5iaXEM/t88yu2Nz6Rb19ojCJ5/E+DKdR/xP8I7Mr6xn03PZCAgSw=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICYzCCAgqgAwIBAgIQXDWmVgWQxVkgVaBdWZSGhTAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2cwMnY2amU3ZjBnd2F4bXJoamYzNS5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAEIe45Dise6ol07suTQ3bSx6dFaqOFw9fqm+//KaIDThaovRuC\\npHscoD6baTEl0ceu4n8DtAN/PKUxGpjByDrsJKOB0zCB0DAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nUQYDVR0RBEowSIJGMDFtYjdnMDJ2NmplN2YwZ3dheG1yaGpmMzUubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZTAdBgNVHQ4EFgQUceJP\\nEJ/lW+VDqAhibIINQrYPGn0wHwYDVR0jBBgwFoAU9IgKrPUAcrhAUucebxoCCWiG\\nfUQwCgYIKoZIzj0EAwIDRwAwRAIgZj1Et13k3FRNrieew7oVVvGOjZnVUd+/BxQp\\nPZaglrICIC3q6WUDL0m8fFn43Qqwn2oxsNmpB/E8YJMFiRPTikdQ\\n-----END CERTIFICATE-----\\n"}, "voters": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "founders": [], "generation": 1, "electionSeconds": 3}, "uploads": {"ftps": {"keyPem": "sealed:rW3/+M8RMnVMlL+7w6es/+F6Qd+0aOqhLOEmSVg6Rz3NBuzgpkuPf0dT5EdBUrLnoz1vJXiwSdMhJjoUk98MRqQYzHQtDirrVEv053nH759tS2j+mr5QGfwo/mAnRA4iodI8BKrOr4cPY0MIwOqFLOlEeYOXuefocam5kkScu9UhdSrQ4vd2dXfKZ5VsEWelK134QK8tJTBLO6nUE6htU35Nywj5mI1SCGNNeTaY+7tgjaQnp6CdfVVR9eNkm22VlyfiSnTiQVjDVcnIIqyrSRnQ4mgYJ8O71IeB3d07lZ5FeRKVUMpCwLGBSJDQUhhWdqRL00v5vQYxVzaUSpXwiVAs9fqMSJNFT/x7aL0=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBUjCB+aADAgECAhBUcPHve1vWiuywl7DgI/eUMAoGCCqGSM49BAMCMA8xDTAL\\nBgNVBAMTBEZUUFMwIBcNMjYxMjMxMDIwNzU4WhgPMjA1NjEyMjQwMjA3NThaMA8x\\nDTALBgNVBAMTBEZUUFMwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARCV7q5/S32\\nSRFxkAUIZG0FvAYEMKZ5kP52mVJylU5efBlQ1bIrm2dhsfjUFmGDW8qW2AU7TPMx\\ny1ipQZ3RXqUWozUwMzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB/wQEAwIHgDATBgNV\\nHSUEDDAKBggrBgEFBQcDATAKBggqhkjOPQQDAgNIADBFAiAzt63cJbJoNNg9LDlE\\niQVDW7AxTLYa4+H6rhFQ0CxaPgIhANO9UsZxV9f95XOmmw51rFHSCJ+M8U1UJrVS\\n0wu4f2rS\\n-----END CERTIFICATE-----\\n"}, "hostKeys": {"sharedList": "1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw"}}, "writerRoles": {"roles": [{"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "kind": "mail", "lock": null, "name": "mail-main", "groupId": "01MB7G2CSDT0E9H2BE0BQMJRZY", "fallback": "manual", "handover": null, "priority": 0, "services": [], "addresses": [{"address": "198.51.100.26", "prefixLength": 24}], "candidates": [{"name": "web-1", "rank": "regular", "addresses": ["198.51.100.31"], "agentPort": 7480, "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}], "isPreloaded": false, "leaseSeconds": 28, "stableSeconds": 0, "minimumHoldSeconds": 0}], "hasFailsafe": true, "disabledUntil": null}, "backupSchedule": {"atMinute": 180, "keptDays": 14}, "databaseServers": [{"id": "01MB7G2CQH0DQ9QB8HPMEP1BPJ", "name": "main", "pair": null, "port": 7406, "users": {"sharedList": "OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ"}, "external": null, "databases": {"sharedList": "0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414"}, "purgedIds": [], "clientAddresses": ["198.51.100.31"], "memoryMegabytes": 128}], "databaseSockets": [{"host": "198.51.100.31", "port": 7406, "serviceId": "01MB7G2CQH0DQ9QB8HPMEP1BPJ"}]}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35", "realServer": [{"method": "direct-routing", "virtualIp": "198.51.100.53"}, {"method": "direct-routing", "virtualIp": "198.51.100.81"}]}	01MB7G38EHTGJMD1XVR41R4X8S	2027-01-01 02:08:48.862+00	{}	{YBL2osa8VTz_kGWY6oFSnxEf7_0RtLSHaeYXDjuflPw,dzBYA2Vh3twIcMR-5iasmNZ-Nrl4xlDIw3SWK054NCs,0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414,OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ,g3OxJQ0x4S70PpOpgQJ_HoKSiDBTIGLph6nlOxsE0S8,N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo,1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw}
01MB7G02V6JE7F0GWAXMRHJF35	4	{"name": "web-1", "epoch": 1798769188, "roles": ["storage", "app-server"], "version": 1, "director": null, "messages": 3, "revision": 4, "sections": {"dns": {"zones": {"sharedList": "g3OxJQ0x4S70PpOpgQJ_HoKSiDBTIGLph6nlOxsE0S8"}, "transfers": {"secret": "sealed:ujO+mpnVaEdvPgRYSVaIQXOWIlWM9AevPrPnVaBz4YKa4J1Ubi08fT11fYFKA90n3YqPAxJfGbX8L716csYJ+fo1NM+npeBV", "keyName": "transfer", "secondaries": [{"port": 53, "address": "198.51.100.54"}]}}, "mail": {"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "relay": {"host": "smtp.example", "port": 465, "login": {"user": "hosting", "password": "sealed:Dc49fqRdE8nlDccnaQ2NKeAlZCMqUATqjYuLngY0vBm5ypMxXfnqxS6ppbISOFUzt9nM"}, "sender": "", "encryption": "tls"}, "store": {"name": "main", "isOutside": false}, "address": "198.51.100.26", "domains": {"sharedList": "N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo"}, "hostName": "mail.hosting.example", "queueUid": 46502, "certificate": {"keyPem": "sealed:X4/HHQd4+oXnSX+8bnuvFFWjLSlgNT83YrBI8AltNBAqnjCfSK2WMlqoMhINuShyrey/mNUNi1E2Bx6mVLmr2qsCqyd2hltYwFBSUR8BD+FXriU+MXESsrRAPB5re+pKZ4OgDXEaAxDo2/kZPtexm20MOx9Cgybpcn9l2UTLIKZRTaLX7NloSC73lkv7sg/Ybu/PnM9tcAUsbf07qO616xWb1Cosdz2nZ5ySZPkUdZsjIq3C+oR5XAgdV7LzzGQBx2NjEOURlVSD7/cKEAp4D7MdCf5SvIjIkT+/jeE1/fnrlol+ZkK0G98G5LTbXOX0mWvv6ia06uKTKRPXX7wul1MRTEK5fbbFpQgP95U=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBcjCCARegAwIBAgIQcRY5T1p8mdXoydebIE9/LTAKBggqhkjOPQQDAjAfMR0w\\nGwYDVQQDExRtYWlsLmhvc3RpbmcuZXhhbXBsZTAeFw0yNjEyMzEwMjA4MjFaFw0z\\nNjEyMjkwMjA4MjFaMB8xHTAbBgNVBAMTFG1haWwuaG9zdGluZy5leGFtcGxlMFkw\\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEKiGCIKs8gFKn7yNaLeL8Teq8jjNBpijD\\nW4NlUkc6sxmiy7HJLZGo7I+BSNw/YvjSFTVDvN+XP7p5HZFB+W4H1KM1MDMwDAYD\\nVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYBBQUHAwEw\\nCgYIKoZIzj0EAwIDSQAwRgIhALvqWAcGO22D0ysw3ys+QpEUYTk2iiOa7656X8pH\\nwW2yAiEAuAeCRR+XesQ3vz+vpL0xCyKCteVH29BYX/1Zts/tg2Y=\\n-----END CERTIFICATE-----\\n"}, "sitesPassword": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA==", "appServerAddresses": ["198.51.100.26", "198.51.100.31"]}, "sites": {"served": {"sharedList": "4MTqzGH5ft5vrbF8eCFuDkjEgpDqmvq3fG6Fw1vRJ_M"}, "mailRelay": {"host": "198.51.100.26", "port": 587, "login": {"user": "sites", "password": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA=="}, "sender": "", "encryption": "starttls", "ownHostName": "mail.hosting.example"}}, "mounts": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "name": "main", "source": {"kind": "own"}}], "stores": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "fsid": 31543700, "name": "main", "backing": {"kind": "image", "sizeBytes": 10737418240}, "clients": [], "folders": {"sharedList": "-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU"}}], "arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "tls": {"caPem": "-----BEGIN CERTIFICATE-----\\nMIIByDCCAW2gAwIBAgIQVdaUAc/hHbrOg2uvP7YX4TAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwIBcNMjYxMjMxMDIwODI0WhgPMjEyNjEyMDgwMjA4MjRa\\nMEExPzA9BgNVBAMTNkRpcmVjdG9yYXRlIGNsdXN0ZXIgYXJiaXRlciAwMU1CN0cy\\nUzA1VkYwODQ5TlJRS1RHSkY0RTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOB\\nDESg7Q6kWjhcKMZ3qe4Yj67LwWBeTn+yYDhDiHMUdtMunzOs2LD/QNJrMart3gb6\\nyOfHGAxOMloUtxa7OoKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/\\nBAQDAgEGMB0GA1UdDgQWBBT0iAqs9QByuEBS5x5vGgIJaIZ9RDAKBggqhkjOPQQD\\nAgNJADBGAiEA/WGchA0O++wUjYwcygIflr6SfyWlGmyMvs4ESItYEkMCIQC7yJTA\\n2n/QxsMIwG7CqH17ANjGiJ3wc2vNyJ1RbLHYSA==\\n-----END CERTIFICATE-----\\n", "keyPem": "sealed:pGISDYuhB1//kRmZQEq1ob3UVF42ns+tH94A0iBE2+bRy1FmYXoFBSx8b1i6T8dFAikSiUB7THd36c8MGgLc8+nUh7uoiyScb+pzfKUUB20jZLN8JCB7f6JHcRfTFIfDQI8c0FVgV5faVVznSkDQU4OvUxE8FwLlEauUqzE0huKOQuiwiQA3vxdggE2l4TrcmdvIOl6Dx46yx0+3p25TYLUQUtvCj1SX/Ewhm8B0z3N6zICGJXPTfnr3WZoQQcR1kpNhEeRBAWGZP5FIlQPAI9UrOcVqw5LxsAzivh9PqPE6LY+C5hi5iaXEM/t88yu2Nz6Rb19ojCJ5/E+DKdR/xP8I7Mr6xn03PZCAgSw=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICYzCCAgqgAwIBAgIQXDWmVgWQxVkgVaBdWZSGhTAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2cwMnY2amU3ZjBnd2F4bXJoamYzNS5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAEIe45Dise6ol07suTQ3bSx6dFaqOFw9fqm+//KaIDThaovRuC\\npHscoD6baTEl0ceu4n8DtAN/PKUxGpjByDrsJKOB0zCB0DAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nUQYDVR0RBEowSIJGMDFtYjdnMDJ2NmplN2YwZ3dheG1yaGpmMzUubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZTAdBgNVHQ4EFgQUceJP\\nEJ/lW+VDqAhibIINQrYPGn0wHwYDVR0jBBgwFoAU9IgKrPUAcrhAUucebxoCCWiG\\nfUQwCgYIKoZIzj0EAwIDRwAwRAIgZj1Et13k3FRNrieew7oVVvGOjZnVUd+/BxQp\\nPZaglrICIC3q6WUDL0m8fFn43Qqwn2oxsNmpB/E8YJMFiRPTikdQ\\n-----END CERTIFICATE-----\\n"}, "voters": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "founders": [], "generation": 1, "electionSeconds": 3}, "uploads": {"ftps": {"keyPem": "sealed:rW3/+M8RMnVMlL+7w6es/+F6Qd+0aOqhLOEmSVg6Rz3NBuzgpkuPf0dT5EdBUrLnoz1vJXiwSdMhJjoUk98MRqQYzHQtDirrVEv053nH759tS2j+mr5QGfwo/mAnRA4iodI8BKrOr4cPY0MIwOqFLOlEeYOXuefocam5kkScu9UhdSrQ4vd2dXfKZ5VsEWelK134QK8tJTBLO6nUE6htU35Nywj5mI1SCGNNeTaY+7tgjaQnp6CdfVVR9eNkm22VlyfiSnTiQVjDVcnIIqyrSRnQ4mgYJ8O71IeB3d07lZ5FeRKVUMpCwLGBSJDQUhhWdqRL00v5vQYxVzaUSpXwiVAs9fqMSJNFT/x7aL0=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBUjCB+aADAgECAhBUcPHve1vWiuywl7DgI/eUMAoGCCqGSM49BAMCMA8xDTAL\\nBgNVBAMTBEZUUFMwIBcNMjYxMjMxMDIwNzU4WhgPMjA1NjEyMjQwMjA3NThaMA8x\\nDTALBgNVBAMTBEZUUFMwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARCV7q5/S32\\nSRFxkAUIZG0FvAYEMKZ5kP52mVJylU5efBlQ1bIrm2dhsfjUFmGDW8qW2AU7TPMx\\ny1ipQZ3RXqUWozUwMzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB/wQEAwIHgDATBgNV\\nHSUEDDAKBggrBgEFBQcDATAKBggqhkjOPQQDAgNIADBFAiAzt63cJbJoNNg9LDlE\\niQVDW7AxTLYa4+H6rhFQ0CxaPgIhANO9UsZxV9f95XOmmw51rFHSCJ+M8U1UJrVS\\n0wu4f2rS\\n-----END CERTIFICATE-----\\n"}, "hostKeys": {"sharedList": "1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw"}}, "writerRoles": {"roles": [{"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "kind": "mail", "lock": null, "name": "mail-main", "groupId": "01MB7G2CSDT0E9H2BE0BQMJRZY", "fallback": "manual", "handover": null, "priority": 0, "services": [], "addresses": [{"address": "198.51.100.26", "prefixLength": 24}], "candidates": [{"name": "web-1", "rank": "regular", "addresses": ["198.51.100.31"], "agentPort": 7480, "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}], "isPreloaded": false, "leaseSeconds": 28, "stableSeconds": 0, "minimumHoldSeconds": 0}], "hasFailsafe": true, "disabledUntil": null}, "backupSchedule": {"atMinute": 180, "keptDays": 14}, "databaseServers": [{"id": "01MB7G2CQH0DQ9QB8HPMEP1BPJ", "name": "main", "pair": null, "port": 7406, "users": {"sharedList": "OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ"}, "external": null, "databases": {"sharedList": "0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414"}, "purgedIds": [], "clientAddresses": ["198.51.100.31"], "memoryMegabytes": 128}], "databaseSockets": [{"host": "198.51.100.31", "port": 7406, "serviceId": "01MB7G2CQH0DQ9QB8HPMEP1BPJ"}]}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35", "realServer": [{"method": "direct-routing", "virtualIp": "198.51.100.53"}, {"method": "direct-routing", "virtualIp": "198.51.100.81"}]}	01MB7G69AA1NWMCJYZ76GVZ4AD	2027-01-01 02:10:38.69+00	{}	{4MTqzGH5ft5vrbF8eCFuDkjEgpDqmvq3fG6Fw1vRJ_M,-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU,0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414,OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ,g3OxJQ0x4S70PpOpgQJ_HoKSiDBTIGLph6nlOxsE0S8,N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo,1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw}
01MB7G02V6JE7F0GWAXMRHJF35	8	{"name": "web-1", "epoch": 1798769188, "roles": ["storage", "app-server"], "version": 1, "director": null, "messages": 3, "revision": 8, "sections": {"dns": {"zones": {"sharedList": "B6AU4gN_jMG5X3rLhLF5tp7P1tNpe-eqFz0CkMdPAIk"}, "transfers": {"secret": "sealed:ujO+mpnVaEdvPgRYSVaIQXOWIlWM9AevPrPnVaBz4YKa4J1Ubi08fT11fYFKA90n3YqPAxJfGbX8L716csYJ+fo1NM+npeBV", "keyName": "transfer", "secondaries": [{"port": 53, "address": "198.51.100.54"}]}}, "mail": {"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "relay": {"host": "smtp.example", "port": 465, "login": {"user": "hosting", "password": "sealed:Dc49fqRdE8nlDccnaQ2NKeAlZCMqUATqjYuLngY0vBm5ypMxXfnqxS6ppbISOFUzt9nM"}, "sender": "", "encryption": "tls"}, "store": {"name": "main", "isOutside": false}, "address": "198.51.100.26", "domains": {"sharedList": "N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo"}, "hostName": "mail.hosting.example", "queueUid": 46502, "certificate": {"keyPem": "sealed:X4/HHQd4+oXnSX+8bnuvFFWjLSlgNT83YrBI8AltNBAqnjCfSK2WMlqoMhINuShyrey/mNUNi1E2Bx6mVLmr2qsCqyd2hltYwFBSUR8BD+FXriU+MXESsrRAPB5re+pKZ4OgDXEaAxDo2/kZPtexm20MOx9Cgybpcn9l2UTLIKZRTaLX7NloSC73lkv7sg/Ybu/PnM9tcAUsbf07qO616xWb1Cosdz2nZ5ySZPkUdZsjIq3C+oR5XAgdV7LzzGQBx2NjEOURlVSD7/cKEAp4D7MdCf5SvIjIkT+/jeE1/fnrlol+ZkK0G98G5LTbXOX0mWvv6ia06uKTKRPXX7wul1MRTEK5fbbFpQgP95U=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBcjCCARegAwIBAgIQcRY5T1p8mdXoydebIE9/LTAKBggqhkjOPQQDAjAfMR0w\\nGwYDVQQDExRtYWlsLmhvc3RpbmcuZXhhbXBsZTAeFw0yNjEyMzEwMjA4MjFaFw0z\\nNjEyMjkwMjA4MjFaMB8xHTAbBgNVBAMTFG1haWwuaG9zdGluZy5leGFtcGxlMFkw\\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEKiGCIKs8gFKn7yNaLeL8Teq8jjNBpijD\\nW4NlUkc6sxmiy7HJLZGo7I+BSNw/YvjSFTVDvN+XP7p5HZFB+W4H1KM1MDMwDAYD\\nVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYBBQUHAwEw\\nCgYIKoZIzj0EAwIDSQAwRgIhALvqWAcGO22D0ysw3ys+QpEUYTk2iiOa7656X8pH\\nwW2yAiEAuAeCRR+XesQ3vz+vpL0xCyKCteVH29BYX/1Zts/tg2Y=\\n-----END CERTIFICATE-----\\n"}, "sitesPassword": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA==", "appServerAddresses": ["198.51.100.26", "198.51.100.31"]}, "sites": {"served": {"sharedList": "M0oP9b_lRbZ20Ppw708vhQtpePC8L_lH26x-ABsLop4"}, "mailRelay": {"host": "198.51.100.26", "port": 587, "login": {"user": "sites", "password": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA=="}, "sender": "", "encryption": "starttls", "ownHostName": "mail.hosting.example"}}, "mounts": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "name": "main", "source": {"kind": "own"}}], "stores": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "fsid": 31543700, "name": "main", "backing": {"kind": "image", "sizeBytes": 10737418240}, "clients": [], "folders": {"sharedList": "-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU"}}], "arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "tls": {"caPem": "-----BEGIN CERTIFICATE-----\\nMIIByDCCAW2gAwIBAgIQVdaUAc/hHbrOg2uvP7YX4TAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwIBcNMjYxMjMxMDIwODI0WhgPMjEyNjEyMDgwMjA4MjRa\\nMEExPzA9BgNVBAMTNkRpcmVjdG9yYXRlIGNsdXN0ZXIgYXJiaXRlciAwMU1CN0cy\\nUzA1VkYwODQ5TlJRS1RHSkY0RTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOB\\nDESg7Q6kWjhcKMZ3qe4Yj67LwWBeTn+yYDhDiHMUdtMunzOs2LD/QNJrMart3gb6\\nyOfHGAxOMloUtxa7OoKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/\\nBAQDAgEGMB0GA1UdDgQWBBT0iAqs9QByuEBS5x5vGgIJaIZ9RDAKBggqhkjOPQQD\\nAgNJADBGAiEA/WGchA0O++wUjYwcygIflr6SfyWlGmyMvs4ESItYEkMCIQC7yJTA\\n2n/QxsMIwG7CqH17ANjGiJ3wc2vNyJ1RbLHYSA==\\n-----END CERTIFICATE-----\\n", "keyPem": "sealed:pGISDYuhB1//kRmZQEq1ob3UVF42ns+tH94A0iBE2+bRy1FmYXoFBSx8b1i6T8dFAikSiUB7THd36c8MGgLc8+nUh7uoiyScb+pzfKUUB20jZLN8JCB7f6JHcRfTFIfDQI8c0FVgV5faVVznSkDQU4OvUxE8FwLlEauUqzE0huKOQuiwiQA3vxdggE2l4TrcmdvIOl6Dx46yx0+3p25TYLUQUtvCj1SX/Ewhm8B0z3N6zICGJXPTfnr3WZoQQcR1kpNhEeRBAWGZP5FIlQPAI9UrOcVqw5LxsAzivh9PqPE6LY+C5hi5iaXEM/t88yu2Nz6Rb19ojCJ5/E+DKdR/xP8I7Mr6xn03PZCAgSw=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICYzCCAgqgAwIBAgIQXDWmVgWQxVkgVaBdWZSGhTAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2cwMnY2amU3ZjBnd2F4bXJoamYzNS5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAEIe45Dise6ol07suTQ3bSx6dFaqOFw9fqm+//KaIDThaovRuC\\npHscoD6baTEl0ceu4n8DtAN/PKUxGpjByDrsJKOB0zCB0DAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nUQYDVR0RBEowSIJGMDFtYjdnMDJ2NmplN2YwZ3dheG1yaGpmMzUubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZTAdBgNVHQ4EFgQUceJP\\nEJ/lW+VDqAhibIINQrYPGn0wHwYDVR0jBBgwFoAU9IgKrPUAcrhAUucebxoCCWiG\\nfUQwCgYIKoZIzj0EAwIDRwAwRAIgZj1Et13k3FRNrieew7oVVvGOjZnVUd+/BxQp\\nPZaglrICIC3q6WUDL0m8fFn43Qqwn2oxsNmpB/E8YJMFiRPTikdQ\\n-----END CERTIFICATE-----\\n"}, "voters": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "founders": [], "generation": 1, "electionSeconds": 3}, "uploads": {"ftps": {"keyPem": "sealed:rW3/+M8RMnVMlL+7w6es/+F6Qd+0aOqhLOEmSVg6Rz3NBuzgpkuPf0dT5EdBUrLnoz1vJXiwSdMhJjoUk98MRqQYzHQtDirrVEv053nH759tS2j+mr5QGfwo/mAnRA4iodI8BKrOr4cPY0MIwOqFLOlEeYOXuefocam5kkScu9UhdSrQ4vd2dXfKZ5VsEWelK134QK8tJTBLO6nUE6htU35Nywj5mI1SCGNNeTaY+7tgjaQnp6CdfVVR9eNkm22VlyfiSnTiQVjDVcnIIqyrSRnQ4mgYJ8O71IeB3d07lZ5FeRKVUMpCwLGBSJDQUhhWdqRL00v5vQYxVzaUSpXwiVAs9fqMSJNFT/x7aL0=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBUjCB+aADAgECAhBUcPHve1vWiuywl7DgI/eUMAoGCCqGSM49BAMCMA8xDTAL\\nBgNVBAMTBEZUUFMwIBcNMjYxMjMxMDIwNzU4WhgPMjA1NjEyMjQwMjA3NThaMA8x\\nDTALBgNVBAMTBEZUUFMwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARCV7q5/S32\\nSRFxkAUIZG0FvAYEMKZ5kP52mVJylU5efBlQ1bIrm2dhsfjUFmGDW8qW2AU7TPMx\\ny1ipQZ3RXqUWozUwMzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB/wQEAwIHgDATBgNV\\nHSUEDDAKBggrBgEFBQcDATAKBggqhkjOPQQDAgNIADBFAiAzt63cJbJoNNg9LDlE\\niQVDW7AxTLYa4+H6rhFQ0CxaPgIhANO9UsZxV9f95XOmmw51rFHSCJ+M8U1UJrVS\\n0wu4f2rS\\n-----END CERTIFICATE-----\\n"}, "hostKeys": {"sharedList": "1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw"}}, "writerRoles": {"roles": [{"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "kind": "mail", "lock": null, "name": "mail-main", "groupId": "01MB7G2CSDT0E9H2BE0BQMJRZY", "fallback": "manual", "handover": null, "priority": 0, "services": [], "addresses": [{"address": "198.51.100.26", "prefixLength": 24}], "candidates": [{"name": "web-1", "rank": "regular", "addresses": ["198.51.100.31"], "agentPort": 7480, "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}], "isPreloaded": false, "leaseSeconds": 28, "stableSeconds": 0, "minimumHoldSeconds": 0}], "hasFailsafe": true, "disabledUntil": null}, "backupSchedule": {"atMinute": 180, "keptDays": 14}, "databaseServers": [{"id": "01MB7G2CQH0DQ9QB8HPMEP1BPJ", "name": "main", "pair": null, "port": 7406, "users": {"sharedList": "OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ"}, "external": null, "databases": {"sharedList": "0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414"}, "purgedIds": [], "clientAddresses": ["198.51.100.31"], "memoryMegabytes": 128}], "databaseSockets": [{"host": "198.51.100.31", "port": 7406, "serviceId": "01MB7G2CQH0DQ9QB8HPMEP1BPJ"}]}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35", "realServer": [{"method": "direct-routing", "virtualIp": "198.51.100.53"}, {"method": "direct-routing", "virtualIp": "198.51.100.81"}]}	01MB7GE9M18T55CY0NNZ2XD326	2027-01-01 02:14:48.049+00	{}	{M0oP9b_lRbZ20Ppw708vhQtpePC8L_lH26x-ABsLop4,-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU,0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414,OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ,B6AU4gN_jMG5X3rLhLF5tp7P1tNpe-eqFz0CkMdPAIk,N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo,1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw}
01MB7G02V6JE7F0GWAXMRHJF35	5	{"name": "web-1", "epoch": 1798769188, "roles": ["storage", "app-server"], "version": 1, "director": null, "messages": 3, "revision": 5, "sections": {"dns": {"zones": {"sharedList": "g3OxJQ0x4S70PpOpgQJ_HoKSiDBTIGLph6nlOxsE0S8"}, "transfers": {"secret": "sealed:ujO+mpnVaEdvPgRYSVaIQXOWIlWM9AevPrPnVaBz4YKa4J1Ubi08fT11fYFKA90n3YqPAxJfGbX8L716csYJ+fo1NM+npeBV", "keyName": "transfer", "secondaries": [{"port": 53, "address": "198.51.100.54"}]}}, "mail": {"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "relay": {"host": "smtp.example", "port": 465, "login": {"user": "hosting", "password": "sealed:Dc49fqRdE8nlDccnaQ2NKeAlZCMqUATqjYuLngY0vBm5ypMxXfnqxS6ppbISOFUzt9nM"}, "sender": "", "encryption": "tls"}, "store": {"name": "main", "isOutside": false}, "address": "198.51.100.26", "domains": {"sharedList": "N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo"}, "hostName": "mail.hosting.example", "queueUid": 46502, "certificate": {"keyPem": "sealed:X4/HHQd4+oXnSX+8bnuvFFWjLSlgNT83YrBI8AltNBAqnjCfSK2WMlqoMhINuShyrey/mNUNi1E2Bx6mVLmr2qsCqyd2hltYwFBSUR8BD+FXriU+MXESsrRAPB5re+pKZ4OgDXEaAxDo2/kZPtexm20MOx9Cgybpcn9l2UTLIKZRTaLX7NloSC73lkv7sg/Ybu/PnM9tcAUsbf07qO616xWb1Cosdz2nZ5ySZPkUdZsjIq3C+oR5XAgdV7LzzGQBx2NjEOURlVSD7/cKEAp4D7MdCf5SvIjIkT+/jeE1/fnrlol+ZkK0G98G5LTbXOX0mWvv6ia06uKTKRPXX7wul1MRTEK5fbbFpQgP95U=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBcjCCARegAwIBAgIQcRY5T1p8mdXoydebIE9/LTAKBggqhkjOPQQDAjAfMR0w\\nGwYDVQQDExRtYWlsLmhvc3RpbmcuZXhhbXBsZTAeFw0yNjEyMzEwMjA4MjFaFw0z\\nNjEyMjkwMjA4MjFaMB8xHTAbBgNVBAMTFG1haWwuaG9zdGluZy5leGFtcGxlMFkw\\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEKiGCIKs8gFKn7yNaLeL8Teq8jjNBpijD\\nW4NlUkc6sxmiy7HJLZGo7I+BSNw/YvjSFTVDvN+XP7p5HZFB+W4H1KM1MDMwDAYD\\nVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYBBQUHAwEw\\nCgYIKoZIzj0EAwIDSQAwRgIhALvqWAcGO22D0ysw3ys+QpEUYTk2iiOa7656X8pH\\nwW2yAiEAuAeCRR+XesQ3vz+vpL0xCyKCteVH29BYX/1Zts/tg2Y=\\n-----END CERTIFICATE-----\\n"}, "sitesPassword": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA==", "appServerAddresses": ["198.51.100.26", "198.51.100.31"]}, "sites": {"served": {"sharedList": "mHAPXpkmIz_wKA633rxHMkHQbm6J5GULHJHHZMbHz6A"}, "mailRelay": {"host": "198.51.100.26", "port": 587, "login": {"user": "sites", "password": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA=="}, "sender": "", "encryption": "starttls", "ownHostName": "mail.hosting.example"}}, "mounts": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "name": "main", "source": {"kind": "own"}}], "stores": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "fsid": 31543700, "name": "main", "backing": {"kind": "image", "sizeBytes": 10737418240}, "clients": [], "folders": {"sharedList": "-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU"}}], "arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "tls": {"caPem": "-----BEGIN CERTIFICATE-----\\nMIIByDCCAW2gAwIBAgIQVdaUAc/hHbrOg2uvP7YX4TAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwIBcNMjYxMjMxMDIwODI0WhgPMjEyNjEyMDgwMjA4MjRa\\nMEExPzA9BgNVBAMTNkRpcmVjdG9yYXRlIGNsdXN0ZXIgYXJiaXRlciAwMU1CN0cy\\nUzA1VkYwODQ5TlJRS1RHSkY0RTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOB\\nDESg7Q6kWjhcKMZ3qe4Yj67LwWBeTn+yYDhDiHMUdtMunzOs2LD/QNJrMart3gb6\\nyOfHGAxOMloUtxa7OoKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/\\nBAQDAgEGMB0GA1UdDgQWBBT0iAqs9QByuEBS5x5vGgIJaIZ9RDAKBggqhkjOPQQD\\nAgNJADBGAiEA/WGchA0O++wUjYwcygIflr6SfyWlGmyMvs4ESItYEkMCIQC7yJTA\\n2n/QxsMIwG7CqH17ANjGiJ3wc2vNyJ1RbLHYSA==\\n-----END CERTIFICATE-----\\n", "keyPem": "sealed:pGISDYuhB1//kRmZQEq1ob3UVF42ns+tH94A0iBE2+bRy1FmYXoFBSx8b1i6T8dFAikSiUB7THd36c8MGgLc8+nUh7uoiyScb+pzfKUUB20jZLN8JCB7f6JHcRfTFIfDQI8c0FVgV5faVVznSkDQU4OvUxE8FwLlEauUqzE0huKOQuiwiQA3vxdggE2l4TrcmdvIOl6Dx46yx0+3p25TYLUQUtvCj1SX/Ewhm8B0z3N6zICGJXPTfnr3WZoQQcR1kpNhEeRBAWGZP5FIlQPAI9UrOcVqw5LxsAzivh9PqPE6LY+C5hi5iaXEM/t88yu2Nz6Rb19ojCJ5/E+DKdR/xP8I7Mr6xn03PZCAgSw=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICYzCCAgqgAwIBAgIQXDWmVgWQxVkgVaBdWZSGhTAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2cwMnY2amU3ZjBnd2F4bXJoamYzNS5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAEIe45Dise6ol07suTQ3bSx6dFaqOFw9fqm+//KaIDThaovRuC\\npHscoD6baTEl0ceu4n8DtAN/PKUxGpjByDrsJKOB0zCB0DAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nUQYDVR0RBEowSIJGMDFtYjdnMDJ2NmplN2YwZ3dheG1yaGpmMzUubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZTAdBgNVHQ4EFgQUceJP\\nEJ/lW+VDqAhibIINQrYPGn0wHwYDVR0jBBgwFoAU9IgKrPUAcrhAUucebxoCCWiG\\nfUQwCgYIKoZIzj0EAwIDRwAwRAIgZj1Et13k3FRNrieew7oVVvGOjZnVUd+/BxQp\\nPZaglrICIC3q6WUDL0m8fFn43Qqwn2oxsNmpB/E8YJMFiRPTikdQ\\n-----END CERTIFICATE-----\\n"}, "voters": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "founders": [], "generation": 1, "electionSeconds": 3}, "uploads": {"ftps": {"keyPem": "sealed:rW3/+M8RMnVMlL+7w6es/+F6Qd+0aOqhLOEmSVg6Rz3NBuzgpkuPf0dT5EdBUrLnoz1vJXiwSdMhJjoUk98MRqQYzHQtDirrVEv053nH759tS2j+mr5QGfwo/mAnRA4iodI8BKrOr4cPY0MIwOqFLOlEeYOXuefocam5kkScu9UhdSrQ4vd2dXfKZ5VsEWelK134QK8tJTBLO6nUE6htU35Nywj5mI1SCGNNeTaY+7tgjaQnp6CdfVVR9eNkm22VlyfiSnTiQVjDVcnIIqyrSRnQ4mgYJ8O71IeB3d07lZ5FeRKVUMpCwLGBSJDQUhhWdqRL00v5vQYxVzaUSpXwiVAs9fqMSJNFT/x7aL0=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBUjCB+aADAgECAhBUcPHve1vWiuywl7DgI/eUMAoGCCqGSM49BAMCMA8xDTAL\\nBgNVBAMTBEZUUFMwIBcNMjYxMjMxMDIwNzU4WhgPMjA1NjEyMjQwMjA3NThaMA8x\\nDTALBgNVBAMTBEZUUFMwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARCV7q5/S32\\nSRFxkAUIZG0FvAYEMKZ5kP52mVJylU5efBlQ1bIrm2dhsfjUFmGDW8qW2AU7TPMx\\ny1ipQZ3RXqUWozUwMzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB/wQEAwIHgDATBgNV\\nHSUEDDAKBggrBgEFBQcDATAKBggqhkjOPQQDAgNIADBFAiAzt63cJbJoNNg9LDlE\\niQVDW7AxTLYa4+H6rhFQ0CxaPgIhANO9UsZxV9f95XOmmw51rFHSCJ+M8U1UJrVS\\n0wu4f2rS\\n-----END CERTIFICATE-----\\n"}, "hostKeys": {"sharedList": "1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw"}}, "challenges": {"domains": ["mail.hosting.example", "panel.hosting.example"], "acmeThumbprint": "FLfejhjNYPromx4Ni0bPuK2Z_jD4meBpxWNlav_-MdM"}, "writerRoles": {"roles": [{"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "kind": "mail", "lock": null, "name": "mail-main", "groupId": "01MB7G2CSDT0E9H2BE0BQMJRZY", "fallback": "manual", "handover": null, "priority": 0, "services": [], "addresses": [{"address": "198.51.100.26", "prefixLength": 24}], "candidates": [{"name": "web-1", "rank": "regular", "addresses": ["198.51.100.31"], "agentPort": 7480, "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}], "isPreloaded": false, "leaseSeconds": 28, "stableSeconds": 0, "minimumHoldSeconds": 0}], "hasFailsafe": true, "disabledUntil": null}, "backupSchedule": {"atMinute": 180, "keptDays": 14}, "databaseServers": [{"id": "01MB7G2CQH0DQ9QB8HPMEP1BPJ", "name": "main", "pair": null, "port": 7406, "users": {"sharedList": "OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ"}, "external": null, "databases": {"sharedList": "0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414"}, "purgedIds": [], "clientAddresses": ["198.51.100.31"], "memoryMegabytes": 128}], "databaseSockets": [{"host": "198.51.100.31", "port": 7406, "serviceId": "01MB7G2CQH0DQ9QB8HPMEP1BPJ"}]}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35", "realServer": [{"method": "direct-routing", "virtualIp": "198.51.100.53"}, {"method": "direct-routing", "virtualIp": "198.51.100.81"}]}	01MB7G7KCBN3P73MGMS84ZXMB7	2027-01-01 02:11:41.332+00	{}	{mHAPXpkmIz_wKA633rxHMkHQbm6J5GULHJHHZMbHz6A,-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU,0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414,OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ,g3OxJQ0x4S70PpOpgQJ_HoKSiDBTIGLph6nlOxsE0S8,N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo,1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw}
01MB7G0TF7ZB46C3MS0F9JS6EC	3	{"name": "director-1", "epoch": 1798769188, "roles": ["director"], "version": 1, "director": {"adopted": [], "settings": {"sync": [], "kernel": {}, "timeouts": {"tcpSeconds": 700, "udpSeconds": null, "tcpFinSeconds": null}}, "virtualServices": [{"id": "01MB7G2CNX7SDPDPSM4NR5GNW2", "key": {"kind": "address", "port": 80, "address": "198.51.100.80", "protocol": "tcp"}, "name": "shop", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": false, "scheduler": "wrr", "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "schedulerFlags": []}, "health": {"checks": [{"body": null, "fall": 3, "host": null, "kind": "http", "name": "check", "path": "real-server", "port": null, "rise": 2, "expect": null, "method": "GET", "target": "/health", "headers": [], "inverse": false, "statuses": [{"to": 399, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "realServers": [{"id": "01MB7G2MVX3C7PD91FQQJB97HY", "port": 80, "agent": null, "config": {"tunnel": null, "weight": 2, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "nodeId": null, "address": "198.51.100.21", "checkPath": "virtual-service", "drainMode": "graceful", "adminState": "enabled"}, {"id": "01MB7G2MVX3C7PD91FQQJB97HZ", "port": 80, "agent": null, "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "nodeId": null, "address": "198.51.100.22", "checkPath": "virtual-service", "drainMode": "graceful", "adminState": "enabled"}]}, {"id": "01MB7G2CPPXP9BRNNSBTJBA316", "key": {"kind": "address", "port": 53, "address": "2001:db8::80", "protocol": "udp"}, "name": "names", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": false, "scheduler": "sh", "persistence": null, "schedulerFlags": []}, "health": {"checks": [], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "realServers": [{"id": "01MB7G2MXFVAATPRBT2674P4N1", "port": 53, "agent": null, "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "tunneling"}, "nodeId": null, "address": "2001:db8::21", "checkPath": "virtual-service", "drainMode": "graceful", "adminState": "enabled"}]}, {"id": "01MB7G2CPQP6HFV0H7A4DPFRM8", "key": {"kind": "firewall-mark", "mark": 7, "family": "ipv4"}, "name": "marked", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": null, "schedulerFlags": []}, "health": {"checks": [], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "realServers": [{"id": "01MB7G2MY1ZRB18Y5KVSRASCZ7", "port": 8080, "agent": null, "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "masquerading"}, "nodeId": null, "address": "198.51.100.23", "drainMode": "graceful", "adminState": "enabled"}]}, {"id": "01MB7G2N24D2XM61M0ZX8A3VKR", "key": {"kind": "firewall-mark", "mark": 1140916224, "family": "ipv4"}, "name": "web-198-51-100-81", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 300}, "schedulerFlags": []}, "health": {"checks": [{"body": null, "fall": 3, "host": null, "kind": "http", "name": "check", "path": "real-server", "port": 80, "rise": 2, "expect": null, "method": "GET", "target": "/.well-known/directorate/health", "headers": [], "inverse": false, "statuses": [{"to": 200, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "packets": {"ports": [{"to": 80, "from": 80, "protocol": "tcp"}, {"to": 443, "from": 443, "protocol": "tcp"}], "addresses": ["198.51.100.81"]}, "realServers": [{"id": "01MB7G2N37SF0DTQ6YWZMB6YYH", "port": 0, "agent": {"port": 7480, "address": "198.51.100.31", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}, "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "address": "198.51.100.31", "drainMode": "graceful", "adminState": "enabled"}]}, {"id": "01MB7G2NAJZTKGVX8ZHWSA0KFP", "key": {"kind": "address", "port": 2222, "address": "198.51.100.81", "protocol": "tcp"}, "name": "sftp-198-51-100-81", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "schedulerFlags": []}, "health": {"checks": [{"tls": {"ca": null, "key": null, "verify": false, "serverName": null, "certificate": null}, "fall": 3, "kind": "tcp", "name": "check", "path": "real-server", "port": null, "rise": 2, "send": null, "expect": "^SSH-", "inverse": false, "security": "none", "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}, {"body": null, "fall": 3, "host": null, "kind": "http", "name": "health-page", "path": "real-server", "port": 80, "rise": 2, "expect": null, "method": "GET", "target": "/.well-known/directorate/health", "headers": [], "inverse": false, "statuses": [{"to": 200, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "realServers": [{"id": "01MB7G2NBZ0RMREKJJARFN93Q9", "port": 2222, "agent": {"port": 7480, "address": "198.51.100.31", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}, "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "address": "198.51.100.31", "drainMode": "graceful", "adminState": "enabled"}]}, {"id": "01MB7G2ND25BJ4N2SBJ9WJH5WA", "key": {"kind": "firewall-mark", "mark": 1140916225, "family": "ipv4"}, "name": "ftps-198-51-100-81", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "schedulerFlags": []}, "health": {"checks": [{"tls": {"ca": null, "key": null, "verify": false, "serverName": null, "certificate": null}, "fall": 3, "kind": "ftp", "name": "check", "path": "real-server", "port": 21, "rise": 2, "password": null, "security": "none", "username": null, "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}, {"body": null, "fall": 3, "host": null, "kind": "http", "name": "health-page", "path": "real-server", "port": 80, "rise": 2, "expect": null, "method": "GET", "target": "/.well-known/directorate/health", "headers": [], "inverse": false, "statuses": [{"to": 200, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "packets": {"ports": [{"to": 21, "from": 21, "protocol": "tcp"}, {"to": 50999, "from": 50000, "protocol": "tcp"}], "addresses": ["198.51.100.81"]}, "realServers": [{"id": "01MB7G2NENNARS40P7R0JEEW82", "port": 0, "agent": {"port": 7480, "address": "198.51.100.31", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}, "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "address": "198.51.100.31", "drainMode": "graceful", "adminState": "enabled"}]}, {"id": "01MB7G2NSAPA5P6YGZCTP43TVC", "key": {"kind": "address", "port": 53, "address": "198.51.100.53", "protocol": "udp"}, "name": "dns-udp-198-51-100-53", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": true, "scheduler": "wlc", "persistence": null, "schedulerFlags": []}, "health": {"checks": [{"fall": 3, "kind": "dns", "name": "check", "path": "real-server", "port": null, "rise": 2, "queryName": "health.directorate.invalid", "queryType": "TXT", "timeoutMs": 1000, "transport": "udp", "intervalMs": 2000, "expectRecord": "serving", "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "realServers": [{"id": "01MB7G2P7DNVPJMVKWNTB9SQSY", "port": 53, "agent": {"port": 7480, "address": "198.51.100.31", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}, "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "address": "198.51.100.31", "drainMode": "graceful", "adminState": "enabled"}]}, {"id": "01MB7G2P85HXMB4R07G8EV6N3M", "key": {"kind": "address", "port": 53, "address": "198.51.100.53", "protocol": "tcp"}, "name": "dns-tcp-198-51-100-53", "pool": {"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": null, "schedulerFlags": []}, "health": {"checks": [{"fall": 3, "kind": "dns", "name": "check", "path": "real-server", "port": null, "rise": 2, "queryName": "health.directorate.invalid", "queryType": "TXT", "timeoutMs": 1000, "transport": "tcp", "intervalMs": 2000, "expectRecord": "serving", "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}, "realServers": [{"id": "01MB7G2P8NTGE3BY1N8GTCHPEV", "port": 53, "agent": {"port": 7480, "address": "198.51.100.31", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}, "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35", "address": "198.51.100.31", "drainMode": "graceful", "adminState": "enabled"}]}]}, "messages": 3, "revision": 3, "sections": {"backupSchedule": {"atMinute": 180, "keptDays": 14}}, "services": [], "addresses": [{"address": "198.51.100.80", "purpose": "virtual-ip", "announce": true, "prefixLength": 24}, {"address": "2001:db8::80", "purpose": "virtual-ip", "announce": true, "prefixLength": 128}, {"address": "198.51.100.81", "purpose": "virtual-ip", "announce": true, "prefixLength": 24}, {"address": "198.51.100.53", "purpose": "virtual-ip", "announce": true, "prefixLength": 24}], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7G0TF7ZB46C3MS0F9JS6EC", "realServer": []}	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:13:11.198+00	{}	{}
01MB7G02V6JE7F0GWAXMRHJF35	6	{"name": "web-1", "epoch": 1798769188, "roles": ["storage", "app-server"], "version": 1, "director": null, "messages": 3, "revision": 6, "sections": {"dns": {"zones": {"sharedList": "B6AU4gN_jMG5X3rLhLF5tp7P1tNpe-eqFz0CkMdPAIk"}, "transfers": {"secret": "sealed:ujO+mpnVaEdvPgRYSVaIQXOWIlWM9AevPrPnVaBz4YKa4J1Ubi08fT11fYFKA90n3YqPAxJfGbX8L716csYJ+fo1NM+npeBV", "keyName": "transfer", "secondaries": [{"port": 53, "address": "198.51.100.54"}]}}, "mail": {"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "relay": {"host": "smtp.example", "port": 465, "login": {"user": "hosting", "password": "sealed:Dc49fqRdE8nlDccnaQ2NKeAlZCMqUATqjYuLngY0vBm5ypMxXfnqxS6ppbISOFUzt9nM"}, "sender": "", "encryption": "tls"}, "store": {"name": "main", "isOutside": false}, "address": "198.51.100.26", "domains": {"sharedList": "N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo"}, "hostName": "mail.hosting.example", "queueUid": 46502, "certificate": {"keyPem": "sealed:X4/HHQd4+oXnSX+8bnuvFFWjLSlgNT83YrBI8AltNBAqnjCfSK2WMlqoMhINuShyrey/mNUNi1E2Bx6mVLmr2qsCqyd2hltYwFBSUR8BD+FXriU+MXESsrRAPB5re+pKZ4OgDXEaAxDo2/kZPtexm20MOx9Cgybpcn9l2UTLIKZRTaLX7NloSC73lkv7sg/Ybu/PnM9tcAUsbf07qO616xWb1Cosdz2nZ5ySZPkUdZsjIq3C+oR5XAgdV7LzzGQBx2NjEOURlVSD7/cKEAp4D7MdCf5SvIjIkT+/jeE1/fnrlol+ZkK0G98G5LTbXOX0mWvv6ia06uKTKRPXX7wul1MRTEK5fbbFpQgP95U=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBcjCCARegAwIBAgIQcRY5T1p8mdXoydebIE9/LTAKBggqhkjOPQQDAjAfMR0w\\nGwYDVQQDExRtYWlsLmhvc3RpbmcuZXhhbXBsZTAeFw0yNjEyMzEwMjA4MjFaFw0z\\nNjEyMjkwMjA4MjFaMB8xHTAbBgNVBAMTFG1haWwuaG9zdGluZy5leGFtcGxlMFkw\\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEKiGCIKs8gFKn7yNaLeL8Teq8jjNBpijD\\nW4NlUkc6sxmiy7HJLZGo7I+BSNw/YvjSFTVDvN+XP7p5HZFB+W4H1KM1MDMwDAYD\\nVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYBBQUHAwEw\\nCgYIKoZIzj0EAwIDSQAwRgIhALvqWAcGO22D0ysw3ys+QpEUYTk2iiOa7656X8pH\\nwW2yAiEAuAeCRR+XesQ3vz+vpL0xCyKCteVH29BYX/1Zts/tg2Y=\\n-----END CERTIFICATE-----\\n"}, "sitesPassword": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA==", "appServerAddresses": ["198.51.100.26", "198.51.100.31"]}, "sites": {"served": {"sharedList": "ueU52TvTplVb9gxnFrtp5i8F6J8wkljHWL8Xqq3ULxQ"}, "mailRelay": {"host": "198.51.100.26", "port": 587, "login": {"user": "sites", "password": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA=="}, "sender": "", "encryption": "starttls", "ownHostName": "mail.hosting.example"}}, "mounts": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "name": "main", "source": {"kind": "own"}}], "stores": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "fsid": 31543700, "name": "main", "backing": {"kind": "image", "sizeBytes": 10737418240}, "clients": [], "folders": {"sharedList": "-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU"}}], "arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "tls": {"caPem": "-----BEGIN CERTIFICATE-----\\nMIIByDCCAW2gAwIBAgIQVdaUAc/hHbrOg2uvP7YX4TAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwIBcNMjYxMjMxMDIwODI0WhgPMjEyNjEyMDgwMjA4MjRa\\nMEExPzA9BgNVBAMTNkRpcmVjdG9yYXRlIGNsdXN0ZXIgYXJiaXRlciAwMU1CN0cy\\nUzA1VkYwODQ5TlJRS1RHSkY0RTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOB\\nDESg7Q6kWjhcKMZ3qe4Yj67LwWBeTn+yYDhDiHMUdtMunzOs2LD/QNJrMart3gb6\\nyOfHGAxOMloUtxa7OoKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/\\nBAQDAgEGMB0GA1UdDgQWBBT0iAqs9QByuEBS5x5vGgIJaIZ9RDAKBggqhkjOPQQD\\nAgNJADBGAiEA/WGchA0O++wUjYwcygIflr6SfyWlGmyMvs4ESItYEkMCIQC7yJTA\\n2n/QxsMIwG7CqH17ANjGiJ3wc2vNyJ1RbLHYSA==\\n-----END CERTIFICATE-----\\n", "keyPem": "sealed:pGISDYuhB1//kRmZQEq1ob3UVF42ns+tH94A0iBE2+bRy1FmYXoFBSx8b1i6T8dFAikSiUB7THd36c8MGgLc8+nUh7uoiyScb+pzfKUUB20jZLN8JCB7f6JHcRfTFIfDQI8c0FVgV5faVVznSkDQU4OvUxE8FwLlEauUqzE0huKOQuiwiQA3vxdggE2l4TrcmdvIOl6Dx46yx0+3p25TYLUQUtvCj1SX/Ewhm8B0z3N6zICGJXPTfnr3WZoQQcR1kpNhEeRBAWGZP5FIlQPAI9UrOcVqw5LxsAzivh9PqPE6LY+C5hi5iaXEM/t88yu2Nz6Rb19ojCJ5/E+DKdR/xP8I7Mr6xn03PZCAgSw=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICYzCCAgqgAwIBAgIQXDWmVgWQxVkgVaBdWZSGhTAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2cwMnY2amU3ZjBnd2F4bXJoamYzNS5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAEIe45Dise6ol07suTQ3bSx6dFaqOFw9fqm+//KaIDThaovRuC\\npHscoD6baTEl0ceu4n8DtAN/PKUxGpjByDrsJKOB0zCB0DAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nUQYDVR0RBEowSIJGMDFtYjdnMDJ2NmplN2YwZ3dheG1yaGpmMzUubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZTAdBgNVHQ4EFgQUceJP\\nEJ/lW+VDqAhibIINQrYPGn0wHwYDVR0jBBgwFoAU9IgKrPUAcrhAUucebxoCCWiG\\nfUQwCgYIKoZIzj0EAwIDRwAwRAIgZj1Et13k3FRNrieew7oVVvGOjZnVUd+/BxQp\\nPZaglrICIC3q6WUDL0m8fFn43Qqwn2oxsNmpB/E8YJMFiRPTikdQ\\n-----END CERTIFICATE-----\\n"}, "voters": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "founders": [], "generation": 1, "electionSeconds": 3}, "uploads": {"ftps": {"keyPem": "sealed:rW3/+M8RMnVMlL+7w6es/+F6Qd+0aOqhLOEmSVg6Rz3NBuzgpkuPf0dT5EdBUrLnoz1vJXiwSdMhJjoUk98MRqQYzHQtDirrVEv053nH759tS2j+mr5QGfwo/mAnRA4iodI8BKrOr4cPY0MIwOqFLOlEeYOXuefocam5kkScu9UhdSrQ4vd2dXfKZ5VsEWelK134QK8tJTBLO6nUE6htU35Nywj5mI1SCGNNeTaY+7tgjaQnp6CdfVVR9eNkm22VlyfiSnTiQVjDVcnIIqyrSRnQ4mgYJ8O71IeB3d07lZ5FeRKVUMpCwLGBSJDQUhhWdqRL00v5vQYxVzaUSpXwiVAs9fqMSJNFT/x7aL0=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBUjCB+aADAgECAhBUcPHve1vWiuywl7DgI/eUMAoGCCqGSM49BAMCMA8xDTAL\\nBgNVBAMTBEZUUFMwIBcNMjYxMjMxMDIwNzU4WhgPMjA1NjEyMjQwMjA3NThaMA8x\\nDTALBgNVBAMTBEZUUFMwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARCV7q5/S32\\nSRFxkAUIZG0FvAYEMKZ5kP52mVJylU5efBlQ1bIrm2dhsfjUFmGDW8qW2AU7TPMx\\ny1ipQZ3RXqUWozUwMzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB/wQEAwIHgDATBgNV\\nHSUEDDAKBggrBgEFBQcDATAKBggqhkjOPQQDAgNIADBFAiAzt63cJbJoNNg9LDlE\\niQVDW7AxTLYa4+H6rhFQ0CxaPgIhANO9UsZxV9f95XOmmw51rFHSCJ+M8U1UJrVS\\n0wu4f2rS\\n-----END CERTIFICATE-----\\n"}, "hostKeys": {"sharedList": "1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw"}}, "challenges": {"domains": ["mail.hosting.example", "panel.hosting.example"], "acmeThumbprint": "FLfejhjNYPromx4Ni0bPuK2Z_jD4meBpxWNlav_-MdM"}, "writerRoles": {"roles": [{"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "kind": "mail", "lock": null, "name": "mail-main", "groupId": "01MB7G2CSDT0E9H2BE0BQMJRZY", "fallback": "manual", "handover": null, "priority": 0, "services": [], "addresses": [{"address": "198.51.100.26", "prefixLength": 24}], "candidates": [{"name": "web-1", "rank": "regular", "addresses": ["198.51.100.31"], "agentPort": 7480, "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}], "isPreloaded": false, "leaseSeconds": 28, "stableSeconds": 0, "minimumHoldSeconds": 0}], "hasFailsafe": true, "disabledUntil": null}, "backupSchedule": {"atMinute": 180, "keptDays": 14}, "databaseServers": [{"id": "01MB7G2CQH0DQ9QB8HPMEP1BPJ", "name": "main", "pair": null, "port": 7406, "users": {"sharedList": "OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ"}, "external": null, "databases": {"sharedList": "0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414"}, "purgedIds": [], "clientAddresses": ["198.51.100.31"], "memoryMegabytes": 128}], "databaseSockets": [{"host": "198.51.100.31", "port": 7406, "serviceId": "01MB7G2CQH0DQ9QB8HPMEP1BPJ"}]}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35", "realServer": [{"method": "direct-routing", "virtualIp": "198.51.100.53"}, {"method": "direct-routing", "virtualIp": "198.51.100.81"}]}	01MB7GDGCKCZWES2T6M41KC4SM	2027-01-01 02:14:19.754+00	{}	{ueU52TvTplVb9gxnFrtp5i8F6J8wkljHWL8Xqq3ULxQ,-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU,0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414,OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ,B6AU4gN_jMG5X3rLhLF5tp7P1tNpe-eqFz0CkMdPAIk,N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo,1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw}
01MB7G02V6JE7F0GWAXMRHJF35	7	{"name": "web-1", "epoch": 1798769188, "roles": ["storage", "app-server"], "version": 1, "director": null, "messages": 3, "revision": 7, "sections": {"dns": {"zones": {"sharedList": "B6AU4gN_jMG5X3rLhLF5tp7P1tNpe-eqFz0CkMdPAIk"}, "transfers": {"secret": "sealed:ujO+mpnVaEdvPgRYSVaIQXOWIlWM9AevPrPnVaBz4YKa4J1Ubi08fT11fYFKA90n3YqPAxJfGbX8L716csYJ+fo1NM+npeBV", "keyName": "transfer", "secondaries": [{"port": 53, "address": "198.51.100.54"}]}}, "mail": {"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "relay": {"host": "smtp.example", "port": 465, "login": {"user": "hosting", "password": "sealed:Dc49fqRdE8nlDccnaQ2NKeAlZCMqUATqjYuLngY0vBm5ypMxXfnqxS6ppbISOFUzt9nM"}, "sender": "", "encryption": "tls"}, "store": {"name": "main", "isOutside": false}, "address": "198.51.100.26", "domains": {"sharedList": "N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo"}, "hostName": "mail.hosting.example", "queueUid": 46502, "certificate": {"keyPem": "sealed:X4/HHQd4+oXnSX+8bnuvFFWjLSlgNT83YrBI8AltNBAqnjCfSK2WMlqoMhINuShyrey/mNUNi1E2Bx6mVLmr2qsCqyd2hltYwFBSUR8BD+FXriU+MXESsrRAPB5re+pKZ4OgDXEaAxDo2/kZPtexm20MOx9Cgybpcn9l2UTLIKZRTaLX7NloSC73lkv7sg/Ybu/PnM9tcAUsbf07qO616xWb1Cosdz2nZ5ySZPkUdZsjIq3C+oR5XAgdV7LzzGQBx2NjEOURlVSD7/cKEAp4D7MdCf5SvIjIkT+/jeE1/fnrlol+ZkK0G98G5LTbXOX0mWvv6ia06uKTKRPXX7wul1MRTEK5fbbFpQgP95U=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBcjCCARegAwIBAgIQcRY5T1p8mdXoydebIE9/LTAKBggqhkjOPQQDAjAfMR0w\\nGwYDVQQDExRtYWlsLmhvc3RpbmcuZXhhbXBsZTAeFw0yNjEyMzEwMjA4MjFaFw0z\\nNjEyMjkwMjA4MjFaMB8xHTAbBgNVBAMTFG1haWwuaG9zdGluZy5leGFtcGxlMFkw\\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEKiGCIKs8gFKn7yNaLeL8Teq8jjNBpijD\\nW4NlUkc6sxmiy7HJLZGo7I+BSNw/YvjSFTVDvN+XP7p5HZFB+W4H1KM1MDMwDAYD\\nVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYBBQUHAwEw\\nCgYIKoZIzj0EAwIDSQAwRgIhALvqWAcGO22D0ysw3ys+QpEUYTk2iiOa7656X8pH\\nwW2yAiEAuAeCRR+XesQ3vz+vpL0xCyKCteVH29BYX/1Zts/tg2Y=\\n-----END CERTIFICATE-----\\n"}, "sitesPassword": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA==", "appServerAddresses": ["198.51.100.26", "198.51.100.31"]}, "sites": {"served": {"sharedList": "i9faZO4o2ztodvbuDgOJcFA6nWi7h-kajsdM9W7oRNI"}, "mailRelay": {"host": "198.51.100.26", "port": 587, "login": {"user": "sites", "password": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA=="}, "sender": "", "encryption": "starttls", "ownHostName": "mail.hosting.example"}}, "mounts": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "name": "main", "source": {"kind": "own"}}], "stores": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "fsid": 31543700, "name": "main", "backing": {"kind": "image", "sizeBytes": 10737418240}, "clients": [], "folders": {"sharedList": "-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU"}}], "arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "tls": {"caPem": "-----BEGIN CERTIFICATE-----\\nMIIByDCCAW2gAwIBAgIQVdaUAc/hHbrOg2uvP7YX4TAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwIBcNMjYxMjMxMDIwODI0WhgPMjEyNjEyMDgwMjA4MjRa\\nMEExPzA9BgNVBAMTNkRpcmVjdG9yYXRlIGNsdXN0ZXIgYXJiaXRlciAwMU1CN0cy\\nUzA1VkYwODQ5TlJRS1RHSkY0RTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBOB\\nDESg7Q6kWjhcKMZ3qe4Yj67LwWBeTn+yYDhDiHMUdtMunzOs2LD/QNJrMart3gb6\\nyOfHGAxOMloUtxa7OoKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/\\nBAQDAgEGMB0GA1UdDgQWBBT0iAqs9QByuEBS5x5vGgIJaIZ9RDAKBggqhkjOPQQD\\nAgNJADBGAiEA/WGchA0O++wUjYwcygIflr6SfyWlGmyMvs4ESItYEkMCIQC7yJTA\\n2n/QxsMIwG7CqH17ANjGiJ3wc2vNyJ1RbLHYSA==\\n-----END CERTIFICATE-----\\n", "keyPem": "sealed:pGISDYuhB1//kRmZQEq1ob3UVF42ns+tH94A0iBE2+bRy1FmYXoFBSx8b1i6T8dFAikSiUB7THd36c8MGgLc8+nUh7uoiyScb+pzfKUUB20jZLN8JCB7f6JHcRfTFIfDQI8c0FVgV5faVVznSkDQU4OvUxE8FwLlEauUqzE0huKOQuiwiQA3vxdggE2l4TrcmdvIOl6Dx46yx0+3p25TYLUQUtvCj1SX/Ewhm8B0z3N6zICGJXPTfnr3WZoQQcR1kpNhEeRBAWGZP5FIlQPAI9UrOcVqw5LxsAzivh9PqPE6LY+C5hi5iaXEM/t88yu2Nz6Rb19ojCJ5/E+DKdR/xP8I7Mr6xn03PZCAgSw=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICYzCCAgqgAwIBAgIQXDWmVgWQxVkgVaBdWZSGhTAKBggqhkjOPQQDAjBBMT8w\\nPQYDVQQDEzZEaXJlY3RvcmF0ZSBjbHVzdGVyIGFyYml0ZXIgMDFNQjdHMlMwNVZG\\nMDg0OU5SUUtUR0pGNEUwHhcNMjYxMjMxMDIwODI0WhcNMjkwNDA1MDIwODI0WjBR\\nMU8wTQYDVQQDE0YwMW1iN2cwMnY2amU3ZjBnd2F4bXJoamYzNS5ub2RlLjAxbWI3\\nZzJzMDV2ZjA4NDlucnFrdGdqZjRlLmRpcmVjdG9yYXRlMFkwEwYHKoZIzj0CAQYI\\nKoZIzj0DAQcDQgAEIe45Dise6ol07suTQ3bSx6dFaqOFw9fqm+//KaIDThaovRuC\\npHscoD6baTEl0ceu4n8DtAN/PKUxGpjByDrsJKOB0zCB0DAMBgNVHRMBAf8EAjAA\\nMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIw\\nUQYDVR0RBEowSIJGMDFtYjdnMDJ2NmplN2YwZ3dheG1yaGpmMzUubm9kZS4wMW1i\\nN2cyczA1dmYwODQ5bnJxa3RnamY0ZS5kaXJlY3RvcmF0ZTAdBgNVHQ4EFgQUceJP\\nEJ/lW+VDqAhibIINQrYPGn0wHwYDVR0jBBgwFoAU9IgKrPUAcrhAUucebxoCCWiG\\nfUQwCgYIKoZIzj0EAwIDRwAwRAIgZj1Et13k3FRNrieew7oVVvGOjZnVUd+/BxQp\\nPZaglrICIC3q6WUDL0m8fFn43Qqwn2oxsNmpB/E8YJMFiRPTikdQ\\n-----END CERTIFICATE-----\\n"}, "voters": [{"name": "mail-1", "addresses": ["198.51.100.51"], "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"name": "spare-1", "addresses": ["198.51.100.52"], "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"name": "sms-1", "addresses": ["198.51.100.41"], "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "founders": [], "generation": 1, "electionSeconds": 3}, "uploads": {"ftps": {"keyPem": "sealed:rW3/+M8RMnVMlL+7w6es/+F6Qd+0aOqhLOEmSVg6Rz3NBuzgpkuPf0dT5EdBUrLnoz1vJXiwSdMhJjoUk98MRqQYzHQtDirrVEv053nH759tS2j+mr5QGfwo/mAnRA4iodI8BKrOr4cPY0MIwOqFLOlEeYOXuefocam5kkScu9UhdSrQ4vd2dXfKZ5VsEWelK134QK8tJTBLO6nUE6htU35Nywj5mI1SCGNNeTaY+7tgjaQnp6CdfVVR9eNkm22VlyfiSnTiQVjDVcnIIqyrSRnQ4mgYJ8O71IeB3d07lZ5FeRKVUMpCwLGBSJDQUhhWdqRL00v5vQYxVzaUSpXwiVAs9fqMSJNFT/x7aL0=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBUjCB+aADAgECAhBUcPHve1vWiuywl7DgI/eUMAoGCCqGSM49BAMCMA8xDTAL\\nBgNVBAMTBEZUUFMwIBcNMjYxMjMxMDIwNzU4WhgPMjA1NjEyMjQwMjA3NThaMA8x\\nDTALBgNVBAMTBEZUUFMwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARCV7q5/S32\\nSRFxkAUIZG0FvAYEMKZ5kP52mVJylU5efBlQ1bIrm2dhsfjUFmGDW8qW2AU7TPMx\\ny1ipQZ3RXqUWozUwMzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB/wQEAwIHgDATBgNV\\nHSUEDDAKBggrBgEFBQcDATAKBggqhkjOPQQDAgNIADBFAiAzt63cJbJoNNg9LDlE\\niQVDW7AxTLYa4+H6rhFQ0CxaPgIhANO9UsZxV9f95XOmmw51rFHSCJ+M8U1UJrVS\\n0wu4f2rS\\n-----END CERTIFICATE-----\\n"}, "hostKeys": {"sharedList": "1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw"}}, "challenges": {"domains": ["mail.hosting.example", "panel.hosting.example"], "acmeThumbprint": "FLfejhjNYPromx4Ni0bPuK2Z_jD4meBpxWNlav_-MdM"}, "writerRoles": {"roles": [{"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "kind": "mail", "lock": null, "name": "mail-main", "groupId": "01MB7G2CSDT0E9H2BE0BQMJRZY", "fallback": "manual", "handover": null, "priority": 0, "services": [], "addresses": [{"address": "198.51.100.26", "prefixLength": 24}], "candidates": [{"name": "web-1", "rank": "regular", "addresses": ["198.51.100.31"], "agentPort": 7480, "machineId": "01MB7G02V6JE7F0GWAXMRHJF35"}], "isPreloaded": false, "leaseSeconds": 28, "stableSeconds": 0, "minimumHoldSeconds": 0}], "hasFailsafe": true, "disabledUntil": null}, "backupSchedule": {"atMinute": 180, "keptDays": 14}, "databaseServers": [{"id": "01MB7G2CQH0DQ9QB8HPMEP1BPJ", "name": "main", "pair": null, "port": 7406, "users": {"sharedList": "OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ"}, "external": null, "databases": {"sharedList": "0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414"}, "purgedIds": [], "clientAddresses": ["198.51.100.31"], "memoryMegabytes": 128}], "databaseSockets": [{"host": "198.51.100.31", "port": 7406, "serviceId": "01MB7G2CQH0DQ9QB8HPMEP1BPJ"}]}, "services": [], "addresses": [], "clusterId": "01MB7FX9MSEE64HYWHBM6SNFZF", "machineId": "01MB7G02V6JE7F0GWAXMRHJF35", "realServer": [{"method": "direct-routing", "virtualIp": "198.51.100.53"}, {"method": "direct-routing", "virtualIp": "198.51.100.81"}]}	01MB7GDT6XPFZ7F4CTHN054PD6	2027-01-01 02:14:39.984+00	{}	{i9faZO4o2ztodvbuDgOJcFA6nWi7h-kajsdM9W7oRNI,-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU,0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414,OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ,B6AU4gN_jMG5X3rLhLF5tp7P1tNpe-eqFz0CkMdPAIk,N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo,1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw}
\.
COPY public.mail_relay (id, revision, created_at, updated_at, tags, name, spec) FROM stdin;
01MB7G2CRZ2DA27KNH2M8GZT59	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	provider	{"host": "smtp.example", "port": 465, "login": "hosting", "sender": "", "password": "sealed:Dc49fqRdE8nlDccnaQ2NKeAlZCMqUATqjYuLngY0vBm5ypMxXfnqxS6ppbISOFUzt9nM", "encryption": "tls"}
\.
COPY public.mail_service (id, revision, created_at, updated_at, tags, name, spec) FROM stdin;
01MB7G2CSDT0E9H2BE0BQMJRZY	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	main	{"store": "01MB7G2CPS6BQF60XFRKWNE7CZ", "address": "198.51.100.26", "hostName": "mail.hosting.example", "queueUid": 46502, "certificate": {"keyPem": "sealed:X4/HHQd4+oXnSX+8bnuvFFWjLSlgNT83YrBI8AltNBAqnjCfSK2WMlqoMhINuShyrey/mNUNi1E2Bx6mVLmr2qsCqyd2hltYwFBSUR8BD+FXriU+MXESsrRAPB5re+pKZ4OgDXEaAxDo2/kZPtexm20MOx9Cgybpcn9l2UTLIKZRTaLX7NloSC73lkv7sg/Ybu/PnM9tcAUsbf07qO616xWb1Cosdz2nZ5ySZPkUdZsjIq3C+oR5XAgdV7LzzGQBx2NjEOURlVSD7/cKEAp4D7MdCf5SvIjIkT+/jeE1/fnrlol+ZkK0G98G5LTbXOX0mWvv6ia06uKTKRPXX7wul1MRTEK5fbbFpQgP95U=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBcjCCARegAwIBAgIQcRY5T1p8mdXoydebIE9/LTAKBggqhkjOPQQDAjAfMR0w\\nGwYDVQQDExRtYWlsLmhvc3RpbmcuZXhhbXBsZTAeFw0yNjEyMzEwMjA4MjFaFw0z\\nNjEyMjkwMjA4MjFaMB8xHTAbBgNVBAMTFG1haWwuaG9zdGluZy5leGFtcGxlMFkw\\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEKiGCIKs8gFKn7yNaLeL8Teq8jjNBpijD\\nW4NlUkc6sxmiy7HJLZGo7I+BSNw/YvjSFTVDvN+XP7p5HZFB+W4H1KM1MDMwDAYD\\nVR0TAQH/BAIwADAOBgNVHQ8BAf8EBAMCB4AwEwYDVR0lBAwwCgYIKwYBBQUHAwEw\\nCgYIKoZIzj0EAwIDSQAwRgIhALvqWAcGO22D0ysw3ys+QpEUYTk2iiOa7656X8pH\\nwW2yAiEAuAeCRR+XesQ3vz+vpL0xCyKCteVH29BYX/1Zts/tg2Y=\\n-----END CERTIFICATE-----\\n"}, "prefixLength": 24, "sitesPassword": "sealed:jYE/3YdI8HB2eIgpmJ12UJQeYmXEupVda5JgnaY5l+HZenNYQ7H5R9tt6aFIKShcwmzbrT13qR/BKRtE4+ObRPS8PoxAxzNrMzkgbA=="}
\.
COPY public.manager_lease (is_only, holder, name, place, pid, renewed_at) FROM stdin;
t	\N	vm	de5642d8-d4ab-47ac-94c0-5884c0f06de5 pid:[4026532313]	150	2027-01-01 02:17:08.1159+00
\.
COPY public.manager_settings (id, revision, created_at, updated_at, min_tls_version, certificate_pem, sealed_key) FROM stdin;
01KD0MANAGERSETT1NGS000000	1	2027-01-01 02:05:28.68+00	2027-01-01 02:05:28.68+00	1.2	\N	\N
\.
COPY public.node_maintenance (machine_id, revision, started_at, ends_at, reason, at_expiry, started_by, overdue_at) FROM stdin;
\.
COPY public.node_task (operation_id, machine_id, kind, input, sealed, created_at) FROM stdin;
01MB7FYSEJDM2FWXS5PC13MJDR	01MB7FYMFRAB23J4R2CY8HXHG3	add	{"kind": "add", "addresses": null, "acceptWarnings": true}	\N	2027-01-01 02:06:13.892554+00
01MB7FZCCHTFK6KGN68Y4ZTK5B	01MB7FZAA708AY1TM29Y2DNS3N	add	{"kind": "add", "addresses": null, "acceptWarnings": true}	\N	2027-01-01 02:06:33.331022+00
01MB7FZKY1G17FNB99DB4NG1KP	01MB7FZHX7YYZABKD719HWBE9C	add	{"kind": "add", "addresses": null, "acceptWarnings": true}	\N	2027-01-01 02:06:41.070647+00
01MB7FZTDX9WEPZBZMN6VDKYZY	01MB7FZQY7PKVR7CGXGH89X2DG	add	{"kind": "add", "addresses": null, "acceptWarnings": true}	\N	2027-01-01 02:06:47.70317+00
01MB7G0CBQ1TWAJ8JHACZGPE23	01MB7G02V6JE7F0GWAXMRHJF35	add	{"kind": "add", "addresses": null, "acceptWarnings": true}	\N	2027-01-01 02:07:06.037828+00
01MB7G10MGQ89MM80GX9S6EMRW	01MB7G0TF7ZB46C3MS0F9JS6EC	add	{"kind": "add", "addresses": null, "acceptWarnings": true}	\N	2027-01-01 02:07:26.82514+00
\.
COPY public.node_test (id, created_at, operation_id, node_id, hostname, roles, verdict, checks) FROM stdin;
\.
COPY public.node_usage (machine_id, hour, busy_processors, used_memory_bytes) FROM stdin;
01MB7FZAA708AY1TM29Y2DNS3N	2027-01-01 02:00:00+00	30.68	8075931648
01MB7FZHX7YYZABKD719HWBE9C	2027-01-01 02:00:00+00	30.68	8068935680
01MB7FZQY7PKVR7CGXGH89X2DG	2027-01-01 02:00:00+00	30.78	7780220928
01MB7G02V6JE7F0GWAXMRHJF35	2027-01-01 02:00:00+00	30.68	8082026496
01MB7G0TF7ZB46C3MS0F9JS6EC	2027-01-01 02:00:00+00	30.78	7878762496
\.
COPY public.observation (machine_id, report, observed_at) FROM stdin;
01MB7FYMFRAB23J4R2CY8HXHG3	{"at": "2027-01-01T02:06:18.906Z", "ipvs": null, "kind": "machine", "load": {"at": "2027-01-01T02:06:18.763Z", "loadPerCpu": 7, "queueLength": null, "ioPressurePercent": 4.76, "cpuPressurePercent": 97.37, "memoryPressurePercent": 0}, "roles": ["standby"], "bootId": "de5642d8-d4ab-47ac-94c0-5884c0f06de5", "applied": {"dns": 1, "sms": 1, "mail": 1, "sites": 1, "copies": 1, "mounts": 1, "stores": 1, "arbiter": 1, "network": 1, "uploads": 1, "failover": 1, "databases": 1, "challenges": 1, "ipvs-table": 1, "partnership": 1, "manager-pair": 1, "packet-marks": 1, "writer-roles": 1, "health-checks": 1, "ipvs-settings": 1, "service-watches": 1}, "hasDrbd": true, "hasEtcd": true, "hasIpvs": false, "failures": [], "hostname": "vm", "sections": ["stores", "storeReplica", "mounts", "databaseServers", "databaseSockets", "backupSchedule", "sites", "copies", "outsideCopies", "externalQuotas", "uploads", "dns", "mail", "challenges", "sms", "hostMonitors", "failover", "arbiter", "partnership", "managerPair", "writerRoles", "identityData", "identityStores", "lookout"], "services": [], "abilities": [], "addresses": [{"mac": null, "device": "lo", "address": "127.0.0.1", "managed": false, "prefixLength": 8}, {"mac": null, "device": "lo", "address": "::1", "managed": false, "prefixLength": 128}], "resources": {"links": [], "ports": [{"mac": "02:fc:00:00:00:01", "bond": null, "name": "eth0", "hasLink": true}], "diskBytes": 270553174016, "processors": 2, "memoryBytes": 25273536512, "diskFreeBytes": 79405330432, "memoryFreeBytes": 21509931008}, "schedulers": [], "certificate": {"csrPem": null, "expiresAt": "2029-04-05T02:06:15.000Z"}, "etcdVersion": "3.4.23", "agentVersion": "0.3.0", "kernelRelease": "7.3.0-fc-v793", "tunnelModules": [], "uptimeSeconds": 1616, "appliedRevision": 1, "networkSettings": {"pending": null, "confirmed": {"bonds": [], "addresses": [], "removedAddresses": []}}, "virtualServices": []}	2027-01-01 02:06:18.934+00
01MB7G02V6JE7F0GWAXMRHJF35	{"at": "2027-01-01T02:16:55.699Z", "php": {"hits": [], "versions": ["8.2"], "unenforcedBecause": "/sys/fs/cgroup lacks these cgroup controllers: memory, cpu, pids"}, "ipvs": null, "kind": "machine", "load": {"at": "2027-01-01T02:16:55.645Z", "loadPerCpu": 11.275, "queueLength": null, "ioPressurePercent": 6.53, "cpuPressurePercent": 98.84, "memoryPressurePercent": 6.77}, "roles": ["storage", "app-server"], "sites": [{"id": "01MB7G2CQQDRC5SXSPB00XMNCC", "since": "2027-01-01T02:11:06.238Z", "state": "serving", "detail": "is served"}, {"id": "01MB7G2CQY4468E9NAPRJ3JCMM", "since": "2027-01-01T02:11:06.238Z", "state": "suspended", "detail": "visitors see a page that says it is suspended"}, {"id": "01MB7G663S40S9GGQWF6H5GQ0G", "since": "2027-01-01T02:12:52.479Z", "state": "serving", "detail": "is served"}], "bootId": "de5642d8-d4ab-47ac-94c0-5884c0f06de5", "mounts": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "room": {"freeBytes": 12636631040, "totalBytes": 12636766208}, "since": "2027-01-01T02:08:28.728Z", "state": "mounted", "detail": "The disk of this node answers."}], "stores": [{"id": "01MB7G2CPS6BQF60XFRKWNE7CZ", "since": "2027-01-01T02:08:28.103Z", "state": "ready", "backup": {"at": "2027-01-01T02:08:56.661Z", "state": "done", "detail": "Backed up 1 files (1 MiB) to /srv/backups."}, "detail": "0 nodes may mount it.", "folders": [{"name": "blog", "usedBytes": 0, "usedFiles": 2}, {"name": "directorate-mail", "usedBytes": 0, "usedFiles": 2}], "archives": [], "freeBytes": 10737418240, "totalBytes": 10737418240}], "applied": {"dns": 8, "sms": 8, "mail": 8, "sites": 8, "copies": 8, "mounts": 8, "stores": 8, "arbiter": 8, "network": 8, "uploads": 8, "failover": 8, "databases": 8, "challenges": 8, "ipvs-table": 8, "partnership": 8, "manager-pair": 8, "packet-marks": 8, "writer-roles": 8, "health-checks": 8, "ipvs-settings": 8, "service-watches": 8}, "arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "voter": null, "trouble": null, "hasQuorum": true, "heartbeats": [{"kind": "arbiter", "since": "2027-01-01T02:08:36.595Z", "address": "198.51.100.51", "isHeard": true, "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"kind": "arbiter", "since": "2027-01-01T02:08:36.595Z", "address": "198.51.100.52", "isHeard": true, "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"kind": "arbiter", "since": "2027-01-01T02:08:36.595Z", "address": "198.51.100.41", "isHeard": true, "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}, {"kind": "icmp", "since": "2027-01-01T02:08:38.566Z", "address": "198.51.100.51", "isHeard": true, "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"kind": "icmp", "since": "2027-01-01T02:08:38.566Z", "address": "198.51.100.52", "isHeard": true, "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"kind": "icmp", "since": "2027-01-01T02:08:38.566Z", "address": "198.51.100.41", "isHeard": true, "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "clusterVersion": "3.4"}, "hasDrbd": true, "hasEtcd": true, "hasIpvs": true, "failures": [], "hostname": "vm", "sections": ["stores", "storeReplica", "mounts", "databaseServers", "databaseSockets", "backupSchedule", "sites", "copies", "outsideCopies", "externalQuotas", "uploads", "dns", "mail", "challenges", "sms", "hostMonitors", "failover", "arbiter", "partnership", "managerPair", "writerRoles", "identityData", "identityStores", "lookout"], "services": [], "abilities": [], "addresses": [{"mac": null, "device": "lo", "address": "127.0.0.1", "managed": false, "prefixLength": 8}, {"mac": null, "device": "lo", "address": "198.51.100.53", "managed": true, "prefixLength": 32}, {"mac": null, "device": "lo", "address": "198.51.100.81", "managed": true, "prefixLength": 32}, {"mac": null, "device": "lo", "address": "::1", "managed": false, "prefixLength": 128}, {"mac": "d6:db:9c:70:ec:1e", "device": "eth0", "address": "198.51.100.31", "managed": false, "prefixLength": 24}, {"mac": "d6:db:9c:70:ec:1e", "device": "eth0", "address": "198.51.100.26", "managed": true, "prefixLength": 24}, {"mac": "d6:db:9c:70:ec:1e", "device": "eth0", "address": "fe80::d4db:9cff:fe70:ec1e", "managed": false, "prefixLength": 64}], "resources": {"links": [{"device": "eth0", "sentPerSecond": 9224, "receivedPerSecond": 22586}], "ports": [{"mac": "d6:db:9c:70:ec:1e", "bond": null, "name": "eth0", "hasLink": true}], "diskBytes": 12636766208, "processors": 2, "memoryBytes": 25273536512, "diskFreeBytes": 12459896832, "memoryFreeBytes": 19147816960}, "mailServer": {"state": "serving", "detail": "", "queuedCount": 0}, "nameServer": {"fault": null, "isServing": true, "zonesHash": "B6AU4gN_jMG5X3rLhLF5tp7P1tNpe-eqFz0CkMdPAIk", "failedZones": []}, "schedulers": [], "certificate": {"csrPem": null, "expiresAt": "2029-04-05T02:07:07.000Z"}, "etcdVersion": "3.4.23", "writerRoles": [{"id": "01MB7G2CSDT0E9H2BE0BQMJRZY", "epoch": 8, "since": "2027-01-01T02:09:49.848Z", "state": "active", "reason": "web-1 is the role's regular node.", "trouble": null, "holderId": "01MB7G02V6JE7F0GWAXMRHJF35", "switches": [{"at": "2027-01-01T02:09:49.848Z", "cause": "start", "epoch": 8, "gapMs": null, "fromMachineId": null}], "dampedUntil": null}], "agentVersion": "0.3.0", "kernelRelease": "7.3.0-fc-v793", "tunnelModules": [], "uploadServers": [{"fault": null, "protocol": "sftp"}, {"fault": null, "protocol": "ftps"}], "uptimeSeconds": 2253, "appliedRevision": 8, "databaseServers": [{"id": "01MB7G2CQH0DQ9QB8HPMEP1BPJ", "sizes": [{"name": "blog_wp", "bytes": 65536}], "state": "serving", "backup": {"at": "2027-01-01T02:08:56.765Z", "state": "done", "detail": "Backed up 0 databases (0 MiB) to /srv/backups."}, "detail": "", "version": "10.11.18-MariaDB-0+deb12u1-log", "troubles": [], "freeBytes": 12459896832, "isProtected": false}], "networkSettings": {"pending": null, "confirmed": {"bonds": [], "addresses": [], "removedAddresses": []}}, "virtualServices": []}	2027-01-01 02:16:55.704+00
01MB7FZHX7YYZABKD719HWBE9C	{"at": "2027-01-01T02:17:02.954Z", "ipvs": null, "kind": "machine", "load": {"at": "2027-01-01T02:17:02.946Z", "loadPerCpu": 11.25, "queueLength": null, "ioPressurePercent": 3.41, "cpuPressurePercent": 98.93, "memoryPressurePercent": 3.4}, "roles": ["standby", "witness"], "bootId": "de5642d8-d4ab-47ac-94c0-5884c0f06de5", "applied": {"dns": 3, "sms": 3, "mail": 3, "sites": 3, "copies": 3, "mounts": 3, "stores": 3, "arbiter": 3, "network": 3, "uploads": 3, "failover": 3, "databases": 3, "challenges": 3, "ipvs-table": 3, "partnership": 3, "manager-pair": 3, "packet-marks": 3, "writer-roles": 3, "health-checks": 3, "ipvs-settings": 3, "service-watches": 3}, "arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "voter": "follower", "trouble": null, "hasQuorum": true, "heartbeats": [{"kind": "arbiter", "since": "2027-01-01T02:08:31.812Z", "address": "198.51.100.51", "isHeard": true, "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"kind": "arbiter", "since": "2027-01-01T02:08:31.812Z", "address": "198.51.100.41", "isHeard": true, "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}, {"kind": "icmp", "since": "2027-01-01T02:08:27.812Z", "address": "198.51.100.51", "isHeard": true, "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"kind": "http", "since": "2027-01-01T02:13:22.539Z", "address": "198.51.100.51", "isHeard": true, "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"kind": "icmp", "since": "2027-01-01T02:08:27.812Z", "address": "198.51.100.41", "isHeard": true, "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "clusterVersion": "3.4"}, "hasDrbd": true, "hasEtcd": true, "hasIpvs": false, "failures": [], "hostname": "vm", "sections": ["stores", "storeReplica", "mounts", "databaseServers", "databaseSockets", "backupSchedule", "sites", "copies", "outsideCopies", "externalQuotas", "uploads", "dns", "mail", "challenges", "sms", "hostMonitors", "failover", "arbiter", "partnership", "managerPair", "writerRoles", "identityData", "identityStores", "lookout"], "services": [], "abilities": [], "addresses": [{"mac": null, "device": "lo", "address": "127.0.0.1", "managed": false, "prefixLength": 8}, {"mac": null, "device": "lo", "address": "::1", "managed": false, "prefixLength": 128}, {"mac": "8a:43:83:f6:e8:7f", "device": "eth0", "address": "198.51.100.52", "managed": false, "prefixLength": 24}, {"mac": "8a:43:83:f6:e8:7f", "device": "eth0", "address": "fe80::8843:83ff:fef6:e87f", "managed": false, "prefixLength": 64}], "resources": {"links": [{"device": "eth0", "sentPerSecond": 38355, "receivedPerSecond": 19444}], "ports": [{"mac": "8a:43:83:f6:e8:7f", "bond": null, "name": "eth0", "hasLink": true}], "diskBytes": 270553174016, "processors": 2, "memoryBytes": 25273536512, "diskFreeBytes": 77840429056, "memoryFreeBytes": 18915786752}, "schedulers": [], "certificate": {"csrPem": null, "expiresAt": "2029-04-05T02:06:41.000Z"}, "etcdVersion": "3.4.23", "writerRoles": [{"id": "01MB7G2RP14G8C3JS30XG3JXT9", "epoch": 5, "since": "2027-01-01T02:08:26.971Z", "state": "standby", "reason": "mail-1 is the role's regular node.", "trouble": null, "holderId": "01MB7FZAA708AY1TM29Y2DNS3N", "switches": [], "dampedUntil": null}], "agentVersion": "0.3.0", "kernelRelease": "7.3.0-fc-v793", "tunnelModules": [], "uptimeSeconds": 2260, "appliedRevision": 3, "networkSettings": {"pending": null, "confirmed": {"bonds": [], "addresses": [], "removedAddresses": []}}, "virtualServices": []}	2027-01-01 02:17:02.955+00
01MB7G0TF7ZB46C3MS0F9JS6EC	{"at": "2027-01-01T02:17:04.798Z", "ipvs": {"sync": [], "driver": "netlink", "version": "1.2.1", "settings": {"conntrack": "1", "drop_entry": "1", "sloppy_tcp": "0", "conn_reuse_mode": "3", "expire_nodest_conn": "1", "expire_quiescent_template": "1"}, "timeouts": {"tcpSeconds": 700, "udpSeconds": 300, "tcpFinSeconds": 120}, "tunnelTypes": ["ipip", "gue", "gre"], "persistenceEngines": ["sip"], "connectionTableSize": 4096}, "kind": "machine", "load": {"at": "2027-01-01T02:17:04.786Z", "loadPerCpu": 10.83, "queueLength": null, "ioPressurePercent": 2.79, "cpuPressurePercent": 98.94, "memoryPressurePercent": 2.79}, "roles": ["director"], "bootId": "de5642d8-d4ab-47ac-94c0-5884c0f06de5", "applied": {"dns": 3, "sms": 3, "mail": 3, "sites": 3, "copies": 3, "mounts": 3, "stores": 3, "arbiter": 3, "network": 3, "uploads": 3, "failover": 3, "databases": 3, "challenges": 3, "ipvs-table": 3, "partnership": 3, "manager-pair": 3, "packet-marks": 3, "writer-roles": 3, "health-checks": 3, "ipvs-settings": 3, "service-watches": 3}, "hasDrbd": true, "hasEtcd": true, "hasIpvs": true, "failures": [], "hostname": "vm", "sections": ["stores", "storeReplica", "mounts", "databaseServers", "databaseSockets", "backupSchedule", "sites", "copies", "outsideCopies", "externalQuotas", "uploads", "dns", "mail", "challenges", "sms", "hostMonitors", "failover", "arbiter", "partnership", "managerPair", "writerRoles", "identityData", "identityStores", "lookout"], "services": [], "abilities": [], "addresses": [{"mac": null, "device": "lo", "address": "127.0.0.1", "managed": false, "prefixLength": 8}, {"mac": null, "device": "lo", "address": "::1", "managed": false, "prefixLength": 128}, {"mac": "26:a5:ba:2a:49:bd", "device": "eth0", "address": "198.51.100.11", "managed": false, "prefixLength": 24}, {"mac": "26:a5:ba:2a:49:bd", "device": "eth0", "address": "198.51.100.80", "managed": true, "prefixLength": 24}, {"mac": "26:a5:ba:2a:49:bd", "device": "eth0", "address": "198.51.100.81", "managed": true, "prefixLength": 24}, {"mac": "26:a5:ba:2a:49:bd", "device": "eth0", "address": "198.51.100.53", "managed": true, "prefixLength": 24}, {"mac": "26:a5:ba:2a:49:bd", "device": "eth0", "address": "2001:db8::80", "managed": true, "prefixLength": 128}, {"mac": "26:a5:ba:2a:49:bd", "device": "eth0", "address": "fe80::24a5:baff:fe2a:49bd", "managed": false, "prefixLength": 64}], "resources": {"links": [{"device": "eth0", "sentPerSecond": 12059, "receivedPerSecond": 2355}], "ports": [{"mac": "26:a5:ba:2a:49:bd", "bond": null, "name": "eth0", "hasLink": true}], "diskBytes": 270553174016, "processors": 2, "memoryBytes": 25273536512, "diskFreeBytes": 77840236544, "memoryFreeBytes": 18889207808}, "schedulers": ["rr", "wrr", "lc", "wlc", "lblc", "lblcr", "dh", "sh", "sed", "nq", "fo", "ovf", "mh"], "certificate": {"csrPem": null, "expiresAt": "2029-04-05T02:07:28.000Z"}, "etcdVersion": "3.4.23", "agentVersion": "0.3.0", "kernelRelease": "7.3.0-fc-v793", "tunnelModules": [], "uptimeSeconds": 2262, "appliedRevision": 3, "networkSettings": {"pending": null, "confirmed": {"bonds": [], "addresses": [], "removedAddresses": []}}, "virtualServices": [{"id": "01MB7G2CNX7SDPDPSM4NR5GNW2", "key": {"kind": "address", "port": 80, "address": "198.51.100.80", "protocol": "tcp"}, "pool": {"since": "2027-01-01T02:08:29.500Z", "state": "panic", "reason": "Every enabled server keeps its weight: 0 of 2 servers are healthy, below the panic threshold of 1 %, and no sorry server is available", "totalServers": 2, "healthyWeight": 0, "healthyServers": 0}, "config": {"onePacket": false, "scheduler": "wrr", "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "schedulerFlags": []}, "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "presence": "ours", "realServers": [{"id": "01MB7G2MVX3C7PD91FQQJB97HY", "port": 80, "role": "pool", "drain": null, "causes": [{"text": "The http check is failing: connection refused: 198.51.100.80 port 80 (150 in a row).", "since": "2027-01-01T02:08:29.499Z", "stage": "probe"}, {"text": "Counts as down: connection refused: 198.51.100.80 port 80 (150 in a row).", "since": "2027-01-01T02:08:29.500Z", "stage": "rise-fall"}, {"text": "Enabled with weight 2.", "since": "2027-01-01T02:08:27.741Z", "stage": "admin"}, {"text": "Every enabled server keeps its weight: 0 of 2 servers are healthy, below the panic threshold of 1 %, and no sorry server is available.", "since": "2027-01-01T02:08:29.500Z", "stage": "pool"}, {"text": "Weight 2, as configured.", "since": "2027-01-01T02:08:27.741Z", "stage": "weight"}, {"text": "The kernel has it at weight 2, as decided.", "since": "2027-01-01T02:08:27.991Z", "stage": "kernel"}], "checks": [{"kind": "http", "name": "check", "since": "2027-01-01T02:08:29.499Z", "state": "down", "reason": "connection refused: 198.51.100.80 port 80 (254 in a row)", "consecutive": 254, "lastLatencyMs": null}], "config": {"tunnel": null, "weight": 2, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "health": {"since": "2027-01-01T02:08:29.499Z", "state": "down", "reason": "connection refused: 198.51.100.80 port 80 (254 in a row)", "consecutive": 254, "lastLatencyMs": null}, "address": "198.51.100.21", "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "activeConnections": 0, "inactiveConnections": 0, "persistentConnections": 0}, {"id": "01MB7G2MVX3C7PD91FQQJB97HZ", "port": 80, "role": "pool", "drain": null, "causes": [{"text": "The http check is failing: connection refused: 198.51.100.80 port 80 (151 in a row).", "since": "2027-01-01T02:08:29.499Z", "stage": "probe"}, {"text": "Counts as down: connection refused: 198.51.100.80 port 80 (151 in a row).", "since": "2027-01-01T02:08:29.500Z", "stage": "rise-fall"}, {"text": "Enabled with weight 1.", "since": "2027-01-01T02:08:27.741Z", "stage": "admin"}, {"text": "Every enabled server keeps its weight: 0 of 2 servers are healthy, below the panic threshold of 1 %, and no sorry server is available.", "since": "2027-01-01T02:08:29.500Z", "stage": "pool"}, {"text": "Weight 1, as configured.", "since": "2027-01-01T02:08:27.741Z", "stage": "weight"}, {"text": "The kernel has it at weight 1, as decided.", "since": "2027-01-01T02:08:27.991Z", "stage": "kernel"}], "checks": [{"kind": "http", "name": "check", "since": "2027-01-01T02:08:29.499Z", "state": "down", "reason": "connection refused: 198.51.100.80 port 80 (256 in a row)", "consecutive": 256, "lastLatencyMs": null}], "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "health": {"since": "2027-01-01T02:08:29.499Z", "state": "down", "reason": "connection refused: 198.51.100.80 port 80 (256 in a row)", "consecutive": 256, "lastLatencyMs": null}, "address": "198.51.100.22", "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "activeConnections": 0, "inactiveConnections": 0, "persistentConnections": 0}]}, {"id": "01MB7G2CPPXP9BRNNSBTJBA316", "key": {"kind": "address", "port": 53, "address": "2001:db8::80", "protocol": "udp"}, "pool": {"since": "2027-01-01T02:08:27.834Z", "state": "serving", "reason": "The pool is serving: 1 of 1 server is healthy", "totalServers": 1, "healthyWeight": 1, "healthyServers": 1}, "config": {"onePacket": false, "scheduler": "sh", "persistence": null, "schedulerFlags": []}, "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "presence": "ours", "realServers": [{"id": "01MB7G2MXFVAATPRBT2674P4N1", "port": 53, "role": "pool", "drain": null, "causes": [{"text": "This server has no health check.", "since": "2027-01-01T02:08:27.834Z", "stage": "probe"}, {"text": "Counts as healthy, because nothing checks it.", "since": "2027-01-01T02:08:27.834Z", "stage": "rise-fall"}, {"text": "Enabled with weight 1.", "since": "2027-01-01T02:08:27.834Z", "stage": "admin"}, {"text": "The pool is serving: 1 of 1 server is healthy.", "since": "2027-01-01T02:08:27.834Z", "stage": "pool"}, {"text": "Weight 1, as configured.", "since": "2027-01-01T02:08:27.834Z", "stage": "weight"}, {"text": "The kernel has it at weight 1, as decided.", "since": "2027-01-01T02:08:27.991Z", "stage": "kernel"}], "checks": [], "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "tunneling"}, "health": null, "address": "2001:db8::21", "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "activeConnections": 0, "inactiveConnections": 0, "persistentConnections": 0}]}, {"id": "01MB7G2CPQP6HFV0H7A4DPFRM8", "key": {"kind": "firewall-mark", "mark": 7, "family": "ipv4"}, "pool": {"since": "2027-01-01T02:08:27.835Z", "state": "serving", "reason": "The pool is serving: 1 of 1 server is healthy", "totalServers": 1, "healthyWeight": 1, "healthyServers": 1}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": null, "schedulerFlags": []}, "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "presence": "ours", "realServers": [{"id": "01MB7G2MY1ZRB18Y5KVSRASCZ7", "port": 8080, "role": "pool", "drain": null, "causes": [{"text": "This server has no health check.", "since": "2027-01-01T02:08:27.835Z", "stage": "probe"}, {"text": "Counts as healthy, because nothing checks it.", "since": "2027-01-01T02:08:27.835Z", "stage": "rise-fall"}, {"text": "Enabled with weight 1.", "since": "2027-01-01T02:08:27.835Z", "stage": "admin"}, {"text": "The pool is serving: 1 of 1 server is healthy.", "since": "2027-01-01T02:08:27.835Z", "stage": "pool"}, {"text": "Weight 1, as configured.", "since": "2027-01-01T02:08:27.835Z", "stage": "weight"}, {"text": "The kernel has it at weight 1, as decided.", "since": "2027-01-01T02:08:27.991Z", "stage": "kernel"}], "checks": [], "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "masquerading"}, "health": null, "address": "198.51.100.23", "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "activeConnections": 0, "inactiveConnections": 0, "persistentConnections": 0}]}, {"id": "01MB7G2N24D2XM61M0ZX8A3VKR", "key": {"kind": "firewall-mark", "mark": 1140916224, "family": "ipv4"}, "pool": {"since": "2027-01-01T02:13:34.079Z", "state": "serving", "reason": "The pool is serving: 1 of 1 server is healthy", "totalServers": 1, "healthyWeight": 1, "healthyServers": 1}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 300}, "schedulerFlags": []}, "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "presence": "ours", "realServers": [{"id": "01MB7G2N37SF0DTQ6YWZMB6YYH", "port": 0, "role": "pool", "drain": null, "causes": [{"text": "The http check is passing: 198.51.100.31 port 80 answered 200 to GET /.well-known/directorate/health.", "since": "2027-01-01T02:11:08.846Z", "stage": "probe"}, {"text": "Counts as healthy: 198.51.100.31 port 80 answered 200 to GET /.well-known/directorate/health.", "since": "2027-01-01T02:11:08.847Z", "stage": "rise-fall"}, {"text": "Enabled with weight 1.", "since": "2027-01-01T02:13:34.079Z", "stage": "admin"}, {"text": "The pool is serving: 1 of 1 server is healthy.", "since": "2027-01-01T02:13:34.079Z", "stage": "pool"}, {"text": "Weight 1, as configured.", "since": "2027-01-01T02:13:34.079Z", "stage": "weight"}, {"text": "The kernel has it at weight 1, as decided.", "since": "2027-01-01T02:13:34.274Z", "stage": "kernel"}], "checks": [{"kind": "http", "name": "check", "since": "2027-01-01T02:11:08.846Z", "state": "up", "reason": "198.51.100.31 port 80 answered 200 to GET /.well-known/directorate/health", "consecutive": 175, "lastLatencyMs": 14.19828300003428}], "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "health": {"since": "2027-01-01T02:11:08.846Z", "state": "up", "reason": "198.51.100.31 port 80 answered 200 to GET /.well-known/directorate/health", "consecutive": 175, "lastLatencyMs": 14.19828300003428}, "address": "198.51.100.31", "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "activeConnections": 0, "inactiveConnections": 0, "persistentConnections": 0}]}, {"id": "01MB7G2NAJZTKGVX8ZHWSA0KFP", "key": {"kind": "address", "port": 2222, "address": "198.51.100.81", "protocol": "tcp"}, "pool": {"since": "2027-01-01T02:13:34.092Z", "state": "serving", "reason": "The pool is serving: 1 of 1 server is healthy", "totalServers": 1, "healthyWeight": 1, "healthyServers": 1}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "schedulerFlags": []}, "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "presence": "ours", "realServers": [{"id": "01MB7G2NBZ0RMREKJJARFN93Q9", "port": 2222, "role": "pool", "drain": null, "causes": [{"text": "The tcp check is passing: 198.51.100.31 port 2222 answered \\"SSH-2.0-mod_sftp…\\", as expected.", "since": "2027-01-01T02:08:52.704Z", "stage": "probe"}, {"text": "Check health-page (http) is passing: 198.51.100.31 port 80 answered 200 to GET /.well-known/directorate/health.", "since": "2027-01-01T02:11:08.847Z", "stage": "probe"}, {"text": "Counts as healthy: all 2 checks are passing.", "since": "2027-01-01T02:11:08.956Z", "stage": "rise-fall"}, {"text": "Enabled with weight 1.", "since": "2027-01-01T02:13:34.092Z", "stage": "admin"}, {"text": "The pool is serving: 1 of 1 server is healthy.", "since": "2027-01-01T02:13:34.092Z", "stage": "pool"}, {"text": "Weight 1, as configured.", "since": "2027-01-01T02:13:34.092Z", "stage": "weight"}, {"text": "The kernel has it at weight 1, as decided.", "since": "2027-01-01T02:13:34.274Z", "stage": "kernel"}], "checks": [{"kind": "tcp", "name": "check", "since": "2027-01-01T02:08:52.704Z", "state": "up", "reason": "198.51.100.31 port 2222 answered \\"SSH-2.0-mod_sftp…\\", as expected", "consecutive": 245, "lastLatencyMs": 20.063622000045143}, {"kind": "http", "name": "health-page", "since": "2027-01-01T02:11:08.847Z", "state": "up", "reason": "198.51.100.31 port 80 answered 200 to GET /.well-known/directorate/health", "consecutive": 175, "lastLatencyMs": 14.19828300003428}], "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "health": {"since": "2027-01-01T02:11:08.847Z", "state": "up", "reason": "all 2 checks are passing", "consecutive": 175, "lastLatencyMs": 20.063622000045143}, "address": "198.51.100.31", "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "activeConnections": 0, "inactiveConnections": 0, "persistentConnections": 0}]}, {"id": "01MB7G2ND25BJ4N2SBJ9WJH5WA", "key": {"kind": "firewall-mark", "mark": 1140916225, "family": "ipv4"}, "pool": {"since": "2027-01-01T02:13:34.093Z", "state": "serving", "reason": "The pool is serving: 1 of 1 server is healthy", "totalServers": 1, "healthyWeight": 1, "healthyServers": 1}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": {"engine": null, "prefixLength": 32, "timeoutSeconds": 600}, "schedulerFlags": []}, "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "presence": "ours", "realServers": [{"id": "01MB7G2NENNARS40P7R0JEEW82", "port": 0, "role": "pool", "drain": null, "causes": [{"text": "The ftp check is passing: 198.51.100.31 port 21 greeted with \\"::ffff:198.51.100.31 FTP server ready\\".", "since": "2027-01-01T02:09:08.537Z", "stage": "probe"}, {"text": "Check health-page (http) is passing: 198.51.100.31 port 80 answered 200 to GET /.well-known/directorate/health.", "since": "2027-01-01T02:11:08.847Z", "stage": "probe"}, {"text": "Counts as healthy: all 2 checks are passing.", "since": "2027-01-01T02:11:08.956Z", "stage": "rise-fall"}, {"text": "Enabled with weight 1.", "since": "2027-01-01T02:13:34.093Z", "stage": "admin"}, {"text": "The pool is serving: 1 of 1 server is healthy.", "since": "2027-01-01T02:13:34.093Z", "stage": "pool"}, {"text": "Weight 1, as configured.", "since": "2027-01-01T02:13:34.093Z", "stage": "weight"}, {"text": "The kernel has it at weight 1, as decided.", "since": "2027-01-01T02:13:34.274Z", "stage": "kernel"}], "checks": [{"kind": "ftp", "name": "check", "since": "2027-01-01T02:09:08.537Z", "state": "up", "reason": "198.51.100.31 port 21 greeted with \\"::ffff:198.51.100.31 FTP server ready\\"", "consecutive": 238, "lastLatencyMs": 139.5985159999691}, {"kind": "http", "name": "health-page", "since": "2027-01-01T02:11:08.847Z", "state": "up", "reason": "198.51.100.31 port 80 answered 200 to GET /.well-known/directorate/health", "consecutive": 175, "lastLatencyMs": 14.19828300003428}], "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "health": {"since": "2027-01-01T02:11:08.847Z", "state": "up", "reason": "all 2 checks are passing", "consecutive": 175, "lastLatencyMs": 139.5985159999691}, "address": "198.51.100.31", "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "activeConnections": 0, "inactiveConnections": 0, "persistentConnections": 0}]}, {"id": "01MB7G2NSAPA5P6YGZCTP43TVC", "key": {"kind": "address", "port": 53, "address": "198.51.100.53", "protocol": "udp"}, "pool": {"since": "2027-01-01T02:13:34.093Z", "state": "serving", "reason": "The pool is serving: 1 of 1 server is healthy", "totalServers": 1, "healthyWeight": 1, "healthyServers": 1}, "config": {"onePacket": true, "scheduler": "wlc", "persistence": null, "schedulerFlags": []}, "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "presence": "ours", "realServers": [{"id": "01MB7G2P7DNVPJMVKWNTB9SQSY", "port": 53, "role": "pool", "drain": null, "causes": [{"text": "The dns check is passing: 198.51.100.31 port 53 answered NOERROR to health.directorate.invalid TXT with serving.", "since": "2027-01-01T02:12:24.372Z", "stage": "probe"}, {"text": "Counts as healthy: 198.51.100.31 port 53 answered NOERROR to health.directorate.invalid TXT with serving.", "since": "2027-01-01T02:12:24.373Z", "stage": "rise-fall"}, {"text": "Enabled with weight 1.", "since": "2027-01-01T02:13:34.093Z", "stage": "admin"}, {"text": "The pool is serving: 1 of 1 server is healthy.", "since": "2027-01-01T02:13:34.093Z", "stage": "pool"}, {"text": "Weight 1, as configured.", "since": "2027-01-01T02:13:34.093Z", "stage": "weight"}, {"text": "The kernel has it at weight 1, as decided.", "since": "2027-01-01T02:13:34.274Z", "stage": "kernel"}], "checks": [{"kind": "dns", "name": "check", "since": "2027-01-01T02:12:24.372Z", "state": "up", "reason": "198.51.100.31 port 53 answered NOERROR to health.directorate.invalid TXT with serving", "consecutive": 140, "lastLatencyMs": 15.334715000004508}], "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "health": {"since": "2027-01-01T02:12:24.372Z", "state": "up", "reason": "198.51.100.31 port 53 answered NOERROR to health.directorate.invalid TXT with serving", "consecutive": 140, "lastLatencyMs": 15.334715000004508}, "address": "198.51.100.31", "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "activeConnections": 0, "inactiveConnections": 0, "persistentConnections": 0}]}, {"id": "01MB7G2P85HXMB4R07G8EV6N3M", "key": {"kind": "address", "port": 53, "address": "198.51.100.53", "protocol": "tcp"}, "pool": {"since": "2027-01-01T02:13:34.093Z", "state": "serving", "reason": "The pool is serving: 1 of 1 server is healthy", "totalServers": 1, "healthyWeight": 1, "healthyServers": 1}, "config": {"onePacket": false, "scheduler": "wlc", "persistence": null, "schedulerFlags": []}, "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "presence": "ours", "realServers": [{"id": "01MB7G2P8NTGE3BY1N8GTCHPEV", "port": 53, "role": "pool", "drain": null, "causes": [{"text": "The dns check is passing: 198.51.100.31 port 53 answered NOERROR to health.directorate.invalid TXT with serving.", "since": "2027-01-01T02:12:25.587Z", "stage": "probe"}, {"text": "Counts as healthy: 198.51.100.31 port 53 answered NOERROR to health.directorate.invalid TXT with serving.", "since": "2027-01-01T02:12:25.587Z", "stage": "rise-fall"}, {"text": "Enabled with weight 1.", "since": "2027-01-01T02:13:34.093Z", "stage": "admin"}, {"text": "The pool is serving: 1 of 1 server is healthy.", "since": "2027-01-01T02:13:34.093Z", "stage": "pool"}, {"text": "Weight 1, as configured.", "since": "2027-01-01T02:13:34.093Z", "stage": "weight"}, {"text": "The kernel has it at weight 1, as decided.", "since": "2027-01-01T02:13:34.274Z", "stage": "kernel"}], "checks": [{"kind": "dns", "name": "check", "since": "2027-01-01T02:12:25.587Z", "state": "up", "reason": "198.51.100.31 port 53 answered NOERROR to health.directorate.invalid TXT with serving", "consecutive": 139, "lastLatencyMs": 9.16711999999825}], "config": {"tunnel": null, "weight": 1, "lowerThreshold": 0, "upperThreshold": 0, "forwardingMethod": "direct-routing"}, "health": {"since": "2027-01-01T02:12:25.587Z", "state": "up", "reason": "198.51.100.31 port 53 answered NOERROR to health.directorate.invalid TXT with serving", "consecutive": 139, "lastLatencyMs": 9.16711999999825}, "address": "198.51.100.31", "counters": {"bytesIn": 0, "bytesOut": 0, "packetsIn": 0, "packetsOut": 0, "connections": 0}, "activeConnections": 0, "inactiveConnections": 0, "persistentConnections": 0}]}]}	2027-01-01 02:17:04.805+00
01MB7FZAA708AY1TM29Y2DNS3N	{"at": "2027-01-01T02:17:07.702Z", "ipvs": null, "kind": "machine", "load": {"at": "2027-01-01T02:17:07.696Z", "loadPerCpu": 10.83, "queueLength": null, "ioPressurePercent": 2.47, "cpuPressurePercent": 98.95, "memoryPressurePercent": 2.28}, "roles": ["standby", "witness"], "bootId": "de5642d8-d4ab-47ac-94c0-5884c0f06de5", "applied": {"dns": 3, "sms": 3, "mail": 3, "sites": 3, "copies": 3, "mounts": 3, "stores": 3, "arbiter": 3, "network": 3, "uploads": 3, "failover": 3, "databases": 3, "challenges": 3, "ipvs-table": 3, "partnership": 3, "manager-pair": 3, "packet-marks": 3, "writer-roles": 3, "health-checks": 3, "ipvs-settings": 3, "service-watches": 3}, "arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "voter": "follower", "trouble": null, "hasQuorum": true, "heartbeats": [{"kind": "arbiter", "since": "2027-01-01T02:08:33.800Z", "address": "198.51.100.52", "isHeard": true, "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"kind": "arbiter", "since": "2027-01-01T02:08:33.800Z", "address": "198.51.100.41", "isHeard": true, "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}, {"kind": "icmp", "since": "2027-01-01T02:08:27.460Z", "address": "198.51.100.52", "isHeard": true, "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"kind": "http", "since": "2027-01-01T02:08:28.542Z", "address": "198.51.100.52", "isHeard": true, "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}, {"kind": "icmp", "since": "2027-01-01T02:08:27.460Z", "address": "198.51.100.41", "isHeard": true, "machineId": "01MB7FZQY7PKVR7CGXGH89X2DG"}], "clusterVersion": "3.4"}, "hasDrbd": true, "hasEtcd": true, "hasIpvs": false, "failures": [], "hostname": "vm", "sections": ["stores", "storeReplica", "mounts", "databaseServers", "databaseSockets", "backupSchedule", "sites", "copies", "outsideCopies", "externalQuotas", "uploads", "dns", "mail", "challenges", "sms", "hostMonitors", "failover", "arbiter", "partnership", "managerPair", "writerRoles", "identityData", "identityStores", "lookout"], "services": [], "abilities": [], "addresses": [{"mac": null, "device": "lo", "address": "127.0.0.1", "managed": false, "prefixLength": 8}, {"mac": null, "device": "lo", "address": "::1", "managed": false, "prefixLength": 128}, {"mac": "ea:25:90:51:c0:3b", "device": "eth0", "address": "198.51.100.51", "managed": false, "prefixLength": 24}, {"mac": "ea:25:90:51:c0:3b", "device": "eth0", "address": "198.51.100.25", "managed": true, "prefixLength": 24}, {"mac": "ea:25:90:51:c0:3b", "device": "eth0", "address": "fe80::e825:90ff:fe51:c03b", "managed": false, "prefixLength": 64}], "resources": {"links": [{"device": "eth0", "sentPerSecond": 27831, "receivedPerSecond": 32972}], "ports": [{"mac": "ea:25:90:51:c0:3b", "bond": null, "name": "eth0", "hasLink": true}], "diskBytes": 270553174016, "processors": 2, "memoryBytes": 25273536512, "diskFreeBytes": 77970829312, "memoryFreeBytes": 18968788992}, "schedulers": [], "certificate": {"csrPem": null, "expiresAt": "2029-04-05T02:06:34.000Z"}, "etcdVersion": "3.4.23", "writerRoles": [{"id": "01MB7G2RP14G8C3JS30XG3JXT9", "epoch": 5, "since": "2027-01-01T02:08:33.114Z", "state": "active", "reason": "mail-1 is the role's regular node.", "trouble": null, "holderId": "01MB7FZAA708AY1TM29Y2DNS3N", "switches": [{"at": "2027-01-01T02:08:33.073Z", "cause": "start", "epoch": 5, "gapMs": null, "fromMachineId": null}], "dampedUntil": null}], "agentVersion": "0.3.0", "kernelRelease": "7.3.0-fc-v793", "tunnelModules": [], "uptimeSeconds": 2265, "appliedRevision": 3, "networkSettings": {"pending": null, "confirmed": {"bonds": [], "addresses": [], "removedAddresses": []}}, "virtualServices": []}	2027-01-01 02:17:07.721+00
01MB7FZQY7PKVR7CGXGH89X2DG	{"at": "2027-01-01T02:17:06.308Z", "ipvs": null, "kind": "machine", "load": {"at": "2027-01-01T02:17:06.307Z", "loadPerCpu": 10.83, "queueLength": null, "ioPressurePercent": 2.79, "cpuPressurePercent": 98.94, "memoryPressurePercent": 2.79}, "roles": ["sms", "witness"], "bootId": "de5642d8-d4ab-47ac-94c0-5884c0f06de5", "applied": {"dns": 4, "sms": 4, "mail": 4, "sites": 4, "copies": 4, "mounts": 4, "stores": 4, "arbiter": 4, "network": 4, "uploads": 4, "failover": 4, "databases": 4, "challenges": 4, "ipvs-table": 4, "partnership": 4, "manager-pair": 4, "packet-marks": 4, "writer-roles": 4, "health-checks": 4, "ipvs-settings": 4, "service-watches": 4}, "arbiter": {"id": "01MB7G2S05VF0849NRQKTGJF4E", "voter": "leader", "trouble": null, "hasQuorum": true, "heartbeats": [{"kind": "arbiter", "since": "2027-01-01T02:08:33.200Z", "address": "198.51.100.51", "isHeard": true, "machineId": "01MB7FZAA708AY1TM29Y2DNS3N"}, {"kind": "arbiter", "since": "2027-01-01T02:08:33.200Z", "address": "198.51.100.52", "isHeard": true, "machineId": "01MB7FZHX7YYZABKD719HWBE9C"}], "clusterVersion": "3.4"}, "hasDrbd": true, "hasEtcd": true, "hasIpvs": false, "failures": [], "hostname": "vm", "sections": ["stores", "storeReplica", "mounts", "databaseServers", "databaseSockets", "backupSchedule", "sites", "copies", "outsideCopies", "externalQuotas", "uploads", "dns", "mail", "challenges", "sms", "hostMonitors", "failover", "arbiter", "partnership", "managerPair", "writerRoles", "identityData", "identityStores", "lookout"], "services": [], "abilities": [], "addresses": [{"mac": null, "device": "lo", "address": "127.0.0.1", "managed": false, "prefixLength": 8}, {"mac": null, "device": "lo", "address": "::1", "managed": false, "prefixLength": 128}, {"mac": "7e:45:87:2b:b6:1b", "device": "eth0", "address": "198.51.100.41", "managed": false, "prefixLength": 24}, {"mac": "7e:45:87:2b:b6:1b", "device": "eth0", "address": "fe80::7c45:87ff:fe2b:b61b", "managed": false, "prefixLength": 64}], "resources": {"links": [{"device": "eth0", "sentPerSecond": 28306, "receivedPerSecond": 26746}], "ports": [{"mac": "7e:45:87:2b:b6:1b", "bond": null, "name": "eth0", "hasLink": true}], "diskBytes": 270553174016, "processors": 2, "memoryBytes": 25273536512, "diskFreeBytes": 77839847424, "memoryFreeBytes": 18854793216}, "schedulers": [], "certificate": {"csrPem": null, "expiresAt": "2029-04-05T02:06:48.000Z"}, "etcdVersion": "3.4.23", "agentVersion": "0.3.0", "kernelRelease": "7.3.0-fc-v793", "tunnelModules": [], "uptimeSeconds": 2264, "appliedRevision": 4, "networkSettings": {"pending": null, "confirmed": {"bonds": [], "addresses": [], "removedAddresses": []}}, "virtualServices": []}	2027-01-01 02:17:06.313+00
\.
COPY public.observed_status (subject_type, subject_id, state, reason, since) FROM stdin;
node	01MB7FYMFRAB23J4R2CY8HXHG3	unknown	node-1 has been silent for 23 s.	2027-01-01 02:06:41.604+00
virtual-service	01MB7G2NAJZTKGVX8ZHWSA0KFP	up	Its real server answers.	2027-01-01 02:14:47.352+00
node	01JXYZ0000000000000000000S	unknown	sms-2 has not reported yet.	2027-01-01 02:07:44.883+00
virtual-service	01MB7G2ND25BJ4N2SBJ9WJH5WA	up	Its real server answers.	2027-01-01 02:14:47.478+00
virtual-service	01MB7G2NSAPA5P6YGZCTP43TVC	up	Its real server answers.	2027-01-01 02:14:47.667+00
virtual-service	01MB7G2P85HXMB4R07G8EV6N3M	up	Its real server answers.	2027-01-01 02:14:47.85+00
node	01MB7FZHX7YYZABKD719HWBE9C	up	The node is reporting and has applied its configuration.	2027-01-01 02:12:23.731+00
node	01MB7FZQY7PKVR7CGXGH89X2DG	up	The node is reporting and has applied its configuration.	2027-01-01 02:09:27.757+00
node	01MB7FZAA708AY1TM29Y2DNS3N	up	The node is reporting and has applied its configuration.	2027-01-01 02:13:13.612+00
node	01MB7G0TF7ZB46C3MS0F9JS6EC	up	The node is reporting and has applied its configuration.	2027-01-01 02:13:24.603+00
node	01MB7G02V6JE7F0GWAXMRHJF35	up	The node is reporting and has applied its configuration.	2027-01-01 02:13:44.283+00
virtual-service	01MB7G2CNX7SDPDPSM4NR5GNW2	down	No real server answers. 198.51.100.21 port 80: connection refused: 198.51.100.80 port 80 (184 in a row). Traffic is still sent to failing servers, in case the checks are wrong.	2027-01-01 02:14:46.103+00
virtual-service	01MB7G2CPPXP9BRNNSBTJBA316	up	1 real server, not checked.	2027-01-01 02:14:46.305+00
virtual-service	01MB7G2CPQP6HFV0H7A4DPFRM8	up	1 real server, not checked.	2027-01-01 02:14:46.723+00
virtual-service	01MB7G2N24D2XM61M0ZX8A3VKR	up	Its real server answers.	2027-01-01 02:14:47.001+00
\.
COPY public.operation (id, revision, created_at, updated_at, kind, title, state, percent, subject_type, subject_id, subject_name, actor, result, error, finished_at, warning) FROM stdin;
01MB7G24PMYW46P71GF4CD38HH	3	2027-01-01 02:08:03.79+00	2027-01-01 02:08:04.94+00	address.ask	Check the network segment of mail-1 for 198.51.100.25	succeeded	100	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	{"answers": [{"device": "eth0", "holder": null, "address": "198.51.100.25"}]}	\N	2027-01-01 02:08:04.99+00	\N
01MB7FZKY1G17FNB99DB4NG1KP	17	2027-01-01 02:06:41.071+00	2027-01-01 02:06:42.896+00	node.add	Add the node spare-1	succeeded	100	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	{"nodeId": "01MB7FZHX7YYZABKD719HWBE9C"}	\N	2027-01-01 02:06:42.899+00	\N
01MB7G24PYHJ8ZB3NM5D91KPWG	3	2027-01-01 02:08:03.794+00	2027-01-01 02:08:04.72+00	address.ask	Check the network segment of director-1 for 4 addresses	succeeded	100	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	{"answers": [{"device": "eth0", "holder": null, "address": "198.51.100.80"}, {"device": "eth0", "holder": null, "address": "2001:db8::80"}, {"device": "eth0", "holder": null, "address": "198.51.100.81"}, {"device": "eth0", "holder": null, "address": "198.51.100.53"}]}	\N	2027-01-01 02:08:04.767+00	\N
01MB7FZTDX9WEPZBZMN6VDKYZY	17	2027-01-01 02:06:47.703+00	2027-01-01 02:06:49.118+00	node.add	Add the node sms-1	succeeded	100	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	{"nodeId": "01MB7FZQY7PKVR7CGXGH89X2DG"}	\N	2027-01-01 02:06:49.118+00	\N
01MB7G14W2HKF4SZRZZ3Z8B4RD	4	2027-01-01 02:07:31.15+00	2027-01-01 02:07:31.15+00	node.follow	director-1 has reported which configuration sections its agent supports.	succeeded	100	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}	\N	\N	2027-01-01 02:07:31.428+00	\N
01MB7FZVGPZZ6XE0F3HEBM11GP	5	2027-01-01 02:06:48.823+00	2027-01-01 02:06:49.618+00	node.follow	sms-1 has reported which configuration sections its agent supports.	succeeded	100	node	01MB7FZQY7PKVR7CGXGH89X2DG	sms-1	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}	\N	\N	2027-01-01 02:06:49.835+00	\N
01MB7G24PN2J8BBYQDPMH4JQJ1	3	2027-01-01 02:08:03.791+00	2027-01-01 02:08:04.81+00	address.ask	Check the network segment of web-1 for 198.51.100.26	succeeded	100	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	{"answers": [{"device": "eth0", "holder": null, "address": "198.51.100.26"}]}	\N	2027-01-01 02:08:04.877+00	\N
01MB7G10MGQ89MM80GX9S6EMRW	17	2027-01-01 02:07:26.825+00	2027-01-01 02:07:31.721+00	node.add	Add the node director-1	succeeded	100	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	{"nodeId": "01MB7G0TF7ZB46C3MS0F9JS6EC"}	\N	2027-01-01 02:07:31.725+00	\N
01MB7FZFGT88101RD38J568JT1	4	2027-01-01 02:06:36.469+00	2027-01-01 02:06:36.469+00	node.follow	mail-1 has reported which configuration sections its agent supports.	succeeded	100	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}	\N	\N	2027-01-01 02:06:36.794+00	\N
01MB7FYYKVA9TSFGP1C8W88655	4	2027-01-01 02:06:19.091+00	2027-01-01 02:06:19.091+00	node.follow	node-1 has reported which configuration sections its agent supports.	succeeded	100	node	01MB7FYMFRAB23J4R2CY8HXHG3	node-1	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}	\N	\N	2027-01-01 02:06:19.569+00	\N
01MB7FZNH2R45VPW46M8Y0YFM2	4	2027-01-01 02:06:42.698+00	2027-01-01 02:06:42.698+00	node.follow	spare-1 has reported which configuration sections its agent supports.	succeeded	100	node	01MB7FZHX7YYZABKD719HWBE9C	spare-1	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}	\N	\N	2027-01-01 02:06:42.758+00	\N
01MB7FYSEJDM2FWXS5PC13MJDR	17	2027-01-01 02:06:13.893+00	2027-01-01 02:06:19.722+00	node.add	Add the node node-1	succeeded	100	node	01MB7FYMFRAB23J4R2CY8HXHG3	node-1	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	{"nodeId": "01MB7FYMFRAB23J4R2CY8HXHG3"}	\N	2027-01-01 02:06:19.723+00	\N
01MB7FZCCHTFK6KGN68Y4ZTK5B	17	2027-01-01 02:06:33.331+00	2027-01-01 02:06:37.032+00	node.add	Add the node mail-1	succeeded	100	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	{"nodeId": "01MB7FZAA708AY1TM29Y2DNS3N"}	\N	2027-01-01 02:06:37.038+00	\N
01MB7G0J48GXB0KNX3KYH1YDG5	4	2027-01-01 02:07:11.857+00	2027-01-01 02:07:11.857+00	node.follow	web-1 has reported which configuration sections its agent supports.	succeeded	100	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}	\N	\N	2027-01-01 02:07:12.519+00	\N
01MB7G0CBQ1TWAJ8JHACZGPE23	17	2027-01-01 02:07:06.038+00	2027-01-01 02:07:12.775+00	node.add	Add the node web-1	succeeded	100	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	{"nodeId": "01MB7G02V6JE7F0GWAXMRHJF35"}	\N	2027-01-01 02:07:12.775+00	\N
01MB7G2K0383Y857P6WCTT9CR5	3	2027-01-01 02:08:18.435+00	2027-01-01 02:08:19.462+00	address.ask	Check the network segment of web-1 for 198.51.100.26	succeeded	100	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	{"answers": [{"device": "eth0", "holder": null, "address": "198.51.100.26"}]}	\N	2027-01-01 02:08:19.532+00	\N
01MB7G2K0AZN8P552NYD4A9P61	3	2027-01-01 02:08:18.435+00	2027-01-01 02:08:19.58+00	address.ask	Check the network segment of mail-1 for 198.51.100.25	succeeded	100	node	01MB7FZAA708AY1TM29Y2DNS3N	mail-1	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	{"answers": [{"device": "eth0", "holder": null, "address": "198.51.100.25"}]}	\N	2027-01-01 02:08:19.702+00	\N
01MB7G2K04SJJSM1QAJKWGMJB0	3	2027-01-01 02:08:18.435+00	2027-01-01 02:08:19.747+00	address.ask	Check the network segment of director-1 for 4 addresses	succeeded	100	node	01MB7G0TF7ZB46C3MS0F9JS6EC	director-1	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	{"answers": [{"device": "eth0", "holder": null, "address": "198.51.100.80"}, {"device": "eth0", "holder": null, "address": "2001:db8::80"}, {"device": "eth0", "holder": null, "address": "198.51.100.81"}, {"device": "eth0", "holder": null, "address": "198.51.100.53"}]}	\N	2027-01-01 02:08:19.781+00	\N
01MB7GE9M18T55CY0NNZ2XD326	5	2027-01-01 02:14:27.333+00	2027-01-01 02:14:53.03+00	certificate-authority.update	Change a certificate authority	succeeded	100	certificate-authority	01MB7G7HFPXTQ96BDTRYNMPHGM	pebble	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	\N	\N	2027-01-01 02:14:53.86+00	\N
01MB7G38EHTGJMD1XVR41R4X8S	9	2027-01-01 02:08:34.325+00	2027-01-01 02:13:47.597+00	node.follow	Bring the voters and their certificates up to date	succeeded	100	\N	\N	\N	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}	\N	\N	2027-01-01 02:13:56.226+00	\N
01MB7G69AA1NWMCJYZ76GVZ4AD	5	2027-01-01 02:10:13.338+00	2027-01-01 02:13:47.597+00	site.create	Create the site uploaded.example	succeeded	100	site	01MB7G663S40S9GGQWF6H5GQ0G	uploaded	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	\N	\N	2027-01-01 02:14:09.635+00	\N
01MB7G2RQ1T26GA0ZZ5YQAZQQD	23	2027-01-01 02:08:19.84+00	2027-01-01 02:14:23.169+00	change-set.apply	Apply 39 changes: Apply cluster.yaml	succeeded	100	change-set	01MB7G2CHS2BNS0V9QXY7AGVNJ	Apply cluster.yaml	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	\N	\N	2027-01-01 02:14:27.744+00	node-1 has not reported since 02:06:18 UTC; it will get this change when it reconnects. sms-2 has not reported yet; it will get this change when it reconnects.
01MB7GDGCKCZWES2T6M41KC4SM	5	2027-01-01 02:14:15.562+00	2027-01-01 02:14:40.489+00	site.certify	Install a certificate for blog.example	succeeded	100	site	01MB7G2CQQDRC5SXSPB00XMNCC	blog	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}	\N	\N	2027-01-01 02:14:42.709+00	\N
01MB7G7KCBN3P73MGMS84ZXMB7	5	2027-01-01 02:11:00.727+00	2027-01-01 02:13:47.597+00	certificate-authority.create	Add the certificate authority pebble	succeeded	100	certificate-authority	01MB7G7HFPXTQ96BDTRYNMPHGM	pebble	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	\N	\N	2027-01-01 02:14:16.197+00	\N
01MB7GDT6XPFZ7F4CTHN054PD6	5	2027-01-01 02:14:16.45+00	2027-01-01 02:14:45.787+00	site.certify	Install a certificate for closed.example	succeeded	100	site	01MB7G2CQY4468E9NAPRJ3JCMM	closed	{"userId": "system", "tokenId": null, "userName": "directorate", "tokenName": null}	\N	\N	2027-01-01 02:14:46.463+00	\N
01MB7GEW5J1DNWZ7G07BE7EB4M	5	2027-01-01 02:15:01.028+00	2027-01-01 02:15:30.407+00	backup.create	Back up the site blog	succeeded	100	site	01MB7G2CQQDRC5SXSPB00XMNCC	blog	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	\N	\N	2027-01-01 02:15:32.223+00	\N
01MB7GFW6V0EKGF3ZD7900KWP1	3	2027-01-01 02:15:33.739+00	2027-01-01 02:15:43.815+00	site.list-backups	List the backups of blog	succeeded	100	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	{"files": ["2027-01-01T02:15:01Z", "2027-01-01"], "times": {"2027-01-01": "2027-01-01T02:14:05.194Z", "2027-01-01T02:15:01Z": "2027-01-01T02:15:17.143Z"}, "databases": {"01MB7G2NFM6EX8AKATZS8NTPRT": ["2027-01-01T02:15:01Z"]}}	\N	2027-01-01 02:15:43.951+00	\N
01MB7GJ8DBP0WCG6J46ERY0W0Y	3	2027-01-01 02:16:51.859+00	2027-01-01 02:16:58.699+00	site.list-backups	List the backups of blog	succeeded	100	node	01MB7G02V6JE7F0GWAXMRHJF35	web-1	{"userId": "01MB7FXQJECC3JM3523G1C2FDE", "tokenId": "01MB7FXQJECC3JM3523G1C2FDF", "userName": "automation", "tokenName": "automation"}	{"files": ["2027-01-01", "2027-01-01T02:15:01Z"], "times": {"2027-01-01": "2027-01-01T02:16:32.704Z", "2027-01-01T02:15:01Z": "2027-01-01T02:15:17.143Z"}, "databases": {"01MB7G2NFM6EX8AKATZS8NTPRT": ["2027-01-01", "2027-01-01T02:15:01Z"]}}	\N	2027-01-01 02:16:58.842+00	\N
\.
COPY public.operation_log ("position", operation_id, at, line) FROM stdin;
1	01MB7FYSEJDM2FWXS5PC13MJDR	2027-01-01 02:06:18.671+00	node-1: 30 % the document is stored
2	01MB7FYSEJDM2FWXS5PC13MJDR	2027-01-01 02:06:18.9+00	node-1: machine-state.apply succeeded. Done in 0.2 s.
3	01MB7FZCCHTFK6KGN68Y4ZTK5B	2027-01-01 02:06:36.234+00	mail-1: 30 % the document is stored
4	01MB7FZCCHTFK6KGN68Y4ZTK5B	2027-01-01 02:06:36.353+00	mail-1: machine-state.apply succeeded. Done in 0.2 s.
5	01MB7FZKY1G17FNB99DB4NG1KP	2027-01-01 02:06:42.554+00	spare-1: 30 % the document is stored
6	01MB7FZKY1G17FNB99DB4NG1KP	2027-01-01 02:06:42.582+00	spare-1: machine-state.apply succeeded. Done in 0.1 s.
7	01MB7FZTDX9WEPZBZMN6VDKYZY	2027-01-01 02:06:48.654+00	sms-1: 30 % the document is stored
8	01MB7FZTDX9WEPZBZMN6VDKYZY	2027-01-01 02:06:48.677+00	sms-1: machine-state.apply succeeded. Done in 0.1 s.
9	01MB7FZVGPZZ6XE0F3HEBM11GP	2027-01-01 02:06:49.014+00	Sending the change to 1 node.
10	01MB7FZVGPZZ6XE0F3HEBM11GP	2027-01-01 02:06:49.116+00	sms-1: 30 % the document is stored
11	01MB7FZVGPZZ6XE0F3HEBM11GP	2027-01-01 02:06:49.736+00	sms-1: machine-state.apply succeeded. Done in 0.5 s.
12	01MB7G0CBQ1TWAJ8JHACZGPE23	2027-01-01 02:07:11.354+00	web-1: 30 % the document is stored
13	01MB7G0CBQ1TWAJ8JHACZGPE23	2027-01-01 02:07:11.572+00	web-1: machine-state.apply succeeded. Done in 0.2 s.
14	01MB7G10MGQ89MM80GX9S6EMRW	2027-01-01 02:07:31.062+00	director-1: 30 % the document is stored
15	01MB7G10MGQ89MM80GX9S6EMRW	2027-01-01 02:07:31.099+00	director-1: machine-state.apply succeeded. Done in 0.2 s.
16	01MB7G24PYHJ8ZB3NM5D91KPWG	2027-01-01 02:08:04.751+00	director-1: addresses.ask succeeded. Done in 0.8 s.
17	01MB7G24PN2J8BBYQDPMH4JQJ1	2027-01-01 02:08:04.858+00	web-1: addresses.ask succeeded. Done in 0.9 s.
18	01MB7G24PMYW46P71GF4CD38HH	2027-01-01 02:08:04.972+00	mail-1: addresses.ask succeeded. Done in 0.9 s.
20	01MB7G2K0383Y857P6WCTT9CR5	2027-01-01 02:08:19.497+00	web-1: addresses.ask succeeded. Done in 0.7 s.
21	01MB7G2K0AZN8P552NYD4A9P61	2027-01-01 02:08:19.671+00	mail-1: addresses.ask succeeded. Done in 0.7 s.
22	01MB7G2K04SJJSM1QAJKWGMJB0	2027-01-01 02:08:19.755+00	director-1: addresses.ask succeeded. Done in 0.8 s.
23	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:25.592+00	Sending the change to 7 nodes.
24	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:27.019+00	mail-1: 30 % the document is stored
25	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:27.707+00	spare-1: 30 % the document is stored
26	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:27.892+00	sms-1: 30 % the document is stored
27	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:27.989+00	mail-1: machine-state.apply succeeded. Done in 1.1 s.
28	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:28.547+00	sms-1: machine-state.apply succeeded. Done in 0.9 s.
29	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:29.381+00	web-1: 30 % the document is stored
30	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:30.034+00	director-1: 30 % the document is stored
31	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:34.609+00	spare-1: machine-state.apply succeeded. Done in 1.4 s.
32	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:08:37.877+00	director-1: machine-state.apply succeeded. Done in 1.9 s.
33	01MB7G38EHTGJMD1XVR41R4X8S	2027-01-01 02:08:54.172+00	mail-1: 30 % the document is stored
34	01MB7G38EHTGJMD1XVR41R4X8S	2027-01-01 02:08:56.452+00	mail-1: machine-state.apply succeeded. Done in 1.4 s.
35	01MB7G38EHTGJMD1XVR41R4X8S	2027-01-01 02:08:58.963+00	spare-1: 30 % the document is stored
36	01MB7G38EHTGJMD1XVR41R4X8S	2027-01-01 02:09:05.626+00	spare-1: machine-state.apply succeeded. Done in 0.8 s.
37	01MB7G38EHTGJMD1XVR41R4X8S	2027-01-01 02:09:08.225+00	sms-1: 30 % the document is stored
38	01MB7G38EHTGJMD1XVR41R4X8S	2027-01-01 02:09:13.136+00	sms-1: machine-state.apply succeeded. Done in 1.4 s.
39	01MB7G38EHTGJMD1XVR41R4X8S	2027-01-01 02:09:17.592+00	web-1: 30 % the document is stored
40	01MB7G69AA1NWMCJYZ76GVZ4AD	2027-01-01 02:10:40.252+00	Sending the change to 1 node.
41	01MB7G69AA1NWMCJYZ76GVZ4AD	2027-01-01 02:10:59.749+00	web-1: 30 % the document is stored
42	01MB7G7KCBN3P73MGMS84ZXMB7	2027-01-01 02:11:53.354+00	Sending the change to 1 node.
43	01MB7G7KCBN3P73MGMS84ZXMB7	2027-01-01 02:12:31.255+00	web-1: 30 % the document is stored
44	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:13:22.825+00	web-1: machine-state.apply succeeded. Done in 235.4 s.
45	01MB7G38EHTGJMD1XVR41R4X8S	2027-01-01 02:13:52.775+00	web-1: machine-state.apply succeeded. Done in 247.4 s.
46	01MB7G69AA1NWMCJYZ76GVZ4AD	2027-01-01 02:14:05.357+00	web-1: machine-state.apply succeeded. Done in 136.1 s.
47	01MB7G7KCBN3P73MGMS84ZXMB7	2027-01-01 02:14:14.6+00	web-1: machine-state.apply succeeded. Done in 54.0 s.
48	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:14:19.339+00	director-1: 30 % the document is stored
49	01MB7G2RQ1T26GA0ZZ5YQAZQQD	2027-01-01 02:14:19.443+00	director-1: machine-state.apply succeeded. Done in 1.4 s.
50	01MB7GDGCKCZWES2T6M41KC4SM	2027-01-01 02:14:22.167+00	Sending the change to 1 node.
51	01MB7GDGCKCZWES2T6M41KC4SM	2027-01-01 02:14:31.45+00	web-1: 30 % the document is stored
52	01MB7GDT6XPFZ7F4CTHN054PD6	2027-01-01 02:14:40.811+00	Sending the change to 1 node.
53	01MB7GDGCKCZWES2T6M41KC4SM	2027-01-01 02:14:42.088+00	web-1: machine-state.apply succeeded. Done in 8.1 s.
54	01MB7GDT6XPFZ7F4CTHN054PD6	2027-01-01 02:14:45.227+00	web-1: 30 % the document is stored
55	01MB7GDT6XPFZ7F4CTHN054PD6	2027-01-01 02:14:46.206+00	web-1: machine-state.apply succeeded. Done in 2.2 s.
56	01MB7GE9M18T55CY0NNZ2XD326	2027-01-01 02:14:48.266+00	Sending the change to 1 node.
57	01MB7GE9M18T55CY0NNZ2XD326	2027-01-01 02:14:49.82+00	web-1: 30 % the document is stored
58	01MB7GE9M18T55CY0NNZ2XD326	2027-01-01 02:14:53.558+00	web-1: machine-state.apply succeeded. Done in 3.9 s.
59	01MB7GEW5J1DNWZ7G07BE7EB4M	2027-01-01 02:15:01.944+00	Sending the change to 1 node.
60	01MB7GEW5J1DNWZ7G07BE7EB4M	2027-01-01 02:15:04.926+00	web-1: 50 % Backed up 1 database (1 MiB) to /srv/backups.
61	01MB7GEW5J1DNWZ7G07BE7EB4M	2027-01-01 02:15:30.445+00	web-1: 99 % Backed up 9 files (1 MiB) to /srv/backups.
62	01MB7GEW5J1DNWZ7G07BE7EB4M	2027-01-01 02:15:31.931+00	web-1: backup.create succeeded. Done in 27.7 s.
63	01MB7GFW6V0EKGF3ZD7900KWP1	2027-01-01 02:15:43.86+00	web-1: backup.list succeeded. Done in 8.4 s.
64	01MB7GJ8DBP0WCG6J46ERY0W0Y	2027-01-01 02:16:58.791+00	web-1: backup.list succeeded. Done in 6.7 s.
\.
COPY public.operation_step (operation_id, name, "position", title, state, detail, started_at, finished_at) FROM stdin;
01MB7FZKY1G17FNB99DB4NG1KP	certificate	2	Issue its certificate	succeeded	\N	2027-01-01 02:06:41.455+00	2027-01-01 02:06:41.73+00
01MB7FYSEJDM2FWXS5PC13MJDR	reach	0	Reach the node	succeeded	\N	2027-01-01 02:06:14.269+00	2027-01-01 02:06:14.586+00
01MB7FZTDX9WEPZBZMN6VDKYZY	first-contact	5	Wait for the node's first report	succeeded	\N	2027-01-01 02:06:48.548+00	2027-01-01 02:06:48.584+00
01MB7FYSEJDM2FWXS5PC13MJDR	test	1	Test the node	succeeded	\N	2027-01-01 02:06:14.715+00	2027-01-01 02:06:15.373+00
01MB7FZKY1G17FNB99DB4NG1KP	queue-access	3	Open its queue	succeeded	\N	2027-01-01 02:06:41.752+00	2027-01-01 02:06:41.764+00
01MB7FYSEJDM2FWXS5PC13MJDR	certificate	2	Issue its certificate	succeeded	\N	2027-01-01 02:06:15.45+00	2027-01-01 02:06:16.207+00
01MB7G0CBQ1TWAJ8JHACZGPE23	test	1	Test the node	succeeded	\N	2027-01-01 02:07:06.806+00	2027-01-01 02:07:07.314+00
01MB7FYSEJDM2FWXS5PC13MJDR	queue-access	3	Open its queue	succeeded	\N	2027-01-01 02:06:16.264+00	2027-01-01 02:06:16.333+00
01MB7FYSEJDM2FWXS5PC13MJDR	enrol	4	Enrol the node	succeeded	\N	2027-01-01 02:06:16.385+00	2027-01-01 02:06:18.196+00
01MB7FZKY1G17FNB99DB4NG1KP	enrol	4	Enrol the node	succeeded	\N	2027-01-01 02:06:41.811+00	2027-01-01 02:06:42.321+00
01MB7FYSEJDM2FWXS5PC13MJDR	apply:node-1	7	Apply configuration 1 on node-1	succeeded	Done in 0.2 s.	2027-01-01 02:06:18.878+00	2027-01-01 02:06:18.878+00
01MB7FYSEJDM2FWXS5PC13MJDR	first-contact	5	Wait for the node's first report	succeeded	\N	2027-01-01 02:06:18.527+00	2027-01-01 02:06:19.067+00
01MB7FZTDX9WEPZBZMN6VDKYZY	apply:sms-1	7	Apply configuration 1 on sms-1	succeeded	Done in 0.1 s.	2027-01-01 02:06:48.675+00	2027-01-01 02:06:48.675+00
01MB7FYYKVA9TSFGP1C8W88655	store	0	Save the configuration	succeeded	\N	2027-01-01 02:06:19.339+00	2027-01-01 02:06:19.339+00
01MB7FYYKVA9TSFGP1C8W88655	apply	1	Apply the change on the nodes	skipped	No node is affected.	2027-01-01 02:06:19.563+00	2027-01-01 02:06:19.563+00
01MB7FYSEJDM2FWXS5PC13MJDR	configuration	6	Apply its configuration	succeeded	\N	2027-01-01 02:06:19.26+00	2027-01-01 02:06:19.706+00
01MB7FZKY1G17FNB99DB4NG1KP	apply:spare-1	7	Apply configuration 1 on spare-1	succeeded	Done in 0.1 s.	2027-01-01 02:06:42.572+00	2027-01-01 02:06:42.572+00
01MB7FZCCHTFK6KGN68Y4ZTK5B	reach	0	Reach the node	succeeded	\N	2027-01-01 02:06:33.55+00	2027-01-01 02:06:33.927+00
01MB7FZCCHTFK6KGN68Y4ZTK5B	test	1	Test the node	succeeded	\N	2027-01-01 02:06:33.981+00	2027-01-01 02:06:34.058+00
01MB7FZCCHTFK6KGN68Y4ZTK5B	certificate	2	Issue its certificate	succeeded	\N	2027-01-01 02:06:34.068+00	2027-01-01 02:06:34.244+00
01MB7FZNH2R45VPW46M8Y0YFM2	store	0	Save the configuration	succeeded	\N	2027-01-01 02:06:42.726+00	2027-01-01 02:06:42.726+00
01MB7FZCCHTFK6KGN68Y4ZTK5B	queue-access	3	Open its queue	succeeded	\N	2027-01-01 02:06:34.26+00	2027-01-01 02:06:34.331+00
01MB7FZNH2R45VPW46M8Y0YFM2	apply	1	Apply the change on the nodes	skipped	No node is affected.	2027-01-01 02:06:42.756+00	2027-01-01 02:06:42.756+00
01MB7FZCCHTFK6KGN68Y4ZTK5B	enrol	4	Enrol the node	succeeded	\N	2027-01-01 02:06:34.343+00	2027-01-01 02:06:35.088+00
01MB7FZKY1G17FNB99DB4NG1KP	first-contact	5	Wait for the node's first report	succeeded	\N	2027-01-01 02:06:42.362+00	2027-01-01 02:06:42.836+00
01MB7FZCCHTFK6KGN68Y4ZTK5B	apply:mail-1	7	Apply configuration 1 on mail-1	succeeded	Done in 0.2 s.	2027-01-01 02:06:36.306+00	2027-01-01 02:06:36.306+00
01MB7FZCCHTFK6KGN68Y4ZTK5B	first-contact	5	Wait for the node's first report	succeeded	\N	2027-01-01 02:06:35.122+00	2027-01-01 02:06:36.501+00
01MB7FZFGT88101RD38J568JT1	store	0	Save the configuration	succeeded	\N	2027-01-01 02:06:36.618+00	2027-01-01 02:06:36.618+00
01MB7FZFGT88101RD38J568JT1	apply	1	Apply the change on the nodes	skipped	No node is affected.	2027-01-01 02:06:36.781+00	2027-01-01 02:06:36.781+00
01MB7FZCCHTFK6KGN68Y4ZTK5B	configuration	6	Apply its configuration	succeeded	\N	2027-01-01 02:06:36.618+00	2027-01-01 02:06:37.002+00
01MB7FZKY1G17FNB99DB4NG1KP	configuration	6	Apply its configuration	succeeded	\N	2027-01-01 02:06:42.856+00	2027-01-01 02:06:42.889+00
01MB7FZKY1G17FNB99DB4NG1KP	reach	0	Reach the node	succeeded	\N	2027-01-01 02:06:41.137+00	2027-01-01 02:06:41.273+00
01MB7FZKY1G17FNB99DB4NG1KP	test	1	Test the node	succeeded	\N	2027-01-01 02:06:41.299+00	2027-01-01 02:06:41.446+00
01MB7FZVGPZZ6XE0F3HEBM11GP	store	0	Save the configuration	succeeded	\N	2027-01-01 02:06:48.863+00	2027-01-01 02:06:48.863+00
01MB7FZTDX9WEPZBZMN6VDKYZY	reach	0	Reach the node	succeeded	\N	2027-01-01 02:06:47.791+00	2027-01-01 02:06:47.886+00
01MB7FZTDX9WEPZBZMN6VDKYZY	test	1	Test the node	succeeded	\N	2027-01-01 02:06:47.907+00	2027-01-01 02:06:48.003+00
01MB7G10MGQ89MM80GX9S6EMRW	configuration	6	Apply its configuration	succeeded	\N	2027-01-01 02:07:31.226+00	2027-01-01 02:07:31.709+00
01MB7FZTDX9WEPZBZMN6VDKYZY	certificate	2	Issue its certificate	succeeded	\N	2027-01-01 02:06:48.009+00	2027-01-01 02:06:48.1+00
01MB7FZTDX9WEPZBZMN6VDKYZY	configuration	6	Apply its configuration	succeeded	\N	2027-01-01 02:06:48.638+00	2027-01-01 02:06:49.113+00
01MB7FZTDX9WEPZBZMN6VDKYZY	queue-access	3	Open its queue	succeeded	\N	2027-01-01 02:06:48.11+00	2027-01-01 02:06:48.126+00
01MB7FZVGPZZ6XE0F3HEBM11GP	apply:sms-1	2	Apply configuration 2 on sms-1	succeeded	Done in 0.5 s.	2027-01-01 02:06:49.686+00	2027-01-01 02:06:49.686+00
01MB7FZTDX9WEPZBZMN6VDKYZY	enrol	4	Enrol the node	succeeded	\N	2027-01-01 02:06:48.139+00	2027-01-01 02:06:48.486+00
01MB7G0CBQ1TWAJ8JHACZGPE23	certificate	2	Issue its certificate	succeeded	\N	2027-01-01 02:07:07.352+00	2027-01-01 02:07:07.694+00
01MB7FZVGPZZ6XE0F3HEBM11GP	apply	1	Apply the change on the nodes	succeeded	\N	2027-01-01 02:06:49.005+00	2027-01-01 02:06:49.835+00
01MB7G0CBQ1TWAJ8JHACZGPE23	apply:web-1	7	Apply configuration 1 on web-1	succeeded	Done in 0.2 s.	2027-01-01 02:07:11.524+00	2027-01-01 02:07:11.524+00
01MB7G0CBQ1TWAJ8JHACZGPE23	reach	0	Reach the node	succeeded	\N	2027-01-01 02:07:06.338+00	2027-01-01 02:07:06.63+00
01MB7G0CBQ1TWAJ8JHACZGPE23	queue-access	3	Open its queue	succeeded	\N	2027-01-01 02:07:07.85+00	2027-01-01 02:07:07.919+00
01MB7G0CBQ1TWAJ8JHACZGPE23	enrol	4	Enrol the node	succeeded	\N	2027-01-01 02:07:08.002+00	2027-01-01 02:07:09.606+00
01MB7G0CBQ1TWAJ8JHACZGPE23	first-contact	5	Wait for the node's first report	succeeded	\N	2027-01-01 02:07:09.751+00	2027-01-01 02:07:11.317+00
01MB7G0J48GXB0KNX3KYH1YDG5	store	0	Save the configuration	succeeded	\N	2027-01-01 02:07:12.09+00	2027-01-01 02:07:12.09+00
01MB7G0J48GXB0KNX3KYH1YDG5	apply	1	Apply the change on the nodes	skipped	No node is affected.	2027-01-01 02:07:12.486+00	2027-01-01 02:07:12.486+00
01MB7G0CBQ1TWAJ8JHACZGPE23	configuration	6	Apply its configuration	succeeded	\N	2027-01-01 02:07:11.446+00	2027-01-01 02:07:12.715+00
01MB7G10MGQ89MM80GX9S6EMRW	reach	0	Reach the node	succeeded	\N	2027-01-01 02:07:27.097+00	2027-01-01 02:07:27.403+00
01MB7G10MGQ89MM80GX9S6EMRW	test	1	Test the node	succeeded	\N	2027-01-01 02:07:27.478+00	2027-01-01 02:07:27.794+00
01MB7G10MGQ89MM80GX9S6EMRW	certificate	2	Issue its certificate	succeeded	\N	2027-01-01 02:07:27.83+00	2027-01-01 02:07:28.193+00
01MB7G10MGQ89MM80GX9S6EMRW	queue-access	3	Open its queue	succeeded	\N	2027-01-01 02:07:28.218+00	2027-01-01 02:07:28.316+00
01MB7G10MGQ89MM80GX9S6EMRW	enrol	4	Enrol the node	succeeded	\N	2027-01-01 02:07:28.374+00	2027-01-01 02:07:30.23+00
01MB7G10MGQ89MM80GX9S6EMRW	apply:director-1	7	Apply configuration 1 on director-1	succeeded	Done in 0.2 s.	2027-01-01 02:07:31.083+00	2027-01-01 02:07:31.083+00
01MB7G10MGQ89MM80GX9S6EMRW	first-contact	5	Wait for the node's first report	succeeded	\N	2027-01-01 02:07:30.298+00	2027-01-01 02:07:31.187+00
01MB7G14W2HKF4SZRZZ3Z8B4RD	store	0	Save the configuration	succeeded	\N	2027-01-01 02:07:31.23+00	2027-01-01 02:07:31.23+00
01MB7G14W2HKF4SZRZZ3Z8B4RD	apply	1	Apply the change on the nodes	skipped	No node is affected.	2027-01-01 02:07:31.417+00	2027-01-01 02:07:31.417+00
01MB7G24PYHJ8ZB3NM5D91KPWG	ask:director-1	0	Check whether another host uses 4 addresses	succeeded	Done in 0.8 s.	2027-01-01 02:08:04.736+00	2027-01-01 02:08:04.736+00
01MB7G24PN2J8BBYQDPMH4JQJ1	ask:web-1	0	Check whether another host uses 198.51.100.26	succeeded	Done in 0.9 s.	2027-01-01 02:08:04.851+00	2027-01-01 02:08:04.851+00
01MB7G24PMYW46P71GF4CD38HH	ask:mail-1	0	Check whether another host uses 198.51.100.25	succeeded	Done in 0.9 s.	2027-01-01 02:08:04.962+00	2027-01-01 02:08:04.962+00
01MB7G2K0383Y857P6WCTT9CR5	ask:web-1	0	Check whether another host uses 198.51.100.26	succeeded	Done in 0.7 s.	2027-01-01 02:08:19.478+00	2027-01-01 02:08:19.478+00
01MB7G2K0AZN8P552NYD4A9P61	ask:mail-1	0	Check whether another host uses 198.51.100.25	succeeded	Done in 0.7 s.	2027-01-01 02:08:19.665+00	2027-01-01 02:08:19.665+00
01MB7G2K04SJJSM1QAJKWGMJB0	ask:director-1	0	Check whether another host uses 4 addresses	succeeded	Done in 0.8 s.	2027-01-01 02:08:19.753+00	2027-01-01 02:08:19.753+00
01MB7G2RQ1T26GA0ZZ5YQAZQQD	store	0	Save the configuration	succeeded	\N	2027-01-01 02:08:24.313+00	2027-01-01 02:08:24.313+00
01MB7GDGCKCZWES2T6M41KC4SM	apply	1	Apply the change on the nodes	succeeded	\N	2027-01-01 02:14:20.49+00	2027-01-01 02:14:42.709+00
01MB7GDT6XPFZ7F4CTHN054PD6	apply:web-1	2	Apply configuration 7 on web-1	succeeded	Done in 2.2 s.	2027-01-01 02:14:46.018+00	2027-01-01 02:14:46.018+00
01MB7GDT6XPFZ7F4CTHN054PD6	apply	1	Apply the change on the nodes	succeeded	\N	2027-01-01 02:14:40.442+00	2027-01-01 02:14:46.463+00
01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:mail-1	3	Apply configuration 2 on mail-1	succeeded	Done in 1.1 s.	2027-01-01 02:08:27.982+00	2027-01-01 02:08:27.982+00
01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:sms-1	5	Apply configuration 3 on sms-1	succeeded	Done in 0.9 s.	2027-01-01 02:08:28.386+00	2027-01-01 02:08:28.386+00
01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:spare-1	4	Apply configuration 2 on spare-1	succeeded	Done in 1.4 s.	2027-01-01 02:08:34.473+00	2027-01-01 02:08:34.473+00
01MB7G69AA1NWMCJYZ76GVZ4AD	store	0	Save the configuration	succeeded	\N	2027-01-01 02:10:22.151+00	2027-01-01 02:10:22.151+00
01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:director-1	7	Apply configuration 2 on director-1	succeeded	director-1 has not reported since 02:08:27 UTC; it will get this change when it reconnects.	2027-01-01 02:08:37.711+00	2027-01-01 02:08:37.711+00
01MB7G38EHTGJMD1XVR41R4X8S	apply:mail-1:3	0	Apply configuration 3 on mail-1	succeeded	Done in 1.4 s.	2027-01-01 02:08:55.577+00	2027-01-01 02:08:55.577+00
01MB7G7KCBN3P73MGMS84ZXMB7	apply:web-1	2	Apply configuration 5 on web-1	succeeded	Done in 54.0 s.	2027-01-01 02:14:13.612+00	2027-01-01 02:14:13.612+00
01MB7G38EHTGJMD1XVR41R4X8S	apply:spare-1:3	1	Apply configuration 3 on spare-1	succeeded	Done in 0.8 s.	2027-01-01 02:09:04.294+00	2027-01-01 02:09:04.294+00
01MB7G38EHTGJMD1XVR41R4X8S	apply:sms-1:4	2	Apply configuration 4 on sms-1	succeeded	Done in 1.4 s.	2027-01-01 02:09:11.441+00	2027-01-01 02:09:11.441+00
01MB7G7KCBN3P73MGMS84ZXMB7	apply	1	Apply the change on the nodes	succeeded	\N	2027-01-01 02:11:51.628+00	2027-01-01 02:14:16.197+00
01MB7G7KCBN3P73MGMS84ZXMB7	store	0	Save the configuration	succeeded	\N	2027-01-01 02:11:04.579+00	2027-01-01 02:11:04.579+00
01MB7GDGCKCZWES2T6M41KC4SM	store	0	Save the configuration	succeeded	\N	2027-01-01 02:14:17.433+00	2027-01-01 02:14:17.433+00
01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:director-1:3	9	Apply configuration 3 on director-1	succeeded	Done in 1.4 s.	2027-01-01 02:14:19.408+00	2027-01-01 02:14:19.408+00
01MB7GFW6V0EKGF3ZD7900KWP1	ask:web-1	0	Read the repository	succeeded	Done in 8.4 s.	2027-01-01 02:15:43.841+00	2027-01-01 02:15:43.841+00
01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:node-1	2	Apply configuration 2 on node-1	skipped	node-1 has not reported since 02:06:18 UTC; it will get this change when it reconnects.	2027-01-01 02:14:25.53+00	2027-01-01 02:14:25.53+00
01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:web-1	6	Apply configuration 2 on web-1	succeeded	Done in 235.4 s.	2027-01-01 02:13:20.187+00	2027-01-01 02:13:20.187+00
01MB7GE9M18T55CY0NNZ2XD326	apply:web-1	2	Apply configuration 8 on web-1	succeeded	Done in 3.9 s.	2027-01-01 02:14:53.415+00	2027-01-01 02:14:53.415+00
01MB7G38EHTGJMD1XVR41R4X8S	apply:web-1:3	3	Apply configuration 3 on web-1	succeeded	Done in 247.4 s.	2027-01-01 02:13:50.374+00	2027-01-01 02:13:50.374+00
01MB7G69AA1NWMCJYZ76GVZ4AD	apply:web-1	2	Apply configuration 4 on web-1	succeeded	Done in 136.1 s.	2027-01-01 02:14:02.795+00	2027-01-01 02:14:02.795+00
01MB7G69AA1NWMCJYZ76GVZ4AD	apply	1	Apply the change on the nodes	succeeded	\N	2027-01-01 02:10:39.719+00	2027-01-01 02:14:09.635+00
01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply:sms-2	8	Apply configuration 1 on sms-2	skipped	sms-2 has not reported yet; it will get this change when it reconnects.	2027-01-01 02:14:26.481+00	2027-01-01 02:14:26.481+00
01MB7GDT6XPFZ7F4CTHN054PD6	store	0	Save the configuration	succeeded	\N	2027-01-01 02:14:27.774+00	2027-01-01 02:14:27.774+00
01MB7G2RQ1T26GA0ZZ5YQAZQQD	apply	1	Apply the change on the nodes	succeeded	\N	2027-01-01 02:08:25.591+00	2027-01-01 02:14:27.744+00
01MB7GDGCKCZWES2T6M41KC4SM	apply:web-1	2	Apply configuration 6 on web-1	succeeded	Done in 8.1 s.	2027-01-01 02:14:41.836+00	2027-01-01 02:14:41.836+00
01MB7GE9M18T55CY0NNZ2XD326	store	0	Save the configuration	succeeded	\N	2027-01-01 02:14:42.569+00	2027-01-01 02:14:42.569+00
01MB7GE9M18T55CY0NNZ2XD326	apply	1	Apply the change on the nodes	succeeded	\N	2027-01-01 02:14:48.237+00	2027-01-01 02:14:53.86+00
01MB7GEW5J1DNWZ7G07BE7EB4M	store	0	Save the configuration	succeeded	\N	2027-01-01 02:15:01.119+00	2027-01-01 02:15:01.119+00
01MB7GJ8DBP0WCG6J46ERY0W0Y	ask:web-1	0	Read the repository	succeeded	Done in 6.7 s.	2027-01-01 02:16:58.763+00	2027-01-01 02:16:58.763+00
01MB7GEW5J1DNWZ7G07BE7EB4M	backup:web-1	2	Back up the files and the database blog_wp on web-1	succeeded	Done in 27.7 s.	2027-01-01 02:15:31.326+00	2027-01-01 02:15:31.326+00
01MB7GEW5J1DNWZ7G07BE7EB4M	apply	1	Apply the change on the nodes	succeeded	\N	2027-01-01 02:15:01.926+00	2027-01-01 02:15:32.223+00
\.
COPY public.policy (id, revision, created_at, updated_at, name, description, is_default, scheduler, scheduler_flags, persistence, health, pool, forwarding_method, tags) FROM stdin;
01KCX4DJ00DEFA0TP0WCY00000	1	2027-01-01 02:05:27.332+00	2027-01-01 02:05:27.332+00	default	What services use that name no policy.	t	wlc	{}	\N	\N	\N	\N	{}
01MB7G2CKWT5YA6K2VWX8WM58J	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	web		f	wrr	{}	{"engine": null, "prefixLength": null, "timeoutSeconds": 600}	\N	\N	\N	{managed-by:apply/default}
\.
COPY public.preparation_change (machine_id, name, preparation, phase, revision, directors, operation_id) FROM stdin;
\.
COPY public.real_server (id, revision, created_at, updated_at, virtual_service_id, node_id, address, port, forwarding_method, weight, upper_threshold, lower_threshold, admin_state, tags, tunnel, drain_mode, check_path) FROM stdin;
01MB7G2MVX3C7PD91FQQJB97HY	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	01MB7G2CNX7SDPDPSM4NR5GNW2	\N	198.51.100.21	80	direct-routing	2	0	0	enabled	{}	\N	graceful	virtual-service
01MB7G2MVX3C7PD91FQQJB97HZ	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	01MB7G2CNX7SDPDPSM4NR5GNW2	\N	198.51.100.22	80	direct-routing	1	0	0	enabled	{}	\N	graceful	virtual-service
01MB7G2MXFVAATPRBT2674P4N1	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	01MB7G2CPPXP9BRNNSBTJBA316	\N	2001:db8::21	53	tunneling	1	0	0	enabled	{}	\N	graceful	virtual-service
01MB7G2MY1ZRB18Y5KVSRASCZ7	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	01MB7G2CPQP6HFV0H7A4DPFRM8	\N	198.51.100.23	8080	masquerading	1	0	0	enabled	{}	\N	graceful	\N
01MB7G2N37SF0DTQ6YWZMB6YYH	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	01MB7G2N24D2XM61M0ZX8A3VKR	01MB7G02V6JE7F0GWAXMRHJF35	198.51.100.31	0	direct-routing	1	0	0	enabled	{}	\N	graceful	\N
01MB7G2NBZ0RMREKJJARFN93Q9	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	01MB7G2NAJZTKGVX8ZHWSA0KFP	01MB7G02V6JE7F0GWAXMRHJF35	198.51.100.31	2222	direct-routing	1	0	0	enabled	{}	\N	graceful	\N
01MB7G2NENNARS40P7R0JEEW82	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	01MB7G2ND25BJ4N2SBJ9WJH5WA	01MB7G02V6JE7F0GWAXMRHJF35	198.51.100.31	0	direct-routing	1	0	0	enabled	{}	\N	graceful	\N
01MB7G2P7DNVPJMVKWNTB9SQSY	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	01MB7G2NSAPA5P6YGZCTP43TVC	01MB7G02V6JE7F0GWAXMRHJF35	198.51.100.31	53	direct-routing	1	0	0	enabled	{}	\N	graceful	\N
01MB7G2P8NTGE3BY1N8GTCHPEV	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	01MB7G2P85HXMB4R07G8EV6N3M	01MB7G02V6JE7F0GWAXMRHJF35	198.51.100.31	53	direct-routing	1	0	0	enabled	{}	\N	graceful	\N
\.
COPY public.redundancy_group (id, revision, created_at, updated_at, tags, name, spec) FROM stdin;
01MB7G2CVM70ZV4DRS7E468RTG	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	office	{"fallback": "manual", "identities": [{"name": "mail", "nodeId": "01MB7FZAA708AY1TM29Y2DNS3N", "roleId": "01MB7G2RP14G8C3JS30XG3JXT9", "priority": 100, "services": [], "addresses": [{"address": "198.51.100.25", "prefixLength": 24}]}], "standbyIds": ["01MB7FZHX7YYZABKD719HWBE9C"], "description": "", "isPreloaded": false, "stableSeconds": 60, "minimumHoldSeconds": 300, "spreadsOverSurvivors": false}
\.
COPY public.redundancy_settings (id, revision, created_at, updated_at, spec, disabled, fence_devices) FROM stdin;
000000000000000000000000HA	1	2027-01-01 02:08:23.295+00	2027-01-01 02:08:23.295+00	{"drill": null, "outageToleranceSeconds": 30}	\N	{}
\.
COPY public.report_cursor (machine_id, entry_id) FROM stdin;
01MB7FYMFRAB23J4R2CY8HXHG3	1798769178931-0
01MB7G02V6JE7F0GWAXMRHJF35	1798769820280-0
01MB7FZHX7YYZABKD719HWBE9C	1798769827542-0
01MB7FZAA708AY1TM29Y2DNS3N	1798769827720-0
01MB7FZQY7PKVR7CGXGH89X2DG	1798769828361-0
01MB7G0TF7ZB46C3MS0F9JS6EC	1798769828855-0
\.
COPY public.retired_machine (machine_id, state_revision) FROM stdin;
\.
COPY public.rolling_run (is_only, id, revision, kind, state, is_cancelling, is_restored, version, terms, steps, failure, operation_id, started_by, created_at, finished_at) FROM stdin;
\.
COPY public.schema_migration (id, "timestamp", name) FROM stdin;
1	1795000000000	Foundation1795000000000
2	1795000001000	Fleet1795000001000
3	1795000002000	LoadBalancer1795000002000
4	1795000003000	ChangeControl1795000003000
5	1795000004000	Imports1795000004000
6	1795000005000	Statistics1795000005000
7	1795000006000	Access1795000006000
8	1795000007000	Maintenance1795000007000
9	1796000001000	Reads1796000001000
10	1796000002000	JoinRequests1796000002000
11	1796000005000	DrainedServices1796000005000
12	1797545300000	KernelForms1797545300000
13	1797546114000	EventEchoes1797546114000
14	1797547132000	ListTimes1797547132000
15	1797547740000	LongEpoch1797547740000
16	1797547800000	UnaskedAddresses1797547800000
17	1797551225761	ConfigurationEvents1797551225761
18	1797551300000	ServicesOfManyPorts1797551300000
19	1797612609000	OperationWarnings1797612609000
20	1797613400000	PreparationChanges1797613400000
21	1797613432000	ServerCheckPath1797613432000
22	1797823200000	ManagerLease1797823200000
23	1797826228000	LeftOutSections1797826228000
24	1797846000000	UserSources1797846000000
25	1797847200000	ManagerSettings1797847200000
26	1797847260000	Hosting1797847260000
27	1797861600000	SiteNodes1797861600000
28	1797865200000	NodeUsage1797865200000
29	1797866400000	SiteMoves1797866400000
30	1797868000000	OutsideMoves1797868000000
31	1797869000000	SiteGrants1797869000000
32	1797940000000	SmsConfiguration1797940000000
33	1797950000000	SmsJournal1797950000000
34	1797960000000	AlarmNotification1797960000000
35	1798159548000	CommonPauses1798159548000
36	1798160297000	SiteRolls1798160297000
37	1798162059000	SmsRebalance1798162059000
38	1798164107000	Arbiter1798164107000
39	1798164157000	WriterRoles1798164157000
40	1798164221000	RedundancyGroups1798164221000
41	1798164289000	ManagerPair1798164289000
42	1798165277000	AlarmWays1798165277000
43	1798177577000	SmsClaims1798177577000
44	1798177578000	SmsTally1798177578000
45	1798177969000	SmsLinkTerms1798177969000
46	1798177970000	SmsPairs1798177970000
47	1798178192000	OpenFiles1798178192000
48	1798180191000	FenceDevices1798180191000
49	1798180837000	SmsStatistics1798180837000
50	1798181952000	StoreReplica1798181952000
51	1798239110000	Watch1798239110000
52	1798300001000	SmsParts1798300001000
53	1798300002000	SmsReceived1798300002000
54	1798300003000	SiteRights1798300003000
55	1798300005000	AllScopesTokens1798300005000
56	1798300006000	SiteDomainsAround1798300006000
57	1798400006000	FailoverCounts1798400006000
58	1798400006100	FlappingAlarms1798400006100
59	1798500002000	RollingRun1798500002000
60	1798500003000	SiteObjects1798500003000
61	1798500004000	SharedObjects1798500004000
62	1798500004100	ChangedRows1798500004100
63	1798500004150	SiteObjectTriggers1798500004150
64	1798500010000	SitePhp1798500010000
65	1798500011000	MailRelay1798500011000
66	1798500020000	Databases1798500020000
67	1798500030000	AutomaticHttps1798500030000
68	1798500030100	ServiceDomains1798500030100
69	1798500040000	UploadIdentity1798500040000
70	1798500050000	OpenCommands1798500050000
71	1798500060000	SiteTraffic1798500060000
72	1798500070000	BackupSchedule1798500070000
73	1798500080000	SiteApache1798500080000
74	1798500090000	CustomerRole1798500090000
75	1798600000000	SmsSpool1798600000000
76	1798600010000	SmsOptions1798600010000
77	1798600020000	SmsCampaigns1798600020000
78	1798700000000	Dns1798700000000
79	1798700010000	Mail1798700010000
80	1798800000000	HaRun1798800000000
81	1798900000000	RoleTies1798900000000
82	1798920000000	StoreQuotaPath1798920000000
\.
COPY public.service_domain (id, revision, created_at, updated_at, tags, name, spec) FROM stdin;
01MB7G2CPS6BQF60XFRKWNE7CX	1	2027-01-01 02:08:19.839892+00	2027-01-01 02:08:19.839892+00	{managed-by:apply/default}	panel	{"domain": "panel.hosting.example", "service": "panel"}
\.
COPY public.service_import (id, revision, created_at, updated_at, source, director_id, found_addresses, not_taken) FROM stdin;
\.
COPY public.session (id, user_id, token_hash, remote_address, created_at, expires_at, last_used_at, kind, user_agent) FROM stdin;
01MB7FYFGSTFKV8GEBMJJ2MKH0	01MB7FXGNYQFDT0EV5GCJX1G22	c3502eadff368723c8bf8aaa1f1c02b21f5ae65343787f061c675815286f4375	127.0.0.1	2027-01-01 02:06:03.801+00	2027-01-01 14:06:03.801+00	2027-01-01 02:06:03.801+00	bearer	node
\.
COPY public.shared_object (hash, body) FROM stdin;
YBL2osa8VTz_kGWY6oFSnxEf7_0RtLSHaeYXDjuflPw	["kxaeV3s-euAJsyIzEm7NvRovC2dWHsRSz_IUcNZwkfM"]
kxaeV3s-euAJsyIzEm7NvRovC2dWHsRSz_IUcNZwkfM	["YRgVjJwLDvpE6SngGG6Xmt7gN8aAwc8cbqwa72V8sT4", "CEwDqXXjVRsohT16pd68flTLzZ7BkWUtN6GZTH6wAyQ"]
YRgVjJwLDvpE6SngGG6Xmt7gN8aAwc8cbqwa72V8sT4	{"id": "01MB7G2CQQDRC5SXSPB00XMNCC", "php": true, "tls": null, "uid": 46070, "user": "blog", "state": "active", "store": "main", "limits": {"phpWorkers": 2}, "domains": ["blog.example", "www.blog.example"], "cronJobs": [{"id": "01MB7G2CR971FPXMQZHD41SJWF", "command": "php html/index.php", "schedule": "0 12 1 1 *", "timeZone": "Europe/Paris", "scheduledSince": "2027-01-01T02:08:21.144Z", "timeLimitSeconds": 3600}], "mailDomains": ["blog.example"], "phpSettings": {"memoryLimitMegabytes": 192}, "uploadAccounts": [{"ftps": true, "name": "deploy", "publicKeys": [], "passwordHash": "sealed:lLgtuixcXJ9B9w1hhm202XcYe+hvuUryyyROOLdBseBS5Zt46cDJz1Dqi16FT5dXhPUPuelLpd3ZcaxGsrrntFq+QGPcOsfvUCokC8nbh/sD3UtPHRhcVgf6zRkJk4Y5uq9Y91pw3xF1qvPB"}], "databaseServiceId": "01MB7G2CQH0DQ9QB8HPMEP1BPJ"}
ueU52TvTplVb9gxnFrtp5i8F6J8wkljHWL8Xqq3ULxQ	["weVxngLriSl9vYquZxlG8eOM_aK-hRE5eiW6h498Eho"]
CEwDqXXjVRsohT16pd68flTLzZ7BkWUtN6GZTH6wAyQ	{"id": "01MB7G2CQY4468E9NAPRJ3JCMM", "php": true, "tls": null, "uid": 33474, "user": "closed", "state": "suspended", "store": "main", "domains": ["closed.example", "www.closed.example"]}
dzBYA2Vh3twIcMR-5iasmNZ-Nrl4xlDIw3SWK054NCs	["eCN0ANPSuZf5XDNFwgrNsotLDxkQVeRmAgcbhK48aR0"]
eCN0ANPSuZf5XDNFwgrNsotLDxkQVeRmAgcbhK48aR0	["phTjJ2-RIGH_NGfXDAOEY3Bs2LLIMHZtJm2BHZe-_FE", "Kbt7-kicUSIgDeKFZ0xM_Hg8BNhGJJnSO0xyvdlgGkE", "kU86bbrKFEy-ihWImsrKWi5hD5ePNeP5SXE-FTGhedI"]
phTjJ2-RIGH_NGfXDAOEY3Bs2LLIMHZtJm2BHZe-_FE	{"uid": 46070, "name": "blog", "state": "present", "quotaBytes": 1073741824, "quotaFiles": 0}
Kbt7-kicUSIgDeKFZ0xM_Hg8BNhGJJnSO0xyvdlgGkE	{"uid": 33474, "name": "closed", "state": "present", "quotaBytes": 0, "quotaFiles": 0}
kU86bbrKFEy-ihWImsrKWi5hD5ePNeP5SXE-FTGhedI	{"uid": 46502, "name": "directorate-mail", "state": "present", "quotaBytes": 4294967296, "quotaFiles": 0}
0ThgVkGjXjIXBV6zE5bVuYv21jUlNwGPiCn0vsyT414	["hkkY2VOvF8u2bgIDzpeBKwlCToQBwKg0d5H-N8axG4I"]
hkkY2VOvF8u2bgIDzpeBKwlCToQBwKg0d5H-N8axG4I	["2scES_5KFDHLvsj_P_mkywayZzb4jgnXmb1puNas48M"]
2scES_5KFDHLvsj_P_mkywayZzb4jgnXmb1puNas48M	{"id": "01MB7G2NFM6EX8AKATZS8NTPRT", "name": "blog_wp", "siteId": "01MB7G2CQQDRC5SXSPB00XMNCC", "quotaBytes": 104857600}
OQBi7J253AL5PeJ2mtw5NW6sHtzJfN7dinRCEe_RXbQ	["ypF_G48ZuJfRqc3a8pT-uC2jJJiXKtV5g7oohqpQBas"]
ypF_G48ZuJfRqc3a8pT-uC2jJJiXKtV5g7oohqpQBas	["aLSmNI42aPZdpdumrGe4YS8s8ace1ofDlR7HOB43h5M"]
aLSmNI42aPZdpdumrGe4YS8s8ace1ofDlR7HOB43h5M	{"id": "01MB7G2NH6FA05Y6HMVY0Y6TK8", "name": "blog_wp", "siteId": "01MB7G2CQQDRC5SXSPB00XMNCC", "isLocked": false, "databases": ["blog_wp"], "isReadOnly": false, "passwordHash": "sealed:8hHgWlvJh1OkcZ9kAFBoE7uXnbkHjGYLImiCOzBqerbbqs4wmyLclVrrWl0vclP/JigNWhuxG64JN/LJn7Shjyyp4vzO"}
g3OxJQ0x4S70PpOpgQJ_HoKSiDBTIGLph6nlOxsE0S8	["2lxZtgu2gQZHmxg1XFrF_Kaegjp7ReaSBFg1LHPp7wg"]
2lxZtgu2gQZHmxg1XFrF_Kaegjp7ReaSBFg1LHPp7wg	["HwZqbET9DB9RPvKSAid8-S27r1WdbIIsc46D8BOSZ8Y"]
HwZqbET9DB9RPvKSAid8-S27r1WdbIIsc46D8BOSZ8Y	{"id": "01MB7G2CRRAWMZ4ZXG2HWJVDWT", "domain": "blog.example", "serial": 1798769312, "records": [{"ttl": 3600, "name": "@", "type": "SOA", "value": "ns1.hosting.example. hostmaster.hosting.example. 1798769312 3600 600 1209600 300"}, {"ttl": 3600, "name": "@", "type": "NS", "value": "ns1.hosting.example."}, {"ttl": 3600, "name": "@", "type": "NS", "value": "ns2.hosting.example."}, {"ttl": 300, "name": "@", "type": "A", "value": "198.51.100.81"}, {"ttl": 300, "name": "www", "type": "A", "value": "198.51.100.81"}, {"ttl": 3600, "name": "@", "type": "MX", "value": "10 mail.hosting.example."}, {"ttl": 3600, "name": "@", "type": "TXT", "value": "\\"v=spf1 a:mail.hosting.example ~all\\""}, {"ttl": 3600, "name": "directorate._domainkey", "type": "TXT", "value": "\\"v=DKIM1; k=rsa; p=MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAiHmgA/H6pTJ2/Ui/SKkFu2NOryQsAriPFNI49Rrcqh6S4U1RsJ0/obL7oBtbqOG+yutB02OoDwXTjTla/0H0CFn6+zBRdiocUi/QA6H8Ja/N3j2+tj57/2oT3KmLHOLyH4a4gLMvyqxyzktICi+UAxQXdgMG0VnvmPnKJnlA/tZ5AuRCqy/Pcdx4vMkZzd9rO\\" \\"cfH7GEpjth+bZgQ/MO8bH39wyde0K6O+EOuEsoW3E7UsO+IQ17SJpbCyY2w/ewDe/JC03l4uEPr6/q4QWdjSdUHDpH7n7GTVyE+UmiUkcJA5m81yg3xis7G8J/rWjGgmWKyr9U/oDcp7OFTj3thuQIDAQAB\\""}, {"ttl": 3600, "name": "_dmarc", "type": "TXT", "value": "\\"v=DMARC1; p=none\\""}, {"ttl": 3600, "name": "_imaps._tcp", "type": "SRV", "value": "0 1 993 mail.hosting.example."}, {"ttl": 3600, "name": "_submissions._tcp", "type": "SRV", "value": "0 1 465 mail.hosting.example."}, {"ttl": 3600, "name": "shop", "type": "A", "value": "198.51.100.80"}], "signingKeyPem": "sealed:fwTf1CxPEAMIJSxzq5PSr9RniyxRDW//Uww595bMvspxVW8/3Kpi9q/BBWEBwVooQFlJR5eq3TWnGySQ+KSNl8cmDmMCUMLe9ykvAGhqwpSh50zfBcLqZmbF6nQRHFZ4Hk+jM9w+hJ2VhNHF9F2g4EhZNraBMYgqs/Z1Q0mbJB6tQk3hrSdHi22W0rj+cOuPJ8Xtc78yMLW4cso+2aE2Or9yBjZiaaegIJ8ed8VGo7AaomulrK+PYNe+6phxmaWdUuR3KpyUt8UUmBBat8rYEWUyWbd/rg5DwFKVArlne0jk2Qrb3WwnkURQuLdh47g0TIhQkQab3JPj/XNe0MbDypMAyc/76PnaPo85Nu8="}
N1QXt9pJ_c3DmbHtHOkqPvkzsSpP3F6V7ApPRQLhMAo	["JrYTlzvKuDP_hiM1RKUyPm6-5qAl5oAkgB8poKXShBU"]
JrYTlzvKuDP_hiM1RKUyPm6-5qAl5oAkgB8poKXShBU	["1QjbLxIwUWNMpcgLA1SM2Xk8SMPqrPGzpeBVXOnw4YY"]
1QjbLxIwUWNMpcgLA1SM2Xk8SMPqrPGzpeBVXOnw4YY	{"id": "01MB7G2CSDT0E9H2BE0BQMJS00", "domain": "blog.example", "siteId": "01MB7G2CQQDRC5SXSPB00XMNCC", "mailboxes": [{"reply": null, "address": "info@blog.example", "passwordHash": "sealed:72XHn7xo6u7TmBYOrO4btNhmxop6tf4h35wC3VrP4wAr+noKFaWi/86t02b+9yzPdh+yex8XTvgLtH3OMDnwLuPWhx4Krh+v/LwIicNs10FKPRB8oJFkMz56SBclPkLEvNiNsvrQb13R+N+V", "quotaMegabytes": 100, "recipientsPerHour": 100}], "dkimKeyPem": "sealed:BexRKtG+6swSCcBWdlf7CSYBGbcHoHswiPnZeLxXvdE/UqXmUwi8bustiW3xgEIUShmw9fG/S6ilCy2OkW+C/K5grEPGzPmO9HdQReGVFTEUApVUf/YpwFQquxgrIJgqDGmn2nG7HQTyK+RmL8UdUbgLsMbSCxHkaWoVigfw+4ggv+kr74rJ/4/rN8IvsR2QGi/yMTY93RtT0UECAVPBvzRxDtuUS1fhote2x74cAQ4N9V7M199ip/G1LNU4XjtGD5WCs5jAOpjQQ3nbLS9pIwQ7tzeOc94h9bfEo3BPJay51K8xsWAd2++DQaCkYwU609SoDwvoE0hZnUgmzdpkkTPVdgr2dPhwPVHC6S2XlItvBZ/M0kjCwJLfvmfBKTWh+UFexPOpBruYbtoDZJIQf3HU5RXB6PH7lfIvXwTwj8JER5c/sfJbGsuMEBF/NXX8jjx9+11//M4KYlHoC//n83RkSwdCc+Efyr36RKYw2Qtvf9LoNTaTT5VQgFx+VmeBC45Apn3ibE2B79q6Ui20Af2mvx0kn/9ItmK/VEiuTOVRpr/+XB46PF5fOsCmyd0XrPJ8mYP6NH1jEv4GVXzFjIJdTGvsykWXmXzVZnpFebyFc2W82HNwV/SGY0Mc4swuFcuqo5Bi1+OF2rCT7ZLBrX62K/1CoIaMGuXVt4CM2XM3UOw7kc6bMmdu2uDlNJrEaOr5Q9zYIKQ15sghyC8IxAU5F07RKFyhINVfN9pqfDU5XcECvM1NqVaUvR+nhgr1EvLkq8XtuoeiOCxorbIT7ROEj/lpg/AzIOWrri2olfOqxUc2H6oPAFoqauAOgxm732XD0f2eAaCR/g6GEuHA8EXTBaNgElEFI0kZJmL+7D9sLguEqjy4GxbMms1m3pr9il/rGCn3DGSsv6tlA6025FG5EhXtav4qNd6VaEre/qFj8UDwkpUZM1yAMomFDF5nUQb6zRHP3jAO5xtkeAovGeBIemDTibWs0G3tElAWAgJkpxrWjUEL6ScCIzV4/AH7E9S7clyTQtH+iqNhW5SaYAhRGPBqeXR0R1xIsA81RsorME7GJlsdATZJS5IpZkLNmBD/D1hD4t04PU5RUb6ctjdTTvY/zJPVs8lIzZgkapsy7Z0Z/1MAMef8Z+8c7DjNW7pBpynhNO07Wp/1cvH6OMSDk+sqL84PiSn3QdFs0rj9YK5+hmC1gvCtoo1fM8YWNFEINqmIPKX6AaPlI9ijn89OqPb+va13BP/rRMM54cnE4oTbRXBJihSyhRm+5vZVr/tfLxHe81O9X8f2czinNLNq7y0Urp7OML1sEZ8DA1S5CQ7X8SJyI9QGqEQQ+Gy7eKKqyKGQibJbIjT6qSZWcnsFX9paMc/uhPJBG0lUKaZNrO/74/uhOAfNx4mMrsKlVZwwVl0k3BulhCOYdEOZm802h4TA3Gof6A43R39ksgeJ8GCbjhgPDKmJQgNUCaTRN+BoaNjdUKzSCBkPHiCmujtc/rOGNYdqyt8afdrgR/UMGaOeYZifpChpRaIBtMz+lhohs9eBLeqRhyUDAFmyZ01Rw2RhTWDyBljty8TaBa3Rex+o/ucG+iBSVYLRrkIB8UEaaA4SmwWrI2j8Z3eVLEMYZQlBGTgu/4R8Y/UtRAkAfuLemCRYjHsTqonfQJQk6IpAIUstQzY/PtGOQKUIMqd+70OjHdkZFZvo0kxvk48fztsj599qzHwmphJnJ+d4DuMWsCVU5JEq79lQ0UVdjR036ns0tps/XJOxErz0j3yCOkYMHIpIWkked9EPD8lorXLUgwalJEZRklNA5j8Cj+OaXXBU7qhvV3opSwI5pyvAQzWaVcu5UWnW3rWB3P5wW48+O5v34OMMTnSynmgLzM+O8w+YYYCbt1PL+uMtlKtqT0VPlVKIIOjHm8oKBUjDekuWGof/jm5+AkQrgaUmtjTBsg1Dg0DkIZJ04dkq2LILMgI/PmPhwCVnTxogWzXbZ5h7C0/OmwrTgjbR9lURK8MNTkSOeKKxXH0cN6+n9NltZ5e2GVz1UCyACX2cYda+y1sNLecsjyIpzA4XGCG6eFtfPS+6/Jd+0tqEcMgtaBmNJ7iHp0E+MwRUySLbeg5/1yxO5CQeZmEJTRTJoVSNdzPB4bjagEZB+Y2AZVOTesPlB2OH9iOY6UfWG8Kq35QZPAAfZmx9WgJwyQtLY9KLoabTJhcMwyt7oqPgC9PuR7vPxg7qISMS3SSrYiKnpuI3zXocSF1VI9Zn+eeXHuofhkKnV8RxUYXIykiPNF9AWHo3Yb3zuDvsK7M4RVTkvS2PGr809Q==", "forwarders": [{"address": "sales@blog.example", "destinations": ["info@blog.example"]}], "acceptsMail": true}
1q51XC9e7be6kVwep0qBjOWeiZUjg-S7sJJwfrzTRZw	["xfXcG9zHTfOgN32JHdkrEuBb7N7wcXlwXmIVQ-GUH08"]
xfXcG9zHTfOgN32JHdkrEuBb7N7wcXlwXmIVQ-GUH08	["OfpITDPi_uBfcSCBkoTshERUoQIIxK6W3psjOjn2DWU", "y2FWdvJL6jb-VIHrk1yrrUGkePWXQsrlPMaL1jsnWKg"]
OfpITDPi_uBfcSCBkoTshERUoQIIxK6W3psjOjn2DWU	{"keyPem": "sealed:sw8myyhJBLkygIlI6YmaEInd8IvRs0CQ8q8W68AX/qK3EAE120hZG8+XHIcTUoCcjtIonXdW+hh3ZSPS6OAJOVIut83g/TQwQnOWWG1ihuLuuqugTqKVMd8AM2VEyxJeKsV2L/Rvm2dBchgVH2MwKNx7KNUgoKSPw45Z12jExSe/ZWjZs0TqxQpCREDKm8FFvG7IgYx/v4xAHTbMoFRoeqTYv5e+x+ZlWwiCWOW2Je9GK1+MhhIR2RBsAUdhq5YrXnbcsAuNZmw/LZKu9j9cxFAyOyfgpgAf3k6TEQn4pmyY9QLUmZhxGTTzCjj15N3Yc8qTrx5MLKY+iNk+FkSfxyfczQl2SCSik/vf6OuvpcPNl7gK8Ys1CIjLcCmix8V5ma8UYiQYc5rvhNMLfVgu8HTbWa2UxEFKfyrYEao1iwiJwsEb9DdHa6MKOCEza1Y/J6MqD4Jwv1tb+MB33jafRCqZIslvL8Qa0ptB+GFRaIG9JeF6IAn+uEHpGa4XTN5enS3ZKszH0yRqbxhkxD8XwTYCmbGkQlGd2UzkQ20Nng=="}
y2FWdvJL6jb-VIHrk1yrrUGkePWXQsrlPMaL1jsnWKg	{"keyPem": "sealed:yCfqBfVVpizQyNZ5C7Fpyqv1OCbEF1UC7v1TkaPwBQkFADEuu+xpM+XFBXkakGxaL9escYkpzMy1XgK67A+HE8LPpVvWapqvb6rvpU+hRQvFmgppPwxht2UvT01IAS6mwgn5wqPJYmQGqN25dW1h95F7pEnGnqRoQXPBwjj9IT8JqMQnq3kJEKDx/byBlWMoMyq0wKCZ2wMQFZ1h7ra3frSkeHXzNEqUXMy4w0u7nyUk12r4oKOPHsCh1BNpcB1d2h38Iz5BfKuv2i+fSdKhy5rp4WUyDlmphoeYDMwJhAG0eFIg9eFpuKfg4nIPUjrVD/lDwbP53M+fHZca1pYWHKQdY3Aq2xj4wRdmAYyUG2QcCxV3PspN4D8j4n11ZWEM1Kb1cI5EhWQ5gXGHgfNyAY6tCEsJkK+UdhEZmWNcdzbMud/pomKOzoZN5miB1vX7/0SZduXoEVLof2qB7cyAIIY1E9EPQTG9tR8NDhpLZWDOeBVnwxQisx3D/bu6NdyJgT0d3VY/TnJIRfJhgB0+8y1RrpmfQappXHBMZ2Krz6GtiMcXfTcYQvMlJgjKoeZuRKEsuSloNIgXLIjPpKKWHg50CqzR+k8Ywy7PNqMDqRQZCthVP+jbOchFxqb4pAqwVRHTIVEa7iW4YiEX5/liTtZQDM7aDOTd28QDAaFdpWdJ8WaCTm6ti5Vq1JTYNBRy8TE2XAs0xVa59d/toIXz2++lDiwYTJPJFOPNNAVwrNxt77ClZBRJPziRE6IKbGcRVzNSdtItJSy2/vfztYQDNcwasCG4hQW1Vj18GOO4lwrz2ukQP10egL/S/LTun/GhgABwKiJCfy2U5Q0oFwMdBZ4RoO7tZCV9fQaLeNjDC5AMZ1fIMPYIBn3aM6VgZiWl1IF2N0PZms3mhzV7DntHt2Ee1hNoJc8otM9E0RkhxtCox126ta3sIeGjyQsAS6EHWvebEsMdlHmM6JybN9BCqtNmw4VdKP/XuK+feSjfqRDzDtiMx9/3KQU4MvuMrYq3eYGqrb2JTa2huJTKJmZOQS/byV/TvygKubC6poYmO6gVC49BrWMPURhgJfaDZNe7cyK/XXbNPWzjeIddEfUwWlXCbMEhCiQTL7AXH9XCW7GYQT7RvO1pf24verSEqryUxGuc/No5McXL1TPweoPtMcyfS2TJMiq40wYzPFrni5x/VTcQ2Qp+L0vH6qehC0Pqj9zQ5TmFeJtUTxj1m7wBx4yXZWQ3z2nKOkuiXYq5AMl4Vw/IuqxdFen3a3QVY4nO0xvnwWOi8s6mLwLlHZ28zKxMJ0HsK9oWvCOs42a07m0WyGE5tMzYFqApmJl2ZI7Lpafoaq5R5NS6Hb3FeB2pIySZEGd+DU9i1JdewP5ScqrvQt2w7aeTTXyetPX9rmHLVhZ4mFxmqqopqSzR+s75PMwzml/9xr/r7NV8ZR+r2Gt2Np9kuFUOUwU+2pvCuO5U81WbMZ0H9qPIEpT99c0XPjg5oiCHYHW5R3R5Um/Jf9F6L7X4k8rEqPWy2OR3KtGqF6C4IYtbme61rnfJ2Kz9OsA+jBMdXNF/3GyP43xA4YGejZrdYNLkmaAXO7mA6VLZ/tIci+PC2xGxr6Jcuar+n8zLjxjgCkD2qujRzt5u9spGfKDu0NtQzFjm1ceakhlnOiOLrLhDrRUt7Oh3NGXjmN3WjRU8YOuFOvXn+l5nL9zyMv6xWHwTM7IbZo85uwrFWawIN6Xkg7nGeHGDVl4mMi+22ceo/KxzXrcJXfJnaCM5IIyGHNBUKouN/H97HyLHoDroHgbeOp8v7rYAo9qgkbgSJdyCqw0P7cmdzOZGCxs4M1r7+SP3204rw0DYsag22fm638nywiDYf9aGFgPg+14MgEXQXMFactdL9EP8y8l5R031l8c0I/YJzh2w1XhefMD/aoUJBC5BVj/Uu+otpNYF3olzZQH21RGDbBW6V255W0qtnkDw5Wpkptsq4gDY5X/yIVsyvuYDId8JZfltjJhRaDOlKr6s3H2hxIaGsa8+dN2F+PX9kPKLnIWCO5fD/7kfpjXoxYWUidP2wRnvm/dkPBLtFXQQi0DlRAq+aHlK57yVYuEiNL8YXyUigAhBnWTap0Dy1A4p4WehHt68YbxCon1+wZUPnKYfrrBgiH9I+czyUQQYfZkgNMGCJFweH/i93oAGqOvmBlw+2sbxIUf/nLIOMTUJECdxeVgLhP8s2ahpvyDvgIPwzFo9p2uxu6wYPGCoE1rtwVBujwvChX+fBeHe8E65NkHqhasG3FtusOIkPcwVilE7A9C3rahdnnZCB5hlGLZhY4zk2qGjX2K0tX/jqLstE7OqCgQl4GaFcFTEwTg792HMh/yBR3vbFHFN+IhESbr0BR3Wfyo50Dbwi8nEWSv332SvIXskE0bQWOYCwglGh0MZONiJb6jur/6jQ7+KxRGEFHfJa2gJpqIk6GLQsyHYNuH21gmTBXmsMAmAg94crNdjZrmavC7mMgBwU8a3ofM6kXsAOF1GgCZnLv85lQF9x1+Q4g/Tgakmmup5H19b091VTyxRZ/B1OwWXir9z2CTWVIB1oZ0dUaHhYW0LOKPO7Lt2GdIHi4Sp8o+7GaUiBm6qSJgHvztfgnwp95ae+8nEjai+XHAyXeUX+YZZaEehg39T+ddymd9K3ihz6P+ZfuMFNzVMDTmAhaGzhEx9reKknbW4aMPKtZq10j5SgAEP7V0+XLx3hrkj1W5bmPNACxo5IpP6mQF/mnSjXCUCBRSAkEsLQex+BEr+ELTZrU3J9S46tv8W84Ky3r3A19dUsFXn1rUqgpEuOi/NZwb0DIXKxbju9sWgsl3QIBNLXm2BXk8gB+v+TtAKiKwXihyz/qMxFU/8nyduOFz9XaxaNYc32UCj1IJD+F9XVs9GrehhMEY87k1tTfHSoKRG/mgXWYAJLmYb/ciNuqjj+RgCC7Bj9vgrDh1uS9deflrTkuna+zDpbbfnwPZKJXGRKxL2ImUnjY3vF3jOB7iRkmktn69w9lssAYmZaTYkjieLt3exYexXbCHWzjMcIyjQRp2KeiS38dnP008P61AAvvj1muJkc1bmD7/Y03LpQNmE31XbgNw/hk8ADYuRqlG9+VGa5hYUfstrK/Yl5003mqTQFjEbWxyD3rR/zkxhy7nKv7hMuTDCgnvz+QromDcyKyubXhgnUuRj+NnNsa3Cm5ha6I9tAijCeCM/gyqO3Sk0h6mGqSG2YljOOA5CCK7DeSdXaJStCvQzQxvN3c/V2BD26hhLLif0vpeOlOSxyoMTohbdURiKxAw7cSeyLTg="}
4MTqzGH5ft5vrbF8eCFuDkjEgpDqmvq3fG6Fw1vRJ_M	["jCT0GGF5GkH_KcG8FCTfyIkjWXTOMTLFuIHZVGNpd-8"]
jCT0GGF5GkH_KcG8FCTfyIkjWXTOMTLFuIHZVGNpd-8	["YRgVjJwLDvpE6SngGG6Xmt7gN8aAwc8cbqwa72V8sT4", "CEwDqXXjVRsohT16pd68flTLzZ7BkWUtN6GZTH6wAyQ", "f8qUYGX9O8L2ymAXyYe70rMUC6JnSQbiphHcqXZkTSU"]
f8qUYGX9O8L2ymAXyYe70rMUC6JnSQbiphHcqXZkTSU	{"id": "01MB7G663S40S9GGQWF6H5GQ0G", "php": false, "tls": {"keyPem": "sealed:emSROuIAcsNWtpEjh/mV5YZQfFVGR/Ol2UeuPlmO2IHROviR1ENMhnFjzYXP5Kdja1nxuJtevFDZN0QE/2BKZmMhj9EPcDvZ0bkWrrgHBJhLUduLt33k4xBCcqU3yCiUP+iMzBEU4VeYLjjxEpyzNhbpSRGWA/Pbn73oXhnGyCrdv1kvleWBbuOjDnKbMSnGr6r6KSyfj5d7E7mfHzQhK5dSS4vrvWK+lg/czuL4rXjnOovf07QjKWT4NEY86+oht3ZjWe+WjhgTZJG0hBq3gi79W3ZIUk48pFRa6wZD+eXyeWYeQaoPCiFgJ/Tdl+cwh9jG/sMmQKpvbjN66caee4lemhsIM/cYADhbIv0=", "redirect": false, "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBlzCCAT6gAwIBAgIUTTjd+WakAxSckpHRj/3a638+mv8wCgYIKoZIzj0EAwIw\\nEjEQMA4GA1UEAwwHZml4dHVyZTAgFw0yNzAxMDEwMjEwMTFaGA8yMTI2MTIwODAy\\nMTAxMVowEjEQMA4GA1UEAwwHZml4dHVyZTBZMBMGByqGSM49AgEGCCqGSM49AwEH\\nA0IABPQ3tpbbwFr8XNdQwhawExWLEEAFpVO1Y6qV+KW7Ix9m/p9E82Bopp0jjucF\\nZMFSE7VdaJbu2BvQHOMJCBszgkujcDBuMB0GA1UdDgQWBBQNfP54SX8sUJDjaYiG\\nfhZAUUNnjjAfBgNVHSMEGDAWgBQNfP54SX8sUJDjaYiGfhZAUUNnjjAPBgNVHRMB\\nAf8EBTADAQH/MBsGA1UdEQQUMBKCEHVwbG9hZGVkLmV4YW1wbGUwCgYIKoZIzj0E\\nAwIDRwAwRAIgFRNeXJEucyXoBT9ix+rCBrPw4DKav5lPFUJpZyM7+jMCIA/Le3Li\\ncnNUQCIkLqMi+Urcqg5hTG3Y90REX04g/T1d\\n-----END CERTIFICATE-----"}, "uid": 33714, "user": "uploaded", "state": "active", "store": "main", "domains": ["uploaded.example", "www.uploaded.example"]}
-2xFlX6OBX1lPwgMzWIcMcP8GJTgL2Anr470-784aJU	["WxaViL6UmnuJm4WKfk-88e_69ftjkfjwKGovs8ClHhc"]
WxaViL6UmnuJm4WKfk-88e_69ftjkfjwKGovs8ClHhc	["phTjJ2-RIGH_NGfXDAOEY3Bs2LLIMHZtJm2BHZe-_FE", "Kbt7-kicUSIgDeKFZ0xM_Hg8BNhGJJnSO0xyvdlgGkE", "pcfSLfY-CSY4ZK2RMKBS2JlYpRCxUnOlBqR1uoVGRUo", "kU86bbrKFEy-ihWImsrKWi5hD5ePNeP5SXE-FTGhedI"]
pcfSLfY-CSY4ZK2RMKBS2JlYpRCxUnOlBqR1uoVGRUo	{"uid": 33714, "name": "uploaded", "state": "present", "quotaBytes": 0, "quotaFiles": 0}
mHAPXpkmIz_wKA633rxHMkHQbm6J5GULHJHHZMbHz6A	["4URume6WmEVN1X_sgndTLMFn8TMyxzb2zYF_RG-vmi0"]
4URume6WmEVN1X_sgndTLMFn8TMyxzb2zYF_RG-vmi0	["vUmWFMOsnu-iCsIsz2oBqMUhuVBUhlIymhqRfGUyy9s", "nEwove1aAMb82HEVIKoIL79K3My5KzwyAW1AsKUGbY4", "f8qUYGX9O8L2ymAXyYe70rMUC6JnSQbiphHcqXZkTSU"]
vUmWFMOsnu-iCsIsz2oBqMUhuVBUhlIymhqRfGUyy9s	{"id": "01MB7G2CQQDRC5SXSPB00XMNCC", "php": true, "tls": null, "uid": 46070, "user": "blog", "state": "active", "store": "main", "limits": {"phpWorkers": 2}, "domains": ["blog.example", "www.blog.example"], "cronJobs": [{"id": "01MB7G2CR971FPXMQZHD41SJWF", "command": "php html/index.php", "schedule": "0 12 1 1 *", "timeZone": "Europe/Paris", "scheduledSince": "2027-01-01T02:08:21.144Z", "timeLimitSeconds": 3600}], "mailDomains": ["blog.example"], "phpSettings": {"memoryLimitMegabytes": 192}, "acmeThumbprint": "FLfejhjNYPromx4Ni0bPuK2Z_jD4meBpxWNlav_-MdM", "uploadAccounts": [{"ftps": true, "name": "deploy", "publicKeys": [], "passwordHash": "sealed:lLgtuixcXJ9B9w1hhm202XcYe+hvuUryyyROOLdBseBS5Zt46cDJz1Dqi16FT5dXhPUPuelLpd3ZcaxGsrrntFq+QGPcOsfvUCokC8nbh/sD3UtPHRhcVgf6zRkJk4Y5uq9Y91pw3xF1qvPB"}], "databaseServiceId": "01MB7G2CQH0DQ9QB8HPMEP1BPJ"}
nEwove1aAMb82HEVIKoIL79K3My5KzwyAW1AsKUGbY4	{"id": "01MB7G2CQY4468E9NAPRJ3JCMM", "php": true, "tls": null, "uid": 33474, "user": "closed", "state": "suspended", "store": "main", "domains": ["closed.example", "www.closed.example"], "acmeThumbprint": "FLfejhjNYPromx4Ni0bPuK2Z_jD4meBpxWNlav_-MdM"}
weVxngLriSl9vYquZxlG8eOM_aK-hRE5eiW6h498Eho	["H-K_1GKq3yAHDPoW41mUcy8PYMgLId-323FwVT-ISbk", "nEwove1aAMb82HEVIKoIL79K3My5KzwyAW1AsKUGbY4", "f8qUYGX9O8L2ymAXyYe70rMUC6JnSQbiphHcqXZkTSU"]
H-K_1GKq3yAHDPoW41mUcy8PYMgLId-323FwVT-ISbk	{"id": "01MB7G2CQQDRC5SXSPB00XMNCC", "php": true, "tls": {"keyPem": "sealed:KjNRc5R8jovLR0YOuMeS+xomKTZuYON8lagmK7aWtazy8A4sqfSpdh8hLEIBy0pWCsmu6CHw+DLV+AeWAw+C+ZCHkhPAgS3SEV2ojmcrj9cM0mNXygy38/OYER2XXBD0S61YpsvOwpHf6boj/vZQ7weeei6cQ98TNW/p27WRuS/OeTcuukwKGa9H/K9s/q1++TEOh+kvKZyudYcKEIZDtjKtiPvyZMEStojJ4H7ydHkrVarzfZzSgfWE1IlD5xxP5YErWqKjTb7A24ZJJ736hmbgik7JPXzXaW5TV131ijMUhAQy8j24Wco8nqQGm3suocRoU2J6Udlw6Sp2h8yDwNa4FrCILApNOlW+Q/Y=", "redirect": false, "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICpDCCAYygAwIBAgIIIu6uoxxi0L8wDQYJKoZIhvcNAQELBQAwKDEmMCQGA1UE\\nAxMdUGViYmxlIEludGVybWVkaWF0ZSBDQSA0OGYyZWEwIBcNMjcwMTAxMDIxNDEy\\nWhgPMjEyNjEyMDgwMjE0MTFaMBcxFTATBgNVBAMTDGJsb2cuZXhhbXBsZTBZMBMG\\nByqGSM49AgEGCCqGSM49AwEHA0IABF2etPgR+PNkmRyKfxOtbJUXmIICgwfoPt+2\\nTUkEuMG7LyNQWDWRljkCdaC/t87iOBa3m9eEVgME3gIY5J59JFejgaswgagwDgYD\\nVR0PAQH/BAQDAgWgMB0GA1UdJQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAMBgNV\\nHRMBAf8EAjAAMB0GA1UdDgQWBBQJp64Yn/z3ztBYc6L/nIgu7zZTCTAfBgNVHSME\\nGDAWgBSlSlgjrA9uk8oljv0L1WnsNoPP0zApBgNVHREEIjAgggxibG9nLmV4YW1w\\nbGWCEHd3dy5ibG9nLmV4YW1wbGUwDQYJKoZIhvcNAQELBQADggEBAJjr3S5pFHMJ\\nl+iQV7gAvQ3f/PUDO0jg0Cb+PlTeIjfopGrBz+FKobiaAPfN7CUGSu55EqyU7BP4\\n0Cqq29QDnfkhxPpXRTwfxmZ4FFkXFLcDQYkZWdFfu7S8UdPxbOejLeAyr6mzorqg\\nKp6jtvZ4Sw7HbwywjmOVHBfItyf0PB5UFBzyjs1hU/P6FVQnlflU0RfXud1g/Chi\\nSSX7dnwcM6ylQtVwqyBuxydEtWITBkVtHIlKPRRiMDSOmhDmVyF+AtwTTvKDtXhz\\n/XggomRRH5BzMN32gy4eOYZi/CFxMatK2wj0l9MabBF4NWK3aG7r9mC2a61iHRnH\\n6XVkERq7UGM=\\n-----END CERTIFICATE-----\\n-----BEGIN CERTIFICATE-----\\nMIIDUDCCAjigAwIBAgIIUr/4avmpovswDQYJKoZIhvcNAQELBQAwIDEeMBwGA1UE\\nAxMVUGViYmxlIFJvb3QgQ0EgNTNjOGZlMCAXDTI3MDEwMTAyMTA1OFoYDzIwNTcw\\nMTAxMDIxMDU4WjAoMSYwJAYDVQQDEx1QZWJibGUgSW50ZXJtZWRpYXRlIENBIDQ4\\nZjJlYTCCASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBAKeFEt0MXVCpoosq\\ns+6haFf8a2KKWW2v7IxEr4WcIYtwvMaOvZLJUPkOdNo3Y0MHJKTfGTprPQVTJLa8\\neKboi54B5pMAHVvbJLCosjqdgl/+uPLASCD70lv1BfmSxYW3uurC044VPwEdBqom\\nfzWxgIdkDXFi5do2CZ6WXfqkLG369WMV6i4qogYfXqOahm5U60RmBHyQ74PsSr3w\\nsU67uKeelGw/Jeu1gH+AbS3Z+rCZSlGGTumvScc3pnS0Oqd52jVFYk7BT9ZGisv5\\nyUOELxLSBxp0NK0isZ2TdUOdRivmzOzB7d/MBWjpge/MJdpu35LoU2DEKEC3ZVnk\\nOEd+SRUCAwEAAaOBgzCBgDAOBgNVHQ8BAf8EBAMCAoQwHQYDVR0lBBYwFAYIKwYB\\nBQUHAwEGCCsGAQUFBwMCMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0OBBYEFKVKWCOs\\nD26TyiWO/QvVaew2g8/TMB8GA1UdIwQYMBaAFBM+efLjCIz9/8qIUjT9pIlFHcZa\\nMA0GCSqGSIb3DQEBCwUAA4IBAQA7PpU/tLdPdqQN/IYvHZtxVdDDVeTNAQ50hTcg\\nqr7k6O5izRgtmSLrHCPLf5dpNNnG3TIhjnppZjQrQh/7BiToxfc1fmnK8WY/vNu6\\nzlmFfc83q6qR3ttHHT2S6W/cYQ96bMTsh15ilxfDYgWdxFXvMJufGyoaDCYKH+G1\\nxfU2jW1qc05nzGXIR1zphTePJIsvztnfC2B9hufPV/u3Vz9GLLLdGPaaI6TMkeLx\\n5oSqBGsMU5NcWjULZMzdbn4+Rw13zj4l7zt0eXan8+mgQMnc2Wf9H17WgWh/+Xux\\nlb0KFZJJ/0JwgZjjBQSPCLvcCGEAR6+ZxYtGsvZI7vh6StyT\\n-----END CERTIFICATE-----", "uncoveredDomains": []}, "uid": 46070, "user": "blog", "state": "active", "store": "main", "limits": {"phpWorkers": 2}, "domains": ["blog.example", "www.blog.example"], "cronJobs": [{"id": "01MB7G2CR971FPXMQZHD41SJWF", "command": "php html/index.php", "schedule": "0 12 1 1 *", "timeZone": "Europe/Paris", "scheduledSince": "2027-01-01T02:08:21.144Z", "timeLimitSeconds": 3600}], "mailDomains": ["blog.example"], "phpSettings": {"memoryLimitMegabytes": 192}, "acmeThumbprint": "FLfejhjNYPromx4Ni0bPuK2Z_jD4meBpxWNlav_-MdM", "uploadAccounts": [{"ftps": true, "name": "deploy", "publicKeys": [], "passwordHash": "sealed:lLgtuixcXJ9B9w1hhm202XcYe+hvuUryyyROOLdBseBS5Zt46cDJz1Dqi16FT5dXhPUPuelLpd3ZcaxGsrrntFq+QGPcOsfvUCokC8nbh/sD3UtPHRhcVgf6zRkJk4Y5uq9Y91pw3xF1qvPB"}], "databaseServiceId": "01MB7G2CQH0DQ9QB8HPMEP1BPJ"}
B6AU4gN_jMG5X3rLhLF5tp7P1tNpe-eqFz0CkMdPAIk	["ehz_QHnVfM9rZW_qDTYEgo9EUdKIc6GeIpiN7gENvjc"]
ehz_QHnVfM9rZW_qDTYEgo9EUdKIc6GeIpiN7gENvjc	["r9CgMtSs-54XTi1JjNLflmnrUnBng_r-zwdKSlscgGU"]
r9CgMtSs-54XTi1JjNLflmnrUnBng_r-zwdKSlscgGU	{"id": "01MB7G2CRRAWMZ4ZXG2HWJVDWT", "domain": "blog.example", "serial": 1798769656, "records": [{"ttl": 3600, "name": "@", "type": "SOA", "value": "ns1.hosting.example. hostmaster.hosting.example. 1798769656 3600 600 1209600 300"}, {"ttl": 3600, "name": "@", "type": "NS", "value": "ns1.hosting.example."}, {"ttl": 3600, "name": "@", "type": "NS", "value": "ns2.hosting.example."}, {"ttl": 300, "name": "@", "type": "A", "value": "198.51.100.81"}, {"ttl": 300, "name": "www", "type": "A", "value": "198.51.100.81"}, {"ttl": 3600, "name": "@", "type": "MX", "value": "10 mail.hosting.example."}, {"ttl": 3600, "name": "@", "type": "TXT", "value": "\\"v=spf1 a:mail.hosting.example ~all\\""}, {"ttl": 3600, "name": "directorate._domainkey", "type": "TXT", "value": "\\"v=DKIM1; k=rsa; p=MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAiHmgA/H6pTJ2/Ui/SKkFu2NOryQsAriPFNI49Rrcqh6S4U1RsJ0/obL7oBtbqOG+yutB02OoDwXTjTla/0H0CFn6+zBRdiocUi/QA6H8Ja/N3j2+tj57/2oT3KmLHOLyH4a4gLMvyqxyzktICi+UAxQXdgMG0VnvmPnKJnlA/tZ5AuRCqy/Pcdx4vMkZzd9rO\\" \\"cfH7GEpjth+bZgQ/MO8bH39wyde0K6O+EOuEsoW3E7UsO+IQ17SJpbCyY2w/ewDe/JC03l4uEPr6/q4QWdjSdUHDpH7n7GTVyE+UmiUkcJA5m81yg3xis7G8J/rWjGgmWKyr9U/oDcp7OFTj3thuQIDAQAB\\""}, {"ttl": 3600, "name": "_dmarc", "type": "TXT", "value": "\\"v=DMARC1; p=none\\""}, {"ttl": 3600, "name": "_imaps._tcp", "type": "SRV", "value": "0 1 993 mail.hosting.example."}, {"ttl": 3600, "name": "_submissions._tcp", "type": "SRV", "value": "0 1 465 mail.hosting.example."}, {"ttl": 3600, "name": "shop", "type": "A", "value": "198.51.100.80"}], "signingKeyPem": "sealed:fwTf1CxPEAMIJSxzq5PSr9RniyxRDW//Uww595bMvspxVW8/3Kpi9q/BBWEBwVooQFlJR5eq3TWnGySQ+KSNl8cmDmMCUMLe9ykvAGhqwpSh50zfBcLqZmbF6nQRHFZ4Hk+jM9w+hJ2VhNHF9F2g4EhZNraBMYgqs/Z1Q0mbJB6tQk3hrSdHi22W0rj+cOuPJ8Xtc78yMLW4cso+2aE2Or9yBjZiaaegIJ8ed8VGo7AaomulrK+PYNe+6phxmaWdUuR3KpyUt8UUmBBat8rYEWUyWbd/rg5DwFKVArlne0jk2Qrb3WwnkURQuLdh47g0TIhQkQab3JPj/XNe0MbDypMAyc/76PnaPo85Nu8="}
i9faZO4o2ztodvbuDgOJcFA6nWi7h-kajsdM9W7oRNI	["sFQaH4-Mjaa09CSsne_AkR5SRqEqEuGVLlteGE2EXhs"]
sFQaH4-Mjaa09CSsne_AkR5SRqEqEuGVLlteGE2EXhs	["H-K_1GKq3yAHDPoW41mUcy8PYMgLId-323FwVT-ISbk", "qXwdVKOKut17Ok9EHxenxk-8pmGHjiJTARObwtmIDq0", "f8qUYGX9O8L2ymAXyYe70rMUC6JnSQbiphHcqXZkTSU"]
qXwdVKOKut17Ok9EHxenxk-8pmGHjiJTARObwtmIDq0	{"id": "01MB7G2CQY4468E9NAPRJ3JCMM", "php": true, "tls": {"keyPem": "sealed:hDc9DD+AzB88tV6henOoCjvgxf829QBw9Jl6oUU56mahMvPpJfCueORg9jf2vhlOJO2GZPO4/aeIndreoEcufqYTgJsw+wHn+g2hPL7favOHF1glvR5PIVQtf71vXeJ38nGCJ6FKHcBXDF3d8BS7OAiGX5kiw6piRwjcnLQvUd2G0+3YxXclT388NjQCSu5Dz6kt7TiI4dUSWzCqPXHhAi65TWa+Zxvv2XkIJL909s0lRmNsKSathilRqSyxvJB2vOWSIJHOpLViZrSBzXdrBXneXCJyhM9ChYV6703RVYmazxHbnILlvVsFRvv/IzsLe1uwwbjlfj16+pi1AzQdGDoOGN1ip/JxU87FwQg=", "redirect": false, "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICqjCCAZKgAwIBAgIIAK8o+93hCtowDQYJKoZIhvcNAQELBQAwKDEmMCQGA1UE\\nAxMdUGViYmxlIEludGVybWVkaWF0ZSBDQSA0OGYyZWEwIBcNMjcwMTAxMDIxNDEz\\nWhgPMjEyNjEyMDgwMjE0MTJaMBkxFzAVBgNVBAMTDmNsb3NlZC5leGFtcGxlMFkw\\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEXWTlRGkLY1yetstM2xyuPETtZ3H/gTgg\\nFDo2jL6oqtSTQ+ZfVuLmtbYLoma7rLzDI+u2Sf0xvCtjQ/AMHQPMZqOBrzCBrDAO\\nBgNVHQ8BAf8EBAMCBaAwHQYDVR0lBBYwFAYIKwYBBQUHAwEGCCsGAQUFBwMCMAwG\\nA1UdEwEB/wQCMAAwHQYDVR0OBBYEFOdwwSKXbCR1phz6v5C4gZI7VSRzMB8GA1Ud\\nIwQYMBaAFKVKWCOsD26TyiWO/QvVaew2g8/TMC0GA1UdEQQmMCSCDmNsb3NlZC5l\\neGFtcGxlghJ3d3cuY2xvc2VkLmV4YW1wbGUwDQYJKoZIhvcNAQELBQADggEBAAqY\\ncF379a/nXH5FuwDGRaq5nsNWn0wZ7qO6L//96uMxz8HMAYyz4iYh8R8St3PceO9z\\nrkOgYxP/jQQVkuwc4KXJJF4kQh/jzoP3/HMMDltyGkyaKZ4+P2fpz5mnhwm8xrT7\\n0fCq3aDSSoXxHUoJniDBjyPWDY91dSbxtNRNs96fgIoPy1zvUIKeoheFIFdmnB7J\\nT/V4RxdL/gTx0daVnOK4VGsTPQzvXoi5i1P/04OGZgPlJXdyd3xkiBSa4nxOsSOH\\nI0lKQJY7FvNAOjaP14wR0bbqnyeV0d8Pl4cdG52Axqhud0/g+EVfrJd1KZLbHUo1\\nm8V8vedgiubVAAEX/GQ=\\n-----END CERTIFICATE-----\\n-----BEGIN CERTIFICATE-----\\nMIIDUDCCAjigAwIBAgIIUr/4avmpovswDQYJKoZIhvcNAQELBQAwIDEeMBwGA1UE\\nAxMVUGViYmxlIFJvb3QgQ0EgNTNjOGZlMCAXDTI3MDEwMTAyMTA1OFoYDzIwNTcw\\nMTAxMDIxMDU4WjAoMSYwJAYDVQQDEx1QZWJibGUgSW50ZXJtZWRpYXRlIENBIDQ4\\nZjJlYTCCASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBAKeFEt0MXVCpoosq\\ns+6haFf8a2KKWW2v7IxEr4WcIYtwvMaOvZLJUPkOdNo3Y0MHJKTfGTprPQVTJLa8\\neKboi54B5pMAHVvbJLCosjqdgl/+uPLASCD70lv1BfmSxYW3uurC044VPwEdBqom\\nfzWxgIdkDXFi5do2CZ6WXfqkLG369WMV6i4qogYfXqOahm5U60RmBHyQ74PsSr3w\\nsU67uKeelGw/Jeu1gH+AbS3Z+rCZSlGGTumvScc3pnS0Oqd52jVFYk7BT9ZGisv5\\nyUOELxLSBxp0NK0isZ2TdUOdRivmzOzB7d/MBWjpge/MJdpu35LoU2DEKEC3ZVnk\\nOEd+SRUCAwEAAaOBgzCBgDAOBgNVHQ8BAf8EBAMCAoQwHQYDVR0lBBYwFAYIKwYB\\nBQUHAwEGCCsGAQUFBwMCMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0OBBYEFKVKWCOs\\nD26TyiWO/QvVaew2g8/TMB8GA1UdIwQYMBaAFBM+efLjCIz9/8qIUjT9pIlFHcZa\\nMA0GCSqGSIb3DQEBCwUAA4IBAQA7PpU/tLdPdqQN/IYvHZtxVdDDVeTNAQ50hTcg\\nqr7k6O5izRgtmSLrHCPLf5dpNNnG3TIhjnppZjQrQh/7BiToxfc1fmnK8WY/vNu6\\nzlmFfc83q6qR3ttHHT2S6W/cYQ96bMTsh15ilxfDYgWdxFXvMJufGyoaDCYKH+G1\\nxfU2jW1qc05nzGXIR1zphTePJIsvztnfC2B9hufPV/u3Vz9GLLLdGPaaI6TMkeLx\\n5oSqBGsMU5NcWjULZMzdbn4+Rw13zj4l7zt0eXan8+mgQMnc2Wf9H17WgWh/+Xux\\nlb0KFZJJ/0JwgZjjBQSPCLvcCGEAR6+ZxYtGsvZI7vh6StyT\\n-----END CERTIFICATE-----", "uncoveredDomains": []}, "uid": 33474, "user": "closed", "state": "suspended", "store": "main", "domains": ["closed.example", "www.closed.example"], "acmeThumbprint": "FLfejhjNYPromx4Ni0bPuK2Z_jD4meBpxWNlav_-MdM"}
M0oP9b_lRbZ20Ppw708vhQtpePC8L_lH26x-ABsLop4	["OLW5wWJ8pbm274F_In8_pkpSuIvpJYysHbV3agaxOuc"]
OLW5wWJ8pbm274F_In8_pkpSuIvpJYysHbV3agaxOuc	["qQEdFfIMialu3pXy-Ll9RbZTV0WAC_4Zfb4YpK9rjoE", "vqcuIIbq1wzoHuLVBt0FGGhD5RZvXuguy1CGa4HmDEs", "f8qUYGX9O8L2ymAXyYe70rMUC6JnSQbiphHcqXZkTSU"]
qQEdFfIMialu3pXy-Ll9RbZTV0WAC_4Zfb4YpK9rjoE	{"id": "01MB7G2CQQDRC5SXSPB00XMNCC", "php": true, "tls": {"keyPem": "sealed:KjNRc5R8jovLR0YOuMeS+xomKTZuYON8lagmK7aWtazy8A4sqfSpdh8hLEIBy0pWCsmu6CHw+DLV+AeWAw+C+ZCHkhPAgS3SEV2ojmcrj9cM0mNXygy38/OYER2XXBD0S61YpsvOwpHf6boj/vZQ7weeei6cQ98TNW/p27WRuS/OeTcuukwKGa9H/K9s/q1++TEOh+kvKZyudYcKEIZDtjKtiPvyZMEStojJ4H7ydHkrVarzfZzSgfWE1IlD5xxP5YErWqKjTb7A24ZJJ736hmbgik7JPXzXaW5TV131ijMUhAQy8j24Wco8nqQGm3suocRoU2J6Udlw6Sp2h8yDwNa4FrCILApNOlW+Q/Y=", "redirect": false, "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICpDCCAYygAwIBAgIIIu6uoxxi0L8wDQYJKoZIhvcNAQELBQAwKDEmMCQGA1UE\\nAxMdUGViYmxlIEludGVybWVkaWF0ZSBDQSA0OGYyZWEwIBcNMjcwMTAxMDIxNDEy\\nWhgPMjEyNjEyMDgwMjE0MTFaMBcxFTATBgNVBAMTDGJsb2cuZXhhbXBsZTBZMBMG\\nByqGSM49AgEGCCqGSM49AwEHA0IABF2etPgR+PNkmRyKfxOtbJUXmIICgwfoPt+2\\nTUkEuMG7LyNQWDWRljkCdaC/t87iOBa3m9eEVgME3gIY5J59JFejgaswgagwDgYD\\nVR0PAQH/BAQDAgWgMB0GA1UdJQQWMBQGCCsGAQUFBwMBBggrBgEFBQcDAjAMBgNV\\nHRMBAf8EAjAAMB0GA1UdDgQWBBQJp64Yn/z3ztBYc6L/nIgu7zZTCTAfBgNVHSME\\nGDAWgBSlSlgjrA9uk8oljv0L1WnsNoPP0zApBgNVHREEIjAgggxibG9nLmV4YW1w\\nbGWCEHd3dy5ibG9nLmV4YW1wbGUwDQYJKoZIhvcNAQELBQADggEBAJjr3S5pFHMJ\\nl+iQV7gAvQ3f/PUDO0jg0Cb+PlTeIjfopGrBz+FKobiaAPfN7CUGSu55EqyU7BP4\\n0Cqq29QDnfkhxPpXRTwfxmZ4FFkXFLcDQYkZWdFfu7S8UdPxbOejLeAyr6mzorqg\\nKp6jtvZ4Sw7HbwywjmOVHBfItyf0PB5UFBzyjs1hU/P6FVQnlflU0RfXud1g/Chi\\nSSX7dnwcM6ylQtVwqyBuxydEtWITBkVtHIlKPRRiMDSOmhDmVyF+AtwTTvKDtXhz\\n/XggomRRH5BzMN32gy4eOYZi/CFxMatK2wj0l9MabBF4NWK3aG7r9mC2a61iHRnH\\n6XVkERq7UGM=\\n-----END CERTIFICATE-----\\n-----BEGIN CERTIFICATE-----\\nMIIDUDCCAjigAwIBAgIIUr/4avmpovswDQYJKoZIhvcNAQELBQAwIDEeMBwGA1UE\\nAxMVUGViYmxlIFJvb3QgQ0EgNTNjOGZlMCAXDTI3MDEwMTAyMTA1OFoYDzIwNTcw\\nMTAxMDIxMDU4WjAoMSYwJAYDVQQDEx1QZWJibGUgSW50ZXJtZWRpYXRlIENBIDQ4\\nZjJlYTCCASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBAKeFEt0MXVCpoosq\\ns+6haFf8a2KKWW2v7IxEr4WcIYtwvMaOvZLJUPkOdNo3Y0MHJKTfGTprPQVTJLa8\\neKboi54B5pMAHVvbJLCosjqdgl/+uPLASCD70lv1BfmSxYW3uurC044VPwEdBqom\\nfzWxgIdkDXFi5do2CZ6WXfqkLG369WMV6i4qogYfXqOahm5U60RmBHyQ74PsSr3w\\nsU67uKeelGw/Jeu1gH+AbS3Z+rCZSlGGTumvScc3pnS0Oqd52jVFYk7BT9ZGisv5\\nyUOELxLSBxp0NK0isZ2TdUOdRivmzOzB7d/MBWjpge/MJdpu35LoU2DEKEC3ZVnk\\nOEd+SRUCAwEAAaOBgzCBgDAOBgNVHQ8BAf8EBAMCAoQwHQYDVR0lBBYwFAYIKwYB\\nBQUHAwEGCCsGAQUFBwMCMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0OBBYEFKVKWCOs\\nD26TyiWO/QvVaew2g8/TMB8GA1UdIwQYMBaAFBM+efLjCIz9/8qIUjT9pIlFHcZa\\nMA0GCSqGSIb3DQEBCwUAA4IBAQA7PpU/tLdPdqQN/IYvHZtxVdDDVeTNAQ50hTcg\\nqr7k6O5izRgtmSLrHCPLf5dpNNnG3TIhjnppZjQrQh/7BiToxfc1fmnK8WY/vNu6\\nzlmFfc83q6qR3ttHHT2S6W/cYQ96bMTsh15ilxfDYgWdxFXvMJufGyoaDCYKH+G1\\nxfU2jW1qc05nzGXIR1zphTePJIsvztnfC2B9hufPV/u3Vz9GLLLdGPaaI6TMkeLx\\n5oSqBGsMU5NcWjULZMzdbn4+Rw13zj4l7zt0eXan8+mgQMnc2Wf9H17WgWh/+Xux\\nlb0KFZJJ/0JwgZjjBQSPCLvcCGEAR6+ZxYtGsvZI7vh6StyT\\n-----END CERTIFICATE-----", "uncoveredDomains": []}, "uid": 46070, "user": "blog", "state": "active", "store": "main", "limits": {"phpWorkers": 2}, "domains": ["blog.example", "www.blog.example"], "cronJobs": [{"id": "01MB7G2CR971FPXMQZHD41SJWF", "command": "php html/index.php", "schedule": "0 12 1 1 *", "timeZone": "Europe/Paris", "scheduledSince": "2027-01-01T02:08:21.144Z", "timeLimitSeconds": 3600}], "mailDomains": ["blog.example"], "phpSettings": {"memoryLimitMegabytes": 192}, "uploadAccounts": [{"ftps": true, "name": "deploy", "publicKeys": [], "passwordHash": "sealed:lLgtuixcXJ9B9w1hhm202XcYe+hvuUryyyROOLdBseBS5Zt46cDJz1Dqi16FT5dXhPUPuelLpd3ZcaxGsrrntFq+QGPcOsfvUCokC8nbh/sD3UtPHRhcVgf6zRkJk4Y5uq9Y91pw3xF1qvPB"}], "databaseServiceId": "01MB7G2CQH0DQ9QB8HPMEP1BPJ"}
vqcuIIbq1wzoHuLVBt0FGGhD5RZvXuguy1CGa4HmDEs	{"id": "01MB7G2CQY4468E9NAPRJ3JCMM", "php": true, "tls": {"keyPem": "sealed:hDc9DD+AzB88tV6henOoCjvgxf829QBw9Jl6oUU56mahMvPpJfCueORg9jf2vhlOJO2GZPO4/aeIndreoEcufqYTgJsw+wHn+g2hPL7favOHF1glvR5PIVQtf71vXeJ38nGCJ6FKHcBXDF3d8BS7OAiGX5kiw6piRwjcnLQvUd2G0+3YxXclT388NjQCSu5Dz6kt7TiI4dUSWzCqPXHhAi65TWa+Zxvv2XkIJL909s0lRmNsKSathilRqSyxvJB2vOWSIJHOpLViZrSBzXdrBXneXCJyhM9ChYV6703RVYmazxHbnILlvVsFRvv/IzsLe1uwwbjlfj16+pi1AzQdGDoOGN1ip/JxU87FwQg=", "redirect": false, "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIICqjCCAZKgAwIBAgIIAK8o+93hCtowDQYJKoZIhvcNAQELBQAwKDEmMCQGA1UE\\nAxMdUGViYmxlIEludGVybWVkaWF0ZSBDQSA0OGYyZWEwIBcNMjcwMTAxMDIxNDEz\\nWhgPMjEyNjEyMDgwMjE0MTJaMBkxFzAVBgNVBAMTDmNsb3NlZC5leGFtcGxlMFkw\\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEXWTlRGkLY1yetstM2xyuPETtZ3H/gTgg\\nFDo2jL6oqtSTQ+ZfVuLmtbYLoma7rLzDI+u2Sf0xvCtjQ/AMHQPMZqOBrzCBrDAO\\nBgNVHQ8BAf8EBAMCBaAwHQYDVR0lBBYwFAYIKwYBBQUHAwEGCCsGAQUFBwMCMAwG\\nA1UdEwEB/wQCMAAwHQYDVR0OBBYEFOdwwSKXbCR1phz6v5C4gZI7VSRzMB8GA1Ud\\nIwQYMBaAFKVKWCOsD26TyiWO/QvVaew2g8/TMC0GA1UdEQQmMCSCDmNsb3NlZC5l\\neGFtcGxlghJ3d3cuY2xvc2VkLmV4YW1wbGUwDQYJKoZIhvcNAQELBQADggEBAAqY\\ncF379a/nXH5FuwDGRaq5nsNWn0wZ7qO6L//96uMxz8HMAYyz4iYh8R8St3PceO9z\\nrkOgYxP/jQQVkuwc4KXJJF4kQh/jzoP3/HMMDltyGkyaKZ4+P2fpz5mnhwm8xrT7\\n0fCq3aDSSoXxHUoJniDBjyPWDY91dSbxtNRNs96fgIoPy1zvUIKeoheFIFdmnB7J\\nT/V4RxdL/gTx0daVnOK4VGsTPQzvXoi5i1P/04OGZgPlJXdyd3xkiBSa4nxOsSOH\\nI0lKQJY7FvNAOjaP14wR0bbqnyeV0d8Pl4cdG52Axqhud0/g+EVfrJd1KZLbHUo1\\nm8V8vedgiubVAAEX/GQ=\\n-----END CERTIFICATE-----\\n-----BEGIN CERTIFICATE-----\\nMIIDUDCCAjigAwIBAgIIUr/4avmpovswDQYJKoZIhvcNAQELBQAwIDEeMBwGA1UE\\nAxMVUGViYmxlIFJvb3QgQ0EgNTNjOGZlMCAXDTI3MDEwMTAyMTA1OFoYDzIwNTcw\\nMTAxMDIxMDU4WjAoMSYwJAYDVQQDEx1QZWJibGUgSW50ZXJtZWRpYXRlIENBIDQ4\\nZjJlYTCCASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBAKeFEt0MXVCpoosq\\ns+6haFf8a2KKWW2v7IxEr4WcIYtwvMaOvZLJUPkOdNo3Y0MHJKTfGTprPQVTJLa8\\neKboi54B5pMAHVvbJLCosjqdgl/+uPLASCD70lv1BfmSxYW3uurC044VPwEdBqom\\nfzWxgIdkDXFi5do2CZ6WXfqkLG369WMV6i4qogYfXqOahm5U60RmBHyQ74PsSr3w\\nsU67uKeelGw/Jeu1gH+AbS3Z+rCZSlGGTumvScc3pnS0Oqd52jVFYk7BT9ZGisv5\\nyUOELxLSBxp0NK0isZ2TdUOdRivmzOzB7d/MBWjpge/MJdpu35LoU2DEKEC3ZVnk\\nOEd+SRUCAwEAAaOBgzCBgDAOBgNVHQ8BAf8EBAMCAoQwHQYDVR0lBBYwFAYIKwYB\\nBQUHAwEGCCsGAQUFBwMCMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0OBBYEFKVKWCOs\\nD26TyiWO/QvVaew2g8/TMB8GA1UdIwQYMBaAFBM+efLjCIz9/8qIUjT9pIlFHcZa\\nMA0GCSqGSIb3DQEBCwUAA4IBAQA7PpU/tLdPdqQN/IYvHZtxVdDDVeTNAQ50hTcg\\nqr7k6O5izRgtmSLrHCPLf5dpNNnG3TIhjnppZjQrQh/7BiToxfc1fmnK8WY/vNu6\\nzlmFfc83q6qR3ttHHT2S6W/cYQ96bMTsh15ilxfDYgWdxFXvMJufGyoaDCYKH+G1\\nxfU2jW1qc05nzGXIR1zphTePJIsvztnfC2B9hufPV/u3Vz9GLLLdGPaaI6TMkeLx\\n5oSqBGsMU5NcWjULZMzdbn4+Rw13zj4l7zt0eXan8+mgQMnc2Wf9H17WgWh/+Xux\\nlb0KFZJJ/0JwgZjjBQSPCLvcCGEAR6+ZxYtGsvZI7vh6StyT\\n-----END CERTIFICATE-----", "uncoveredDomains": []}, "uid": 33474, "user": "closed", "state": "suspended", "store": "main", "domains": ["closed.example", "www.closed.example"]}
\.
COPY public.site (id, revision, created_at, updated_at, tags, name, description, uid, domains, store_id, quota_bytes, quota_files, virtual_ip, php, certificate, certificate_key, redirects_to_https, state, archived_at, keeps_files_open, stopped_by_grant, domains_around_at_deletion, document_root, php_settings, limits, automatic_https, uses_apache) FROM stdin;
01MB7G2CQQDRC5SXSPB00XMNCC	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	blog		46070	{blog.example}	01MB7G2CPS6BQF60XFRKWNE7CZ	1073741824	0	198.51.100.81	t	\N	\N	f	active	\N	f	f	\N		{"memoryLimitMegabytes": 192}	{"phpWorkers": 2}	enabled	f
01MB7G2CQY4468E9NAPRJ3JCMM	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	closed		33474	{closed.example}	01MB7G2CPS6BQF60XFRKWNE7CZ	0	0	198.51.100.81	t	\N	\N	f	suspended	\N	f	f	\N		{}	{}	enabled	f
01MB7G663S40S9GGQWF6H5GQ0G	1	2027-01-01 02:10:13.338+00	2027-01-01 02:10:13.338+00	{}	uploaded		33714	{uploaded.example}	01MB7G2CPS6BQF60XFRKWNE7CZ	0	0	198.51.100.81	f	-----BEGIN CERTIFICATE-----\nMIIBlzCCAT6gAwIBAgIUTTjd+WakAxSckpHRj/3a638+mv8wCgYIKoZIzj0EAwIw\nEjEQMA4GA1UEAwwHZml4dHVyZTAgFw0yNzAxMDEwMjEwMTFaGA8yMTI2MTIwODAy\nMTAxMVowEjEQMA4GA1UEAwwHZml4dHVyZTBZMBMGByqGSM49AgEGCCqGSM49AwEH\nA0IABPQ3tpbbwFr8XNdQwhawExWLEEAFpVO1Y6qV+KW7Ix9m/p9E82Bopp0jjucF\nZMFSE7VdaJbu2BvQHOMJCBszgkujcDBuMB0GA1UdDgQWBBQNfP54SX8sUJDjaYiG\nfhZAUUNnjjAfBgNVHSMEGDAWgBQNfP54SX8sUJDjaYiGfhZAUUNnjjAPBgNVHRMB\nAf8EBTADAQH/MBsGA1UdEQQUMBKCEHVwbG9hZGVkLmV4YW1wbGUwCgYIKoZIzj0E\nAwIDRwAwRAIgFRNeXJEucyXoBT9ix+rCBrPw4DKav5lPFUJpZyM7+jMCIA/Le3Li\ncnNUQCIkLqMi+Urcqg5hTG3Y90REX04g/T1d\n-----END CERTIFICATE-----	sealed:emSROuIAcsNWtpEjh/mV5YZQfFVGR/Ol2UeuPlmO2IHROviR1ENMhnFjzYXP5Kdja1nxuJtevFDZN0QE/2BKZmMhj9EPcDvZ0bkWrrgHBJhLUduLt33k4xBCcqU3yCiUP+iMzBEU4VeYLjjxEpyzNhbpSRGWA/Pbn73oXhnGyCrdv1kvleWBbuOjDnKbMSnGr6r6KSyfj5d7E7mfHzQhK5dSS4vrvWK+lg/czuL4rXjnOovf07QjKWT4NEY86+oht3ZjWe+WjhgTZJG0hBq3gi79W3ZIUk48pFRa6wZD+eXyeWYeQaoPCiFgJ/Tdl+cwh9jG/sMmQKpvbjN66caee4lemhsIM/cYADhbIv0=	f	active	\N	f	f	\N		{}	{}	enabled	f
\.
COPY public.site_copy (name, uid, store_id, state, since, until) FROM stdin;
\.
COPY public.site_domain (domain, site_id) FROM stdin;
blog.example	01MB7G2CQQDRC5SXSPB00XMNCC
closed.example	01MB7G2CQY4468E9NAPRJ3JCMM
uploaded.example	01MB7G663S40S9GGQWF6H5GQ0G
\.
COPY public.site_identity (name, uid, site_id, store_id, purged_at) FROM stdin;
blog	46070	01MB7G2CQQDRC5SXSPB00XMNCC	01MB7G2CPS6BQF60XFRKWNE7CZ	\N
closed	33474	01MB7G2CQY4468E9NAPRJ3JCMM	01MB7G2CPS6BQF60XFRKWNE7CZ	\N
directorate-mail	46502	01MB7G2CSDT0E9H2BE0BQMJRZY	01MB7G2CPS6BQF60XFRKWNE7CZ	\N
uploaded	33714	01MB7G663S40S9GGQWF6H5GQ0G	01MB7G2CPS6BQF60XFRKWNE7CZ	\N
\.
COPY public.site_move (id, operation_id, "position", site_id, name, uid, from_store, to_store, kept_days, max_pause_seconds, phase, attempt, awaited, phase_at, paused_at, pause_ms, ended_at, copier_id, together, files, last_round_ms) FROM stdin;
\.
COPY public.site_node (machine_id) FROM stdin;
01MB7G02V6JE7F0GWAXMRHJF35
\.
COPY public.site_object (id, revision, created_at, updated_at, tags, name, kind, site_id, spec, runtime) FROM stdin;
01MB7G2CQZTMD0W0CCD8G65NV7	1	2027-01-01 02:08:19.839892+00	2027-01-01 02:08:19.839892+00	{managed-by:apply/default}	deploy	upload-account	01MB7G2CQQDRC5SXSPB00XMNCC	{"ftps": true, "password": "sealed:lLgtuixcXJ9B9w1hhm202XcYe+hvuUryyyROOLdBseBS5Zt46cDJz1Dqi16FT5dXhPUPuelLpd3ZcaxGsrrntFq+QGPcOsfvUCokC8nbh/sD3UtPHRhcVgf6zRkJk4Y5uq9Y91pw3xF1qvPB", "publicKeys": []}	{}
01MB7G2CR2TAKB16PXJFMZASYA	1	2027-01-01 02:08:19.839892+00	2027-01-01 02:08:19.839892+00	{managed-by:apply/default}	blog_wp	database	01MB7G2CQQDRC5SXSPB00XMNCC	{"service": "01MB7G2CQH0DQ9QB8HPMEP1BPJ", "quotaMegabytes": 100}	{}
01MB7G2CR3S0R9H1YEWNKZK35D	1	2027-01-01 02:08:19.839892+00	2027-01-01 02:08:19.839892+00	{managed-by:apply/default}	blog_wp	database-user	01MB7G2CQQDRC5SXSPB00XMNCC	{"access": "read-write", "password": "sealed:8hHgWlvJh1OkcZ9kAFBoE7uXnbkHjGYLImiCOzBqerbbqs4wmyLclVrrWl0vclP/JigNWhuxG64JN/LJn7Shjyyp4vzO", "databases": ["01MB7G2CR2TAKB16PXJFMZASYA"]}	{}
01MB7G2CR971FPXMQZHD41SJWF	1	2027-01-01 02:08:19.839892+00	2027-01-01 02:08:19.839892+00	{managed-by:apply/default}	new-year	cron-job	01MB7G2CQQDRC5SXSPB00XMNCC	{"command": "php html/index.php", "enabled": true, "schedule": "0 12 1 1 *", "timeZone": "Europe/Paris", "timeLimitSeconds": 3600}	{"scheduled": {"since": "2027-01-01T02:08:21.144Z", "timing": "true Europe/Paris 0 12 1 1 *"}}
01MB7G2CRRAWMZ4ZXG2HWJVDWT	1	2027-01-01 02:08:19.839892+00	2027-01-01 02:08:19.839892+00	{managed-by:apply/default}	blog.example	dns-zone	01MB7G2CQQDRC5SXSPB00XMNCC	{"dnssec": true, "domain": "blog.example", "records": [{"ttl": 3600, "name": "shop", "type": "A", "value": "198.51.100.80"}], "signingKey": {"publicKey": "wGPwgxYB+367FA9KeLBDfE7NQ5GAlB8vpU3xONO/251eOsUphVugtNGKOkjp3YkUJcqrlM84Ryziko8cGiTZPw==", "privateKeyPem": "sealed:fwTf1CxPEAMIJSxzq5PSr9RniyxRDW//Uww595bMvspxVW8/3Kpi9q/BBWEBwVooQFlJR5eq3TWnGySQ+KSNl8cmDmMCUMLe9ykvAGhqwpSh50zfBcLqZmbF6nQRHFZ4Hk+jM9w+hJ2VhNHF9F2g4EhZNraBMYgqs/Z1Q0mbJB6tQk3hrSdHi22W0rj+cOuPJ8Xtc78yMLW4cso+2aE2Or9yBjZiaaegIJ8ed8VGo7AaomulrK+PYNe+6phxmaWdUuR3KpyUt8UUmBBat8rYEWUyWbd/rg5DwFKVArlne0jk2Qrb3WwnkURQuLdh47g0TIhQkQab3JPj/XNe0MbDypMAyc/76PnaPo85Nu8="}}	{}
01MB7G2CSDT0E9H2BE0BQMJS00	1	2027-01-01 02:08:19.839892+00	2027-01-01 02:08:19.839892+00	{managed-by:apply/default}	blog.example	mail-domain	01MB7G2CQQDRC5SXSPB00XMNCC	{"dkimKey": {"publicKey": "MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAiHmgA/H6pTJ2/Ui/SKkFu2NOryQsAriPFNI49Rrcqh6S4U1RsJ0/obL7oBtbqOG+yutB02OoDwXTjTla/0H0CFn6+zBRdiocUi/QA6H8Ja/N3j2+tj57/2oT3KmLHOLyH4a4gLMvyqxyzktICi+UAxQXdgMG0VnvmPnKJnlA/tZ5AuRCqy/Pcdx4vMkZzd9rOcfH7GEpjth+bZgQ/MO8bH39wyde0K6O+EOuEsoW3E7UsO+IQ17SJpbCyY2w/ewDe/JC03l4uEPr6/q4QWdjSdUHDpH7n7GTVyE+UmiUkcJA5m81yg3xis7G8J/rWjGgmWKyr9U/oDcp7OFTj3thuQIDAQAB", "privateKeyPem": "sealed:BexRKtG+6swSCcBWdlf7CSYBGbcHoHswiPnZeLxXvdE/UqXmUwi8bustiW3xgEIUShmw9fG/S6ilCy2OkW+C/K5grEPGzPmO9HdQReGVFTEUApVUf/YpwFQquxgrIJgqDGmn2nG7HQTyK+RmL8UdUbgLsMbSCxHkaWoVigfw+4ggv+kr74rJ/4/rN8IvsR2QGi/yMTY93RtT0UECAVPBvzRxDtuUS1fhote2x74cAQ4N9V7M199ip/G1LNU4XjtGD5WCs5jAOpjQQ3nbLS9pIwQ7tzeOc94h9bfEo3BPJay51K8xsWAd2++DQaCkYwU609SoDwvoE0hZnUgmzdpkkTPVdgr2dPhwPVHC6S2XlItvBZ/M0kjCwJLfvmfBKTWh+UFexPOpBruYbtoDZJIQf3HU5RXB6PH7lfIvXwTwj8JER5c/sfJbGsuMEBF/NXX8jjx9+11//M4KYlHoC//n83RkSwdCc+Efyr36RKYw2Qtvf9LoNTaTT5VQgFx+VmeBC45Apn3ibE2B79q6Ui20Af2mvx0kn/9ItmK/VEiuTOVRpr/+XB46PF5fOsCmyd0XrPJ8mYP6NH1jEv4GVXzFjIJdTGvsykWXmXzVZnpFebyFc2W82HNwV/SGY0Mc4swuFcuqo5Bi1+OF2rCT7ZLBrX62K/1CoIaMGuXVt4CM2XM3UOw7kc6bMmdu2uDlNJrEaOr5Q9zYIKQ15sghyC8IxAU5F07RKFyhINVfN9pqfDU5XcECvM1NqVaUvR+nhgr1EvLkq8XtuoeiOCxorbIT7ROEj/lpg/AzIOWrri2olfOqxUc2H6oPAFoqauAOgxm732XD0f2eAaCR/g6GEuHA8EXTBaNgElEFI0kZJmL+7D9sLguEqjy4GxbMms1m3pr9il/rGCn3DGSsv6tlA6025FG5EhXtav4qNd6VaEre/qFj8UDwkpUZM1yAMomFDF5nUQb6zRHP3jAO5xtkeAovGeBIemDTibWs0G3tElAWAgJkpxrWjUEL6ScCIzV4/AH7E9S7clyTQtH+iqNhW5SaYAhRGPBqeXR0R1xIsA81RsorME7GJlsdATZJS5IpZkLNmBD/D1hD4t04PU5RUb6ctjdTTvY/zJPVs8lIzZgkapsy7Z0Z/1MAMef8Z+8c7DjNW7pBpynhNO07Wp/1cvH6OMSDk+sqL84PiSn3QdFs0rj9YK5+hmC1gvCtoo1fM8YWNFEINqmIPKX6AaPlI9ijn89OqPb+va13BP/rRMM54cnE4oTbRXBJihSyhRm+5vZVr/tfLxHe81O9X8f2czinNLNq7y0Urp7OML1sEZ8DA1S5CQ7X8SJyI9QGqEQQ+Gy7eKKqyKGQibJbIjT6qSZWcnsFX9paMc/uhPJBG0lUKaZNrO/74/uhOAfNx4mMrsKlVZwwVl0k3BulhCOYdEOZm802h4TA3Gof6A43R39ksgeJ8GCbjhgPDKmJQgNUCaTRN+BoaNjdUKzSCBkPHiCmujtc/rOGNYdqyt8afdrgR/UMGaOeYZifpChpRaIBtMz+lhohs9eBLeqRhyUDAFmyZ01Rw2RhTWDyBljty8TaBa3Rex+o/ucG+iBSVYLRrkIB8UEaaA4SmwWrI2j8Z3eVLEMYZQlBGTgu/4R8Y/UtRAkAfuLemCRYjHsTqonfQJQk6IpAIUstQzY/PtGOQKUIMqd+70OjHdkZFZvo0kxvk48fztsj599qzHwmphJnJ+d4DuMWsCVU5JEq79lQ0UVdjR036ns0tps/XJOxErz0j3yCOkYMHIpIWkked9EPD8lorXLUgwalJEZRklNA5j8Cj+OaXXBU7qhvV3opSwI5pyvAQzWaVcu5UWnW3rWB3P5wW48+O5v34OMMTnSynmgLzM+O8w+YYYCbt1PL+uMtlKtqT0VPlVKIIOjHm8oKBUjDekuWGof/jm5+AkQrgaUmtjTBsg1Dg0DkIZJ04dkq2LILMgI/PmPhwCVnTxogWzXbZ5h7C0/OmwrTgjbR9lURK8MNTkSOeKKxXH0cN6+n9NltZ5e2GVz1UCyACX2cYda+y1sNLecsjyIpzA4XGCG6eFtfPS+6/Jd+0tqEcMgtaBmNJ7iHp0E+MwRUySLbeg5/1yxO5CQeZmEJTRTJoVSNdzPB4bjagEZB+Y2AZVOTesPlB2OH9iOY6UfWG8Kq35QZPAAfZmx9WgJwyQtLY9KLoabTJhcMwyt7oqPgC9PuR7vPxg7qISMS3SSrYiKnpuI3zXocSF1VI9Zn+eeXHuofhkKnV8RxUYXIykiPNF9AWHo3Yb3zuDvsK7M4RVTkvS2PGr809Q=="}, "acceptsMail": true}	{}
01MB7G2CSG57S8Q4RG3JNHDRPP	1	2027-01-01 02:08:19.839892+00	2027-01-01 02:08:19.839892+00	{managed-by:apply/default}	info@blog.example	mailbox	01MB7G2CQQDRC5SXSPB00XMNCC	{"password": "sealed:72XHn7xo6u7TmBYOrO4btNhmxop6tf4h35wC3VrP4wAr+noKFaWi/86t02b+9yzPdh+yex8XTvgLtH3OMDnwLuPWhx4Krh+v/LwIicNs10FKPRB8oJFkMz56SBclPkLEvNiNsvrQb13R+N+V", "replyText": "", "replySubject": "", "quotaMegabytes": 100, "recipientsPerHour": 100}	{}
01MB7G2CSHPFHMFER00F9Y8J6B	1	2027-01-01 02:08:19.839892+00	2027-01-01 02:08:19.839892+00	{managed-by:apply/default}	sales@blog.example	mail-forwarder	01MB7G2CQQDRC5SXSPB00XMNCC	{"destinations": ["info@blog.example"]}	{}
\.
COPY public.site_roll (machine_id, waiting, taking) FROM stdin;
\.
COPY public.site_roll_operation (operation_id) FROM stdin;
\.
COPY public.site_stamp (site_id, stamp, serial) FROM stdin;
01MB7G663S40S9GGQWF6H5GQ0G	1216559455107723	1798769416
01MB7G2CQQDRC5SXSPB00XMNCC	3292985151977652	1798769656
01MB7G2CQY4468E9NAPRJ3JCMM	5332538443609750	1798769666
\.
COPY public.site_traffic (site_id, day, node_id, requests, received_bytes, sent_bytes) FROM stdin;
01MB7G2CQY4468E9NAPRJ3JCMM	2027-01-01	01MB7G02V6JE7F0GWAXMRHJF35	34	5688	15836
01MB7G2CQQDRC5SXSPB00XMNCC	2027-01-01	01MB7G02V6JE7F0GWAXMRHJF35	36	5678	8858
\.
COPY public.site_usage (site_id, day, used_bytes) FROM stdin;
01MB7G2CQQDRC5SXSPB00XMNCC	2027-01-01 00:00:00+00	0
\.
COPY public.sms_account (id, revision, created_at, updated_at, tags, name, spec) FROM stdin;
01MB7G2CTCEEVHAYP9G4XFM6R0	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	shop	{"class": "normal", "enabled": true, "senders": ["SHOP"], "callback": null, "networks": [], "mostBinds": 4, "passwordHash": "sealed:H8I/bTdnd178og8q8ETty3f2zu13pCDIz+n/t1FsWBsDYPHMxeTVYXbkGUpJlQXseP37+y+ONi9KGUrUgJuBWZIWgziDnmpn/QkF5sE/hkUIHcDhf0NwITDPy0HM33nSUeuuzPqrZYmOlz7ejNs=", "messagesPerDay": 10000, "messagesPerSecond": null}
\.
COPY public.sms_block_list (id, revision, created_at, updated_at, tags, name, spec) FROM stdin;
01MB7G2CTJCKZ0QVQAN8F7ADCW	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	complaints	{"entries": ["447700900666", "4477009007*"]}
\.
COPY public.sms_group (id, revision, created_at, updated_at, tags, name, spec) FROM stdin;
01MB7G2CTQ6MVXKNEWGDCD45FJ	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	admins	{"members": [{"name": "Anna", "number": "+447700900200"}]}
\.
COPY public.sms_keyword (id, revision, created_at, updated_at, tags, name, spec, "order") FROM stdin;
01MB7G2CTHR7MABAZ9Q924FY7W	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	stop	{"word": "STOP", "order": 10, "action": {"kind": "opt-out", "text": ""}, "numbers": []}	10
\.
COPY public.sms_link (id, revision, created_at, updated_at, tags, name, spec) FROM stdin;
01MB7G2CTEY3JBKHDXY7447ZWQ	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	provider	{"cost": 0, "heldBy": null, "enabled": true, "nodeIds": [], "takeover": "automatic", "transport": {"tls": false, "host": "198.51.100.1", "kind": "smpp", "mode": "transceiver", "port": 2775, "binds": 1, "idForm": "auto", "window": 10, "password": "sealed:XoQT7i5b23CvM9C1ZDHZxPumHNTcwC78OKhmFlcd", "systemId": "us", "sourceNpi": null, "sourceTon": null, "systemType": ""}, "bindsAlone": true, "messagesPerDay": null, "messagesPerSecond": null}
01MB7G2CTF0G5482849FZMTNTG	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	spare	{"cost": 0, "heldBy": null, "enabled": true, "nodeIds": [], "takeover": "automatic", "transport": {"url": "https://sms.example/send", "body": "{\\"to\\": \\"{to}\\", \\"text\\": \\"{text}\\"}", "kind": "http", "method": "POST", "secret": null, "window": 10, "headers": [], "receipts": {"failed": ["failed"], "expired": [], "idField": "id", "delivered": ["delivered"], "stateField": "status"}, "idPointer": "/id", "receiptKey": "sealed:Z2NpCaoEfipkZa+OwtsRhv+W/kYkGJmXY8XPYaM+t+E8rIiNA/p0wKNLOtuzuRc9d9DrPoSAjwgrQmen"}, "messagesPerDay": null, "messagesPerSecond": null}
\.
COPY public.sms_monitor (id, revision, created_at, updated_at, tags, name, spec) FROM stdin;
01MB7G2CTRB4YW5G469RC4EPBN	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	router	{"host": "198.51.100.254", "checks": [{"tls": {"ca": null, "key": null, "verify": false, "serverName": null, "certificate": null}, "fall": 3, "kind": "tcp", "name": "check", "path": "real-server", "port": 22, "rise": 2, "send": null, "expect": null, "inverse": false, "security": "none", "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "sender": "Directorate", "enabled": false, "groupId": "01MB7G2CTQ6MVXKNEWGDCD45FJ"}
\.
COPY public.sms_pair (id, revision, created_at, updated_at, tags, name, spec) FROM stdin;
01MB7G2CVNF93MM669SRH825XQ	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	gateways	{"mode": "standalone", "address": null, "nodeAId": "01MB7FZQY7PKVR7CGXGH89X2DG", "nodeBId": "01JXYZ0000000000000000000S", "stableSeconds": 60}
\.
COPY public.sms_route (id, revision, created_at, updated_at, tags, name, spec, "order") FROM stdin;
01MB7G2CTGBSXQJ7B8EZNT2RJ7	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	all	{"links": [{"linkId": "01MB7G2CTEY3JBKHDXY7447ZWQ", "weight": 1}], "order": 10, "choice": "order", "classes": [], "senders": [], "prefixes": [], "accountIds": []}	10
\.
COPY public.sms_settings (id, revision, created_at, updated_at, spec) FROM stdin;
00000000000000000000000SMS	1	2027-01-01 02:08:23.079+00	2027-01-01 02:08:23.079+00	{"mail": null, "doubt": {"bulk": "await-receipt", "normal": "await-receipt", "urgent": "resend"}, "country": "GB", "keepDays": 3650, "validityMinutes": 10080}
\.
COPY public.statistics_counter (series_id, at, since, epoch, connections, packets_in, packets_out, bytes_in, bytes_out, active_connections, inactive_connections, persistent_connections) FROM stdin;
1	2027-01-01 02:17:08+00	2027-01-01 02:07:31+00	1798769240481	0	0	0	0	0	0	0	0
15	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
2	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
3	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
14	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
4	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
13	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
5	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
16	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
6	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
12	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
7	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
11	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
8	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
17	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
10	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
9	2027-01-01 02:08:28+00	2027-01-01 02:08:28+00	1798769308067	0	0	0	0	0	0	0	0
18	2027-01-01 02:13:34+00	2027-01-01 02:13:34+00	1798769614669	0	0	0	0	0	0	0	0
\.
COPY public.statistics_hour_1796256000 (at, connections, packets_in, packets_out, bytes_in, bytes_out, series_id, seconds, active_connections, inactive_connections, persistent_connections) FROM stdin;
\.
COPY public.statistics_hour_1798848000 (at, connections, packets_in, packets_out, bytes_in, bytes_out, series_id, seconds, active_connections, inactive_connections, persistent_connections) FROM stdin;
\.
COPY public.statistics_minute_1798761600 (at, connections, packets_in, packets_out, bytes_in, bytes_out, series_id, seconds, active_connections, inactive_connections, persistent_connections) FROM stdin;
2027-01-01 02:07:00+00	0	0	0	0	0	1	29	0	0	0
2027-01-01 02:08:00+00	0	0	0	0	0	1	60	0	0	0
2027-01-01 02:09:00+00	0	0	0	0	0	1	60	0	0	0
2027-01-01 02:10:00+00	0	0	0	0	0	1	60	0	0	0
2027-01-01 02:11:00+00	0	0	0	0	0	1	60	0	0	0
2027-01-01 02:12:00+00	0	0	0	0	0	1	60	0	0	0
2027-01-01 02:13:00+00	0	0	0	0	0	1	61	0	0	0
2027-01-01 02:14:00+00	0	0	0	0	0	1	60	0	0	0
2027-01-01 02:15:00+00	0	0	0	0	0	1	60	0	0	0
\.
COPY public.statistics_minute_1798848000 (at, connections, packets_in, packets_out, bytes_in, bytes_out, series_id, seconds, active_connections, inactive_connections, persistent_connections) FROM stdin;
\.
COPY public.statistics_roll_up (grain, done_until) FROM stdin;
hour	2027-01-01 02:00:00+00
minute	2027-01-01 02:16:00+00
\.
COPY public.statistics_second_1798765200 (at, connections, packets_in, packets_out, bytes_in, bytes_out, series_id, seconds, active_connections, inactive_connections, persistent_connections) FROM stdin;
\.
COPY public.statistics_second_1798765800 (at, connections, packets_in, packets_out, bytes_in, bytes_out, series_id, seconds, active_connections, inactive_connections, persistent_connections) FROM stdin;
\.
COPY public.statistics_second_1798766400 (at, connections, packets_in, packets_out, bytes_in, bytes_out, series_id, seconds, active_connections, inactive_connections, persistent_connections) FROM stdin;
\.
COPY public.statistics_second_1798767000 (at, connections, packets_in, packets_out, bytes_in, bytes_out, series_id, seconds, active_connections, inactive_connections, persistent_connections) FROM stdin;
\.
COPY public.statistics_second_1798767600 (at, connections, packets_in, packets_out, bytes_in, bytes_out, series_id, seconds, active_connections, inactive_connections, persistent_connections) FROM stdin;
\.
COPY public.statistics_second_1798768200 (at, connections, packets_in, packets_out, bytes_in, bytes_out, series_id, seconds, active_connections, inactive_connections, persistent_connections) FROM stdin;
\.
COPY public.statistics_second_1798768800 (at, connections, packets_in, packets_out, bytes_in, bytes_out, series_id, seconds, active_connections, inactive_connections, persistent_connections) FROM stdin;
2027-01-01 02:07:31+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:32+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:33+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:34+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:35+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:36+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:37+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:38+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:39+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:40+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:41+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:42+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:43+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:44+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:45+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:46+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:47+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:48+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:49+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:50+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:51+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:52+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:53+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:54+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:55+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:56+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:57+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:58+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:07:59+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:00+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:01+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:02+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:03+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:04+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:05+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:06+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:07+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:08+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:09+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:10+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:11+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:12+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:13+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:14+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:15+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:16+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:17+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:18+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:19+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:20+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:21+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:22+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:23+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:24+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:25+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:26+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:27+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	15	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	2	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	3	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	14	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	4	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	13	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	5	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	16	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	6	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	12	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	7	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	11	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	8	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	17	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	10	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	9	1	0	0	0
2027-01-01 02:08:28+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:29+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:30+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:31+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:32+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:33+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:34+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:35+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:36+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:37+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:38+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:39+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:40+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:41+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:42+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:43+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:44+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:45+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:46+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:47+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:48+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:49+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:50+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:51+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:52+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:53+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:54+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:55+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:56+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:57+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:58+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:08:59+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:00+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:01+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:02+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:03+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:04+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:05+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:06+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:07+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:08+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:09+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:10+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:11+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:12+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:13+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:14+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:15+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:16+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:17+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:18+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:19+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:21+00	0	0	0	0	0	1	2	0	0	0
2027-01-01 02:09:22+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:23+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:24+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:25+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:26+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:27+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:28+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:29+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:30+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:31+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:32+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:33+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:34+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:35+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:36+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:37+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:38+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:39+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:40+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:41+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:42+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:43+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:44+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:45+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:46+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:47+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:48+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:49+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:50+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:51+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:52+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:53+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:54+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:55+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:56+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:57+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:58+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:09:59+00	0	0	0	0	0	1	1	0	0	0
\.
COPY public.statistics_second_1798769400 (at, connections, packets_in, packets_out, bytes_in, bytes_out, series_id, seconds, active_connections, inactive_connections, persistent_connections) FROM stdin;
2027-01-01 02:10:00+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:01+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:02+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:03+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:04+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:05+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:06+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:07+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:08+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:09+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:10+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:11+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:12+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:13+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:14+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:15+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:16+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:17+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:18+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:19+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:20+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:21+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:22+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:23+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:24+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:25+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:26+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:27+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:28+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:29+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:30+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:31+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:32+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:33+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:34+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:35+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:36+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:37+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:38+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:39+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:40+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:41+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:42+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:43+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:44+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:45+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:46+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:47+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:48+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:49+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:50+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:51+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:52+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:53+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:54+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:55+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:56+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:57+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:58+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:10:59+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:00+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:01+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:02+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:03+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:04+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:05+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:06+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:07+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:08+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:09+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:10+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:11+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:12+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:13+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:14+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:15+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:16+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:17+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:18+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:19+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:20+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:21+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:22+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:23+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:24+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:25+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:26+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:27+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:28+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:29+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:30+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:31+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:32+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:33+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:34+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:35+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:36+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:37+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:38+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:39+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:40+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:41+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:42+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:43+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:44+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:45+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:46+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:47+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:48+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:49+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:50+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:51+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:52+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:53+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:54+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:55+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:56+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:57+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:58+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:11:59+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:00+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:01+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:02+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:03+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:04+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:05+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:06+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:07+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:08+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:09+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:10+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:11+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:12+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:13+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:14+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:15+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:16+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:17+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:18+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:19+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:20+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:21+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:22+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:23+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:24+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:25+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:26+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:27+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:28+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:29+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:30+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:31+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:32+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:33+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:34+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:35+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:36+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:37+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:38+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:39+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:40+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:41+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:42+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:43+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:44+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:45+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:46+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:47+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:48+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:49+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:50+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:51+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:52+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:53+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:54+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:55+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:56+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:57+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:58+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:12:59+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:00+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:01+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:02+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:03+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:04+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:05+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:06+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:07+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:08+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:09+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:10+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:11+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:12+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:13+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:14+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:15+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:16+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:17+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:18+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:19+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:20+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:21+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:22+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:23+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:24+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:25+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:26+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:27+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:28+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:29+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:30+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:31+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:32+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:33+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:34+00	0	0	0	0	0	18	2	0	0	0
2027-01-01 02:13:34+00	0	0	0	0	0	1	2	0	0	0
2027-01-01 02:13:35+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:36+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:37+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:38+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:39+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:40+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:41+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:42+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:43+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:44+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:45+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:46+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:47+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:48+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:49+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:50+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:51+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:52+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:53+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:54+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:55+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:56+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:57+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:58+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:13:59+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:00+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:01+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:02+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:03+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:04+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:05+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:06+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:07+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:08+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:09+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:10+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:11+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:12+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:13+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:14+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:15+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:16+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:17+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:18+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:19+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:20+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:21+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:22+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:23+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:24+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:25+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:26+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:27+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:28+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:29+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:30+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:31+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:32+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:33+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:34+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:35+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:36+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:37+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:38+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:39+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:40+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:41+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:42+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:43+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:44+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:45+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:46+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:47+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:48+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:49+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:50+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:51+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:52+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:53+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:54+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:55+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:56+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:57+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:58+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:14:59+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:00+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:01+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:02+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:03+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:04+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:05+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:06+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:07+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:08+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:09+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:10+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:11+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:12+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:13+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:14+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:15+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:16+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:17+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:18+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:19+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:20+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:21+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:22+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:23+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:12+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:13+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:14+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:18+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:19+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:20+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:39+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:40+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:41+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:45+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:46+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:47+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:24+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:25+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:26+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:27+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:28+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:29+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:39+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:40+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:41+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:51+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:52+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:53+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:54+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:55+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:56+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:03+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:04+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:05+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:30+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:31+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:32+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:42+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:43+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:44+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:30+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:31+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:32+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:33+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:34+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:35+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:36+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:37+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:38+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:42+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:43+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:44+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:45+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:46+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:47+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:48+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:49+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:50+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:57+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:58+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:15:59+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:00+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:01+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:02+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:06+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:07+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:08+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:09+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:10+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:11+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:15+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:16+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:17+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:21+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:22+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:23+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:24+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:25+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:26+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:27+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:28+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:29+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:33+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:34+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:35+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:36+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:37+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:38+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:48+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:49+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:50+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:51+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:52+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:53+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:54+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:55+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:56+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:57+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:58+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:16:59+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:17:00+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:17:01+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:17:02+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:17:03+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:17:04+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:17:05+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:17:06+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:17:07+00	0	0	0	0	0	1	1	0	0	0
2027-01-01 02:17:08+00	0	0	0	0	0	1	1	0	0	0
\.
COPY public.statistics_second_1798770000 (at, connections, packets_in, packets_out, bytes_in, bytes_out, series_id, seconds, active_connections, inactive_connections, persistent_connections) FROM stdin;
\.
COPY public.statistics_series (id, machine_id, service_id, server_id, created_at) FROM stdin;
1	01MB7G0TF7ZB46C3MS0F9JS6EC			2027-01-01 02:07:33.071594+00
2	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2CNX7SDPDPSM4NR5GNW2	01MB7G2MVX3C7PD91FQQJB97HY	2027-01-01 02:08:43.404689+00
3	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2CNX7SDPDPSM4NR5GNW2	01MB7G2MVX3C7PD91FQQJB97HZ	2027-01-01 02:08:43.404689+00
4	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2CPPXP9BRNNSBTJBA316	01MB7G2MXFVAATPRBT2674P4N1	2027-01-01 02:08:43.404689+00
5	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2CPQP6HFV0H7A4DPFRM8	01MB7G2MY1ZRB18Y5KVSRASCZ7	2027-01-01 02:08:43.404689+00
6	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2N24D2XM61M0ZX8A3VKR	01MB7G2N37SF0DTQ6YWZMB6YYH	2027-01-01 02:08:43.404689+00
7	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2NAJZTKGVX8ZHWSA0KFP	01MB7G2NBZ0RMREKJJARFN93Q9	2027-01-01 02:08:43.404689+00
8	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2ND25BJ4N2SBJ9WJH5WA	01MB7G2NENNARS40P7R0JEEW82	2027-01-01 02:08:43.404689+00
9	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2P85HXMB4R07G8EV6N3M	01MB7G2P8NTGE3BY1N8GTCHPEV	2027-01-01 02:08:43.404689+00
10	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2P85HXMB4R07G8EV6N3M		2027-01-01 02:08:43.404689+00
11	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2ND25BJ4N2SBJ9WJH5WA		2027-01-01 02:08:43.404689+00
12	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2NAJZTKGVX8ZHWSA0KFP		2027-01-01 02:08:43.404689+00
13	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2CPQP6HFV0H7A4DPFRM8		2027-01-01 02:08:43.404689+00
14	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2CPPXP9BRNNSBTJBA316		2027-01-01 02:08:43.404689+00
15	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2CNX7SDPDPSM4NR5GNW2		2027-01-01 02:08:43.404689+00
16	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2N24D2XM61M0ZX8A3VKR		2027-01-01 02:08:43.404689+00
17	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2NSAPA5P6YGZCTP43TVC		2027-01-01 02:08:43.404689+00
18	01MB7G0TF7ZB46C3MS0F9JS6EC	01MB7G2NSAPA5P6YGZCTP43TVC	01MB7G2P7DNVPJMVKWNTB9SQSY	2027-01-01 02:14:19.36735+00
\.
COPY public.store (id, revision, created_at, updated_at, tags, name, description, kind, node_id, size_bytes, device, servers, path, nfs_version, fsid, is_default, replica, quota_path) FROM stdin;
01MB7G2CPS6BQF60XFRKWNE7CZ	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	{managed-by:apply/default}	main		machine	01MB7G02V6JE7F0GWAXMRHJF35	10737418240	\N	\N	\N	\N	31543700	f	\N	\N
\.
COPY public.store_usage (store_id, hour, used_bytes, total_bytes) FROM stdin;
01MB7G2CPS6BQF60XFRKWNE7CZ	2027-01-01 02:00:00+00	0	10737418240
\.
COPY public.touched_row (id) FROM stdin;
\.
COPY public.unasked_address (address_id) FROM stdin;
\.
COPY public.upload_identity (is_only, identity) FROM stdin;
t	{"hostKeys": [{"publicKey": "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFXWhEDXnUCoqkcsN/DzgPD5Cr55W2KghvYrPOlUZ3Yz", "privateKey": "sealed:sw8myyhJBLkygIlI6YmaEInd8IvRs0CQ8q8W68AX/qK3EAE120hZG8+XHIcTUoCcjtIonXdW+hh3ZSPS6OAJOVIut83g/TQwQnOWWG1ihuLuuqugTqKVMd8AM2VEyxJeKsV2L/Rvm2dBchgVH2MwKNx7KNUgoKSPw45Z12jExSe/ZWjZs0TqxQpCREDKm8FFvG7IgYx/v4xAHTbMoFRoeqTYv5e+x+ZlWwiCWOW2Je9GK1+MhhIR2RBsAUdhq5YrXnbcsAuNZmw/LZKu9j9cxFAyOyfgpgAf3k6TEQn4pmyY9QLUmZhxGTTzCjj15N3Yc8qTrx5MLKY+iNk+FkSfxyfczQl2SCSik/vf6OuvpcPNl7gK8Ys1CIjLcCmix8V5ma8UYiQYc5rvhNMLfVgu8HTbWa2UxEFKfyrYEao1iwiJwsEb9DdHa6MKOCEza1Y/J6MqD4Jwv1tb+MB33jafRCqZIslvL8Qa0ptB+GFRaIG9JeF6IAn+uEHpGa4XTN5enS3ZKszH0yRqbxhkxD8XwTYCmbGkQlGd2UzkQ20Nng=="}, {"publicKey": "ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAABgQDjvcxUXshbAtJKOdxCIZlSPy0gQQEUE9E87OP3hDOZWObyWBBGEj1BN+FArTiSKcX1/kwNFMlhTyaGTOCut5YFjT7g5RdLGpNkxp52k+zvBHrxQXb/9usT1sIzVOwLSHuyB7oTYOCHoaixfSfpIUp53HTnWWGNaxmUoJQwsUByf4Ulw4xDYkwxCsueHJs90iWu8Jwcu5p+HfNdXNqDLmzcnLrvwpYWXVQE7Up5lzoOUU8IbXLRRJVOvJb8TpmMI3qt6Z1MIZol1d7c7gcEHOeZCBCXwKynrgZa2m5LKDNuFmtEUdbuGh7er9hn4MMnW7+pU5tM0NofWx2dT3wUGWOu02xImS9/Tc2VnSkCLPiKCyWe3jic5HESjCDHdheZCl0MSIWKNKDo5o7xWBTMCYyB5EIrbnYmP1S7ljptJreQpQ0Knpkzf/n7nss3GRanbLXTAEVYg+u5xrUH/Kk4X01VVSOdcgsb7sMp9u2bUIqMt9I0o/H7s8mWl+iGDTCHhac=", "privateKey": "sealed:yCfqBfVVpizQyNZ5C7Fpyqv1OCbEF1UC7v1TkaPwBQkFADEuu+xpM+XFBXkakGxaL9escYkpzMy1XgK67A+HE8LPpVvWapqvb6rvpU+hRQvFmgppPwxht2UvT01IAS6mwgn5wqPJYmQGqN25dW1h95F7pEnGnqRoQXPBwjj9IT8JqMQnq3kJEKDx/byBlWMoMyq0wKCZ2wMQFZ1h7ra3frSkeHXzNEqUXMy4w0u7nyUk12r4oKOPHsCh1BNpcB1d2h38Iz5BfKuv2i+fSdKhy5rp4WUyDlmphoeYDMwJhAG0eFIg9eFpuKfg4nIPUjrVD/lDwbP53M+fHZca1pYWHKQdY3Aq2xj4wRdmAYyUG2QcCxV3PspN4D8j4n11ZWEM1Kb1cI5EhWQ5gXGHgfNyAY6tCEsJkK+UdhEZmWNcdzbMud/pomKOzoZN5miB1vX7/0SZduXoEVLof2qB7cyAIIY1E9EPQTG9tR8NDhpLZWDOeBVnwxQisx3D/bu6NdyJgT0d3VY/TnJIRfJhgB0+8y1RrpmfQappXHBMZ2Krz6GtiMcXfTcYQvMlJgjKoeZuRKEsuSloNIgXLIjPpKKWHg50CqzR+k8Ywy7PNqMDqRQZCthVP+jbOchFxqb4pAqwVRHTIVEa7iW4YiEX5/liTtZQDM7aDOTd28QDAaFdpWdJ8WaCTm6ti5Vq1JTYNBRy8TE2XAs0xVa59d/toIXz2++lDiwYTJPJFOPNNAVwrNxt77ClZBRJPziRE6IKbGcRVzNSdtItJSy2/vfztYQDNcwasCG4hQW1Vj18GOO4lwrz2ukQP10egL/S/LTun/GhgABwKiJCfy2U5Q0oFwMdBZ4RoO7tZCV9fQaLeNjDC5AMZ1fIMPYIBn3aM6VgZiWl1IF2N0PZms3mhzV7DntHt2Ee1hNoJc8otM9E0RkhxtCox126ta3sIeGjyQsAS6EHWvebEsMdlHmM6JybN9BCqtNmw4VdKP/XuK+feSjfqRDzDtiMx9/3KQU4MvuMrYq3eYGqrb2JTa2huJTKJmZOQS/byV/TvygKubC6poYmO6gVC49BrWMPURhgJfaDZNe7cyK/XXbNPWzjeIddEfUwWlXCbMEhCiQTL7AXH9XCW7GYQT7RvO1pf24verSEqryUxGuc/No5McXL1TPweoPtMcyfS2TJMiq40wYzPFrni5x/VTcQ2Qp+L0vH6qehC0Pqj9zQ5TmFeJtUTxj1m7wBx4yXZWQ3z2nKOkuiXYq5AMl4Vw/IuqxdFen3a3QVY4nO0xvnwWOi8s6mLwLlHZ28zKxMJ0HsK9oWvCOs42a07m0WyGE5tMzYFqApmJl2ZI7Lpafoaq5R5NS6Hb3FeB2pIySZEGd+DU9i1JdewP5ScqrvQt2w7aeTTXyetPX9rmHLVhZ4mFxmqqopqSzR+s75PMwzml/9xr/r7NV8ZR+r2Gt2Np9kuFUOUwU+2pvCuO5U81WbMZ0H9qPIEpT99c0XPjg5oiCHYHW5R3R5Um/Jf9F6L7X4k8rEqPWy2OR3KtGqF6C4IYtbme61rnfJ2Kz9OsA+jBMdXNF/3GyP43xA4YGejZrdYNLkmaAXO7mA6VLZ/tIci+PC2xGxr6Jcuar+n8zLjxjgCkD2qujRzt5u9spGfKDu0NtQzFjm1ceakhlnOiOLrLhDrRUt7Oh3NGXjmN3WjRU8YOuFOvXn+l5nL9zyMv6xWHwTM7IbZo85uwrFWawIN6Xkg7nGeHGDVl4mMi+22ceo/KxzXrcJXfJnaCM5IIyGHNBUKouN/H97HyLHoDroHgbeOp8v7rYAo9qgkbgSJdyCqw0P7cmdzOZGCxs4M1r7+SP3204rw0DYsag22fm638nywiDYf9aGFgPg+14MgEXQXMFactdL9EP8y8l5R031l8c0I/YJzh2w1XhefMD/aoUJBC5BVj/Uu+otpNYF3olzZQH21RGDbBW6V255W0qtnkDw5Wpkptsq4gDY5X/yIVsyvuYDId8JZfltjJhRaDOlKr6s3H2hxIaGsa8+dN2F+PX9kPKLnIWCO5fD/7kfpjXoxYWUidP2wRnvm/dkPBLtFXQQi0DlRAq+aHlK57yVYuEiNL8YXyUigAhBnWTap0Dy1A4p4WehHt68YbxCon1+wZUPnKYfrrBgiH9I+czyUQQYfZkgNMGCJFweH/i93oAGqOvmBlw+2sbxIUf/nLIOMTUJECdxeVgLhP8s2ahpvyDvgIPwzFo9p2uxu6wYPGCoE1rtwVBujwvChX+fBeHe8E65NkHqhasG3FtusOIkPcwVilE7A9C3rahdnnZCB5hlGLZhY4zk2qGjX2K0tX/jqLstE7OqCgQl4GaFcFTEwTg792HMh/yBR3vbFHFN+IhESbr0BR3Wfyo50Dbwi8nEWSv332SvIXskE0bQWOYCwglGh0MZONiJb6jur/6jQ7+KxRGEFHfJa2gJpqIk6GLQsyHYNuH21gmTBXmsMAmAg94crNdjZrmavC7mMgBwU8a3ofM6kXsAOF1GgCZnLv85lQF9x1+Q4g/Tgakmmup5H19b091VTyxRZ/B1OwWXir9z2CTWVIB1oZ0dUaHhYW0LOKPO7Lt2GdIHi4Sp8o+7GaUiBm6qSJgHvztfgnwp95ae+8nEjai+XHAyXeUX+YZZaEehg39T+ddymd9K3ihz6P+ZfuMFNzVMDTmAhaGzhEx9reKknbW4aMPKtZq10j5SgAEP7V0+XLx3hrkj1W5bmPNACxo5IpP6mQF/mnSjXCUCBRSAkEsLQex+BEr+ELTZrU3J9S46tv8W84Ky3r3A19dUsFXn1rUqgpEuOi/NZwb0DIXKxbju9sWgsl3QIBNLXm2BXk8gB+v+TtAKiKwXihyz/qMxFU/8nyduOFz9XaxaNYc32UCj1IJD+F9XVs9GrehhMEY87k1tTfHSoKRG/mgXWYAJLmYb/ciNuqjj+RgCC7Bj9vgrDh1uS9deflrTkuna+zDpbbfnwPZKJXGRKxL2ImUnjY3vF3jOB7iRkmktn69w9lssAYmZaTYkjieLt3exYexXbCHWzjMcIyjQRp2KeiS38dnP008P61AAvvj1muJkc1bmD7/Y03LpQNmE31XbgNw/hk8ADYuRqlG9+VGa5hYUfstrK/Yl5003mqTQFjEbWxyD3rR/zkxhy7nKv7hMuTDCgnvz+QromDcyKyubXhgnUuRj+NnNsa3Cm5ha6I9tAijCeCM/gyqO3Sk0h6mGqSG2YljOOA5CCK7DeSdXaJStCvQzQxvN3c/V2BD26hhLLif0vpeOlOSxyoMTohbdURiKxAw7cSeyLTg="}], "certificate": {"keyPem": "sealed:rW3/+M8RMnVMlL+7w6es/+F6Qd+0aOqhLOEmSVg6Rz3NBuzgpkuPf0dT5EdBUrLnoz1vJXiwSdMhJjoUk98MRqQYzHQtDirrVEv053nH759tS2j+mr5QGfwo/mAnRA4iodI8BKrOr4cPY0MIwOqFLOlEeYOXuefocam5kkScu9UhdSrQ4vd2dXfKZ5VsEWelK134QK8tJTBLO6nUE6htU35Nywj5mI1SCGNNeTaY+7tgjaQnp6CdfVVR9eNkm22VlyfiSnTiQVjDVcnIIqyrSRnQ4mgYJ8O71IeB3d07lZ5FeRKVUMpCwLGBSJDQUhhWdqRL00v5vQYxVzaUSpXwiVAs9fqMSJNFT/x7aL0=", "certificatePem": "-----BEGIN CERTIFICATE-----\\nMIIBUjCB+aADAgECAhBUcPHve1vWiuywl7DgI/eUMAoGCCqGSM49BAMCMA8xDTAL\\nBgNVBAMTBEZUUFMwIBcNMjYxMjMxMDIwNzU4WhgPMjA1NjEyMjQwMjA3NThaMA8x\\nDTALBgNVBAMTBEZUUFMwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARCV7q5/S32\\nSRFxkAUIZG0FvAYEMKZ5kP52mVJylU5efBlQ1bIrm2dhsfjUFmGDW8qW2AU7TPMx\\ny1ipQZ3RXqUWozUwMzAMBgNVHRMBAf8EAjAAMA4GA1UdDwEB/wQEAwIHgDATBgNV\\nHSUEDDAKBggrBgEFBQcDATAKBggqhkjOPQQDAgNIADBFAiAzt63cJbJoNNg9LDlE\\niQVDW7AxTLYa4+H6rhFQ0CxaPgIhANO9UsZxV9f95XOmmw51rFHSCJ+M8U1UJrVS\\n0wu4f2rS\\n-----END CERTIFICATE-----\\n"}}
\.
COPY public.user_sources (id, revision, created_at, updated_at, ldap, ldap_secret, oidc, oidc_secret) FROM stdin;
01KCX4DJ00VSERS0VRCES00000	1	2027-01-01 02:05:28.632+00	2027-01-01 02:05:28.632+00	{}	\N	{}	\N
\.
COPY public.virtual_service (id, revision, created_at, updated_at, name, kind, family, protocol, address, port, firewall_mark, scheduler, scheduler_flags, persistence, one_packet, is_enabled, tags, health, pool, director_ids, policy_id, overrides, addresses, ports) FROM stdin;
01MB7G2CNX7SDPDPSM4NR5GNW2	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	shop	address	ipv4	tcp	198.51.100.80	80	\N	wrr	{}	{"engine": null, "prefixLength": 32, "timeoutSeconds": 600}	f	t	{managed-by:apply/default}	{"checks": [{"body": null, "fall": 3, "host": null, "kind": "http", "name": "check", "path": "real-server", "port": null, "rise": 2, "expect": null, "method": "GET", "target": "/health", "headers": [], "inverse": false, "statuses": [{"to": 399, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}	{"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}	\N	01MB7G2CKWT5YA6K2VWX8WM58J	{health}	\N	\N
01MB7G2CPPXP9BRNNSBTJBA316	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	names	address	ipv6	udp	2001:db8::80	53	\N	sh	{}	\N	f	t	{managed-by:apply/default}	{"checks": [], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}	{"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}	\N	\N	{scheduler}	\N	\N
01MB7G2CPQP6HFV0H7A4DPFRM8	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	marked	firewall-mark	ipv4	\N	\N	\N	7	wlc	{}	\N	f	t	{managed-by:apply/default}	{"checks": [], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}	{"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}	\N	\N	{}	\N	\N
01MB7G2N24D2XM61M0ZX8A3VKR	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	web-198-51-100-81	ports	ipv4	\N	198.51.100.81	\N	1140916224	wlc	{}	{"engine": null, "prefixLength": 32, "timeoutSeconds": 300}	f	t	{}	{"checks": [{"body": null, "fall": 3, "host": null, "kind": "http", "name": "check", "path": "real-server", "port": 80, "rise": 2, "expect": null, "method": "GET", "target": "/.well-known/directorate/health", "headers": [], "inverse": false, "statuses": [{"to": 200, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}	{"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}	\N	\N	{persistence,health}	{198.51.100.81}	{tcp/80,tcp/443}
01MB7G2NAJZTKGVX8ZHWSA0KFP	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	sftp-198-51-100-81	address	ipv4	tcp	198.51.100.81	2222	\N	wlc	{}	{"engine": null, "prefixLength": 32, "timeoutSeconds": 600}	f	t	{for:upload-accounts}	{"checks": [{"tls": {"ca": null, "key": null, "verify": false, "serverName": null, "certificate": null}, "fall": 3, "kind": "tcp", "name": "check", "path": "real-server", "port": null, "rise": 2, "send": null, "expect": "^SSH-", "inverse": false, "security": "none", "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}, {"body": null, "fall": 3, "host": null, "kind": "http", "name": "health-page", "path": "real-server", "port": 80, "rise": 2, "expect": null, "method": "GET", "target": "/.well-known/directorate/health", "headers": [], "inverse": false, "statuses": [{"to": 200, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}	{"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}	\N	\N	{persistence,health}	\N	\N
01MB7G2ND25BJ4N2SBJ9WJH5WA	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	ftps-198-51-100-81	ports	ipv4	\N	198.51.100.81	\N	1140916225	wlc	{}	{"engine": null, "prefixLength": 32, "timeoutSeconds": 600}	f	t	{for:upload-accounts}	{"checks": [{"tls": {"ca": null, "key": null, "verify": false, "serverName": null, "certificate": null}, "fall": 3, "kind": "ftp", "name": "check", "path": "real-server", "port": 21, "rise": 2, "password": null, "security": "none", "username": null, "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}, {"body": null, "fall": 3, "host": null, "kind": "http", "name": "health-page", "path": "real-server", "port": 80, "rise": 2, "expect": null, "method": "GET", "target": "/.well-known/directorate/health", "headers": [], "inverse": false, "statuses": [{"to": 200, "from": 200}], "timeoutMs": 1000, "intervalMs": 2000, "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}	{"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}	\N	\N	{persistence,health}	{198.51.100.81}	{tcp/21,tcp/50000-50999}
01MB7G2NSAPA5P6YGZCTP43TVC	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	dns-udp-198-51-100-53	address	ipv4	udp	198.51.100.53	53	\N	wlc	{}	\N	t	t	{for:dns}	{"checks": [{"fall": 3, "kind": "dns", "name": "check", "path": "real-server", "port": null, "rise": 2, "queryName": "health.directorate.invalid", "queryType": "TXT", "timeoutMs": 1000, "transport": "udp", "intervalMs": 2000, "expectRecord": "serving", "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}	{"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}	\N	\N	{health}	\N	\N
01MB7G2P85HXMB4R07G8EV6N3M	1	2027-01-01 02:08:19.84+00	2027-01-01 02:08:19.84+00	dns-tcp-198-51-100-53	address	ipv4	tcp	198.51.100.53	53	\N	wlc	{}	\N	f	t	{for:dns}	{"checks": [{"fall": 3, "kind": "dns", "name": "check", "path": "real-server", "port": null, "rise": 2, "queryName": "health.directorate.invalid", "queryType": "TXT", "timeoutMs": 1000, "transport": "tcp", "intervalMs": 2000, "expectRecord": "serving", "jitterPercent": 10, "sourceAddress": null}], "combine": "all", "passive": null, "warmUpMs": 0, "onFailure": "auto", "initialState": "first-result"}	{"quorum": null, "feedback": null, "slowStart": null, "watermarks": null, "panicPercent": 1, "sorryServers": []}	\N	\N	{health}	\N	\N
\.
COPY public.watch (is_only, looked_at, gaps) FROM stdin;
t	2027-01-01 02:17:03.393+00	[]
\.
COPY public.webhook (id, revision, created_at, updated_at, name, url, event_types, severities, subject_id, is_enabled, disabled_reason, secrets, tags) FROM stdin;
01MB7G2V1KZ4PPYH43AVZP3R2R	1	2027-01-01 02:08:26.61+00	2027-01-01 02:08:26.61+00	chat	https://hooks.example/directorate	{}	{error}	\N	f	\N	[{"sealed": "cjL0eXJ5610ACFqyZSz8ZAFYe1lb+xqsIh41bomwlunu0YPsXZ0ZgxmmWeK6tL3C105dsbYta70BZ1mIJl3NPHe07Fb34EN58XslSwZt", "createdAt": "2027-01-01T02:08:26.608Z", "expiresAt": null}]	{managed-by:apply/default}
\.
COPY public.webhook_delivery (id, webhook_id, event_position, message_id, type, payload, state, attempts, log, created_at, next_attempt_at, finished_at) FROM stdin;
\.
COPY public.webhook_position (only_one, "position") FROM stdin;
t	233
\.
COPY public.writer_role_order (role_id, lock, move, last_drill, stays_with_id) FROM stdin;
\.
COPY public.writer_role_switch (id, role_id, fingerprint, certificate) FROM stdin;
01MB7G3307FH06WATBMCKTQXWZ	01MB7G2RP14G8C3JS30XG3JXT9	5 2027-01-01T02:08:33.073Z	{"at": "2027-01-01T02:08:33.073Z", "id": "01MB7G3307FH06WATBMCKTQXWZ", "to": {"name": "mail-1", "nodeId": "01MB7FZAA708AY1TM29Y2DNS3N"}, "from": null, "kind": "writer-role", "cause": "start", "epoch": 5, "gapMs": null, "roleId": "01MB7G2RP14G8C3JS30XG3JXT9", "isDrill": false, "roleName": "mail", "decidedBy": "voters", "orderedBy": null, "confirmedBy": null, "connectionsKept": null, "connectionsLost": null}
01MB7G5YQBNBFMH3GYG0PETC4E	01MB7G2CSDT0E9H2BE0BQMJRZY	8 2027-01-01T02:09:49.848Z	{"at": "2027-01-01T02:09:49.848Z", "id": "01MB7G5YQBNBFMH3GYG0PETC4E", "to": {"name": "web-1", "nodeId": "01MB7G02V6JE7F0GWAXMRHJF35"}, "from": null, "kind": "writer-role", "cause": "start", "epoch": 8, "gapMs": null, "roleId": "01MB7G2CSDT0E9H2BE0BQMJRZY", "isDrill": false, "roleName": "mail-main", "decidedBy": "voters", "orderedBy": null, "confirmedBy": null, "connectionsKept": null, "connectionsLost": null}
\.
COPY sms.campaign (id, created_by, send_at, body) FROM stdin;
\.
COPY sms.count (day, kind, subject, machine_id, messages, parts) FROM stdin;
2027-01-01	accepted	01MB7G2CTCEEVHAYP9G4XFM6R0	01MB7FZQY7PKVR7CGXGH89X2DG	8	9
2027-01-01	sent	01MB7G2CTEY3JBKHDXY7447ZWQ	01MB7FZQY7PKVR7CGXGH89X2DG	7	8
\.
COPY sms.gateway (machine_id, epoch, is_open, opened_at, heard_at, keep_days, status, keep_binds) FROM stdin;
01MB7FZQY7PKVR7CGXGH89X2DG	12	t	2027-01-01 02:14:13.288682+00	2027-01-01 02:17:08.646265+00	3650	{"at": "2027-01-01T02:17:08.636Z", "binds": [], "links": [{"id": "01MB7G2CTEY3JBKHDXY7447ZWQ", "binds": 1, "since": "2027-01-01T02:08:29.099Z", "state": "connected", "detail": "it works", "queued": 0, "window": 10, "refused": 0, "inFlight": 0, "perSecond": 0}, {"id": "01MB7G2CTF0G5482849FZMTNTG", "binds": 0, "since": "2027-01-01T02:08:28.098Z", "state": "connected", "detail": "it works", "queued": 0, "window": 10, "refused": 0, "inFlight": 0, "perSecond": 0}], "spool": {"fault": null, "messages": 0}, "state": "serving", "demand": [], "detail": "The gateway is accepting messages.", "queued": 0, "version": "0.3.0", "unreachableIds": ["01JXYZ0000000000000000000S"], "acceptedPerSecond": 0, "oldestQueuedSeconds": 0}	\N
\.
COPY sms.late_change (id, former, state) FROM stdin;
\.
COPY sms.lease (link_id, machine_id, epoch, since) FROM stdin;
01MB7G2CTEY3JBKHDXY7447ZWQ	01MB7FZQY7PKVR7CGXGH89X2DG	12	2027-01-01 02:14:15.892491+00
\.
COPY sms.link_term (link_id, arbiter_id, epoch) FROM stdin;
01MB7G2CTEY3JBKHDXY7447ZWQ	01MB7G2S05VF0849NRQKTGJF4E	29
\.
COPY sms.message (id, account_id, class, state, sender, recipient, body, encoding, part, parts, via, doubt, tells, key, route_id, link_id, provider_id, epoch, attempts, accepted_at, due_at, expires_at, doubted_in, is_doubled, history, claim, part_link_id, part_ids, delivered_ids, options, campaign_id) FROM stdin;
01MB7GJH96S215NXPNGNT38VM4	01MB7G2CTCEEVHAYP9G4XFM6R0	normal	delivered	SHOP	447700900103	Do you want tea?	gsm7	\N	1	http	await-receipt		\N	01MB7G2CTGBSXQJ7B8EZNT2RJ7	01MB7G2CTEY3JBKHDXY7447ZWQ	old-1	\N	1	2027-01-01 02:17:00.986597+00	2027-01-01 02:17:01.024924+00	2027-01-08 02:17:00.986597+00	\N	f	{"(sending,\\"2027-01-01 02:17:00.986597+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)","(sent,\\"2027-01-01 02:17:01.024924+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)","(delivered,\\"2027-01-01 02:17:01.054237+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)"}	\N	\N	\N	\N	\N	\N
01MB7GJJ99BMMF5FBXCXFFHMYJ	01MB7G2CTCEEVHAYP9G4XFM6R0	normal	sent	SHOP	447700900102	Still on its way	gsm7	\N	1	http	await-receipt		\N	01MB7G2CTGBSXQJ7B8EZNT2RJ7	01MB7G2CTEY3JBKHDXY7447ZWQ	old-2	\N	1	2027-01-01 02:17:01.995006+00	2027-01-01 02:17:02.019713+00	2027-01-08 02:17:01.995006+00	\N	f	{"(sending,\\"2027-01-01 02:17:01.995006+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)","(sent,\\"2027-01-01 02:17:02.019713+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)"}	\N	\N	\N	\N	\N	\N
01MB7GJJ9YB08WBMAK805YNYQC	01MB7G2CTCEEVHAYP9G4XFM6R0	normal	delivered	SHOP	447700900101	Your code is 1234.	gsm7	\N	1	http	await-receipt		\N	01MB7G2CTGBSXQJ7B8EZNT2RJ7	01MB7G2CTEY3JBKHDXY7447ZWQ	old-3	\N	1	2027-01-01 02:17:02.021921+00	2027-01-01 02:17:02.058867+00	2027-01-08 02:17:02.021921+00	\N	f	{"(sending,\\"2027-01-01 02:17:02.021921+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)","(sent,\\"2027-01-01 02:17:02.058867+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)","(delivered,\\"2027-01-01 02:17:02.073911+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)"}	\N	\N	\N	\N	\N	\N
01MB7GJJB60B1CS3W4N7K34X7R	01MB7G2CTCEEVHAYP9G4XFM6R0	normal	delivered	SHOP	447700900101	Your code is 1234.	gsm7	\N	1	http	await-receipt		http order-17	01MB7G2CTGBSXQJ7B8EZNT2RJ7	01MB7G2CTEY3JBKHDXY7447ZWQ	old-4	\N	1	2027-01-01 02:17:02.06169+00	2027-01-01 02:17:02.102379+00	2027-01-08 02:17:02.06169+00	\N	f	{"(sending,\\"2027-01-01 02:17:02.06169+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)","(sent,\\"2027-01-01 02:17:02.102379+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)","(delivered,\\"2027-01-01 02:17:02.129077+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)"}	\N	\N	\N	\N	\N	\N
01MB7GJJD3GW4CV4Y617N2P678	01MB7G2CTCEEVHAYP9G4XFM6R0	bulk	cancelled	SHOP	447700900101	Your code is 1234.	gsm7	\N	1	http	await-receipt		\N	01MB7G2CTGBSXQJ7B8EZNT2RJ7	\N	\N	\N	0	2027-01-01 02:17:02.132388+00	2027-01-01 03:17:02.129388+00	2027-01-01 05:17:02.129388+00	\N	f	{"(queued,\\"2027-01-01 02:17:02.132388+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,,)","(cancelled,\\"2027-01-01 02:17:02.255238+00\\",,,\\"cancelled by its account\\")"}	\N	\N	\N	\N	\N	\N
01MB7GJJCFD0NWK8NNPMVW85AJ	01MB7G2CTCEEVHAYP9G4XFM6R0	normal	delivered	SHOP	447700900101	Привет! Привет! Привет! Привет! Привет! Привет! Привет! Привет! Привет! Привет! Привет! Привет! 	ucs2	\N	2	http	await-receipt		\N	01MB7G2CTGBSXQJ7B8EZNT2RJ7	01MB7G2CTEY3JBKHDXY7447ZWQ	old-6	\N	1	2027-01-01 02:17:02.09851+00	2027-01-01 02:17:02.26131+00	2027-01-08 02:17:02.09851+00	\N	f	{"(sending,\\"2027-01-01 02:17:02.09851+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)","(sent,\\"2027-01-01 02:17:02.26131+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)","(delivered,\\"2027-01-01 02:17:02.535955+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)"}	\N	01MB7G2CTEY3JBKHDXY7447ZWQ	{old-5,old-6}	\N	\N	\N
01MB7GJJK292NRXPEJG75NGTM4	01MB7G2CTCEEVHAYP9G4XFM6R0	normal	delivered	SHOP	447700900101	Your code is 1234.	gsm7	\N	1	http	await-receipt		\N	01MB7G2CTGBSXQJ7B8EZNT2RJ7	01MB7G2CTEY3JBKHDXY7447ZWQ	old-7	\N	1	2027-01-01 02:17:02.318034+00	2027-01-01 02:17:02.353886+00	2027-01-08 02:17:02.318034+00	\N	f	{"(sending,\\"2027-01-01 02:17:02.318034+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)","(sent,\\"2027-01-01 02:17:02.353886+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)","(delivered,\\"2027-01-01 02:17:02.385814+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)"}	\N	\N	\N	\N	{"dataCoding": 16}	\N
01MB7GJJP2E2H4PGJ84CHWPG54	01MB7G2CTCEEVHAYP9G4XFM6R0	normal	delivered	SHOP	447700900101	Your code is 1234.	gsm7	\N	1	http	await-receipt		\N	01MB7G2CTGBSXQJ7B8EZNT2RJ7	01MB7G2CTEY3JBKHDXY7447ZWQ	old-8	\N	1	2027-01-01 02:17:02.430165+00	2027-01-01 02:17:02.471303+00	2027-01-08 02:17:02.430165+00	\N	f	{"(sending,\\"2027-01-01 02:17:02.430165+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)","(sent,\\"2027-01-01 02:17:02.471303+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)","(delivered,\\"2027-01-01 02:17:02.520728+00\\",01MB7FZQY7PKVR7CGXGH89X2DG,01MB7G2CTEY3JBKHDXY7447ZWQ,)"}	\N	\N	\N	\N	\N	\N
\.
COPY sms.monitor_notice (monitor_id, is_down, at) FROM stdin;
\.
COPY sms.multipart (id, key, state, began_at, due_at, envelope, parts) FROM stdin;
\.
COPY sms.notice (id, channel, account_id, keyword_id, content, attempts, due_at, expires_at) FROM stdin;
\.
COPY sms.opt_out (number, at, reason) FROM stdin;
447700900104	2027-01-01 02:17:01.597986+00	it sent "Stop" to 447700900000
\.
COPY sms.opt_out_change (number, is_out, serial) FROM stdin;
447700900104	t	1
\.
COPY sms.received (id, at, link_id, sender, recipient, body, account_id, keyword_id, sender_kind, tried_country, serial) FROM stdin;
01MB7GJHTAH9D8RC1DW4PH6Q80	2027-01-01 02:17:01.535037+00	01MB7G2CTEY3JBKHDXY7447ZWQ	447700900103	447700900000	Yes please	\N	\N	international		1
01MB7GJHWP5J5HAWAVSBHHAYTY	2027-01-01 02:17:01.597986+00	01MB7G2CTEY3JBKHDXY7447ZWQ	447700900104	447700900000	Stop	\N	01MB7G2CTHR7MABAZ9Q924FY7W	international		2
\.
COPY sms.takeover (epoch, machine_id, at, reason, uncertain, resent, returned) FROM stdin;
1	01MB7FZQY7PKVR7CGXGH89X2DG	2027-01-01 02:09:11.335575+00	the gateway did not respond for 3000 ms	0	0	0
2	01MB7FZQY7PKVR7CGXGH89X2DG	2027-01-01 02:10:00.302356+00	the gateway did not respond for 3000 ms	0	0	0
3	01MB7FZQY7PKVR7CGXGH89X2DG	2027-01-01 02:11:40.237405+00	the gateway did not respond for 3000 ms	0	0	0
4	01MB7FZQY7PKVR7CGXGH89X2DG	2027-01-01 02:12:08.272584+00	the gateway did not respond for 3000 ms	0	0	0
5	01MB7FZQY7PKVR7CGXGH89X2DG	2027-01-01 02:12:25.574976+00	the gateway did not respond for 3000 ms	0	0	0
6	01MB7FZQY7PKVR7CGXGH89X2DG	2027-01-01 02:12:36.463049+00	the gateway did not respond for 3000 ms	0	0	0
7	01MB7FZQY7PKVR7CGXGH89X2DG	2027-01-01 02:12:46.225385+00	the gateway did not respond for 3000 ms	0	0	0
8	01MB7FZQY7PKVR7CGXGH89X2DG	2027-01-01 02:12:53.988487+00	the gateway did not respond for 3000 ms	0	0	0
9	01MB7FZQY7PKVR7CGXGH89X2DG	2027-01-01 02:13:21.87127+00	the gateway did not respond for 3000 ms	0	0	0
10	01MB7FZQY7PKVR7CGXGH89X2DG	2027-01-01 02:13:35.346601+00	the gateway did not respond for 3000 ms	0	0	0
11	01MB7FZQY7PKVR7CGXGH89X2DG	2027-01-01 02:13:55.909499+00	the gateway did not respond for 3000 ms	0	0	0
\.
COPY sms.tally (border, counts) FROM stdin;
	{}
\.
COPY sms.unmatched_receipt (link_id, provider_id, at, forms, receipt) FROM stdin;
01MB7G2CTF0G5482849FZMTNTG	a1	2027-01-01 02:17:02.884618+00	{a1}	{"to": "", "forms": ["a1"], "state": "delivered", "linkId": "01MB7G2CTF0G5482849FZMTNTG", "reason": null}
01MB7G2CTF0G5482849FZMTNTG	a2	2027-01-01 02:17:02.917391+00	{a2}	{"to": "", "forms": ["a2"], "state": "failed", "linkId": "01MB7G2CTF0G5482849FZMTNTG", "reason": "the provider says failed"}
01MB7G2CTF0G5482849FZMTNTG	a3	2027-01-01 02:17:02.956511+00	{a3}	{"to": "", "forms": ["a3"], "state": "delivered", "linkId": "01MB7G2CTF0G5482849FZMTNTG", "reason": null}
\.
SELECT pg_catalog.setval('public.alarm_notice_position_seq', 1, false);
SELECT pg_catalog.setval('public.configuration_change_position_seq', 91, true);
SELECT pg_catalog.setval('public.event_position_seq', 233, true);
SELECT pg_catalog.setval('public.operation_log_position_seq', 64, true);
SELECT pg_catalog.setval('public.schema_migration_id_seq', 82, true);
SELECT pg_catalog.setval('public.statistics_series_id_seq', 18, true);
SELECT pg_catalog.setval('sms.epoch', 12, true);
SELECT pg_catalog.setval('sms.notice_id_seq', 1, false);
SELECT pg_catalog.setval('sms.opt_out_change_serial_seq', 1, true);
SELECT pg_catalog.setval('sms.received_serial_seq', 2, true);
ALTER TABLE ONLY public.schema_migration
    ADD CONSTRAINT "PK_0edff5015b71cc0389ae0f4b9a1" PRIMARY KEY (id);
ALTER TABLE ONLY public.access_grant
    ADD CONSTRAINT access_grant_pkey PRIMARY KEY (user_id, resource, resource_id);
ALTER TABLE ONLY public.acme_account
    ADD CONSTRAINT acme_account_pkey PRIMARY KEY (is_only);
ALTER TABLE ONLY public.address
    ADD CONSTRAINT address_address_key UNIQUE (address);
ALTER TABLE ONLY public.address
    ADD CONSTRAINT address_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.adopted_address
    ADD CONSTRAINT adopted_address_pkey PRIMARY KEY (address_id);
ALTER TABLE ONLY public.adopted_service
    ADD CONSTRAINT adopted_service_pkey PRIMARY KEY (virtual_service_id);
ALTER TABLE ONLY public.adopted_service
    ADD CONSTRAINT adopted_service_service_key_key UNIQUE (service_key);
ALTER TABLE ONLY public.alarm_notice
    ADD CONSTRAINT alarm_mail_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.alarm_notification
    ADD CONSTRAINT alarm_notification_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.alarm
    ADD CONSTRAINT alarm_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.alarm_told
    ADD CONSTRAINT alarm_told_pkey PRIMARY KEY (alarm_id);
ALTER TABLE ONLY public.api_token
    ADD CONSTRAINT api_token_name UNIQUE (user_id, name);
ALTER TABLE ONLY public.api_token
    ADD CONSTRAINT api_token_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.api_token
    ADD CONSTRAINT api_token_token_hash_key UNIQUE (token_hash);
ALTER TABLE ONLY public.app_user
    ADD CONSTRAINT app_user_name_key UNIQUE (name);
ALTER TABLE ONLY public.app_user
    ADD CONSTRAINT app_user_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.arbiter
    ADD CONSTRAINT arbiter_pkey PRIMARY KEY (is_only);
ALTER TABLE ONLY public.audit_entry
    ADD CONSTRAINT audit_entry_id_key UNIQUE (id);
ALTER TABLE ONLY public.audit_entry
    ADD CONSTRAINT audit_entry_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY public.automatic_certificate
    ADD CONSTRAINT automatic_certificate_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.automatic_certificate
    ADD CONSTRAINT automatic_certificate_site_id_key UNIQUE (site_id);
ALTER TABLE ONLY public.backup_schedule
    ADD CONSTRAINT backup_schedule_name_key UNIQUE (name);
ALTER TABLE ONLY public.backup_schedule
    ADD CONSTRAINT backup_schedule_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.certificate_authority
    ADD CONSTRAINT certificate_authority_name_key UNIQUE (name);
ALTER TABLE ONLY public.certificate_authority
    ADD CONSTRAINT certificate_authority_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.change_control
    ADD CONSTRAINT change_control_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.change_set_item
    ADD CONSTRAINT change_set_item_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.change_set
    ADD CONSTRAINT change_set_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.cluster
    ADD CONSTRAINT cluster_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.command
    ADD CONSTRAINT command_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.configuration_change
    ADD CONSTRAINT configuration_change_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY public.configuration_object
    ADD CONSTRAINT configuration_object_pkey PRIMARY KEY (type, id, from_revision);
ALTER TABLE ONLY public.configuration_revision
    ADD CONSTRAINT configuration_revision_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.cron_run
    ADD CONSTRAINT cron_run_pkey PRIMARY KEY (job_id, due_at, trigger);
ALTER TABLE ONLY public.database_claim
    ADD CONSTRAINT database_claim_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.database_service
    ADD CONSTRAINT database_service_name_key UNIQUE (name);
ALTER TABLE ONLY public.database_service
    ADD CONSTRAINT database_service_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.director_settings
    ADD CONSTRAINT director_settings_machine_id_key UNIQUE (machine_id);
ALTER TABLE ONLY public.director_settings
    ADD CONSTRAINT director_settings_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.dns_service
    ADD CONSTRAINT dns_service_name_key UNIQUE (name);
ALTER TABLE ONLY public.dns_service
    ADD CONSTRAINT dns_service_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.drain
    ADD CONSTRAINT drain_operation_id_key UNIQUE (operation_id);
ALTER TABLE ONLY public.drain
    ADD CONSTRAINT drain_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.drain_server
    ADD CONSTRAINT drain_server_pkey PRIMARY KEY (drain_id, real_server_id);
ALTER TABLE ONLY public.event
    ADD CONSTRAINT event_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY public.failover_count
    ADD CONSTRAINT failover_count_pkey PRIMARY KEY (role_id, cause);
ALTER TABLE ONLY public.given_fsid
    ADD CONSTRAINT given_fsid_pkey PRIMARY KEY (fsid);
ALTER TABLE ONLY public.ha_run
    ADD CONSTRAINT ha_run_pkey PRIMARY KEY (is_only);
ALTER TABLE ONLY public.idempotency_record
    ADD CONSTRAINT idempotency_record_pkey PRIMARY KEY (actor_id, key);
ALTER TABLE ONLY public.imported_service
    ADD CONSTRAINT imported_service_pkey PRIMARY KEY (import_id, "position");
ALTER TABLE ONLY public.join_request
    ADD CONSTRAINT join_request_node_id_key UNIQUE (node_id);
ALTER TABLE ONLY public.join_request
    ADD CONSTRAINT join_request_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.join_token
    ADD CONSTRAINT join_token_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.join_token
    ADD CONSTRAINT join_token_token_hash_key UNIQUE (token_hash);
ALTER TABLE ONLY public.machine
    ADD CONSTRAINT machine_name_key UNIQUE (name);
ALTER TABLE ONLY public.machine
    ADD CONSTRAINT machine_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.machine_state
    ADD CONSTRAINT machine_state_pkey PRIMARY KEY (machine_id, revision);
ALTER TABLE ONLY public.mail_relay
    ADD CONSTRAINT mail_relay_name_key UNIQUE (name);
ALTER TABLE ONLY public.mail_relay
    ADD CONSTRAINT mail_relay_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.mail_service
    ADD CONSTRAINT mail_service_name_key UNIQUE (name);
ALTER TABLE ONLY public.mail_service
    ADD CONSTRAINT mail_service_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.manager_lease
    ADD CONSTRAINT manager_lease_pkey PRIMARY KEY (is_only);
ALTER TABLE ONLY public.manager_settings
    ADD CONSTRAINT manager_settings_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.node_maintenance
    ADD CONSTRAINT node_maintenance_pkey PRIMARY KEY (machine_id);
ALTER TABLE ONLY public.node_task
    ADD CONSTRAINT node_task_pkey PRIMARY KEY (operation_id);
ALTER TABLE ONLY public.node_test
    ADD CONSTRAINT node_test_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.node_usage
    ADD CONSTRAINT node_usage_pkey PRIMARY KEY (machine_id, hour);
ALTER TABLE ONLY public.observation
    ADD CONSTRAINT observation_pkey PRIMARY KEY (machine_id);
ALTER TABLE ONLY public.observed_status
    ADD CONSTRAINT observed_status_pkey PRIMARY KEY (subject_type, subject_id);
ALTER TABLE ONLY public.operation_log
    ADD CONSTRAINT operation_log_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY public.operation
    ADD CONSTRAINT operation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.operation_step
    ADD CONSTRAINT operation_step_pkey PRIMARY KEY (operation_id, name);
ALTER TABLE ONLY public.policy
    ADD CONSTRAINT policy_default EXCLUDE USING btree (is_default WITH =) WHERE (is_default) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY public.policy
    ADD CONSTRAINT policy_name_key UNIQUE (name);
ALTER TABLE ONLY public.policy
    ADD CONSTRAINT policy_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.preparation_change
    ADD CONSTRAINT preparation_change_pkey PRIMARY KEY (machine_id, name);
ALTER TABLE ONLY public.real_server
    ADD CONSTRAINT real_server_identity UNIQUE (virtual_service_id, address, port);
ALTER TABLE ONLY public.real_server
    ADD CONSTRAINT real_server_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.redundancy_group
    ADD CONSTRAINT redundancy_group_name_key UNIQUE (name);
ALTER TABLE ONLY public.redundancy_group
    ADD CONSTRAINT redundancy_group_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.redundancy_settings
    ADD CONSTRAINT redundancy_settings_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.report_cursor
    ADD CONSTRAINT report_cursor_pkey PRIMARY KEY (machine_id);
ALTER TABLE ONLY public.retired_machine
    ADD CONSTRAINT retired_machine_pkey PRIMARY KEY (machine_id);
ALTER TABLE ONLY public.rolling_run
    ADD CONSTRAINT rolling_run_pkey PRIMARY KEY (is_only);
ALTER TABLE ONLY public.service_domain
    ADD CONSTRAINT service_domain_name_key UNIQUE (name);
ALTER TABLE ONLY public.service_domain
    ADD CONSTRAINT service_domain_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.service_import
    ADD CONSTRAINT service_import_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.session
    ADD CONSTRAINT session_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.session
    ADD CONSTRAINT session_token_hash_key UNIQUE (token_hash);
ALTER TABLE ONLY public.shared_object
    ADD CONSTRAINT shared_object_pkey PRIMARY KEY (hash);
ALTER TABLE ONLY public.site_copy
    ADD CONSTRAINT site_copy_pkey PRIMARY KEY (name, store_id);
ALTER TABLE ONLY public.site_domain
    ADD CONSTRAINT site_domain_pkey PRIMARY KEY (domain);
ALTER TABLE ONLY public.site_identity
    ADD CONSTRAINT site_identity_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.site_move
    ADD CONSTRAINT site_move_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.site
    ADD CONSTRAINT site_name_key UNIQUE (name);
ALTER TABLE ONLY public.site_node
    ADD CONSTRAINT site_node_pkey PRIMARY KEY (machine_id);
ALTER TABLE ONLY public.site_object
    ADD CONSTRAINT site_object_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.site_object
    ADD CONSTRAINT site_object_site_id_kind_name_key UNIQUE (site_id, kind, name);
ALTER TABLE ONLY public.site
    ADD CONSTRAINT site_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.site_roll_operation
    ADD CONSTRAINT site_roll_operation_pkey PRIMARY KEY (operation_id);
ALTER TABLE ONLY public.site_roll
    ADD CONSTRAINT site_roll_pkey PRIMARY KEY (machine_id);
ALTER TABLE ONLY public.site_stamp
    ADD CONSTRAINT site_stamp_pkey PRIMARY KEY (site_id);
ALTER TABLE ONLY public.site_traffic
    ADD CONSTRAINT site_traffic_pkey PRIMARY KEY (site_id, day, node_id);
ALTER TABLE ONLY public.site
    ADD CONSTRAINT site_uid_key UNIQUE (uid);
ALTER TABLE ONLY public.site_usage
    ADD CONSTRAINT site_usage_pkey PRIMARY KEY (site_id, day);
ALTER TABLE ONLY public.sms_account
    ADD CONSTRAINT sms_account_name_key UNIQUE (name);
ALTER TABLE ONLY public.sms_account
    ADD CONSTRAINT sms_account_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sms_block_list
    ADD CONSTRAINT sms_block_list_name_key UNIQUE (name);
ALTER TABLE ONLY public.sms_block_list
    ADD CONSTRAINT sms_block_list_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sms_group
    ADD CONSTRAINT sms_group_name_key UNIQUE (name);
ALTER TABLE ONLY public.sms_group
    ADD CONSTRAINT sms_group_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sms_keyword
    ADD CONSTRAINT sms_keyword_name_key UNIQUE (name);
ALTER TABLE ONLY public.sms_keyword
    ADD CONSTRAINT sms_keyword_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sms_link
    ADD CONSTRAINT sms_link_name_key UNIQUE (name);
ALTER TABLE ONLY public.sms_link
    ADD CONSTRAINT sms_link_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sms_monitor
    ADD CONSTRAINT sms_monitor_name_key UNIQUE (name);
ALTER TABLE ONLY public.sms_monitor
    ADD CONSTRAINT sms_monitor_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sms_pair
    ADD CONSTRAINT sms_pair_name_key UNIQUE (name);
ALTER TABLE ONLY public.sms_pair
    ADD CONSTRAINT sms_pair_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sms_route
    ADD CONSTRAINT sms_route_name_key UNIQUE (name);
ALTER TABLE ONLY public.sms_route
    ADD CONSTRAINT sms_route_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.sms_settings
    ADD CONSTRAINT sms_settings_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.statistics_counter
    ADD CONSTRAINT statistics_counter_pkey PRIMARY KEY (series_id);
ALTER TABLE ONLY public.statistics_hour
    ADD CONSTRAINT statistics_hour_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_hour_1796256000
    ADD CONSTRAINT statistics_hour_1796256000_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_hour_1798848000
    ADD CONSTRAINT statistics_hour_1798848000_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_minute
    ADD CONSTRAINT statistics_minute_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_minute_1798761600
    ADD CONSTRAINT statistics_minute_1798761600_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_minute_1798848000
    ADD CONSTRAINT statistics_minute_1798848000_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_roll_up
    ADD CONSTRAINT statistics_roll_up_pkey PRIMARY KEY (grain);
ALTER TABLE ONLY public.statistics_second
    ADD CONSTRAINT statistics_second_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_second_1798765200
    ADD CONSTRAINT statistics_second_1798765200_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_second_1798765800
    ADD CONSTRAINT statistics_second_1798765800_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_second_1798766400
    ADD CONSTRAINT statistics_second_1798766400_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_second_1798767000
    ADD CONSTRAINT statistics_second_1798767000_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_second_1798767600
    ADD CONSTRAINT statistics_second_1798767600_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_second_1798768200
    ADD CONSTRAINT statistics_second_1798768200_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_second_1798768800
    ADD CONSTRAINT statistics_second_1798768800_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_second_1798769400
    ADD CONSTRAINT statistics_second_1798769400_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_second_1798770000
    ADD CONSTRAINT statistics_second_1798770000_pkey PRIMARY KEY (series_id, at);
ALTER TABLE ONLY public.statistics_series
    ADD CONSTRAINT statistics_series_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.statistics_series
    ADD CONSTRAINT statistics_series_subject UNIQUE (machine_id, service_id, server_id);
ALTER TABLE ONLY public.store
    ADD CONSTRAINT store_name_key UNIQUE (name);
ALTER TABLE ONLY public.store
    ADD CONSTRAINT store_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.store_usage
    ADD CONSTRAINT store_usage_pkey PRIMARY KEY (store_id, hour);
ALTER TABLE ONLY public.unasked_address
    ADD CONSTRAINT unasked_address_pkey PRIMARY KEY (address_id);
ALTER TABLE ONLY public.upload_identity
    ADD CONSTRAINT upload_identity_pkey PRIMARY KEY (is_only);
ALTER TABLE ONLY public.user_sources
    ADD CONSTRAINT user_sources_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.virtual_service
    ADD CONSTRAINT virtual_service_name_key UNIQUE (name);
ALTER TABLE ONLY public.virtual_service
    ADD CONSTRAINT virtual_service_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.watch
    ADD CONSTRAINT watch_pkey PRIMARY KEY (is_only);
ALTER TABLE ONLY public.webhook_delivery
    ADD CONSTRAINT webhook_delivery_event UNIQUE (webhook_id, event_position);
ALTER TABLE ONLY public.webhook_delivery
    ADD CONSTRAINT webhook_delivery_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.webhook
    ADD CONSTRAINT webhook_name_key UNIQUE (name);
ALTER TABLE ONLY public.webhook
    ADD CONSTRAINT webhook_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.webhook_position
    ADD CONSTRAINT webhook_position_pkey PRIMARY KEY (only_one);
ALTER TABLE ONLY public.writer_role_order
    ADD CONSTRAINT writer_role_order_pkey PRIMARY KEY (role_id);
ALTER TABLE ONLY public.writer_role_switch
    ADD CONSTRAINT writer_role_switch_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.writer_role_switch
    ADD CONSTRAINT writer_role_switch_role_id_fingerprint_key UNIQUE (role_id, fingerprint);
ALTER TABLE ONLY sms.campaign
    ADD CONSTRAINT campaign_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sms.count
    ADD CONSTRAINT count_pkey PRIMARY KEY (day, kind, subject, machine_id);
ALTER TABLE ONLY sms.gateway
    ADD CONSTRAINT gateway_pkey PRIMARY KEY (machine_id);
ALTER TABLE ONLY sms.lease
    ADD CONSTRAINT lease_pkey PRIMARY KEY (link_id);
ALTER TABLE ONLY sms.link_term
    ADD CONSTRAINT link_term_pkey PRIMARY KEY (link_id);
ALTER TABLE ONLY sms.message
    ADD CONSTRAINT message_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sms.monitor_notice
    ADD CONSTRAINT monitor_notice_pkey PRIMARY KEY (monitor_id);
ALTER TABLE ONLY sms.multipart
    ADD CONSTRAINT multipart_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sms.notice
    ADD CONSTRAINT notice_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sms.opt_out_change
    ADD CONSTRAINT opt_out_change_pkey PRIMARY KEY (number);
ALTER TABLE ONLY sms.opt_out_change
    ADD CONSTRAINT opt_out_change_serial_key UNIQUE (serial);
ALTER TABLE ONLY sms.opt_out
    ADD CONSTRAINT opt_out_pkey PRIMARY KEY (number);
ALTER TABLE ONLY sms.received
    ADD CONSTRAINT received_pkey PRIMARY KEY (id);
ALTER TABLE ONLY sms.takeover
    ADD CONSTRAINT takeover_pkey PRIMARY KEY (epoch);
ALTER TABLE ONLY sms.unmatched_receipt
    ADD CONSTRAINT unmatched_receipt_pkey PRIMARY KEY (link_id, provider_id);
CREATE UNIQUE INDEX alarm_raised ON public.alarm USING btree (code, subject_id) WHERE (cleared_at IS NULL);
CREATE INDEX alarm_repetitions ON public.alarm USING btree (code, subject_id, created_at);
CREATE UNIQUE INDEX app_user_external ON public.app_user USING btree (origin, external_id) WHERE (external_id IS NOT NULL);
CREATE INDEX change_set_item_set ON public.change_set_item USING btree (change_set_id, id);
CREATE INDEX command_machine ON public.command USING btree (machine_id, id);
CREATE INDEX command_open ON public.command USING btree (operation_id) WHERE (finished_at IS NULL);
CREATE INDEX command_operation ON public.command USING btree (operation_id);
CREATE INDEX command_superseded ON public.command USING btree (superseded_by) WHERE (superseded_by IS NOT NULL);
CREATE INDEX command_unanswered ON public.command USING btree (next_attempt_at) WHERE (state = ANY (ARRAY['pending'::text, 'sent'::text]));
CREATE INDEX configuration_object_past ON public.configuration_object USING btree (to_revision) WHERE (to_revision IS NOT NULL);
CREATE UNIQUE INDEX configuration_object_present ON public.configuration_object USING btree (type, id) WHERE (to_revision IS NULL);
CREATE INDEX configuration_object_since ON public.configuration_object USING btree (from_revision);
CREATE INDEX configuration_revision_operation ON public.configuration_revision USING btree (operation_id);
CREATE UNIQUE INDEX configuration_revision_unconfirmed ON public.configuration_revision USING btree ((true)) WHERE (state = 'unconfirmed'::text);
CREATE INDEX cron_run_by_state ON public.cron_run USING btree (state) WHERE (state = ANY (ARRAY['running'::text, 'failed'::text, 'timed-out'::text, 'lost'::text]));
CREATE INDEX database_claim_by_site ON public.database_claim USING btree (site_id);
CREATE UNIQUE INDEX database_claim_name ON public.database_claim USING btree (kind, lower(name)) WHERE (purged_at IS NULL);
CREATE INDEX database_claim_purged ON public.database_claim USING btree (purged_at) WHERE (purged_at IS NOT NULL);
CREATE UNIQUE INDEX director_settings_cluster ON public.director_settings USING btree ((true)) WHERE (machine_id IS NULL);
CREATE INDEX drain_active ON public.drain USING btree (id) WHERE (ended_at IS NULL);
CREATE INDEX drain_server_server ON public.drain_server USING btree (real_server_id);
CREATE INDEX event_subject ON public.event USING btree (subject_id, "position");
CREATE INDEX idempotency_record_age ON public.idempotency_record USING btree (created_at);
CREATE INDEX imported_service_virtual_service ON public.imported_service USING btree (virtual_service_id);
CREATE INDEX operation_log_operation ON public.operation_log USING btree (operation_id, "position");
CREATE INDEX operation_running ON public.operation USING btree (state) WHERE (state = 'running'::text);
CREATE INDEX operation_subject ON public.operation USING btree (subject_type, subject_id);
CREATE INDEX real_server_node ON public.real_server USING btree (node_id);
CREATE INDEX site_copy_store ON public.site_copy USING btree (store_id);
CREATE INDEX site_domain_site ON public.site_domain USING btree (site_id);
CREATE UNIQUE INDEX site_identity_uid ON public.site_identity USING btree (uid) WHERE (purged_at IS NULL);
CREATE UNIQUE INDEX site_move_active ON public.site_move USING btree (site_id) WHERE (ended_at IS NULL);
CREATE INDEX site_move_operation ON public.site_move USING btree (operation_id);
CREATE INDEX site_object_by_name ON public.site_object USING btree (kind, name, id);
CREATE INDEX site_object_with_ftps ON public.site_object USING btree (site_id) WHERE (spec @> '{"ftps": true}'::jsonb);
CREATE INDEX site_store ON public.site USING btree (store_id);
CREATE INDEX statistics_series_server ON public.statistics_series USING btree (server_id);
CREATE INDEX statistics_series_service ON public.statistics_series USING btree (service_id);
CREATE UNIQUE INDEX virtual_service_address ON public.virtual_service USING btree (protocol, address, port) WHERE (kind = 'address'::text);
CREATE INDEX virtual_service_addresses ON public.virtual_service USING gin (addresses) WHERE (kind = 'ports'::text);
CREATE INDEX virtual_service_at ON public.virtual_service USING btree (address);
CREATE UNIQUE INDEX virtual_service_mark ON public.virtual_service USING btree (family, firewall_mark) WHERE (kind <> 'address'::text);
CREATE INDEX webhook_delivery_due ON public.webhook_delivery USING btree (next_attempt_at) WHERE (state = 'pending'::text);
CREATE INDEX webhook_delivery_webhook ON public.webhook_delivery USING btree (webhook_id, id);
CREATE INDEX writer_role_switch_order ON public.writer_role_switch USING btree (role_id, id);
CREATE INDEX message_campaign ON sms.message USING btree (campaign_id, state) WHERE (campaign_id IS NOT NULL);
CREATE INDEX message_doubted ON sms.message USING btree (doubted_in) WHERE (doubted_in IS NOT NULL);
CREATE INDEX message_expiry ON sms.message USING btree (expires_at) WHERE (state = 'queued'::text);
CREATE INDEX message_held ON sms.message USING btree (epoch) WHERE (epoch IS NOT NULL);
CREATE UNIQUE INDEX message_key ON sms.message USING btree (account_id, key) WHERE (key IS NOT NULL);
CREATE INDEX message_parts ON sms.message USING gin (part_ids) WITH (fastupdate=off) WHERE (part_ids IS NOT NULL);
CREATE INDEX message_provider ON sms.message USING btree (provider_id, link_id) WHERE (provider_id IS NOT NULL);
CREATE INDEX message_queue ON sms.message USING btree (link_id, class DESC, id) WHERE ((state = 'queued'::text) AND (epoch IS NULL) AND (link_id IS NOT NULL));
CREATE INDEX message_recipient ON sms.message USING btree (recipient, id);
CREATE INDEX message_unrouted ON sms.message USING btree (due_at) WHERE ((state = 'queued'::text) AND (epoch IS NULL) AND (link_id IS NULL));
CREATE INDEX multipart_due ON sms.multipart USING btree (due_at);
CREATE INDEX multipart_key ON sms.multipart USING btree (key);
CREATE INDEX notice_bind ON sms.notice USING btree (account_id, due_at) WHERE (channel = 'bind'::text);
CREATE INDEX notice_other ON sms.notice USING btree (due_at) WHERE (channel <> 'bind'::text);
CREATE INDEX received_account ON sms.received USING btree (account_id, serial);
CREATE INDEX received_sender ON sms.received USING btree (sender, id);
CREATE INDEX received_unresolved ON sms.received USING btree (sender) WHERE (sender_kind = 'unresolved'::text);
CREATE INDEX unmatched_receipt_at ON sms.unmatched_receipt USING btree (at);
CREATE INDEX unmatched_receipt_forms ON sms.unmatched_receipt USING gin (forms);
CREATE INDEX unmatched_receipt_spooled ON sms.unmatched_receipt USING btree (at) WHERE (receipt ? 'isSpooled'::text);
ALTER INDEX public.statistics_hour_pkey ATTACH PARTITION public.statistics_hour_1796256000_pkey;
ALTER INDEX public.statistics_hour_pkey ATTACH PARTITION public.statistics_hour_1798848000_pkey;
ALTER INDEX public.statistics_minute_pkey ATTACH PARTITION public.statistics_minute_1798761600_pkey;
ALTER INDEX public.statistics_minute_pkey ATTACH PARTITION public.statistics_minute_1798848000_pkey;
ALTER INDEX public.statistics_second_pkey ATTACH PARTITION public.statistics_second_1798765200_pkey;
ALTER INDEX public.statistics_second_pkey ATTACH PARTITION public.statistics_second_1798765800_pkey;
ALTER INDEX public.statistics_second_pkey ATTACH PARTITION public.statistics_second_1798766400_pkey;
ALTER INDEX public.statistics_second_pkey ATTACH PARTITION public.statistics_second_1798767000_pkey;
ALTER INDEX public.statistics_second_pkey ATTACH PARTITION public.statistics_second_1798767600_pkey;
ALTER INDEX public.statistics_second_pkey ATTACH PARTITION public.statistics_second_1798768200_pkey;
ALTER INDEX public.statistics_second_pkey ATTACH PARTITION public.statistics_second_1798768800_pkey;
ALTER INDEX public.statistics_second_pkey ATTACH PARTITION public.statistics_second_1798769400_pkey;
ALTER INDEX public.statistics_second_pkey ATTACH PARTITION public.statistics_second_1798770000_pkey;
CREATE TRIGGER note_touched_row AFTER INSERT OR DELETE OR UPDATE ON public.backup_schedule FOR EACH ROW EXECUTE FUNCTION public.note_touched_row();
CREATE TRIGGER note_touched_row AFTER INSERT OR DELETE OR UPDATE ON public.database_service FOR EACH ROW EXECUTE FUNCTION public.note_touched_row();
CREATE TRIGGER note_touched_row AFTER INSERT OR DELETE OR UPDATE ON public.dns_service FOR EACH ROW EXECUTE FUNCTION public.note_touched_row();
CREATE TRIGGER note_touched_row AFTER INSERT OR DELETE OR UPDATE ON public.mail_relay FOR EACH ROW EXECUTE FUNCTION public.note_touched_row();
CREATE TRIGGER note_touched_row AFTER INSERT OR DELETE OR UPDATE ON public.mail_service FOR EACH ROW EXECUTE FUNCTION public.note_touched_row();
CREATE TRIGGER note_touched_row AFTER INSERT OR DELETE OR UPDATE ON public.real_server FOR EACH ROW EXECUTE FUNCTION public.note_touched_row();
CREATE TRIGGER note_touched_row AFTER INSERT OR DELETE OR UPDATE ON public.site FOR EACH ROW EXECUTE FUNCTION public.note_touched_row();
CREATE TRIGGER note_touched_row AFTER INSERT OR DELETE OR UPDATE ON public.site_object FOR EACH ROW EXECUTE FUNCTION public.note_touched_row();
CREATE TRIGGER note_touched_row AFTER INSERT OR DELETE OR UPDATE ON public.virtual_service FOR EACH ROW EXECUTE FUNCTION public.note_touched_row();
CREATE TRIGGER raise_serial BEFORE UPDATE ON public.site_stamp FOR EACH ROW EXECUTE FUNCTION public.raise_serial();
CREATE TRIGGER site_domains_changed AFTER UPDATE ON public.site REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.site_domains_follow();
CREATE TRIGGER site_domains_made AFTER INSERT ON public.site REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.site_domains_follow();
CREATE TRIGGER site_store_stays BEFORE INSERT OR UPDATE ON public.site FOR EACH ROW EXECUTE FUNCTION public.site_store_stays();
CREATE TRIGGER stamp_owning_site AFTER DELETE OR UPDATE OF chain ON public.automatic_certificate FOR EACH ROW EXECUTE FUNCTION public.stamp_owning_site();
CREATE TRIGGER stamp_owning_site AFTER INSERT OR DELETE OR UPDATE ON public.database_claim FOR EACH ROW EXECUTE FUNCTION public.stamp_owning_site();
CREATE TRIGGER stamp_owning_site AFTER INSERT OR DELETE OR UPDATE ON public.site_object FOR EACH ROW EXECUTE FUNCTION public.stamp_owning_site();
CREATE TRIGGER stamp_site AFTER INSERT OR UPDATE ON public.site FOR EACH ROW EXECUTE FUNCTION public.stamp_site();
CREATE TRIGGER stamp_sites_with_zones AFTER INSERT OR DELETE OR UPDATE ON public.dns_service FOR EACH ROW EXECUTE FUNCTION public.stamp_sites_with_zones();
CREATE TRIGGER stamp_sites_with_zones AFTER INSERT OR DELETE OR UPDATE ON public.mail_service FOR EACH ROW EXECUTE FUNCTION public.stamp_sites_with_zones();
CREATE TRIGGER late_change AFTER DELETE OR UPDATE OF state ON sms.message FOR EACH ROW WHEN ((old.accepted_at < (now() - '00:05:00'::interval))) EXECUTE FUNCTION sms.note_late_change();
CREATE TRIGGER log_change AFTER INSERT OR DELETE OR UPDATE ON sms.opt_out FOR EACH ROW EXECUTE FUNCTION sms.log_opt_out();
ALTER TABLE ONLY public.access_grant
    ADD CONSTRAINT access_grant_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.app_user(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.adopted_address
    ADD CONSTRAINT adopted_address_address_id_fkey FOREIGN KEY (address_id) REFERENCES public.address(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.adopted_service
    ADD CONSTRAINT adopted_service_virtual_service_id_fkey FOREIGN KEY (virtual_service_id) REFERENCES public.virtual_service(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.alarm_told
    ADD CONSTRAINT alarm_told_alarm_id_fkey FOREIGN KEY (alarm_id) REFERENCES public.alarm(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.api_token
    ADD CONSTRAINT api_token_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.app_user(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.automatic_certificate
    ADD CONSTRAINT automatic_certificate_site_id_fkey FOREIGN KEY (site_id) REFERENCES public.site(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.change_set_item
    ADD CONSTRAINT change_set_item_change_set_id_fkey FOREIGN KEY (change_set_id) REFERENCES public.change_set(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.cron_run
    ADD CONSTRAINT cron_run_job_id_fkey FOREIGN KEY (job_id) REFERENCES public.site_object(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.director_settings
    ADD CONSTRAINT director_settings_machine_id_fkey FOREIGN KEY (machine_id) REFERENCES public.machine(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.drain_server
    ADD CONSTRAINT drain_server_drain_id_fkey FOREIGN KEY (drain_id) REFERENCES public.drain(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.imported_service
    ADD CONSTRAINT imported_service_import_id_fkey FOREIGN KEY (import_id) REFERENCES public.service_import(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.imported_service
    ADD CONSTRAINT imported_service_virtual_service_id_fkey FOREIGN KEY (virtual_service_id) REFERENCES public.virtual_service(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.machine_state
    ADD CONSTRAINT machine_state_machine_id_fkey FOREIGN KEY (machine_id) REFERENCES public.machine(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.node_maintenance
    ADD CONSTRAINT node_maintenance_machine_id_fkey FOREIGN KEY (machine_id) REFERENCES public.machine(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.node_task
    ADD CONSTRAINT node_task_operation_id_fkey FOREIGN KEY (operation_id) REFERENCES public.operation(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.node_usage
    ADD CONSTRAINT node_usage_machine_id_fkey FOREIGN KEY (machine_id) REFERENCES public.machine(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.observation
    ADD CONSTRAINT observation_machine_id_fkey FOREIGN KEY (machine_id) REFERENCES public.machine(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.operation_log
    ADD CONSTRAINT operation_log_operation_id_fkey FOREIGN KEY (operation_id) REFERENCES public.operation(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.operation_step
    ADD CONSTRAINT operation_step_operation_id_fkey FOREIGN KEY (operation_id) REFERENCES public.operation(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.preparation_change
    ADD CONSTRAINT preparation_change_machine_id_fkey FOREIGN KEY (machine_id) REFERENCES public.machine(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.real_server
    ADD CONSTRAINT real_server_virtual_service_id_fkey FOREIGN KEY (virtual_service_id) REFERENCES public.virtual_service(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.report_cursor
    ADD CONSTRAINT report_cursor_machine_id_fkey FOREIGN KEY (machine_id) REFERENCES public.machine(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.rolling_run
    ADD CONSTRAINT rolling_run_operation_id_fkey FOREIGN KEY (operation_id) REFERENCES public.operation(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.session
    ADD CONSTRAINT session_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.app_user(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.site_copy
    ADD CONSTRAINT site_copy_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.store(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.site_domain
    ADD CONSTRAINT site_domain_site_id_fkey FOREIGN KEY (site_id) REFERENCES public.site(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.site_move
    ADD CONSTRAINT site_move_from_store_fkey FOREIGN KEY (from_store) REFERENCES public.store(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.site_move
    ADD CONSTRAINT site_move_operation_id_fkey FOREIGN KEY (operation_id) REFERENCES public.operation(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.site_move
    ADD CONSTRAINT site_move_to_store_fkey FOREIGN KEY (to_store) REFERENCES public.store(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.site_node
    ADD CONSTRAINT site_node_machine_id_fkey FOREIGN KEY (machine_id) REFERENCES public.machine(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.site_object
    ADD CONSTRAINT site_object_site_id_fkey FOREIGN KEY (site_id) REFERENCES public.site(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.site_roll
    ADD CONSTRAINT site_roll_machine_id_fkey FOREIGN KEY (machine_id) REFERENCES public.machine(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.site_roll_operation
    ADD CONSTRAINT site_roll_operation_operation_id_fkey FOREIGN KEY (operation_id) REFERENCES public.operation(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.site_stamp
    ADD CONSTRAINT site_stamp_site_id_fkey FOREIGN KEY (site_id) REFERENCES public.site(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.site
    ADD CONSTRAINT site_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.store(id);
ALTER TABLE ONLY public.site_traffic
    ADD CONSTRAINT site_traffic_site_id_fkey FOREIGN KEY (site_id) REFERENCES public.site(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.site_usage
    ADD CONSTRAINT site_usage_site_id_fkey FOREIGN KEY (site_id) REFERENCES public.site(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.statistics_counter
    ADD CONSTRAINT statistics_counter_series_id_fkey FOREIGN KEY (series_id) REFERENCES public.statistics_series(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.store
    ADD CONSTRAINT store_node_id_fkey FOREIGN KEY (node_id) REFERENCES public.machine(id) ON DELETE SET NULL;
ALTER TABLE ONLY public.store_usage
    ADD CONSTRAINT store_usage_store_id_fkey FOREIGN KEY (store_id) REFERENCES public.store(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.unasked_address
    ADD CONSTRAINT unasked_address_address_id_fkey FOREIGN KEY (address_id) REFERENCES public.address(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.virtual_service
    ADD CONSTRAINT virtual_service_address_fkey FOREIGN KEY (address) REFERENCES public.address(address);
ALTER TABLE ONLY public.virtual_service
    ADD CONSTRAINT virtual_service_policy FOREIGN KEY (policy_id) REFERENCES public.policy(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY public.webhook_delivery
    ADD CONSTRAINT webhook_delivery_webhook_id_fkey FOREIGN KEY (webhook_id) REFERENCES public.webhook(id) ON DELETE CASCADE;

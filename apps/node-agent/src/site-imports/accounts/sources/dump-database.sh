# Runs on the former server, and prints the `part` of the dump of `database`, or the result of `statements`.
# If `user` is empty, the login's own settings are used. The password is in MYSQL_PWD, which no process list shows.
: "${database:?}" "${part?}" "${statements?}" "${user?}" "${host?}" "${with_programs?}"
PATH=$PATH:/usr/local/bin:/usr/bin:/bin:/usr/local/mysql/bin
program=$(command -v mariadb-dump || command -v mysqldump) || { echo 'mysqldump is not installed there.' >&2; exit 3; }
set --
if [ -n "$user" ]; then
  export MYSQL_PWD
  # The password in a file such as ~/.my.cnf would win over the variable.
  set -- --no-defaults "--user=$user"
  case $host in
    '') ;;
    *:/*) set -- "$@" "--socket=${host#*:}" ;;
    *:*) set -- "$@" "--host=${host%:*}" "--port=${host##*:}" ;;
    *) set -- "$@" "--host=$host" ;;
  esac
fi
set -- "$@" --quick --max-allowed-packet=1G --default-character-set=utf8mb4
if [ -n "$statements" ]; then
  client=$(command -v mariadb || command -v mysql) || { echo 'The client mysql is not installed there.' >&2; exit 3; }
  printf '%s\n' "$statements" | "$client" "$@" --batch --skip-column-names --skip-force "--database=$database"
  exit
fi
if [ -n "$with_programs" ] && [ "$part" != triggers ]; then set -- "$@" --routines --events; fi
case $part in
  definitions) set -- "$@" --no-data --skip-triggers ;;
  triggers) set -- "$@" --no-data --no-create-info --triggers --skip-routines --skip-events ;;
esac
exec "$program" "$@" --single-transaction --no-tablespaces --hex-blob "$database" </dev/null

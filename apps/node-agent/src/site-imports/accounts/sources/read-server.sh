# Runs on the former server, and only reads. The variable `account` names the user. Prints the name and the text of each
# setting, each after a zero byte, under the name that it has in a cPanel backup. What the login may not read is left out.
: "${account:?}"
PATH=$PATH:/usr/local/bin:/usr/bin:/bin:/usr/sbin:/usr/local/mysql/bin

begin() { printf '\000%s\000' "$1"; }
show() {
  if [ -f "$2" ] && [ -r "$2" ]; then begin "$1" && tr -d '\000' <"$2"; fi
}
query() { "$client" --batch --skip-column-names --raw -e "$1" </dev/null 2>/dev/null; }

home=$(getent passwd "$account" | cut -d: -f6)
if [ -z "$home" ] || ! real_home=$(cd "$home" 2>/dev/null && pwd -P); then
  echo "There is no user $account whose home directory this login can enter." >&2
  exit 3
fi
command -v rsync >/dev/null || { echo 'rsync is not installed there.' >&2; exit 3; }

begin homedir_paths
printf '%s\n' "$home" "$real_home"
begin "cp/$account"
cat "/var/cpanel/users/$account" 2>/dev/null
begin shadow
getent shadow "$account" 2>/dev/null | cut -d: -f2
begin "cron/$account"
if [ "$(id -un)" = "$account" ]; then crontab -l; else crontab -u "$account" -l; fi </dev/null 2>/dev/null ||
  cat "/var/spool/cron/$account" 2>/dev/null
show proftpdpasswd "/etc/proftpd/$account"
show database-map "/var/cpanel/databases/$account.json"

for file in "/var/cpanel/userdata/$account"/*; do
  name=${file##*/}
  case $name in *.cache | cache* | *_SSL) continue ;; esac
  show "userdata/$name" "$file"
  show "apache_tls/$name" "/var/cpanel/ssl/apache_tls/$name/combined"
done
# shellcheck disable=SC2013 # The pattern allows only one word on a line.
for domain in $(sed -n 's/^DNS[0-9]*=\([A-Za-z0-9_.-]*\)$/\1/p' "/var/cpanel/users/$account" 2>/dev/null); do
  show "dnszones/$domain.db" "/var/named/$domain.db"
  show "va/$domain" "/etc/valiases/$domain"
  show "vad/$domain" "/etc/vdomainaliases/$domain"
  show "vf/$domain" "/etc/vfilters/$domain"
done
for root in "$home"/*/html; do
  domain=$(basename "${root%/html}")
  show "vhosts/$domain" "/etc/httpd/conf.d/vhost_$domain.conf"
done

client=$(command -v mariadb || command -v mysql) || client=false
# An anonymous login would list only some databases.
if query 'SELECT 1 FROM mysql.user LIMIT 1' >/dev/null && databases=$(query 'SHOW DATABASES'); then
  begin databases
  printf '%s\n' "$databases"
  begin mysql.sql
  for user in $(query "SELECT User FROM mysql.user WHERE Host = 'localhost' AND User REGEXP '^[A-Za-z0-9_-]+\$'"); do
    case $user in "$account" | "$account"_* | "$(printf %.8s "$account")"_*) ;; *) continue ;; esac
    # Since MySQL 5.7, the grants lack the hash.
    hash=$(query "SELECT authentication_string FROM mysql.user WHERE Host = 'localhost' AND User = '$user' AND authentication_string LIKE '*%'")
    if [ -n "$hash" ]; then echo "GRANT USAGE ON *.* TO '$user'@'localhost' IDENTIFIED BY PASSWORD '$hash'"; fi
    query "SHOW GRANTS FOR '$user'@'localhost'"
  done
fi
begin end

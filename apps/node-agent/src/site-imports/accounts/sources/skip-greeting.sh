# shellcheck shell=bash
# Runs a command by SSH, and drops what the login's shell prints before it, which would corrupt a dump or the protocol of
# rsync(1). Arguments: the configuration of ssh(1), `yes` or `no` for compression, the host, and the command.
config=$1 compression=$2 host=$3
shift 3
marker=directorate-output-begins

skip_greeting() {
  local line greeting=
  while IFS= read -r -n 4096 line; do
    if [ "$line" = "$marker" ]; then exec /usr/bin/cat; fi
    if [ "${#greeting}" -lt 4096 ]; then greeting+="$line "; fi
  done
  # The shell has not run the command, and its greeting may say why.
  printf %s "$greeting$line"
}

exec /usr/bin/ssh -F "$config" -T -o "Compression=$compression" "$host" "echo; echo $marker; $*" > >(skip_greeting)

#!/bin/sh -e
# sshd runs this as root for each connection to the shells of sites (ADR 0058). It gives the connection a mount
# namespace whose /etc has the upload accounts as its users. The listener stays outside, and so holds on to no store.
#
# directorate-agent writes a copy of this file to the node, and overwrites changes to that copy.
run='@RUN@'
program='@PROGRAM@'
if [ "$1" != --unshared ]; then exec /usr/bin/unshare --mount --propagation slave "$0" --unshared "$@"; fi
shift
# systemd removes this directory when the node's own SSH server stops.
# shellcheck disable=SC2174 # /run exists. -p only allows that another connection is faster.
[ -d /run/sshd ] || /usr/bin/mkdir -p -m 0755 /run/sshd
# nscd would answer with the node's users.
[ ! -d /run/nscd ] || /usr/bin/mount --no-mtab --bind "$run/empty" /run/nscd
/usr/bin/mount --no-mtab --rbind /etc "$run/node-etc"
/usr/bin/mount --no-mtab --bind "$run/etc" /etc
[ "$1" = --trial ] || exec "$program" "$@"

#!/bin/sh
# Runs a command with private copies of everything that a hosting node changes: its users, stores and servers' files.
# Start it in new mount and network namespaces.
set -e
# This sysfs shows the new network namespace, and has no cgroups that the sites could change.
mount -t sysfs sysfs /sys
for directory in /run /srv /var/lib /var/log; do mount -t tmpfs -o mode=755 private $directory; done
mkdir -p /var/lib/nginx /srv/backups
cp -a /etc /run/etc
mount --bind /run/etc /etc
exec "$@"

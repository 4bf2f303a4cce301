#!/bin/busybox sh
# The first process of a guest that uses the kernel's features. It prints "works: NAME" for each that does.
# shellcheck shell=dash
/bin/busybox mkdir -p /applets /dev /proc /sys /run/lock /var/lib/nfs /var/lib/drbd /store /mnt /www /etc /tmp
/bin/busybox --install -s /applets
export PATH=/usr/sbin:/usr/bin:/applets
mount -t devtmpfs dev /dev
mount -t proc proc /proc
mount -t sysfs sys /sys
exec >/dev/console 2>&1
ln -s /run /run/lock /var/
echo /usr/sbin/modprobe >/proc/sys/kernel/modprobe
# This shell prefers its own, simpler versions of these programs.
alias ip=/usr/sbin/ip modprobe=/usr/sbin/modprobe mke2fs=/usr/sbin/mke2fs
ip link set lo up

use_ipvs() {
  echo balanced >/www/index.html
  httpd -p 8080 -h /www
  ip address add 192.0.2.1 dev lo
  ip address add 192.0.2.80 dev lo
  modprobe ip_vs
  ipvsadm -A -t 192.0.2.80:80 -s mh
  ipvsadm -a -t 192.0.2.80:80 -r 192.0.2.1:8080 -m
  wget -qO- http://192.0.2.80/ | grep balanced
}

# Writes a file system on one DRBD device, and mounts it from its replica.
use_drbd() {
  modprobe -a drbd loop
  for minor in 0 1; do
    truncate -s 16M /disk$minor
    losetup /dev/loop$minor /disk$minor
    drbdmeta --force $minor v08 /dev/loop$minor internal create-md
    drbdsetup-84 new-resource r$minor
    drbdsetup-84 new-minor r$minor $minor 0
    drbdsetup-84 attach $minor /dev/loop$minor /dev/loop$minor internal
    drbdsetup-84 connect r$minor 127.0.0.1:700$minor 127.0.0.1:700$((1 - minor)) --cram-hmac-alg=sha256 --shared-secret=lab
  done
  until [ "$(grep -c cs:Connected /proc/drbd)" = 2 ]; do sleep 1; done
  drbdsetup-84 new-current-uuid 0 --clear-bitmap
  drbdsetup-84 primary 0
  mkdir /content
  echo replicated >/content/file
  mke2fs -q -t ext4 -O quota -d /content /dev/drbd0
  drbdsetup-84 secondary 0
  until drbdsetup-84 primary 1; do sleep 1; done
  mount -t ext4 -o usrquota /dev/drbd1 /store
  grep replicated /store/file
}

use_nfs() {
  modprobe nfsd
  mount -t nfsd nfsd /proc/fs/nfsd
  touch /var/lib/nfs/etab /var/lib/nfs/rmtab
  exportfs -i -o rw,fsid=0,no_root_squash,no_subtree_check 127.0.0.1:/store
  rpc.mountd -N 2 -N 3
  rpc.nfsd -N 3 --port 2049 --grace-time 10 1
  mount -t nfs4 -o vers=4.2,addr=127.0.0.1,clientaddr=127.0.0.1 127.0.0.1:/ /mnt
  echo shared >/mnt/other
  grep shared /store/other
}

use_overlay() {
  ip link add dwg0 type wireguard
  ip link add dnet0 type vxlan id 1 dstport 4789 dev dwg0
  nft 'table netdev lab { chain exit { type filter hook ingress device dnet0 priority 0; fwd to lo; }; }'
}

for feature in ipvs drbd nfs overlay; do
  (
    set -e
    "use_$feature"
    echo "works: $feature"
  )
done
poweroff -f
